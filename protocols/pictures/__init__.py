"""Pictures and other exports of a run: `from protocols import pictures`.

Each function simulates the run to its end; with more than 3,000 ticks, only as far as it shows it.
Each file carries the link of its run.
PNG needs the package resvg-py, and GIF also Pillow; without them these functions raise Refused.
"""

from __future__ import annotations

from protocols.pictures import raster
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions
from protocols.pictures.options import parse_panels as parse_panels
from protocols.pictures.options import parse_ticks as parse_ticks
from protocols.pictures.plain_text.json_export import run_json
from protocols.pictures.plain_text.mermaid_diagram import mermaid
from protocols.pictures.plain_text.text_diagram import text
from protocols.pictures.preview import preview_card
from protocols.pictures.preview.preview_card import neutral_preview_svg
from protocols.pictures.preview.preview_card import preview_headline as preview_headline
from protocols.pictures.slides.slide import slide_svg
from protocols.pictures.slides.storyboard import storyboard_svg
from protocols.pictures.svg_picture import animation_frames as animation_frames
from protocols.pictures.svg_picture import svg
from protocols.pictures.view_picture import view_svg
from protocols.run import Run

__all__ = [
    "PictureOptions",
    "gif",
    "mermaid",
    "png",
    "run_json",
    "slide_png",
    "slide_svg",
    "storyboard_png",
    "storyboard_svg",
    "svg",
    "text",
    "view_svg",
]
"""The public names. The others here are for Parley's front ends, and change freely."""


def png(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> bytes:
    """The picture of `svg` as PNG. Raises LimitReached if it is too large to be readable."""
    return raster.with_link(raster.sharp_png(svg(run, options)), options.link(run.scenario))


def gif(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> bytes:
    """The run as a looping animation. Raises LimitReached if it is too large to be readable."""
    frames = animation_frames(run, options, raster.GIF_FRAMES_MAX)
    return raster.animated_gif(frames, options.link(run.scenario))


def slide_png(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> bytes:
    """The picture of `slide_svg` as a PNG of 2560×1440 pixels."""
    return raster.with_link(raster.sharp_png(slide_svg(run, options)), options.link(run.scenario))


def storyboard_png(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> bytes:
    """The picture of `storyboard_svg` as a PNG: 2560×1440 pixels, or taller with captions."""
    picture = raster.sharp_png(storyboard_svg(run, options))
    return raster.with_link(picture, options.link(run.scenario))


def preview_png(run: Run) -> bytes:
    """The 1200×630 picture of a link preview, with the result of the run.

    Of a run that goes on long after its last intervention, it shows the beginning.
    """
    return preview_card.preview_file(preview_card.previewed(run), run.scenario)


def neutral_preview_png(title: str) -> bytes:
    """The 1200×630 picture of a link preview that shows a title and no run."""
    return raster.rasterize(neutral_preview_svg(title))
