"""What mutual exclusion protocols share: nodes that request the critical section, properties."""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Hashable, Sequence
from itertools import product
from operator import attrgetter
from typing import Any, ClassVar, Final

from protocols.kernel import (
    Accident,
    Arrow,
    Formula,
    Lasting,
    Message,
    Node,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    View,
    Violation,
    as_far_as_fits,
    formula,
    liveness,
    param,
    quantity,
    request,
    safety,
    timeout,
    usual_request,
)

from ..texts.shortened_lists import named_or_counted, nodes_with_verb

_TICK = attrgetter("at")
OUTSIDE: Final = "outside"
WAITING: Final = "waits"
INSIDE: Final = "inside"
WORDS_MAX_NODES: Final = 4  # a grid with a column for more nodes has room only for symbols


def request_colour(title: str) -> str:
    """The colour of everything that belongs to the requests of one node."""
    return f"for {title}"


class FromRequester(Message):
    """Base class of the messages that belong to a request of their sender."""

    def drawn_as(self, sending: Sending) -> Arrow:
        """In the colour of the sender."""
        colour = request_colour(sending.name_of(sending.sender))
        return super().drawn_as(sending)._replace(colour=colour)


class ToRequester(Message):
    """Base class of the messages that belong to a request of their receiver."""

    def drawn_as(self, sending: Sending) -> Arrow:
        """In the colour of the receiver."""
        colour = request_colour(sending.name_of(sending.receiver))
        return super().drawn_as(sending)._replace(colour=colour)


def undelivered[M: Message](view: Scene, node: str, kind: type[M]) -> tuple[str, M] | None:
    """The receiver and the node's latest message of this kind, if that is on its way or lost."""
    for sent in reversed(view.sent(node)):
        if isinstance(sent.message, kind):
            received = view.received(sent.receiver)
            for one in received[bisect_left(received, sent.at, key=_TICK) :]:
                if one.sender == node and one.message == sent.message:
                    return None
            return sent.receiver, sent.message
    return None


def section_notes(view: View, role: type[Node[Any]]) -> dict[str, str]:
    """The notes of a view's rows, where “in the critical section” would not fit."""
    return {one.id: "" if one.section == OUTSIDE else one.section for one in view.each(role)}


def precedence(first: tuple[int, str], second: tuple[int, str]) -> str:
    """Why the first request goes before the second; each is a timestamp and its node's title."""
    (early, one), (late, two) = first, second
    if early == late:
        both = f"the requests of {one} and {two} both have timestamp {early}"
        return f"{both}, so {one} goes first because of its lower id"
    return (
        f"the request of {one} (timestamp {early}) is earlier than "
        f"the request of {two} (timestamp {late}), so {one} goes first"
    )


def section_status(section: str, awaited: str, colour: str = "") -> Status:
    """The status of a node; `awaited` is what a waiting node needs, such as “the token”."""
    if section == INSIDE:
        reason = "no other node may enter"
        return Status("in the critical section", "", Lasting.HOLDING, reason, colour)
    if section == WAITING:
        return Status("waiting", "", Lasting.WAITING, f"needs {awaited}", colour)
    return Status("idle")


def unfinished_requests(live: Sequence[Node[Any]]) -> str:
    """The result of a run that ends while nodes wait or are inside; otherwise empty."""
    inside = [one for one in live if one.section == INSIDE]
    waiting = [one for one in live if one.section == WAITING]
    said = [f"{nodes_with_verb(inside, 'is', 'are')} in the critical section."] if inside else []
    if waiting:
        said.append(f"{nodes_with_verb(waiting, 'is', 'are')} still waiting to enter.")
    return as_far_as_fits(*said) if said else ""


def entered_in_turn(nodes: Sequence[Node[Any]]) -> str:
    """The result of a run in which these nodes have entered and left; empty if there are none."""
    if len(nodes) > 1:
        return f"{named_or_counted(nodes)} have entered one at a time."
    return f"{nodes[0].title} has entered and left the critical section." if nodes else ""


