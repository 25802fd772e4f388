"""Total-order broadcast: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from protocols.kernel import Explanation, listed

from .._shared.texts.shortened_lists import LISTED_VALUES_MAX
from .account import operation_text
from .notation import Priority, priority_text, sender_of

if TYPE_CHECKING:
    from .member import Member
    from .rules import IsisMember
    from .sequencer import Follower

PROPOSE = "ISIS: a member proposes a number above all that it has proposed or has seen agreed"
AGREE = "ISIS: the sender collects a proposal from every member, and announces the largest"
DELIVER = "ISIS: a member delivers a broadcast once it is deliverable and at the head of the queue"
NUMBER = "Sequencer algorithm: the sequencer numbers the broadcasts in the order of their arrival"
FOLLOW = "Sequencer algorithm: a member delivers a broadcast once it has the next sequence number"


def why_broadcast(name: str) -> str:
    return f"every replica must apply {name}"


def why_ignore_copy(me: Member, what: str) -> Explanation:
    why = f"{me.title} has already received {what}"
    return Explanation(why, narration=f"{me.title} ignores a duplicate of {what}.")


def why_deliver_on_arrival(me: Member, name: str) -> Explanation:
    why = "without an ordering, a member delivers each broadcast immediately"
    return Explanation(why, narration=f"{_gets(me, name)} and delivers it. {_balance(me)}")


def why_propose(me: IsisMember, name: str, priority: Priority) -> Explanation:
    """Reads the member before it has counted the new proposal."""
    said = f"{_gets(me, name)}, proposes {priority_text(priority)} and queues it as undeliverable."
    own = f"the largest number that {me.title} has proposed is {me.largest_proposed}"
    if priority[0] <= me.largest_agreed:
        bug = f"the deliberate bug ignores the agreed number {me.largest_agreed}"
        return Explanation(f"{own}, and {bug}", narration=said)
    if priority[0] == 1:
        return Explanation(f"{me.title} has not seen any priority yet", PROPOSE, said)
    agreed = f"the largest agreed number that it has seen is {me.largest_agreed}"
    if not me.largest_agreed:
        agreed = "it has seen no agreed priority"
    return Explanation(f"{own}, and {agreed}", PROPOSE, said)


def why_wait_for_proposals(me: IsisMember, name: str, proposer: str) -> Explanation:
    proposal = f"{me.name_of(proposer)}'s proposal {priority_text(me.proposals[name][proposer])}"
    missing = listed(map(me.name_of, me.yet_to_propose(name)))
    said = f"{me.title} notes {proposal} for {name}, and waits for {missing}."
    return Explanation("a proposal that has not arrived yet could be the largest", AGREE, said)


def why_announce(name: str) -> Explanation:
    return Explanation(f"all proposals for {name} have arrived, and the largest wins", AGREE)


def why_agree(
    me: IsisMember, name: str, proposals: Sequence[Priority], delivered: Sequence[str]
) -> Explanation:
    agreed = priority_text(proposals[-1])
    why = f"{agreed} is the largest of the proposals {listed(map(priority_text, proposals))}"
    said = f"{me.title} picks {agreed} as the agreed priority of {name}"
    said = f"{said}, {_outcome(me, name, delivered)}"
    if skips := _skips(me, name, proposals[-1]):
        return Explanation(skips, narration=said)
    return Explanation(why, AGREE, said)


def _skips(me: IsisMember, name: str, agreed: Priority) -> str:
    """Names the head of the queue that the bug has passed over; empty if there is none."""
    if me.mutated("skips-queue") and me.queue and me.priority_of(me.queue[0]) < agreed:
        return f"the deliberate bug lets {name} pass {me.queue[0]}, which is ahead in the queue"
    return ""


def why_mark_deliverable(
    me: IsisMember, name: str, agreed: Priority, delivered: Sequence[str]
) -> Explanation:
    marks = f"{me.title} marks {name} as deliverable with priority {priority_text(agreed)}"
    said = f"{marks}, {_outcome(me, name, delivered)}"
    if skips := _skips(me, name, agreed):
        return Explanation(skips, narration=said)
    if name in delivered:
        return Explanation(f"no undeliverable broadcast is ahead of {name}", DELIVER, said)
    head = (
        f"{me.queue[0]} is undeliverable with priority {priority_text(me.priority_of(me.queue[0]))}"
    )
    return Explanation(f"{head}, and may still come before {name}", DELIVER, said)


def why_continue_from(me: IsisMember, number: int) -> str:
    if number <= me.largest_proposed:
        return f"{me.title} has already proposed {me.largest_proposed}, and never goes back"
    return "some exercises give each member a starting number for its proposals"


def why_assign_number(me: Member, name: str, number: int) -> Explanation:
    said = f"{_gets(me, name)}, gives it number {number} and delivers it. {_balance(me)}"
    why = f"the sequencer's last number was {number - 1}"
    if number == 1:
        why = f"{name} is the first broadcast to reach the sequencer"
    return Explanation(why, NUMBER, said)


def why_follow_numbers(
    me: Follower, name: str, delivered: Sequence[str], *, has_number_arrived: bool
) -> Explanation:
    learns = f"{me.title} learns the number of {name}" if has_number_arrived else _gets(me, name)
    if delivered:
        said = f"{learns} and delivers {in_sequence(delivered)}. {_balance(me)}"
        if me.mutated("ignores-gaps"):
            return Explanation(
                "the deliberate bug ignores gaps in the sequence numbers", narration=said
            )
        return Explanation(
            f"{me.title} has {name}, and its number is next in sequence", FOLLOW, said
        )
    if name not in me.queue:
        return Explanation(f"{name} itself has not arrived", FOLLOW, f"{learns} and waits for it.")
    why = f"the sequencer's number for {name} has not arrived"
    if name in me.numbers:
        lacks = f"{me.title} has not delivered number {me.delivered_count + 1}"
        why = f"{name} is number {me.numbers[name]}, and {lacks}"
    return Explanation(why, FOLLOW, f"{learns} and holds {name} back.")


def in_sequence(names: Sequence[str]) -> str:
    """“A, then B”, or the number of broadcasts if there are many."""
    return f"{len(names)} broadcasts" if len(names) > LISTED_VALUES_MAX else ", then ".join(names)


def _gets(me: Member, name: str) -> str:
    verb = "broadcasts" if sender_of(name) == me.id else "receives"
    operation = f" ({operation_text(me.operations[name])})" if name in me.operations else ""
    return f"{me.title} {verb} {name}{operation}"


def _outcome(me: IsisMember, name: str, delivered: Sequence[str]) -> str:
    if name in delivered:
        return f"and delivers {in_sequence(delivered)}. {_balance(me)}"
    holds = f"holds {name} back behind {me.queue[0]}."
    return f"delivers {in_sequence(delivered)}, and {holds}" if delivered else f"but {holds}"


def _balance(me: Member) -> str:
    return f"Its balance is {me.balance}."
