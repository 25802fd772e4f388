"""Zab (ZooKeeper): the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation, Reason, quantity

from .._shared.texts.shortened_lists import listed_or_counted
from .state import BROADCAST, EPOCH, FOLLOWER, HISTORY, LEADER, Candidate, ServerState, rank
from .transactions import NO_ZXID, count_up_to, describe_value, last_zxid

if TYPE_CHECKING:
    from .election import Vote
    from .reads import Client, Read, Value
    from .rules import Ack, AckEpoch, CEpoch, NewEpoch, NewLeader, Propose

PAPER: Final = "Junqueira, Reed & Serafini 2011"
BEST_VOTE: Final = "ZooKeeper: candidates are ranked by current epoch, last zxid, then server id"
NEW_EPOCH: Final = f"{PAPER}, phase 1: the new epoch is higher than any that a majority accepted"
PROMISE: Final = f"{PAPER}, phase 1: a follower that accepts an epoch rejects all lower epochs"
NEW_LEADER: Final = f"{PAPER}, phase 2: a follower adopts the history of the new leader"
ESTABLISHED: Final = f"{PAPER}, phase 2: the leader commits its history once a majority stores it"
WRITE_ORDER: Final = "ZOOKEEPER-4643: a follower stores the history, then the epoch, then confirms"
PROPOSAL: Final = f"{PAPER}, phase 3: the leader proposes transactions in the order of their zxids"
COMMIT: Final = f"{PAPER}, phase 3: a transaction is committed when a majority has confirmed it"
LOCAL_READ: Final = "ZooKeeper's consistency guarantees: a read may return older data"
NOT_BACK: Final = "ZooKeeper's consistency guarantees: a client never sees an older view again"


def why_look_at_start(me: ServerState) -> Explanation:
    has = credentials(me.current_epoch, last_zxid(me.history))
    return Explanation(f"{me.title} knows no leader and votes for itself, with {has}")


def why_repeat_vote(me: ServerState) -> Explanation:
    return Explanation(f"{me.title} has found no leader in {quantity(me.protocol.ping, 'tick')}")


def why_receive_vote(me: ServerState, voter: str) -> Explanation:
    return Explanation(narration=f"{me.title} receives the vote of {me.name_of(voter)}.")


def why_announce_leader(me: ServerState, voter: str) -> Explanation:
    return Explanation(f"{me.name_of(voter)} is looking for a leader, and {me.title} is elected")


def why_ignore_vote(me: ServerState, voter: str) -> Explanation:
    ignores = f"{me.title} ignores the vote of {me.name_of(voter)}."
    return Explanation(f"{me.title} follows {me.name_of(me.leader or me.id)}", narration=ignores)


def why_answer_old_round(me: ServerState, voter: str, vote: Vote) -> Explanation:
    theirs = f"{me.name_of(voter)} votes in election round {vote.round}"
    return Explanation(f"{theirs}, but {me.title} is already in round {me.round}")


def why_prefer(me: ServerState, mine: Candidate, theirs: Candidate) -> Explanation:
    worse, best = sorted((mine, theirs), key=rank)
    winner, loser = me.name_of(best[2]), me.name_of(worse[2])
    if best == worse:
        return Explanation(f"{me.title} votes for {winner} too")
    if best[0] != worse[0]:
        why = f"{winner} has current epoch {best[0]}, but {loser} is only at epoch {worse[0]}"
    elif best[1] != worse[1]:
        why = f"the epochs tie; {winner} has {last(best[1])}, but {loser} has {last(worse[1])}"
    else:
        why = f"{winner} has the same epoch and history as {loser}, and the higher server id"
    verb = "keeps its vote for" if best == mine else "changes its vote to"
    whom = "itself" if best[2] == me.id else winner
    return Explanation(why, BEST_VOTE, f"{me.title} {verb} {whom}.")


def why_wait_for_better_vote(me: ServerState) -> str:
    winner = me.name_of(me.votes[me.id][2])
    return f"a majority votes for {winner}, but a better vote may still be on its way"


def why_elected(me: ServerState, winner: str) -> Explanation:
    why = f"a majority has voted for {me.name_of(winner)}, and no better vote has arrived"
    result = "is elected" if winner == me.id else f"follows {me.name_of(winner)}"
    return Explanation(why, BEST_VOTE, f"{me.title} {result}.")


def why_join(me: ServerState, leader: str) -> Explanation:
    name = me.name_of(leader)
    return Explanation(f"{name} is already elected", narration=f"{me.title} follows {name}.")


def why_limit_start(me: ServerState) -> str:
    return f"{me.title} gives up if it cannot synchronise a majority in time"


def why_not_leading(me: ServerState, follower: str) -> Explanation:
    ignores = f"{me.title} refuses the connection of {me.name_of(follower)}."
    return Explanation(f"{me.title} is a follower itself", narration=ignores)


def why_outdated_leader(me: ServerState, follower: str, report: CEpoch) -> Explanation:
    theirs = f"{me.name_of(follower)} has accepted epoch {report.accepted_epoch}"
    why = f"{theirs} and can never follow {me.title} in epoch {me.accepted_epoch}"
    return Explanation(why, PROMISE, _gives_up(me))


def why_tell_epoch(me: ServerState, follower: str) -> Explanation:
    joins = f"{me.name_of(follower)} joins {me.title}"
    return Explanation(f"{joins}, which has already picked epoch {me.accepted_epoch}")


def why_pick_epoch(me: ServerState) -> Explanation:
    why = f"the highest accepted epoch among {_of_all(me, 1 + len(me.epochs))} is "
    picks = f"{me.title} picks epoch {me.accepted_epoch}."
    return Explanation(f"{why}{me.accepted_epoch - 1}", NEW_EPOCH, picks)


def why_refuse_epoch(me: ServerState, leader: str, new: NewEpoch) -> Explanation:
    why = Reason(f"{me.title} has already accepted epoch {me.accepted_epoch}", "accepted_epoch")
    refuses = f"{me.title} refuses epoch {new.epoch} of {me.name_of(leader)}"
    return Explanation(why, PROMISE, f"{refuses} and returns to the election.")


def why_accept_epoch(me: ServerState, new: NewEpoch) -> Explanation:
    if new.epoch == me.accepted_epoch:
        return Explanation(f"{me.title} has accepted epoch {new.epoch} before, and no higher one")
    why = f"the highest epoch that {me.title} had accepted was {me.accepted_epoch}"
    return Explanation(why, PROMISE)


def why_follower_ahead(me: ServerState, follower: str, ack: AckEpoch) -> Explanation:
    has = f"{me.name_of(follower)} has {credentials(ack.current_epoch, ack.last_zxid)}"
    return Explanation(f"{has}, so it is ahead of {me.title}", narration=_gives_up(me))


def why_count_promises(me: ServerState) -> Explanation:
    why = f"{_of_all(me, len(me.promised))} accepted epoch {me.accepted_epoch} from {me.title}"
    if len(me.promised) < me.protocol.majority:
        return Explanation(f"only {why}")
    stores = f"{me.title} ends discovery and stores {me.accepted_epoch} as its current epoch."
    return Explanation(f"{why}, and none of them is ahead of {me.title}", NEW_LEADER, stores)


def why_send_history(me: ServerState, follower: str, new: NewLeader) -> Explanation:
    name, theirs = me.name_of(follower), me.last_zxids[follower]
    why = f"{name} has the same history as {me.title}, but must confirm epoch {new.epoch}"
    if new.truncate:
        why = f"{name} has zxid {theirs}, which is not in the history of {me.title}"
    elif new.missing:
        why = f"{name} lacks {transactions_in_words(new.missing)}"
    return Explanation(why, NEW_LEADER)


def why_take_history(me: ServerState, leader: str, new: NewLeader, gone: list[str]) -> Explanation:
    name = me.name_of(leader)
    changes = [f"deletes {transactions_in_words(gone)}"] if gone else []
    if new.missing:
        changes.append(f"holds {transactions_in_words(new.missing)} in memory")
    did = " and ".join(changes) or f"already has the same history as {name}"
    why = f"the history of {me.title} must equal the history of {name}, its leader"
    return Explanation(why, NEW_LEADER, f"{me.title} {did}.")


def why_confirm_early(me: ServerState) -> Explanation:
    return Explanation(f"the deliberate bug makes {me.title} confirm before it writes to disk")


def why_write_history(me: ServerState) -> Explanation:
    what = transactions_in_words(me.unwritten) if me.unwritten else "its history"
    where = "to disk" if me.protocol.force_sync else "to its log file, without fsync"
    wrote = _wrote(me, what, where)
    why = "the current epoch may be stored only after the history"
    if EPOCH not in me.writes_due:
        return Explanation("the deliberate bug delays the history write", "", wrote)
    return Explanation(why, WRITE_ORDER, wrote)


def why_write_epoch(me: ServerState) -> Explanation:
    wrote = _wrote(me, f"current epoch {me.current_epoch}", "to disk")
    if HISTORY in me.writes_due:
        return Explanation("the deliberate bug writes the epoch before the history", "", wrote)
    return Explanation(f"{me.title} has written the history of its leader", WRITE_ORDER, wrote)


def why_confirm_leader(me: ServerState) -> Explanation:
    return Explanation(f"{me.title} has written the history and the epoch", NEW_LEADER)


def why_admit(me: ServerState, follower: str) -> Explanation:
    why = f"{me.name_of(follower)} is synchronised, and {me.title} already has a majority"
    return Explanation(why, ESTABLISHED)


def why_wait_for_synchronisation(me: ServerState) -> Explanation:
    return Explanation(f"only {_of_all(me, 1 + len(me.acked))} are synchronised", ESTABLISHED)


def why_established(me: ServerState) -> Explanation:
    why = f"{_of_all(me, 1 + len(me.acked))} have confirmed the history of {me.title}"
    new = me.history[me.committed :]
    commits = f" and commits {transactions_in_words(new)}" if new else ""
    return Explanation(why, ESTABLISHED, f"{me.title} now leads epoch {me.current_epoch}{commits}.")


def why_reject_write(me: ServerState, value: str) -> Explanation:
    why = f"{me.title} is not the leader"
    if me.role == LEADER:
        why = f"{me.title} has not synchronised a majority yet"
    return Explanation(why, narration=f"{me.title} rejects the write of value {value}.")


def why_propose(me: ServerState, transaction: str) -> Explanation:
    why = f"a majority must store transaction {transaction} before {me.title} commits it"
    return Explanation(why, PROPOSAL, f"{me.title} appends transaction {transaction}.")


def why_store_proposal(me: ServerState, proposal: Propose) -> Explanation:
    name = f"transaction {proposal.transaction}"
    if HISTORY in me.writes_due:
        holds = f"{me.title} holds {name} in memory."
        return Explanation(f"{me.title} has not written the leader's history yet", "", holds)
    if not me.protocol.force_sync:
        return Explanation(f"{me.title} has written {name} to its log file, without fsync")
    return Explanation(f"{me.title} has written {name} to disk", PROPOSAL)


def why_note_ack(me: ServerState, ack: Ack) -> Explanation:
    if count_up_to(me.history, ack.zxid) <= me.committed:
        return Explanation(f"{me.title} has already committed zxid {ack.zxid}")
    return Explanation(f"no majority has confirmed zxid {ack.zxid} yet", COMMIT)


def why_commit(me: ServerState, count: int) -> Explanation:
    copies = 1 + sum(count_up_to(me.history, zxid) >= count for zxid in me.acked.values())
    new = transactions_in_words(me.history[me.committed : count])
    return Explanation(f"{_of_all(me, copies)} store {new}", COMMIT, f"{me.title} commits {new}.")


def why_unknown_commit(me: ServerState, leader: str) -> Explanation:
    why = f"{me.name_of(leader)} has committed zxid {me.unknown_commit}, which {me.title} lacks"
    return Explanation(why, narration=f"{me.title} cannot commit and returns to the election.")


def why_follow_commit(me: ServerState, leader: str, new: list[str]) -> Explanation:
    name = me.name_of(leader)
    did = [] if me.phase == BROADCAST else [f"now follows {name} in epoch {me.accepted_epoch}"]
    if new:
        did.append(f"commits {transactions_in_words(new)}")
    why = f"{name} has confirmations from a majority"
    return Explanation(why, narration=f"{me.title} {' and '.join(did)}." if did else "")


def why_not_serving(me: ServerState) -> Explanation:
    why = f"{me.title} serves clients only in the broadcast phase, and is in the {me.phase} phase"
    return Explanation(why, narration=f"{me.title} refuses the read.")


def why_behind_client(me: ServerState, read: Read) -> Explanation:
    why = f"the client has seen zxid {read.seen}, which {me.title} has not committed"
    return Explanation(why, NOT_BACK, f"{me.title} refuses the read.")


def why_answer_read(me: ServerState) -> Explanation:
    return Explanation(f"{me.title} answers reads without asking another server", LOCAL_READ)


def why_keep_newest(me: Client, server: str, value: Value) -> Explanation:
    name = me.name_of(server)
    if value.transaction == me.seen:
        return Explanation(narration=f"{me.title} reads {describe_value(me.seen)} from {name}.")
    ignores = f"{me.title} ignores a late answer from {name}."
    return Explanation(f"{me.title} has already seen zxid {me.seen_zxid()}", NOT_BACK, ignores)


def why_ping(me: ServerState) -> Explanation:
    return Explanation(f"without pings from {me.title}, its followers would start an election")


def why_drop_silent_follower(me: ServerState, follower: str) -> Explanation:
    name, ticks = me.name_of(follower), quantity(me.protocol.sync_limit, "tick")
    closes = f"{me.title} closes its connection to {name}."
    return Explanation(f"{name} has answered no ping for {ticks}", narration=closes)


def why_lost_majority(me: ServerState) -> Explanation:
    why = f"{me.title} no longer has a majority of synchronised, connected servers"
    return Explanation(why, narration=_gives_up(me))


def why_leader_silent(me: ServerState) -> Explanation:
    return Explanation(f"{me.title} has timed out waiting for {me.name_of(me.leader or me.id)}")


def why_no_majority_in_time(me: ServerState) -> Explanation:
    return Explanation(f"{me.title} has timed out before a majority was synchronised")


def why_closed_connection(me: ServerState, peer: str) -> Explanation:
    ignores = f"{me.title} ignores a message from {me.name_of(peer)}."
    return Explanation("the message belongs to a connection that is closed", narration=ignores)


def why_broken_connection(me: ServerState, peer: str) -> Explanation:
    name = me.name_of(peer)
    then = " and returns to the election" if me.role == FOLLOWER else ""
    closes = f"{me.title} closes its connection to {name}{then}."
    return Explanation(f"a message from {name} is missing or out of order", narration=closes)


def _gives_up(me: ServerState) -> str:
    return f"{me.title} gives up as the leader and returns to the election."


def _wrote(me: ServerState, what: str, where: str) -> str:
    return f"{me.title} has written {what} {where}."


def _of_all(me: ServerState, count: int) -> str:
    return f"{count} of {me.protocol.n} servers"


def last(zxid: str) -> str:
    return "an empty history" if zxid == NO_ZXID else f"last zxid {zxid}"


def credentials(epoch: int, zxid: str) -> str:
    return f"current epoch {epoch} and {last(zxid)}"


def transactions_in_words(transactions: Sequence[str]) -> str:
    return listed_or_counted(transactions, "transaction")
