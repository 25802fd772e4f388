"""Finds fonts of the system for the characters of an SVG that the shipped font lacks.

resvg can search for such fonts itself, but it does not tell when it finds none.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Mapping
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple
from unicodedata import category, normalize

from protocols.graphics.text_width import character_widths

if TYPE_CHECKING:
    from PIL.ImageFont import FreeTypeFont

SUFFIXES: Final = (".ttf", ".ttc", ".otf", ".otc")
SIZES_PX: Final = (20, 109)  # a font of coloured bitmaps opens only in its own sizes: Apple, Noto
PLAIN_STYLES: Final = ("Regular", "Book", "Normal", "Roman")
IN_NO_FONT: Final = "\U0010ffff"
TEXT: Final = re.compile(r"<text\b[^>]*>([^<]*)")
VARIATION_SELECTOR: Final = re.compile("[\ufe00-\ufe0f\U000e0100-\U000e01ef]")
CHOICES_KEPT: Final = 16


class Fallback(NamedTuple):
    """The family that draws each character, the files of these families, and the characters that
    no font has.
    """

    families: Mapping[str, str]
    files: tuple[Path, ...]
    missing: str


class _Font(NamedTuple):
    file: Path
    family: str
    style: str
    characters: frozenset[str]  # of those that were asked for
    has_latin: bool


def fallback_for(*svgs: str) -> Fallback:
    """The fonts for the texts of these pictures.

    It reads the system's fonts only if the shipped font lacks a character. Then it needs Pillow,
    and raises ImportError without it.
    """
    written = {one for svg in svgs for one in normalize("NFC", " ".join(TEXT.findall(svg)))}
    lacking = frozenset(filter(needs_glyph, written - character_widths(False).keys()))
    return _choose(lacking, font_folders()) if lacking else Fallback({}, (), "")


def font_folders() -> tuple[Path, ...]:
    """Where this system keeps its own fonts and the user's."""
    home, variable = Path(os.path.expanduser("~")), os.environ.get  # noqa: PTH111 (never raises)
    if sys.platform == "win32":
        local = Path(variable("LOCALAPPDATA") or home / "AppData/Local")
        return Path(variable("WINDIR") or "C:/Windows", "Fonts"), local / "Microsoft/Windows/Fonts"
    if sys.platform == "darwin":
        return Path("/System/Library/Fonts"), Path("/Library/Fonts"), home / "Library/Fonts"
    shared = (variable("XDG_DATA_DIRS") or "/usr/local/share:/usr/share").split(":")
    own = variable("XDG_DATA_HOME") or home / ".local/share"
    return *(Path(folder, "fonts") for folder in (own, *shared)), home / ".fonts"


def needs_glyph(character: str) -> bool:
    """False for spaces, joiners and the like, which need no font."""
    invisible = character.isspace() or category(character) in ("Cc", "Cf")
    return not invisible and not VARIATION_SELECTOR.match(character)


@lru_cache(CHOICES_KEPT)
def _choose(characters: frozenset[str], folders: tuple[Path, ...]) -> Fallback:
    """Takes few families, so that the characters of a word look alike."""
    files = sorted({one for folder in folders for one in folder.rglob("*")})
    read = (_read(one, characters) for one in files if one.suffix.lower() in SUFFIXES)
    fonts = [font for font in read if font and font.characters]
    families: dict[str, str] = {}
    while useful := [font for font in fonts if font.characters - families.keys()]:
        best = max(useful, key=lambda font: _rank(font, families))
        families = dict.fromkeys(best.characters, best.family) | families
    chosen = tuple(font.file for font in fonts if font.family in families.values())
    return Fallback(families, chosen, "".join(sorted(characters - families.keys())))


def _rank(font: _Font, found: Mapping[str, str]) -> tuple[bool, bool, bool, int]:
    """A font that looks like the shipped one comes first, then the one that adds the most.

    A font with Latin letters also has the digits and punctuation within a Hebrew or Arabic phrase.
    """
    similar = bool(re.search("Sans|Emoji", font.family)) and "Mono" not in font.family
    added = len(font.characters - found.keys())
    return font.style in PLAIN_STYLES, font.has_latin, similar, added


def _read(file: Path, characters: frozenset[str]) -> _Font | None:
    """The first font of the file; None if it is unreadable or not meant for documents."""
    from PIL import ImageFont  # noqa: PLC0415

    for size in SIZES_PX:
        with suppress(OSError):
            font = ImageFont.FreeTypeFont(file, size, layout_engine=ImageFont.Layout.BASIC)
            family, style = font.getname()
            # macOS hides fonts with a dot. Its Last Resort has a placeholder for every character.
            if not family or family.startswith((".", "LastResort", "Last Resort")):
                return None
            empty_box = _glyph(font, IN_NO_FONT)
            present = frozenset(one for one in characters if _glyph(font, one) != empty_box)
            return _Font(file, family, style or "", present, _glyph(font, "a") != empty_box)
    return None


def _glyph(font: FreeTypeFont, character: str) -> tuple[float, bytes]:
    """Width and pixels: Pillow has no other way to tell whether a font has a character."""
    return font.getlength(character), bytes(font.getmask(character))
