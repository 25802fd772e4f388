"""Draws an author's steps one below the other, each as high as it needs. Lengths are in px."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from protocols.kernel.common.wording import quantity
from protocols.pictures.content.selection import Headline, tick_range
from protocols.pictures.slides.slide_diagram import draw_latest, needed_height
from protocols.pictures.slides.storyboard_steps import StepPanel
from protocols.pictures.text_direction import directed
from protocols.pictures.themes import Theme
from protocols.pictures.view_picture import moved, painted
from protocols.run import Run
from protocols.views.graphics.shapes import Box, Line, Shape, Text
from protocols.views.graphics.text_width import wrap
from protocols.views.layout.parts import Group, stacked
from protocols.views.layout.view_layout import lay_out
from protocols.views.view_state import ViewState

HEADING_SIZE: Final = 18
CAPTION_SIZE: Final = 22
REMARK_SIZE: Final = 15
LINE_HEIGHT_EM: Final = 1.3
SPACE: Final = 12
GAP: Final = 28  # between two steps, and between a diagram and its view
VIEW_WIDTH: Final = 360
MAIN_VIEW_WIDTH: Final = 600
DIAGRAM_SCALE: Final = 0.85  # of the diagram of a slide, which is read from further away
DIAGRAM_HEIGHT_MAX: Final = 1_600  # before scaling
RING_GAP: Final = 2.5
RING_WIDTH: Final = 3


def draw_rows(
    run: Run, panels: list[StepPanel], width: int, theme: Theme
) -> tuple[list[Shape], float]:
    """Gives the shapes from the origin downwards, and their height."""
    column = _Column(width, theme)
    for panel in panels:
        _add_step(column, run, panel)
        column.y += GAP
    return column.shapes, column.y


def step_heading(panel: StepPanel) -> str:
    """Such as “Step 2 of 6, ticks 22 to 27”."""
    step = panel.step
    author = ", by the link's author" if step.key else ""
    return f"Step {step.number} of {step.total}, {tick_range(step.start, step.tick)}{author}"


class _Column:
    """Collects shapes from the top; `y` is the height that they have reached."""

    def __init__(self, width: float, theme: Theme) -> None:
        self.width, self.theme = width, theme
        self.shapes: list[Shape] = []
        self.y = 0.0

    def add_text(self, text: str, size: int, ink: str, *, bold: bool = False) -> None:
        """No line has less than one character, so the text is never shortened."""
        lines, pitch = wrap(text, self.width, size, bold, len(text) + 1), size * LINE_HEIGHT_EM
        like = Text(0, self.y + pitch / 2, "", ink, bold, "start", size)
        self.shapes += directed(stacked(lines, like, pitch), text, self.width)
        self.y += pitch * len(lines)

    def add_beside(self, *columns: tuple[float, _Column]) -> None:
        """Adds these columns, each at its x."""
        for x, column in columns:
            self.shapes += moved(column.shapes, x, self.y, 1)
        self.y += max(column.y for _, column in columns)


def _add_step(column: _Column, run: Run, panel: StepPanel) -> None:
    theme, width = column.theme, column.width
    column.shapes.append(Line(0, column.y, width, column.y, theme.text))
    column.y += SPACE
    column.add_text(step_heading(panel), HEADING_SIZE, theme.muted, bold=True)
    column.y += SPACE / 2
    for line in panel.step.text.splitlines():
        column.add_text(line, CAPTION_SIZE, theme.text)
    if panel.step.misfit:
        column.add_text(panel.step.misfit, REMARK_SIZE, theme.muted)
    column.y += SPACE
    _add_pictures(column, run, panel)
    if panel.verdict:
        column.y += SPACE
        _add_verdict(column, panel.verdict)


def _add_pictures(column: _Column, run: Run, panel: StepPanel) -> None:
    """A view that is the main picture stands large above the diagram, and another one beside it.

    The diagram also stands for the Map, which tells little as a still.
    """
    theme, width = column.theme, column.width
    if panel.state is None:
        _add_diagram(column, run, panel)
    elif panel.step.picture == "view":
        view = _Column(min(MAIN_VIEW_WIDTH, width), theme)
        _add_view(view, panel.state, panel.ringed)
        column.add_beside((0, view))
        column.y += SPACE
        _add_diagram(column, run, panel)
    else:
        diagram, view = _Column(width - VIEW_WIDTH - GAP, theme), _Column(VIEW_WIDTH, theme)
        _add_diagram(diagram, run, panel)
        _add_view(view, panel.state, panel.ringed)
        column.add_beside((0, diagram), (width - VIEW_WIDTH, view))


def _add_diagram(column: _Column, run: Run, panel: StepPanel) -> None:
    """It says what it leaves out, so that no node seems to act without a cause."""
    step, story, theme = panel.step, panel.story, column.theme
    if story.excerpt is None:
        return
    selected, width = story.narrowed(range(step.count)), int(column.width / DIAGRAM_SCALE)
    height = min(needed_height(run, selected, story, width, theme), DIAGRAM_HEIGHT_MAX)
    shapes, shown = draw_latest(run, selected, story, (width, height), theme)
    column.shapes += moved(shapes, 0, column.y, DIAGRAM_SCALE)
    column.y += height * DIAGRAM_SCALE
    omitted = []
    if shown.start > selected.start:
        omitted.append(f"the earlier events up to tick {run.events[shown.start - 1].at}")
    if step.others:
        omitted.append(quantity(len(step.others), "other message"))
    if omitted:
        column.add_text(f"Not drawn: {', and '.join(omitted)}.", REMARK_SIZE, theme.muted)


def _add_view(column: _Column, state: ViewState, ringed: tuple[str, ...]) -> None:
    column.add_text(state.question, HEADING_SIZE, column.theme.text, bold=True)
    column.y += SPACE / 2
    layout = lay_out(state)
    rings = {f"ring {key}": _ring(layout.groups[key]) for key in ringed}
    scale = column.width / layout.width
    column.shapes += painted(layout.groups | rings, column.theme, 0, column.y, scale)
    column.y += scale * layout.height


def _ring(cell: Group) -> Group:
    """It lies behind the cells, so that it does not cover the note below one."""
    width, height = cell.size
    size = width + 2 * RING_GAP, height + 2 * RING_GAP
    ring = Box(width / 2, height / 2, *size, "none", "amber", radius=6, stroke_width=RING_WIDTH)
    return Group(cell.x, cell.y, (ring,))


def _add_verdict(column: _Column, verdict: Headline) -> None:
    theme, inside = column.theme, _Column(column.width - 2 * SPACE, column.theme)
    inside.y = SPACE
    inside.add_text(verdict.text, CAPTION_SIZE, verdict.colour(theme), bold=True)
    inside.y += SPACE
    middle = column.width / 2, column.y + inside.y / 2
    box = Box(*middle, column.width, inside.y, theme.raised, verdict.colour(theme), radius=SPACE)
    column.shapes.append(box)
    column.add_beside((SPACE, inside))


def describe_steps(panels: list[StepPanel]) -> Iterator[str]:
    """Lists the picture's texts for a screen reader."""
    for panel in panels:
        yield f"{step_heading(panel)}: {panel.step.text}"
        yield from (one.text for one in panel.step.remarks)
        if panel.verdict:
            yield panel.verdict.text
