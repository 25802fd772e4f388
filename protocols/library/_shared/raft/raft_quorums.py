"""Whom a `RaftServer` has counted, for the diagram. Each function assumes one set of voters."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from protocols.kernel import Quorum, Step, Waits
from protocols.services import quorums
from protocols.services.raft_core import CANDIDATE, LEADER, AppendReply, RaftServer


def among_voters(server: RaftServer[Any], noun: str, servers: Collection[str]) -> Quorum:
    """Counts only the voters: not a learner, nor a leader that removes itself."""
    voters = server.voters()
    have = [voter for voter in voters if voter in servers]
    return Quorum(noun, have, quorums.majority(len(voters)))


def wins_election(step: Step) -> bool:
    """Says whether the server becomes the leader in this step."""
    return bool(step.after.role == LEADER != step.before.role)


def commits_as_leader(step: Step) -> bool:
    """Says whether a leader commits by its own count, even if it then steps down."""
    was, me = step.before, step.after
    return bool(was.role == LEADER and me.commit > was.commit and me.leader in (me.id, None))


def committing_servers(step: Step) -> list[str]:
    """Lists the servers that store the entry which the leader commits in this step."""
    # The commit may remove a server or end the leadership, and the leader then forgets the copies.
    index, reply = step.after.commit, step.message
    holders: list[str] = step.before.holders(index)
    if isinstance(reply, AppendReply) and reply.success and reply.at >= index:
        holders.append(step.sender)
    return holders


def waits_with_quorum(server: RaftServer[Any]) -> Waits | None:
    """Adds the votes of a candidate, or the copies of a leader, to what the server waits for."""
    waits = RaftServer.waits_for(server)
    if waits is None or server.role not in (CANDIDATE, LEADER):
        return waits
    quorum = among_voters(server, "votes", server.votes)
    if server.role == LEADER:
        quorum = among_voters(server, "copies", server.holders(server.last_index()))
    # A leader counts only when a reply arrives, although a smaller configuration may need no more.
    return waits._replace(quorum=quorum) if len(quorum.have) < quorum.needed else waits
