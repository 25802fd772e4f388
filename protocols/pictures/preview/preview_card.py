"""Draws the picture of a link preview as SVG. Positions and sizes are in px.

Chat programs show it about 300 px wide, so it has few and large parts.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from math import atan2, copysign, degrees, hypot
from typing import Final

from protocols.kernel.common.twins import identity
from protocols.kernel.scenario.scenario import Scenario
from protocols.pictures import raster
from protocols.pictures.content.beginning import shortened
from protocols.pictures.content.selection import headline, preset_title
from protocols.pictures.content.story import account_after
from protocols.pictures.content.twins import TWIN_STATUS
from protocols.pictures.options import DEFAULT_OPTIONS
from protocols.pictures.preview.preview_faults import fault_map
from protocols.pictures.preview.preview_map import draw_map, fitted
from protocols.pictures.preview.preview_summary import PreviewArrow, PreviewNode, Summary, summarize
from protocols.pictures.themes import LIGHT
from protocols.run import Run
from protocols.story.report.cut import cut_sentence, is_cut
from protocols.story.words.title import has_story
from protocols.views.graphics.shapes import element, xml_text
from protocols.views.graphics.text_width import FONT_FAMILY, shorten, text_width

SUMMARY_FAULTS_MAX: Final = 3
WIDTH: Final = 1200
HEIGHT: Final = 630
MARGIN: Final = 40
DIAGRAM_MARGIN: Final = 12
BRAND_Y, HEADLINE_Y, HEADS_Y, STATUS_Y = 54, 180, 318, 574  # the middle of each row
ARROWS_TOP, ARROWS_BOTTOM = 380, 508
PILL_HEIGHT: Final = 80
PILL_PADDING: Final = 14
PILL_GAP: Final = 10
LINE_HEIGHT_EM: Final = 1.12
BRAND_SIZE: Final = 48
# Font sizes, each with the number of lines that fit. A text takes the first that is enough.
Sizes = Sequence[tuple[int, int]]
HEADLINE_SIZES: Final = ((76, 2), (68, 2), (60, 2), (54, 2), (48, 3), (42, 3), (36, 4))
STORY_Y: Final = 130
STORY_SIZES: Final = ((56, 1), (48, 1), (42, 1), (38, 2), (34, 2))
PILL_SIZES: Final = ((48, 1), (42, 1), (36, 1), (30, 2), (26, 2))
NEUTRAL_SIZES: Final = ((96, 2), (76, 3), (60, 4))
FLAG: Final = (
    '<path d="M46 31v47M48 35c12-6 20 4 34 0-4 8-4 14 0 22-14 4-22-6-34 0" fill="#fff"'
    ' stroke="#1f55c4" stroke-width="4" stroke-linecap="round" stroke-linejoin="round"/>'
)


def previewed(run: Run) -> Run:
    """The run itself, or the beginning that its preview shows."""
    scenario = shortened(run.scenario)
    return run if scenario is run.scenario else Run(scenario)


def preview_file(shown: Run, linked: Scenario) -> bytes:
    """The PNG for a link. `shown` is the run of `shortened(linked)`."""
    card = preview_svg(shown, is_beginning=shown.scenario != linked)
    return raster.with_link(raster.rasterize(card), DEFAULT_OPTIONS.link(linked))


def preview_words(shown: Run, linked: Scenario) -> list[str]:
    """The summary and the result for the same link. Each may be empty."""
    _, summary = preview_story(shown)
    part = (
        ""
        if shown.scenario == linked or is_cut(shown.world)
        else f"Up to tick {shown.scenario.until}: "
    )
    return [text and part + text for text in (summary, shown.report()["result"]["text"])]


def preview_headline(run: Run) -> str:
    """The situation at the end of the preview. Its causes would not fit on the card."""
    shown = previewed(run)
    return _with_cut(headline(shown, DEFAULT_OPTIONS, with_causes=False).text, shown)


def _with_cut(text: str, run: Run) -> str:
    return f"{text} {cut_sentence(run.scenario, run.world)}".strip()


def preview_story(run: Run) -> tuple[str, str]:
    """The account's title, and the faults with the situation at the end.

    Both are empty for a preset, for a drawn diagram, and without faults.
    """
    is_told = has_story(run.scenario.protocol) and not preset_title(run)
    told = account_after(run, len(run.finish().events) if is_told else 0)
    faults = [f"{one.text}." for one in told.lines if one.number]
    is_long = len(faults) > SUMMARY_FAULTS_MAX
    ending = f"At the end: {headline(run, DEFAULT_OPTIONS, with_causes=is_long).text}"
    listed = [f"{len(faults)} faults."] if is_long else faults
    return told.title, _with_cut(" ".join([*listed, ending]), run) if faults else ""


def preview_svg(run: Run, *, is_beginning: bool = False) -> str:
    """The card of a run: its story above a map, or else its result above a small diagram."""
    situation = headline(run, DEFAULT_OPTIONS, with_causes=False)
    if title := preview_story(run)[0]:
        found = fault_map(run)
        shown = len({identity(node.id) for side in found.sides for node in side})
        lines = _headline(title, STORY_Y, STORY_SIZES, situation.colour(LIGHT))
        picture: Iterable[str] = map(element, draw_map(found))
    else:
        summary = summarize(run)
        shown = len({identity(node.id) for node in summary.nodes})
        lines = _headline(situation.text, HEADLINE_Y, HEADLINE_SIZES, situation.colour(LIGHT))
        picture = _diagram(summary)
    protocol = run.scenario.protocol
    caption = protocol.title
    if is_cut(run.world):
        caption = f"Cut short at tick {run.world.now} · {caption}"
    elif is_beginning:
        caption += f" · tick {run.scenario.until}"
    if shown < len(protocol.places):
        caption += f" · {shown} of {len(protocol.places)} nodes"
    return _card([*_brand(), *_caption(caption), *lines, *picture])


def neutral_preview_svg(title: str) -> str:
    """The card of a page that must not reveal a run: the flag, the name and a title."""
    brand = ['<g transform="translate(-40 30) scale(2)">', *_brand(), "</g>"]
    return _card([*brand, *_headline(title, 390, NEUTRAL_SIZES, LIGHT.text)])


def _card(parts: Iterable[str]) -> str:
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{HEIGHT}"'
        f' font-family="{FONT_FAMILY}" font-weight="bold">'
        f'<rect width="{WIDTH}" height="{HEIGHT}" fill="{LIGHT.bg}"/>{"".join(parts)}</svg>'
    )


def _brand() -> list[str]:
    return [FLAG, *_text(["Parley"], 102, BRAND_Y, BRAND_SIZE, LIGHT.text)]


def _caption(words: str) -> Iterator[str]:
    left = 300
    room = WIDTH - MARGIN - left
    size = next((one for one in (BRAND_SIZE, 42) if text_width(words, one) <= room), 36)
    line = shorten(words, room, size)
    return _text([line], left, BRAND_Y, size, LIGHT.muted, 'font-weight="normal"')


def _headline(words: str, y: float, sizes: Sizes, colour: str) -> Iterator[str]:
    size, lines = fitted(words, WIDTH - 2 * MARGIN, sizes)
    return _text(lines, MARGIN, y, size, colour)


def _text(
    lines: Sequence[str], x: float, middle: float, size: int, colour: str, attributes: str = ""
) -> Iterator[str]:
    for number, line in enumerate(lines):
        y = middle + size * ((number - (len(lines) - 1) / 2) * LINE_HEIGHT_EM + 0.35)
        place = f'x="{x:.0f}" y="{y:.0f}" font-size="{size}"'
        yield f'<text {place} fill="{colour}" {attributes}>{xml_text(line)}</text>'


def _diagram(summary: Summary) -> Iterator[str]:
    nodes = summary.nodes
    column = (WIDTH - 2 * DIAGRAM_MARGIN) / len(nodes)
    xs = {node.id: DIAGRAM_MARGIN + column * (i + 0.5) for i, node in enumerate(nodes)}
    for node in nodes:
        stroke = _stroke(LIGHT.traitor if node.traitor else LIGHT.lane, 7, node.traitor)
        yield f'<path d="M{xs[node.id]:.0f} {HEADS_Y}V{STATUS_Y}" {stroke}/>'
    # The ends of the arrows keep the order of their events.
    order = sorted({number for one in summary.arrows for number in (one.start, one.end)})
    step = (ARROWS_BOTTOM - ARROWS_TOP) / max(len(order) - 1, 1)
    ys = {number: ARROWS_TOP + step * rank for rank, number in enumerate(order)}
    for arrow in sorted(summary.arrows, key=lambda one: not one.arrives):
        yield _arrow(arrow, xs, ys, column)
    heads = [(name, [node]) for name, node in zip(_names(nodes), nodes, strict=True)]
    yield from _pills(heads, xs, HEADS_Y, column)
    # Neighbours with the same status share one label, which leaves room for larger text.
    alike = groupby(nodes, key=_status_key)
    statuses = [(status, list(group)) for (status, _), group in alike if status]
    yield from _pills(statuses, xs, STATUS_Y, column)


def _status_key(node: PreviewNode) -> tuple[str, str | bool]:
    """Each twin has its own label, which joins its two copies."""
    return node.status, identity(node.id) if node.status == TWIN_STATUS else node.violates


def _names(nodes: Sequence[PreviewNode]) -> list[str]:
    """The titles, with “1” for “Lieutenant 1” if several nodes of only one kind are numbered."""
    parts = [node.title.rpartition(" ") for node in nodes]
    kinds = [kind for kind, _, number in parts if kind and len(number) <= 2]
    if len(kinds) < 2 or len(set(kinds)) > 1:
        return [node.title for node in nodes]
    return [node.title.removeprefix(f"{kinds[0]} ") for node in nodes]


def _pills(
    labels: Sequence[tuple[str, list[PreviewNode]]], xs: dict[str, float], y: int, column: float
) -> Iterator[str]:
    """One row of labels. Each covers the lifelines of its nodes."""
    for text, nodes in labels:
        room = column * len(nodes) - PILL_GAP - 2 * PILL_PADDING
        size, lines = fitted(text, room, PILL_SIZES)
        left, right = xs[nodes[0].id], xs[nodes[-1].id]
        widest = max((text_width(line, size, True) for line in lines), default=0)
        width = max(min(widest + PILL_PADDING, room) + 2 * PILL_PADDING, right - left + PILL_HEIGHT)
        fill, outline, ink = _colours(nodes[0])
        yield (
            f'<rect x="{(left + right - width) / 2:.0f}" y="{y - PILL_HEIGHT // 2}"'
            f' width="{width:.0f}" height="{PILL_HEIGHT}" rx="{PILL_HEIGHT // 2 // len(lines)}"'
            f' fill="{fill}" {_stroke(outline, 5, nodes[0].traitor)}/>'
        )
        yield from _text(lines, (left + right) / 2, y, size, ink, 'text-anchor="middle"')


def _colours(node: PreviewNode) -> tuple[str, str, str]:
    """Fill, outline and text."""
    if node.traitor:
        return LIGHT.panel, LIGHT.traitor, LIGHT.traitor
    if node.down:
        return LIGHT.line, LIGHT.muted, LIGHT.muted
    if node.violates:
        return LIGHT.bad, LIGHT.bad, LIGHT.panel
    return LIGHT.panel, LIGHT.text, LIGHT.text


def _arrow(arrow: PreviewArrow, xs: dict[str, float], ys: dict[int, float], column: float) -> str:
    """A message that does not arrive ends in a cross, and goes on faintly to its receiver."""
    x, y = xs[arrow.sender], ys[arrow.start]
    dx, dy = xs[arrow.receiver] - x, ys[arrow.end] - y
    colour = LIGHT.hue(arrow.hue)
    if arrow.arrives:
        end = hypot(dx, dy) - 42
        tip = f'<path d="M{end:.0f} -15l34 15-34 15z" fill="{colour}"/>'
    else:
        dx, dy = dx - copysign(column * 0.4, dx), dy * 0.3  # flat, to stay clear of later arrows
        end = hypot(dx, dy)
        stroke = f'{_stroke(LIGHT.text, 12)} stroke-linecap="round"'
        upright = f"translate({end:.0f}) rotate({-degrees(atan2(dy, dx)):.1f})"
        tail = f'<path d="M{end:.0f} 0h{column * 0.4:.0f}" {_stroke(colour, 3, dashed=True)}/>'
        tip = f'{tail}<path d="M-16-16l32 32m0-32l-32 32" transform="{upright}" {stroke}/>'
    return (
        f'<g transform="translate({x:.0f} {y:.0f}) rotate({degrees(atan2(dy, dx)):.1f})">'
        f'<path d="M{end + 1:.0f} 0H8" {_stroke(colour, 9, arrow.dishonest)}/>{tip}</g>'
    )


def _stroke(colour: str, width: int, dashed: bool = False) -> str:
    dashes = f' stroke-dasharray="{width * 3} {width * 1.5}"' if dashed else ""
    return f'stroke="{colour}" stroke-width="{width}"{dashes}'
