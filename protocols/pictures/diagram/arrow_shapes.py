"""Draws the messages, and labels as many as there is room for."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping
from itertools import pairwise, product
from math import atan, copysign, cos, degrees, hypot, radians, sin, tan
from typing import Final, NamedTuple

from protocols.kernel.common.twins import identity
from protocols.pictures.content.messages import Arrow
from protocols.pictures.content.timeline import Timeline
from protocols.pictures.content.walls import separates
from protocols.pictures.diagram.arrow_styles import WIDTHS_PX, ArrowStyle, arrow_end
from protocols.pictures.diagram.label_space import LabelSpace
from protocols.pictures.diagram.layout import LABEL_PX, Layout
from protocols.pictures.themes import Theme
from protocols.views.graphics.shapes import TEXT_PX, Box, Line, Shape, Text
from protocols.views.graphics.text_width import text_width

DASHES: Final = {"lie": "7 3", "copy": "9 3 2 3"}
LIE_PX: Final = 2.6
LIE_SHARE: Final = 0.1  # of the traitor's colour, behind the label of a lie
LIFELINE_CLEARANCE_PX: Final = 6
PROOF_PX: Final = 9
PROOF_SHARE: Final = 0.3  # of the traitor's colour
LOOP_PX: Final = 26
TAIL_DASHES: Final = "1 3"
BEFORE_WALL_PX: Final = 9  # of a cross
BELOW_CAPTION_PX: Final = 18  # of a cross, from the top of its wall
STUB_MAX_PX: Final = 56  # from the sender to the cross, without a wall
RING_PX: Final = 5
LABEL_HEIGHT_PX: Final = 14
LABEL_OVERHANG_PX: Final = 90  # by which a whole label may be longer than its arrow
LABEL_DISTANCE_PX: Final = 8.5
LABEL_SLOPE_MAX: Final = 2
LABEL_POSITIONS: Final = (0.5, 0.3, 0.7, 0.12, 0.88, 0, 1)  # as shares of the room on an arrow
HELD_PX: Final = 8  # between a delayed message and the wall at which it waits
HELD_FALL_PX: Final = 14  # on its way to the wall
COVERED_MAX_COLUMNS: Final = 9
FAULT_COVERED_MAX_COLUMNS: Final = 5  # on more of another arrow, “lie” would be said of that one
LIE_COVERED_MAX_COLUMNS: Final = (FAULT_COVERED_MAX_COLUMNS, 24, 72)
"""for a label of two lines; the wider limits apply only where no equal lie has a freer place"""
EQUAL_ARROWS_MAX: Final = 3  # of one phase and tick, which each sender still labels
BROADCAST_TRIES_MAX: Final = 4


class Route(NamedTuple):
    """A message with its lines: one, or more if it goes to the sender itself or waits at a wall.

    `tails` go on faintly from the cross of a stopped message to its receivers.
    """

    arrow: Arrow
    style: ArrowStyle
    lines: list[Line]
    tails: list[Line]


def route(arrow: Arrow, style: ArrowStyle, timeline: Timeline, layout: Layout) -> Route:
    """A stopped message ends on the side of its sender."""
    lanes = layout.lanes
    x, target = lanes.x[arrow.sender], lanes.x[arrow.receiver]
    withheld = layout.withheld.get((arrow.sent, arrow.receiver, arrow.label))
    y, y2 = withheld or layout.span(arrow.sent, arrow.end)
    side = copysign(1, target - x)
    start, end = x + side * LIFELINE_CLEARANCE_PX, target - side * LIFELINE_CLEARANCE_PX
    missed: list[float] = []  # the x of the receivers
    if x == target:
        points = [(start, y), (x + LOOP_PX, y), (x + LOOP_PX, y2), (start, y2)]
    elif cross := timeline.crosses.get(arrow.end or -1):
        stop = lanes.wall(cross.gap) - side * BEFORE_WALL_PX
        cuts = (p.start for p in timeline.periods if p.kind == "cut" and p.start < cross.drops[0])
        top = layout.y.get(max(cuts, default=-1), layout.top) + BELOW_CAPTION_PX
        points = [(start, y), (stop, min(max(y + (y2 - y) * (stop - x) / (target - x), top), y2))]
        if arrow.sent in timeline.shared and arrow.sent not in timeline.exchanged:
            missed = [lanes.x[timeline.run.events[one].receiver or ""] for one in cross.drops]
    elif arrow.fate in ("you", "loss", "partition", "withheld"):
        stub = min(lanes.room(arrow.sender) / 2, STUB_MAX_PX)
        points = [(start, y), (x + side * stub, y + (y2 - y) * stub / abs(target - x))]
        missed = [target]
    else:
        end = target - side * lanes.gap / 5 if arrow.fate == "in flight" else end
        points = [(start, y), *_waiting(arrow, timeline, layout), (end, y2)]
    dashes = DASHES["lie"] if arrow.lie else DASHES["copy"] if arrow.copy else ""
    width, faint = WIDTHS_PX[style.weight], WIDTHS_PX["quiet"]
    lines = [Line(*a, *b, style.colour, width, dashes) for a, b in pairwise(points)]
    tails = [Line(*points[-1], one, y2, style.colour, faint, TAIL_DASHES) for one in missed]
    return Route(arrow, style, lines, tails)


def _waiting(arrow: Arrow, timeline: Timeline, layout: Layout) -> list[tuple[float, float]]:
    """Where a delivered message reaches the wall that delays it, and where it goes on."""
    if arrow.fate != "delivered" or arrow.end is None:
        return []
    x, target = layout.lanes.x[arrow.sender], layout.lanes.x[arrow.receiver]
    y, y2 = layout.span(arrow.sent, arrow.end)
    for one in timeline.periods:
        if one.kind != "held" or one.end is None or not arrow.sent < one.end < arrow.end:
            continue
        event = timeline.run.events[one.start]
        if not separates(event, identity(arrow.sender), identity(arrow.receiver)):
            continue
        if walls := [w for w in layout.lanes.walls(event) if min(x, target) < w < max(x, target)]:
            at = min(walls, key=lambda wall: abs(wall - x)) - copysign(HELD_PX, target - x)
            began, healed = (layout.y.get(seq, layout.top) for seq in (one.start, one.end))
            healed = min(max(healed, y), y2)
            return [(at, min(max(y + HELD_FALL_PX, began), healed)), (at, healed)]
    return []


def proof_mark(line: Line, theme: Theme) -> Line:
    """The wide, pale line behind a message that is part of a proof."""
    return line._replace(stroke=theme.traitor_wash(PROOF_SHARE), width=PROOF_PX, dashes="")


def draw_arrows(routes: list[Route], space: LabelSpace, theme: Theme) -> list[Shape]:
    """Draws the lines and their ends, and enters them in `space`.

    A lie has the traitor's colour, and only its head has that of its meaning.
    """
    proofs = (line for one in routes if one.arrow.proof for line in one.lines)
    shapes: list[Shape] = [proof_mark(line, theme) for line in proofs]
    for arrow, style, lines, tails in routes:
        for tail in tails:
            shapes += [tail, Box(tail.x2, tail.y2, RING_PX, RING_PX, theme.panel, style.colour)]
        for line in lines:
            shapes.append(line._replace(stroke=theme.traitor, width=LIE_PX) if arrow.lie else line)
        shapes += arrow_end(lines[-1], arrow.fate, style, theme)
        space.reserve(Box(lines[-1].x2, lines[-1].y2, 10, 6, ""))
        for line in lines if arrow.label else ():
            space.add_line(line)
    return shapes


def draw_labels(
    routes: list[Route], shared: Mapping[int, str], space: LabelSpace, theme: Theme
) -> list[Shape]:
    """One label for each broadcast, group of equal replies, or single message.

    Many equal arrows of one phase and tick have one label too. Messages with a fault choose first.
    `shared` is that of the Timeline.
    """
    arrows = [one.arrow for one in routes]
    ends = Counter(_arrival(one) for one in arrows if one.look.weight == "reply" and one.end)
    starts = Counter((one.sent_at, one.label) for one in arrows if one.look.phase)
    shapes, explained = _explained_lies(routes, shared, space, theme)
    groups: dict[tuple[str, Hashable], list[Route]] = {}
    for one in sorted(routes, key=_label_order):
        arrow = one.arrow
        if arrow.sent in explained:
            continue
        point: Hashable = arrow.sender, one.lines[0].y
        if arrow.proof:
            point = "proof", arrow.sent
        elif arrow.fate == "withheld" or arrow.lie:
            point = arrow.sender, arrow.sent_at
        elif arrow.sent in shared or ends[_arrival(arrow)] > 1:
            point = _arrival(arrow)
        elif starts[arrow.sent_at, arrow.label] > EQUAL_ARROWS_MAX:
            point = arrow.sent_at
        if label := arrow.label if arrow.proof else shared.get(arrow.sent, arrow.label):
            groups.setdefault((label, point), []).append(one)
    for (label, _), same in groups.items():
        shapes += _label(label, same, space, theme)
    return shapes


def _explained_lies(
    routes: list[Route], shared: Mapping[int, str], space: LabelSpace, theme: Theme
) -> tuple[list[Shape], set[int]]:
    """Labels the first of equal lies that has room, with what an honest node would have sent.

    Also gives the `Arrow.sent` of the arrows that need no other label.
    """
    equal: dict[Hashable, dict[tuple[str, int], list[Route]]] = {}
    for lie in routes:
        if lie.arrow.instead:
            label = lie.arrow.label if lie.arrow.proof else shared.get(lie.arrow.sent)
            sending = label or lie.arrow.label, lie.arrow.sent_at
            equal.setdefault(lie.arrow.lie_key, {}).setdefault(sending, []).append(lie)
    shapes: list[Shape] = []
    explained: set[int] = set()
    for broadcasts in equal.values():
        for covered_max, ((label, _), lies) in product(LIE_COVERED_MAX_COLUMNS, broadcasts.items()):
            if found := _lie_label(label, lies, covered_max, space, theme):
                shapes += found
                explained.update(lie.arrow.sent for lie in lies)
                break
    return shapes, explained


def _lie_label(
    label: str, broadcast: list[Route], covered_max: int, space: LabelSpace, theme: Theme
) -> list[Shape]:
    """Draws the label above its `instead`, or nothing if they have no room."""
    arrow, lines = broadcast[0].arrow, _labelled_lines(broadcast)
    width = max(text_width(label, LABEL_PX, bold=True), text_width(arrow.instead, LABEL_PX)) + 8
    size = width, 2 * LABEL_HEIGHT_PX
    for is_level in (False, True):
        boxes = _places(lines, size, theme.traitor_wash(LIE_SHARE), is_level)
        if box := space.take_best(_before_wall(boxes, arrow, lines), covered_max):
            dx, dy = (LABEL_HEIGHT_PX / 2 * turn(radians(box.angle)) for turn in (sin, cos))
            like = Text(box.x + dx, box.y - dy, label, theme.traitor, True, size=LABEL_PX)
            below = like._replace(x=box.x - dx, y=box.y + dy, text=arrow.instead, bold=False)
            return [box, like._replace(angle=box.angle), below._replace(angle=box.angle)]
    return []


def _label_order(one: Route) -> tuple[bool, ...]:
    return not one.arrow.proof, not one.arrow.faults, one.arrow.fate != "you"


def _arrival(arrow: Arrow) -> Hashable:
    return arrow.receiver, arrow.end_at, arrow.fate, arrow.label


def _labelled_line(one: Route) -> Line:
    if one.arrow.sender == one.arrow.receiver:
        return one.lines[1]
    if one.arrow.fate == "partition":
        return one.lines[0]
    return max(one.lines + one.tails, key=lambda line: abs(line.x2 - line.x))


def _labelled_lines(broadcast: list[Route]) -> list[Line]:
    """Chooses the shortest few, and last the longest."""
    lines = sorted(map(_labelled_line, broadcast), key=lambda line: abs(line.x2 - line.x))
    return [*lines[:-1][: BROADCAST_TRIES_MAX - 1], lines[-1]]


def _label(label: str, broadcast: list[Route], space: LabelSpace, theme: Theme) -> list[Shape]:
    """The label, or a shorter form of it that has room, or nothing. No word is cut."""
    arrow, style, *_ = broadcast[0]
    lines = _labelled_lines(broadcast)
    room = max(abs(lines[-1].x2 - lines[-1].x), 110) + LABEL_OVERHANG_PX
    colour = theme.muted if style.weight == "quiet" else style.colour
    colour = theme.traitor if arrow.lie else colour
    bold = style.weight == "request"
    texts = (label, arrow.label, arrow.label.partition(": ")[2], arrow.remarks)
    fitting = (one for one in texts if one and text_width(one, LABEL_PX, bold) <= room)
    is_traitors = (arrow.lie or arrow.fate == "withheld") and not arrow.proof
    covered_max = FAULT_COVERED_MAX_COLUMNS if is_traitors else COVERED_MAX_COLUMNS
    for text, is_level in product(dict.fromkeys(fitting), (False, True)):
        size = text_width(text, LABEL_PX, bold) + 4, LABEL_HEIGHT_PX
        boxes = _before_wall(_places(lines, size, theme.panel, is_level), arrow, lines)
        if box := space.take_best(boxes, covered_max):
            background = box._replace(height=TEXT_PX)
            return [
                background,
                Text(box.x, box.y, text, colour, bold, size=LABEL_PX, angle=box.angle),
            ]
    return []


def _before_wall(boxes: Iterator[Box], arrow: Arrow, lines: list[Line]) -> Iterator[Box]:
    """Keeps the boxes on the sender's side, if one wall stops all the lines."""
    if arrow.fate == "partition" and len({line.x2 for line in lines}) == 1:
        return (_before_cross(box, lines[0]) for box in boxes)
    return boxes


