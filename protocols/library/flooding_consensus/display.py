"""Flooding consensus: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    Arrow,
    Cell,
    Grid,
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

from .._shared.texts.shortened_lists import all_or_named
from .constants import NEW_VALUES
from .narration import named
from .rules import Peer, Proposal, Relay, RoundPeer, TimeoutPeer, Values

if TYPE_CHECKING:
    from . import FloodingConsensus

DECISION: Final = "decision"
"""the last column of the state view"""


def _colour(value: int) -> str:
    return f"value {value}"


@display_of(Values).in_words
def values_in_words(message: Values, name_of: Callable[[str], str]) -> str:
    return f"I know {named(message.values)}" if message.values else "I have no new value"


@display_of(Values).drawn_as
def values_drawn_as(message: Values, sending: Sending) -> Arrow:
    if not message.values:
        return Arrow("no new value", reply=True)
    return Arrow(f"{{{', '.join(map(str, sorted(message.values)))}}}", _colour(message.values[0]))


@display_of(Relay).drawn_as
def relay_drawn_as(message: Relay, sending: Sending) -> Arrow:
    if message.is_winning:
        return Arrow(f"Relay {message.value}", _colour(message.value))
    return Arrow("Relay of a losing value", quiet=True)


@message_phase
def phases(protocol: FloodingConsensus, message: Message, sending: Sending) -> Phase | None:
    if not isinstance(message, Values):
        return None
    later = "new values" if protocol.variant == NEW_VALUES else "all known values"
    is_first = message.round == 1 or protocol.mutated("never-relays")
    return Phase(f"Round {message.round}", "own proposals" if is_first else later)


@step_label
def labels(protocol: FloodingConsensus, step: Step) -> Cell | None:
    """Marks decisions, and a relayed value that changes what the node would decide."""
    was, me = step.before, step.after
    if me.decision != was.decision:
        return Cell(me.decision, _colour(me.decision), FINAL, f"decides {me.decision}")
    message = step.message
    is_relayed = isinstance(message, Relay) or (isinstance(message, Values) and message.round > 1)
    if is_relayed and me.known and me.winner not in was.known:
        return Cell(me.winner, _colour(me.winner), HELD, f"learns {me.winner}")
    return None


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """The proposal, then the decision."""
    if me.decision is not None:
        proposed, colour = f"proposed {me.proposal}", _colour(me.decision)
        return Status(f"decided {me.decision}", proposed, colour=colour, filled=True)
    if not me.known:
        return Status("undecided", f"proposed {me.proposal}")
    return Status(f"proposes {me.proposal}", colour=_colour(me.winner))


@display_of(RoundPeer).waits_for
def round_peer_waits_for(me: RoundPeer) -> Waits | None:
    """Never another node: the rounds go on whether or not messages arrive."""
    return Waits(f"the end of round {me.protocol.rounds()}") if me.takes_part else None


@display_of(TimeoutPeer).waits_for
def timeout_peer_waits_for(me: TimeoutPeer) -> Waits | None:
    return Waits(f"the timeout at tick {me.protocol.timeout}") if me.takes_part else None


def result_of(protocol: FloodingConsensus, view: View) -> str:
    """The decided value, and the nodes that have decided it."""
    decided = protocol.decided_nodes(view)
    if not decided:
        return "No node has decided."
    who = all_or_named(decided, len(view.nodes), "node", "decides", "decide")
    return f"{who} {decided[0].decision}, the {protocol.decide} of the known values."


def _first_heard(view: Scene, me: Peer) -> dict[int, str]:
    """When each value first reached the node: “round 2”, or without rounds “tick 4”."""
    heard = {me.proposal: "own"}
    for at, _, _, message in view.received(me.id):
        if isinstance(message, Values):
            heard = dict.fromkeys(message.values, f"round {message.round}") | heard
        elif isinstance(message, Proposal | Relay):
            heard.setdefault(message.value, f"tick {at}")
    return heard


@state_view(
    "Who knows which value, and since when?", columns="value", keep=GONE, held="known",
    final="decision", gone="lost in a crash",
)  # fmt: skip
def known_values(protocol: FloodingConsensus, view: Scene) -> Grid:
    """Nodes with the same filled columns make the same decision."""
    rows: dict[str, dict[int | str, Cell]] = {}
    for one in view.each(Peer):
        heard = _first_heard(view, one)
        row = rows[one.id] = {value: Cell(heard[value], _colour(value)) for value in one.known}
        if one.decision is not None:
            row[DECISION] = Cell(one.decision, _colour(one.decision), FINAL)
    values = set(protocol.proposals).union(*(one.known for one in view.each(Peer)))
    columns: list[int | str] = [*sorted(values), DECISION]
    invented = values.difference(protocol.proposals)
    caption = f"No node has proposed {named(invented)}." if invented else ""
    return Grid(rows, {one: str(one) for one in columns}, caption=caption)
