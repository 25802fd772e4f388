"""Small pictures of a run for a page: its arrows, or the cells of its first state view.

They have no small text, and their colours are the page's tokens, so they follow its theme.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from math import hypot
from typing import Any, Final

from protocols.kernel.authoring.state_view import Dag, Ledger, Tree
from protocols.pictures.content.messages import Arrow
from protocols.pictures.content.timeline import read_timeline
from protocols.pictures.view_picture import moved
from protocols.run import Run
from protocols.views.graphics.shapes import Box, Line, Shape, Symbol, Text, element
from protocols.views.layout.parts import Look, cell_shapes, centred, wrap
from protocols.views.palette import Palette
from protocols.views.view_state import MAIN, ShownCell, ViewState, short_title

WIDTH_PX: Final = 200
HEIGHT_PX: Final = 130
TALL_PX: Final = 200
MARGIN_PX: Final = 8
LANE_MARGIN_PX: Final = 20
HEAD_PX: Final = 5
DROPPED_SHARE: Final = 0.6
"""of its way that a dropped message goes"""
GAP_PX: Final = 3
TITLES_PX: Final = 24
HEADINGS_PX: Final = 16
CELL_MAX_PX: Final = 36
LEDGER_CELL_PX: Final = 84
TYPE_PX: Final = 12
ROWS_MAX: Final = 5
COLUMNS_MAX: Final = 6
DAG_COLUMNS_MAX: Final = 4


def arrows_thumbnail(run: Run, first_tick: int, count: int, *, tall: bool = False) -> str:
    """The messages that begin from `first_tick` and end within the first `count` events.

    Only ticks at which an arrow begins or ends take space. Heartbeats are left out, unless there
    are no other messages.
    """
    timeline = read_timeline(run, range(count))
    ended = [
        one
        for one in timeline.arrows
        if one.sent_at >= first_tick and one.end is not None and one.sender != one.receiver
    ]
    arrows = [one for one in ended if one.look.weight != "quiet"] or ended
    height = TALL_PX if tall else HEIGHT_PX
    xs = _spread(timeline.lifelines, LANE_MARGIN_PX, WIDTH_PX - LANE_MARGIN_PX)
    ticks = sorted({tick for one in arrows for tick in (one.sent_at, _end_tick(one))})
    ys = _spread(ticks, MARGIN_PX + GAP_PX, height - MARGIN_PX - GAP_PX)
    traitors = {one.node for one in timeline.periods if one.kind in ("traitor", "twin")}
    paths: dict[str, str] = defaultdict(str)  # one element for each paint keeps the page small
    for node, x in xs.items():
        paint = _stroke("traitor", dashed=True) if node in traitors else _stroke("lane")
        paths[paint] += f"M{x} {MARGIN_PX}V{height - MARGIN_PX}"
    for one, hue in zip(arrows, _hues(arrows), strict=True):
        ends = xs[one.sender], ys[one.sent_at], xs[one.receiver], ys[_end_tick(one)]
        for paint, path in _arrow_paths(one, hue, *ends):
            paths[paint] += path
    return _svg((f'<path {paint} d="{path}"/>' for paint, path in paths.items()), height)


def _hues(arrows: list[Arrow]) -> list[int | None]:
    """If all arrows have one colour, colour tells their phases, for which there are no bands."""
    hues = [one.look.hue for one in arrows]
    phases = [one.look.phase["name"] if one.look.phase else "" for one in arrows]
    if len(set(hues)) > 1 or len(set(phases) - {""}) <= 1:
        return hues
    palette = Palette()
    return [palette[name] for name in phases]


def _end_tick(arrow: Arrow) -> int:
    """A message that is dropped when it is sent still points downwards."""
    return max(arrow.end_at or 0, arrow.sent_at + 1)


def _spread(keys: Iterable[Any], start: int, end: int) -> dict[Any, int]:
    listed = list(keys)
    step = (end - start) / max(1, len(listed) - 1)
    return {key: round(start + step * place) for place, key in enumerate(listed)}


def _stroke(token: str, *, dashed: bool = False) -> str:
    dashes = ' stroke-dasharray="4 3"' * dashed
    return f'stroke="var(--{token})" stroke-width="1.4"{dashes}'


def _arrow_paths(
    arrow: Arrow, hue: int | None, x: int, y: int, x2: int, y2: int
) -> Iterator[tuple[str, str]]:
    """The line and its head or cross, each with its paint."""
    token = "muted" if hue is None else f"hue-{hue}"
    dx, dy = x2 - x, y2 - y
    if arrow.fate == "delivered":
        share = HEAD_PX / hypot(dx, dy)
        back_x, back_y = -dx * share, -dy * share
        corner = f"{back_x - back_y / 3:.1f} {back_y + back_x / 3:.1f}"
        across = f"{back_y * 2 / 3:.1f} {-back_x * 2 / 3:.1f}"
        yield f'fill="var(--{token})" {_stroke(token)}', f"M{x2} {y2}l{corner} {across}z"
    else:
        x2, y2 = round(x + dx * DROPPED_SHARE), round(y + dy * DROPPED_SHARE)
        yield 'stroke="var(--bad)" stroke-width="2.4"', f"M{x2 - 4} {y2 - 4}l8 8m0-8l-8 8"
    yield _stroke(token, dashed=arrow.lie), f"M{x} {y} {x2} {y2}"


def view_thumbnail(run: Run, count: int) -> str:
    """The first state view after `count` events, without notes. Of a large one, a corner."""
    state = next(iter(run.views_at(count - 1).values()))
    match state.content:
        case Tree():
            shapes = _tree(state)
        case Dag():
            shapes = _dag(state)
        case Ledger():
            shapes = _ledger(state, state.content)
        case _:
            shapes = _grid(state)
    # A thumbnail has no tooltip that could complete a cut text.
    whole = (one for one in shapes if not (isinstance(one, Text) and one.text.endswith("…")))
    return _svg((element(_themed(one)) for one in whole), HEIGHT_PX)


def _grid(state: ViewState) -> Iterator[Shape]:
    rows = list(state.rows.values())[:ROWS_MAX]
    columns = list(dict.fromkeys(key for row in rows for key in row.cells))[:COLUMNS_MAX]
    headings = {key: short_title(state.nodes[key]) for key in columns if key in state.nodes}
    left, top = GAP_PX + TITLES_PX, MARGIN_PX + HEADINGS_PX * bool(headings)
    width = (WIDTH_PX - GAP_PX - left) // max(1, len(columns))
    height = (HEIGHT_PX - MARGIN_PX - top) // max(1, len(rows))
    size = (width - GAP_PX, height - GAP_PX)
    for place, key in enumerate(columns):
        if key in headings:
            yield _title(left + width * place + size[0] / 2, top - MARGIN_PX, headings[key])
    for line, row in enumerate(rows):
        y = top + height * line
        yield _title(left / 2, y + size[1] / 2, short_title(row.title))
        for place, key in enumerate(columns):
            x = left + width * place
            if key in row.cells:
                yield from _cell(row.cells[key], x, y, *size)
            else:
                yield Box(x + size[0] / 2, y + size[1] / 2, *size, "none", "line", radius=4)


def _tree(state: ViewState) -> Iterator[Shape]:
    """A first child continues the line of its parent. Parents come before their children."""
    places: dict[Any, tuple[int, int]] = {}
    for key, row in state.rows.items():
        depth, line = places.get(row.detail, (-1, 0))
        if (depth + 1, line) in places.values():
            line = 1 + max(other for _, other in places.values())
        places[key] = (depth + 1, line)
    depths, lines = (1 + max(some) for some in zip(*places.values(), strict=True))
    pitch = min((WIDTH_PX - MARGIN_PX) / depths, (HEIGHT_PX - MARGIN_PX) / lines)
    side = min(CELL_MAX_PX, round(pitch * 0.75))
    left, top = (WIDTH_PX - pitch * (depths - 1)) / 2, (HEIGHT_PX - pitch * (lines - 1)) / 2
    centres = {key: (left + pitch * x, top + pitch * y) for key, (x, y) in places.items()}
    for key, (x, y) in centres.items():
        if parent := centres.get(state.rows[key].detail):
            yield Line(parent[0], parent[1], parent[0], y, "edge")
            yield Line(parent[0], y, x, y, "edge")
    for key, (x, y) in centres.items():
        yield from _cell(state.rows[key].cells[MAIN], x - side / 2, y - side / 2, side, side)


def _dag(state: ViewState) -> Iterator[Shape]:
    """Of the blocks that share a row and a column, only the last."""
    rows = list(state.rows.values())[:ROWS_MAX]
    columns = sorted({one.column for row in rows for one in row.detail.values()})[:DAG_COLUMNS_MAX]
    across, down = WIDTH_PX // max(1, len(columns)), (HEIGHT_PX - MARGIN_PX) // max(1, len(rows))
    width, height = min(CELL_MAX_PX, across * 0.56), min(CELL_MAX_PX, down - MARGIN_PX)
    blocks = {
        (across * (columns.index(links.column) + 0.5), MARGIN_PX / 2 + down * (line + 0.5)): (
            row,
            key,
        )
        for line, row in enumerate(rows)
        for key, links in row.detail.items()
        if links.column in columns
    }
    centres = {key: centre for centre, (_, key) in blocks.items()}
    path = "".join(
        f"M{x - width / 2:.0f} {y:.0f} {parent[0] + width / 2:.0f} {parent[1]:.0f}"
        for (x, y), (row, key) in blocks.items()
        for parent in filter(None, map(centres.get, row.detail[key].parents))
    )
    yield Symbol(0, 0, path, "edge", width=0.8)
    for (x, y), (row, key) in blocks.items():
        yield from _cell(row.cells[key], x - width / 2, y - height / 2, width, height)


def _ledger(state: ViewState, ledger: Ledger) -> Iterator[Shape]:
    """Only the lines that have a colour."""
    lines = [row for key, row in state.rows.items() if key not in ledger.totals]
    rows = [row for row in lines if row.cells[MAIN].hue is not None][:ROWS_MAX]
    pitch = (HEIGHT_PX - 2 * MARGIN_PX) / max(1, len(rows))
    height, x = min(2 * TYPE_PX, pitch - GAP_PX), WIDTH_PX - MARGIN_PX - LEDGER_CELL_PX
    for line, row in enumerate(rows):
        y, cell = MARGIN_PX + pitch * (line + 0.5), row.cells[MAIN]
        words = wrap(cell.colour, x - MARGIN_PX - GAP_PX, TYPE_PX, True, 2)
        yield from centred(words, Text(MARGIN_PX, y, "", "text", True, "start", TYPE_PX))
        yield from _cell(cell, x, y - height / 2, LEDGER_CELL_PX, height)


def _title(x: float, y: float, words: str) -> Text:
    return Text(x, y, words, "muted", True, size=TYPE_PX - 1)


def _cell(cell: ShownCell, x: float, y: float, width: float, height: float) -> Iterator[Shape]:
    look = Look(cell.text, cell.hue, cell.state)
    return moved(cell_shapes(look, width, height, TYPE_PX), x, y, 1)


def _themed(shape: Shape) -> Shape:
    tokens = {name: getattr(shape, name, "") for name in ("fill", "stroke")}
    colours: dict[str, Any] = {
        name: f"var(--{token})" for name, token in tokens.items() if token not in ("", "none")
    }
    return shape._replace(**colours)


def _svg(elements: Iterable[str], height: int) -> str:
    attributes = f'class="thumbnail" viewBox="0 0 {WIDTH_PX} {height}" fill="none"'
    return f'<svg {attributes} aria-hidden="true">{"".join(elements)}</svg>'
