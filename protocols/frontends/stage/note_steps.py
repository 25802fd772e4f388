"""Answers a page's request for the steps of a link's notes, a little in each turn.

>>> from protocols import Run, parse
>>> run = Run(parse("two-phase-commit/?n=3")).finish()
>>> request = StepsRequest({"asked": 1, "notes": [{"key": "2", "start": 1}]})
>>> while not request.done:
...     answer = request.turn(run)
>>> [(step["start"], step["tick"]) for step in answer["steps"]]
[(1, 2)]
"""

from __future__ import annotations

from collections.abc import Generator, Mapping
from dataclasses import asdict
from typing import Any

from protocols.kernel.scenario.link_notes import declared_of
from protocols.run import Run, note_steps_in_turns
from protocols.story.captions.steps import CaptionStep


def step_json(step: CaptionStep) -> dict[str, Any]:
    """Gives the step as the page gets it."""
    return asdict(step) | {"declared": step.declared._asdict()}


class StepsRequest:
    """Holds one command `steps`, which must have the right shape."""

    def __init__(self, command: Mapping[str, Any]) -> None:
        self.done = False
        self._asked = command["asked"]
        self._notes = {one["key"]: declared_of(one) for one in command["notes"]}
        self._work: Generator[None, None, list[CaptionStep]] | None = None

    def turn(self, run: Run) -> dict[str, Any] | None:
        """Does a part of the work, and returns the answer after the last."""
        self._work = self._work or note_steps_in_turns(run, self._notes)
        try:
            return next(self._work)
        except StopIteration as end:
            self.done = True
            return {"asked": self._asked, "steps": [step_json(step) for step in end.value]}
