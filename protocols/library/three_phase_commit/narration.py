"""Three-phase commit: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Message

from .._shared.commit.atomic_commitment import COORDINATOR, PREPARED, VERB, WORKING
from .._shared.texts.verb_agreement import with_verb
from .states import PRE, SITUATION

if TYPE_CHECKING:
    from .rules import Coordinator, Leader, Participant, State

SKEEN = "Skeen 1981"
VOTING = f"{SKEEN}, phase 1: every participant votes, and a single no vote aborts"
ALONE = f"{SKEEN}, phase 1: a participant that has not voted yet may abort alone"
BUFFER = f"{SKEEN}, phase 2: every live participant learns the result of the vote before a commit"
FINAL = f"{SKEEN}, phase 3: commit when every live participant has confirmed PreCommit"
OBEYING = f"{SKEEN}: every participant follows the decision of the coordinator"
TERMINATION = (
    "Bernstein, Hadzilacos, Goodman 1987, termination protocol: a new coordinator asks the "
    "participants and decides"
)
RECOVERY = (
    "Bernstein, Hadzilacos, Goodman 1987, recovery: a node that crashed before it agreed to commit "
    "may abort alone"
)
RETURNED = "Skeen, Stonebraker 1983: a restarted node asks the other nodes for the outcome"


def why_wait_for_acks(me: Leader) -> str:
    return f"a participant that sends no Ack within {me.protocol.patience} ticks counts as crashed"


def why_commit(me: Leader) -> Explanation:
    why = f"every live participant has confirmed PreCommit, so {me.title} can commit"
    return Explanation(why, FINAL)


def why_count_ack(me: Leader) -> Explanation:
    if me.awaited:
        return Explanation(f"{_awaited_have(me)} not confirmed PreCommit yet", BUFFER)
    return why_commit(me)._replace(rule=BUFFER)


def why_abort_without_ack(me: Leader) -> Explanation:
    bug = f"the deliberate bug makes {me.title} abort"
    return Explanation(f"{_awaited_have(me)} not sent an Ack in time, and {bug}")


def why_commit_without_ack(me: Leader) -> Explanation:
    why = f"{_awaited_have(me)} not sent an Ack in time, which counts as a crash"
    return Explanation(why, FINAL)


def why_follow_outcome(me: Leader, sender: str, message: Message, outcome: str) -> Explanation:
    name = me.name_of(sender)
    ending = f", but has already {me.state}" if me.decided else f" and {VERB[outcome]}s"
    narration = f"{me.title} receives {message.kind} from {name}{ending}."
    return Explanation(f"{name} reports that it has {outcome}", OBEYING, narration)


def why_answer_earlier_inquiry(me: Leader, asker: str) -> Explanation:
    return Explanation(f"{me.name_of(asker)} has asked for the outcome", RETURNED)


def why_keep_logged_decision(me: Leader) -> Explanation:
    decision = f"the decision to {VERB[me.state]}"
    narration = f"{me.title} restarts and finds {decision} in its log."
    return Explanation(f"the log of {me.title} contains {decision}", narration=narration)


def why_abort_with_empty_log(me: Leader) -> Explanation:
    step = "sent PreCommit" if me.id == COORDINATOR else "voted yes"
    why = f"{me.title} has not {step}, so no node can have committed"
    return Explanation(why, RECOVERY, f"{me.title} restarts, finds its log empty, and aborts.")


def why_decide_from_log(me: Leader) -> Explanation:
    bug = f"the deliberate bug makes {me.title} decide without asking"
    why = f"{me.title} had {SITUATION[me.log[-1]]} before its crash, and {bug}"
    return Explanation(why, narration=f"{me.title} restarts and decides alone from its log.")


def why_inquire(me: Leader) -> Explanation:
    return Explanation(f"the other nodes may have decided while {me.title} was down", RETURNED)


def why_answer_later(me: Leader, asker: str) -> Explanation:
    narration = f"{me.title} will answer {me.name_of(asker)} as soon as it knows the outcome."
    return Explanation(f"{me.title} does not know the outcome yet", RETURNED, narration)


def why_abort_after_total_failure(me: Leader) -> Explanation:
    why = "all nodes have restarted without a decision in their logs, so no node has committed"
    return Explanation(why, narration=f"{me.title} learns that no node has decided, and aborts.")


def why_vote_no_in_doubt(me: Leader, later: int) -> Explanation:
    why = f"{me.title} holds the locks of transaction {me.instance} until it learns the outcome"
    doubt = f"{me.title} is still in doubt about transaction {me.instance}"
    return Explanation(why, VOTING, f"{doubt} and votes no in transaction {later}.")


def why_ask_for_votes(me: Coordinator) -> Explanation:
    return Explanation(f"the transaction commits only if {me.everybody()} can commit", VOTING)


def why_wait_for_votes(me: Coordinator) -> str:
    return f"{me.title} waits at most {me.protocol.patience} ticks for the votes"


def why_abort_after_no(me: Coordinator, voter: str) -> Explanation:
    why = f"a no vote has arrived from {me.name_of(voter)}, and a single one is enough to abort"
    return Explanation(why, VOTING)


def why_need_more_votes(me: Coordinator) -> Explanation:
    votes = f"only {len(me.others) - len(me.awaited)} of {len(me.others)} votes"
    return Explanation(f"{me.title} has received {votes} and cannot decide yet", VOTING)


def why_precommit(me: Coordinator) -> Explanation:
    why = f"a yes vote has arrived from {me.everybody()}, and every participant must learn this"
    return Explanation(why, BUFFER)


def why_abort_without_vote(me: Coordinator) -> Explanation:
    return Explanation(f"{_awaited_have(me)} not voted before the timeout", VOTING)


def why_wait_for_can_commit(me: Participant) -> str:
    return f"{me.title} aborts if CanCommit does not arrive within {me.protocol.patience} ticks"


def why_refuse(me: Participant) -> Explanation:
    if me.state == WORKING:
        return Explanation()
    if PREPARED in me.log:
        return Explanation(narration=f"{me.title} will vote no in the next transaction.")
    done = SITUATION[me.state]
    return Explanation(narration=f"{me.title} has already {done}, so this request changes nothing.")


def why_ignore(me: Participant, message: Message) -> Explanation:
    narration = f"{me.title} has {SITUATION[me.state]} and ignores {message.kind}."
    return Explanation(narration=narration)


def why_vote_yes(me: Participant) -> Explanation:
    why = f"{me.title} can commit and has logged that it is prepared"
    return Explanation(why, VOTING)


def why_vote_no(me: Participant) -> Explanation:
    if me.decided:
        why = f"{me.title} has already aborted"
        return Explanation(why, VOTING, f"{why} and votes no.")
    why = f"{me.title} cannot commit its part of the transaction"
    return Explanation(why, VOTING, f"{me.title} votes no and aborts.")


def why_confirm_precommit(me: Participant) -> Explanation:
    return Explanation(f"{me.title} knows that all participants have voted yes", BUFFER)


def why_wait_for_coordinator(me: Participant) -> str:
    silence = "the coordinator sends no further message"
    if me.index > 1:
        silence = "neither the coordinator nor a participant with a lower number sends a message"
    return f"{me.title} takes over if {silence}"


def why_decide_alone(me: Participant) -> Explanation:
    has = "has" if me.state == PRE else "has not"
    bug = f"the deliberate bug makes {me.title} decide alone"
    narration = f"{me.title} stops waiting for the coordinator and decides alone."
    return Explanation(f"{me.title} {has} received PreCommit, and {bug}", narration=narration)


def why_take_over(me: Participant) -> Explanation:
    lower = " and for the participants with lower numbers" if me.index > 1 else ""
    return Explanation(f"{me.title} has waited too long for the coordinator{lower}", TERMINATION)


def why_wait_for_states(me: Participant) -> str:
    ticks = me.protocol.patience
    return f"a participant that does not answer within {ticks} ticks counts as crashed"


def why_keep_leading(me: Participant, rival: str) -> Explanation:
    name = me.name_of(rival)
    why = f"{me.title} has taken over too and has a lower number than {name}"
    return Explanation(why, narration=f"{me.title} ignores the question of {name}.")


def why_report_state(me: Participant, coordinator: str) -> str:
    return f"{me.name_of(coordinator)} has taken over as the new coordinator"


def why_note_state(me: Participant, sender: str, state: State) -> Explanation:
    narration = f"{me.title} learns that {me.name_of(sender)} has {SITUATION[state.what]}."
    return Explanation(narration=narration)


def why_need_more_states(me: Participant) -> Explanation:
    return Explanation(f"{_awaited_have(me)} not answered yet", TERMINATION)


def why_adopt_commit() -> Explanation:
    return Explanation("a participant has already committed", TERMINATION)


def why_adopt_abort() -> Explanation:
    return Explanation("a participant has aborted or has not voted yet", TERMINATION)


def why_abort_without_precommit(me: Participant) -> Explanation:
    assumes = f"{me.title} assumes that no node has committed, and aborts"
    why = f"no reachable participant has received PreCommit, so {assumes}"
    return Explanation(why, TERMINATION)


def why_repeat_precommit(me: Participant, in_doubt: list[str]) -> Explanation:
    have = with_verb([me.name_of(one) for one in in_doubt])
    why = f"{have} not received PreCommit yet and must receive it before any node commits"
    return Explanation(why, TERMINATION)


def why_commit_after_takeover(me: Participant) -> Explanation:
    why = f"every reachable participant has received PreCommit, so {me.title} commits"
    return Explanation(why, TERMINATION)


def _awaited_have(me: Leader) -> str:
    """The awaited nodes with their verb: “Site 1 has”."""
    return with_verb([me.name_of(one) for one in me.awaited])
