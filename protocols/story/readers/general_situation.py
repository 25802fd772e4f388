"""The situation of a protocol that states none: from its properties and what its nodes wait for."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from protocols.kernel.authoring.network_view import NetworkView
from protocols.kernel.authoring.property import Nature, Property, View
from protocols.kernel.authoring.situation import Problem, WayOut
from protocols.kernel.common.wording import capitalised, names_or_count, quantity
from protocols.story.readers.network_views import Moments
from protocols.story.readers.repair_trial import trial_of

SINGLE_RESTARTS_MAX: Final = 3
"""nodes for which a trial shows whether their restart alone helps"""


class Verdict(NamedTuple):
    """What trials have found. `question` has everything that makes new trials necessary."""

    question: tuple[object, ...] = ()
    is_blocked: bool = False
    way_out: WayOut | None = None


def general_situation(
    moments: Moments, view: NetworkView, disturbances: int, known: Verdict
) -> tuple[str | Problem, Verdict]:
    """`disturbances` counts what has happened to the run from outside since its first fault.

    Raises whatever the author's properties and `result_of` raise.
    """
    protocol, missing = moments.past.machine.protocol, dict(unreached(moments, view))
    waits = next(waiting(moments, view), "")
    if not missing:
        return _all_is_well(moments, view, waits), Verdict()
    what = waits or capitalised(next(iter(missing.values())))
    in_force = view.down or view.partitioned
    can_be_tried = view.idle or (in_force and not (view.paused or protocol.rounds()))
    if not disturbances or not can_be_tried:
        return what, Verdict()
    question = (disturbances, view.idle, *missing)
    verdict = known if known.question == question else Verdict(question, *_tried(moments, view))
    # A trial has other delays and coins than the run, so only idle nodes are stuck for certain.
    if not verdict.is_blocked or not (verdict.way_out or view.idle):
        return what, verdict
    return Problem("Waiting" if verdict.way_out else "Stuck", what, verdict.way_out), verdict


def unreached(moments: Moments, view: NetworkView) -> Iterator[tuple[str, str]]:
    """The name of each liveness property that is not reached, and what is missing."""
    protocol, twins = moments.past.machine.protocol, moments.twin_views()

    def judge(one: Property, seen: View) -> str | None:
        return one.judge(protocol, seen)

    for one in protocol.properties:
        if one.nature is Nature.LIVENESS:
            said = twins.verdict(one, judge) if twins else judge(one, view)
            if said:
                yield one.name, said


def _all_is_well(moments: Moments, view: NetworkView, waits: str) -> str:
    protocol = moments.past.machine.protocol
    if (view.idle or not waits) and (result := protocol.result_of(view)):
        return result
    count = sum(one.nature is not Nature.WITNESS for one in protocol.properties)
    if waits or not count:
        return waits or ("The nodes are idle." if view.idle else "The nodes are running.")
    conditional = (one.premise or (one.trusts and view.traitors) for one in protocol.properties)
    if any(conditional) or not view.nodes.keys() - view.down - view.traitors:
        return "No property is violated."  # some may not be judged
    if count == 1:
        title = next(one.title for one in protocol.properties if one.nature is not Nature.WITNESS)
        return f"The property “{title}” holds."
    return f"All {quantity(count, 'property', 'properties')} hold."


def waiting(moments: Moments, view: NetworkView) -> Iterator[str]:
    """A sentence for each running node that waits; first if it waits for one out of reach."""
    past = moments.past
    running = [node for node in view.nodes if node not in view.down | view.traitors]
    # Through the view, so that a change of the fields that a node's wait depends on is noticed.
    found = {node: waits for node in running if (waits := view.nodes[node].waits_for())}
    for node in sorted(found, key=lambda one: all(view.reaches(o, one) for o in found[one].of)):
        alike = [past.titles[one] for one in found if found[one].what == found[node].what]
        what = f"for {found[node].what}"
        said = f"wait {what.replace('for its ', 'for their ')}" if alike[1:] else f"waits {what}"
        yield f"{names_or_count(alike)} {said}."


def _tried(moments: Moments, view: NetworkView) -> tuple[bool, WayOut | None]:
    """Whether the run cannot go on by itself, and the smallest repair that lets it go on."""
    alone = "at rest" if view.idle else trial_of(moments, ()).outcome
    if alone == "reached":
        return False, None
    down = [one for one in view.nodes if one in view.down]
    everything = view.repair(down, heal=True) or view.repair(heal=True)
    repaired = trial_of(moments, everything.do).outcome if everything else alone
    if repaired != "reached":
        return repaired == "at rest" and alone == "at rest", None
    singles = [view.repair([one]) for one in down[:SINGLE_RESTARTS_MAX]]
    smaller = [view.repair(heal=True), *singles, view.repair(down)]
    for one in dict.fromkeys(smaller):
        if one and one != everything and trial_of(moments, one.do).outcome == "reached":
            return True, one
    return True, everything
