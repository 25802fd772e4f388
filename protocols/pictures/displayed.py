"""Pictures that are a `str` or `bytes` for programs, and that a notebook displays as pictures."""

from __future__ import annotations

from typing import Any


class Svg(str):
    """The text of an SVG file."""

    __slots__ = ()

    def _repr_svg_(self) -> str:
        return str(self)

    def _repr_pretty_(self, printer: Any, _is_cycle: bool) -> None:
        """Otherwise a notebook would store the source a second time."""
        printer.text(f"<SVG picture, {len(self):,} characters>")


class Png(bytes):
    """The content of a PNG file."""

    __slots__ = ()

    def _repr_png_(self) -> bytes:
        return bytes(self)

    def _repr_pretty_(self, printer: Any, _is_cycle: bool) -> None:
        printer.text(f"<PNG picture, {len(self):,} bytes>")
