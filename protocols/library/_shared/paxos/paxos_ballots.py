"""Numbered ballots in which acceptors vote: the chosen values, and the rules for new ballots.

A vote is a ballot number and a value. The rules are those of Lamport 2001, with common
implementation mistakes.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from functools import lru_cache
from itertools import chain
from typing import Final

from protocols.kernel import Fault, Mutation

Vote = tuple[int, str]
Asked = Iterable[tuple[str, Vote]]  # who proposed which value in which ballot

MISTAKES: Final[Mapping[str, Mutation]] = {
    "ignores-accepted": Mutation(
        "A proposer ignores the accepted values that the promises report",
        "A second value can then be chosen after the first one.",
        ("agreement", "chosen_stays"),
    ),
    "adopts-lowest": Mutation(
        "A proposer adopts the accepted value of the lowest ballot",
        "A second value can then be chosen, but only after three ballots or more.",
        ("agreement", "chosen_stays"),
    ),
    "skips-promise": Mutation(
        "An acceptor accepts values in ballots that it promised to ignore",
        "A late Accept message of an old ballot can then get a second value chosen.",
        ("agreement", "chosen_stays"),
    ),
    "forgets-promise": Mutation(
        "An acceptor does not save its promise to disk",
        "After a restart, the acceptor accepts values in ballots that it promised to ignore.",
        ("agreement", "chosen_stays"),
    ),
    "half-is-enough": Mutation(
        "Half of the acceptors count as a majority",
        "With 4 acceptors, two pairs of acceptors can choose two different values.",
        ("agreement",),
    ),
    "reuses-ballots": Mutation(
        "A proposer forgets its ballot numbers when it crashes",
        "The proposer can then propose two different values in one ballot.",
        ("one_value_a_ballot", "agreement"),
        "proposers=1&do=request:p1:propose:value=x@0&do=request:p1:propose:value=y@0",
        (Fault.CRASH, Fault.RECOVER, Fault.DUPLICATE),
    ),
}


def next_ballot(own: int, proposers: int, latest: int) -> int:
    """The lowest ballot number above `latest` that belongs to proposer `own`, counted from 0.

    Of two proposers, proposer 0 uses 1, 3, 5 … and proposer 1 uses 2, 4, 6 …: no number is shared.
    """
    return latest + 1 + (own - latest) % proposers


def reported_vote(votes: Iterable[Vote | None], *, lowest: bool = False) -> Vote | None:
    """The vote of the highest ballot among those that promises report; None if there is none.

    `lowest` is a deliberate bug: it returns the vote of the lowest ballot.
    """
    found = sorted(vote for vote in votes if vote)
    return found[0 if lowest else -1] if found else None


def chosen_votes(votes: Iterable[Iterable[Vote]], majority: int) -> list[Vote]:
    """The votes that a majority has cast; `votes` holds all votes of each acceptor."""
    return list(_chosen(tuple(map(tuple, votes)), majority))


@lru_cache(256)  # each property, the situation and the view ask about the same votes
def _chosen(votes: tuple[tuple[Vote, ...], ...], majority: int) -> list[Vote]:
    count = Counter(chain.from_iterable(votes))
    return sorted([vote for vote, voters in count.items() if voters >= majority])


def replaced_choice(decided: Iterable[Vote], asked: Asked) -> tuple[Vote, str, Vote] | None:
    """A chosen vote, and who proposed another value in a later ballot, if anyone did."""
    every, earliest = list(asked), dict[str, int]()
    for ballot, value in decided:
        if value in earliest and earliest[value] <= ballot:  # so this choice has no rival either
            continue
        earliest[value] = ballot
        for who, (later, other) in every:
            if later > ballot and other != value:
                return (ballot, value), who, (later, other)
    return None


def ballot_with_two_values(asked: Asked) -> tuple[int, str, str] | None:
    """A ballot in which two values were proposed, and the two values, if there is one."""
    first: dict[int, str] = {}
    for _, (ballot, value) in asked:
        if first.setdefault(ballot, value) != value:
            return ballot, first[ballot], value
    return None