class Requester[P: MutualExclusionProtocol](Node[P]):
    """Requests the critical section from time to time. Its protocol decides when it may enter."""

    chips: ClassVar[tuple[str, ...]] = ("section",)
    section: str = OUTSIDE

    @request("Request the critical section")
    def want(self) -> None:
        """{self} requests the critical section."""
        if self.section != OUTSIDE:
            self.narrate(f"{self.title} has already requested the critical section.")
            return
        self.section = WAITING
        self.ask()

    @timeout("section", title="exit timer")
    def leave(self) -> None:
        """{self} leaves the critical section."""
        self.section = OUTSIDE
        self.release()

    def ask(self) -> None:
        """Sends the messages of a request, or enters immediately if none is needed."""
        raise NotImplementedError

    def release(self) -> None:
        """Tells the other nodes that the critical section is free."""
        raise NotImplementedError

    def place(self) -> tuple[int, int] | None:
        """Its request's timestamp and its index, where nodes enter in this order."""
        return None

    def conflict_cell(self, other: Requester[Any]) -> Hashable:
        """The cell of the state view to mark if this node's request conflicts with the other's."""
        return self.id, other.id

    def enter(self, how: str, why: str, rule: str) -> None:
        """Enters the critical section; `how` completes “Node 0 … and enters the section”."""
        self.section = INSIDE
        self.because(why, rule)
        self.narrate(f"{self.title} {how} and enters the critical section.")
        stay = quantity(self.protocol.cs, "tick")
        self.set_timer(
            "section", self.protocol.cs, why=f"a node leaves the critical section after {stay}"
        )


def _has_entry(_: object, view: View) -> bool:
    return any(one.section == INSIDE for one in view.honest(Requester))


def _has_entry_with_timestamp(_: object, view: View) -> bool:
    return any(one.section == INSIDE and one.place() for one in view.honest(Requester))


@safety("At most one node is in the critical section", title="Mutual exclusion", premise=_has_entry)
def mutual_exclusion(_: Any, view: View) -> str | None:
    """A node that is paused in the critical section counts as well."""
    inside = [one for one in view.each(Requester) if one.section == INSIDE]
    if len(inside) < 2:
        return None
    said = f"{named_or_counted(inside)} are in the critical section at the same time."
    cells = {
        one.conflict_cell(inside[at - 1]): f"{one.title} has entered"
        for at, one in enumerate(inside)
    }
    entries = {
        node.conflict_cell(inside[at - 1]): f"{node.id}.section" for at, node in enumerate(inside)
    }
    return Violation(said, *(f"{one.id}.section" for one in inside), cells=cells, steps=entries)


@safety(
    "No waiting node has an earlier timestamp than the node in the critical section",
    title="Timestamp order",
    premise=_has_entry_with_timestamp,
)
def in_order(_: Any, view: View) -> str | None:
    """Of two equal timestamps, that of the lower index is the earlier one."""
    inside = [one for one in view.each(Requester) if one.section == INSIDE]
    waiting = [one for one in view.each(Requester) if one.section == WAITING]
    for one, two in product(inside, waiting):
        mine, theirs = one.place(), two.place()
        if mine and theirs and theirs < mine:
            waits = f"{two.title} waits with timestamp {theirs[0]}"
            enters = f"{one.title} is in the critical section with timestamp {mine[0]}"
            cells = {
                two.conflict_cell(one): f"waits with timestamp {theirs[0]}",
                one.conflict_cell(two): f"entered with timestamp {mine[0]}",
            }
            asked, entered = f"{two.id}.section", f"{one.id}.section"
            steps = {two.conflict_cell(one): asked, one.conflict_cell(two): entered}
            return Violation(f"{waits}, but {enters}.", asked, entered, cells=cells, steps=steps)
    return None


@liveness(
    "Every live node that requests the critical section enters it", title="Starvation freedom"
)
def everyone_enters(_: Any, view: View) -> str | None:
    """A node that is down is not waited for."""
    return still_waiting([one for one in view.up(Requester) if one.section == WAITING])


