"""Raft: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    FINAL,
    HELD,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Message,
    Period,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    Tally,
    View,
    Waits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)
from protocols.services import raft_core
from protocols.services.raft_core import CANDIDATE, FOLLOWER, LEADER
from protocols.services.raft_properties import ever_applied, newest_leader
from protocols.services.replicated_log import last_term, term_of

from .._shared.raft.raft_diagram import election_phase, server_label
from .._shared.texts.running_nodes import running_or_named
from .._shared.texts.shortened_lists import listed_or_counted
from .._shared.texts.verb_agreement import with_verb
from .narration import all_entries_in_words
from .rules import AppendEntries, AppendReply, Server

if TYPE_CHECKING:
    from . import Raft

# With more elections than Figure 8 needs, the headline counts them even if the run ends well.
USUAL_ELECTIONS_MAX: Final = 6


@display_of(AppendEntries).in_words
def append_entries_in_words(message: AppendEntries, name_of: Callable[[str], str]) -> str:
    """Unlike in `raft_core`, a leader's log may be empty, and all entries are named."""
    at, entries = message.prev_index, all_entries_in_words(message.entries)
    if not entries:
        lead = f"I am the leader of term {message.term}"
        last = f"my entry at index {at} is from term {message.prev_term}"
        return f"{lead}, and {last}" if at else lead
    if not at:
        start = "starting at" if len(message.entries) > 1 else "at"
        return f"Append {entries} {start} log index 1"
    return (
        f"If your entry at index {at} is from term {message.prev_term}, append {entries} after it"
    )


@display_of(AppendEntries).drawn_as
def append_entries_drawn_as(message: AppendEntries, sending: Sending) -> Arrow:
    """A heartbeat also tells the followers what they may execute."""
    arrow = raft_core.AppendEntries.drawn_as(message, sending)
    if message.entries or not message.commit:
        return arrow
    return arrow._replace(label=f"heartbeat: index {message.commit} is committed")


@display_of(AppendReply).in_words
def append_reply_in_words(message: AppendReply, name_of: Callable[[str], str]) -> str:
    """A rejection does not say whether the term or the previous entry was the reason."""
    if not message.success:
        after = f"cannot accept entries after index {message.at}"
        what = after if message.at else "reject your message"
        return f"I {what}; my current term is {message.term}"
    matching = f"My log matches your log up to index {message.at}"
    return matching if message.at else f"I accept you as the leader of term {message.term}"


@display_of(AppendReply).drawn_as
def append_reply_drawn_as(message: AppendReply, sending: Sending) -> Arrow:
    asked, term = sending.cause, f"term {message.term}"
    if not isinstance(asked, AppendEntries):
        return Message.drawn_as(message, sending)
    if asked.term < message.term:
        return Arrow(f"rejected: now {term}", term, reply=True)
    if not message.success:
        return Arrow(f"rejected: no match at index {message.at}", term, reply=True)
    if not asked.entries and message.at == asked.prev_index:
        if sending.is_lie:
            return Arrow(f"accepted in {term}", term, reply=True)
        return Arrow("heartbeat reply", term, quiet=True)
    return Arrow(f"stored up to index {message.at}", term, reply=True)


@message_phase
def phases(protocol: Raft, message: Message, sending: Sending) -> Phase | None:
    return election_phase(message, sending)


@step_label
def labels(protocol: Raft, step: Step) -> str | Cell | None:
    return server_label(step) or _old_term_mark(step)


def _old_term_mark(step: Step) -> str | None:
    """Marks a leader that has copied an entry to a majority, but may not count these copies."""
    was, me = step.before, step.after
    if not (isinstance(step.message, AppendReply) and was.role == me.role == LEADER):
        return None
    index = _on_a_majority(me)
    has_sent_it = was.next_index[step.sender] <= index
    if not has_sent_it or index <= max(me.commit, _on_a_majority(was)):
        return None
    return f"does not commit {me.log[index - 1]}"


def _on_a_majority(leader: Server) -> int:
    """Gives the last index that the leader knows to be stored by a majority."""
    stored = sorted([len(leader.log), *leader.match_index.values()], reverse=True)
    return min(stored[leader.protocol.majority - 1], len(leader.log))


