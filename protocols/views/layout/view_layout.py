"""Lays out a whole view: its body, the words of violations, the legend and the caption."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from math import ceil
from typing import Final, NamedTuple

from protocols.graphics.shapes import Box, Text
from protocols.kernel.authoring.state_view import (
    FINAL,
    HELD,
    Dag,
    Grid,
    Intervals,
    Ledger,
    StateView,
    Tally,
    Tree,
)
from protocols.views.layout import dag, grid, intervals, ledger, parts, tally, tree
from protocols.views.layout.parts import (
    LINE_PX,
    SMALL_PX,
    WIDTH_PX,
    Body,
    Group,
    Groups,
    Look,
    small,
)
from protocols.views.palette import HUES
from protocols.views.view_state import ShownCell, ViewState

MARKS_MAX: Final = 4
SAMPLES_MAX: Final = 4
MARK_BESIDE_MIN_PX: Final = 90
FOOTER_MIN_PX: Final = 38  # so that a view keeps its size when its legend appears
EARLIER: Final = "broke a property earlier"
TWINS_VOTE: Final = "vote of a traitor"
LegendItem = tuple[str, Look]


class ViewLayout(NamedTuple):
    """Groups under keys that stay the same from event to event."""

    groups: Groups
    width: int
    height: int


def lay_out(state: ViewState, *, whole: bool = False) -> ViewLayout:
    """The view without its question. With `whole`, nothing is folded and it may be wider."""
    body = lay_out_body(state, whole=whole, room=0 if whole else parts.BODY_PX)
    marks, top = _marks(state, body) if state.marks else ({}, body.height)
    cells = [group.cell for group in body.groups.values() if group.cell]
    items = [one for one in legend_items(state.declared, cells) if not _is_named(one, state)]
    states = [(name, _like_its_cells(look, cells)) for name, look in items if look.hue is None]
    if isinstance(state.content, Tally) and any(cell.of_twin for cell in cells):
        states.append((TWINS_VOTE, (Look("", None, HELD, of_twin=True),)))
    if state.over and not marks and any(cell.broken for cell in cells):
        states.append((EARLIER, (Look("", None, HELD, broken=True),)))
    colours = tuple((name, look.hue) for name, look in items if look.hue is not None)
    caption, round_cells = str(state.content.caption), isinstance(state.content, Tally)
    footer, y = _footer(tuple(states), colours, caption, round_cells, top)
    height = y if whole else max(y, body.height + FOOTER_MIN_PX)
    return ViewLayout(
        body.groups | marks | footer, max(WIDTH_PX, ceil(body.width) + 6), ceil(height)
    )


def lay_out_body(state: ViewState, *, whole: bool = False, room: int = 0) -> Body:
    """Only the cells with their titles. They grow to the height `room`, with empty slots."""
    match state.content:
        case Grid():
            return grid.lay_out(state, state.content, whole, room)
        case Tree():
            return tree.lay_out(state, state.content, whole, room)
        case Dag():
            return dag.lay_out(state, whole, room)
        case Ledger():
            return ledger.lay_out(state, state.content, whole, room)
        case Intervals():
            return intervals.lay_out(state, whole, room)
    return tally.lay_out(state, whole, room)


def _like_its_cells(look: Look, cells: list[ShownCell]) -> tuple[Look, ...]:
    """The samples of a state or of a lie, in the colours of the latest such cells."""
    alike = [cell for cell in cells if (cell.lie if look.lie else cell.state == look.state)]
    hues = dict.fromkeys(cell.hue for cell in sorted(alike, key=lambda cell: cell.wrote or 0))
    count = SAMPLES_MAX if look.state in (HELD, FINAL) and not look.lie else 1
    return tuple(look._replace(hue=hue) for hue in list(hues)[-count:])


def legend_items(declared: StateView, cells: Iterable[ShownCell]) -> tuple[LegendItem, ...]:
    """What these cells need explained: their states, lies, and colours that no text repeats."""
    states, colours, repeated, lie = set(), {}, set(), False
    for cell in cells:
        states.add(cell.state)
        colours[cell.colour] = cell.hue
        lie = lie or cell.lie
        if cell.colour in repeated:
            continue
        if cell.colour in cell.text or cell.text.startswith(cell.colour.rpartition(" ")[2]):
            repeated.add(cell.colour)
    items = [
        (words, Look("", None, s))
        for s, words in declared.meanings.items()
        if words and s in states
    ]
    if lie:
        items.append(("lie", Look("", None, HELD, lie=True)))
    names = sorted(colours.keys() - repeated, key=lambda name: (len(name), name))
    if len(names) <= len(HUES):
        items += [(name, Look("", colours[name], FINAL)) for name in names]
    return tuple(items)


def _is_named(item: LegendItem, state: ViewState) -> bool:
    """Whether the item is the colour of a node or a row, which the view names anyway."""
    name, look = item
    titles = (
        row.detail if isinstance(state.content, Ledger) else row.title
        for row in state.rows.values()
    )
    return look.hue is not None and (
        name.endswith(tuple(state.nodes.values()))
        or any(name.lower() in one.lower() for one in titles)
    )


def _marks(state: ViewState, body: Body) -> tuple[Groups, float]:
    """The words of the violations: beside their rows if there is room, else under the body."""
    texts: list[Text] = []
    y, room, free = body.height, WIDTH_PX - body.width - 12, dict(body.rows or {})
    like = Text(0, 0, "", "bad", True, "start", SMALL_PX)
    current = {at: words for at, words in state.marks.items() if at not in state.over}
    if not current:
        return {}, y
    worded = [(at, words) for at, words in current.items() if words]
    for (key, column), words in worded[:MARKS_MAX]:
        lines = parts.wrap(words, room, SMALL_PX, True) if room >= MARK_BESIDE_MIN_PX else []
        if key in free and len(lines) in (1, 2):
            texts += parts.centred(lines, like._replace(x=body.width + 12, y=free.pop(key)))
            continue
        row = state.rows[key]
        own = row.cells[column].text
        subject = {Tree: own, Dag: own or row.title, Ledger: row.detail}.get(
            type(state.content), row.title
        )
        sentence = words if words[0].isupper() else f"{subject}: {words}"
        lines = parts.wrap(sentence, WIDTH_PX, SMALL_PX, True, 2)
        texts += parts.stacked(lines, like._replace(y=y + 8))
        y += LINE_PX * len(lines) + 3
    return {"marks": Group(0, 0, tuple(texts))}, y


@lru_cache(128)
def _footer(
    states: tuple[tuple[str, tuple[Look, ...]], ...],
    colours: tuple[tuple[str, int], ...],
    caption: str,
    round_cells: bool,
    y: float,
) -> tuple[Groups, float]:
    groups: Groups = {}
    x, side = 3, 12 if round_cells else 16
    samples = [(name, *_sample(looks, side, 6 if round_cells else 3)) for name, looks in states]
    # These are flat, unlike the samples of states.
    samples += [
        (name, (Box(side / 2, 6, side, 6, f"hue-{hue}", radius=3),), side) for name, hue in colours
    ]
    for name, sample, end in samples:
        words = parts.shorten(name, WIDTH_PX - end - 8, SMALL_PX)
        width = end + 5 + ceil(parts.widest([words]))
        if x > 3 and x + width > WIDTH_PX:
            x, y = 3, y + 17
        groups[f"legend {name}"] = Group(x, y + 4, (*sample, small(end + 5, 6, words, "start")))
        x += width + 12
    y += 20 if samples else 0
    if lines := parts.wrap(caption, WIDTH_PX, SMALL_PX, False, 3):
        groups["caption"] = Group(0, y, tuple(parts.stacked(lines, small(0, 8, "", "start"), 14)))
    return groups, y + 14 * len(lines) + 2


def _sample(looks: tuple[Look, ...], side: int, radius: int) -> tuple[tuple[parts.Shape, ...], int]:
    """Small cells side by side, and their width."""
    if len(looks) == 1:
        return parts.cell_shapes(looks[0], side, 12, radius=radius), side
    side = 12 if radius > 3 else 9
    shapes = (
        shape._replace(x=shape.x + at * (side + 2))
        for at, look in enumerate(looks)
        for shape in parts.cell_shapes(look, side, 12, radius=radius)
    )
    return tuple(shapes), len(looks) * (side + 2) - 2
