"""SWIM: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation, quantity

from .member_status import ALIVE, DEAD, SUSPECT, MemberStatus

if TYPE_CHECKING:
    from .rules import Ack, Member, Ping, PingReq

PAPER = "Das, Gupta & Motivala 2002"
PING = f"{PAPER}, §3.1: in each period, a member pings one other member"
HELP = f"{PAPER}, §3.1: k other members ping the target, in case only the direct path has failed"
DOUBT = f"{PAPER}, §4.2: a member that does not answer is suspected before it is declared dead"
SUSPICION = f"{PAPER}, §4.2: a suspect that does not refute the suspicion in time is declared dead"
LATER = (
    f"{PAPER}, §4.2: the update with the higher incarnation number wins; with equal numbers, "
    "suspected wins over alive; dead always wins"
)
OWN = f"{PAPER}, §4.2: no member increments another member's incarnation number"
REJOINS = "memberlist: the higher incarnation number wins, but only alive wins over dead"
RECONNECTS = "Serf: a member regularly tries to reconnect to a failed member"


VERBS: Final = {
    ALIVE: "considers {} alive",
    SUSPECT: "suspects {}",
    DEAD: "declares {} dead",
}


def why_first_period() -> str:
    return "the members begin their periods one after the other"


def why_begin_period(me: Member, changes: list[Explanation]) -> Explanation:
    whom = me.name_of(me.target) if me.target else "nobody: all other members are declared dead"
    return _step_with_changes(changes, closing=f"{me.title} pings {whom}.")


def why_ping(me: Member, target: str) -> Explanation:
    why = f"{me.title} has picked {me.name_of(target)} for its ping number {me.number}"
    return Explanation(why, PING)


def why_wait(me: Member, target: str, ticks: int) -> str:
    return f"{me.name_of(target)} should answer within {ticks} ticks"


def why_answer_ping(me: Member, sender: str, changes: list[Explanation]) -> Explanation:
    return _step_with_changes(changes, f"{me.title} answers the ping from {me.name_of(sender)}.")


def why_ack(me: Member, ping: Ping) -> Explanation:
    why = f"{me.name_of(ping.asker)} wants to know whether {me.title} is alive"
    return Explanation(why, PING)


def why_ask_for_help(me: Member, target: str) -> Explanation:
    asks = f"{me.title} receives no Ack from {me.name_of(target)} and asks for help."
    return Explanation(narration=asks)


def why_no_helper(me: Member) -> Explanation:
    return Explanation(narration=f"{me.title} receives no Ack and knows no member that could help.")


def why_ping_req(me: Member, helper: str, ask: PingReq) -> Explanation:
    why = f"{me.name_of(ask.target)} did not answer {me.title}, but may answer {me.name_of(helper)}"
    return Explanation(why, HELP)


def why_help(me: Member, asker: str, ask: PingReq, changes: list[Explanation]) -> Explanation:
    pings = f"{me.title} pings {me.name_of(ask.target)} for {me.name_of(asker)}."
    return _step_with_changes(changes, pings)


def why_indirect_ping(me: Member, asker: str, ask: PingReq) -> Explanation:
    why = f"{me.name_of(asker)} has received no Ack from {me.name_of(ask.target)}"
    return Explanation(why, HELP)


def why_handle_ack(
    me: Member, ack: Ack, changes: list[Explanation], *, is_latest: bool
) -> Explanation:
    name = me.name_of(ack.member)
    if ack.asker != me.id:
        action = f"forwards the Ack of {name} to {me.name_of(ack.asker)}"
    elif is_latest:
        action = f"receives the Ack of {name}"
    else:
        action = "ignores a late Ack to an earlier ping"
    return _step_with_changes(changes, f"{me.title} {action}.")


def why_forward_ack(me: Member, ack: Ack) -> Explanation:
    name, asker = me.name_of(ack.member), me.name_of(ack.asker)
    return Explanation(f"{name} has answered the ping that {me.title} sent for {asker}", HELP)


def why_no_answer(me: Member, target: str, update: MemberStatus) -> Explanation:
    why = f"{me.name_of(target)} has not answered ping number {me.number} of {me.title} in time"
    return _status_change(me, target, update, why, DOUBT if update.status == SUSPECT else "")


def why_declare_dead(me: Member, member: str, update: MemberStatus) -> Explanation:
    periods = quantity(me.protocol.patience, "period")
    why = f"the suspicion has lasted for {periods} without a refutation"
    return _status_change(me, member, update, why, SUSPICION)


def why_adopt_update(
    me: Member, member: str, update: MemberStatus, received: MemberStatus
) -> Explanation:
    """The reasons without a rule belong to the deliberate bugs."""
    if update != received:
        why, rule = f"{me.title} has just received an Ack of {me.name_of(member)}", ""
    elif me.protocol.rejoin and update.is_newer_than(me.status_of(member)):
        why, rule = f"a received membership update overrides what {me.title} knew", REJOINS
    elif not update.overrides(me.status_of(member)):
        why, rule = "a received update has a higher incarnation number", ""
    else:
        why, rule = f"a received membership update overrides what {me.title} knew", LATER
    return _status_change(me, member, update, why, rule)


def why_cannot_refute(me: Member) -> Explanation:
    learns = f"{me.title} learns that it has been declared dead and cannot refute the declaration."
    return Explanation(narration=learns)


def why_reconnect(me: Member, member: str) -> Explanation:
    why = f"{me.name_of(member)} is declared dead, but may have restarted or be reachable again"
    return Explanation(why, RECONNECTS)


def why_answer_reconnect(me: Member, sender: str, changes: list[Explanation]) -> Explanation:
    answers = f"{me.title} tells {me.name_of(sender)} that it is alive."
    return _step_with_changes(changes, closing=answers)


def why_rejoin(me: Member, sender: str) -> Explanation:
    why = f"{me.name_of(sender)} has declared an earlier incarnation of {me.title} dead"
    return Explanation(why, REJOINS)


def why_hear_rejoin(me: Member, sender: str, changes: list[Explanation]) -> Explanation:
    return _step_with_changes(changes, f"{me.title} hears from {me.name_of(sender)} again.")


def why_refute(me: Member, suspicion: MemberStatus) -> Explanation:
    if suspicion.status == DEAD:
        why = f"incarnation {suspicion.incarnation} of {me.title} is declared dead"
        return Explanation(why, REJOINS, f"{me.title} rejoins with incarnation {me.incarnation}.")
    suspected = f"other members suspect {me.title} with incarnation {suspicion.incarnation}"
    why = f"{suspected}, so {me.title} announces incarnation {me.incarnation}"
    refutes = f"{me.title} refutes the suspicion with incarnation {me.incarnation}."
    return Explanation(why, OWN, refutes)


def status_text(known: MemberStatus) -> str:
    """For a sentence: “suspected (incarnation 0)”."""
    if known.status == DEAD:
        return "dead"
    word = "suspected" if known.status == SUSPECT else "alive"
    return f"{word} (incarnation {known.incarnation})"


def _status_change(
    me: Member, member: str, update: MemberStatus, why: str, rule: str
) -> Explanation:
    """Call it before the change, because it names the old status."""
    name = me.name_of(member)
    change = f"changes from {status_text(me.status_of(member))} to {status_text(update)}"
    narration = f"{me.title} {VERBS[update.status].format(name)}."
    return Explanation(f"{why}; the status of {name} {change}", rule, narration)


def _step_with_changes(
    changes: list[Explanation], opening: str = "", closing: str = ""
) -> Explanation:
    """Narrates every change of a step; the last reason among them is the reason of the step."""
    why = rule = ""
    sentences = [opening]
    for change in changes:
        sentences.append(change.narration)
        if change.why:
            why, rule = change.why, change.rule
    return Explanation(why, rule, " ".join([*sentences, closing]).strip())