@step_quorum
def quorums(protocol: Raft, step: Step) -> Quorum | None:
    """A majority elects a leader, and commits an entry by storing it."""
    was, me = step.before, step.after
    if me.role != LEADER:
        return None
    if was.role != LEADER:
        return Quorum("votes", me.votes, protocol.majority)
    return _copies(me, me.commit) if me.commit > was.commit else None


def _copies(leader: Server, index: int) -> Quorum:
    followers = [other for other, held in leader.match_index.items() if held >= index]
    return Quorum("copies", [leader.id, *followers], leader.protocol.majority)


def _awaited_copies(leader: Server) -> Quorum | None:
    """Counts the copies of the last entry, if more of them would commit it."""
    if last_term(leader.log) != leader.term and leader.protocol.mutation != "commits-old-terms":
        return None
    copies = _copies(leader, len(leader.log))
    return copies if len(copies.have) < copies.needed else None


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    """The role and the term; the bar of a candidate counts its votes."""
    term = f"term {me.term}"
    if me.role == CANDIDATE:
        votes = f"has {len(me.votes)} of {me.protocol.majority} required votes"
        return Status(CANDIDATE, term, Lasting.WAITING, votes, term)
    if me.role == LEADER:
        return Status(LEADER, term, Lasting.HOLDING, f"elected for {term}", term)
    return Status(FOLLOWER, term, colour=term if me.term else "")


@display_of(Server).waits_for
def server_waits_for(me: Server) -> Waits | None:
    """A candidate waits for votes, a leader for confirmations, a follower for its leader."""
    if me.role == CANDIDATE:
        left = me.protocol.majority - len(me.votes)
        silent = tuple(other for other in me.others if other not in me.votes)
        # With half as a majority, its own vote may suffice, but it counts only at a reply.
        votes = Quorum("votes", me.votes, me.protocol.majority) if left > 0 else None
        return Waits(f"{left} more of {me.protocol.majority} required votes", silent, votes)
    if me.role == LEADER and me.commit < len(me.log):
        lacking = tuple(o for o, held in me.match_index.items() if held < len(me.log))
        copies = _awaited_copies(me)
        return Waits(f"confirmation of the entry at log index {len(me.log)}", lacking, copies)
    if me.leader is None or me.role == LEADER:
        return None
    return Waits("the next message of the leader", (me.leader,))


def _commands(entries: Sequence[str]) -> str:
    """The commands of log entries, without their terms."""
    return listed_or_counted([entry[-1] for entry in entries], "command")


def _log_cells(server: Server) -> dict[int, Cell]:
    """Reads `applied` instead of `commit`, which a crash resets."""
    applied = server.applied
    return {at: _entry_cell(entry, applied.get(at, "")) for at, entry in enumerate(server.log, 1)}


@lru_cache(1024)
def _entry_cell(entry: str, applied: str) -> Cell:
    return Cell(entry, term_of(entry), FINAL if applied.startswith(f"{entry}@") else HELD)


def result_of(protocol: Raft, view: View) -> str:
    """Who leads, and what is applied; with an empty log, which elections have failed."""
    up = view.up(Server)
    leader = newest_leader(up)
    if leader is None:
        return f"No live server is the leader. {_applied_in_words(view, up)}"
    leads = f"{leader.title} leads term {leader.term}"
    if not leader.log:
        return f"{_failed_terms(protocol, view, leader.term)} {leads}.".lstrip()
    if leader.commit < len(leader.log):
        leads += f", with {_commands(leader.log)} in its log"
    return f"{leads}. {_applied_in_words(view, up)}"


