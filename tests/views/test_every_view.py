"""What holds for the state views of every protocol, in presets and in random runs."""

import json
import re
from bisect import bisect_right
from itertools import combinations
from random import Random

import msgspec

import protocols
from playground.runs.wire.view_shapes import ViewChange
from protocols import Run
from protocols.kernel import Grid, Intervals, Tally, Tree
from protocols.story.readers import annotations
from protocols.story.readers.annotations import Annotations
from protocols.views.graphics.shapes import Box, Line, Text
from protocols.views.graphics.text_width import text_width
from protocols.views.layout.parts import WIDTH_PX
from protocols.views.layout.view_layout import HEIGHT_PX, lay_out
from protocols.views.past import Past
from protocols.views.tracker import ViewTracker
from tests.support.kernel.campaign import scenarios
from tests.support.library.player import Player
from tests.support.library.preset_runs import annotated, annotated_presets
from tests.support.variants import each_protocol, sampled_protocols

EVENTS_MAX = 400


def begun(scenario):
    run = Run(scenario)
    run.extend(EVENTS_MAX)
    return run


def end_of_tick(run, count):
    """The first so many events and the rest of their last tick, as a count."""
    return bisect_right(run.events, run.events[count - 1].at, key=lambda event: event.at)


def annotations_of(run):
    return [run.beside(number) for number in range(len(run.events))]


def changes_of(run):
    return [change for one in annotations_of(run) for change in one.get("views", {}).values()]


def stops_of(run):
    buttons = [one["button"] for one in annotations_of(run) if "button" in one]
    return [one["stopped"] for one in (*changes_of(run), *buttons) if "stopped" in one]


def whole_floats_of(run):
    """With these, the bytes of a published run would depend on which run has filled the caches."""
    floats = set()
    json.loads(json.dumps(changes_of(run)), parse_float=floats.add)
    return [one for one in floats if one.endswith(".0")]


def texts_of(layout):
    return [one for group in layout.groups.values() for one in group.shapes if type(one) is Text]


def assert_whole(run):
    """At the end of the run, no view has to scroll, and no text is shortened."""
    for layout in map(lay_out, run.views_at(-1).values()):
        cut = [one.text for one in texts_of(layout) if one.text[1:].endswith("…")]
        assert (cut, max(layout.height, HEIGHT_PX)) == ([], HEIGHT_PX), run.scenario.text


def text_boxes(layout):
    """Left, top, right and bottom of each text but the small badges on cells."""
    for group in layout.groups.values():
        for one in group.shapes:
            if isinstance(one, Text) and one.text not in ("", "lie"):
                width = text_width(one.text, one.size, one.bold)
                x = group.x + one.x - width * {"start": 0, "middle": 0.5, "end": 1}[one.anchor]
                y = group.y + one.y
                yield x, y - one.size * 0.4, x + width, y + one.size * 0.4, one.text


def assert_readable(run, number):
    views = run.views_at(number).values()
    assert 1 <= len({view.declared for view in views}) <= 2, run.scenario.text
    for layout in map(lay_out, views):
        boxes = list(text_boxes(layout))
        outside = [b[4] for b in boxes if b[0] < -1 or b[2] > 291 or b[3] > layout.height]
        overlapping = [
            (a[4], b[4])
            for a, b in combinations(boxes, 2)
            if a[0] < b[2] - 1 and b[0] < a[2] - 1 and a[1] < b[3] and b[1] < a[3]
        ]
        link = f"{run.scenario.text}#e={number + 1}"
        assert (outside, overlapping) == ([], []), link
        assert [b[4] for b in boxes if re.fullmatch(".{0,2}…", b[4]) and b[4] != "…"] == [], link
        assert min(one.size for one in texts_of(layout)) >= 12, link
        assert list(unreadable_cells(layout)) == [], link
        assert_table_is_complete(layout, link)
    for view in views:
        assert list(samples_unlike_their_cells(view)) == [], run.scenario.text


def assert_table_is_complete(layout, link):
    """Screen readers get each drawn cell once, under headers, and hear of what is folded away."""
    rows, groups = layout.table.rows, layout.groups
    entries = [one for row in rows.values() for cell in row.values() for one in cell]
    drawn = [(words, key) for words, key in entries if key in groups]
    assert sorted(key for _, key in drawn) == sorted(k for k in groups if groups[k].cell), link
    assert all("" in row and row.keys() <= rows[""].keys() for row in rows.values()), link
    assert all(words for words, _ in entries), link
    for words, key in drawn:
        cell = groups[key].cell
        assert ("a lie" in words) >= cell.lie and ("a property" in words) >= cell.broken, link
    # The “fold” of a time axis may hide only the beginning of a bar, which the table has.
    if any(key.startswith("fold ") for key in groups):
        assert "left out" in str((entries, layout.table.notes)).lower(), link


