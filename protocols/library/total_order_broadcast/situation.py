"""Total-order broadcast: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    Message,
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    listed,
    situation,
    try_this,
)

from .._shared.texts.verb_agreement import with_verb
from .account import DEPOSIT, INTEREST
from .awaited import Awaited, awaited, in_words, on_their_way
from .deliveries import find_disorder, find_divergence, not_delivered
from .display import result_of
from .member import Member
from .notation import priority_text, sender_of
from .rules import Agreed, IsisMember
from .sequencer import Sequencer

if TYPE_CHECKING:
    from . import TotalOrderBroadcast

NO_REPAIR: Final = "Nothing is resent."
USE_ISIS: Final = WayOut("Order with ISIS", parameters="ordering=isis")


@situation
def how_things_stand(protocol: TotalOrderBroadcast, view: NetworkView) -> str | Problem:
    if view.broken and protocol.ordering == "none":
        return Problem("Broken", _divergence(view), USE_ISIS)
    coming = on_their_way(view)
    if problem := _never_delivered(protocol, view, coming):
        return problem
    if view.idle and view.partitioned:
        for one in (one for one in coming if one in awaited(view)):
            arrives = f"{in_words(view, [one])} arrives at {view.name_of(one.receiver)}"
            said = f"{_consequence(view, one)} until {arrives}."
            return Problem("Waiting", said, view.repair(view.nodes, heal=True), arrives)
    return _progress(view) or as_far_as_fits(
        result_of(protocol, view), _next_broadcast(protocol, view)
    )


def _divergence(view: NetworkView) -> str:
    """Empty if only the orders differ: the property's own sentence says that."""
    pair = find_divergence(list(view.each(Member)))
    found = pair and find_disorder(pair)
    if not found:
        return ""
    one, other, first, second = found
    balances = f"{one.title} has balance {one.balance} and {other.title} has {other.balance}"
    return f"{balances}, because they delivered {first} and {second} in different orders."


def _never_delivered(
    protocol: TotalOrderBroadcast, view: NetworkView, coming: list[Awaited]
) -> Problem | None:
    """No member sends a message again, so one missing message is final."""
    if not (view.faulty or view.lost(Message)):
        return None
    missing = [one for one in awaited(view) if one not in coming]
    # A running member that is blocked matters more than one that is down.
    gone = sorted(missing, key=lambda one: one.receiver in view.down)
    problems = (_loss(protocol, view, [m for m in missing if m[:2] == one[:2]]) for one in gone)
    return min(problems, key=lambda one: one.word != "Stuck", default=None)


def _loss(protocol: TotalOrderBroadcast, view: NetworkView, gone: list[Awaited]) -> Problem:
    """Of messages of one class about one broadcast."""
    (kind, name, _, _), ids = gone[0], {one.receiver for one in gone}
    receivers = [view.name_of(one) for one in view.nodes if one in ids]
    lack = f"{with_verb(receivers, 'lacks', 'lack')} {in_words(view, gone)}"
    cause, lacks = f"{lack}, and nothing is resent.", (f"{kind.kind} {name}", *sorted(ids))
    # A member that lacks a message has no step for it.
    sides = (f"{sender_of(name)}.operations",)
    if protocol.ordering == "isis" and kind is not Agreed:
        return Problem("Stuck", f"No member can ever deliver {name}: {cause}", kind=lacks)
    if protocol.ordering == "sequencer" and protocol.sequencer_id in ids:
        said = f"{name} never gets a sequence number: {cause}"
        return Problem("Lost", said, kind=lacks, subjects=sides)
    never = f"{with_verb(receivers, 'never delivers', 'never deliver')} {name}"
    cause = f"{'they lack' if receivers[1:] else 'it lacks'} {in_words(view, gone)}."
    is_numbered = any(one.has_received(name) for one in view.each(Sequencer))
    if kind is Agreed or (is_numbered and not protocol.mutated("ignores-gaps")):
        return Problem(
            "Stuck", as_far_as_fits(f"{never} or later broadcasts: {cause}", NO_REPAIR), kind=lacks
        )
    said = as_far_as_fits(f"{never}: {cause}", NO_REPAIR)
    return Problem("Lost", said, kind=lacks, subjects=sides)


