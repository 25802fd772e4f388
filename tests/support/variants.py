"""The cases of a parametrized test that only repeat it, and so wait for `./dev soak --long`."""

from collections.abc import Iterable
from pathlib import Path

import pytest

PACKAGES = Path(__file__).parents[2].glob("protocols/library/[!_]*/__init__.py")
SLUGS = tuple(sorted(path.parent.name.replace("_", "-") for path in PACKAGES))
"""from the folders, because `protocols.catalogue()` loads every protocol"""
SAMPLE = ("raft", "two-phase-commit", "byzantine-generals")
"""Protocols with timers, with disks, and with rounds and traitors."""


def in_long_soak(*values: object) -> list[object]:
    """`["light", *in_long_soak("dark")]`, for a test with one parameter."""
    return [pytest.param(value, marks=pytest.mark.long_soak) for value in values]


def sampled(cases: Iterable[str | tuple], sample: Iterable[str] = SAMPLE) -> list[object]:
    """For the parameter `slug`, or parameters that begin with it. A protocol of the library that
    is not in the sample runs in the long soak, with `--protocol`, and after a change of its own.

    If the cases have no protocol of the sample, their first one takes its place.
    """
    rows = [(case,) if isinstance(case, str) else case for case in cases]
    slugs = [row[0] for row in rows if row[0] in SLUGS]
    others = {*slugs} - ({*slugs} & {*sample} or {slugs[0]})
    return [
        pytest.param(*row, marks=pytest.mark.long_soak(unless_working_on=row[0]))
        if row[0] in others
        else pytest.param(*row)
        for row in rows
    ]


each_protocol = pytest.mark.parametrize("slug", SLUGS)
sampled_protocols = pytest.mark.parametrize("slug", sampled(SLUGS))
