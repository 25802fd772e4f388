"""Raft with membership changes: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from protocols.kernel import NetworkView, Problem, as_far_as_fits, situation, try_this
from protocols.services import quorums
from protocols.services.raft_core import CANDIDATE, NO_OP, AppendEntries, AppendReply
from protocols.services.raft_log import command_of

from .._shared.raft.raft_lies import warned_of_false_term
from .._shared.raft.raft_situation import RaftCluster
from .configuration import configuration_from
from .display import result_of, voters_and_majority
from .narration import names
from .rules import InstallSnapshot, Server

if TYPE_CHECKING:
    from . import RaftMembership


class _Cluster(RaftCluster[Server]):
    plural = "voters"

    def __init__(self, protocol: RaftMembership, view: NetworkView) -> None:
        super().__init__(view, Server, is_sticky=protocol.sticky)
        self.protocol = protocol
        self._checks_quorum = protocol.sticky and not self._has_only_unheard_followers()

    def _has_only_unheard_followers(self) -> bool:
        """Then nothing makes the leader step down, and its heartbeats prevent elections."""
        leader, view = self.leader, self.view
        if leader is None or not view.partitioned:
            return False
        voters = (one for one in view.up(Server) if one.id in leader.recipients())
        reached = [one for one in voters if view.reaches(leader, one)]
        return bool(reached) and not any(view.connected(leader, one) for one in reached)

    def majorities(self, server: Server) -> list[tuple[tuple[str, ...], int]]:
        sets = configuration_from(server.configuration).sets
        return [(one, quorums.majority(len(one))) for one in sets]

    def may_stand(self, server: Server) -> bool:
        return server.may_stand()

    def log_end(self, server: Server) -> tuple[int, int]:
        return server.last_term(), server.last_index()

    def situation(self) -> str | Problem:
        """Without a leader, the voters are those of the servers that may become candidates."""
        said = super().situation()
        if self.leader or isinstance(said, Problem):
            return said
        opinions = {voters_and_majority(one) for one in self.view.up(Server) if one.may_stand()}
        agreed = opinions.pop() if len(opinions) == 1 else "The servers disagree about the voters."
        return as_far_as_fits(said, agreed)

    def in_service(self, leader: Server) -> str | Problem:
        for learner in leader.learners():
            name = self.view.name_of(learner)
            consequence = f"{name} cannot catch up, so {leader.title} cannot add it"
            if problem := self.view.blocked(consequence, leader, [learner], kind=f"add {learner}"):
                return problem
        return self._with_removed(leader, super().in_service(leader))

    def progress(self, leader: Server) -> str:
        leads = f"{leader.title} leads term {leader.term}"
        if learners := leader.learners():
            return f"{leads} and lets {names(leader, learners)} catch up before the change."
        if configuration_from(leader.configuration).is_joint:
            return as_far_as_fits(
                f"{leads}.", "Each commit needs a majority of the old and of the new voters."
            )
        if leader.is_changing():
            return f"{leads} and changes the voters to {names(leader, leader.voters())}."
        if leader.commit < leader.last_index():
            return super().progress(leader)
        result, failed = result_of(self.protocol, self.view), self.not_added(leader)
        failed = failed or self.deposed_from_outside(leader)
        return as_far_as_fits(failed, result) if failed else result

    def not_added(self, leader: Server) -> str:
        """A leader forgets a change that it gives up, but it writes to no other spare."""
        view, members = self.view, leader.recipients()
        spares = [one for one in self.servers if one.id not in members and not one.last_index()]
        for spare in spares:
            if spare.id not in view.faulty and view.connected(leader, spare):
                continue
            from_start = [one for one in view.lost(AppendEntries) if not one.message.prev_index]
            lost: list[Any] = [*from_start, *view.lost(InstallSnapshot)]
            if any(one.receiver == spare.id for one in lost):
                return f"{spare.title} did not catch up, so it was not added."
        return ""

    def deposed_from_outside(self, leader: Server) -> str:
        """The change ends with the deposed leader. Said until the next leader gets a request."""
        for claim in self.view.lies(AppendReply):
            deposed = self.view.get(claim.receiver, Server)
            before = max((t for s in self.servers for t in s.led if t < leader.term), default=0)
            is_latest = (
                claim.fate == "delivered" and claim.message.term > before and before in deposed.led
            )
            is_outside = claim.sender not in (leader.id, *leader.recipients())
            if is_latest and is_outside and command_of(leader.entry_at(leader.commit)) == NO_OP:
                name = self.view.name_of(claim.sender)
                return f"{name} deposed {deposed.title} with a higher term, and is not a voter."
        return ""

    def _with_removed(self, leader: Server, said: str | Problem) -> str | Problem:
        """A leader does not tell a server that it has removed the server."""
        outside = (one for one in self.view.up(Server) if one.id not in leader.recipients())
        unaware = [one.title for one in outside if one.role == CANDIDATE]
        remark = f"{unaware[0]} is removed, but still asks for votes." if unaware else ""
        if not remark or isinstance(said, Problem) or leader.commit < leader.last_index():
            return said
        return as_far_as_fits(voters_and_majority(leader), remark)


@situation
def how_things_stand(protocol: RaftMembership, view: NetworkView) -> str | Problem:
    return warned_of_false_term(_Cluster(protocol, view), AppendReply)


@try_this(
    "The leader crashes during a change", "situation~the last leader, is down",
    "settled", "situation=plain",
    saved="The leader crashed during the change. Old and new majorities overlap, so only one "
    "server could win the next term.",
)  # fmt: skip
def leader_crashes(protocol: RaftMembership, view: NetworkView) -> list[str] | str:
    """It adds a spare, or else removes itself, and crashes after sending the new configuration."""
    leader = _Cluster(protocol, view).leader
    if leader is None:
        return "Send a command first."
    spares = [one.id for one in view.up(Server) if one.id not in leader.voters()]
    change = f"add:server={spares[0]}" if spares else f"remove:server={leader.id}"
    return [f"request:{leader.id}:{change}@3", f"crash:{leader.id}@{6 if spares else 4}"]


@try_this(
    "A partition isolates the leader", "situation~still acts as the leader", "situation=plain",
    when="now",
    saved="The leader was cut off, and commits nothing without a majority. The other voters "
    "elected a leader with a higher term.",
)  # fmt: skip
def leader_is_isolated(protocol: RaftMembership, view: NetworkView) -> list[str] | str:
    return _Cluster(protocol, view).isolation_of_leader()


@try_this("A majority of the voters crashes", "situation=Waiting", "situation~cannot commit entry")
def majority_crashes(protocol: RaftMembership, view: NetworkView) -> list[str] | str:
    """A spare does not count, although it runs."""
    return _Cluster(protocol, view).crash_of_majority()
