"""A run as one slide: a state view at up to six ticks, each with a caption. Lengths are in px.

A run with captions or notes has those steps instead: see `storyboard_rows.py`.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from functools import partial
from itertools import product
from math import ceil
from typing import Final, NamedTuple

from protocols.kernel.authoring.state_view import FINAL, HELD
from protocols.pictures.content.beginning import until_last_panel
from protocols.pictures.content.selection import headline, preset_title
from protocols.pictures.content.story import read_story
from protocols.pictures.diagram.story_shapes import draw_number, missing_notes
from protocols.pictures.drawn.drawn_exports import drawn_figure
from protocols.pictures.drawn.drawn_steps import drawn_storyboard
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions, sender_notes, site_name
from protocols.pictures.slides.storyboard_panels import Panel, Sentences, Topic, read_panels
from protocols.pictures.slides.storyboard_rows import describe_steps, draw_rows
from protocols.pictures.slides.storyboard_steps import StepPanel, read_step_panels
from protocols.pictures.svg_document import svg_document
from protocols.pictures.text_direction import EMBEDDING, END_OF_EMBEDDING, directed
from protocols.pictures.themes import PRINT, THEMES, Theme
from protocols.pictures.view_picture import moved, painted
from protocols.run import Run
from protocols.views.graphics.shapes import Box, Line, Shape, Text
from protocols.views.graphics.text_width import shorten, text_width, wrap
from protocols.views.layout.parts import (
    Body,
    Group,
    Groups,
    Look,
    cell_shapes,
    sign_in,
    stacked,
)
from protocols.views.layout.view_layout import lay_out_body, legend_items
from protocols.views.palette import HUES
from protocols.views.view_state import ShownCell

WIDTH, HEIGHT = 1280, 720
MARGIN: Final = 36
ROOM: Final = WIDTH - 2 * MARGIN
PANELS_TOP, PANELS_BOTTOM = 100, 666
GAP: Final = 22
HEADING_HEIGHT: Final = 36
NUMBER_STEP: Final = 29
NUMBERS_MAX: Final = 3  # of the moments of one panel
SPACE: Final = 8  # around a caption
SENTENCE_GAP: Final = 3
SCALE_ENOUGH: Final = 1.15  # from here on, larger captions are better than larger views
SCALE_MAX: Final = 1.6
CAPTION_SIZES: Final = (20, 18, 16)
SENTENCES_MAX: Final = 2  # of a caption, unless more are about faults or violations
BOLD: Final = (Topic.VIOLATION, Topic.FAULT)
INKS: Final = {Topic.VIOLATION: "bad", Topic.NOTE: "accent", Topic.VIEW: "muted"}
CAPTION_HEIGHT_SHARE: Final = 0.45  # of a panel, at most, below a view
CAPTION_WIDTH_SHARE: Final = 0.4  # at least, beside a view
LINE_HEIGHT_EM: Final = 1.22
TITLE_SIZE_MIN: Final = 22
LEGEND_SIZE: Final = 16
CHANGED: Final = Box(0, 0, 7, 7, "text", "panel", radius=3.5)
LegendEntry = tuple[str, tuple[Box | Line | Text, ...]]


class Arrangement(NamedTuple):
    """`rows` has the numbers of the panels; `width` is that of one. All views have one `scale`.

    `heights` are those of the rows. The captions have their origin at that of their view.
    """

    rows: list[range]
    heights: list[float]
    width: float
    scale: float
    captions: list[Group]


def storyboard_svg(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> str:
    """A 16:9 picture of `options.view` at the ticks `options.panels`; both have defaults.

    Without `options.panels`, a run with captions or notes has their steps, in a taller picture.
    Raises Malformed for an unknown view, or a tick outside the selected part of the run.
    """
    if figure := drawn_figure(run, options):
        return drawn_storyboard(run.finish(), figure, options)
    theme = THEMES[options.theme]
    if steps := read_step_panels(run, options):
        return _steps_svg(run, options, steps)
    options = until_last_panel(run, options)
    panels, remark = _without_common_remark(read_panels(run, options))
    bodies = list(_bodies(panels))
    arrangement = max(_arrangements(panels, bodies), key=partial(_rank, panels))
    question = next((one.state.question for one in panels if one.state), "")
    title, subtitle = _titles(run, options, question)
    missing = missing_notes(_count_missing_notes(run, options, panels, arrangement))
    shapes = [
        *directed(_title(title, theme), sender_notes(options).title, ROOM),
        *_subtitle(subtitle, site_name(options), theme),
        *_draw_panels(panels, bodies, arrangement, theme),
        *_legend(_legend_entries(panels, bodies, theme), f"{remark} {missing}".strip(), theme),
    ]
    description = " ".join(f"Tick {one.tick}: {' '.join(one.caption)}" for one in panels)
    return svg_document(run, options, (WIDTH, HEIGHT), title, description, shapes, is_slide=True)


def _steps_svg(run: Run, options: PictureOptions, panels: list[StepPanel]) -> str:
    theme = THEMES[options.theme]
    title, subtitle = _titles(run, options, "")
    rows, height = draw_rows(run, panels, ROOM, theme)
    shapes = [
        *directed(_title(title, theme), sender_notes(options).title, ROOM),
        *_subtitle(subtitle, site_name(options), theme),
        *moved(rows, MARGIN, PANELS_TOP, 1),
    ]
    size = WIDTH, ceil(PANELS_TOP + height)
    return svg_document(run, options, size, title, " ".join(describe_steps(panels)), shapes)


def _without_common_remark(panels: list[Panel]) -> tuple[list[Panel], str]:
    """A short sentence that the view has in every panel stands once, after the legend."""
    first, *others = (str(one.state.content.caption) if one.state else "" for one in panels)
    if set(others) != {first} or text_width(first, LEGEND_SIZE) > ROOM / 2:
        return panels, ""
    return [
        one._replace(caption={text: topic for text, topic in one.caption.items() if text != first})
        for one in panels
    ], first


def _bodies(panels: list[Panel]) -> Iterator[Body]:
    """The views, with a dot on each cell that was written since the panel before."""
    for before, panel in zip([panels[0], *panels], panels, strict=False):
        body = lay_out_body(panel.state) if panel.state else Body({}, 0, 0)
        groups = dict(body.groups)
        for key, group in body.groups.items():
            cell = group.cell
            if cell is None or cell.broken or min(group.size) < 2 * CHANGED.width:
                continue
            if (cell.final or cell.wrote or 0) > before.event:
                dot = CHANGED._replace(x=group.size[0] - 1, y=1)
                groups[f"changed {key}"] = group._replace(shapes=(dot,))
        yield Body(groups, max([body.width + 6, *_text_ends(groups)]), max(body.height, 1))


def _text_ends(groups: Groups) -> Iterator[float]:
    """Headings and notes may be wider than the cells."""
    for group in groups.values():
        for one in group.shapes:
            if isinstance(one, Text):
                share = {"start": 1, "middle": 0.5, "end": 0}[one.anchor]
                yield group.x + one.x + share * text_width(one.text, one.size, one.bold)


def _arrangements(panels: list[Panel], bodies: list[Body]) -> Iterator[Arrangement]:
    """One row or two, with the captions below the views or beside them."""
    numbers, widest = range(len(panels)), max(one.width for one in bodies)
    for size, columns in product(CAPTION_SIZES, (len(panels), ceil(len(panels) / 2))):
        rows = [numbers[start : start + columns] for start in numbers[::columns]]
        width = (ROOM + GAP) / columns - GAP
        height = PANELS_BOTTOM - PANELS_TOP - len(rows) * (HEADING_HEIGHT + SPACE)
        views = [max(bodies[n].height for n in row) for row in rows]

        limit = CAPTION_HEIGHT_SHARE * height / len(rows)
        captions = [_caption(one.caption, width, limit, size) for one in panels]
        texts = [SPACE + max(captions[n].size[1] for n in row) for row in rows]
        scale = min(SCALE_MAX, width / widest, (height - sum(texts)) / sum(views))
        below = [captions[n]._replace(y=scale * views[n // columns] + SPACE) for n in numbers]
        heights = [scale * view + text for view, text in zip(views, texts, strict=True)]
        yield Arrangement(rows, heights, width, scale, below)

        limit = height / len(rows)
        scale = min(SCALE_MAX, (1 - CAPTION_WIDTH_SHARE) * width / widest, limit / max(views))
        x = scale * widest + 2 * SPACE
        if width > ROOM / 4:
            beside = [_caption(one.caption, width - x, limit, size)._replace(x=x) for one in panels]
            yield Arrangement(rows, [limit] * len(rows), width, scale, beside)


def _rank(panels: list[Panel], arrangement: Arrangement) -> tuple[float, ...]:
    """The most important sentences must be whole; then the views should be large."""
    whole = 0
    for panel, group in zip(panels, arrangement.captions, strict=True):
        first = min(panel.caption, key=panel.caption.__getitem__, default="")
        important = [text for text, topic in panel.caption.items() if topic <= Topic.REASON]
        whole += sum(_is_whole(text, group) for text in (first, *important))
    return whole, round(min(arrangement.scale, SCALE_ENOUGH), 1)


def _is_whole(sentence: str, caption: Group) -> bool:
    """Spaces do not count, because a line may also end within a word."""
    lines = (one.text for one in caption.shapes if isinstance(one, Text))
    said = "".join(one.removeprefix(EMBEDDING).removesuffix(END_OF_EMBEDDING) for one in lines)
    return "".join(sentence.split()) in "".join(said.split())


def _count_missing_notes(
    run: Run, options: PictureOptions, panels: list[Panel], arrangement: Arrangement
) -> int:
    """Those that a caption shortens or drops. Those after the last panel count too, unless the
    options have chosen that panel.
    """
    count = sum(
        topic is Topic.NOTE and not _is_whole(text, group)
        for panel, group in zip(panels, arrangement.captions, strict=True)
        for text, topic in panel.caption.items()
    )
    if sender_notes(options).notes and not options.panels:
        later = (one for one in read_story(run, options).stops if one.seq > panels[-1].event)
        count += sum(bool(one.note) for one in later)
    return count


def _caption(caption: Sentences, width: float, height: float, size: int) -> Group:
    """The most important sentences that fit the height, in their order."""
    pitch = size * LINE_HEIGHT_EM
    kept: dict[str, list[str]] = {}
    for text, topic in sorted(caption.items(), key=lambda one: one[1]):
        if len(kept) >= SENTENCES_MAX and topic > Topic.OTHER_FAULT:
            break
        free = int(height / pitch)
        may_shorten = not kept or topic <= Topic.NOTE
        lines_max = free if may_shorten else free + 1
        lines = wrap(text, width, size, topic in BOLD, lines_max)
        if len(lines) <= free:
            kept[text] = lines
            height -= pitch * len(lines) + SENTENCE_GAP
    texts: list[Text] = []
    y = 0.0
    for text in filter(kept.get, caption):
        ink = INKS.get(caption[text], "text")
        like = Text(0, y + pitch / 2, "", ink, caption[text] in BOLD, "start", size)
        placed = stacked(kept[text], like, pitch)
        texts += directed(placed, text, width) if caption[text] is Topic.NOTE else placed
        y += pitch * len(kept[text]) + SENTENCE_GAP
    return Group(0, 0, tuple(texts), size=(width, y))


def _draw_panels(
    panels: list[Panel], bodies: list[Body], arrangement: Arrangement, theme: Theme
) -> Iterator[Shape]:
    rows, heights, width, scale, captions = arrangement
    used = sum(heights) + len(rows) * (HEADING_HEIGHT + SPACE)
    spare = (PANELS_BOTTOM - PANELS_TOP - used) / 3
    y = PANELS_TOP + spare
    for row, height in zip(rows, heights, strict=True):
        for column, n in enumerate(row):
            x = MARGIN + column * (width + GAP)
            ink = theme.bad if Topic.VIOLATION in panels[n].caption.values() else theme.text
            numbered = [one for one in panels[n].moments if one.number][:NUMBERS_MAX]
            for place, moment in enumerate(numbered):
                yield from draw_number(
                    moment.number, x + NUMBER_STEP * place + 13, y + 10, 26, theme
                )
            after = x + NUMBER_STEP * len(numbered) + 4 * bool(numbered)
            yield Text(after, y + 11, f"Tick {panels[n].tick}", theme.muted, False, "start", 20)
            yield Line(x, y + 27, x + width, y + 27, ink)
            yield from painted(bodies[n].groups, theme, x, y + HEADING_HEIGHT, scale)
            yield from painted({"caption": captions[n]}, theme, x, y + HEADING_HEIGHT)
        y += HEADING_HEIGHT + height + SPACE + spare


def _titles(run: Run, options: PictureOptions, question: str) -> tuple[str, str]:
    """A run that is no preset and has no title from its sender has its result in place of one."""
    protocol = run.scenario.protocol
    subject = " · ".join(filter(None, (protocol.title, question)))
    mutation = protocol.mutations.get(protocol.mutation)
    bug = f"{mutation.plate()}." if mutation else ""
    if title := sender_notes(options).title:
        return title, f"{subject} {bug}".strip()
    if options.events is None and (preset := preset_title(run)):
        return f"{protocol.title} · {preset}", f"{question} {bug}".strip()
    return headline(run, options).text, f"{subject} {bug}".strip()


def _title(title: str, theme: Theme) -> list[Text]:
    """A long one has two lines."""
    like = Text(MARGIN, 38, title, theme.text, True, "start", 28)
    if text_width(title, TITLE_SIZE_MIN, bold=True) <= ROOM:
        return [_one_line(like, ROOM, TITLE_SIZE_MIN)]
    lines = wrap(title, ROOM, TITLE_SIZE_MIN, bold=True, lines_max=2)
    return stacked(lines, like._replace(y=24, size=TITLE_SIZE_MIN), TITLE_SIZE_MIN + 4)


def _subtitle(subtitle: str, site: str, theme: Theme) -> Iterator[Text]:
    site = shorten(site, ROOM / 4, 16, bold=True)
    yield Text(WIDTH - MARGIN, 78, site, theme.muted, True, "end", 16)
    if subtitle:
        room = ROOM - text_width(site, 16, bold=True) - GAP
        yield _one_line(Text(MARGIN, 78, subtitle, theme.muted, False, "start", 20), room, 16)


def _one_line(text: Text, room: float, size_min: int) -> Text:
    size = max(size_min, min(text.size, room // text_width(text.text, 1, text.bold)))
    return text._replace(text=shorten(text.text, room, size, text.bold), size=size)


def _legend_entries(panels: list[Panel], bodies: list[Body], theme: Theme) -> list[LegendEntry]:
    groups = [item for body in bodies for item in body.groups.items()]
    cells = [group.cell for _, group in groups if group.cell]
    state = next((one.state for one in panels if one.state), None)
    looks = {cell.colour: Look("", cell.hue, FINAL) for cell in cells if cell.colour}
    if len(looks) > len(HUES):
        looks = {}
    elif theme is PRINT:
        looks = _looks_without_colour(cells)
    items = legend_items(state.declared, cells) if state else ()
    named = [*looks.items(), *((name, look) for name, look in items if look.hue is None)]
    if any(cell.broken for cell in cells):
        named.append(("breaks a property", Look("", None, HELD, broken=True)))
    entries = [(name, cell_shapes(look, 19, 14)) for name, look in named]
    if any(key.startswith("changed ") for key, _ in groups):
        plain = cell_shapes(Look("", None, HELD), 19, 14)
        entries.append(("changed", (*plain, CHANGED._replace(x=18, y=1))))
    return entries


def _looks_without_colour(cells: list[ShownCell]) -> dict[str, Look]:
    """The meanings of colours that a reader can also tell by a cell's state or its sign, as “×”."""
    found: dict[str, set[Look]] = {}
    for cell in cells:
        found.setdefault(cell.colour, set()).add(Look(sign_in(cell.text), 0, cell.state))
    uses = Counter(look for looks in found.values() for look in looks)
    only = {colour: looks.pop() for colour, looks in found.items() if colour and len(looks) == 1}
    written = {cell.colour for cell in cells if cell.colour in cell.text}
    return {name: look for name, look in only.items() if uses[look] == 1 and name not in written}


def _legend(entries: list[LegendEntry], remark: str, theme: Theme) -> Iterator[Shape]:
    """One line, which shrinks if it is too long."""
    groups: Groups = {}
    x = 0.0
    for name, sample in [*entries, (remark, ())] if remark else entries:
        text = Text(28 if sample else 0, 7, name, "muted", False, "start", LEGEND_SIZE)
        groups[str(x)] = Group(x, 0, (*sample, text))
        x += text.x + text_width(name, LEGEND_SIZE) + GAP
    yield Line(MARGIN, PANELS_BOTTOM, WIDTH - MARGIN, PANELS_BOTTOM, theme.line, 1)
    yield from painted(groups, theme, MARGIN, PANELS_BOTTOM + 17, ROOM / max(x, ROOM))
