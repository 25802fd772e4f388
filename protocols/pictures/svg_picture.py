"""A run as an SVG document, or as the SVG frames of an animation."""

from __future__ import annotations

from collections.abc import Iterator
from math import ceil
from typing import Final

from protocols.kernel.common.errors import Malformed
from protocols.pictures.diagram.drawing import Drawing, draw
from protocols.pictures.drawn.drawn_exports import drawn_figure, drawn_frames
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions
from protocols.pictures.svg_document import svg_document
from protocols.run import Run
from protocols.views.graphics.shapes import Shape, above

FRAME_STEP_MIN_PX: Final = 10


def svg(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> str:
    """The picture of a run. The same input gives the same text.

    Of a very long run it draws the beginning and says which ticks are missing. Raises Malformed if
    `options.ticks` begins after the run.
    """
    if figure := drawn_figure(run, options):
        return next(drawn_frames(run.finish(), figure, options, 1))
    drawing = draw(run, options)
    return _document(run, options, drawing, [*drawing.diagram, *drawing.result])


def animation_frames(run: Run, options: PictureOptions, frames_max: int) -> Iterator[str]:
    """At most `frames_max` SVGs of one size, in which the diagram grows downwards.

    Only the last one draws the result; it equals `svg(run, options)`. Raises Malformed like `svg`,
    and if `frames_max` is less than 1.
    """
    if frames_max < 1:
        raise Malformed(f"An animation needs at least 1 frame, not {frames_max}.")
    if figure := drawn_figure(run, options):
        yield from drawn_frames(run.finish(), figure, options, frames_max)
        return
    drawing = draw(run, options)
    top, height = drawing.layout.top, drawing.layout.bottom - drawing.layout.top
    count = min(frames_max, ceil(height / FRAME_STEP_MIN_PX))
    for frame in range(1, count):
        so_far = above(drawing.diagram, top + height * frame / count)
        yield _document(run, options, drawing, [*so_far, *drawing.opening])
    yield _document(run, options, drawing, [*drawing.diagram, *drawing.result])


def _document(run: Run, options: PictureOptions, drawing: Drawing, shapes: list[Shape]) -> str:
    size, everything = (drawing.layout.lanes.width, drawing.height), [*drawing.fixed, *shapes]
    return svg_document(run, options, size, drawing.title, drawing.description, everything)
