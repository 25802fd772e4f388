"""Zab (ZooKeeper): what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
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
    listed,
    message_phase,
    state_view,
    step_label,
    step_quorum,
)
from protocols.services.replicated_log import common_prefix

from .._shared.texts.running_nodes import running_or_named
from .election import Leading, Vote
from .narration import credentials, last, transactions_in_words
from .reads import Client, Read, Value
from .rules import (
    Ack,
    AckEpoch,
    AckLeader,
    CEpoch,
    Commit,
    CommitLeader,
    NewEpoch,
    NewLeader,
    Propose,
    Server,
)
from .state import (
    BROADCAST,
    DISCOVERY,
    EPOCH,
    FOLLOWER,
    HISTORY,
    LEADER,
    LOOKING,
    SYNCHRONISATION,
    rank,
)
from .transactions import NO_ZXID, count_up_to, describe_value, last_zxid, order, zxid_of

if TYPE_CHECKING:
    from . import Zab


@display_of(Vote).in_words
def vote_in_words(message: Vote, name_of: Callable[[str], str]) -> str:
    has = credentials(message.current_epoch, message.last_zxid)
    return f"I vote for {name_of(message.candidate)}, which has {has}"


@display_of(Vote).drawn_as
def vote_drawn_as(message: Vote, sending: Sending) -> Arrow:
    return Arrow(f"vote for {message.candidate.upper()}")


@display_of(AckEpoch).in_words
def ack_epoch_in_words(message: AckEpoch, name_of: Callable[[str], str]) -> str:
    has = credentials(message.current_epoch, message.last_zxid)
    return f"I accept epoch {message.epoch}; I have {has}"


@display_of(AckEpoch).drawn_as
def ack_epoch_drawn_as(message: AckEpoch, sending: Sending) -> Arrow:
    return Arrow(f"ACK-E: {last(message.last_zxid)}", f"epoch {message.epoch}", reply=True)


@display_of(NewLeader).in_words
def new_leader_in_words(message: NewLeader, name_of: Callable[[str], str]) -> str:
    after = f" after zxid {message.keep}" if message.keep != NO_ZXID else ""
    orders = [f"delete your history{after}"] if message.truncate else []
    if message.missing:
        orders.append(f"append {transactions_in_words(message.missing)}")
    return listed([*orders, f"store epoch {message.epoch}"]).capitalize()


@display_of(NewLeader).drawn_as
def new_leader_drawn_as(message: NewLeader, sending: Sending) -> Arrow:
    changes = ["truncate"] if message.truncate else []
    if message.missing:
        changes.append(f"add {_short(message.missing)}")
    return Arrow(f"NEWLEADER: {', '.join(changes) or 'no change'}", f"epoch {message.epoch}")


@display_of(CommitLeader).in_words
def commit_leader_in_words(message: CommitLeader, name_of: Callable[[str], str]) -> str:
    commit = f"; commit up to zxid {message.zxid}" if message.zxid != NO_ZXID else ""
    return f"A majority has stored epoch {message.epoch}{commit}"


@display_of(CommitLeader).drawn_as
def commit_leader_drawn_as(message: CommitLeader, sending: Sending) -> Arrow:
    up_to = f": up to zxid {message.zxid}" if message.zxid != NO_ZXID else ""
    return Arrow(f"COMMIT-LD{up_to}", f"epoch {message.epoch}")


@display_of(Read).in_words
def read_in_words(message: Read, name_of: Callable[[str], str]) -> str:
    seen = f"; I have already seen zxid {message.seen}" if message.seen != NO_ZXID else ""
    return f"Send me the value{seen}"


@display_of(Value).in_words
def value_in_words(message: Value, name_of: Callable[[str], str]) -> str:
    if not message.transaction:
        return "No value has been written"
    return f"The value is {message.transaction[-1]}, from zxid {zxid_of(message.transaction)}"


@display_of(Value).drawn_as
def value_drawn_as(message: Value, sending: Sending) -> Arrow:
    return Arrow(describe_value(message.transaction), reply=True)


@message_phase
def phases(protocol: Zab, message: Message, sending: Sending) -> Phase | None:
    """An isolated server repeats its vote while the others are in later phases."""
    if isinstance(message, Vote) and message.round > 1 and sending.cause is None:
        return None
    if isinstance(message, Vote | Leading):
        return Phase("Election", "looks for a leader")
    if isinstance(message, CEpoch | NewEpoch | AckEpoch):
        return Phase("Discovery", "agrees on the epoch")
    if isinstance(message, NewLeader | AckLeader | CommitLeader):
        return Phase("Synchronisation", "copies the leader's history")
    return (
        Phase("Broadcast", "orders the writes")
        if isinstance(message, Propose | Ack | Commit)
        else None
    )


@step_label
def labels(protocol: Zab, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request:
        return (
            f"gets write {step.args['value']} from a local client"
            if step.request == "submit"
            else ""
        )
    if isinstance(step.message, NewLeader) and (deleted := was.history[len(me.history) :]):
        epoch = f"epoch {order(zxid_of(deleted[0]))[0]}"
        return Cell(deleted[0], epoch, GONE, f"deletes {_short(deleted)}")
    if isinstance(me, Server) and me.is_established() and not was.is_established() and step.message:
        return Cell("", f"epoch {me.current_epoch}", FINAL, f"leads epoch {me.current_epoch}")
    if isinstance(me, Server) and was.role == LOOKING and me.role == LEADER:
        return "is elected"
    if isinstance(step.message, NewEpoch) and me.accepted_epoch > was.accepted_epoch:
        return f"promises epoch {me.accepted_epoch}"
    if step.message and isinstance(me, Server) and me.unknown_commit != was.unknown_commit:
        return f"cannot commit zxid {me.unknown_commit}"
    if step.timer == "ping" and me.role != was.role:
        return "lacks a majority and steps down"
    if step.timer in (HISTORY, EPOCH):
        return f"persists the {step.timer}"
    return "" if step.timer in ("ping", "vote", "decide") else None


@step_quorum
def quorums(protocol: Zab, step: Step) -> Quorum | None:
    """Finds the majority that settles a vote, ends a part of a leader's start, or commits."""
    was, me = step.before, step.after
    if isinstance(me, Client) or not (step.message or step.timer):
        return None
    if me.role == LOOKING:
        return _votes(me) if isinstance(step.message, Vote) and _settles_vote(was, me) else None
    if me.role != LEADER:
        return None
    if me.has_epoch() and not was.has_epoch():
        return _epoch_reports(me)
    if isinstance(step.message, AckEpoch):
        return _promises(me) if me.phase != was.phase else None
    if not isinstance(step.message, AckLeader | Ack):
        return None
    if me.phase != was.phase:
        return _synchronised(me)
    return _copies(me, me.committed) if me.committed > was.committed else None