def _next_broadcast(protocol: TotalOrderBroadcast, view: NetworkView) -> str:
    """A sentence, if a crash or a partition would hold it up."""
    if view.down and protocol.ordering == "isis":
        down = listed(view.name_of(one) for one in view.nodes if one in view.down)
        return f"A new broadcast would need a proposal from {down}."
    if protocol.ordering == "sequencer" and protocol.sequencer_id in view.down:
        return "A new broadcast would get no sequence number."
    return "A new broadcast may never be delivered." * view.partitioned


def _consequence(view: NetworkView, delayed: Awaited) -> str:
    name, receiver = delayed.name, view.get(delayed.receiver, Member)
    if isinstance(receiver, IsisMember) and name not in receiver.agreed:
        behind = receiver.held_back() if receiver.queue[:1] == [name] else []
        if behind:
            return f"{behind[0]} waits behind {name}, whose place in the order is open"
        if delayed.kind is not Agreed:
            return f"{name} stays undeliverable"
    return f"{receiver.title} cannot deliver {name}"


def _progress(view: NetworkView) -> str | None:
    """The most telling reason why a broadcast is not delivered everywhere yet."""
    live = view.up(Member)
    for me in live:
        if held := me.held_back():
            until = f"it has delivered number {me.delivered_count + 1}"
            if isinstance(me, IsisMember):
                until = f"{me.queue[0]}, at the head of its queue, is deliverable"
            return f"{me.title} holds back {held[0]} until {until}."
    for sender in view.up(IsisMember):
        for name in sender.proposals:
            missing = listed(map(view.name_of, sender.yet_to_propose(name)))
            return f"{sender.title} collects proposals for {name}, and still waits for {missing}."
    for me in live:
        for name in not_delivered(me, view.each(Member)):
            return f"{me.title} waits for {_next_needed(view, me, name)}."
    return None


def _next_needed(view: NetworkView, me: Member, name: str) -> str:
    sender = view.get(sender_of(name), Member)
    if name not in me.queue:
        return f"the broadcast {name} from {sender.title}"
    if not isinstance(sender, IsisMember):
        return f"the sequence number of {name}"
    agreed = f" {priority_text(sender.agreed[name])}" if name in sender.agreed else ""
    return f"the agreed priority{agreed} of {name}"


def _bystanders(protocol: TotalOrderBroadcast, view: NetworkView) -> list[str]:
    """The running members but the latest sender; a sequencer comes first."""
    others = [one for one in view.up(Member) if one.id != view.requested]
    return [one.id for one in sorted(others, key=lambda one: not isinstance(one, Sequencer))]


@try_this("A partition delays a message", "situation=Waiting", "situation~ arrives at ")
def broadcast_is_held(protocol: TotalOrderBroadcast, view: NetworkView) -> list[str] | str:
    """A third member broadcasts the other operation, which must then wait or overtake."""
    others = _bystanders(protocol, view)
    if not view.requested or len(others) < 2:
        return "This needs a broadcast and three running members."
    sender, third, slow = view.requested, others[0], others[-1]
    channel = f"{slow}~{sender}" if protocol.ordering == "isis" else f"{sender}~{slow}"
    return [f"hold:{channel}@0", f"request:{third}:submit:operation={_other_operation(view)}@3"]


def _other_operation(view: NetworkView) -> str:
    """The one that does not commute with the latest broadcast."""
    me = view.get(view.requested, Member)
    own = [name for name in me.delivered + me.queue if sender_of(name) == me.id]
    return INTEREST if own and me.operations[own[-1]] == DEPOSIT else DEPOSIT


@try_this("The sender or the sequencer crashes", "situation=Stuck", "situation~nothing is resent")
def orderer_crashes(protocol: TotalOrderBroadcast, view: NetworkView) -> list[str] | str:
    """In ISIS that is the sender. A sequencer crashes after it has told only one member."""
    if not view.requested:
        return "This needs a broadcast."
    if protocol.ordering == "none":
        return "Without an ordering, no member fixes the order."
    if protocol.ordering == "isis":
        return [f"crash:{view.requested}@2"]
    sequencer = view.get(protocol.sequencer_id, Member)
    return [f"crash:{sequencer.id}@{sequencer.id}~{sequencer.others[0]}.Order"]


@try_this("Another member crashes", "situation=Stuck", "situation~nothing is resent")
def member_crashes(protocol: TotalOrderBroadcast, view: NetworkView) -> list[str] | str:
    others = _bystanders(protocol, view)
    if not view.requested or not others:
        return "This needs a broadcast and two running members."
    return [f"crash:{others[-1]}@1"]
