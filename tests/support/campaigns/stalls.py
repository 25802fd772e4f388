"""Where an algorithm itself makes no progress after all repairs, or needs more than its disks.

Nothing here excuses a violation of safety within the tolerated faults.
"""

from collections.abc import Callable
from typing import NamedTuple

from protocols import Run
from tests.support.campaigns.checks import Finding, is_tolerated
from tests.support.campaigns.settings import free_play


class Stall(NamedTuple):
    """In the protocols `slugs`, these findings are right if `applies(run)`. Empty means all."""

    slugs: tuple[str, ...]
    names: tuple[str, ...]
    reason: str
    applies: Callable[[Run], object]


def has_lost_something(run):
    return run.world.dropped or run.world.crashed or run.world.traitors


def lacks_a_rule_of_free_play(run):
    usual, scenario = free_play(run.scenario.slug).values, run.scenario
    turned_on = [p.name for p in scenario.protocol.parameters if usual[p.name] and not p.default]
    return any(not scenario.values[name] for name in turned_on)


def was_asked(run, *names):
    return any(e.kind == "request-made" and dict(e.more)["request"] in names for e in run.events)


STALLS = [
    Stall(
        (),
        (),
        "Free play turns on retries, rejoining or catch-up. Without them, a loss is final.",
        lambda run: lacks_a_rule_of_free_play(run) and has_lost_something(run),
    ),
]

UNSAFE_AFTER_ROLLING_RESTARTS: list[Stall] = []


def reason_for(finding: Finding) -> str | None:
    """Why the finding is true of the algorithm; None if nothing explains it."""
    run, known = finding.run, STALLS
    if finding.kind in ("safety", "invariant"):
        known = [] if is_tolerated(run) else UNSAFE_AFTER_ROLLING_RESTARTS
    elif finding.name == "stopped":
        return None
    for slugs, names, reason, applies in known:
        is_named = not names or finding.name in names
        if (not slugs or run.scenario.slug in slugs) and is_named and applies(run):
            return reason
    return None
