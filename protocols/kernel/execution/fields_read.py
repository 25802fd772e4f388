"""Notes which fields of a node the properties read: a verdict can depend on no others."""

from __future__ import annotations

from collections.abc import Hashable
from typing import Any, Self, cast

from protocols.kernel.authoring.node import Node, State
from protocols.kernel.authoring.seat import Place


class FieldsRead(dict[int, Hashable]):
    """The frozen values that were read so far, by the number of their field.

    The node has this in place of its state, so that reading a copy of the node counts too.
    """

    __slots__ = ("state",)

    def __init__(self, state: State) -> None:
        self.state = state

    def __missing__(self, number: int) -> Hashable:
        value = self[number] = self.state[number]
        return value

    def __deepcopy__(self, memo: object) -> Self:
        return self

    def node(self, place: Place) -> Node[Any]:
        """A read-only node in this state, whose reads are noted here."""
        return place.thawed(cast("State", self), None)

    def are_same_in(self, state: State) -> bool:
        """Whether these fields hold the same objects in that state. Being equal is not enough: a
        sentence tells 1 from True.
        """
        for number, value in self.items():  # noqa: SIM110 (`all` takes twice the time)
            if state[number] is not value:
                return False
        return True
