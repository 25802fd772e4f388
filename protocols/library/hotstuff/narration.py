"""HotStuff: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Message, listed

from .._shared.texts.shortened_lists import listed_or_counted
from .._shared.texts.verb_agreement import quantity_with_verb

if TYPE_CHECKING:
    from .rules import Chain, Replica, Vote

PAPER = "Yin et al. 2019"
SAFE = (
    f"{PAPER}, Algorithm 4: a replica may vote for a block that extends its locked block, or for a "
    "block with a newer quorum certificate"
)
ONCE = f"{PAPER}, Algorithm 4: a replica votes only for blocks of increasing views"
COMMIT = f"{PAPER}, Algorithm 4: quorum certificates in three views in a row commit a block"
CERTIFICATE = f"{PAPER}, Algorithm 4: the votes of n − f replicas form a quorum certificate"
PROPOSE = f"{PAPER}, Algorithm 5: the leader extends the block with the newest certificate"
BEGIN = f"{PAPER}, Algorithm 5: the leader of each view proposes a block"
NEW_VIEW = f"{PAPER}, Algorithm 5: a replica sends its newest certificate to the next leader"


def why_actions(me: Replica, actions: list[str]) -> Explanation:
    return Explanation(narration=f"{me.title} {listed(actions)}." if actions else "")


def why_leave_view(me: Replica) -> Explanation:
    failed = f"view {me.now_in} has made no progress before the view timeout"
    return Explanation(f"{failed}, so {me.title} moves to view {me.now_in + 1}", NEW_VIEW)


def why_refuse_second_vote(me: Replica) -> Explanation:
    return Explanation(f"{me.title} has already voted in view {me.voted}", ONCE)


def why_refuse_unsafe(me: Replica, view: int, block: Chain) -> Explanation:
    wrong = "has no newer quorum certificate" if me.extends_lock(block) else "does not extend it"
    why = f"{me.title} has locked block {me.lock[-1]}, and block {block[-1]} {wrong}"
    return Explanation(why, ONCE if view <= me.voted else SAFE)


def why_vote(me: Replica, view: int, block: Chain) -> Explanation:
    if view <= me.voted:
        return Explanation(f"the deliberate bug allows another vote in view {view}")
    if not me.lock:
        safe = "has not locked a block yet"
    elif me.extends_lock(block):
        safe = f"block {block[-1]} extends the locked block {me.lock[-1]}"
    else:
        safe = f"block {block[-1]} has a newer quorum certificate than the locked block"
    return Explanation(f"{me.title} has not voted in view {view}, and {safe}", SAFE)


def why_execute(me: Replica, certified: Chain, executed: list[str]) -> tuple[Explanation, str]:
    action = f"executes {listed_or_counted(executed, 'block')}"
    blocks = listed(certified[-me.certificates_to_commit() :])
    known = f"the blocks {blocks} have quorum certificates"
    if me.mutated("two-chain") or me.mutated("ignores-gaps"):
        return Explanation(f"{known}, which is enough with the deliberate bug"), action
    return Explanation(f"{known}, so block {executed[-1]} is final", COMMIT), action


def why_note_vote(me: Replica, voter: str, vote: Vote) -> Explanation:
    what = f"a vote for block {vote.view}{vote.command}"
    return Explanation(narration=f"{me.title} receives {what} from {me.name_of(voter)}.")


def why_count_vote(me: Replica, block: Chain) -> Explanation:
    why = f"{_have_voted(me, block)}, and at least {me.protocol.quorum} votes are needed"
    return Explanation(why, CERTIFICATE)


def why_pass_certificate(me: Replica, leader: str, block: Chain) -> Explanation:
    why = f"{_have_voted(me, block)}, and {me.name_of(leader)}, the next leader, must learn this"
    return Explanation(why, CERTIFICATE)


def _have_voted(me: Replica, block: Chain) -> str:
    return f"{quantity_with_verb(len(me.votes[block]), 'replica')} voted for block {block[-1]}"


def why_propose(me: Replica, view: int) -> Explanation:
    leads = f"{me.title} leads view {view}"
    if me.high:
        extends = f"extends its newest certified block, {me.high[-1]}"
        return Explanation(f"{leads}, and {extends}", PROPOSE)
    starts = "starts a new chain, because it knows no certified block"
    return Explanation(f"{leads}, and {starts}", BEGIN)


def why_set_view_timer(me: Replica) -> str:
    leader = me.protocol.leader(me.now_in)
    if leader == me.id:
        return f"{me.title} might not receive enough votes to begin view {me.now_in}"
    return f"{me.name_of(leader)}, the leader of view {me.now_in}, may be faulty"


def why_repeat(me: Replica, command: str, times: int) -> str:
    known = f"{me.title} already knows request {times} for command {command}"
    return f"{known}, so this one counts as a repeat"


def why_ask_for_blocks(me: Replica, sender: str, message: Message) -> Explanation:
    why = f"the {message.kind} extends blocks that {me.title} does not have"
    return Explanation(why, "", f"{me.title} asks {me.name_of(sender)} for missing blocks.")


def why_report(me: Replica) -> str:
    return f"{me.title} has received no block of view {me.now_in}, and may be behind"


def why_send_blocks(me: Replica, receiver: str) -> str:
    return f"{me.name_of(receiver)} lacks blocks or certificates that {me.title} has"


def why_catch_up(me: Replica, sender: str, executed: list[str]) -> tuple[Explanation, str]:
    why = f"{me.name_of(sender)} has sent certificates that commit block {executed[-1]}"
    return Explanation(
        why, COMMIT
    ), f"catches up and executes {listed_or_counted(executed, 'block')}"


def why_join_view(me: Replica, view: int) -> Explanation:
    ahead = f"{me.protocol.f + 1} replicas have reached view {view}"
    return Explanation(f"{ahead}, and at least one of them is honest", NEW_VIEW)


def why_leader_lacks_new_view(me: Replica, leader: str) -> Explanation:
    return Explanation(
        f"{me.name_of(leader)} has not proposed a block in view {me.now_in}", NEW_VIEW
    )
