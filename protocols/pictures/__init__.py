"""Pictures and other exports of a run: `from protocols import pictures`.

Each function simulates the run to its end; with more than 3,000 ticks, only as far as it shows it.
Each file carries the link of its run.
PNG needs the package resvg-py, and GIF also Pillow; without them these functions raise Refused.
They issue a MissingFontWarning if no installed font has one of the picture's characters.
"""

from __future__ import annotations

from protocols.kernel.authoring.message import label as arrow_label
from protocols.pictures import preview_card, raster
from protocols.pictures.json_export import run_json
from protocols.pictures.mermaid_diagram import mermaid
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions, parse_panels, parse_ticks
from protocols.pictures.preview_card import neutral_preview_svg, preview_headline
from protocols.pictures.raster import MissingFontWarning
from protocols.pictures.slide import slide_svg
from protocols.pictures.storyboard import storyboard_svg
from protocols.pictures.svg_picture import animation_frames, svg
from protocols.pictures.text_diagram import text
from protocols.pictures.view_picture import view_svg
from protocols.run import Run

__all__ = [
    "MissingFontWarning",
    "PictureOptions",
    "animation_frames",
    "arrow_label",
    "gif",
    "mermaid",
    "neutral_preview_png",
    "parse_panels",
    "parse_ticks",
    "png",
    "preview_headline",
    "preview_png",
    "run_json",
    "slide_png",
    "slide_svg",
    "storyboard_png",
    "storyboard_svg",
    "svg",
    "text",
    "view_svg",
]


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
