"""Key-value store on Raft: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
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
    View,
    Waits,
    as_far_as_fits,
    display_of,
    message_phase,
    state_view,
    step_label,
    step_quorum,
)
from protocols.services import raft_core
from protocols.services.linearizability import history_of
from protocols.services.raft_core import CANDIDATE, LEADER, NO_OP, RaftServer
from protocols.services.raft_log import command_of, shown, term_of
from protocols.services.raft_properties import log_cells, newest_leader

from .._shared.raft.raft_diagram import catch_up_label, election_phase, server_label
from .._shared.raft.raft_quorums import (
    among_voters,
    commits_as_leader,
    committing_servers,
    waits_with_quorum,
    wins_election,
)
from .client import Client
from .disruptions import count_disruptions
from .messages import AppendEntries, AppendReply, PreVoteReply, Read, Redirect, Value, parts
from .rules import PRE_CANDIDATE, Server

if TYPE_CHECKING:
    from . import RaftKv

TIMER_LABELS = {
    **dict.fromkeys(("heartbeat", "contact", "quorum", "lease_a", "lease_b"), ""),
    "flush": "flushes its log",
    "save": "saves the value",
}


@display_of(Value).in_words
def value_in_words(message: Value, name_of: Callable[[str], str]) -> str:
    return f"The value is {message.value}" if message.value else "No value has been written"


@display_of(Value).drawn_as
def value_drawn_as(message: Value, sending: Sending) -> Arrow:
    return Arrow(f"value is {message.value}" if message.value else "no value yet", reply=True)


@display_of(Redirect).in_words
def redirect_in_words(message: Redirect, name_of: Callable[[str], str]) -> str:
    return f"Ask {name_of(message.leader)}" if message.leader else "I do not know who leads"


@display_of(Redirect).drawn_as
def redirect_drawn_as(message: Redirect, sending: Sending) -> Arrow:
    label = f"ask {sending.name_of(message.leader)}" if message.leader else "no leader known"
    return Arrow(label, reply=True)


@display_of(PreVoteReply).in_words
def pre_vote_reply_in_words(message: PreVoteReply, name_of: Callable[[str], str]) -> str:
    if message.granted:
        return f"I would vote for you in term {message.term}"
    return f"I would not vote for you; my current term is {message.term}"


@display_of(PreVoteReply).drawn_as
def pre_vote_reply_drawn_as(message: PreVoteReply, sending: Sending) -> Arrow:
    label = "pre-vote granted" if message.granted else "pre-vote refused"
    return Arrow(label, f"term {message.term}", reply=True)


@display_of(AppendEntries).drawn_as
def append_entries_drawn_as(message: AppendEntries, sending: Sending) -> Arrow:
    if message.for_read and not message.entries:
        return Arrow("heartbeat for a read", f"term {message.term}")
    return raft_core.AppendEntries.drawn_as(message, sending)


@display_of(AppendReply).drawn_as
def append_reply_drawn_as(message: AppendReply, sending: Sending) -> Arrow:
    arrow, asked = raft_core.AppendReply.drawn_as(message, sending), sending.cause
    if arrow.quiet and isinstance(asked, AppendEntries) and asked.for_read:
        return Arrow("confirmation", arrow.colour, reply=True)
    return arrow


@message_phase
def phases(protocol: RaftKv, message: Message, sending: Sending) -> Phase | None:
    return election_phase(message, sending)


@step_label
def labels(protocol: RaftKv, step: Step) -> str | Cell | None:
    if isinstance(step.after, Client):
        return _client_label(step)
    if step.request == "campaign":
        return "is told to start an election"
    if step.request == "transfer":
        return f"is told to hand over to {step.after.name_of(step.args['to'])}"
    if step.before.has_lease and not step.after.has_lease and step.timer.startswith("lease"):
        return "its lease ends"
    mark = server_label(step) or _commit_label(step) or catch_up_label(step)
    return mark or _shortcut_label(protocol, step) or TIMER_LABELS.get(step.timer)


def _shortcut_label(protocol: RaftKv, step: Step) -> str | None:
    """Marks a server that answers without waiting for its disk, a majority or its no-op entry."""
    was, me = step.before, step.after
    if isinstance(step.message, AppendEntries):
        is_lazy = protocol.mutation == "confirms-before-flush"
        return "does not flush yet" if is_lazy and me.log != was.log else None
    if not isinstance(step.message, Read) or me.role != LEADER:
        return None
    if protocol.reads == "local":
        return "asks no other server"
    if len(me.round_reads) > len(was.round_reads):
        return None if me.has_committed_in_own_term() else "does not wait for its no-op"
    return "trusts its lease" if me.has_lease and me.new_reads == was.new_reads else None


def _commit_label(step: Step) -> Cell | None:
    """Marks the writes that a leader applies for the first time, and spells out their names."""
    was, me = step.before, step.after
    committed = range(was.commit + 1, me.commit + 1) if me.role == LEADER else ()
    new = [at for at in committed if at > was.last_applied and command_of(me.entry_at(at)) != NO_OP]
    if not new:
        return None
    entry = me.entry_at(new[-1])
    note = f"commits write {parts(command_of(entry))[0]} of term {term_of(entry)}"
    if is_skipped_duplicate(me, new[-1]):
        note = "duplicate, not applied again"
    elif len(new) > 1:
        note = f"commits {len(new)} writes"
    elif new[-1] in me.executed and command_of(entry) in was.executed.values():
        note = f"applies write {parts(command_of(entry))[0]} again"
    return Cell(shown(entry), f"term {term_of(entry)}", FINAL, note)


def is_skipped_duplicate(server: Server, index: int) -> bool:
    """Whether the committed entry repeats an earlier write, and has changed nothing."""
    command = command_of(server.entry_at(index))
    if command in ("", NO_OP) or index in server.executed or index in server.unsaved:
        return False
    return command in server.executed.values()


def _client_label(step: Step) -> str | None:
    if step.request == "write":
        return f"wants to write {step.args['value']}"
    return "wants to read" if step.request else None


@step_quorum
def quorums(protocol: RaftKv, step: Step) -> Quorum | None:
    """Finds the majority that lets a server stand, lead, commit, answer a read or get a lease."""
    was, me = step.before, step.after
    if isinstance(me, Client) or step.message is None:
        return None
    if wins_election(step):
        return among_voters(me, "votes", me.votes)
    if isinstance(step.message, PreVoteReply) and me.role == CANDIDATE != was.role:
        return among_voters(me, "pre-votes", [*was.votes, step.sender])
    if commits_as_leader(step):
        return among_voters(me, "copies", committing_servers(step))
    if me.role != LEADER:
        return None
    if was.round_reads and was.round_reads[0] not in me.round_reads:
        return _confirmations(me, was.round_reads[0][-1])
    # Renewals are left out, because every heartbeat brings one.
    return _confirmations(me, was.renewal_round) if me.has_lease and not was.has_lease else None


def _confirmations(leader: Server, round_number: int) -> Quorum:
    followers = [follower for follower, echoed in leader.echoed.items() if echoed >= round_number]
    return among_voters(leader, "confirmations", [leader.id, *followers])


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    if not me.operations:
        return Status("client", "idle")
    value = me.operations[0]
    name, detail = ("writing", f"value {value}") if value else ("reading", "")
    return Status(name, detail, Lasting.WAITING, "awaits an answer")


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    return Waits("an answer", (me.server,)) if me.operations else None


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    term = f"term {me.term}"
    if me.role == PRE_CANDIDATE:
        votes = f"has the pre-votes of {me.quorum_in_words(me.votes)}"
        return Status(PRE_CANDIDATE, term, Lasting.WAITING, votes, f"term {me.term + 1}")
    status = RaftServer.shown_as(me)
    return status._replace(detail=f"{term}, lease") if me.has_lease else status


@display_of(Server).waits_for
def server_waits_for(me: Server) -> Waits | None:
    if me.role == PRE_CANDIDATE:
        silent = tuple(one for one in me.recipients() if one not in me.votes)
        return Waits("the pre-votes of a majority", silent, among_voters(me, "pre-votes", me.votes))
    if me.round_reads:
        number = me.round_reads[0][-1]
        silent = tuple(one for one in me.recipients() if me.echoed.get(one, 0) < number)
        return Waits(
            "a majority to answer its heartbeat for a read", silent, _confirmations(me, number)
        )
    return waits_with_quorum(me)


def result_of(protocol: RaftKv, view: View) -> str:
    """Who leads, with which value, and what the clients have read last."""
    leader = newest_leader(view.up(Server))
    if leader is None:
        return "No live server is the leader."
    leads = f"{leader.title} leads term {leader.term}"
    if leader.commit < leader.last_index():
        return f"{leads}, but has not committed its entry at index {leader.commit + 1}."
    value = f"the value {leader.value}" if leader.value else "no value yet"
    last = {operation.client: operation for operation in history_of(view)}.values()
    reads = (one for one in last if one.action == "read" and one.end is not None)
    results = ((one.client, "no value" if one.result is None else one.result) for one in reads)
    if said := ", and ".join(f"{client} has read {result}" for client, result in results):
        return as_far_as_fits(f"{leads}, and the store has {value}.", f"{said}.")
    return as_far_as_fits(f"{leads}.", f"The store's only key has {value}.")


def outage_of(protocol: RaftKv, view: View, periods: Iterator[Period]) -> str:
    """Counts how often a working leader was deposed."""
    if not any(one.disrupted for one in view.each(Server)):
        return ""
    count = count_disruptions(periods, protocol.t)
    if not count:
        return ""
    term = max(one.term for one in view.each(Server))
    times = {1: "once", 2: "twice"}.get(count, f"{count} times")
    return f"A working leader was deposed {times}. The servers have reached term {term}."


@state_view(
    "What is in each log?", columns="index", colour="term {}", final="committed",
    held="not committed here",
)  # fmt: skip
def log_entries(protocol: RaftKv, view: Scene) -> Grid:
    logs = view.by_node(Server, log_cells)
    caption = "1a is a write of a from term 1; ∅ is a new leader's empty entry (no-op)."
    leases = {one.id: "has lease" for one in view.up(Server) if one.has_lease}
    return Grid(logs, notes=leases, caption=caption if any(logs.values()) else "")
