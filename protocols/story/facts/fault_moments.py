"""The faults and repairs of a run where they take effect, under the keys that notes in links use.

Events do not show all of them. A delayed message, for example, is sent like any other.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Final, NamedTuple, TypeGuard

from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.world_state import Onset
from protocols.story.facts.faults import is_repair, settings, stops_lying

OF_NODES: Final = (do.Crash, do.PowerLoss, do.Recover, do.Wipe, do.Traitor, do.Twin)
OF_MESSAGES: Final = (do.Drop, do.Delay, do.Deliver, do.Copy)


class FaultMoment(NamedTuple):
    """Alike faults or repairs of one tick, or else the `setting` with that key."""

    seq: int
    tick: int
    parts: Sequence[do.Intervention] = ()
    setting: str = ""
    is_repair: bool = False
    key: str = ""


def fault_moments(scenario: Scenario, effective: Mapping[str, Onset]) -> Iterator[FaultMoment]:
    """In the order of their events."""
    groups: dict[tuple[int, object, bool], list[do.Intervention]] = {}
    for one in scenario.do:
        if not isinstance(one, do.Request) and (onset := effective.get(str(one))):
            likeness = str(one) if changes_sides(one, scenario) else _likeness(one)
            repairs = (is_repair(one) and type(one) is not do.Wipe) or stops_lying(one, scenario.do)
            groups.setdefault((onset.tick, likeness, repairs), []).append(one)
    found = [FaultMoment(0, 0, setting=one.key) for one in settings(scenario)]
    for (*_, repairs), parts in groups.items():
        found.append(FaultMoment(*min(effective[str(one)] for one in parts), parts, "", repairs))
    counts = Counter[int]()
    for moment in sorted(found, key=lambda one: one[:2]):
        counts[moment.tick] += 1
        number = counts[moment.tick]
        yield moment._replace(key=f"{moment.tick}f{number if number > 1 else ''}")


def _likeness(one: do.Intervention) -> object:
    match one:
        case do.Crash(after=after) | do.PowerLoss(after=after) if after:
            return str(one)
        case do.Say(message, fields):
            return message.partition("~")[0], fields
        case do.Pause(until=until):
            return until
        case _:
            return type(one) if type(one) in OF_NODES + OF_MESSAGES else str(one)


def changes_sides(one: do.Intervention, scenario: Scenario) -> TypeGuard[do.Twin]:
    """Whether its node is a twin already."""
    twins = (other for other in scenario.do if isinstance(other, do.Twin))
    return isinstance(one, do.Twin) and any(o.node == one.node and o.at < one.at for o in twins)
