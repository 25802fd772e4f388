"""Converts SVG to PNG and to animated GIF.

Only this module needs packages (resvg, Pillow). It imports them on first use.
"""

from __future__ import annotations

import re
import struct
import zlib
from collections.abc import Iterable
from io import BytesIO
from math import sqrt
from typing import Final

from protocols.kernel.common.errors import LimitReached, Refused
from protocols.pictures.displayed import Png
from protocols.views.graphics.text_width import FONT_FILES, character_widths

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


def rasterize(svg: str, zoom: float = 1.0) -> bytes:
    """The SVG as PNG. Every machine draws the same if the shipped font has all its characters.

    For other characters, resvg chooses among the system's fonts.
    """
    try:
        import resvg_py  # noqa: PLC0415
    except ImportError as error:
        raise _missing("resvg-py") from error
    # Loading the system's fonts takes time, and its DejaVu Sans would replace the shipped one.
    has_all = all(one.isspace() for one in set(svg) - character_widths(False).keys())
    fonts = [str(path) for path in FONT_FILES]
    return resvg_py.svg_to_bytes(svg, zoom=zoom, skip_system_fonts=has_all, font_files=fonts)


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

    def image(svg: str) -> Image.Image:
        return Image.open(BytesIO(rasterize(svg, zoom))).convert("RGB")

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