def _before_cross(box: Box, line: Line) -> Box:
    """The box, moved back as far as it reaches beyond the wall at which the line ends."""
    side = copysign(1, line.x2 - line.x)
    back = side * max(side * (box.x - line.x2) + box.width / 2, 0)
    return box._replace(x=box.x - back, y=box.y - back * tan(radians(box.angle)))


def _places(
    lines: list[Line], size: tuple[float, float], fill: str, is_level: bool
) -> Iterator[Box]:
    """Boxes above the lines, then below them. Beside a steep line they are always level."""
    width, height = size
    distance = LABEL_DISTANCE_PX + (height - LABEL_HEIGHT_PX) / 2
    for side, line, share in product((1, -1), lines, LABEL_POSITIONS):
        dx, dy = line.x2 - line.x, line.y2 - line.y
        if is_level or dy >= abs(dx) * LABEL_SLOPE_MAX:
            along = 0.3 + 0.4 * share  # near an end, it would seem to belong to another arrow
            x = line.x + dx * along + side * (width / 2 + LABEL_DISTANCE_PX)
            yield Box(x, line.y + dy * along, width, height, fill)
            continue
        along = 0.5 + (share - 0.5) * abs(1 - (width + 12) / hypot(dx, dy))
        angle = atan(dy / dx)
        x = line.x + dx * along + side * distance * sin(angle)
        y = line.y + dy * along - side * distance * cos(angle)
        yield Box(x, y, width, height, fill, angle=round(degrees(angle), 1))
