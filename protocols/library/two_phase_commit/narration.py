"""Two-phase commit: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from protocols.kernel import Explanation, listed

from .._shared.commit.atomic_commitment import ABORTED, COORDINATOR, PREPARED, VERB, WORKING
from .._shared.texts.verb_agreement import with_verb

if TYPE_CHECKING:
    from .rules import Coordinator, Participant

GRAY = "Gray 1978"
ASKING = f"{GRAY}, phase 1: the coordinator asks every participant whether it can commit"
VOTING = f"{GRAY}, phase 1: a participant votes yes only after logging that it is prepared"
REFUSING = f"{GRAY}, phase 1: a participant that cannot commit votes no and aborts"
DECIDING = f"{GRAY}, phase 2: commit if all participants vote yes, otherwise abort"
TELLING = f"{GRAY}, phase 2: the coordinator logs a commit before sending it"
CONFIRMING = (
    f"{GRAY}, phase 2: the coordinator keeps its decision until the participants have confirmed it"
)
BOOK = "Bernstein, Hadzilacos, Goodman 1987, chapter 7"
ABORTING = f"{BOOK}: the coordinator logs an abort before or after sending it"
LOGGING = f"{BOOK}: a participant logs the decision that it receives"
ALONE = f"{BOOK}: a participant that has not voted yes may abort alone"
BOUND = f"{BOOK}: a participant that has voted yes must not decide alone"
HELPING = f"{BOOK}, cooperative termination: participants ask each other for the decision"
PRESUMED = "Mohan, Lindsay, Obermarck 1986: a transaction without a log record has been aborted"


def why_prepare(me: Coordinator) -> Explanation:
    return Explanation(f"the transaction commits only if {me.everybody()} can commit", ASKING)


def why_wait_for_votes(me: Coordinator) -> str:
    return f"{me.title} waits at most {me.protocol.patience} ticks for the votes"


def why_ignore_late_vote(me: Coordinator) -> str:
    return f"{me.title} has already decided to {VERB[me.state]}, so this vote changes nothing"


def why_abort_after_no(me: Coordinator, voter: str) -> Explanation:
    why = f"a no vote has arrived from {me.name_of(voter)}, and a single one is enough to abort"
    return Explanation(why, DECIDING)


def why_commit(me: Coordinator) -> Explanation:
    return Explanation(f"a yes vote has arrived from {me.everybody()}", DECIDING)


def why_need_more_votes(me: Coordinator) -> Explanation:
    votes = f"only {len(me.votes)} of {len(me.others)} votes"
    return Explanation(f"{me.title} has received {votes} and cannot decide yet", DECIDING)


def why_commit_without_vote(me: Coordinator) -> Explanation:
    return Explanation(f"{_missing_votes(me)}, and the deliberate bug counts a missing vote as yes")


def why_abort_without_vote(me: Coordinator) -> Explanation:
    return Explanation(f"{_missing_votes(me)}, so {me.title} aborts", DECIDING)


def why_stop_vote_timer(me: Coordinator) -> str:
    return f"{me.title} has decided to {VERB[me.state]}"


def why_wait_for_log(me: Coordinator) -> str:
    if me.mutated("tells-first"):
        return f"the deliberate bug makes {me.title} log the decision only after sending it"
    if me.abort_is_presumed():
        return "with presumed abort, the decision to abort needs no log record"
    return f"the decision to {VERB[me.state]} must be in the log before any participant receives it"


def why_finish_log_write(me: Coordinator) -> Explanation:
    if me.mutated("tells-first"):
        return Explanation(narration=f"{me.title} logs its decision only after sending it.")
    if me.abort_is_presumed():
        return Explanation(narration=f"{me.title} sends its decision without logging it.")
    return Explanation()


def why_announce(me: Coordinator, receivers: Sequence[str]) -> Explanation:
    is_unlogged = me.abort_is_presumed() or me.mutated("tells-first")
    logging_rule = ABORTING if me.state == ABORTED else TELLING
    verb, rule = ("made", DECIDING) if is_unlogged else ("logged", logging_rule)
    why = f"{me.title} has {verb} the decision to {VERB[me.state]}"
    if refused := [me.name_of(one) for one in me.others if one not in receivers]:
        why += f"; {listed(refused)} voted no and need not be told"
    return Explanation(why, rule)


def why_count_ack(me: Coordinator) -> Explanation:
    why = "every participant that received the decision has confirmed it"
    if missing := [me.name_of(one) for one in me.unconfirmed]:
        why = f"{with_verb(missing)} not confirmed the decision yet"
    return Explanation(why, CONFIRMING)


def why_forget(me: Coordinator, participant: str) -> Explanation:
    last = f"receives the last confirmation, from {me.name_of(participant)}"
    narration = f"{me.title} {last}, and may forget the transaction."
    return why_count_ack(me)._replace(narration=narration)


def why_answer_as_coordinator(me: Coordinator) -> Explanation:
    return Explanation(f"{me.title} has decided to {VERB[me.state]}", HELPING)


def why_no_decision_yet(me: Coordinator, asker: str) -> Explanation:
    asks = f"{me.name_of(asker)} asks {me.title} for the decision"
    return Explanation(narration=f"{asks}, but {me.title} has not decided yet.")


def why_nothing_left(me: Coordinator) -> Explanation:
    why = "the log shows that every participant has confirmed the decision"
    narration = f"{me.title} restarts and finds in its log that nothing is left to do."
    return Explanation(why, narration=narration)


def why_repeat_decision(me: Coordinator) -> Explanation:
    why = f"some participants may not have received the decision to {VERB[me.state]}"
    return Explanation(why, CONFIRMING, _finds_decision(me))


def why_presume_abort(me: Coordinator) -> Explanation:
    why = f"the log of {me.title} contains no decision"
    return Explanation(why, PRESUMED, _finds_no_decision(me))


def why_abort_without_record(me: Coordinator) -> Explanation:
    why = f"the log contains no decision, so {me.title} assumes that it has sent none"
    return Explanation(why, DECIDING, _finds_no_decision(me))


def why_wait_for_prepare(me: Participant) -> str:
    return f"{me.title} aborts if Prepare does not arrive within {me.protocol.patience} ticks"


def why_refuse(me: Participant) -> Explanation:
    if me.state == WORKING:
        return Explanation()
    if PREPARED in me.log:
        return Explanation(narration=f"{me.title} will vote no in the next transaction.")
    said = f"{me.title} has already {me.state}, so this request changes nothing."
    return Explanation(narration=said)


def why_ignore_second_prepare(me: Participant) -> Explanation:
    why = f"{me.title} has already voted yes and cannot change its vote"
    return Explanation(why, BOUND, f"{me.title} receives Prepare a second time and ignores it.")


def why_vote_yes(me: Participant) -> Explanation:
    why = f"{me.title} can commit and has logged that it is prepared"
    return Explanation(why, VOTING)


def why_wait_for_decision(me: Participant) -> str:
    return f"{me.title} has voted yes and now needs the decision"


def why_vote_no(me: Participant) -> Explanation:
    if me.decided:
        why = f"{me.title} has already aborted"
        return Explanation(why, REFUSING, f"{why} and votes no.")
    why = f"{me.title} cannot commit its part of the transaction"
    return Explanation(why, REFUSING, f"{me.title} votes no and aborts.")


def why_vote_no_in_doubt(me: Participant, later: int) -> Explanation:
    why = f"{me.title} holds the locks of transaction {me.instance} until it learns the decision"
    doubt = f"{me.title} is still in doubt about transaction {me.instance}"
    return Explanation(why, BOUND, f"{doubt} and votes no in transaction {later}.")


def why_ask_before_voting(me: Participant) -> Explanation:
    return Explanation(f"{me.title} still needs the decision of transaction {me.instance}", HELPING)


def why_abort_without_prepare(me: Participant) -> Explanation:
    return Explanation(f"{me.title} has not voted, so it has not promised to commit", ALONE)


def why_follow_decision(me: Participant, sender: str, outcome: str) -> Explanation:
    name = me.name_of(sender)
    if sender != COORDINATOR:
        why = f"{name} has {outcome}, and all nodes must make the same decision"
        return Explanation(why, HELPING)
    why = f"{name} has sent “{VERB[outcome]}”, and every participant follows the coordinator"
    confirms = me.protocol.acks and not (me.protocol.presume and outcome == ABORTED)
    return Explanation(why, LOGGING if confirms else DECIDING)


def why_confirm(me: Participant) -> Explanation:
    return Explanation(f"the log of {me.title} contains the decision to {VERB[me.state]}", LOGGING)


def why_abort_in_doubt(me: Participant) -> Explanation:
    why = f"{_decision_is_late(me)}, and the deliberate bug makes {me.title} abort"
    narration = f"{me.title} has voted yes, receives no decision, and aborts alone."
    return Explanation(why, narration=narration)


def why_ask_after_timeout(me: Participant) -> Explanation:
    return Explanation(f"{_decision_is_late(me)}, so {me.title} asks the other nodes", BOUND)


def why_wait_for_answer(me: Participant) -> str:
    return f"{me.title} asks again if it receives no answer"


def why_abort_when_asked(me: Participant, asker: str) -> Explanation:
    name = me.name_of(asker)
    why = f"{name} needs a decision, and {me.title} has not voted yet"
    return Explanation(why, ALONE, f"{me.title} has not voted yet, so it aborts and tells {name}.")


def why_answer_as_participant(me: Participant) -> Explanation:
    return Explanation(f"{me.title} has {me.state} and therefore knows the decision", HELPING)


def why_cannot_help(me: Participant, asker: str) -> Explanation:
    why = f"{me.title} has voted yes, but does not know the decision"
    narration = f"{me.title} does not know the decision and cannot help {me.name_of(asker)}."
    return Explanation(why, HELPING, narration)


def why_ask_after_restart(me: Participant) -> Explanation:
    log = f"the log of {me.title} contains a yes vote but no decision"
    finds = "finds its yes vote but no decision in its log"
    narration = f"{me.title} restarts, {finds}, and asks the other nodes."
    return Explanation(f"{log}, so {me.title} asks the other nodes", BOUND, narration)


def why_abort_after_restart(me: Participant) -> Explanation:
    why = f"the log of {me.title} contains no vote"
    return Explanation(why, ALONE, f"{me.title} restarts, finds no vote in its log, and aborts.")


def why_keep_logged_decision(me: Participant) -> Explanation:
    return why_confirm(me)._replace(narration=_finds_decision(me))


def _missing_votes(me: Coordinator) -> str:
    missing = [me.name_of(one) for one in me.others if one not in me.votes]
    return f"{with_verb(missing)} not voted before the timeout"


def _finds_decision(me: Coordinator | Participant) -> str:
    return f"{me.title} restarts and finds the decision to {VERB[me.state]} in its log."


def _finds_no_decision(me: Coordinator) -> str:
    return f"{me.title} restarts, finds no decision in its log, and aborts."


def _decision_is_late(me: Participant) -> str:
    return f"{me.title} has voted yes, but no decision has arrived before the timeout"
