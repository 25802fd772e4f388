"""The safety properties of Figure 3 of the Raft paper, and the view of the logs, for any `RaftLog`.

A protocol lists each property in its class: `election_safety = raft_properties.election_safety`.
The properties also read the disks of crashed servers, and the entries that a server applied before
it crashed. They skip entries that a snapshot has replaced.
"""

from __future__ import annotations

import typing
from collections.abc import Callable, Iterable
from functools import lru_cache
from itertools import combinations

from protocols.kernel import FINAL, HELD, Cell, Grid, Protocol, Scene, View, Violation, safety
from protocols.services.raft_core import LEADER, NO_OP
from protocols.services.raft_log import AnyLog, RaftLog, command_of, shown, term_of


class _InTerm(typing.Protocol):
    role: str
    term: int


def _some_server_has(field: str) -> Callable[[Protocol, View], bool]:
    """A premise."""
    return lambda _, view: any(getattr(one, field, None) for one in view.nodes.values())


@safety(
    "At most one leader is elected in a term",
    title="Election safety",
    premise=_some_server_has("led"),
)
def election_safety(_: Protocol, view: View) -> str | None:
    """Covers all terms so far, and crashed servers too."""
    elected: dict[int, AnyLog] = {}
    for other in view.each(RaftLog):
        for term in other.led:
            one = elected.setdefault(term, other)
            if one is not other:
                said = f"{one.title} and {other.title} were both elected leader of term {term}."
                return Violation(said, f"{one.id}.led", f"{other.id}.led")
    return None


@safety(
    "A leader never overwrites or deletes entries of its log",
    title="Leader append-only",
    premise=_some_server_has("written"),
)
def leader_append_only(_: Protocol, view: View) -> str | None:
    """A leader's log is the log that it was elected with, and what it has appended since."""
    for one in view.up(RaftLog):
        if one.role == LEADER and one.log != one.written[one.log_start()[0] :]:
            said = f"{one.title} is the leader and has changed or deleted an entry of its own log."
            return Violation(said, one.id)
    return None


@safety(
    "If two logs have an entry with the same index and term, both logs are equal up to that index",
    title="Log matching",
    premise=_some_server_has("log"),
)
def log_matching(_: Protocol, view: View) -> str | None:
    """Compares every two different logs."""
    logs = {tuple(one.whole_log()): one for one in view.each(RaftLog)}
    for (log, one), (other_log, other) in combinations(logs.items(), 2):
        if at := _first_mismatch(log, other_log):
            mine, theirs = shown(log[at - 1]), shown(other_log[at - 1])
            said = f"The entry at log index {at} is {mine} on {one.title}, but {theirs} on "
            cells = {
                (one.id, at): f"has {mine} at index {at}",
                (other.id, at): f"has {theirs} at index {at}",
            }
            fields = f"{one.id}.log", f"{other.id}.log"
            return Violation(f"{said}{other.title}.", *fields, cells=cells)
    return None


@safety(
    "If an entry is committed in a term, the leaders of all higher terms have the entry",
    title="Leader completeness",
    premise=_some_server_has("applied"),
)
def leader_completeness(_: Protocol, view: View) -> str | None:
    """What counts is the term in which the entry was committed, not the term of the entry.

    Names a lost command if there is one, because a lost no-op matters to no client.
    """
    servers = _first_of_equal(view.each(RaftLog), lambda one: one.applied)
    lost_no_op = None
    for leader in (one for one in view.up(RaftLog) if one.role == LEADER):
        log, start = leader.whole_log(), leader.log_start()[0]
        for one in servers:
            for at, record in one.applied.items():
                entry, since = _entry_and_term(record)
                if since < leader.term and at > start and log[at - 1 : at] != [entry]:
                    if command_of(entry) != NO_OP:
                        return _lacks(leader, one, at)
                    lost_no_op = lost_no_op or _lacks(leader, one, at)
    return lost_no_op


@safety(
    "No two servers apply different entries at the same log index",
    title="State machine safety",
    premise=_some_server_has("applied"),
)
def state_machine_safety(_: Protocol, view: View) -> str | None:
    """Covers every entry ever applied, also before a crash.

    Prefers two servers that applied different entries to one whose entry was overwritten.
    """
    servers = _first_of_equal(view.each(RaftLog), _applied_and_committed)
    found = _first_conflict(servers, with_logs=True)
    return found and (_first_conflict(servers, with_logs=False) or found)


