"""One order after another: nodes that keep a record of each order, and properties for each order.

Orders are the instances of a Repeating role. The node with the id `customer` numbers them.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any, ClassVar, Self

from protocols.kernel import Message, Repeating, View, Violation, durable

from ..common.instances import distinct_instances, record_of, store_record


class OrderKeeper[P](Repeating[P], added=("other_orders",)):
    """Handlers are written for one order. The fields in `per_order` are its record.

    A record starts with the defaults of the class. The records of the other orders are kept, so a
    late message changes the record of its own order.
    """

    per_order: ClassVar[tuple[str, ...]] = ()
    other_orders: dict[int, dict[str, Any]] = durable({})  # each for the orders up to the next key

    def begin_instance(self, number: int) -> None:
        """Keeps the record of the previous order."""
        self.turn_to(number)
        super().begin_instance(number)

    def on_earlier_instance(self, sender: str, message: Message) -> None:
        """Handles the message with the record of its order, and returns to the latest order."""
        latest = self.instance
        self.turn_to(message.instance)
        self.on_late_message(sender, message)
        self.turn_to(latest)

    def on_late_message(self, sender: str, message: Message) -> None:
        """Handles a message of an earlier order, by default like any other."""
        self.handlers.messages[message.kind](self, sender, message)

    def turn_to(self, order: int) -> None:
        """Stores the record of the current order, and loads that of another one."""
        other = self.in_order(order)
        if self.per_order:
            record = {one: getattr(self, one) for one in self.per_order}
            store_record(self.other_orders, self.instance, record, {})
            store_record(self.other_orders, order, {}, {})
        for name in self.per_order:
            setattr(self, name, _unshared(getattr(other, name)))
        self.instance = order

    def in_order(self, order: int) -> Self:
        """The node with the record of that order, for reading. Read no shared field from it."""
        if order == self.instance:
            return self
        place = self.protocol.places[self.id]  # type: ignore[attr-defined]
        node: Self = place.thawed(tuple(field.default for field in self.fields), None)
        vars(node).update(record_of(self.other_orders, order, {}), instance=order)
        return node


def _unshared(value: Any) -> Any:
    """A copy that a handler may change, because several orders share one record."""
    if isinstance(value, dict):
        return {key: _unshared(item) for key, item in value.items()}
    if isinstance(value, list):
        return list(map(_unshared, value))
    return set(value) if isinstance(value, set) else value


def view_of_order(view: View, order: int) -> View:
    """The view in which each OrderKeeper has the record of that order."""
    nodes = {
        one.id: one.in_order(order) if isinstance(one, OrderKeeper) else one
        for one in view.nodes.values()
    }
    return View(nodes, *view[1:])


def for_each_order[P](judge: Callable[[P, View], str | None]) -> Callable[[P, View], str | None]:
    """Applies a property of one order to every order, and reports the latest one that it finds.

    Of consecutive orders with equal records it judges one, so a property must not read the number.
    State views show only the latest order, so only its violation marks cells.
    """

    @wraps(judge)
    def judge_all(protocol: P, view: View) -> str | None:
        latest = view.get("customer", Repeating).instance
        if "customer" in view.traitors:
            latest = max((one.instance for one in view.honest(Repeating)), default=1)
        if latest == 1:
            return judge(protocol, view)
        records = ((one.instance, one.other_orders) for one in view.each(OrderKeeper))
        for order in distinct_instances(latest, records):
            if said := judge(protocol, view_of_order(view, order)):
                found = said if isinstance(said, Violation) else Violation(said)
                cells = found.cells if order == latest else None
                sentence = f"Order {order}: {said}"
                return Violation(sentence, *found.subjects, cells=cells, steps=found.steps)
        return None

    return judge_all
