"""The most that a link's title and notes may have, in letters that take four bytes each."""

from protocols.kernel.scenario.link_notes import (
    CELLS_MAX,
    DECLARED_MAX_CHARS,
    NOTE_MAX_CHARS,
    NOTES_MAX,
    TITLE_MAX_CHARS,
    Declared,
    Notes,
)

LETTER = "\N{ADLAM CAPITAL LETTER ALIF}"
PICTURE = Declared(
    start=0,
    messages=("s1~s2.AppendEntries " * DECLARED_MAX_CHARS)[: DECLARED_MAX_CHARS - 1],
    cells=tuple(f"Server 1/index {number}" for number in range(CELLS_MAX)),
)
TEXTS = {str(tick): LETTER * NOTE_MAX_CHARS for tick in range(1, NOTES_MAX + 1)}
LONGEST = Notes(LETTER * TITLE_MAX_CHARS, TEXTS, pictures=dict.fromkeys(TEXTS, PICTURE))
