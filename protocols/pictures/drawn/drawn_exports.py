"""A diagram that the user has drawn, as a picture, a slide, plain text and Mermaid.

These always show the whole diagram, because its answers depend on all events.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from math import ceil
from typing import Final, cast

from protocols.exams.diagram.names import isolated, named
from protocols.exams.diagram.shapes import Figure, FigureEvent, FigureMessage
from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.drawn import Drawn
from protocols.pictures.drawn.drawn_shapes import (
    HEADS,
    ROW,
    draw_events,
    draw_lifelines,
    event_words,
    grid_of,
)
from protocols.pictures.drawn.drawn_steps import step_texts
from protocols.pictures.options import PictureOptions, sender_names, sender_notes, site_name
from protocols.pictures.svg_document import svg_document
from protocols.pictures.text_direction import directed
from protocols.pictures.themes import THEMES, Theme
from protocols.pictures.view_picture import moved
from protocols.run import Run
from protocols.views.graphics.shapes import Shape, Text, above
from protocols.views.graphics.text_width import wrap

MARGIN_PX: Final = 20
WIDTH_MIN_PX: Final = 640
SLIDE_PX: Final = (1280, 720)
SLIDE_DIAGRAM_PX: Final = (840, 610)
SLIDE_SCALE_MAX: Final = 1.5
LINE_HEIGHT_EM: Final = 1.35
LINES_MAX: Final = 30
STEPS_CUT: Final = "The storyboard has all steps."


def drawn_figure(run: Run, options: PictureOptions) -> Figure | None:
    """The figure of a drawn run, with the sender's words; None for any other run."""
    drawn = declared_in(type(run.scenario.protocol), Drawn)
    if not drawn:
        return None
    figure = named(cast(Figure, drawn.figure_of(run.scenario)), sender_names(options))
    return _titled(figure, options) if figure["headline"]["is_hint"] else figure


def _titled(figure: Figure, options: PictureOptions) -> Figure:
    """With the sender's title, if there is one, in place of a headline that the answers repeat."""
    if title := sender_notes(options).title:
        return {**figure, "headline": {"word": "", "text": title, "is_hint": False}}
    return figure


def drawn_frames(run: Run, figure: Figure, options: PictureOptions, count: int) -> Iterator[str]:
    """At most `count` SVGs in which the diagram grows downwards. The last has steps and answers."""
    figure, steps = _titled(figure, options), step_texts(run, figure, options)
    theme, grid = THEMES[options.theme], grid_of(figure, WIDTH_MIN_PX)
    room = grid.width - 2 * MARGIN_PX
    heading = _paragraph(_title(figure), _heading(figure, theme, 28, 17), room)
    top = heading[-1].y + 18
    fixed = [*moved(draw_lifelines(figure, grid, theme), 0, top, 1)]
    events = [*moved(draw_events(figure, grid, theme), 0, top, 1)]
    like = Text(MARGIN_PX, top + grid.height + 22, "", "", size=13)
    answers = _explanations(figure, steps, like, room, theme)
    footer = Text(grid.width - MARGIN_PX, answers[-1].y + 24, site_name(options), theme.muted)
    fixed.append(footer._replace(anchor="end"))
    size, count = (ceil(grid.width), ceil(footer.y + 16)), min(count, ceil(grid.height / ROW))
    for frame in range(1, count):
        so_far = above(events, top + HEADS + (grid.height - HEADS) * frame / count)
        yield _document(run, figure, options, size, [*fixed, *so_far])
    yield _document(run, figure, options, size, [*fixed, *events, *heading, *answers])


def drawn_slide(run: Run, figure: Figure, options: PictureOptions) -> str:
    """The diagram, beside it the steps or else the answers, and below both the big sentence."""
    figure, steps = _titled(figure, options), step_texts(run, figure, options)
    if steps:
        figure = {**figure, "answers": []}
    theme, (width, height), (left, bottom) = THEMES[options.theme], SLIDE_PX, SLIDE_DIAGRAM_PX
    grid = grid_of(figure, 0)
    scale = min(left / grid.width, bottom / grid.height, SLIDE_SCALE_MAX)
    grid = grid_of(figure, left / scale)
    diagram = [*draw_lifelines(figure, grid, theme), *draw_events(figure, grid, theme)]
    for size in (18, 16, 14, 12, 10, 8):
        like = Text(left + MARGIN_PX, 30, "", "", size=size)
        answers = _explanations(figure, steps, like, width - left - 2 * MARGIN_PX, theme)
        if answers[-1].y < bottom:
            break
    if steps and answers[-1].y >= bottom:
        rest = Text(left + MARGIN_PX, bottom, STEPS_CUT, theme.muted, True, "start", 14)
        answers = [*(one for one in answers if one.y < bottom - 20), rest]
    heading = _heading(figure, theme, bottom + 40, 26)
    shapes = [
        *moved(diagram, 0, 8, scale),
        *answers,
        *_paragraph(_title(figure), heading, width - 2 * MARGIN_PX, lines_max=2),
        Text(width - MARGIN_PX, height - 12, site_name(options), theme.muted, anchor="end"),
    ]
    return _document(run, figure, options, SLIDE_PX, shapes)


def drawn_text(run: Run, figure: Figure, options: PictureOptions) -> list[str]:
    """A line for each event, then the steps, the cut and the answers."""
    answers = (
        " ".join([one["question"], one["answer"], *one["reasons"]]).strip()
        for one in figure["answers"]
    )
    title, events = _title(_titled(figure, options)), map(_event_line, figure["events"])
    return [title, "", *events, "", *_step_lines(run, figure, options), *_given(figure), *answers]


