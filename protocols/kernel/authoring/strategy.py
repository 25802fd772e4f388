"""The strategies of traitors: what a faulty node sends instead of its honest messages.

A traitor runs the honest handler, and its strategy replaces the messages, receiver by receiver. It
cannot forge another node's name, and it can only replay a signed field. So every protocol supports
traitors without code of its own.
"""

from __future__ import annotations

import re
import typing
from collections.abc import Callable, Hashable
from typing import Any, NamedTuple

from protocols.kernel.authoring.message import Message, lies
from protocols.kernel.authoring.node import Node
from protocols.kernel.common.randomness import keyed


class Lie(NamedTuple):
    """A message that a traitor is about to send: the honest message, its receiver, the traitor's
    node.

    Under `@lie_of`, `repetition` counts the earlier lies about an equal message to that receiver,
    and `is_single` says that the user has chosen this message alone.
    """

    message: Message
    to: str
    receiver_index: int
    node: Node[Any]
    key: tuple[int, str]
    repetition: int = 0
    is_single: bool = False

    @property
    def deceives(self) -> bool:
        """For a lie to half of the nodes: whether the receiver is the first, third, … of its role.

        A message that the user has chosen always deceives.
        """
        places = self.node.protocol.places
        role = places[self.to].seat.role
        alike = [one for one in self.node.others if places[one].seat.role is role]
        return self.is_single or self.to in alike[::2]

    def pick(self, options: tuple[Hashable, ...], purpose: str) -> Hashable:
        """A random option, which depends on the seed and the message's name alone."""
        seed, name = self.key
        return options[keyed(seed, "lie", name, purpose) % len(options)]


Forge = Callable[[Lie], Message | None]


class Strategy(NamedTuple):
    """How a traitor lies: `forge` returns what it sends instead, or None for nothing."""

    name: str
    doc: str
    forge: Forge


def strategy(forge: Forge) -> Strategy:
    """A protocol's own strategy. The first sentence of the docstring is its label on the page."""
    return Strategy(forge.__name__, " ".join((forge.__doc__ or "").split()), forge)


class Documented(typing.Protocol):
    """A strategy or a named lie."""

    @property
    def name(self) -> str: ...
    @property
    def doc(self) -> str: ...


def title_of(one: Documented) -> str:
    """The first sentence of the docstring without its full stop; without a docstring, the name."""
    first = re.split(r"\.(?: (?=[A-Z])|$)", one.doc, maxsplit=1)[0]
    return first or one.name.replace("_", " ")


def person(lie: Lie) -> Message | None:
    """Lies only where you change a message."""
    return lie.message


def silent(_lie: Lie) -> Message | None:
    """Sends nothing."""
    return None


def flip(lie: Lie) -> Message | None:
    """Tells all nodes the same wrong value."""
    changed = {
        name: _next(values, lie, name) for name, values in lies(lie.message, lie.node.id).items()
    }
    return lie.message.but(**changed)


def _next(values: tuple[Hashable, ...], lie: Lie, name: str) -> Hashable:
    held = lie.message.pairs()
    current = dict(held)[name]
    return values[(values.index(current) + 1) % len(values)] if current in values else values[0]


def split(lie: Lie) -> Message | None:
    """Tells half of the nodes another value. Even nodes get the first value, odd the second."""
    return _by_parity(lie, 0)


def split_odd(lie: Lie) -> Message | None:
    """Tells half of the nodes another value, with the halves swapped."""
    return _by_parity(lie, 1)


def _by_parity(lie: Lie, parity: int) -> Message:
    number = int(lie.to) if lie.to.isdigit() else lie.receiver_index
    side = 0 if number % 2 == parity else 1
    changed = {
        name: values[side % len(values)] for name, values in lies(lie.message, lie.node.id).items()
    }
    return lie.message.but(**changed)


def random(lie: Lie) -> Message | None:
    """Sends each node a random value, or nothing."""
    options = lies(lie.message, lie.node.id)
    if lie.pick((True, False, False, False), "silence") is True:
        return None
    return lie.message.but(**{name: lie.pick(values, name) for name, values in options.items()})


GENERAL: tuple[Strategy, ...] = tuple(
    Strategy(forge.__name__, " ".join((forge.__doc__ or "").split()), forge)
    for forge in (flip, split, split_odd, silent, random, person)
)
