"""Cases of a parametrized test that only `./dev soak` runs."""

from collections.abc import Iterable

import pytest

from protocols import catalogue

SAMPLE = (
    *("raft", "paxos", "pbft", "nakamoto", "two-phase-commit"),
    *("byzantine-generals", "two-generals", "dynamo", "lease", "payments"),
)
"""Protocols of different families. They include all that tests open in the published folder."""


def in_soak(*values: object) -> list[object]:
    """`["light", *in_soak("dark")]`, for a test with one parameter."""
    return [pytest.param(value, marks=pytest.mark.soak) for value in values]


def in_long_soak(*values: object) -> list[object]:
    """`["light", *in_long_soak("dark")]`, for a test with one parameter."""
    marks = [pytest.mark.soak, pytest.mark.long_soak]
    return [pytest.param(value, marks=marks) for value in values]


def sampled(cases: Iterable[str | tuple]) -> list[object]:
    """For the parameter `slug`, or parameters that begin with it: only the soak and `--protocol`
    run the library's protocols outside SAMPLE.
    """
    later, others = pytest.mark.soak_or_protocol, set(catalogue()).difference(SAMPLE)
    rows = ((case,) if isinstance(case, str) else case for case in cases)
    return [pytest.param(*row, marks=later if row[0] in others else ()) for row in rows]


each_protocol = pytest.mark.parametrize("slug", catalogue())
sampled_protocols = pytest.mark.parametrize("slug", sampled(catalogue()))
