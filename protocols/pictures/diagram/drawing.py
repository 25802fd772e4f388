"""Puts a picture together: headline, diagram, remarks, legend and footer."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from math import ceil
from typing import Final

from protocols.kernel.common.event_kinds import SENDS
from protocols.kernel.common.wording import quantity
from protocols.pictures.content.beginning import DRAWN_EVENTS_MAX, first_part
from protocols.pictures.content.event_labels import caption_of
from protocols.pictures.content.proofs import read_guilt
from protocols.pictures.content.selection import (
    caption,
    headline,
    is_violation,
    selected_events,
    selected_ticks,
    tick_range,
    wanted_ticks,
)
from protocols.pictures.content.story import Story, read_story
from protocols.pictures.content.timeline import ARROWS_MAX, Timeline, read_timeline
from protocols.pictures.diagram import lifeline_shapes, story_shapes
from protocols.pictures.diagram.arrow_shapes import draw_arrows, draw_labels, route
from protocols.pictures.diagram.arrow_styles import ArrowStyle, arrow_styles
from protocols.pictures.diagram.label_space import LabelSpace
from protocols.pictures.diagram.layout import (
    MARGIN_PX,
    NUMBER_PX,
    Layout,
    place_events,
    place_lanes,
)
from protocols.pictures.diagram.legend import draw_legend, unexplained
from protocols.pictures.options import PictureOptions, site_name
from protocols.pictures.text_direction import directed
from protocols.pictures.themes import THEMES, Theme
from protocols.run import Run
from protocols.views.graphics.shapes import TEXT_PX, Box, Line, Shape, Text
from protocols.views.graphics.text_width import shorten, wrap

DIAGRAM_HEIGHT_MAX_PX: Final = 6_000
TITLE_PX: Final = 21
HEADLINE_PX: Final = 17
LIST_PX: Final = 13
LINE_HEIGHT_EM: Final = 1.35


@dataclass(frozen=True, slots=True)
class Drawing:
    """The shapes of a picture, grouped by when an animation shows them.

    `fixed` is always there. `diagram` appears from `layout.top` to `layout.bottom`. At the end,
    `result` replaces `opening`.
    """

    title: str
    description: str
    shown: range
    layout: Layout
    height: int
    fixed: list[Shape]
    diagram: list[Shape]
    opening: list[Shape]
    result: list[Shape]


def draw(run: Run, options: PictureOptions) -> Drawing:
    """Draws the selected events, or as many of the first ones as the limits allow.

    The headline and the list are about what is drawn. A remark tells how the rest ends, unless
    that end is far away.
    """
    part = first_part(run, options)
    last = (selected_ticks if part is options else wanted_ticks)(run, options)[1]
    drawing = _draw(run, part, last)  # only the layout shows how much fits
    if part is options and drawing.shown.stop >= selected_events(run, options).stop:
        return drawing
    ending = _ending(run, options, drawing.shown.stop, last) if part is options else ""
    return _draw(run, replace(options, events=drawing.shown.stop), last, ending, is_cut=True)


def _ending(run: Run, options: PictureOptions, drawn: int, last: int) -> str:
    """The story after the first `drawn` events, and the situation at the tick `last`."""
    later = [one.words for one in read_story(run, options).moments if one.seq >= drawn]
    end = f"At tick {last}: {headline(run, options).text}"
    return " ".join(["The run goes on.", *later, end])


def _draw(
    run: Run, options: PictureOptions, last: int, ending: str = "", *, is_cut: bool = False
) -> Drawing:
    """`last` is the last tick that was asked for. `is_cut`: the options select less than that."""
    theme, protocol = THEMES[options.theme], run.scenario.protocol
    situation = caption(run, options)
    story = read_story(run, options)
    selected = story.narrowed(selected_events(run, options))
    timeline = read_timeline(run, _within_limits(run, selected, story), story)
    lanes = place_lanes(timeline)
    room = lanes.width - 2 * MARGIN_PX

    title = Text(MARGIN_PX, 30, story.title, theme.text, True, "start", TITLE_PX)
    fixed: list[Shape] = [*directed(_paragraph(title, room), story.title, room)]
    heading = title._replace(y=_lowest(fixed) + 28, text=situation.text, size=HEADLINE_PX)
    opening = heading._replace(text=shorten(protocol.title, room, HEADLINE_PX, bold=True))
    result: list[Shape] = [*_paragraph(heading._replace(fill=situation.colour(theme)), room)]
    y = _lowest(result)
    if story.excerpt:
        y += 24
        fixed.append(Text(MARGIN_PX, y, story.excerpt.title, theme.muted, True, "start", LIST_PX))
    fixed += lifeline_shapes.draw_titles(timeline, lanes, y + 36, theme)

    layout = place_events(timeline, lanes, _lowest(fixed) + 14)
    too_low = [n for n in timeline.shown if layout.y.get(n, 0) > DIAGRAM_HEIGHT_MAX_PX]
    if too_low:
        timeline = read_timeline(run, _ending_before(run, timeline.shown, too_low[0]), story)
        layout = place_events(timeline, lanes, layout.top)
    backdrop = list(lifeline_shapes.draw_backdrop(timeline, layout, theme))
    styles = arrow_styles(timeline, theme)
    result += lifeline_shapes.draw_final_states(timeline, layout, theme)

    y = max(layout.bottom, _lowest(result)) + 6
    diagram = draw_diagram(timeline, layout, styles, theme)
    fixed += draw_legend(unexplained(timeline, styles, diagram, theme), lanes.width, y + 22, theme)
    y = max(y, _lowest(fixed)) + 4
    moments = story.moments
    if story.account_title and not story.title:
        result += _paragraph(
            heading._replace(y=y + 30, text=story.account_title, size=LIST_PX + 2), room
        )
        y = _lowest(result)
    result += story_shapes.draw_list(moments, (MARGIN_PX, y + 12), room, LIST_PX, theme)
    y = max(y, _lowest(result) + 4)
    stop = selected_events(run, options).stop
    guilt = read_guilt(run, stop)
    remarks = [
        *_violations(run, options, situation.sentence),
        *guilt.sentences,
        *_omissions(timeline, last, is_cut=is_cut or timeline.shown.stop < stop),
        *filter(None, [ending]),
    ]
    if mutation := protocol.mutations.get(protocol.mutation):
        remarks.insert(0, f"{mutation.plate()}.")
    for remark in remarks:
        result += _paragraph(Text(MARGIN_PX, y + 21, remark, theme.text, anchor="start"), room)
        y = _lowest(result)
    fixed += _footer(run, options, lanes.width, y + 18)
    return Drawing(
        title=story.title or situation.text,
        description=" ".join([_summary(timeline), *(one.words for one in moments), *remarks]),
        shown=timeline.shown,
        layout=layout,
        height=ceil(_lowest(fixed) + 18),
        fixed=[*backdrop, *fixed],
        diagram=[
            *diagram,
            *story_shapes.draw_margin(layout, MARGIN_PX + NUMBER_PX / 2 - 8, theme),
        ],
        opening=[opening],
        result=result,
    )


def _within_limits(run: Run, selected: range, story: Story) -> range:
    drawn = story.unfolded(selected)
    sends = [number for number in drawn[:DRAWN_EVENTS_MAX] if run.events[number].kind in SENDS]
    excess = sends[ARROWS_MAX:] or drawn[DRAWN_EVENTS_MAX:]
    return _ending_before(run, selected, excess[0]) if excess else selected


def _ending_before(run: Run, selected: range, number: int) -> range:
    """Ends with a whole tick, unless the event is in the first one."""
    boundary = bisect_left(run.events, run.events[number].at, key=lambda event: event.at)
    return range(selected.start, boundary if boundary > selected.start else number)


def draw_diagram(
    timeline: Timeline, layout: Layout, styles: list[ArrowStyle], theme: Theme
) -> list[Shape]:
    """The axis and all that lies on the bands and the lifelines."""
    bars = list(lifeline_shapes.draw_periods(timeline, layout, theme))
    texts = [
        *story_shapes.draw_fold_titles(layout, theme),
        *lifeline_shapes.draw_band_titles(layout, theme),
        *lifeline_shapes.draw_captions(timeline, layout, theme),
        *lifeline_shapes.draw_notes(layout, theme),
    ]
    space = LabelSpace(layout)
    lifelines = [Line(x, layout.top, x, layout.bottom, "") for x in layout.lanes.x.values()]
    for shape in (*lifelines, *bars, *texts):
        if isinstance(shape, Box):
            space.reserve(shape)
        elif isinstance(shape, Line):
            space.add_line(shape)
    routes = [route(*pair, timeline, layout) for pair in zip(timeline.drawn, styles, strict=True)]
    arrows = draw_arrows(routes, space, theme)
    in_margin = (one for labels in timeline.margin.values() for one in labels)
    unlabelled = {arrow.sent: "" for one in in_margin for arrow in one.arrows}
    labels = draw_labels(routes, timeline.shared | unlabelled, space, theme)
    folds = story_shapes.draw_folds(layout, theme)
    return [*lifeline_shapes.draw_axis(layout, theme), *folds, *bars, *arrows, *texts, *labels]


def _violations(run: Run, options: PictureOptions, title: str) -> Iterator[str]:
    """For each property violated so far: what it requires, and what the headline does not say."""
    protocol = run.scenario.protocol
    sentences = {one.name: one.sentence for one in protocol.properties}
    for event in run.events[: selected_events(run, options).stop]:
        if is_violation(run, event):
            more = dict(event.more)
            reason = "" if title.endswith(more["reason"]) else f" {more['reason']}"
            required = f"It requires: “{sentences[more['property']]}.”"
            yield f"{caption_of(protocol, event)}, at tick {event.at}.{reason} {required}"


def _omissions(timeline: Timeline, last: int, *, is_cut: bool) -> Iterator[str]:
    run, shown = timeline.run, timeline.shown
    if earlier := sum(arrow.sent < shown.start for arrow in timeline.arrows):
        yield "Arrows that begin at the top edge were sent earlier."
    if timeline.omitted:
        yield f"Only {earlier} of these {earlier + timeline.omitted} messages are drawn."
    if not is_cut:
        return
    first = run.events[shown.stop].at
    if not shown or run.events[shown.stop - 1].at == first:
        yield f"Tick {first} has too many events for one picture. Only its beginning is drawn."
        first += 1
    if first <= last:
        yield (
            f"The run is too long for one picture. Not drawn: {tick_range(first, last)}. For the "
            f"next part, add ticks={first}-{last} to the picture's address or use "
            f"--ticks {first}-{last}."
        )


def _summary(timeline: Timeline) -> str:
    protocol = timeline.run.scenario.protocol
    nodes = ", ".join(place.seat.title for place in timeline.lifelines.values())
    messages = quantity(sum(arrow.fate != "withheld" for arrow in timeline.arrows), "message")
    summary = f"{protocol.title}: a sequence diagram with {messages}. Nodes: {nodes}."
    return f"{summary} {excerpt.title}." if (excerpt := timeline.story.excerpt) else summary


def _footer(run: Run, options: PictureOptions, width: int, y: float) -> Iterator[Shape]:
    theme, name = THEMES[options.theme], run.scenario.protocol.title
    if len(selected_events(run, options)) < len(run.events):
        name += f", {tick_range(*selected_ticks(run, options))}"
    site = site_name(options)
    yield Line(0, y, width, y, theme.line, 1)
    for x, text, anchor in ((MARGIN_PX, name, "start"), (width - MARGIN_PX, site, "end")):
        fitting = shorten(text, width / 2 - MARGIN_PX - 4, TEXT_PX)
        yield Text(x, y + 17, fitting, theme.muted, anchor=anchor)


def _paragraph(text: Text, width: float) -> list[Text]:
    lines = wrap(text.text, width, text.size, text.bold)
    step = round(text.size * LINE_HEIGHT_EM)
    return [text._replace(y=text.y + row * step, text=line) for row, line in enumerate(lines)]


def _lowest(shapes: Iterable[Shape]) -> float:
    return max((shape.y for shape in shapes), default=0)
