"""Writes the fonts and the table of character widths in protocols/views/graphics/fonts/.

    apt-get install fonts-dejavu-core  # 2.37
    pip install fonttools==4.69.1
    python scripts/picture_font.py /usr/share/fonts/truetype/dejavu

With these versions it writes the same bytes again. Run it when a protocol needs another character.
"""

import argparse
import json
from pathlib import Path

from fontTools import subset, ttLib  # type: ignore[import-not-found, import-untyped, unused-ignore]

TARGET = Path(__file__).resolve().parent.parent / "protocols/views/graphics/fonts"
FILES = {"regular": "DejaVuSans.ttf", "bold": "DejaVuSans-Bold.ttf"}
RANGES = (
    (0x20, 0x7E),  # ASCII
    (0xA0, 0x17F),  # Latin-1 and Latin Extended-A
    (0x218, 0x21B),  # Romanian
    (0x384, 0x3CE),  # Greek
    (0x400, 0x45F),  # Cyrillic
    (0x490, 0x491),  # Ukrainian
    (0x2010, 0x2027),  # punctuation
    (0x2070, 0x209C),  # superscripts and subscripts
    (0x2190, 0x2195),  # arrows
)
SIGNS = "ʳᵏᶻ′‹›€↻⇒∀∃∅∈∉−√∞∧∨∩∪≈≠≤≥⊂⊆⊤⊥⌈⌉⌊⌋■□▲▶▷▼◀◁◆◇○●◷★⚑✓✕✗⟨⟩\ufffd"


def write_subset(source: Path) -> dict[int, str]:
    """Writes one font. Returns its characters, grouped by their width in font units."""
    font = ttLib.TTFont(source, recalcTimestamp=False)
    # Without kerning and ligatures, the width of a text is the sum of its characters' widths.
    options = subset.Options(layout_features=[], hinting=False, notdef_outline=True, name_IDs=["*"])
    options.drop_tables += ["FFTM", "MATH", "kern"]
    subsetter = subset.Subsetter(options)
    codes = [code for first, last in RANGES for code in range(first, last + 1)]
    subsetter.populate(unicodes=codes, text=SIGNS)
    subsetter.subset(font)
    font.save(TARGET / source.name)
    by_width: dict[int, str] = {}
    for code, glyph in sorted(font.getBestCmap().items()):
        width = font["hmtx"][glyph][0]
        by_width[width] = by_width.get(width, "") + chr(code)
    return by_width


def main() -> None:
    parser = argparse.ArgumentParser(description="Writes the fonts of exported pictures.")
    parser.add_argument("folder", type=Path, help="the folder that holds DejaVuSans.ttf")
    folder = parser.parse_args().folder
    widths = {weight: write_subset(folder / name) for weight, name in FILES.items()}
    table = json.dumps(widths, ensure_ascii=False, sort_keys=True)
    (TARGET / "widths.json").write_text(table + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
