"""The storyboard of a drawn diagram: the text of each step, beside its events and messages."""

from __future__ import annotations

from math import ceil
from typing import Final

from protocols.exams.diagram.shapes import Figure, FigureMessage
from protocols.kernel.common.errors import Malformed
from protocols.pictures.drawn.drawn_shapes import draw_events, draw_lifelines, grid_of
from protocols.pictures.options import PictureOptions, sender_notes, site_name
from protocols.pictures.svg_document import svg_document
from protocols.pictures.text_direction import directed
from protocols.pictures.themes import THEMES, Theme
from protocols.pictures.view_picture import moved
from protocols.run import Run, note_steps
from protocols.story.captions.steps import CaptionStep
from protocols.views.graphics.shapes import Line, Shape, Text
from protocols.views.graphics.text_width import wrap

WIDTH: Final = 1280
MARGIN: Final = 32
TEXT_WIDTH: Final = 360
TEXT_SIZE: Final = 18
TEXT_LINE: Final = 25
LINES_MAX: Final = 60
DIAGRAM_LEFT: Final = 2 * MARGIN + TEXT_WIDTH


def drawn_storyboard(run: Run, figure: Figure, options: PictureOptions) -> str:
    """Raises Malformed if the link has no steps."""
    sent, theme = sender_notes(options), THEMES[options.theme]
    if not sent.notes:
        hint = "Add a step, or choose the diagram or the slide."
        raise Malformed("A drawn diagram without steps has no storyboard.", hint)
    title, room = sent.title or run.scenario.protocol.title, WIDTH - MARGIN - DIAGRAM_LEFT
    heading = [
        Text(MARGIN, 40 + 32 * row, line, theme.text, True, "start", 26)
        for row, line in enumerate(wrap(title, WIDTH - 2 * MARGIN, 26, bold=True))
    ]
    shapes: list[Shape] = [*directed(heading, title, WIDTH - 2 * MARGIN)]
    top, steps = heading[-1].y + MARGIN, note_steps(run, sent.declared)
    for step in steps:
        part = _part_of(figure, step)
        grid = grid_of(part, room)
        scale = room / grid.width
        diagram = [*draw_lifelines(part, grid, theme), *draw_events(part, grid, theme)]
        caption = _caption(step, sent.notes[step.key], top + MARGIN, theme)
        shapes += [Line(MARGIN, top, WIDTH - MARGIN, top, theme.line, 1), *caption]
        shapes += moved(diagram, DIAGRAM_LEFT, top + 8, scale)
        top = max(top + grid.height * scale + 16, caption[-1].y + MARGIN)
    shapes.append(Text(WIDTH - MARGIN, top + 8, site_name(options), theme.muted, anchor="end"))
    description = " ".join(f"Step {one.number}: {sent.notes[one.key]}" for one in steps)
    return svg_document(run, options, (WIDTH, ceil(top + MARGIN)), title, description, shapes)


def _caption(step: CaptionStep, text: str, top: float, theme: Theme) -> list[Text]:
    place = Text(MARGIN, top, f"Step {step.number} of {step.total}", theme.muted, True, "start", 15)
    lines = (
        line
        for paragraph in text.split("\n")
        for line in wrap(paragraph, TEXT_WIDTH, TEXT_SIZE, lines_max=LINES_MAX) or [""]
    )
    texts = [
        Text(MARGIN, top + row * TEXT_LINE, line, theme.text, False, "start", TEXT_SIZE)
        for row, line in enumerate(lines, 1)
    ]
    return [place, *directed(texts, text, TEXT_WIDTH)]


def _own(figure: Figure, step: CaptionStep) -> tuple[set[int], list[FigureMessage]]:
    """The indexes of a step's events, and its messages; as in own-diagram/step-parts.js."""
    events = figure["events"]
    messages = [
        one
        for one in figure["messages"]
        if one["seq"] < step.count
        and (
            step.whole
            or one["seq"] in step.events
            or (one["receipt"] is not None and events[one["receipt"]]["seq"] in step.events)
        )
    ]
    start = step.start if step.declared.start is None else step.declared.start
    alone = {
        index
        for index, one in enumerate(events)
        if one["kind"] not in ("send", "receipt")
        and one["seq"] < step.count
        and (step.whole or one["seq"] in step.events or one["row"] >= start)
    }
    ends = (end for one in messages for end in (one["send"], one["receipt"]) if end is not None)
    return {*alone, *ends}, messages


def _part_of(figure: Figure, step: CaptionStep) -> Figure:
    """Without empty rows. A process that is down as the step begins shows its crash."""
    events, (indexes, messages) = figure["events"], _own(figure, step)
    first = min((events[index]["row"] for index in indexes), default=step.start)
    by_row = sorted(range(len(events)), key=lambda index: events[index]["row"])
    latest = {events[index]["process"]: index for index in by_row if events[index]["row"] < first}
    kept = sorted(indexes | {one for one in latest.values() if events[one]["kind"] == "crash"})
    used = sorted({events[index]["row"] for index in kept})
    rows = {index: used.index(events[index]["row"]) + 1 for index in kept}

    def placed(message: FigureMessage) -> FigureMessage:
        send, receipt = message["send"], message["receipt"]
        return {
            **message,
            "send": kept.index(send),
            "receipt": None if receipt is None else kept.index(receipt),
            "end_row": rows[send] + 0.5 if receipt is None else rows[receipt],
            "crossing": "",
        }

    return {
        **figure,
        "events": [{**events[index], "row": rows[index], "order": ""} for index in kept],
        "messages": list(map(placed, messages)),
        "cut_rows": [],
    }
