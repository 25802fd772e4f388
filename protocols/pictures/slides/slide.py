"""One moment of a run as a 16:9 picture: the latest part of the diagram, a state view and the
situation. Lengths are in px.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from protocols.pictures.content.proofs import read_guilt
from protocols.pictures.content.selection import Headline, caption, selected_events
from protocols.pictures.content.story import StoryLine, read_story
from protocols.pictures.content.twins import lifelines_until
from protocols.pictures.diagram.story_shapes import draw_list, missing_notes
from protocols.pictures.drawn.drawn_exports import drawn_figure, drawn_slide
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions, site_name
from protocols.pictures.preview.preview_map import fitted
from protocols.pictures.slides.slide_diagram import draw_latest
from protocols.pictures.svg_document import svg_document
from protocols.pictures.text_direction import directed
from protocols.pictures.themes import THEMES, Theme
from protocols.pictures.view_picture import moved, painted, shown_view
from protocols.run import Run
from protocols.views.graphics.shapes import Box, Line, Shape, Text
from protocols.views.graphics.text_width import text_width, wrap
from protocols.views.layout.parts import centred, stacked
from protocols.views.layout.view_layout import lay_out
from protocols.views.view_state import ViewState

WIDTH, HEIGHT = 1280, 720
SITUATION_TOP: Final = 604
MARGIN: Final = 20
VIEW_WIDTH: Final = 460
VIEW_WIDTH_NARROW: Final = 400  # beside more than FEW_NODES lifelines
FEW_NODES: Final = 5
VIEW_SCALE_MAX: Final = 1.7
QUESTION_SIZE: Final = 22
SOURCE_SIZE: Final = 15
TITLE_SIZE: Final = 28
TITLE_HEIGHT: Final = 48
LIST_SIZES: Final = (17, 15, 13)  # the smaller ones only for long notes
NOTES_SHARE_MAX: Final = 0.55  # of the height of the column with the view
SITUATION_SIZES: Final = ((36, 2), (32, 2), (28, 2), (25, 3), (22, 3))  # each with its most lines
LINE_HEIGHT_EM: Final = 1.22


def slide_svg(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> str:
    """The moment after the last selected event, with `options.view` or else the first view.

    Raises Malformed if that view is not shown there.
    """
    if figure := drawn_figure(run, options):
        return drawn_slide(run.finish(), figure, options)
    theme, protocol = THEMES[options.theme], run.scenario.protocol
    selected, situation = selected_events(run, options), caption(run, options)
    number = max(selected.stop - 1, 0)
    state = shown_view(run, number, options.view)
    lifelines = lifelines_until(run, selected.stop)
    view_width = VIEW_WIDTH if len(lifelines) <= FEW_NODES else VIEW_WIDTH_NARROW
    story = read_story(run, options)
    left = WIDTH - view_width if state or any(one.note for one in story.moments) else WIDTH
    source = f"{protocol.title}, tick {run.events[number].at}"
    if mutation := protocol.mutations.get(protocol.mutation):
        source += f". {mutation.plate()}"
    if story.excerpt:
        source += ". Short version"  # without the count, since only its latest part may fit
    site = site_name(options)
    room = view_width - 2 * MARGIN if left < WIDTH else WIDTH / 2
    guilt = wrap(read_guilt(run, selected.stop).text, room, SOURCE_SIZE, bold=True)
    lines = wrap(f"{source} · {site}", room, SOURCE_SIZE, lines_max=3)
    pitch = SOURCE_SIZE + 4
    bottom = SITUATION_TOP - len(guilt + lines) * pitch - 6
    like = Text(WIDTH - MARGIN, bottom + 10, "", theme.muted, False, "end", SOURCE_SIZE)
    top = TITLE_HEIGHT if story.title else 0
    size = left, (SITUATION_TOP if left < WIDTH else bottom) - top
    diagram, shown = draw_latest(run, story.narrowed(selected), story, size, theme)
    listed = [_placed(one, run.events[min(shown.start, number)].at) for one in story.moments]
    shapes = [
        *_title(story.title, theme),
        *moved(diagram, 0, top, 1),
        *(
            _column(state, listed, story.warned, left, (top, bottom - 8), theme)
            if left < WIDTH
            else ()
        ),
        *stacked(guilt, like._replace(fill=theme.traitor, bold=True), pitch),
        *stacked(lines, like._replace(y=like.y + len(guilt) * pitch), pitch),
        *_situation(situation, theme),
    ]
    description = f"{source}. The latest part of the sequence diagram."
    description += f" A state view: {state.question}" if state else ""
    description = " ".join([description, *(one.words for one in story.moments)])
    title = story.title or situation.text
    return svg_document(run, options, (WIDTH, HEIGHT), title, description, shapes, is_slide=True)


def _placed(moment: StoryLine, first_tick: int) -> StoryLine:
    """A reader looks for the tick of a note in the diagram, so an earlier one says so."""
    if moment.tick >= first_tick or moment.sort != "added":
        return moment
    return moment._replace(text=f"{moment.text} (Before the ticks shown.)")


def _title(title: str, theme: Theme) -> Iterator[Shape]:
    if title:
        size = min(TITLE_SIZE, (WIDTH - 2 * MARGIN) // text_width(title, 1, bold=True))
        line = Text(MARGIN, TITLE_HEIGHT / 2, title, theme.text, True, "start", size)
        yield from directed([line], title, WIDTH - 2 * MARGIN)
        yield Line(0, TITLE_HEIGHT, WIDTH, TITLE_HEIGHT, theme.line, 1)


def _column(
    state: ViewState | None,
    moments: Sequence[StoryLine],
    warned: frozenset[int],
    left: float,
    span: tuple[float, float],
    theme: Theme,
) -> Iterator[Shape]:
    """The view, and the moments that fit below it. It leaves room for those with a note."""
    (top, bottom), room = span, WIDTH - left - 2 * MARGIN
    yield Line(left, top, left, SITUATION_TOP, theme.line, 1)

    def height(listed: Sequence[StoryLine], size: float) -> float:
        return max(
            (one.y + size for one in draw_list(listed, (0, 0), room, size, theme)), default=0
        )

    def importance(one: StoryLine) -> tuple[bool, ...]:
        return bool(one.note), one.number in warned, one.number > 0, one.sort != "outcome"

    noted = [one for one in moments if one.note]
    if state:
        reserved = min(height(noted, LIST_SIZES[0]), (bottom - top) * NOTES_SHARE_MAX)
        shapes, top = _view(state, left, (top, bottom - reserved), theme)
        yield from shapes
    size = next((one for one in LIST_SIZES if height(noted, one) <= bottom - top), LIST_SIZES[-1])
    listed = list(moments)
    if noted and height(noted, size) > bottom - top:
        bottom -= SOURCE_SIZE + 4  # for the sentence that says so
    while listed and height(listed, size) > bottom - top:
        listed.remove(min(listed, key=importance))
    yield from draw_list(listed, (left + MARGIN, top), room, size, theme)
    if remark := missing_notes(sum(one not in listed for one in noted)):
        yield Text(left + MARGIN, bottom + 12, remark, theme.accent, True, "start", SOURCE_SIZE)


def _view(
    state: ViewState, left: float, span: tuple[float, float], theme: Theme
) -> tuple[list[Shape], float]:
    """Its question and its cells, and the height at which they end."""
    x, room, layout = left + MARGIN, WIDTH - left - 2 * MARGIN, lay_out(state)
    lines = wrap(state.question, room, QUESTION_SIZE, bold=True, lines_max=3)
    pitch = QUESTION_SIZE * LINE_HEIGHT_EM
    like = Text(x, span[0] + 28, "", theme.text, True, "start")
    top = like.y + len(lines) * pitch
    scale = min(room / layout.width, (span[1] - top) / max(layout.height, 1), VIEW_SCALE_MAX)
    question = stacked(lines, like._replace(size=QUESTION_SIZE), pitch)
    return [*question, *painted(layout.groups, theme, x, top, scale)], top + scale * layout.height


def _situation(situation: Headline, theme: Theme) -> Iterator[Shape]:
    """The sentence in the largest size that fits. A problem has a box and a coloured first word."""
    middle, x = (SITUATION_TOP + HEIGHT) / 2, MARGIN + 12
    room, colour = WIDTH - 2 * x, situation.colour(theme)
    size, lines = fitted(situation.text, room, SITUATION_SIZES)
    like = Text(x, middle, "", theme.text, True, "start", size)
    first, *others = centred(lines, like, size * LINE_HEIGHT_EM)
    yield Line(0, SITUATION_TOP, WIDTH, SITUATION_TOP, theme.line, 1)
    if situation.word:
        width, height = WIDTH - MARGIN, HEIGHT - SITUATION_TOP - 16
        yield Box(WIDTH / 2, middle, width, height, theme.washes[0], colour, radius=12)
        word, _, rest = first.text.partition(" ")
        yield first._replace(text=word, fill=colour)
        first = first._replace(x=x + text_width(f"{word} ", size, bold=True), text=rest)
    yield from (one for one in (first, *others) if one.text)
