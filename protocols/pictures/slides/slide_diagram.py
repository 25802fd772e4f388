"""The latest part of a run's diagram, enlarged to fill a box. Lengths are in px."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterator
from math import ceil
from typing import Final, NamedTuple

from protocols.kernel.common.event_kinds import SENDS
from protocols.pictures.content.story import Story
from protocols.pictures.content.timeline import Timeline, read_timeline
from protocols.pictures.diagram.arrow_styles import arrow_styles
from protocols.pictures.diagram.drawing import draw_diagram
from protocols.pictures.diagram.layout import (
    AXIS_PX,
    NOTE_LINE_PX,
    NOTE_PX,
    NUMBER_PX,
    Lanes,
    Layout,
    band_titles_width,
    lanes_with_gap,
    place_events,
)
from protocols.pictures.diagram.legend import draw_legend, unexplained
from protocols.pictures.diagram.lifeline_shapes import (
    TITLE_PX,
    draw_backdrop,
    draw_twin_heads,
    final_state,
)
from protocols.pictures.diagram.story_shapes import draw_margin
from protocols.pictures.themes import Theme
from protocols.pictures.view_picture import moved
from protocols.run import Run
from protocols.views.graphics.shapes import Shape, Text
from protocols.views.graphics.text_width import text_width, wrap

SCALE_MAX: Final = 1.5
SCALE_PREFERRED_MIN: Final = 1.25  # only very many nodes get less
SCALE_COMPACT: Final = 1.1  # the smallest texts then have 12 px
GAP_ENOUGH: Final = 112  # between lifelines, before scaling
GAP_MIN: Final = 46
BAND_TITLES: Final = 88
ARROWS_MAX: Final = 160
EVENTS_MAX: Final = 600
STRETCH_MAX: Final = 60  # of a tick, if the run is short
TITLE_Y: Final = 15
LEGEND_HEIGHT: Final = 28
UNLIMITED_HEIGHT: Final = 1_000_000


class Part(NamedTuple):
    """Some events, laid out before scaling. `spare` is the height left, and may be negative."""

    timeline: Timeline
    layout: Layout
    scale: float
    spare: float
    is_compact: bool


def draw_latest(
    run: Run, selected: range, story: Story, size: tuple[int, int], theme: Theme
) -> tuple[list[Shape], range]:
    """As many of the last selected ticks as fit a box of that size at the origin, and their events.

    The diagram is compact if only then it reaches back to what the sender writes about.
    """
    part = _fitting(run, selected, story, size, theme)
    told = _told_by_sender(run, selected, story)
    if told and told.start < part.timeline.shown.start:
        compact = _fitting(run, told, story, size, theme, is_compact=True)
        part = compact if compact.timeline.shown == told else part
    timeline, layout, scale, spare, is_compact = part
    lanes, height = layout.lanes, size[1] / scale
    steps = max(len(layout.ticks) - 1 + len(layout.folds) / 2, 1)
    stretch = min(max(spare, 0) / steps, STRETCH_MAX)
    layout = place_events(timeline, lanes, layout.top, stretch, is_compact=is_compact)
    styles = arrow_styles(timeline, theme)
    indent, y = _indent(timeline), height - LEGEND_HEIGHT + 12
    diagram = draw_diagram(timeline, layout, styles, theme)
    entries = unexplained(timeline, styles, diagram, theme)
    legend = draw_legend(entries, lanes.width - indent, y, theme, one_row=True)
    shapes = [
        *draw_backdrop(timeline, layout, theme),
        *_heads(timeline, lanes, theme),
        *diagram,
        *draw_margin(layout, indent + NUMBER_PX / 2 + 4, theme),
    ]
    return [*moved(shapes, -indent * scale, 0, scale), *moved(legend, 0, 0, scale)], timeline.shown


def needed_height(run: Run, selected: range, story: Story, width: int, theme: Theme) -> int:
    """The height of a box in which `draw_latest` draws all that its limits on events allow."""
    part = _fitting(run, selected, story, (width, UNLIMITED_HEIGHT), theme)
    return ceil(UNLIMITED_HEIGHT - part.spare * part.scale) + 1


def _told_by_sender(run: Run, selected: range, story: Story) -> range:
    """The events from the tick of the first note. A title alone is about the whole story."""
    noted = [one for one in story.moments if one.note]
    if not (noted or story.title):
        return range(0)
    tick = min((one.tick for one in noted or story.moments), default=0)
    start = bisect_left(run.events, tick, key=lambda event: event.at)
    return range(max(start, selected.start), selected.stop)


def _fitting(
    run: Run,
    selected: range,
    story: Story,
    size: tuple[int, int],
    theme: Theme,
    *,
    is_compact: bool = False,
) -> Part:
    """The longest end of these events that fits. It begins with a tick, unless none fits whole."""
    drawn = story.unfolded(selected)
    sends = [number for number in drawn[-EVENTS_MAX:] if run.events[number].kind in SENDS]
    excess = *drawn[-EVENTS_MAX - 1 : -EVENTS_MAX], *sends[-ARROWS_MAX - 1 : -ARROWS_MAX]
    earliest = max([selected.start, *excess])
    start = _tick_from(run, earliest, selected) if earliest > selected.start else earliest
    while True:
        timeline = read_timeline(run, range(start, selected.stop), story)
        timeline.initial.clear()  # the heads and the legend name the bars
        part = _laid_out(timeline, size, theme, is_compact=is_compact)
        shown, layout = part.timeline.shown, part.layout
        if part.spare >= 0 or len(shown) <= 1:
            return part
        cut = layout.top - part.spare
        low_enough = (n for n in shown[1:] if layout.y.get(n, 0) >= cut)
        start = _tick_from(run, next(low_enough, shown[-1]), selected)


def _tick_from(run: Run, number: int, selected: range) -> int:
    """The first event of a tick from `number` on; `number` itself if it is in the last tick."""
    after = bisect_left(run.events, run.events[number - 1].at + 1, key=lambda event: event.at)
    return after if after < selected.stop else number


def _laid_out(
    timeline: Timeline, size: tuple[int, int], theme: Theme, *, is_compact: bool = False
) -> Part:
    count = len(timeline.lifelines)
    titles, indent = band_titles_width(timeline, BAND_TITLES), _indent(timeline)

    def scale_for(gap: int) -> float:
        return size[0] / (lanes_with_gap(timeline, gap, titles).width - indent)

    scale = min(max(scale_for(GAP_ENOUGH), SCALE_PREFERRED_MIN), SCALE_MAX)
    scale = SCALE_COMPACT if is_compact else scale
    gaps = range(size[0] // count, GAP_MIN, -1)
    gap = next((one for one in gaps if scale_for(one) >= scale), GAP_MIN)
    scale = min(scale, scale_for(gap))
    lanes = lanes_with_gap(timeline, gap, titles)
    top = max(one.y for one in _heads(timeline, lanes, theme)) + 12
    layout = place_events(timeline, lanes, top, is_compact=is_compact)
    return Part(
        timeline, layout, scale, size[1] / scale - LEGEND_HEIGHT - layout.bottom, is_compact
    )


def _indent(timeline: Timeline) -> float:
    """The part of the axis that the numbers of its ticks and moments do not need."""
    last = timeline.run.events[max(timeline.shown.stop - 1, 0)].at
    has_moments = any(moment.seq in timeline.shown for moment in timeline.story.numbered)
    return max(AXIS_PX - 22 - text_width(str(last), NOTE_PX) - has_moments * (NUMBER_PX + 2), 0)


def _heads(timeline: Timeline, lanes: Lanes, theme: Theme) -> list[Shape]:
    titles = list(_titles(timeline, lanes, theme))
    return [*titles, *draw_twin_heads(titles, lanes, theme)]


def _titles(timeline: Timeline, lanes: Lanes, theme: Theme) -> Iterator[Text]:
    """Each node's title and its present status. Close lifelines get “L3” for “Lieutenant 3”."""
    for node, place in timeline.lifelines.items():
        title, room = place.seat.title, lanes.room(node) - 4
        if _widest_word(title, NOTE_PX, bold=True) > room:
            title = re.sub(r"^(\w)\D+ (\w{1,2}\N{PRIME}?)$", r"\1\2", title)
        size = TITLE_PX if text_width(title, TITLE_PX, bold=True) <= room else NOTE_PX
        status, colour, _ = final_state(timeline, node, theme)
        parts = [status] if text_width(status, NOTE_PX) <= room - 6 else status.split(", ", 1)
        lines = [line for part in parts for line in wrap(part, room, NOTE_PX)]
        if len(lines) > 2:
            lines = wrap(parts[0], room, NOTE_PX, lines_max=3)
        y: float = TITLE_Y
        for line in wrap(title, room, size, bold=True, lines_max=2):
            yield Text(lanes.x[node], y, line, theme.text, True, size=size)
            y += NOTE_LINE_PX + 1
        for line in lines if _widest_word(parts[0], NOTE_PX, bold=False) <= room else ():
            yield Text(lanes.x[node], y, line, colour, size=NOTE_PX)
            y += NOTE_LINE_PX - 1


def _widest_word(text: str, size: float, *, bold: bool) -> float:
    return max((text_width(word, size, bold) for word in text.split()), default=0)
