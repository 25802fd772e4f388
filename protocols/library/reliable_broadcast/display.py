"""Reliable broadcast: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Lasting,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    Tally,
    View,
    Waits,
    display_of,
    message_phase,
    state_view,
    step_label,
    step_quorum,
)
from protocols.services.vote_count import most_votes

from .._shared.texts.shortened_lists import NAMED_NODES_MAX, all_or_named, named_or_counted
from .rules import SENDER, Echo, Init, Peer, Ready

if TYPE_CHECKING:
    from . import ReliableBroadcast


def _drawn_as(message: Message, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour(message.body()["value"]))


for _kind in (Init, Echo, Ready):
    display_of(_kind).drawn_as(_drawn_as)


def _colour(value: str) -> str:
    return f"value {value}" if value else ""


@message_phase
def phases(protocol: ReliableBroadcast, message: Message, sending: Sending) -> Phase | None:
    """The sender's Echo has none, because it travels with the Init."""
    if isinstance(message, Init):
        return Phase("Init", "the sender's value")
    if isinstance(message, Echo):
        if sending.sender == SENDER:
            return None
        return Phase("Echo", "repeats the value", replaces_label=True)
    if isinstance(sending.cause, Ready):
        return Phase("Late Ready", f"follows {_readies(protocol.f + 1)}")
    return Phase("Ready", "confirms the value", replaces_label=True)


@step_label
def labels(protocol: ReliableBroadcast, step: Step) -> Cell | None:
    was, me = step.before, step.after
    joins = me.ready and not was.ready and isinstance(step.message, Ready)
    joined = f"joins after {_readies(protocol.f + 1)}"
    if me.delivered and not was.delivered:
        delivers = f"delivers {me.delivered}"
        note = f"{joined} and {delivers}" if joins else delivers
        return Cell(me.delivered, _colour(me.delivered), FINAL, note)
    if me.ready and not was.ready:
        return Cell("", _colour(me.ready), FINAL, joined if joins else f"is ready for {me.ready}")
    return None


@step_quorum
def deciding_quorum(protocol: ReliableBroadcast, step: Step) -> Quorum | None:
    """Finds the Readies that let a node deliver, or else the messages that make it ready."""
    was, me = step.before, step.after
    if me.delivered and not was.delivered:
        voters = me.readies.get(me.delivered, [])
        # With the bug “best-effort”, a node delivers without counting.
        has_counted = len(voters) >= protocol.deliver
        return Quorum("Readies", voters, protocol.deliver) if has_counted else None
    if was.ready or not me.ready:
        return None
    if isinstance(step.message, Ready):
        return Quorum("Readies", [*was.readies.get(me.ready, []), step.sender], protocol.f + 1)
    return Quorum("Echoes", me.echoes[me.ready], protocol.quorum)


def _readies(count: int) -> str:
    return "1 Ready" if count == 1 else f"{count} Readies"


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """The last step that this node has taken, and the messages that the next step needs."""
    if me.delivered:
        return Status(f"delivered {me.delivered}", colour=_colour(me.delivered), filled=True)
    if me.ready:
        count = len(me.readies.get(me.ready, []))
        reason = f"has {count} of {me.protocol.deliver} Ready messages"
        return Status(f"ready for {me.ready}", "", Lasting.WAITING, reason, _colour(me.ready))
    if me.echoed:
        value, voters = most_votes(me.echoes)
        reason = f"has {len(voters)} of {me.protocol.quorum} Echoes for {value}"
        return Status(f"echoed {me.echoed}", "", Lasting.WAITING, reason, _colour(me.echoed))
    return Status("no value")


@display_of(Peer).waits_for
def peer_waits_for(me: Peer) -> Waits | None:
    """The Init message, then enough Echo messages, then enough Ready messages."""
    if me.delivered:
        return None
    heard, need = me.readies, me.protocol.deliver
    if not me.ready:
        heard, need = me.echoes, me.protocol.quorum
    if not heard:
        return Waits("the Init message", (SENDER,))
    value, voters = most_votes(heard)
    silent = tuple(one for one in me.others if one not in voters)
    kind = Ready.kind if me.ready else Echo.kind
    what = f"{need - len(voters)} more of {need} {kind} messages for value {value}"
    noun = "equal Readies" if me.ready else "equal Echoes"
    return Waits(what, silent, Quorum(noun, voters, need) if len(voters) < need else None)


def _leading_value(me: Peer) -> str:
    """The value that the node has delivered or is ready for, or else has heard most often."""
    heard = most_votes(me.echoes or me.readies)[0]
    return me.delivered or me.ready or heard


def article_of(nodes: Sequence[Peer]) -> str:
    """What a sentence needs before the list of these nodes, which has only the title “Sender”."""
    return "The " if nodes[0].id == SENDER and len(nodes) <= NAMED_NODES_MAX else ""


def joiners_in_words(protocol: ReliableBroadcast, view: View) -> str:
    """A sentence about the nodes that are ready without enough Echo messages; empty if none is."""
    ready = [one for one in view.correct(Peer) if one.ready]
    joined = [one for one in ready if len(one.echoes.get(one.ready, [])) < protocol.quorum]
    if not joined:
        return ""
    lacks = "had too few Echoes"
    if all(one.echoed == joined[0].echoed not in ("", one.ready) for one in joined):
        lacks = f"got value {joined[0].echoed}"
    who = article_of(joined) + named_or_counted(joined)
    return f"{who} {lacks}, but sent Ready after {_readies(protocol.f + 1)}."


def result_of(protocol: ReliableBroadcast, view: View) -> str:
    """Which honest nodes deliver which value."""
    delivered = [one for one in view.honest(Peer) if one.delivered]
    if not delivered:
        return no_delivery_in_words(view, "the sender")
    who = all_or_named(delivered, protocol.n, "node", "delivers", "deliver")
    return f"{who} value {delivered[0].delivered}."


def no_delivery_in_words(view: View, sender: str) -> str:
    """`sender` is what the sentence calls that node."""
    allowed = f", which is allowed if {sender} is faulty" if SENDER in view.faulty else ""
    # A node that has crashed is honest, and may have forgotten a delivery.
    kind = "correct" if view.faulty - view.traitors - {SENDER} else "honest"
    return f"No {kind} node delivers a value{allowed}."


@state_view("Who may deliver?", held="counted", final="enough", missing="missing")
def vote_counts(protocol: ReliableBroadcast, view: Scene) -> Tally:
    """The Echo and Ready messages that each node has counted, its own included, until enough."""
    rows = {}
    for one in view.each(Peer):
        value = _leading_value(one)
        state = FINAL if one.delivered else HELD if value else MISSING
        counted = {
            Echo.kind: (one.echoes.get(value, [])[: protocol.quorum], protocol.quorum),
            Ready.kind: (one.readies.get(value, [])[: protocol.deliver], protocol.deliver),
        }
        rows[one.id] = (Cell(value, _colour(value), state, derived=True), counted)
    joins = "" if protocol.mutated("no-amplification") else f" or {_readies(protocol.f + 1)}"
    caption = (
        f"A node sends Ready after {protocol.quorum} Echoes{joins}, and delivers after "
        f"{_readies(protocol.deliver)}."
    )
    if any(len(one.echoes | one.readies) > 1 for one in view.each(Peer)):
        caption += " A row counts only one value."
    return Tally(rows, caption=caption)
