"""SWIM: the status of a member, and which of two updates overrides the other."""

from __future__ import annotations

from typing import NamedTuple

ALIVE, SUSPECT, DEAD = "alive", "suspect", "dead"


class MemberStatus(NamedTuple):
    """The status of a member, and the incarnation of the member to which the status belongs."""

    status: str
    incarnation: int = 0

    def overrides(self, other: MemberStatus) -> bool:
        """Whether this update overrides the other one (§4.2 of the paper).

        Dead always wins; otherwise the higher incarnation wins; with equal incarnations, suspect
        wins over alive.
        """
        if DEAD in (self.status, other.status):
            return other.status != DEAD
        mine, theirs = ((one.incarnation, one.status == SUSPECT) for one in (self, other))
        return mine > theirs

    def is_newer_than(self, other: MemberStatus) -> bool:
        """The order in memberlist, in which a dead member can rejoin.

        The higher incarnation wins; with equal incarnations, dead wins over suspect, and suspect
        over alive. But a suspicion never wins over dead: only an alive update lets a member rejoin.
        """
        if (self.status, other.status) == (SUSPECT, DEAD):
            return False
        ranks = (ALIVE, SUSPECT, DEAD)
        mine, theirs = ((one.incarnation, ranks.index(one.status)) for one in (self, other))
        return mine > theirs

    def __str__(self) -> str:
        return f"{self.status} {self.incarnation}"

    def body(self) -> str:
        """The form that JSON output shows."""
        return str(self)
