"""What the layouts of all kinds are made of: cells, titles of rows, and folding.

Colours are the names of tokens in static/css/tokens.css.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from functools import lru_cache
from itertools import product
from math import ceil
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import FINAL, GONE, MISSING, CellState, StateView
from protocols.kernel.common.values import text
from protocols.views.graphics import text_width
from protocols.views.graphics.shapes import Box, Line, Symbol, Text
from protocols.views.view_state import CellKey, ShownCell, ShownRow, ViewState

WIDTH_PX: Final = 290
RIGHT_PX: Final = WIDTH_PX - 6  # leaves room for the mark of a violation
PITCH_MAX_PX: Final = 42
PITCH_MIN_PX: Final = 16  # of rows with text
COMPACT_PITCH_PX: Final = 33
MANY_ROWS: Final = 20  # more rows show a pattern, without text
SIGN_MIN_PX: Final = 6
LARGE_PX: Final = 14
SMALL_PX: Final = 12
LINE_PX: Final = 13
FOLD_PX: Final = 18
TITLES_MAX_PX: Final = 104
NOTES_MIN_PX: Final = 59  # so that cells do not move when a node becomes a “candidate”
ROWS_MAX: Final = 8
EMPTY_ROWS: Final = 3
CUT_MIN_CHARS: Final = 5  # a shorter beginning of a text says nothing
EARLIER: Final = "broke a property earlier"
FOLD: Final = ...
"""stands for the rows or columns that are folded away"""
SIGN: Final = re.compile(r"[^\w\s+−-]\d*")
SIGN_STROKES: Final = {"✓": ((-2, 0, -1, 3), (2, -3, -1, 3)), "×": ((-2, -2, 2, 2), (2, -2, -2, 2))}
"""in px from the centre of a cell that is too narrow for the sign as a text"""

width_of = lru_cache(4096)(text_width.text_width)
shorten = lru_cache(1024)(text_width.shorten)
wrap = lru_cache(1024)(text_width.wrap)
key_text = lru_cache(2048, typed=True)(text)
Shape = Box | Line | Symbol | Text


class Group(NamedTuple):
    """Shapes with their origin at (x, y). Groups without a cell lie behind the others.

    A group with a spoken `name` can be selected within `size`: it is a `cell`, or else a fold.
    In a Dag, a block has `related`: a line of text and the keys of groups, for each set of blocks
    that pointing shows. Its edges have `ends`: its own key, then a parent's for each subpath.
    """

    x: float
    y: float
    shapes: tuple[Shape, ...]
    name: str = ""
    size: tuple[float, float] = (0, 0)
    cell: ShownCell | None = None
    related: tuple[tuple[str, tuple[str, ...]], ...] = ()
    ends: tuple[str, ...] = ()


Groups = dict[str, Group]


class Body(NamedTuple):
    """A view without its legend.

    `rows` and `columns` are the keys of those that it shows. `places` has, by row, the depth in a
    Tree or the columns of the visible Intervals.
    """

    groups: Groups
    width: float
    height: float
    rows: Sequence[Any] = ()
    columns: Sequence[Any] = ()
    all_columns: Sequence[Any] = ()
    places: Mapping[Any, Any] = {}


def cell_id(at: CellKey) -> str:
    """The key of a cell's group."""
    return f"cell {key_text(at[0])}/{key_text(at[1])}"


def spoken(declared: StateView, cell: ShownCell, *place: str) -> str:
    """“S1, index 2, 2b, committed”."""
    meaning = declared.meanings[cell.state] or (cell.state if cell.state != "held" else "")
    shown = cell.colour if cell.text == cell.colour[:1].upper() else cell.text
    return ", ".join(filter(None, (*place, shown, meaning, cell.note, *flags(cell))))


def flags(cell: ShownCell) -> tuple[str, ...]:
    """What the outlines of a cell say; an empty text for each that it lacks."""
    return ("a lie" * cell.lie, "of a traitor" * cell.of_twin, "breaks a property" * cell.broken)


def cell_group(
    cell: ShownCell, name: str, box: tuple[float, ...], size: float = 12, radius: float = 4
) -> Group:
    """A cell in the box (left, top, width, height), without its note."""
    x, y, width, height = map(round, box)
    look = Look(cell.text, cell.hue, cell.state, cell.lie, cell.broken, cell.of_twin)
    return Group(x, y, cell_shapes(look, width, height, size, radius), name, (width, height), cell)


class Look(NamedTuple):
    """What decides the shapes of a cell."""

    text: str
    hue: int | None
    state: CellState
    lie: bool = False
    broken: bool = False
    of_twin: bool = False