def unreadable_cells(layout):
    """The cells whose text sticks out of their box, or is crossed by the line that strikes it."""
    for key, group in layout.groups.items():
        if not group.cell:
            continue
        width, height = group.size
        alone = layout._replace(groups={key: group._replace(x=0, y=0)})
        inside = [b for b in text_boxes(alone) if b[0] < width and b[1] < height]
        lines = [one for one in group.shapes if isinstance(one, Line) and one.y != one.y2]
        ends = [end for one in lines for end in (one[:2], one[2:4])]
        for left, top, right, bottom, words in inside:
            crossed = any(left < x < right and top < y < bottom for x, y in ends)
            if left < 0 or right > width or top < 0 or bottom > height or crossed:
                yield key, words


def samples_unlike_their_cells(view):
    groups = lay_out(view).groups
    for state, words in view.declared.meanings.items():
        cells = [one for one in groups.values() if one.cell and one.cell.state == state]
        if not cells and f"legend {words}" in groups:
            yield words
        if words and cells:
            boxes = [one for one in groups[f"legend {words}"].shapes if isinstance(one, Box)]
            if not {one.fill for one in boxes} <= {one.shapes[0].fill for one in cells}:
                yield words


@sampled_protocols
def test_free_play_shows_the_rows_of_its_first_view_from_the_start(slug):
    player = Player(slug)
    player.wait(20).request()
    name, later = next(iter(player.wait(20).run.views_at(-1).items()))
    first = player.run.views_at(0)[name]
    groups = lay_out(first).groups
    boxes = [
        (group.x + one.x + one.width / 2, one.height)
        for key, group in groups.items()
        for one in group.shapes
        if isinstance(one, Box) and not key.startswith("legend")
    ]
    assert boxes and max(height for _, height in boxes) >= 18
    assert isinstance(first.content, Tree) or max(right for right, _ in boxes) > 0.6 * WIDTH_PX
    if isinstance(later.content, Grid | Tally | Intervals):
        assert later.rows.keys() & later.nodes.keys() <= first.rows.keys()
    assert_readable(player.run, len(player.run.events) - 1)


@sampled_protocols
def test_the_views_of_free_play_fit_with_a_twin_and_a_crash(slug):
    player = Player(slug).wait(10)
    first, twin, *others = player.run.machine.places
    faults = f"&do=twin:{twin}:{first}/{','.join(others)}@2"
    faults += f"&do=crash:{first}@20" * ("crash" in protocols.describe(slug)["menu"])
    player.request()
    run = Run(protocols.parse(player.wait(20).scenario.text + faults)).finish()
    assert_readable(run, len(run.events) - 1)
    assert_whole(run)


@each_protocol
def test_the_presets_have_readable_views(slug):
    assert protocols.get(slug).state_views
    for run in annotated_presets(slug):
        msgspec.convert(changes_of(run), list[ViewChange])
        assert whole_floats_of(run) == []
        assert stops_of(run) == []
        assert_whole(run)
        assert_readable(run, end_of_tick(run, min(EVENTS_MAX, len(run.events))) - 1)


@sampled_protocols
def test_a_view_is_the_same_whether_or_not_later_events_are_known(slug, scale):
    for scenario in scenarios(slug, count=4 * scale):
        run = annotated(begun(scenario))
        assert not stops_of(run), scenario.text
        count = end_of_tick(run, Random(scenario.text).randint(1, len(run.events)))
        begun_by_then = {do: at for do, at in run.world.effective.items() if at.event < count}
        truncated = Annotations(
            run.machine,
            run.events[:count],
            delay_min=scenario.network.lo,
            delay_max=scenario.network.hi,
            effective=begun_by_then,
        )
        assert [truncated.beside(n) for n in range(count)] == annotations_of(run)[:count]
        assert_readable(run, count - 1)


@sampled_protocols
def test_a_view_that_skips_events_shows_what_a_new_call_returns(slug, scale):
    for scenario in scenarios(slug, count=2 * scale):
        run = begun(scenario)
        past = Past(run.machine)
        trackers = [ViewTracker(v, None, past) for v in scenario.protocol.state_views if not v.per]
        for number, event in enumerate(run.events):
            past.read(event)
            for tracker in trackers:
                tracker.read(number, event)
                if event.state:
                    new = ViewTracker(tracker.declared, None, past)
                    new.read(0, event)
                    shown, expected = (one.state and one.state.content for one in (tracker, new))
                    assert shown == expected, f"{scenario.text}#e={number + 1}"


@sampled_protocols
def test_a_branch_has_the_views_of_a_new_run(slug, scale, monkeypatch):
    monkeypatch.setattr(annotations, "CHECKPOINT_EVENTS", 16)
    monkeypatch.setattr("protocols.run.SNAPSHOT_EVERY", 5)
    for scenario in scenarios(slug, count=2 * scale):
        run = begun(scenario)
        annotations_of(run)
        shorter = scenario._replace(until=max(1, run.events[-1].at * 2 // 3))
        branch, _ = run.branch(shorter)
        assert annotations_of(branch.finish()) == annotations_of(Run(shorter).finish())
