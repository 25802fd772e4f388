"""The notice in each export of a run that a limit has cut short."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from protocols.kernel.common.limits import events_max
from protocols.pictures.content.beginning import named_tick
from protocols.pictures.options import PictureOptions
from protocols.pictures.themes import Theme
from protocols.run import Run
from protocols.story.report.cut import cut_sentence
from protocols.views.graphics.shapes import Box, Shape, Text
from protocols.views.graphics.text_width import wrap

LOOK_AHEAD_EVENTS_MAX: Final = 2 * events_max
STEP_EVENTS: Final = 500
MARGIN_PX: Final = 12
LINE_HEIGHT_EM: Final = 1.3


def look_ahead(run: Run, options: PictureOptions) -> Iterator[int]:
    """Simulates up to the last intervention, and yields the ticks on the way.

    A diagram shows only the beginning of a long run, and must still say if a fault never happens.
    """
    if options.ticks is None and options.events is None:
        last = min(max(map(named_tick, run.scenario.do), default=-1), run.scenario.until)
        while not run.done and run.world.now < last and len(run.events) < LOOK_AHEAD_EVENTS_MAX:
            run.extend(min(STEP_EVENTS, last - run.world.now))
            yield run.world.now


def cut_notice(run: Run, options: PictureOptions) -> str:
    """Empty unless the run has met a limit. Call it after the selected events have been read."""
    for _ in look_ahead(run, options):
        pass
    return cut_sentence(run.scenario, run.world)


def draw_notice(notice: str, width: int, size: int, theme: Theme) -> tuple[list[Shape], int]:
    """A band across the top of a picture, and its height."""
    lines = wrap(notice, width - 2 * MARGIN_PX, size, bold=True)
    pitch = round(size * LINE_HEIGHT_EM)
    height = len(lines) * pitch + MARGIN_PX
    band = Box(width / 2, height / 2, width - 2, height - 2, theme.washes[0], theme.warn)
    first = Text(MARGIN_PX, (MARGIN_PX + pitch) / 2, "", theme.text, True, "start", size)
    texts = (first._replace(y=first.y + row * pitch, text=line) for row, line in enumerate(lines))
    return [band, *texts], height
