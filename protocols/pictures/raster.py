"""Converts SVG to PNG and to animated GIF.

Only this module and system_fonts.py need packages (resvg, Pillow). They import them on first use.
"""

from __future__ import annotations

import re
import struct
import warnings
import zlib
from collections.abc import Iterable
from functools import lru_cache, partial
from io import BytesIO
from math import sqrt
from pathlib import Path
from typing import Final

from protocols.graphics.text_width import FONT_FILES
from protocols.kernel.common.errors import LimitReached, Refused
from protocols.pictures.displayed import Png
from protocols.pictures.system_fonts import Fallback, fallback_for
from protocols.pictures.text_parts import in_parts

LINK_KEYWORD: Final = b"parley-link\0"
PNG_HEADER_BYTES: Final = 33  # the signature and the IHDR chunk, which must come first
PNG_ZOOM: Final = 2.0  # sharp on a projector and on a high-density screen
PNG_PIXELS_MAX: Final = 8_000_000
GIF_ZOOM: Final = 1.25
GIF_FRAME_PIXELS_MAX: Final = 2_000_000
GIF_TOTAL_PIXELS_MAX: Final = 20_000_000  # of all frames: bounds time, memory and file size
GIF_FRAMES_MAX: Final = 24
GIF_FRAME_MS: Final = 300
GIF_LAST_FRAME_MS: Final = 4_000  # time to read the result
ZOOM_MIN: Final = 0.5  # below it nobody can read the labels
NAMED_CHARACTERS_MAX: Final = 5  # in the warning about a missing font
MEASURING_ZOOM: Final = 2  # measures a line to half a pixel
WIDTHS_KEPT: Final = 4_096  # lines; the frames of a GIF repeat them


class MissingFontWarning(UserWarning):
    """A picture shows empty boxes, because no installed font has some of its characters."""


def rasterize(svg: str, zoom: float = 1.0) -> bytes:
    """The SVG as PNG. Every machine draws the same if the shipped font has all its characters.

    Other characters come from the system's fonts, or cause a MissingFontWarning.
    """
    return _drawn(svg, zoom, _fallback(svg))


def _fallback(*svgs: str) -> Fallback:
    try:
        fallback = fallback_for(*svgs)
    except ImportError as error:
        raise _missing("pillow") from error
    if missing := fallback.missing:
        named = ", ".join(f"{one} (U+{ord(one):04X})" for one in missing[:NAMED_CHARACTERS_MAX])
        more = len(missing) - NAMED_CHARACTERS_MAX
        sentence = (
            f"The picture shows empty boxes for {named}{f' and {more} more' if more > 0 else ''}. "
            "Install a font that has these characters, such as Noto, or choose SVG."
        )
        warnings.warn(sentence, MissingFontWarning, stacklevel=2)
    return fallback


def _drawn(svg: str, zoom: float, fallback: Fallback) -> bytes:
    if fallback.families:
        svg = in_parts(svg, fallback.families, partial(_width, fallback.files))
    return _resvg(svg, zoom, fallback.files)


@lru_cache(WIDTHS_KEPT)
def _width(system_fonts: tuple[Path, ...], svg: str) -> float:
    """resvg makes the PNG of an SVG without a size as wide as its content."""
    png = _resvg(svg, MEASURING_ZOOM, system_fonts)
    return int.from_bytes(png.partition(b"IHDR")[2][:4]) / MEASURING_ZOOM


def _resvg(svg: str, zoom: float, system_fonts: tuple[Path, ...]) -> bytes:
    try:
        import resvg_py  # noqa: PLC0415
    except ImportError as error:
        raise _missing("resvg-py") from error
    # Of two fonts with one name resvg takes the first, and the system's DejaVu Sans is complete.
    fonts = [str(path) for path in (*system_fonts, *FONT_FILES)]
    return resvg_py.svg_to_bytes(svg, zoom=zoom, skip_system_fonts=True, font_files=fonts)


def sharp_png(svg: str) -> bytes:
    """The SVG at twice its size, or as large as the limit allows. Raises LimitReached."""
    return rasterize(svg, _zoom(svg, PNG_ZOOM, PNG_PIXELS_MAX))


def with_link(png: bytes, link: str) -> bytes:
    """The PNG with the link in a tEXt chunk."""
    data = LINK_KEYWORD + link.encode()
    body = b"tEXt" + data
    chunk = struct.pack(">I", len(data)) + body + struct.pack(">I", zlib.crc32(body))
    return Png(png[:PNG_HEADER_BYTES] + chunk + png[PNG_HEADER_BYTES:])


def animated_gif(frames: Iterable[str], link: str) -> bytes:
    """A looping GIF of SVGs of one size, with the link as its comment. Raises LimitReached.

    If the frames are large, it skips some of them evenly, but never the last.
    """
    try:
        from PIL import Image  # noqa: PLC0415
    except ImportError as error:
        raise _missing("pillow") from error
    svgs = list(frames)
    zoom = _zoom(svgs[-1], GIF_ZOOM, GIF_FRAME_PIXELS_MAX)
    count = min(len(svgs), int(GIF_TOTAL_PIXELS_MAX / (_pixels(svgs[-1]) * zoom**2)))
    earlier = [svgs[step * (len(svgs) - 1) // (count - 1)] for step in range(count - 1)]
    fallback = _fallback(*earlier, svgs[-1])

    def image(svg: str) -> Image.Image:
        return Image.open(BytesIO(_drawn(svg, zoom, fallback))).convert("RGB")

    # With one palette, colours do not flicker and a frame stores only the area that changes.
    last = image(svgs[-1])
    palette = last.quantize(method=Image.Quantize.FASTOCTREE)

    def indexed(frame: Image.Image) -> Image.Image:
        return frame.quantize(palette=palette, dither=Image.Dither.NONE)

    first, *rest = [*(indexed(image(svg)) for svg in earlier), indexed(last)]
    file = BytesIO()
    first.save(
        file,
        "GIF",
        save_all=True,
        append_images=rest,
        duration=[*[GIF_FRAME_MS] * len(earlier), GIF_LAST_FRAME_MS],
        loop=0,
        optimize=False,
        comment=LINK_KEYWORD + link.encode(),
    )
    return file.getvalue()


def _pixels(svg: str) -> float:
    size = dict(re.findall(r' (width|height)="([\d.]+)"', svg.partition("<svg")[2].split(">")[0]))
    return float(size["width"]) * float(size["height"])


def _zoom(svg: str, wanted: float, pixels_max: int) -> float:
    zoom = min(wanted, 0.998 * sqrt(pixels_max / _pixels(svg)))  # resvg may round the sides up
    if zoom < ZOOM_MIN:
        raise LimitReached(
            f"This run is too large to be readable in a picture of {pixels_max:,} pixels.",
            "Choose fewer ticks, or SVG.",
        )
    return zoom


def _missing(package: str) -> Refused:
    return Refused(
        f"This format needs the package {package}.",
        f"Install it with “pip install {package}”, or choose SVG.",
    )
