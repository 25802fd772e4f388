"""Peterson's ring election: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from math import log2
from typing import TYPE_CHECKING, NamedTuple

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Message,
    Phase,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    display_of,
    message_phase,
    state_view,
    step_label,
)

from .._shared.common.instances import tick_before, transfers_of
from .._shared.election.election_result import LEADING, election_result
from .._shared.election.election_ring import announcement, ring_label
from .rules import LEADER, RELAY, RESTARTED, Elected, Member, Number

if TYPE_CHECKING:
    from . import PetersonRing

RESULT = "result"  # the last column of the view
COMPARISONS_MAX_NODES = 8  # more nodes need so many columns that a cell has room for one number


@display_of(Number).drawn_as
def number_drawn_as(message: Number, sending: Sending) -> Arrow:
    """Says whether the number replaces a lower one."""
    arrow, cause = Message.drawn_as(message, sending), sending.cause
    is_own = str(message.number) == sending.sender
    # A node joins a later election when a number arrives, and sends its own without comparing.
    may_open = is_own and message.instance > 1
    if isinstance(cause, Number) and cause.number < message.number and not may_open:
        return arrow._replace(label=f"{message.number} beats {cause.number}")
    if is_own:
        return arrow._replace(label=f"Own number {message.number}")
    return arrow


@message_phase
def message_phases(protocol: PetersonRing, message: Message, sending: Sending) -> Phase | None:
    """Only a node's own number has one, as others still travel during the announcement."""
    if isinstance(message, Elected):
        return announcement(message.number)
    if isinstance(message, Number) and str(message.number) == sending.sender:
        return Phase("Comparing numbers", "each node judges its predecessor's number")
    return None


@step_label
def labels(protocol: PetersonRing, step: Step) -> Cell | str | None:
    """The state view marks the comparisons, because only it knows whether a node has won."""
    was, me = step.before, step.after
    if (was.mode, me.mode) == (RELAY, LEADER) and was.instance == me.instance:
        note = "wins: its own number is back, even as a relay"
        return Cell(me.number, f"number {me.number}", FINAL, note)
    return ring_label(step)


@display_of(Member).shown_as
def member_shown_as(me: Member) -> Status:
    """Active or a relay, until the node learns the leader."""
    colour = f"number {me.leader or me.adopted}"
    if me.mode == LEADER:
        return LEADING._replace(colour=colour)
    if me.leader is not None:
        return Status(f"follows {me.name_of(str(me.leader))}", colour=colour)
    if me.mode in (RELAY, RESTARTED):
        return Status(me.mode)
    phase = f"phase {me.phase}"
    return Status("active", phase, Lasting.WAITING, "waits for the next number", colour)


@display_of(Member).waits_for
def member_waits_for(me: Member) -> Waits | None:
    """For numbers while the node is active, then for the announcement."""
    if me.leader is not None:
        return None
    if me.mode == RESTARTED:
        return Waits("the next election", (me.before,))
    if me.mode == RELAY:
        return Waits("the announcement", (me.before,))
    which = "first" if me.first is None else "second"
    return Waits(f"the {which} number of phase {me.phase}", (me.before,))


def _in_latest_election(view: View) -> list[Member]:
    latest = max(one.instance for one in view.each(Member))
    return [one for one in view.each(Member) if one.instance == latest]


def _winners(view: View, members: list[Member]) -> set[int]:
    """Only the announcement tells of a winner that has crashed, but it can name a wrong node."""
    live = [one for one in members if one.id not in view.down]
    unelected = {one.number for one in live if one.mode not in (LEADER, RESTARTED)}
    announced = {one.leader for one in members if one.leader is not None}
    return (announced - unelected) | {one.number for one in live if one.mode == LEADER}


def _numbers_received(view: Scene, member: Member) -> list[int]:
    """In the node's current election, in order."""
    before, election = member.before, member.instance
    since = tick_before(election, view.sent(before, Number), Number)
    received = transfers_of(election, view.received(member.id), since)
    messages = (one.message for one in received if one.sender == before)
    return [m.number for m in messages if isinstance(m, Number)]


class Comparison(NamedTuple):
    """What a node has in a phase: its adopted number, and the two numbers or fewer that arrived.

    The node decides whether the first of them survives.
    """

    node: str
    phase: int
    own: int
    received: list[int]
    stays_active: bool

    @property
    def higher(self) -> int:
        """The earliest number that shows the first one to be too low, or 0."""
        known = (self.own, *self.received) if self.received else ()
        return next((one for one in known if one > self.received[0]), 0)


