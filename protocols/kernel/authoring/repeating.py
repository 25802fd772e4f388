"""A role that runs its algorithm again and again: one transaction or election after another."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import lru_cache, wraps
from typing import Any, ClassVar, cast

from protocols.kernel.authoring.free_play import FreePlay, free_play_of
from protocols.kernel.authoring.message import Message, instance_of, with_instance
from protocols.kernel.authoring.node import Explanation, Node, State, durable
from protocols.kernel.common.values import thaw


class Repeating[P](Node[P], added=("instance",)):
    """The handlers are written for one instance of the algorithm. Instances have numbers from 1.

    Each message carries the instance of its sender. A message of a later instance moves its
    receiver to that instance, which resets the fields and cancels the timers in `per_instance`. All
    other fields are shared by the instances. Messages in `outside_instances` belong to none.
    """

    per_instance: ClassVar[tuple[str, ...]] = ()
    outside_instances: ClassVar[tuple[type[Message], ...]] = ()
    instance: int = durable(1)

    def __init_subclass__(cls, added: tuple[str, ...] = ()) -> None:
        """Lets each handler of a message get only messages of the node's instance."""
        super().__init_subclass__(added)
        handlers = cls.handlers.messages
        handlers.update({kind: _in_instance(method) for kind, method in handlers.items()})

    def begin_instance(self, number: int) -> None:
        """Moves to that instance. A role that remembers earlier outcomes extends this."""
        fresh = _first_state(self.protocol, self.id)
        for name in self.per_instance:
            if name in self.handlers.timers:
                self.cancel_timer(name, why=f"{self.title} has moved on to {_named(self, number)}")
            if name in self.field_numbers:
                setattr(self, name, thaw(fresh[self.field_numbers[name]]))
        self.instance = number

    def on_later_instance(self, sender: str, message: Message) -> None:  # noqa: ARG002
        """Moves to the instance of the message, which is then handled as usual.

        A role that must finish its own instance first replaces this, and stays where it is.
        """
        self.begin_instance(instance_of(message))

    def on_earlier_instance(self, sender: str, message: Message) -> None:  # noqa: ARG002
        """Ignores the message. A role that helps others to catch up replaces this."""
        self.narrate(f"{self.title} ignores an outdated message from {self.name_of(sender)}.")

    def send(
        self, to: str | Iterable[str], message: Message, why: str | Explanation = "", rule: str = ""
    ) -> None:
        """The message gets this node's instance."""
        if isinstance(cast(object, message), Message) and not isinstance(
            message, self.outside_instances
        ):
            message = with_instance(message, self.instance)
        super().send(to, message, why, rule)

    def send_in(
        self, instance: int, to: str, message: Message, why: str | Explanation = ""
    ) -> None:
        """Sends a message of another instance, such as the outcome of an earlier one."""
        super().send(to, with_instance(message, instance), why)


@lru_cache(256)
def _first_state(protocol: Any, node: str) -> State:
    return cast(State, protocol.places[node].fresh())


def _named(node: Repeating[Any], number: int) -> str:
    """“transaction 2”, with the noun of the protocol's free play."""
    noun = (free_play_of(type(node.protocol)) or FreePlay()).instance
    return f"{noun.lower() or 'instance'} {number}"


def _in_instance(method: Callable[..., None]) -> Callable[..., None]:
    @wraps(method)
    def handle(node: Repeating[Any], sender: str, message: Message) -> None:
        if isinstance(message, node.outside_instances):
            method(node, sender, message)
            return
        number = instance_of(message)
        if number < node.instance:
            node.on_earlier_instance(sender, message)
        elif number > node.instance:
            node.on_later_instance(sender, message)
        if number == node.instance:
            method(node, sender, message)

    return handle