@lru_cache(2048)
def cell_shapes(
    look: Look, width: float, height: float, size: float = 12, radius: float = 4
) -> tuple[Box | Line | Text, ...]:
    """The shapes of a cell with its top left corner at the origin."""
    x, y, grey = width / 2, height / 2, look.hue is None
    stroke, fill = ("muted", "raised") if grey else (f"hue-{look.hue}", f"wash-{look.hue}")
    ink, dashes = "text" if grey else stroke, ""
    if look.state == FINAL:
        fill, ink = stroke, "panel"
    elif look.state == MISSING and not grey:
        fill, dashes = "panel", "2 2"
    elif look.state == MISSING:
        stroke, fill, ink, dashes = "edge", "panel", "muted", "2 2"
    elif look.state == GONE:
        stroke, fill = "edge", "panel"
    if is_traitors := look.lie or look.of_twin:
        stroke, dashes = "traitor", "4 2"
    radius = min(radius, height / 4) if height < LINE_PX and radius < y else radius
    boxes = [Box(x, y, width, height, fill, stroke, 0, radius, 2 if is_traitors else 1, dashes)]
    words, size, bold = _fitted(look.text, width - 3, height, size, look.state != MISSING)
    texts = centred(words, Text(x, y, "", ink, bold, size=size), size + 1)
    free = (widest(words, size, bold) + 4, len(words) * (size + 1) + 2) if words else (0, 0)
    lines = _strike(width, height, *free) if look.state == GONE else []
    if not words and width >= SIGN_MIN_PX and height >= SMALL_PX:
        strokes = SIGN_STROKES.get(sign_in(look.text), ())
        lines += [Line(x + x1, y + y1, x + x2, y + y2, ink, 1) for x1, y1, x2, y2 in strokes]
    if look.broken:
        boxes.append(Box(x, y, width + 5, height + 5, "none", "bad", 0, radius + 2, 2))
    if look.broken and height > LINE_PX:
        # A letter of 12 px would reach into the texts around the corner.
        boxes.append(Box(width, 0, 11, 11, "bad", "panel", 0, 5.5))
        lines += [Line(width, top, width, end, "panel") for top, end in ((-3.5, 1), (2, 3.5))]
    if look.lie and width > 3 * LINE_PX and height > 2 * LINE_PX and len(words) == 1:
        # At the top, because the next row is drawn later and would cover it.
        boxes.append(Box(12, 1, 22, 13, "traitor", "", 0, 5))
        texts.append(Text(12, 1, "lie", "panel", True))
    return (*boxes, *lines, *texts)


def _strike(width: float, height: float, free_width: float, free_height: float) -> list[Line]:
    """The diagonal of a cell, without the part in the free box at its centre."""
    reach = max(0.15, (1 - min(free_width / width, free_height / height)) / 2)
    dx, dy = round(width * reach), round(height * reach)
    return [
        Line(width - 2, 2, width - dx, dy, "edge"),
        Line(dx, height - dy, 2, height - 2, "edge"),
    ]


def slot(x: float, y: float, width: float, height: float, radius: float = 4) -> Box:
    """A place without a cell, from its top left corner. A cell of the same size covers it."""
    left, top, width, height = round(x), round(y), round(width), round(height)
    return Box(left + width / 2, top + height / 2, width, height, "raised", "line", 0, radius)


@lru_cache(2048)
def largest_size(words: str, width: float, height: float) -> int:
    """Large type if the text then has space around it."""
    fits = height >= 2 * LARGE_PX and width_of(words, LARGE_PX, True) <= width - 8
    return LARGE_PX if fits else SMALL_PX


def cut(words: str, width: float, size: float, bold: bool = False) -> str:
    """The text or its beginning; nothing if too little of it would be left."""
    short = shorten(words, width, size, bold)
    return short if short == words or len(short) > CUT_MIN_CHARS else ""


def _fitted(
    words: str, width: float, height: float, size: float, bold: bool
) -> tuple[Sequence[str], float, bool]:
    """The lines, the size and the weight at which a text fits a box; no lines if it is tiny."""
    least = min(size, SMALL_PX)
    if not words or height < least:
        return (), size, bold
    forms = [(words,), two_lines(words)] if height > 2 * least else [(words,)]
    if size <= height and width_of(words, size, bold) <= width:
        return forms[0], size, bold
    for weight, lines in product((bold, False), forms):
        if widest(lines, least, weight) <= width:
            return lines, least, weight
    if short := cut(words, width, least):
        return (short,), least, False
    letter = words if len(words) == 1 else sign_in(words)
    fits = letter and width_of(letter, least, False) <= width + 2  # it may use the padding
    return ((letter,) if fits else ()), least, False


def sign_in(words: str) -> str:
    """The sign in a text such as “×” or “✓2”; empty for words and numbers."""
    return words[0] if SIGN.fullmatch(words) else ""


@lru_cache(1024)
def two_lines(words: str) -> tuple[str, ...]:
    """The text, broken at the space that makes it narrowest."""
    splits = [(words[:at], words[at + 1 :]) for at, letter in enumerate(words) if letter == " "]
    return min(splits, key=widest) if splits else (words,)


def widest(texts: Iterable[str], size: float = SMALL_PX, bold: bool = False) -> float:
    """The width of the widest text."""
    return max([width_of(one, size, bold) for one in texts] or [0])


def small(x: float, y: float, words: str, anchor: str = "middle", fill: str = "muted") -> Text:
    """A heading or a note."""
    return Text(round(x), round(y), words, fill, False, anchor, SMALL_PX)


