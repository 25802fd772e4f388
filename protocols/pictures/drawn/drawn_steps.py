"""The steps of a drawn diagram: as a list, and as a storyboard with the events of each step."""

from __future__ import annotations

from math import ceil
from typing import Final

from protocols.exams.diagram.shapes import Figure, FigureMessage
from protocols.kernel.common.errors import Malformed
from protocols.kernel.common.wording import listed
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


def step_texts(run: Run, figure: Figure, options: PictureOptions) -> list[tuple[str, str]]:
    """For each of the link's steps, a heading that names its events, and its text."""
    sent, texts = sender_notes(options), []
    for step in note_steps(run.finish(), sent.declared) if sent.notes else ():
        letters = sorted(
            (figure["events"][index]["letter"] for index in _own(figure, step)[0]),
            key=lambda letter: (len(letter), letter),
        )
        events = f": {listed(letters)}" if letters and not step.whole else ""
        texts.append((_place(step) + events, sent.notes[step.key]))
    return texts


def drawn_storyboard(run: Run, figure: Figure, options: PictureOptions) -> str:
    """It ends with the whole diagram if an event or a message is in no step.

    Raises Malformed if the link has no steps.
    """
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
    owns = [_own(figure, step) for step in steps]
    rows = [
        (_place(step), sent.notes[step.key], _part_of(figure, *own, step.start))
        for step, own in zip(steps, owns, strict=True)
    ]
    everything = set(range(len(figure["events"])))
    lacks_event = everything != {index for indexes, _ in owns for index in indexes}
    if lacks_event or any(all(one not in own for _, own in owns) for one in figure["messages"]):
        rows.append(("The whole diagram", "", _part_of(figure, everything, figure["messages"], 0)))
    for place, text, part in rows:
        grid = grid_of(part, room)
        scale = room / grid.width
        diagram = [*draw_lifelines(part, grid, theme), *draw_events(part, grid, theme)]
        caption = _caption(place, text, top + MARGIN, theme)
        shapes += [Line(MARGIN, top, WIDTH - MARGIN, top, theme.line, 1), *caption]
        shapes += moved(diagram, DIAGRAM_LEFT, top + 8, scale)
        top = max(top + grid.height * scale + 16, caption[-1].y + MARGIN)
    shapes.append(Text(WIDTH - MARGIN, top + 8, site_name(options), theme.muted, anchor="end"))
    description = " ".join(f"Step {one.number}: {sent.notes[one.key]}" for one in steps)
    return svg_document(run, options, (WIDTH, ceil(top + MARGIN)), title, description, shapes)


def _place(step: CaptionStep) -> str:
    return f"Step {step.number} of {step.total}"


def _caption(heading: str, text: str, top: float, theme: Theme) -> list[Text]:
    place = Text(MARGIN, top, heading, theme.muted, True, "start", 15)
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


def _part_of(
    figure: Figure, indexes: set[int], messages: list[FigureMessage], start: int
) -> Figure:
    """These events without empty rows. A process that is down before them shows its crash."""
    events = figure["events"]
    first = min((events[index]["row"] for index in indexes), default=start)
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
