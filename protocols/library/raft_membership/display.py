"""Raft with membership changes: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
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
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)
from protocols.services import quorums, raft_properties
from protocols.services.raft_core import FOLLOWER, LEADER, RaftServer
from protocols.services.raft_log import command_of, shown, term_of
from protocols.services.raft_properties import commit_moments, log_cells, newest_leader

from .._shared.raft.raft_diagram import catch_up_label, election_phase, server_label
from .._shared.raft.raft_quorums import (
    among_voters,
    commits_as_leader,
    committing_servers,
    waits_with_quorum,
    wins_election,
)
from .configuration import configuration_from, configuration_in, count_among
from .narration import names
from .rules import InstallSnapshot, Server

if TYPE_CHECKING:
    from . import RaftMembership

CHANGE_LABELS = {
    "add": "add {server}",
    "remove": "remove {server}",
    "add_two": "add {first} and {second}",
    "replace": "replace {old} by {new}",
}


@display_of(InstallSnapshot).in_words
def install_snapshot_in_words(message: InstallSnapshot, name_of: Callable[[str], str]) -> str:
    """The data and the configuration are left out."""
    return (
        f"Here is my snapshot, which ends at index {message.last_index}, term {message.last_term}"
    )


@display_of(InstallSnapshot).drawn_as
def install_snapshot_drawn_as(message: InstallSnapshot, sending: Sending) -> Arrow:
    """In the colour of the leader's term."""
    return Arrow(f"snapshot up to index {message.last_index}", f"term {message.term}")


@message_phase
def phases(protocol: RaftMembership, message: Message, sending: Sending) -> Phase | None:
    return election_phase(message, sending)


@step_label
def labels(protocol: RaftMembership, step: Step) -> str | Cell | None:
    me = step.after
    if step.request in CHANGE_LABELS:
        titles = {name: me.name_of(server) for name, server in step.args.items()}
        return f"is told to {CHANGE_LABELS[step.request].format(**titles)}"
    if step.timer == "snapshot":
        return "takes a snapshot"
    if step.timer in ("contact", "heartbeat"):
        return ""
    if me.snapshot_index > step.before.snapshot_index:
        return _install_label(me) if isinstance(step.message, InstallSnapshot) else None
    return _voters_label(step) or server_label(step) or catch_up_label(step) or _retry_label(step)


def _install_label(server: Server) -> str:
    if server.stale_entry:
        return f"installs the snapshot, keeps {shown(server.stale_entry)}"
    return "gets no client table" if _lacks_client_table(server) else "installs the snapshot"


def _lacks_client_table(server: Server) -> bool:
    return bool(server.counter) and not server.last_command


def _retry_label(step: Step) -> Cell | None:
    """Marks a server that skips a retry, or that has no client table to recognize one."""
    was, me = step.before, step.after
    if not step.message or me.commit <= was.commit:
        return None
    applied = [command_of(me.entry_at(at)) for at in range(was.commit + 1, me.commit + 1)]
    if _lacks_client_table(was) and me.counter == was.counter + 1:
        return Cell("", f"term {me.term}", FINAL, f"executes {me.last_command} as a new command")
    if was.last_command in applied and me.counter == was.counter:
        return Cell("", f"term {me.term}", FINAL, f"skips the retry of {me.last_command}")
    return None


def _voters_label(step: Step) -> Cell | None:
    """Marks the steps that show which majority counts."""
    was, me = step.before, step.after
    if not (step.message or step.timer):
        return None
    configuration = configuration_from(me.configuration)
    voters, is_joint = configuration.voters, configuration.is_joint
    if me.role == LEADER and was.role != LEADER:
        votes = f"{count_among(me.votes, voters)} of {quantity(len(voters), 'vote')}"
        # More votes may arrive in the same tick, so the number is not given as the result.
        suffice = "suffice" if len(voters) > 1 else "suffices"
        note = "wins both majorities" if is_joint else f"wins: {votes} {suffice}"
    elif me.configuration == was.configuration:
        return None
    elif me.role == LEADER:
        needed = f"{quorums.majority(len(voters))} of {quantity(len(voters), 'voter')}"
        note = f"now needs {'two majorities' if is_joint else needed}"
    elif me.id in voters and me.id not in was.voters():
        note = "joins the voters"
    else:
        return None
    return Cell("", f"term {me.term}", FINAL, note)


@step_quorum
def counted(protocol: RaftMembership, step: Step) -> Quorum | None:
    """Finds the majority that elects or commits. A Quorum cannot show two joint majorities."""
    was, me = step.before, step.after
    if wins_election(step):
        return None if _is_joint(was) else among_voters(was, "votes", me.votes)
    if not commits_as_leader(step):
        return None
    # A configuration that the leader appends after the commit has not counted for that commit.
    counting = me if me.configuration_index <= me.commit else was
    if _is_joint(counting):
        return None
    return among_voters(counting, "copies", committing_servers(step))


