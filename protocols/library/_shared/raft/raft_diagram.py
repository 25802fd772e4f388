"""The bands and the words at the lifelines that all protocols based on Raft share."""

from __future__ import annotations

from protocols.kernel import FINAL, GONE, Cell, Message, Phase, Sending, Step
from protocols.services.raft_core import LEADER, NO_OP
from protocols.services.raft_log import command_of, shown, term_of
from protocols.services.replicated_log import common_prefix

_ELECTION_STEPS = {"RequestVote": "election", "PreVote": "pre-vote"}  # by the kind of the question


def election_phase(message: Message, sending: Sending) -> Phase | None:
    """Each election is a band. Entries have none, because two leaders may send them in turns."""
    is_answer = message.kind in ("VoteReply", "PreVoteReply")
    question = sending.cause if is_answer else message
    if question is None or question.kind not in _ELECTION_STEPS:
        return None
    term = dict(question.pairs())["term"]
    return Phase(f"Term {term} {_ELECTION_STEPS[question.kind]}", colour=f"term {term}")


def catch_up_label(step: Step) -> Cell | None:
    """Marks a RaftServer that gets entries which the leader has committed without it."""
    had, has = step.before.last_index(), step.after.last_index()
    if has > had and getattr(step.message, "commit", 0) > had:
        return Cell(state=FINAL, note=f"catches up to index {has}")
    return None


def server_label(step: Step) -> str | Cell | None:
    """Marks a server that wins an election, deletes entries or stops leading."""
    was, me = step.before, step.after
    if step.timer == "heartbeat":
        return ""
    if step.request == "submit":
        return f"gets command {step.args['command']}"
    is_append = step.message is not None and step.message.kind == "AppendEntries"
    if is_append and (deleted := was.log[common_prefix(was.log, me.log) :]):
        first = deleted[0]
        name = "a no-op entry" if command_of(first) == NO_OP else f"entry {shown(first)}"
        what = f"{len(deleted)} entries" if deleted[1:] else name
        return Cell(shown(first), f"term {term_of(first)}", GONE, f"deletes {what}")
    if was.role != LEADER and me.role == LEADER:
        return Cell("", f"term {me.term}", FINAL, "becomes leader")
    if was.role == LEADER and me.role != LEADER:
        return Cell(state=FINAL, note="steps down")
    return None