def centred(lines: Sequence[str], like: Text, pitch: float = LINE_PX) -> list[Text]:
    """Lines in the style of `like`, around its height."""
    return stacked(lines, like._replace(y=like.y - pitch * (len(lines) - 1) / 2), pitch)


def stacked(lines: Sequence[str], like: Text, pitch: float = LINE_PX) -> list[Text]:
    """Lines in the style of `like`, from its height downwards."""
    return [
        like._replace(y=like.y + pitch * at, text=line) for at, line in enumerate(lines) if line
    ]


def fold_group(x: float, y: float, height: float = FOLD_PX) -> Group:
    """The “…” that opens the whole view."""
    dots = Text(FOLD_PX / 2, height / 2 - 3, "…", "accent", True, size=13)
    return Group(round(x), round(y), (dots,), "Show the whole view", (FOLD_PX, height))


def folded(
    keys: Sequence[Any],
    pinned: Collection[Hashable],
    room: float,
    size_of: Callable[[Any], float] = lambda _: 1,
) -> list[Any]:
    """The pinned and then the last keys that fit the room, in order, with FOLD for each gap."""
    first = [at for at, key in enumerate(keys) if key in pinned] if pinned else []
    chosen: set[int] = set()
    for at in (*first, *range(len(keys) - 1, -1, -1)):
        if at not in chosen:
            room -= size_of(keys[at])
            if room < 0 and chosen:
                break
            chosen.add(at)
    shown: list[Any] = []
    for at in sorted(chosen):
        shown += [FOLD, keys[at]] if at and at - 1 not in chosen else [keys[at]]
    return [*shown, FOLD] if keys and len(keys) - 1 not in chosen else shown


def visible_rows(state: ViewState, whole: bool) -> list[Any]:
    """The keys of the rows, with FOLD for old ones. Nodes are never folded away."""
    keys = list(state.rows)
    if whole or len(keys) <= ROWS_MAX:
        return keys
    nodes = state.nodes.keys() & keys
    return folded(keys, nodes | {key for key, _ in state.marks}, ROWS_MAX + len(nodes))


def row_pitch(count: int, whole: bool, room: float = 0) -> int:
    """The distance between rows that share the height `room`, if one is given."""
    if whole or (room <= 0 and count <= ROWS_MAX):
        return COMPACT_PITCH_PX
    share = int(room if room > 0 else ROWS_MAX * COMPACT_PITCH_PX) // max(1, count)
    return max(5 if count > MANY_ROWS else PITCH_MIN_PX, min(PITCH_MAX_PX, share))


def cell_height(pitch: int) -> int:
    """The pitch without the space between rows."""
    return pitch - max(1, pitch // 10)


def titles_width(
    state: ViewState, keys: Iterable[Any], pitch: float, notes_min: int = NOTES_MIN_PX
) -> int:
    """The width of the column with the titles of these rows, and of the space after it."""
    rows = [state.rows[key] for key in keys if key is not FOLD]
    least = notes_min if rows and rows[0].key in state.nodes else 0
    return _titles_width(tuple((row.title, row.note) for row in rows), pitch > 2 * LINE_PX, least)


@lru_cache(256)
def _titles_width(rows: tuple[tuple[str, str], ...], is_tall: bool, least: int) -> int:
    titles: list[str] = []
    for title, note in rows:
        wraps = is_tall and not note and width_of(title, SMALL_PX, True) > TITLES_MAX_PX
        titles += two_lines(title) if wraps else [title]
    notes = widest(note for _, note in rows if is_tall and widest([note]) <= TITLES_MAX_PX)
    needed = max(widest(titles, bold=True), notes, least)
    return round(min(TITLES_MAX_PX, needed)) + 5


def has_title(place: int, pitch: float) -> bool:
    """Of rows that are lower than a line of text, only every second or third has its title."""
    return place % ceil(LINE_PX / pitch) == 0


def title_group(row: ShownRow, middle: float, width: int, pitch: float) -> Groups:
    """The title of a row, with its note if there is room for it."""
    shapes = _title_shapes(row.title, row.note, width - 3, pitch > 2 * LINE_PX)
    return {f"title {text(row.key)}": Group(0, round(middle), shapes)}


@lru_cache(512)
def _title_shapes(title: str, note: str, width: int, is_tall: bool) -> tuple[Shape, ...]:
    fault = {"down": "muted", "paused": "muted", "traitor": "traitor"}.get(note)
    if fault and not is_tall and widest([f"{title} {note}"]) <= width:
        title = f"{title} {note}"
    note = note if is_tall and widest([note]) <= width else ""
    lines_max = 2 if is_tall and not note else 1
    bold = len(wrap(title, width, SMALL_PX, True)) <= lines_max
    like = Text(0, 0, "", fault or "text", bold, "start")
    lines = wrap(title, width, SMALL_PX, bold, lines_max)
    if not note:
        return tuple(centred(lines, like))
    under = small(0, 7, note, "start", fault or "muted")
    return (*stacked(lines, like._replace(y=-6)), under)