def _first_conflict(servers: Iterable[AnyLog], *, with_logs: bool) -> Violation | None:
    first: dict[int, tuple[AnyLog, str]] = {}
    for other in servers:
        past = ((at, _entry_and_term(record)[0]) for at, record in other.applied.items())
        committed = other.whole_log()[: other.commit] if with_logs else []
        for at, entry in (*past, *enumerate(committed, 1)):
            if not entry:
                continue
            one, known = first.setdefault(at, (other, entry))
            if known != entry:
                return _applied_differently(at, (one, known), (other, entry))
    return None


def _applied_and_committed(server: AnyLog) -> object:
    return server.applied, server.whole_log()[: server.commit]


def _first_of_equal[S: _InTerm](servers: Iterable[S], key: Callable[[S], object]) -> list[S]:
    """Most servers agree, and comparing them is much faster than checking each entry again."""
    distinct: list[S] = []
    keys: list[object] = []
    for server in servers:
        if (found := key(server)) not in keys:
            distinct.append(server)
            keys.append(found)
    return distinct


def newest_leader[S: _InTerm](servers: Iterable[S]) -> S | None:
    """The leader with the highest term; an older one may not know yet that it is replaced."""
    return max((s for s in servers if s.role == LEADER), key=lambda s: s.term, default=None)


def ever_applied(server: AnyLog) -> dict[int, str]:
    """By index, the entries that this server has applied, also before a crash."""
    return {at: _entry_and_term(record)[0] for at, record in server.applied.items()}


def log_cells(server: AnyLog) -> dict[int, Cell]:
    """A server's row. Reads `applied` instead of `commit`, which a crash resets."""
    applied, entries = server.applied, enumerate(server.log, server.log_start()[0] + 1)
    return {at: _entry_cell(entry, applied.get(at, "")) for at, entry in entries}


def commit_moments(view: Scene) -> dict[str, Cell]:
    """For the `moments` of a view: the diagram marks a command where it is first committed."""
    moments = {}
    for server in view.each(RaftLog):
        entry = server.entry_at(server.commit) if server.role == LEADER else ""
        if entry and command_of(entry) != NO_OP:
            note = f"commits {shown(entry)} at index {server.commit}"
            moments[note] = Cell(shown(entry), term_of(entry), FINAL, note)
    return moments


def log_grid(view: Scene, caption: str) -> Grid:
    """The logs, for a `@state_view` with `columns="index"` and `colour="term {}"`."""
    logs = view.by_node(RaftLog, log_cells)
    caption = caption if any(logs.values()) else ""
    return Grid(logs, caption=caption, moments=commit_moments(view))


@lru_cache(4096)
def _entry_and_term(record: str) -> tuple[str, int]:
    entry, _, term = record.rpartition("@")
    return entry, int(term)


@lru_cache(1024)
def _entry_cell(entry: str, applied: str) -> Cell:
    return Cell(shown(entry), term_of(entry), FINAL if applied.startswith(f"{entry}@") else HELD)


def _first_mismatch(one: tuple[str, ...], other: tuple[str, ...]) -> int:
    """The first index at which the logs differ, if their terms agree there or later; else 0."""
    differs = 0
    for at, (mine, theirs) in enumerate(zip(one, other, strict=False), 1):
        if mine and theirs:
            differs = differs or (at if mine != theirs else 0)
            if differs and term_of(mine) == term_of(theirs):
                return differs
    return 0


def _lacks(leader: AnyLog, witness: AnyLog, at: int) -> Violation:
    record, since = _entry_and_term(witness.applied[at])
    entry = shown(record)
    said = f"Entry {entry} at log index {at} was committed in term {since}, but "
    said += f"{leader.title}, the leader of term {leader.term}, does not have it."
    cells = {
        (witness.id, at): f"committed {entry} in term {since}",
        (leader.id, at): f"leads term {leader.term} without {entry}",
    }
    elected = f"{leader.id}.led"
    steps = {(leader.id, at): elected}
    return Violation(said, f"{witness.id}.applied", elected, cells=cells, steps=steps)


def _applied_differently(at: int, *both: tuple[AnyLog, str]) -> Violation:
    (one, _), (other, _) = both
    said = f"{one.title} and {other.title} have applied different entries at log index {at}."
    if one is other:
        said = f"{one.title} has applied two different entries at log index {at}."
    cells = {(server.id, at): f"applied {shown(entry)} at index {at}" for server, entry in both}
    return Violation(said, f"{one.id}.applied", f"{other.id}.applied", cells=cells)