def _settles_vote(was: Server, me: Server) -> bool:
    """Says whether the server's vote has just got a majority. Its election timer counts no more."""
    majority = me.protocol.majority
    if len(me.supporters()) < majority:
        return False
    is_same_vote = (was.round, was.votes.get(me.id)) == (me.round, me.votes[me.id])
    return not is_same_vote or len(was.supporters()) < majority


def _votes(server: Server) -> Quorum:
    return Quorum("equal votes", server.supporters(), server.protocol.majority)


def _epoch_reports(leader: Server) -> Quorum:
    return Quorum("epoch reports", [leader.id, *leader.epochs], leader.protocol.majority)


def _promises(leader: Server) -> Quorum:
    return Quorum("promises", leader.promised, leader.protocol.majority)


def _synchronised(leader: Server) -> Quorum:
    return Quorum("synced servers", [leader.id, *leader.acked], leader.protocol.majority)


def _copies(leader: Server, count: int) -> Quorum:
    """Counts the servers that store the first `count` transactions."""
    holders = [leader.id]
    for follower, zxid in leader.acked.items():
        if count_up_to(leader.history, zxid) >= count:
            holders.append(follower)
    return Quorum("copies", holders, leader.protocol.majority)


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    """The role and the epoch; a bar lasts until the server takes part in the broadcast."""
    epoch = f"epoch {me.accepted_epoch}"
    if me.role == LOOKING:
        vote = me.votes.get(me.id, me.as_candidate())
        return Status(LOOKING, f"votes for {me.name_of(vote[2])}", Lasting.WAITING, "no leader")
    if me.phase == BROADCAST:
        lasts = Lasting.HOLDING if me.role == LEADER else None
        return Status(me.role, epoch, lasts, f"leads {epoch}" if lasts else "", epoch)
    if me.role == LEADER:
        return Status("elected", "", Lasting.WAITING, "waits for a majority")
    if me.writes_due:
        return Status("syncing", epoch, Lasting.WAITING, "writes to disk", epoch)
    return Status("joining", f"leader {me.name_of(me.leader or me.id)}")


