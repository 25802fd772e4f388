"""The time axis of Intervals stretches for its texts, and must not mislead about ticks."""

from protocols import Run, parse
from protocols.views.graphics.shapes import Box, Line, Text
from protocols.views.layout.view_layout import lay_out


def test_an_interval_within_one_tick_lies_between_the_lines_of_that_tick():
    run = Run(parse("bully/?live=1&do=request:2:elect@0")).finish()
    [view] = run.views_at(-1).values()
    groups = lay_out(view).groups
    bar = next(one for one in groups.values() if "tick 3 to 3" in (one.name or ""))
    box = next(shape for shape in bar.shapes if isinstance(shape, Box))
    axis = groups["axis"].shapes
    texts = {shape.text: shape.x for shape in axis if isinstance(shape, Text)}
    brackets = [shape for shape in axis if isinstance(shape, Line) and shape.y == shape.y2]
    [bracket] = [one for one in brackets if one.x < texts["3"] < one.x2]
    middle = bar.x + box.x
    assert bracket.x <= middle - box.width / 2 and middle + box.width / 2 <= bracket.x2
    assert box.width < 15 and not any(isinstance(shape, Text) for shape in bar.shapes)
    assert "ticks not to scale" in texts


def test_two_ticks_never_stand_so_close_that_they_read_as_one_number():
    [view] = Run(parse("ring-election/")).finish().views_at(-1).values()
    texts = [one.text for one in lay_out(view).groups["axis"].shapes if isinstance(one, Text)]
    assert sorted(filter(str.isdigit, texts)) == ["0", "4", "9"]
