"""Writes shapes as a self-contained SVG file."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from protocols.pictures.cut_notice import cut_notice, draw_notice
from protocols.pictures.displayed import Svg
from protocols.pictures.options import PictureOptions
from protocols.pictures.themes import THEMES
from protocols.run import Run
from protocols.views.graphics.shapes import Shape, element, xml_text
from protocols.views.graphics.text_width import FONT_FAMILY

NOTICE_PX: Final = 14
SLIDE_NOTICE_PX: Final = 20


def svg_document(
    run: Run,
    options: PictureOptions,
    size: tuple[int, int],
    title: str,
    description: str,
    shapes: Iterable[Shape],
    *,
    is_slide: bool = False,
) -> str:
    """The file, with the link of the run. Title and description are for screen readers.

    The notice of a cut run makes the picture taller. A slide keeps its size, and shrinks the rest.
    """
    (width, height), theme = size, THEMES[options.theme]
    body = list(map(element, shapes))
    if notice := cut_notice(run, options):
        band, top = draw_notice(notice, width, SLIDE_NOTICE_PX if is_slide else NOTICE_PX, theme)
        scale = 1 - top / height if is_slide else 1
        moved = f'<g transform="translate({width * (1 - scale) / 2:.1f} {top}) scale({scale:.4f})">'
        body = [*map(element, band), moved, *body, "</g>"]
        height += 0 if is_slide else top
        description += f"\n{notice}"
    sides = f'width="{width}" height="{height}"'
    root = f'{sides} viewBox="0 0 {width} {height}" role="img" font-family="{FONT_FAMILY}"'
    lines = [
        # Without geometricPrecision, browsers round the width of each character.
        f'<svg xmlns="http://www.w3.org/2000/svg" {root} text-rendering="geometricPrecision">',
        f"<title>{xml_text(title)}</title>",
        f"<desc>{xml_text(description)}</desc>",
        f'<metadata id="parley-link">{xml_text(options.link(run.scenario))}</metadata>',
        f'<rect {sides} fill="{theme.panel}"/>',
        *body,
        "</svg>\n",
    ]
    return Svg("\n".join(lines))