def still_waiting(nodes: Sequence[Node[Any]]) -> Violation | None:
    """What is missing while these nodes wait; None if there are none."""
    if not nodes:
        return None
    verb = "has" if len(nodes) == 1 else "have"
    said = f"{nodes_with_verb(nodes)} requested the critical section, but {verb} not entered yet."
    return Violation(said, *(one.id for one in nodes))


def _asked(*when: str) -> tuple[str, ...]:
    """Requests for the critical section: a node and a tick each, such as `0@3`."""
    return tuple("request:{}:want@{}".format(*one.split("@")) for one in when)


def cost(text: str, source: str, each: Callable[[Any], float | None]) -> Formula:
    """The number of messages for each entry, whatever the number of requests."""
    declared = formula(
        "messages sent", f"{text} for each entry", source=source, asked=True,
        about="One node requests the critical section", given="do=request:1:want@0",
    )  # fmt: skip

    def compute(protocol: Any, asked: Counter[str]) -> float | None:
        one = each(protocol)
        return None if one is None else one * asked["want"]

    return declared(compute)


ACCIDENTS: Final = (
    Accident("all-at-once", "Three requests at once", _asked("0@0", "1@0", "2@0"),
             "All three nodes request the critical section in the same tick. Count the messages "
             "until the last node has entered."),
    Accident("while-inside", "Two requests while a node is inside", _asked("0@0", "2@3", "1@4"),
             "Node 2 requests the critical section one tick before Node 1. Watch whether Node 2 "
             "enters first."),
    Accident("one-alone", "One node requests three times", _asked("1@0", "1@9", "1@18"),
             "No other node requests the critical section. Compare how many messages the first "
             "entry costs and how many the next two entries cost."),
    Accident("one-down", "A node without a request is down", ("crash:2@0", *_asked("0@1")),
             "Node 2 crashes without having requested the critical section. Watch whether Node 0 "
             "can still enter."),
)  # fmt: skip


def accidents_in_a_ring() -> tuple[Accident, ...]:
    """The same accidents in a ring of three nodes whose token skips a crashed node."""
    given = {"one-down": "n=3&ack=1"}
    return tuple(one._replace(given=given.get(one.name, "n=3")) for one in reversed(ACCIDENTS))


class MutualExclusionProtocol(Protocol):
    """Nodes of one role, with ids from 0; each protocol says how many there are."""

    accidents = ACCIDENTS

    cs: int = param(
        3, lo=1, hi=20, label="Time in the critical section",
        help="A node leaves the critical section after this many ticks.",
    )  # fmt: skip

    @property
    def n(self) -> int:
        """The number of nodes."""
        raise NotImplementedError

    def seats(self) -> list[Seat]:
        """One seat for each node, all of the same role."""
        return [Seat(str(i), self.roles[0], f"Node {i}") for i in range(self.n)]

    def result_of(self, view: View) -> str:
        """Which nodes wait or are inside; if none, what the state tells of earlier entries."""
        return (
            unfinished_requests(view.up(Requester))
            or self.past_entries(view)
            or self._without_entries(view)
        )

    def _without_entries(self, view: View) -> str:
        """A crash or a deliberate bug may have let two nodes in earlier, which no field shows."""
        if view.faulty or any(map(self.mutated, self.mutations)):
            return as_far_as_fits("The critical section is free.", "No node waits.")
        return as_far_as_fits(
            "No two nodes were in the critical section together.", "No node waits."
        )

    @usual_request("want", "Request entry", "for {node}")
    def nodes_outside(self, view: View) -> list[Requester[Any]] | str:
        """The nodes that neither wait nor are inside."""
        ready = [one for one in view.each(Requester) if one.section == OUTSIDE]
        return ready or "Every node has already requested the critical section."

    def past_entries(self, view: View) -> str:
        """The result while no node waits or is inside; empty if the state records no entry."""
        return ""


class MutualExclusionWithN(MutualExclusionProtocol):
    """A contest in which a parameter sets the number of nodes."""

    n: int = param(3, lo=2, hi=8, label="Nodes", help="The number of nodes; the lowest id is 0.")
