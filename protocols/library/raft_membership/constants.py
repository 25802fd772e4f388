"""Raft: membership and snapshots: constants that several of its files use."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import lru_cache
from typing import Final, NamedTuple

from protocols.services import quorums

CATCH_UP_TIMEOUTS: Final = 2  # election timeouts, after which a leader gives up on its learners


class Configuration(NamedTuple):
    """The voters: one set of servers, or the old and the new set during joint consensus.

    As a text: `s1,s2,s3` or `s1,s2,s3>s2,s3,s4`. A configuration entry has this text as its
    details, and no other entry has details.
    """

    sets: tuple[tuple[str, ...], ...]
    voters: tuple[str, ...]

    @property
    def is_joint(self) -> bool:
        """Whether decisions need two majorities."""
        return len(self.sets) > 1

    def is_quorum(self, servers: Collection[str]) -> bool:
        """Whether the servers include a majority of each set."""
        return all(_count(servers, one) >= quorums.majority(len(one)) for one in self.sets)


@lru_cache(1024)
def _configuration(text: str) -> Configuration:
    sets = tuple(tuple(one.split(",")) for one in text.split(">"))
    return Configuration(sets, tuple(sorted({server for one in sets for server in one})))


def _count(servers: Collection[str], among: Sequence[str]) -> int:
    return sum(one in servers for one in among)
