"""Raft with membership changes: a configuration, its quorums, and its text in a log entry."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import lru_cache
from typing import NamedTuple

from protocols.services import quorums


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
        return all(count_among(servers, one) >= quorums.majority(len(one)) for one in self.sets)


@lru_cache(1024)
def configuration_from(text: str) -> Configuration:
    sets = tuple(tuple(one.split(",")) for one in text.split(">"))
    return Configuration(sets, tuple(sorted({server for one in sets for server in one})))


def as_text(*sets: Sequence[str]) -> str:
    return ">".join(",".join(one) for one in sets)


def configuration_in(entry: str) -> str:
    """Empty if the entry is a command or a no-op entry."""
    return entry.partition(" ")[2]


def count_among(servers: Collection[str], among: Sequence[str]) -> int:
    return sum(one in servers for one in among)