def _comparisons(view: Scene, member: Member) -> Iterator[Comparison]:
    """A node that stays active adopts the first of the two numbers of a phase."""
    numbers, own = _numbers_received(view, member), member.number
    for phase in range(1, member.phase + 1):
        received = numbers[2 * phase - 2 : 2 * phase]
        yield Comparison(member.id, phase, own, received, phase < member.phase)
        if received and not member.mutated("keeps-its-number"):
            own = received[0]


def _fate(number: int, among: list[Comparison], *, has_won: bool, is_wide: bool) -> Cell:
    """The cell of a number, from the comparisons of one phase."""
    judges = [one for one in among if one.received[:1] == [number]]
    if higher := max((one.higher for one in judges), default=0):
        return Cell(f"{number} < {higher}" if is_wide else f"<{higher}", number, GONE)
    if not has_won and not any(one.stays_active for one in judges):
        return Cell(number, number, HELD)
    before = [one.received[0] for one in among if one.own == number and one.received]
    lower = sorted({one for one in (*before, *(one.own for one in judges)) if one < number})
    text = f"{number} > {', '.join(map(str, lower))}" if lower and is_wide else number
    return Cell(text, number, FINAL)


def _number_rows(
    protocol: PetersonRing, compared: list[Comparison], winners: set[int]
) -> dict[str, dict[int | str, Cell]]:
    """The row of a number has the key of its owner. A single number has no more phases."""
    rows: dict[str, dict[int | str, Cell]] = {str(one): {} for one in range(protocol.n, 0, -1)}
    left = {one.own for one in compared}
    for phase in sorted({one.phase for one in compared}):
        if phase > 1 and len(left) < 2:
            break
        among = [one for one in compared if one.phase == phase]
        for number in {one.own for one in among}:
            is_wide = protocol.n <= COMPARISONS_MAX_NODES
            cell = _fate(number, among, has_won=number in winners, is_wide=is_wide)
            rows[str(number)][phase] = cell
            left -= {number} if cell.state == GONE else set()
    for number in winners:
        rows[str(number)][RESULT] = Cell("wins", number, FINAL)
    return rows


def _comparison_marks(
    protocol: PetersonRing, compared: list[Comparison], election: int
) -> dict[Hashable, Cell]:
    """A node judges the first number of a phase, which is that of its active predecessor."""
    marks: dict[Hashable, Cell] = {}
    for one in (one for one in compared if one.received):
        first, key = one.received[0], (election, one.node, one.phase)
        if first < one.own and one.phase > 1:  # in phase 1, the next mark follows within a tick
            marks[key, first] = Cell("", first, GONE, f"phase {one.phase}: {first} is out")
        if one.higher and one.received[1:]:
            note = f"becomes a relay: predecessor's {first} < {one.higher}"
            marks[key] = Cell(state=GONE, note=note)
        elif one.stays_active and first > one.own:
            keeps = protocol.mutated("keeps-its-number")
            note = f"keeps {one.own}" if keeps else f"adopts predecessor's {first}"
            marks[key] = Cell("", first, FINAL, note)
    return marks


def result_of(protocol: PetersonRing, view: View) -> str:
    """Which node leads."""
    return election_result(view, [one for one in view.up(Member) if one.mode == LEADER])


@state_view(
    "Which number survives?", columns="phase", colour="number {}",
    final="survives", held="not decided", gone="discarded",
)  # fmt: skip
def phases(protocol: PetersonRing, view: Scene) -> Grid:
    """The latest election. Nodes may still compare numbers after it is won; that has no mark."""
    members = _in_latest_election(view)
    compared = [one for member in members for one in _comparisons(view, member)]
    winners = _winners(view, members)
    rows = _number_rows(protocol, compared, winners)
    reached = (at for row in rows.values() for at in row if isinstance(at, int))
    last = max([int(log2(protocol.n)), *reached])
    columns = {phase: str(phase) for phase in range(1, last + 1)} | {RESULT: RESULT}
    caption = (
        "A number survives if it beats the remaining numbers on both sides. The next active node "
        "then adopts it; otherwise that node becomes a relay, which only forwards."
    )
    if protocol.skips():
        caption += " Grey lines are Acks, added here to skip crashed nodes."
    return Grid(
        rows, columns, titles={node: f"Number {node}" for node in rows},
        notes=dict.fromkeys(rows, ""), caption=caption,
        moments={} if winners else _comparison_marks(protocol, compared, members[0].instance),
    )  # fmt: skip
