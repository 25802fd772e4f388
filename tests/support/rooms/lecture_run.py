"""The run of a long lecture: a request each minute, and a short crash every five minutes."""

from __future__ import annotations

from bisect import bisect_right
from typing import Any, Final, NamedTuple

from protocols import Run, Scenario
from tests.support.library.hour_of_play import MINUTE_TICKS

AHEAD_TICKS: Final = 20
"""by which the teacher's page extends a live run, and so about how far that is past the playhead"""
START_TICKS: Final = 2 * AHEAD_TICKS
"""of a class that has just begun"""


class Roles(NamedTuple):
    request: str
    """empty if the protocol has none"""
    crashes_briefly: str
    crashes_last: str
    """at the teacher's fault: the node that the others miss most"""


ROLES: Final = {
    "raft": Roles("request:s5:submit:command=a", "s1", "s5"),
    "pbft": Roles("request:client:submit", "3", "0"),
    "streamlet": Roles("", "v3", "v0"),
    "token-ring": Roles("request:2:want", "resource", "2"),
}


def lecture_scenario(free_play: Scenario, minutes: int) -> Scenario:
    roles = ROLES[free_play.slug]
    scenario = free_play.extended(minutes * MINUTE_TICKS)
    for minute in range(minutes):
        tick = minute * MINUTE_TICKS
        if roles.request:
            scenario = scenario.add(f"{roles.request}@{tick + 30}")
        if minute % 5 == 2:
            scenario = scenario.add(f"crash:{roles.crashes_briefly}@{tick + 100}")
            scenario = scenario.add(f"recover:{roles.crashes_briefly}@{tick + 140}")
    return scenario


class LectureRun:
    """Gives the bodies of the teacher's `show` commands. `count`: the playhead at its end."""

    def __init__(self, free_play: Scenario, minutes: int) -> None:
        self.scenario = lecture_scenario(free_play, minutes)
        self._ticks = [event.at for event in Run(self.scenario).finish().events]
        self.count = self._playhead(self.scenario.until)
        self.opening = free_play.extended(START_TICKS).text
        tick = self.scenario.until - AHEAD_TICKS + 1
        self._fault = f"crash:{ROLES[free_play.slug].crashes_last}@{tick}"

    def up_to(self, until: int) -> dict[str, Any]:
        return _show(self.scenario._replace(until=until), self._playhead(until))

    def whole(self) -> dict[str, Any]:
        return self.up_to(self.scenario.until)

    def with_fault(self) -> dict[str, Any]:
        """The crash is the next event, and the playhead is just behind it."""
        return _show(self.scenario.add(self._fault), self.count + 1)

    def with_held_fault(self) -> dict[str, Any]:
        held = {"count": self.count + 1, "since": self.count, "changes": [self._fault]}
        return self.with_fault() | {"held": held}

    def _playhead(self, until: int) -> int:
        return bisect_right(self._ticks, until - AHEAD_TICKS)


def _show(scenario: Scenario, count: int) -> dict[str, Any]:
    return {"scenario": scenario.text, "playhead": {"count": count, "playing": False, "speed": 1}}
