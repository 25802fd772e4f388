"""Key-value store on Raft: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this
from protocols.services import quorums
from protocols.services.raft_core import LEADER
from protocols.services.raft_log import shown

from .._shared.common.subjects import field_of_each
from .._shared.raft.raft_lies import warned_of_false_term
from .._shared.raft.raft_situation import RaftCluster
from .._shared.texts.verb_agreement import with_verb
from .client import Client
from .display import is_skipped_duplicate, result_of
from .messages import AppendReply
from .rules import Server

if TYPE_CHECKING:
    from . import RaftKv


class _Store(RaftCluster[Server]):
    def __init__(self, protocol: RaftKv, view: NetworkView) -> None:
        is_sticky = protocol.is_sticky or protocol.prevote
        super().__init__(view, Server, is_sticky=is_sticky, checks_quorum=protocol.check_quorum)
        self.protocol = protocol

    def in_service(self, leader: Server) -> str | Problem:
        return self.lost_logs(leader) or self.isolated_client(leader) or super().in_service(leader)

    def _without_majority(self, leader: Server) -> str | Problem:
        said = super()._without_majority(leader)
        busy = next((one for one in self.view.up(Client) if one.operations), None)
        if isinstance(said, Problem) or busy is None:
            return said
        if problem := self.isolated_client(leader):
            return problem
        if _is_applied(busy, leader):
            return said
        return self._blocked(leader, f"{leader.title} cannot answer {busy.title}")

    def progress(self, leader: Server) -> str:
        leads = f"{leader.title} leads term {leader.term}."
        busy = [one for one in self.view.up(Client) if one.operations]
        if busy:
            doing = ", and ".join(f"{one.title} {_operation(one)}" for one in busy)
            return as_far_as_fits(leads, f"{doing}.")
        if leader.commit < leader.last_index():
            return super().progress(leader)
        return as_far_as_fits(result_of(self.protocol, self.view), self.remark(leader))

    def remark(self, leader: Server) -> str:
        """Restarted servers that lack committed entries, or else a duplicate that ends the log."""
        view = self.view
        restarted = (s for s in self.servers if s.id in view.faulty and view.connected(leader, s))
        if behind := [one.title for one in restarted if one.last_index() < leader.commit]:
            return f"{with_verb(behind, 'has', 'have')} yet to catch up."
        if is_skipped_duplicate(leader, leader.commit):
            return f"Entry {shown(leader.log[-1])} was a retry and changed nothing."
        return ""

    def lost_logs(self, leader: Server) -> Problem | None:
        """A leader never sends the entries again that a follower has confirmed to it."""
        view = self.view
        restarted = (one for one in self.servers if one.id in view.faulty - view.down)
        lost = [one for one in restarted if one.last_index() < leader.match_index.get(one.id, 0)]
        if not lost:
            return None
        have_lost = f"{with_verb(one.title for one in lost)} lost log entries"
        rest = [one for one in self.servers if one not in lost]
        needed = quorums.majority(len(self.servers))
        if blocked := view.blocked("", leader, rest, needed, kind="lost log"):
            sentence = f"{have_lost} and cannot catch up, so {leader.title} has no majority."
            # A pause can end the term, and the next leader repairs the logs.
            return None if view.paused else blocked._replace(sentence=sentence)
        heir = next(one for one in rest if one is not leader and view.connected(leader, one))
        transfer = f"request:{leader.id}:transfer:to={heir.id}"
        return Problem(
            "Inconsistent",
            f"{have_lost} and cannot catch up: {leader.title} never resends confirmed entries.",
            WayOut(f"Make {heir.title} the leader", (transfer,)),
            subjects=(f"{leader.id}.match_index", *field_of_each(lost, "log")),
        )

    def isolated_client(self, leader: Server) -> Problem | None:
        view = self.view
        for client in view.up(Client) if view.partitioned or view.paused else ():
            if not client.operations:
                continue
            able = self.answering(leader, is_read=client.operations[0] is None)
            if not any(view.connected(client, one) for one in able):
                done = f"is the leader of term {leader.term}"
                if _is_applied(client, leader):
                    done = f"has applied the write of {client.operations[0]}"
                sentence = f"{leader.title} {done}, but {client.title} gets no answer."
                return Problem("Waiting", sentence, kind=f"client {client.id}")
        return None

    def answering(self, leader: Server, *, is_read: bool) -> list[Server]:
        """An old leader answers what needs no majority."""
        method = self.protocol.reads if is_read else self.protocol.confirm
        if method == "serializable":
            return self.servers
        if method == "index":
            return [one for one in self.servers if self.view.connected(leader, one)]
        unchecked = method in ("local", "leader")
        old = (one for one in self.servers if one.has_lease or (unchecked and one.role == LEADER))
        return [leader, *old] if method != "majority" else [leader]


def _is_applied(client: Client, server: Server) -> bool:
    """Whether the server has applied the write that the client waits for."""
    return bool(client.operations[0]) and server.last_numbers.get(client.id, 0) >= client.number


def _operation(client: Client) -> str:
    return f"writes {client.operations[0]}" if client.operations[0] else "reads the value"


@situation
def how_things_stand(protocol: RaftKv, view: NetworkView) -> str | Problem:
    if view.broken and any(map(protocol.mutated, protocol.mutations)):
        return Problem("Broken")
    if "durability" in view.broken and protocol.confirm == "leader":
        repair = WayOut("Wait for a majority", parameters="confirm=majority")
        return Problem("Broken", way_out=repair)
    if view.broken == {"linearizable"} and protocol.reads != "index":
        return Problem("Broken", way_out=WayOut("Read with ReadIndex", parameters="reads=index"))
    return warned_of_false_term(_Store(protocol, view), AppendReply)


@try_this(
    "The leader crashes before it answers", "situation~was a retry", "situation=plain", "settled",
    saved="The leader crashed before it answered. The next leader had the write in its log and "
    "committed it. The retry changed nothing.",
)  # fmt: skip
def leader_crashes(protocol: RaftKv, view: NetworkView) -> list[str] | str:
    """The client repeats its write at the next leader, which applies the write only once."""
    leader = _Store(protocol, view).leader
    if leader is None:
        return "Write a value first." if not view.requested else "That write found no leader."
    is_direct = view.get(view.requested, Client).server == leader.id
    return [f"crash:{leader.id}@{3 if is_direct else 5}"]


@try_this(
    "A partition isolates the leader", "situation~cannot reach", "situation=plain", when="now",
    saved="The leader was cut off, and commits nothing without a majority. The others elected a "
    "leader with a higher term.",
)  # fmt: skip
def leader_is_isolated(protocol: RaftKv, view: NetworkView) -> list[str] | str:
    """C1 stays with the leader."""
    return _Store(protocol, view).isolation_of_leader("c1")


@try_this("A follower loses its disk", "situation=Inconsistent", when="now")
def follower_loses_disk(protocol: RaftKv, view: NetworkView) -> list[str] | str:
    leader = _Store(protocol, view).leader
    if leader is None:
        return "There is no leader."
    followers = [one for one in view.up(Server) if one is not leader]
    return [f"wipe:{followers[-1].id}"] if followers else "No follower is running."
