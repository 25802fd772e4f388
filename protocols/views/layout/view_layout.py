"""Lays out a whole view: its body, the words of violations, the legend and the caption."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator
from dataclasses import replace
from functools import lru_cache
from itertools import islice
from math import ceil
from typing import Final, NamedTuple

from protocols.kernel.authoring.state_view import (
    FINAL,
    HELD,
    MISSING,
    CellState,
    Dag,
    Grid,
    Intervals,
    Ledger,
    StateView,
    Tally,
    Tree,
)
from protocols.views.graphics.shapes import Box, Text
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
from protocols.views.layout.table import NO_TABLE, Table, table_of
from protocols.views.palette import BRANCH, HUES
from protocols.views.view_state import ShownCell, ViewState

MARKS_MAX: Final = 4
SAMPLES_MAX: Final = 2
HEIGHT_PX: Final = 264  # with its question, a view then fits the head of the side panel
FOOTER_MIN_PX: Final = 60  # so that rows keep their height when a caption gets longer
CAPTION_LINES_MAX: Final = 5
TWINS_VOTE: Final = "vote of a traitor"
LegendItem = tuple[str, Look]


class ViewLayout(NamedTuple):
    """Groups under keys that stay the same from event to event, and the same in words."""

    groups: Groups
    width: int
    height: int
    table: Table = NO_TABLE


def lay_out(state: ViewState, *, whole: bool = False) -> ViewLayout:
    """The view without its question. With `whole`, nothing is folded and it may be wider.

    The empty group “footer” stands between the body and the words under it.
    """
    content = state.content
    meanings = tuple((words, ()) for words in _meanings(state, (FINAL, HELD, MISSING)).values())
    _, least = _footer(meanings, (), str(content.caption), isinstance(content, Tally), 0)
    # Many rows need all the height that they can get.
    reserve = FOOTER_MIN_PX if len(state.rows) < parts.ROWS_MAX - 1 else 0
    room = 0 if whole else HEIGHT_PX - ceil(max(reserve, least))
    layout = _with_footer(state, body := lay_out_body(state, whole=whole, room=room))
    left = HEIGHT_PX - ceil(layout.height - body.height)
    if layout.height > HEIGHT_PX and room > max(0, left):
        layout = _with_footer(state, body := lay_out_body(state, room=max(left, HEIGHT_PX // 3)))
    if room and layout.height > HEIGHT_PX and "marks" in layout.groups:  # these say more
        layout = _with_footer(state._replace(content=replace(content, caption="")), body)
    return layout._replace(table=table_of(state, body, _violations(state)))


def _meanings(state: ViewState, wanted: Container[CellState]) -> dict[CellState, str]:
    return {one: said for one, said in state.declared.meanings.items() if said and one in wanted}


def _samples(state: CellState, cells: list[ShownCell]) -> tuple[Look, ...]:
    """In several colours of the cells, so that none of them seems to stand for the state."""
    alike = [cell for cell in cells if cell.state == state]
    if state not in (HELD, FINAL):
        return (Look("", alike[-1].hue, state),)
    hues = sorted({cell.hue for cell in alike}, key=str)
    return tuple(Look("", hue, state) for hue in hues[:SAMPLES_MAX])


def _with_footer(state: ViewState, body: Body) -> ViewLayout:
    marks, top = _marks(state, body.height)
    cells = [group.cell for group in body.groups.values() if group.cell]
    # Readers take the sample of a state that no cell has for an empty slot.
    meanings = _meanings(state, {cell.state for cell in cells})
    states = [(words, _samples(one, cells)) for one, words in meanings.items()]
    items = [one for one in legend_items(state.declared, cells) if not _is_named(one, state)]
    states += [(name, (look,)) for name, look in items if look.lie]
    if isinstance(state.content, Tally) and any(cell.of_twin for cell in cells):
        states.append((TWINS_VOTE, (Look("", None, HELD, of_twin=True),)))
    if grid.TRAITORS in body.groups:
        states.append(("traitor", (Look("", None, MISSING, of_twin=True),)))
    if state.over and not marks and any(cell.broken for cell in cells):
        states.append((parts.EARLIER, (Look("", None, HELD, broken=True),)))
    colours = tuple((name, look.hue) for name, look in items if look.hue is not None)
    caption, round_cells = str(state.content.caption), isinstance(state.content, Tally)
    footer, height = _footer(tuple(states), colours, caption, round_cells, top)
    groups = body.groups | {"footer": Group(0, body.height, ())} | marks | footer
    return ViewLayout(groups, max(WIDTH_PX, ceil(body.width) + 6), ceil(height))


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
    """The colour of a node, a row, a column or a branch explains itself."""
    name, look = item
    titles = (
        row.detail if isinstance(state.content, Ledger) else row.title
        for row in state.rows.values()
    )
    return look.hue is not None and (
        name.startswith(BRANCH)
        or (isinstance(state.content, Grid) and _is_column(name, state))
        or name.endswith(tuple(state.nodes.values()))
        or any(name.lower() in one.lower() for one in titles)
    )


def _is_column(name: str, state: ViewState) -> bool:
    """A long run has many cells, so they are read only for a name that could match."""
    rows, prefix = state.rows.values(), f"{state.declared.columns} "
    headings = (f"{prefix}{key}" for row in rows for key in row.cells)
    return any(name in row.cells for row in rows) or (name.startswith(prefix) and name in headings)


def _violations(state: ViewState) -> Iterator[str]:
    worded = ((at, words) for at, words in state.marks.items() if words and at not in state.over)
    for (key, column), words in islice(worded, MARKS_MAX):
        row = state.rows[key]
        own = row.cells[column].text
        subject = {Tree: own, Dag: own or row.title, Ledger: row.detail}.get(
            type(state.content), row.title
        )
        yield words if words[0].isupper() else f"{subject}: {words}"


def _marks(state: ViewState, top: float) -> tuple[Groups, float]:
    """The words of the violations, and the height at which they end."""
    texts: list[Text] = []
    y = 0
    like = Text(0, 0, "", "bad", True, "start", SMALL_PX)
    if state.marks.keys() <= state.over:
        return {}, top
    for sentence in _violations(state):
        lines = parts.wrap(sentence, WIDTH_PX, SMALL_PX, True, 3)
        texts += parts.stacked(lines, like._replace(y=y + 8))
        y += LINE_PX * len(lines) + 1
    return {"marks": Group(0, top, tuple(texts))}, top + y


@lru_cache(128)
def _footer(
    states: tuple[tuple[str, tuple[Look, ...]], ...],
    colours: tuple[tuple[str, int], ...],
    caption: str,
    round_cells: bool,
    y: float,
) -> tuple[Groups, float]:
    groups: Groups = {}
    x, side, radius = 2, 12, 6 if round_cells else 3
    samples = [(name, _sample(looks, side, radius)) for name, looks in states]
    # These are flat, unlike the samples of states.
    samples += [(name, (Box(6, 6, side, 6, f"hue-{hue}", radius=3),)) for name, hue in colours]
    for name, sample in samples:
        words = parts.shorten(name, WIDTH_PX - side - 6, SMALL_PX)
        width = side + 4 + ceil(parts.widest([words]))
        if groups and x + width > WIDTH_PX:
            x, y = 2, y + 15
        groups[f"legend {name}"] = Group(x, y + 3, (*sample, small(side + 4, 6, words, "start")))
        x += width + 9
    y += 16 if samples else 0
    if lines := parts.wrap(caption, WIDTH_PX, SMALL_PX, False, CAPTION_LINES_MAX):
        groups["caption"] = Group(0, y, tuple(parts.stacked(lines, small(0, 8, "", "start"), 14)))
    return groups, y + 14 * len(lines) + 1


def _sample(looks: tuple[Look, ...], side: int, radius: int) -> tuple[parts.Shape, ...]:
    """Small cells that share a square."""
    return tuple(
        shape._replace(x=shape.x + at * side // len(looks))
        for at, look in enumerate(looks)
        for shape in parts.cell_shapes(look, side // len(looks), side, radius=radius // len(looks))
    )
