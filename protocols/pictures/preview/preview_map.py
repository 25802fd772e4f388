"""Draws a FaultMap for a link preview. Lengths are in px.

The nodes stand in two rows with their words outside, so no arrow crosses a node or a text.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import accumulate
from math import atan2, degrees
from typing import Final, NamedTuple

from protocols.pictures.preview.preview_faults import FaultMap, MapLink, MapNode
from protocols.pictures.themes import LIGHT
from protocols.views.graphics.shapes import Box, Line, Shape, Symbol, Text
from protocols.views.graphics.text_width import text_width, wrap

LEFT, RIGHT, TOP, BOTTOM = 16, 1184, 196, 620
ROWS_Y: Final = (322, 502)
MIDDLE_Y: Final = sum(ROWS_Y) / 2
WALL_GAP: Final = 40
NODE_HEIGHT: Final = 68
NAME_SIZES: Final = ((38, 1), (32, 1), (27, 1), (23, 1), (19, 1))
STATUS_SIZES: Final = (32, 28, 24, 20)
STATUS_LINES: Final = 2
TAG_SIZE: Final = 28
TAG_HEIGHT: Final = 42
ARROW_CLEARANCE: Final = 8
ARROW_SPREAD: Final = 22  # from the middle of a node towards the other end
HEAD: Final = "M4 0L-22 11V-11Z"
CROSS: Final = "M-15 -15L15 15M-15 15L15 -15"
CURVE_STEPS: Final = 24
Point = tuple[float, float]


class _Place(NamedTuple):
    """The middle of a node, and the width for its texts."""

    x: float
    y: float
    room: float


def draw_map(found: FaultMap) -> Iterator[Shape]:
    """The sides with their nodes, the walls between them, and the links."""
    columns = [(len(side) + 1) / 2 for side in found.sides]
    column = (RIGHT - LEFT - WALL_GAP * (len(columns) - 1)) / sum(columns)
    lefts = list(accumulate((column * one + WALL_GAP for one in columns[:-1]), initial=LEFT))
    walls = [left - WALL_GAP / 2 for left in lefts[1:]]
    places: dict[str, _Place] = {}
    for side, left, count in zip(found.sides, lefts, columns, strict=True):
        width = column * count
        yield Box(left + width / 2, (TOP + BOTTOM) / 2, width, BOTTOM - TOP, LIGHT.panel, radius=20)
        for index, node in enumerate(side):
            places[node.id] = _Place(left + column * (index + 1) / 2, ROWS_Y[index % 2], column)
    for x in walls:
        yield Line(x, TOP, x, BOTTOM, LIGHT.lane if found.healed else LIGHT.text, 7, "22 12")
    tags: list[Box] = []
    above: list[Shape] = []
    for link in reversed(found.links):
        points = _path(places[link.sender], places[link.receiver])
        yield from _link(link, points, [] if found.healed else walls)
        if link.fault:
            above += _link_tag(link, points, tags)
    yield from above
    for node in (one for side in found.sides for one in side):
        yield from _node(node, places[node.id])
    if walls:
        width = text_width(found.wall, TAG_SIZE, bold=True) + 28
        x = min(max(walls[0], LEFT + width / 2), RIGHT - width / 2)
        yield from _tag(found.wall, Box(x, TOP, width, TAG_HEIGHT, ""), LIGHT.warn)


def _node(node: MapNode, place: _Place) -> Iterator[Shape]:
    x, y, room = place
    hue = LIGHT.text if node.hue is None else LIGHT.hue(node.hue)
    fill, outline, ink, words = {
        "violates": (LIGHT.bad, LIGHT.bad, LIGHT.panel, LIGHT.bad),
        "traitor": (LIGHT.panel, LIGHT.traitor, LIGHT.traitor, LIGHT.traitor),
        "stopped": (LIGHT.line, LIGHT.muted, LIGHT.muted, LIGHT.muted),
        "holds": (hue, LIGHT.text, LIGHT.panel, hue),
        "plain": (LIGHT.panel, hue, hue, LIGHT.muted),
    }[node.look]
    size, names = fitted(node.title, room - 44, NAME_SIZES)
    width = max(text_width(names[0], size, bold=True) + 32, NODE_HEIGHT)
    dashes = "12 7" if node.look in ("traitor", "stopped") else ""
    yield Box(x, y, width, NODE_HEIGHT, fill, outline, 0, NODE_HEIGHT / 2, 5, dashes)
    yield Text(x, y, names[0], ink, True, size=size)
    rows: list[tuple[str, int, str]] = []
    if node.fault:
        fault = f"✕ {node.fault}" if node.fault == "down" else node.fault
        size, lines = _status(fault, room - 16, 1)
        rows.append((lines[0], size, LIGHT.traitor if node.look == "traitor" else LIGHT.warn))
    size, lines = _status(node.status, room - 16, STATUS_LINES - len(rows))
    rows += [(line, size, words) for line in lines]
    pitch = STATUS_SIZES[0] + 2
    first = (
        y + NODE_HEIGHT / 2 + 22 if y > MIDDLE_Y else y - NODE_HEIGHT / 2 + 12 - len(rows) * pitch
    )
    for row, (line, size, colour) in enumerate(rows):
        yield Text(x, first + row * pitch, line, colour, True, size=size)


def fitted(text: str, room: float, sizes: Iterable[tuple[int, int]]) -> tuple[int, list[str]]:
    """The first font size at which the text is whole, or else the last, and its bold lines.

    Each size comes with the number of lines that fit.
    """
    for size, lines_max in sizes:
        lines = wrap(text, room, size, True, lines_max)
        if " ".join(lines) == text:
            break
    return size, lines


def _status(text: str, room: float, lines_max: int) -> tuple[int, list[str]]:
    """As `fitted`, but with “leader,” above “term 3”."""
    size, lines = fitted(text, room, ((one, lines_max) for one in STATUS_SIZES))
    parts = text.replace(", ", ",\n", 1).splitlines()
    fits = len(lines) == len(parts) == 2 and max(text_width(p, size, True) for p in parts) <= room
    return size, parts if fits else lines


def _path(start: _Place, end: _Place) -> list[Point]:
    """Points from one node to the other. Within a row they curve towards the other row."""
    spread = ARROW_SPREAD if end.x > start.x else -ARROW_SPREAD
    edge = NODE_HEIGHT / 2 + ARROW_CLEARANCE
    x, x2 = start.x + spread, end.x - spread
    y, y2 = (one.y + (edge if one.y < MIDDLE_Y else -edge) for one in (start, end))
    bend = MIDDLE_Y - y if y == y2 else 0
    shares = (step / CURVE_STEPS for step in range(CURVE_STEPS + 1))
    return [(x + (x2 - x) * t, y + (y2 - y) * t + 4 * bend * t * (1 - t)) for t in shares]


def _colour(link: MapLink) -> str:
    if link.fault:
        return LIGHT.traitor if link.fault in ("lie", "withheld") else LIGHT.amber
    return LIGHT.lane if link.hue is None else LIGHT.hue(link.hue)


def _link(link: MapLink, points: list[Point], walls: list[float]) -> Iterator[Shape]:
    """A message that a wall stops ends there. Another that does not arrive has a cross midway."""
    colour, width = _colour(link), 8 if link.fault else 5
    (x, _), (x2, _) = points[0], points[-1]
    cross = None if link.arrives else points[CURVE_STEPS * 2 // 3]
    between = [wall for wall in walls if min(x, x2) < wall < max(x, x2)]
    if cross and between and not link.fault:
        wall = min(between, key=lambda one: abs(one - x))
        points = [one for one in points if abs(one[0] - x) < abs(wall - x)]
        cross = wall, points[-1][1]
        points.append(cross)
    elif not link.both_ways:
        (a, b), (tip_x, tip_y) = points[-2:]
        yield Symbol(tip_x, tip_y, HEAD, colour, colour, degrees(atan2(tip_y - b, tip_x - a)))
    yield Symbol(0, 0, "M" + "L".join(f"{a:.0f} {b:.0f}" for a, b in points), colour, width=width)
    if cross:
        yield Symbol(*cross, CROSS, LIGHT.panel, width=16)
        yield Symbol(*cross, CROSS, LIGHT.text, width=8)


def _link_tag(link: MapLink, points: list[Point], tags: list[Box]) -> list[Shape]:
    """The word for its fault, unless other words take its places. Adds its box to `tags`."""
    width = text_width(link.fault, TAG_SIZE, bold=True) + 24
    (x, y), (cross_x, _) = points[CURVE_STEPS // 2], points[CURVE_STEPS * 2 // 3]
    distance = width / 2 + 26
    for middle in (
        (x,)
        if link.arrives
        else (cross_x - distance, cross_x + distance)[:: 1 if x < cross_x else -1]
    ):
        box = Box(middle, y, width, TAG_HEIGHT, "")
        if all(abs(box.x - one.x) > (box.width + one.width) / 2 for one in tags):
            tags.append(box)
            return _tag(
                link.fault, box, LIGHT.warn if _colour(link) == LIGHT.amber else _colour(link)
            )
    return []


def _tag(words: str, box: Box, ink: str) -> list[Shape]:
    frame = box._replace(fill=LIGHT.warn_wash, stroke=ink, radius=10, stroke_width=3)
    return [frame, Text(box.x, box.y, words, ink, True, size=TAG_SIZE)]
