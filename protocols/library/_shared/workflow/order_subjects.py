"""The subjects of a Problem or a Violation that is about one of several orders."""

from __future__ import annotations

from protocols.kernel import View

from .repeated_orders import OrderKeeper


def in_this_order(view: View, *subjects: str) -> tuple[str, ...]:
    """Adapts each `node.field` of a service's record, so that it leads to a step of this order.

    A service often turns to the next order and repeats its effect in one step. Then the field keeps
    its value, and only `instance` changes.
    """
    found = []
    for subject in subjects:
        node, _, field = subject.partition(".")
        keeper = view.get(node, OrderKeeper)
        if keeper.instance == 1:
            found.append(subject)
        elif value := getattr(keeper, field):  # otherwise an earlier order may have changed it last
            is_repeated = value == getattr(keeper.in_order(keeper.instance - 1), field)
            found.append(f"{node}.instance" if is_repeated else subject)
    return tuple(dict.fromkeys(found))
