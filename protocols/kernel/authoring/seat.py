"""The nodes of a run, as a protocol declares them, and what each of them knows about the others."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.node import Desk, Node, State, flushed_name
from protocols.kernel.common.errors import Misdeclared
from protocols.kernel.common.twins import PRIME, identity, second_copy
from protocols.kernel.common.values import freeze, thaw

_set_attribute: Final = object.__setattr__  # that of Node allows only fields


class Seat(NamedTuple):
    """A node in a run: id, role, title, and the fields whose values differ from the default."""

    id: str
    role: type[Node[Any]]
    title: str
    fields: dict[str, Any] = {}  # noqa: RUF012 (read only)


class Place(NamedTuple):
    """A seat with what its handlers may read besides the state; constant during a run."""

    seat: Seat
    number: int
    everyone: tuple[str, ...]
    titles: dict[str, str]
    protocol: Any

    def fresh(self) -> State:
        """The state in which the node starts."""
        given = self.seat.fields
        try:
            return tuple(
                freeze(given.get(f.flushed_of or f.name, thaw(f.default)))
                for f in self.seat.role.fields
            )
        except TypeError as error:
            said = f"The fields of node {self.seat.id}: {error}."
            raise Misdeclared(said, type(self.protocol), "seats") from error

    def remains(self, state: State) -> State:
        """The state after a crash: durable fields and history variables stay, others are reset."""
        triples = zip(self.seat.role.fields, state, self.fresh(), strict=True)
        return tuple(held if field.durable or field.ghost else new for field, held, new in triples)

    def without_unflushed(self, state: State) -> State:
        """The state in which each buffered field has its flushed value."""
        role = self.seat.role
        return tuple(
            state[role.field_numbers[flushed_name(field.name)]] if field.buffered else held
            for field, held in zip(role.fields, state, strict=True)
        )

    def with_empty_disk(self, state: State) -> State:
        """The state in which durable and buffered fields have the defaults of their class.

        What the seat gave them was on the disk, so it is lost too.
        """
        pairs = zip(self.seat.role.fields, state, strict=True)
        return tuple(field.default if field.durable else held for field, held in pairs)

    def thawed(self, state: State, desk: Desk | None) -> Node[Any]:
        """The node as handlers and properties read it; without a desk it is read-only."""
        seat = self.seat
        node: Node[Any] = object.__new__(seat.role)
        context = {
            "id": seat.id,
            "index": self.number,
            "title": seat.title,
            "everyone": self.everyone,
            "titles": self.titles,
            "protocol": self.protocol,
            "desk": desk,
            "frozen": state,
        }
        _set_attribute(node, "__dict__", context)
        return node


class _SecondPlace(Place):
    __slots__ = ()

    def thawed(self, state: State, desk: Desk | None) -> Node[Any]:
        node = super().thawed(state, desk)
        node.__dict__["_is_second_copy"] = True
        return node


class Places(dict[str, Place]):
    """The places by id. `places["s2_b"]` gives that of a twin's second copy, but it is no key.

    So the nodes follow from the parameters alone, and runs with twins share their state machine.
    """

    __slots__ = ()

    def __missing__(self, copy: str) -> Place:
        if identity(copy) not in self:
            raise KeyError(copy)
        seat, number, everyone, titles, protocol = self[identity(copy)]
        seat = seat._replace(title=seat.title + PRIME)
        return _SecondPlace(seat, number, everyone, titles, protocol)


def with_second_copies(places: Mapping[str, Place], twins: Container[str]) -> dict[str, Place]:
    """The places, each followed by its second copy if it is one of `twins`."""
    found = {}
    for node, place in places.items():
        found[node] = place
        if node in twins:
            found[second_copy(node)] = places[second_copy(node)]
    return found


def titles_of(places: Mapping[str, Place]) -> dict[str, str]:
    """The title of each node and of the second copy that it may get."""
    titles = {node: place.seat.title for node, place in places.items()}
    return titles | {second_copy(node): title + PRIME for node, title in titles.items()}


def name_in_sentence(title: str, role: type) -> str:
    """“S1”, but “the Coordinator” if the node's role has that name."""
    return f"the {title}" if title.removesuffix(PRIME).replace(" ", "") == role.__name__ else title
