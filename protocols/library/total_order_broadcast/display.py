"""Total-order broadcast: what the page shows of messages and members, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.texts.running_nodes import running_or_named
from .._shared.texts.shortened_lists import LISTED_VALUES_MAX, nodes_with_verb
from .account import operation_text
from .deliveries import find_disorder, forgotten_count, not_delivered
from .member import Broadcast, Member
from .narration import in_sequence
from .notation import count_of, priority_text, sender_of
from .rules import Agreed, IsisMember, Proposal
from .sequencer import Follower, Order, Sequencer

if TYPE_CHECKING:
    from . import TotalOrderBroadcast

SHOWN_BROADCASTS_MAX: Final = 6  # columns of the table of proposals
AGREED_ROW: Final = "agreed"
PHASES: Final = {
    Broadcast: Phase("Broadcast"),
    Proposal: Phase("Proposals"),
    Agreed: Phase("Agreed priority"),
    Order: Phase("Sequence number"),
}


def _colour(name: str) -> str:
    return f"broadcast of {sender_of(name).upper()}"


@display_of(Broadcast).in_words
def broadcast_in_words(message: Broadcast, name_of: Callable[[str], str]) -> str:
    return f"My broadcast {message.name} is: {operation_text(message.operation)}"


@display_of(Broadcast).drawn_as
def broadcast_drawn_as(message: Broadcast, sending: Sending) -> Arrow:
    return Arrow(f"{message.name}: {operation_text(message.operation)}", _colour(message.name))


@display_of(Proposal).in_words
def proposal_in_words(message: Proposal, name_of: Callable[[str], str]) -> str:
    return f"I propose priority {message.number}.{message.member} for {message.name}"


@display_of(Proposal).drawn_as
def proposal_drawn_as(message: Proposal, sending: Sending) -> Arrow:
    label = f"{message.number}.{message.member} for {message.name}"
    return Arrow(label, _colour(message.name), reply=True)


@display_of(Agreed).in_words
def agreed_in_words(message: Agreed, name_of: Callable[[str], str]) -> str:
    return f"The agreed priority of {message.name} is {message.number}.{message.member}"


@display_of(Agreed).drawn_as
def agreed_drawn_as(message: Agreed, sending: Sending) -> Arrow:
    return Arrow(f"{message.name}: agreed {message.number}.{message.member}", _colour(message.name))


@display_of(Order).in_words
def order_in_words(message: Order, name_of: Callable[[str], str]) -> str:
    return f"{message.name} has sequence number {message.number}"


@display_of(Order).drawn_as
def order_drawn_as(message: Order, sending: Sending) -> Arrow:
    return Arrow(f"{message.name} is number {message.number}", _colour(message.name))


@message_phase
def phases(protocol: TotalOrderBroadcast, message: Message, sending: Sending) -> Phase | None:
    return PHASES[type(message)]


@step_label
def labels(protocol: TotalOrderBroadcast, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if step.request == "continue_from":
        return f"continues from {me.largest_proposed}"
    if count := me.delivered_count - was.delivered_count:
        latest = me.delivered[-count:]
        names = f"{count} broadcasts" if count > LISTED_VALUES_MAX else ", ".join(latest)
        verb = "numbers and delivers" if isinstance(me, Sequencer) else "delivers"
        return Cell("", _colour(latest[0]), FINAL, f"{verb} {names}")
    if held := [name for name in me.held_back() if name not in was.held_back()]:
        behind = f" behind {me.queue[0]}" if isinstance(me, IsisMember) else ""
        return Cell("", _colour(held[0]), HELD, f"holds back {held[0]}{behind}")
    if new := [name for name in me.queue if name not in was.queue]:
        name = new[0]
        if isinstance(me, IsisMember):
            proposes = f"proposes {priority_text(me.proposed[name])} for {name}"
            return Cell("", _colour(name), HELD, proposes)
        return Cell("", _colour(name), HELD, f"queues {name}")
    return None


@step_quorum
def deciding_quorum(protocol: TotalOrderBroadcast, step: Step) -> Quorum | None:
    """Lists the proposals from which the sender of a broadcast picks the agreed priority."""
    was, me, proposal = step.before, step.after, step.message
    if not isinstance(proposal, Proposal) or proposal.name in me.proposals:
        return None
    earlier = was.proposals.get(proposal.name)
    return Quorum("proposals", [*earlier, step.sender], len(me.everyone)) if earlier else None


def _status(me: Member, reason: str) -> Status:
    balance = f"balance {me.balance}"
    if held := me.held_back():
        return Status("holding back", balance, Lasting.WAITING, reason, _colour(held[0]))
    return Status(f"{me.delivered_count} delivered", balance)


@display_of(Member).shown_as
def member_shown_as(me: Member) -> Status:
    return _status(me, "")


@display_of(IsisMember).shown_as
def isis_member_shown_as(me: IsisMember) -> Status:
    return _status(me, "head of queue is undeliverable")


@display_of(Follower).shown_as
def follower_shown_as(me: Follower) -> Status:
    return _status(me, "lacks an earlier number")


@display_of(Sequencer).shown_as
def sequencer_shown_as(me: Sequencer) -> Status:
    return Status("sequencer", f"balance {me.balance}")


@display_of(IsisMember).waits_for
def isis_member_waits_for(me: IsisMember) -> Waits | None:
    """For whatever makes the head of its queue deliverable."""
    if not me.queue:
        return None
    head = me.queue[0]
    if head in me.proposals:
        missing = me.yet_to_propose(head)
        what = f"{quantity(len(missing), 'more proposal')} for {head}"
        counted = Quorum("proposals", list(me.proposals[head]), len(me.everyone))
        return Waits(what, tuple(missing), counted)
    return Waits(f"the agreed priority of {head}", (sender_of(head),))


@display_of(Follower).waits_for
def follower_waits_for(me: Follower) -> Waits | None:
    """For the next sequence number, or for the broadcast that has this number."""
    number = me.delivered_count + 1
    for name, its_number in me.numbers.items():
        if its_number == number and not me.has_received(name):
            return Waits(f"{name}, which has sequence number {number}", (sender_of(name),))
    return Waits(f"sequence number {number}", (me.protocol.sequencer_id,)) if me.queue else None


def result_of(protocol: TotalOrderBroadcast, view: View) -> str:
    """What the running members have delivered, and their balance."""
    members, live = list(view.each(Member)), view.up(Member)
    if not any(one.delivered for one in live):
        said = f"No {'running ' if view.down else ''}member has delivered a broadcast."
        return said if live else "All members are down."
    if behind := [one for one in live if not_delivered(one, members)]:
        return f"{nodes_with_verb(behind)} not delivered every broadcast."
    have = running_or_named(view, live, Member, "member")
    count, balances = live[0].delivered_count, {one.balance for one in live}
    if len(balances) > 1:
        return f"{have} delivered {count} broadcasts, but their balances differ."
    names = f"{count} broadcasts"
    if find_disorder(live):
        names += " in different orders"
    elif not forgotten_count(live[0]):
        names = in_sequence(live[0].delivered)
    return as_far_as_fits(f"{have} delivered {names}.", f"The balance is {live[0].balance}.")


def _rank(me: Member, name: str) -> str:
    """The priority of a broadcast, or its sequence number, as far as the member knows it."""
    if isinstance(me, IsisMember):
        return priority_text(me.priority_of(name))
    if isinstance(me, Follower):
        return f"#{me.numbers.get(name, '?')}"
    return ""


def _queue_cells(me: Member) -> dict[int, Cell]:
    """Its deliveries, and then its queue."""
    held = me.held_back()
    queue = me.queue
    if isinstance(me, Follower):
        queue = held + [name for name in queue if name not in held]
    cells = {}
    for place, name in enumerate(me.delivered + queue, forgotten_count(me) + 1):
        state = FINAL if place <= me.delivered_count else HELD if name in held else MISSING
        rank = f"#{place}" if isinstance(me, Sequencer) else _rank(me, name)
        text = f"{name} {rank or me.operations[name]}"
        cells[place] = Cell(text, _colour(name), state)
    return cells


@state_view(
    "What is delivered or queued?", columns="order", final="delivered",
    held="deliverable", missing="undeliverable",
)  # fmt: skip
def queues(protocol: TotalOrderBroadcast, view: Scene) -> Grid:
    captions = {
        "isis": "Priority 2.3 is number 2, proposed by P3.",
        "sequencer": f"#2 is number 2 from the sequencer P{protocol.sequencer}. "
        "It waits for #1, even if it is deliverable.",
    }
    return Grid(view.by_node(Member, _queue_cells), caption=captions.get(protocol.ordering, ""))


@state_view("Which priorities were proposed?", final="largest", held="proposed")
def proposals(protocol: TotalOrderBroadcast, view: Scene) -> Grid | None:
    """Of the latest broadcasts. Only ISIS has proposals."""
    members = {one.id: one for one in view.each(IsisMember)}
    if not members:
        return None
    senders_proposals = {
        name: priority
        for one in members.values()
        for name, priority in one.proposed.items()
        if sender_of(name) == one.id
    }
    latest = sorted(senders_proposals, key=senders_proposals.__getitem__)[-SHOWN_BROADCASTS_MAX:]
    names = sorted(latest, key=lambda name: (count_of(name), name))
    agreed = {name: members[sender_of(name)].agreed.get(name) for name in names}
    rows = {node: one.proposed for node, one in members.items()}
    rows[AGREED_ROW] = {name: priority for name, priority in agreed.items() if priority}
    cells = {
        row: {
            name: Cell(priority_text(its), _colour(name), FINAL if its == agreed[name] else HELD)
            for name in names
            if (its := priorities.get(name))
        }
        for row, priorities in rows.items()
    }
    return Grid(cells, {name: name for name in names} or None, AGREED_ROW)