def outage_of(protocol: Raft, view: View, periods: Iterator[Period]) -> str:
    """Counts the elections, one for each term, and the ticks in which no leader can commit."""
    ticks, can_commit = 0, False
    for period in periods:
        can_commit = _can_commit(protocol, period)
        ticks += 0 if can_commit else period.ticks
    elections = max(s.term for s in view.each(Server)) - protocol.initial_term
    if (
        can_commit
        and elections <= USUAL_ELECTIONS_MAX
        and not protocol.settled.judge(protocol, view)
    ):
        return ""
    counts = f"{quantity(elections, 'election')} and {quantity(ticks, 'tick')}"
    outage = f"The run had {counts} in which no leader could commit."
    leader = newest_leader(view.up(Server))
    if leader is None:
        return outage
    if not can_commit:
        return f"{leader.title} leads but cannot commit. {outage}"
    others = [s.title for s in view.up(Server) if s.leader != leader.id]
    but = f", but {with_verb(others, 'does', 'do')} not follow it" if others else ""
    return f"{leader.title} leads term {leader.term}{but}. {outage}"


def _can_commit(protocol: Raft, period: Period) -> bool:
    """Whether a leader is connected to a majority of servers that are in no later term.

    Single messages that are dropped or late are not considered.
    """
    servers = [s for s in period.running if isinstance(s, Server)]
    reached = (
        sum(s.term <= leader.term and period.connected(leader.id, s.id) for s in servers)
        for leader in servers
        if leader.role == LEADER
    )
    return max(reached, default=0) >= protocol.majority


def _applied_in_words(view: View, up: list[Server]) -> str:
    """Which live servers have applied the most commands."""
    applied = {s.id: [*ever_applied(s).values()] for s in up}
    most = max(applied.values(), key=len, default=[])
    if not most:
        return "No live server has applied a command."
    servers = [s for s in up if applied[s.id] == most]
    return f"{running_or_named(view, servers, Server, 'server')} applied {_commands(most)}."


def _failed_terms(protocol: Raft, view: View, term: int) -> str:
    """The terms without a leader directly before `term`; empty if there is none."""
    earlier = (led for s in view.each(Server) for led in s.led if led < term)
    first = max(earlier, default=protocol.initial_term) + 1
    if first == term:
        return ""
    terms = listed_or_counted([str(one) for one in range(first, term)], "term")
    return f"{terms.capitalize()} had no leader."


@state_view(
    "What is in each log?", columns="index", colour="term {}", final="committed",
    held="not committed here",
)  # fmt: skip
def log_entries(protocol: Raft, view: Scene) -> Grid:
    """The diagram marks an entry where it is first committed, and where a follower executes it."""
    logs, moments = view.by_node(Server, _log_cells), dict[Hashable, Cell]()
    for server in view.each(Server):
        if not (cell := logs[server.id].get(server.commit)):
            continue
        if server.role == LEADER:
            note = f"commits {cell.text} at index {server.commit}"
            moments[note] = Cell(cell.text, cell.colour, FINAL, note)
        # A leader's has no note, so that it gets no mark when the leader steps down.
        note = "" if server.role == LEADER else f"executes {server.log[server.commit - 1][-1]}"
        moments[server.id, server.commit] = Cell("", cell.colour, FINAL, note)
    example = next((s.log[0] for s in view.each(Server) if s.log), "")
    caption = example and f"{example} is command {example[-1]} from term {term_of(example)}."
    given = max(map(len, protocol.initial_logs))  # these stay in sight beside the first command
    return Grid(logs, unfolded=given + 1, caption=caption, moments=moments)


@state_view("Who has a majority?", colour="term {}", final="majority")
def majorities(protocol: Raft, view: Scene) -> Tally:
    """The votes of each candidate and leader, or the copies of a leader's newest entry."""
    rows = {}
    for server in view.up(Server):
        if server.role == LEADER and last_term(server.log) == server.term:
            copies = [one for one, at in server.match_index.items() if at >= len(server.log)]
            counted = {"Copies": ([server.id, *copies], protocol.majority)}
            applied = server.applied.get(len(server.log), "")
            rows[server.id] = (_entry_cell(server.log[-1], applied), counted)
        elif server.role != FOLLOWER:
            counted = {"Votes": (server.votes, protocol.majority)}
            state = FINAL if server.role == LEADER else HELD
            rows[server.id] = (Cell(f"term {server.term}", server.term, state), counted)
    return Tally(rows or {"No candidate": (None, {"Votes": ([], protocol.majority)})})
