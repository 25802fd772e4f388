"""The base class of all protocols: what a protocol file declares, and what is derived from it."""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from types import ModuleType
from typing import Any, ClassVar, Final, NamedTuple

from protocols.kernel.authoring.declarations import declarations_in
from protocols.kernel.authoring.fault import AnyFault, Budget, Fault, Timing
from protocols.kernel.authoring.formula import Formula
from protocols.kernel.authoring.given_state import completed
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.mutation import MUTATION, NONE, Mutation, parameter_for
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.parameter import RESERVED, Parameter
from protocols.kernel.authoring.period import Period
from protocols.kernel.authoring.preset import Accident, Preset
from protocols.kernel.authoring.property import Property, View
from protocols.kernel.authoring.seat import Place, Places, Seat
from protocols.kernel.authoring.state_view import StateView
from protocols.kernel.authoring.strategy import GENERAL, Strategy
from protocols.kernel.common.errors import BadParameter, Misdeclared

HORIZON: Final = 400


class Network(NamedTuple):
    """Delays from lo to hi ticks, decided per message; `loss` is a decimal text."""

    lo: int = 1
    hi: int = 1
    loss: str = "0"
    fifo: bool = False


class Protocol:
    """Base class of all protocols; an instance holds the values of the parameters.

    `faults` lists the faults that users and searches can cause; `tolerates()` says how many of them
    the guarantees cover. `mutations` names the common mistakes: if there is one, the protocol gets
    the parameter `mutation` (`none` by default), and a handler asks `self.mutated("its-name")`
    where the mistake would be made. For a run with a mutation nothing is guaranteed.

    In a package, `class Lock(Protocol, parts=(display, situation))` adds what those modules
    declare, such as state views, and their functions `result_of` and `outage_of`.
    """

    title: ClassVar[str]
    family: ClassVar[str] = "Other protocols"
    shelf: ClassVar[int] = 100  # its position in the catalogue, lowest first
    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS
    links: ClassVar[str] = "reliable"
    faults: ClassVar[frozenset[AnyFault]] = frozenset()
    network: ClassVar[Network] = Network()
    horizon: ClassVar[int] = HORIZON
    round_delays: ClassVar[int] = 1  # per round: 2 where a message is answered
    roles: ClassVar[tuple[type[Node[Any]], ...]] = ()
    layout: ClassVar[str] = ""  # of the map, such as "clique", "star: Hub", "layers: A / B C"
    messages: ClassVar[tuple[type[Message], ...]] = ()
    own_strategies: ClassVar[tuple[Strategy, ...]] = ()
    mutations: ClassVar[Mapping[str, Mutation]] = {}
    presets: ClassVar[tuple[Preset, ...]] = ()
    accidents: ClassVar[tuple[Accident, ...]] = ()
    compare: ClassVar[tuple[str, ...]] = ()  # slugs of protocols to compare with
    parameters: ClassVar[tuple[Parameter, ...]] = ()
    properties: ClassVar[tuple[Property, ...]] = ()
    formulas: ClassVar[tuple[Formula, ...]] = ()
    state_views: ClassVar[tuple[StateView, ...]] = ()
    mutation: str = NONE
    _slug: ClassVar[str] = ""  # set for the second and later protocols of one file
    _is_own: ClassVar[bool] = False  # set when a person's own class is loaded

    def __init_subclass__(cls, parts: Sequence[ModuleType] = ()) -> None:
        """Collects parameters (its own, then the base class's), properties, formulas and views."""
        for name, value in declarations_in(parts).items():
            if vars(cls).get(name, value) is not value:
                said = f"A part of {cls.__name__} declares `{name}` too. Keep one of the two."
                raise Misdeclared(said, cls, name)
            setattr(cls, name, value)
        body = list(cls.__dict__.items())
        found = [value._replace(name=name) for name, value in body if isinstance(value, Parameter)]
        for parameter in found:
            if parameter.name in RESERVED:
                said = f"{parameter.name} is a reserved key of a link. Choose another name."
                raise Misdeclared(said, cls, parameter.name)
        own = tuple(p._replace(label=p.label or p.name.capitalize()) for p in found)
        names = {one.name for one in own}
        base = (p for p in cls.parameters if p.name not in names and p.name != MUTATION)
        broken = (parameter_for(tuple(cls.mutations)),) if cls.mutations else ()
        cls.parameters = (*own, *base, *broken)
        cls.properties = tuple(value for _, value in body if isinstance(value, Property))
        cls.formulas = tuple(value for _, value in body if isinstance(value, Formula))
        views = tuple(value for _, value in body if isinstance(value, StateView))
        cls.state_views = views or cls.state_views

    def __init__(self, **values: Any) -> None:
        """Sets every parameter, by default to its default value, and checks them together."""
        for name, value in completed(self.parameters, values).items():
            setattr(self, name, value)
        if complaint := self.check():
            raise BadParameter(complaint)

    @classmethod
    def slug(cls) -> str:
        """The name in links: the name of the file, with hyphens."""
        return cls._slug or cls.__module__.rpartition(".")[2].replace("_", "-")

    @classmethod
    def essay(cls) -> str:
        """The docstring of the protocol's file."""
        return sys.modules[cls.__module__].__doc__ or ""

    @classmethod
    def strategies(cls) -> dict[str, Strategy]:
        """The strategies of traitors: the general ones and the protocol's own."""
        if Fault.TRAITOR not in cls.faults:
            return {}
        return {one.name: one for one in (*cls.own_strategies, *GENERAL)}

    def seats(self) -> list[Seat]:
        """The nodes that take part, in the order of the lifelines."""
        raise NotImplementedError

    def tolerates(self) -> Budget:
        """The faults that the protocol tolerates with these parameters; by default none."""
        return Budget()

    def due_within(self) -> int | None:
        """The ticks within which every liveness property is reached once there are no more faults.

        For protocols whose runs never end: a property that is not reached after so many ticks
        counts as violated. None where no such bound is known.
        """
        return None

    def result_of(self, view: View) -> str:  # noqa: ARG002
        """What a run has led to, as one sentence (“S3 leads term 2.”); empty if there is nothing to
        say.

        Read at the end of a run that violates no property. The sentence of a violation comes first.
        """
        return ""

    def outage_of(self, view: View, periods: Iterator[Period]) -> str:  # noqa: ARG002
        """What the final state does not show about an outage, such as its length; else empty.

        Read at the end of a run that violates no safety property. It replaces `result_of`.
        """
        return ""

    def _honest_result(self, view: View) -> str:  # noqa: ARG002
        """The result without the twins. Empty where it needs them, as leaders or token holders."""
        return ""

    def _collusion(self, view: View) -> list[str]:  # noqa: ARG002
        """The lies with which these traitors violate a property; empty if none are known.

        They are interventions, and replace all faults of the run.
        """
        return []

    def _limit_of_budget(self) -> str:
        """What limits the tolerated faults, such as “2 rounds”; empty for the number of nodes."""
        return ""

    def mutated(self, name: str) -> bool:
        """Whether this mutation is turned on. Raises ValueError if it is not declared."""
        if name not in self.mutations:
            raise ValueError(f"{type(self).__name__} declares no mutation {name!r}")
        return self.mutation == name

    def budget(self) -> Budget:
        """The faults against which a run is judged: `tolerates()`, but nothing with a mutation."""
        chosen = self.mutations.get(self.mutation)
        if chosen is None:
            return self.tolerates()
        said = f"{chosen.plate()}. With this bug the protocol guarantees nothing."
        return self.tolerates()._replace(nothing=said)

    def rounds(self) -> int:
        """How many synchronous rounds there are; 0 for a protocol without rounds."""
        return 0

    def check(self) -> str | None:
        """What is wrong with these parameters together, or None."""
        return None

    @cached_property
    def places(self) -> dict[str, Place]:
        """The seats with what each node may know of the others, in the order of the lifelines."""
        seats = self.seats()
        everyone = tuple(seat.id for seat in seats)
        titles = {seat.id: seat.title for seat in seats}
        if len(titles) < len(seats):
            twice = next(one for number, one in enumerate(everyone) if one in everyone[:number])
            said = f"`seats()` gives two nodes the id “{twice}”. Give each node its own."
            raise Misdeclared(said, type(self), "seats")
        return Places({s.id: Place(s, i, everyone, titles, self) for i, s in enumerate(seats)})


def is_own(protocol: type[Protocol]) -> bool:
    """Tells whether a person has written it. An edited copy of a library protocol does not count.

    Nobody has checked that the short version of such a protocol keeps the cause of a harm.
    """
    return protocol._is_own
