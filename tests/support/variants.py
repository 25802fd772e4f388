"""Cases of a parametrized test that only `./dev soak` runs."""

from collections.abc import Iterable

import pytest


def in_soak(*values: object) -> list[object]:
    """`["light", *in_soak("dark")]`, for a test with one parameter."""
    return [pytest.param(value, marks=pytest.mark.soak) for value in values]


def with_journeys(values: Iterable[object], *journeys: object) -> list[object]:
    """`with_journeys(catalogue(), "raft")`: all values, and ./dev check runs those named."""
    journey = pytest.mark.journey
    return [pytest.param(one, marks=journey) if one in journeys else one for one in values]
