"""Writes shapes as a self-contained SVG file."""

from __future__ import annotations

from collections.abc import Iterable

from protocols.graphics.shapes import Shape, element, xml_text
from protocols.graphics.text_width import FONT_FAMILY
from protocols.pictures.displayed import Svg
from protocols.pictures.options import PictureOptions
from protocols.pictures.themes import THEMES
from protocols.run import Run


def svg_document(
    run: Run,
    options: PictureOptions,
    size: tuple[int, int],
    title: str,
    description: str,
    shapes: Iterable[Shape],
) -> str:
    """The file, with the link of the run. Title and description are for screen readers."""
    width, height = size
    sides = f'width="{width}" height="{height}"'
    root = f'{sides} viewBox="0 0 {width} {height}" role="img" font-family="{FONT_FAMILY}"'
    lines = [
        # Without geometricPrecision, browsers round the width of each character.
        f'<svg xmlns="http://www.w3.org/2000/svg" {root} text-rendering="geometricPrecision">',
        f"<title>{xml_text(title)}</title>",
        f"<desc>{xml_text(description)}</desc>",
        f'<metadata id="parley-link">{xml_text(options.link(run.scenario))}</metadata>',
        f'<rect {sides} fill="{THEMES[options.theme].panel}"/>',
        *map(element, shapes),
        "</svg>\n",
    ]
    return Svg("\n".join(lines))
