"""Paxos: how many acceptors each phase needs (Howard, Malkhi and Spiegelman 2016)."""

from __future__ import annotations

from typing import Final, NamedTuple

ACCEPTORS_MAX: Final = 7
MAJORITY: Final = "majority"
CHOICES: Final = (MAJORITY, *map(str, range(1, ACCEPTORS_MAX + 1)))


class QuorumSizes(NamedTuple):
    """Phase 1 needs so many `promises`, and phase 2 so many `votes`."""

    promises: int
    votes: int
    acceptors: int

    @property
    def intersect(self) -> bool:
        """Whether every quorum of phase 1 shares an acceptor with every quorum of phase 2."""
        return self.promises + self.votes > self.acceptors

    @property
    def for_a_ballot(self) -> int:
        """How many acceptors must work so that both phases can end."""
        return max(self.promises, self.votes)


def size_of(choice: str, majority: int) -> int:
    """The number of acceptors that one of CHOICES stands for."""
    return majority if choice == MAJORITY else int(choice)