@display_of(Server).waits_for
def server_waits_for(me: Server) -> Waits | None:
    """Each phase waits for a majority; a follower waits for its disk or its leader."""
    if me.role == FOLLOWER:
        if me.writes_due:
            return Waits(f"the disk write of its {me.writes_due[0]}", ())
        return Waits("the next message of the leader", (me.leader or me.id,))
    if me.role == LOOKING:
        what, have, quorum = "equal votes", me.supporters(), _votes(me)
    elif not me.has_epoch():
        what, have, quorum = "CEPOCH", list(me.epochs), _epoch_reports(me)
    elif me.phase == DISCOVERY:
        what, have, quorum = "ACK-E", sorted(me.promised), _promises(me)
    elif me.phase == SYNCHRONISATION:
        what, have, quorum = "ACK-LD", list(me.acked), _synchronised(me)
    elif me.committed < len(me.history):
        newest = last_zxid(me.history)
        what, have = f"ACK of zxid {newest}", [f for f, z in me.acked.items() if z == newest]
        quorum = _copies(me, len(me.history))
    else:
        return None
    silent = tuple(server for server in me.other_servers() if server not in have)
    if me.protocol.n - len(silent) >= me.protocol.majority:
        return None
    # A false ACK of a later zxid also counts for a transaction that is proposed afterwards.
    is_open = len(quorum.have) < quorum.needed
    return Waits(f"{what} from a majority", silent, quorum if is_open else None)


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """The result of the last read."""
    return Status(me.answer or "no read yet")


def _short(transactions: Sequence[str]) -> str:
    """For the label of an arrow."""
    count = len(transactions)
    return ", ".join(transactions) if count <= 2 else f"{count} transactions"


def _committed(server: Server) -> list[str]:
    """Reads `ever_committed` instead of `committed`, which a crash resets."""
    known = server.known()
    return known[: common_prefix(known, server.ever_committed)]


def _history_cells(server: Server) -> dict[int, Cell]:
    known, committed = server.known(), len(_committed(server))
    on_disk = common_prefix(known, server.flushed("history"))
    return {
        at: _transaction_cell(one, on_disk=at <= on_disk, committed=at <= committed)
        for at, one in enumerate(known, 1)
    }


@lru_cache(1024)
def _transaction_cell(transaction: str, *, on_disk: bool, committed: bool) -> Cell:
    state = FINAL if committed else HELD
    return Cell(transaction, order(zxid_of(transaction))[0], state if on_disk else MISSING)


def _epoch_cells(server: Server) -> dict[str, Cell]:
    current, zxid = server.current_epoch, last_zxid(server.history)
    return {
        "current": Cell(current, current or None),
        "zxid": Cell(zxid, order(zxid)[0]) if server.history else Cell("none"),
    }


def result_of(protocol: Zab, view: View) -> str:
    """Who leads, and what is committed."""
    up = view.up(Server)
    leader = protocol.newest_leader(up)
    leads = f"{leader.title} leads epoch {leader.current_epoch}." if leader else "Nobody leads."
    committed = {server.id: _committed(server) for server in up}
    most = max(committed.values(), key=len, default=[])
    if not (view.faulty or any(server.known() for server in up)):
        return as_far_as_fits(leads, "All logs are empty.")
    if not most:
        return as_far_as_fits(leads, "No live server has committed a transaction.")
    servers = [server for server in up if committed[server.id] == most]
    who = running_or_named(view, servers, Server, "server")
    return as_far_as_fits(leads, f"{who} committed {transactions_in_words(most)}.")


@state_view(
    "What is in each history?", columns="position", colour="epoch {}", final="committed",
    held="not committed here", missing="not on disk",
)  # fmt: skip
def histories(protocol: Zab, view: Scene) -> Grid:
    """The diagram marks a transaction where a leader first commits it."""
    rows, commits = view.by_node(Server, _history_cells), {}
    for server in view.each(Server):
        if server.is_established() and (cell := rows[server.id].get(server.committed)):
            commits[cell.text] = Cell(cell.text, cell.colour, FINAL, f"commits {cell.text}")
    seen = view.get("client", Client).seen
    if seen and not any(seen in server.ever_committed for server in view.each(Server)):
        commits[f"read {seen}"] = Cell(seen[-1], None, HELD, f"reads invented value {seen[-1]}")
    caption = ""
    if example := next((s.history[0] for s in view.each(Server) if s.history), ""):
        # A follower may have got a false value under that zxid.
        firsts = (s.history[0] for s in view.each(Server) if s.history and s.is_established())
        example = next((one for one in firsts if zxid_of(one) == zxid_of(example)), example)
        epoch, counter = order(zxid_of(example))
        caption = f"{example} is write {counter} of epoch {epoch}, with value {example[-1]}."
    return Grid(rows, caption=caption, moments=commits)


@state_view("Who would win an election?", colour="epoch {}")
def candidates(protocol: Zab, view: Scene) -> Grid:
    """What each server has stored, in the order in which votes compare it."""
    columns = {"current": "current epoch", "zxid": "last zxid"}
    best = max(view.up(Server), key=lambda server: rank(server.as_candidate()), default=None)
    caption = "Too few servers are up for an election."
    if best and len(view.up(Server)) >= protocol.majority:
        caption = f"If all live servers voted now, {best.title} would win."
    return Grid(view.by_node(Server, _epoch_cells), columns, caption=caption)
