"""Runs of written schedules, and how a field changes in them."""

from typing import Any

from protocols import Run
from tests.support.library.opening import ran


def played(slug: str, schedule: str, query: str = "") -> Run:
    """Interventions and parameters are separated by spaces. Each intervention must take effect."""
    one = ran(slug, "&".join([*query.split(), *(f"do={each}" for each in schedule.split())]))
    assert one.report()["ineffective"] == [], one.report()["ineffective"]
    return one


def changes(one: Run, node: str, field: str) -> list[tuple[int, Any]]:
    """Each value that a field takes after tick 0, with its tick."""
    steps = ((event.at, dict(event.state)) for event in one.events if event.node == node)
    return [(at, changed[field]) for at, changed in steps if at and field in changed]