def drawn_mermaid(
    run: Run, figure: Figure, options: PictureOptions, escaped: Callable[[str], str]
) -> Iterator[str]:
    """Mermaid's arrows are level, so each stands at its receipt and names both of its events."""
    events, titles = figure["events"], figure["processes"]
    ids = [chr(ord("A") + process) for process in range(len(titles))]
    for one, title in zip(ids, titles, strict=True):
        yield f"participant {one}" + ("" if title == one else f" as {escaped(title)}")

    def arrow(message: FigureMessage, sign: str, route: str) -> str:
        text = f"{message['text']} ({route})" if message["text"] else route
        sender = ids[events[message["send"]]["process"]]
        return f"{sender}{sign}{ids[message['receiver']]}: {escaped(text)}"

    for index, event in sorted(enumerate(events), key=lambda pair: pair[1]["row"]):
        letter = event["letter"]
        for message in figure["messages"]:
            if message["receipt"] == index:
                yield arrow(message, "->>", f"{events[message['send']]['letter']} → {letter}")
        note = " ".join([letter, *_clocks(event), event_words(event)])
        yield f"Note over {ids[event['process']]}: {escaped(note)}"
        for message in figure["messages"]:
            if message["send"] == index and message["receipt"] is None:
                yield arrow(message, "-x", f"sent at {letter}, never received")
    headlines = dict.fromkeys([_title(figure), _title(_titled(figure, options))])
    for sentence in (*_step_lines(run, figure, options), *_given(figure), *headlines):
        yield f"Note over {ids[0]},{ids[-1]}: {escaped(sentence)}"


def _title(figure: Figure) -> str:
    """The headline, unless it asks the reader to act on the page."""
    word, text = figure["headline"]["word"], figure["headline"]["text"]
    if figure["headline"]["is_hint"]:
        return figure["size"]
    return f"{word}: {text}" if word else text


def _clocks(event: FigureEvent) -> list[str]:
    return [one for one in (event["lamport"], event["vector"]) if one]


def _event_line(event: FigureEvent) -> str:
    clocks = f" Clocks: {', '.join(_clocks(event))}." if _clocks(event) else ""
    return f"{event['letter']}: {event['sentence']}.{clocks}"


def _step_lines(run: Run, figure: Figure, options: PictureOptions) -> Iterator[str]:
    for heading, text in step_texts(run, figure, options):
        yield " ".join([f"{heading}.", *text.split()])


def _given(figure: Figure) -> Iterator[str]:
    """The cut, which a text cannot draw."""
    if figure["cut"]:
        counts = zip(figure["processes"], figure["cut"], strict=True)
        included = ", ".join(f"{count} of {isolated(title)}" for title, count in counts)
        yield f"The cut includes this many events: {included}."


def _heading(figure: Figure, theme: Theme, y: float, size: float) -> Text:
    colour = theme.warn if figure["headline"]["word"] else theme.text
    return Text(MARGIN_PX, y, "", colour, True, "start", size)


def _legend(figure: Figure) -> str:
    events, crossings = figure["events"], {one["crossing"] for one in figure["messages"]}
    names = ", ".join(map(isolated, figure["processes"]))
    parts = {
        "Bold number: Lamport clock.": any(one["lamport"] for one in events),
        f"Vector clock: ({names}).": any(one["vector"] for one in events),
        "Filled circle: the selected event.": any(one["order"] == "selected" for one in events),
        "Dashed circle: concurrent with it.": any(one["order"] == "concurrent" for one in events),
        "Square: a crash or a restart.": any(one["kind"] == "crash" for one in events),
        "Cross: never received.": any(one["receipt"] is None for one in figure["messages"]),
        "Thick arrow: crosses the cut.": bool(crossings - {""}),
    }
    return " ".join(text for text, applies in parts.items() if applies)


def _explanations(
    figure: Figure, steps: list[tuple[str, str]], like: Text, room: float, theme: Theme
) -> list[Text]:
    """The legend, the steps and each question with its answer, from `like` downwards."""
    like = like._replace(anchor="start", fill=theme.text)
    lines = _paragraph(_legend(figure), like._replace(fill=theme.muted), room)
    answers = [
        (one["question"], " ".join([one["answer"], *one["reasons"]]) if one["answer"] else "")
        for one in figure["answers"]
    ]
    for place, (heading, text) in enumerate([*steps, *answers]):
        lines += _paragraph(heading, like._replace(y=lines[-1].y + 2 * like.size, bold=True), room)
        if text:
            below = _paragraph(
                text, like._replace(y=lines[-1].y + LINE_HEIGHT_EM * like.size), room
            )
            lines += directed(below, text, room) if place < len(steps) else below
    return lines


def _paragraph(text: str, like: Text, room: float, lines_max: int = LINES_MAX) -> list[Text]:
    lines = wrap(text, room, like.size, like.bold, lines_max) or [""]
    step = like.size * LINE_HEIGHT_EM
    return [like._replace(y=like.y + row * step, text=line) for row, line in enumerate(lines)]


def _document(
    run: Run, figure: Figure, options: PictureOptions, size: tuple[int, int], shapes: list[Shape]
) -> str:
    description = " ".join([*map(_event_line, figure["events"]), *_given(figure)])
    return svg_document(run, options, size, _title(figure), description, shapes)
