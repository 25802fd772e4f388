"""The state views of a run as SVG, from the layout that the page also gets."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Final

from protocols.kernel.common.errors import LimitReached, Malformed
from protocols.pictures.content.selection import selected_events
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions
from protocols.pictures.svg_document import svg_document
from protocols.pictures.themes import THEMES, Theme
from protocols.run import Run
from protocols.views.graphics.shapes import Box, Line, Shape, Symbol, Text
from protocols.views.graphics.text_width import wrap
from protocols.views.layout.parts import Groups, stacked
from protocols.views.layout.table import Table
from protocols.views.layout.view_layout import lay_out
from protocols.views.view_state import ViewState

NUMBER: Final = re.compile(r"[\d.]+")
CELLS_MAX: Final = 8_000
MARGIN_PX: Final = 14
QUESTION_PX: Final = 14
QUESTION_LINE_PX: Final = 19


def view_svg(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> str:
    """`options.view`, or the first view, after the last selected event and with nothing folded.

    Raises Malformed if the view is not shown there, and LimitReached if it has too many cells.
    """
    number = max(selected_events(run, options).stop - 1, 0)
    state = shown_view(run, number, options.view)
    if state is None:
        raise Malformed(f"No view is shown at tick {run.events[number].at}.", "Shown: none.")
    cells = sum(len(row.cells) or 1 for row in state.rows.values())
    if cells > CELLS_MAX:
        sentence = f"This view has {cells:,} cells; a picture holds at most {CELLS_MAX:,}."
        raise LimitReached(sentence, "Choose an earlier event.")
    layout, theme = lay_out(state, whole=True), THEMES[options.theme]
    lines = wrap(state.question, layout.width, QUESTION_PX, bold=True)
    like = Text(MARGIN_PX, MARGIN_PX + 8, "", theme.text, True, "start", QUESTION_PX)
    top = MARGIN_PX + QUESTION_LINE_PX * len(lines) + 6
    body = painted(layout.groups, theme, MARGIN_PX, top)
    shapes = [*stacked(lines, like, QUESTION_LINE_PX), *body]
    size = (layout.width + 2 * MARGIN_PX, top + layout.height + MARGIN_PX)
    description = _description(layout.table)
    return svg_document(run, options, size, state.question, description, shapes)


def _description(table: Table) -> str:
    """Tab-separated values, then a line for each note. The page makes a table of them again."""
    lines = [*table.texts(), *([note] for note in table.notes)]
    return "\n".join("\t".join(" ".join(one.split()) for one in line) for line in lines)


def shown_view(run: Run, number: int, name: str) -> ViewState | None:
    """The view of that name after an event; without a name, the first one if there is any.

    Raises Malformed if the named view is not shown there.
    """
    views = run.views_at(number)
    if name and name not in views:
        sentence = f"The view “{name}” is not shown at tick {run.events[number].at}."
        raise Malformed(sentence, f"Shown: {', '.join(views) or 'none'}.")
    return views.get(name or next(iter(views), ""))


def painted(
    groups: Groups, theme: Theme, x: float = 0, y: float = 0, scale: float = 1
) -> list[Shape]:
    """The shapes of a view with its origin at (x, y), in the colours of a theme."""
    shapes: list[Shape] = []
    for group in sorted(groups.values(), key=lambda one: one.cell.broken if one.cell else -1):
        for one in moved(group.shapes, x + scale * group.x, y + scale * group.y, scale):
            match one:
                case Line():
                    shapes.append(one._replace(stroke=theme.of(one.stroke)))
                case Box() | Symbol():
                    shapes.append(
                        one._replace(fill=theme.of(one.fill), stroke=theme.of(one.stroke))
                    )
                case Text() if one.text:
                    shapes.append(one._replace(fill=theme.of(one.fill)))
    return shapes


def moved(shapes: Iterable[Shape], x: float, y: float, scale: float) -> Iterator[Shape]:
    """The shapes, enlarged by `scale` and with their origin at (x, y)."""
    for shape in shapes:
        match one := shape._replace(x=x + scale * shape.x, y=y + scale * shape.y):
            case Line():
                one = one._replace(x2=x + scale * one.x2, y2=y + scale * one.y2)
                yield one._replace(width=scale * one.width)
            case Box():
                yield one._replace(
                    width=scale * one.width,
                    height=scale * one.height,
                    radius=scale * one.radius,
                    stroke_width=scale * one.stroke_width,
                )
            case Symbol():
                path = NUMBER.sub(lambda found: f"{float(found[0]) * scale:.1f}", one.path)
                yield one._replace(path=path, width=scale * one.width)
            case Text():
                yield one._replace(size=scale * one.size)
