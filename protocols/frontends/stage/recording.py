"""Records a run as data, from which a page without a server answers `open` and `extend` itself.

>>> from protocols import parse
>>> recording = record(parse("raft/?live=1&until=20"), until=50)
>>> [end["until"] for end in recording["ends"]]
[20, 40, 60]
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from typing import Any, Final, NotRequired, TypedDict

from protocols.frontends.stage.note_steps import step_json
from protocols.frontends.stage.revisions import Revisions
from protocols.frontends.stage.rolling_run import RollingRun
from protocols.frontends.stage.stream import StartedRun
from protocols.kernel.scenario.link_notes import Declared
from protocols.kernel.scenario.scenario import Scenario
from protocols.run import Run, note_steps

EXTENSION_TICKS: Final = 20
"""by which the page extends a live run at normal speed"""
FRAME_EVENTS: Final = 1_000


class End(TypedDict):
    """Marks where the run may stop: after `count` events. `until` is 0 unless the run is live."""

    until: int
    count: int
    digest: str
    report: dict[str, Any]


class Recording(TypedDict):
    """Holds header, events and account as /ws/ sends them. Only a live run has several `ends`.

    `noted` has the `notes` of a command `steps`, and the `steps` that answer it.
    """

    header: dict[str, Any]
    events: list[dict[str, Any]]
    account: list[dict[str, Any]]
    ends: list[End]
    noted: NotRequired[dict[str, Any]]


class _WholeRun(RollingRun):
    def forget(self, received: int) -> None:
        """Forgets nothing, or short versions and steps would simulate their events again."""


def run_to_record(scenario: Scenario) -> Run:
    """Makes a run for `record`. Afterwards, a picture can use its events and annotations."""
    return _WholeRun(scenario) if scenario.live else Run(scenario)


def record(
    scenario: Scenario,
    until: int = 0,
    progress: Callable[[int, int], None] | None = None,
    notes: Mapping[str, Declared] | None = None,
    run: Run | None = None,
) -> Recording:
    """Simulates and records a run. Extends a live one as the page would, at least to tick `until`.

    `progress` gets the tick of each frame, and the last tick. `run` is from `run_to_record`.
    Raises Refused if a live run cannot be that long, and whatever the protocol raises.
    """
    started = StartedRun(run or run_to_record(scenario), 0)
    revisions = Revisions(start_first=lambda *_: started)
    revisions.open(scenario)
    recording = Recording(header={}, events=[], account=[], ends=[])
    report: dict[str, Any] = {}
    while stream := revisions.stream:
        frame = stream.turn(FRAME_EVENTS)
        revisions.advanced(stream)
        if frame is None:
            continue
        recording["account"] += frame.account["changes"] if frame.account else []
        recording["header"] = frame.header or recording["header"]
        recording["events"] += [json.loads(one) for one in frame.events if isinstance(one, bytes)]
        if progress and recording["events"]:
            progress(recording["events"][-1]["at"], max(scenario.until, until))
        report = frame.report or report
        if not frame.done or frame.explaining:
            continue
        reached, count = frame.until or 0, len(recording["events"])
        recording["ends"].append(
            End(until=reached, count=count, digest=frame.digest, report=report)
        )
        if notes and stream.run and "noted" not in recording:
            recording["noted"] = {
                "notes": [{"key": key, **one._asdict()} for key, one in notes.items()],
                "steps": [step_json(step) for step in note_steps(stream.run, notes)],
            }
        if scenario.live and reached < until and report["end"]["reason"] == "horizon":
            revisions.extend(reached + EXTENSION_TICKS)
    return recording