def _is_joint(server: Server) -> bool:
    return configuration_from(server.configuration).is_joint


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    """A follower outside its own configuration is a learner if it has a leader."""
    if me.role != FOLLOWER or me.id in me.voters():
        return RaftServer.shown_as(me)
    term = f"term {me.term}"
    return Status("learner", term, colour=term) if me.leader else Status("spare", "no vote")


@display_of(Server).waits_for
def server_waits_for(me: Server) -> Waits | None:
    """A leader may also wait for its learners."""
    if me.learners():
        return Waits("the learners to catch up", tuple(me.learners()))
    return RaftServer.waits_for(me) if _is_joint(me) else waits_with_quorum(me)


def result_of(protocol: RaftMembership, view: View) -> str:
    """Who leads which voters, and how far the log is committed."""
    leader = newest_leader(view.up(Server))
    if leader is None:
        return "No live server is the leader."
    executed = quantity(leader.counter, "command") if leader.counter else "no command"
    leads = f"{leader.title} leads term {leader.term} and has executed {executed}."
    return as_far_as_fits(leads, voters_and_majority(leader))


def voters_and_majority(server: Server) -> str:
    """“Voters: S1, S2 and S3; majority: 2.”, according to this server."""
    sets = configuration_from(server.configuration).sets
    sizes = [quorums.majority(len(one)) for one in sets]
    needed = f"{sizes[0]} old and {sizes[1]} new" if sizes[1:] else sizes[0]
    return f"Voters: {names(server, server.voters())}; majority: {needed}."


@state_view(
    "What is in each log?", columns="index", colour="term {}", final="committed",
    held="not committed here",
)  # fmt: skip
def log_entries(protocol: RaftMembership, view: Scene) -> Grid:
    """The diagram marks an entry where it is first committed."""
    logs = view.by_node(Server, _log_cells)
    return Grid(
        logs, caption=_log_caption(view), moments=commit_moments(view) | _change_moments(view)
    )


@state_view(
    "Whose votes count?", final="committed", held="not committed here",
    missing="learner",
)  # fmt: skip
def configurations(protocol: RaftMembership, view: Scene) -> Grid:
    """A row is the configuration of one server."""
    caption = "Each row shows the voters according to that server."
    columns = {one.id: one.title for one in view.each(Server)}
    return Grid(view.by_node(Server, _voter_cells), columns=columns, caption=caption)


def _change_moments(view: Scene) -> dict[str, Cell]:
    """A new leader commits the change of an earlier term together with its own no-op entry."""
    moments = {}
    for server in view.each(Server):
        at = server.configuration_index
        if server.role == LEADER and at <= server.commit and (entry := server.entry_at(at)):
            note = f"commits {shown(entry)} at index {at}"
            moments[note] = Cell(shown(entry), term_of(entry), FINAL, note)
    return moments


def _log_cells(server: Server) -> dict[int, Cell]:
    """A snapshot fills the indexes of the entries that it replaces."""
    cells = dict.fromkeys(range(1, server.snapshot_index + 1), Cell("snap", state=FINAL))
    if stale := server.stale_entry:
        cells[server.snapshot_index] = Cell(shown(stale), term_of(stale), HELD)
    return cells | log_cells(server)


def _log_caption(view: Scene) -> str:
    """Explains the least obvious kind of cell that is there."""
    servers = list(view.each(Server))
    if any(one.snapshot_index for one in servers):
        return "snap: a snapshot has replaced the entry."
    entries = [entry for one in servers for entry in one.log]
    if change := next(filter(configuration_in, entries), ""):
        return f"{shown(change)} changes the voters once it is stored; ∅ is an empty entry (no-op)."
    return f"{entries[0]} is the no-op entry of a new leader." if entries else ""


def _voter_cells(server: Server) -> dict[str, Cell]:
    """In a joint configuration, a voter is in the old set, the new set or both."""
    configuration, at = configuration_from(server.configuration), server.configuration_index
    entry = raft_properties.ever_applied(server).get(at)
    state = FINAL if at <= server.snapshot_index or entry == server.entry_at(at) else HELD
    old, new = configuration.sets[0], configuration.sets[-1]
    cells = {one: Cell("", state=MISSING) for one in server.learners()}
    for voter in configuration.voters:
        text = "new" if voter not in old else "old" if voter not in new else "both"
        cells[voter] = Cell(text if configuration.is_joint else "✓", state=state)
    return cells
