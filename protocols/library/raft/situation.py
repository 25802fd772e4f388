"""Raft: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, Prompt, as_far_as_fits, situation, try_this
from protocols.services.raft_core import entries_in_words

from .._shared.raft.raft_lies import warned_of_false_term
from .._shared.raft.raft_situation import RaftCluster
from .rules import AppendReply, Server

if TYPE_CHECKING:
    from . import Raft


class _Cluster(RaftCluster[Server]):
    def majorities(self, server: Server) -> list[tuple[tuple[str, ...], int]]:
        """A deliberate bug changes the size of a majority."""
        return [(server.everyone, server.protocol.majority)]

    def progress(self, leader: Server) -> str:
        """Says that a leader needs no new command, if the deliberate bug commits old entries."""
        term, index = self.log_end(leader)
        if leader.mutated("commits-old-terms") and leader.commit < index and term < leader.term:
            entries = entries_in_words(leader.log[leader.commit :])
            return as_far_as_fits(
                f"{leader.title} leads term {leader.term}.",
                f"The bug lets it commit {entries} without a new command.",
            )
        return super().progress(leader)


@situation
def how_things_stand(protocol: Raft, view: NetworkView) -> str | Problem:
    stated, term = warned_of_false_term(_Cluster(view, Server), AppendReply), protocol.initial_term
    is_given = protocol.logs not in ("empty", "left-over") and isinstance(stated, str)
    if is_given and not view.down and all(one.term == term for one in view.each(Server)):
        said = f"All servers are followers in term {term}. Select one to let it time out first."
        return Prompt(said, timer="election")
    return stated


@try_this(
    "The leader crashes", "situation~the last leader, is down", "situation~leads term",
    "situation=plain", when="now",
    saved="The leader crashed. Without its heartbeats a server timed out, and a majority elected "
    "that server.",
)  # fmt: skip
def leader_crashes(protocol: Raft, view: NetworkView) -> list[str] | str:
    return _Cluster(view, Server).crash_of_leader()


@try_this(
    "A partition isolates the leader", "two_leaders", "situation=plain",
    saved="The leader was cut off, and commits nothing without a majority. The others elected a "
    "leader with a higher term.",
)  # fmt: skip
def leader_is_isolated(protocol: Raft, view: NetworkView) -> list[str] | str:
    """Only the old leader has the entry, and deletes it after the partition heals."""
    cuts = _Cluster(view, Server).isolation_of_leader()
    return "Send a command first." if isinstance(cuts, str) else [f"{cut}@1" for cut in cuts]


@try_this(
    "A majority crashes during a command", "situation=Waiting", "situation~cannot commit entry"
)
def majority_crashes(protocol: Raft, view: NetworkView) -> list[str] | str:
    return _Cluster(view, Server).crash_of_majority()
