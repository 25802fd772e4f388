"""The runs of the presets. All tests of a process share them, so none may change one."""

from functools import cache
from unittest.mock import patch

import protocols
from protocols import Run
from protocols.story.readers import annotations

CHECKPOINT_EVENTS = 32
"""Tests ask for the views at many ticks and branch often. Each time, the kernel reads all events
since its last checkpoint again."""


def annotated(run: Run) -> Run:
    """The run, after all that stands beside its events has been computed."""
    with patch.object(annotations, "CHECKPOINT_EVENTS", CHECKPOINT_EVENTS):
        if run.events:
            run.beside(len(run.events) - 1)
    return run


@cache
def preset_run(slug: str, name: str) -> Run:
    return Run(protocols.preset(slug, name)).finish()


def annotated_presets(slug: str) -> list[Run]:
    return [annotated(preset_run(slug, one.name)) for one in protocols.get(slug).presets]
