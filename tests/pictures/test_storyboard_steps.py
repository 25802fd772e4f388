"""The storyboard of a scenario with captions has its author's steps."""

import re

import pytest

import protocols
from protocols import Refused
from protocols.pictures import PictureOptions, storyboard_svg
from protocols.pictures.preparation import run_for_export
from protocols.pictures.themes import THEMES
from protocols.run import caption_steps
from protocols.story.captions.declared import CAPTIONS_MAX, TEXT_MAX_CHARS
from tests.own_file.test_captions import loaded, with_captions
from tests.pictures.test_svg import SLUGS, run_of, words
from tests.support.library.captions import captioned
from tests.support.pictures.svg_geometry import defects, elements, size
from tests.support.variants import sampled

FIGURE_8 = "raft/figure-8-broken"
SLIDE = (1280, 720)


def rows(picture):
    """The words of each step, by its number."""
    _, *parts = re.split(r"Step (\d+) of \d+, ", words(picture))
    return dict(zip(map(int, parts[::2]), parts[1::2], strict=True))


def rings(picture):
    amber = THEMES["light"].amber
    return [one for one in elements(picture, "rect") if one.get("stroke") == amber]


@pytest.fixture(scope="module")
def run():
    return run_of(FIGURE_8)


def test_each_step_has_its_own_events_and_rings_and_only_the_last_the_verdict(run):
    picture = storyboard_svg(run)
    shown = rows(picture)
    assert [n for n in shown if "RequestVote for term 5" in shown[n]] == [5, 6]
    assert [n for n in shown if "bug acts here" in shown[n]] == [4, 6]
    assert [n for n in shown if "Broken: Entry 2b" in shown[n]] == [6]
    assert all("What is in each log?" in row for row in shown.values())
    assert "3c" not in shown[1]
    assert "Not drawn: 7 other messages." in shown[3]
    assert len(rings(picture)) == sum(len(step.cells) for step in caption_steps(run)) > 0


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_the_captions_of_the_library_are_whole_and_legible(slug):
    for preset in captioned(slug):
        picture = storyboard_svg(run_of(f"{slug}/{preset.name}"))
        for caption, row in zip(preset.captions, rows(picture).values(), strict=True):
            assert caption.text in row, preset.name
        assert defects(picture) == [], preset.name


def test_a_step_has_its_remarks():
    run = run_of("pbft/normal")
    picture = storyboard_svg(run)
    remarks = [(step.number, one.text) for step in caption_steps(run) for one in step.remarks]
    assert remarks
    assert all(text in rows(picture)[number] for number, text in remarks)
    assert defects(picture) == []


def test_a_view_that_is_the_main_picture_is_larger():
    run = run_of("multi-paxos/three-commands")
    steps, widths = caption_steps(run), iter(rings(storyboard_svg(run)))
    width_in = {one.picture: float(next(widths).get("width")) for one in steps for _ in one.cells}
    assert width_in["view"] > 1.5 * width_in["diagram"]


def test_the_most_and_longest_captions_are_not_cut():
    text = ("WWWW " * TEXT_MAX_CHARS)[: TEXT_MAX_CHARS - 4] + "end."
    loaded(with_captions(f"(Caption(2, {text!r}),) * {CAPTIONS_MAX}"))
    picture = storyboard_svg(run_of("counter/lost-answer"))
    assert words(picture).count(text) == CAPTIONS_MAX
    assert defects(picture) == []


@pytest.mark.parametrize(
    "options", [{"panels": (17, 27)}, {"challenge": "goal=leader_completeness"}, {"events": 5}]
)
def test_chosen_ticks_a_challenge_and_an_early_end_have_no_captions(run, options):
    picture = storyboard_svg(run, PictureOptions(**options))
    assert size(picture) == SLIDE
    assert "may still be replaced" not in picture


def test_a_changed_scenario_has_no_captions(run):
    assert size(storyboard_svg(run_of(f"{run.scenario.text}&do=crash:s4@60"))) == SLIDE


def test_a_part_of_the_run_has_the_steps_that_end_in_it(run):
    count = caption_steps(run)[2].count
    for events, numbers in ((count - 1, [1, 2]), (count, [1, 2, 3])):
        unfinished = run_for_export(protocols.parse(run.scenario.text), "storyboard")
        picture = storyboard_svg(unfinished, PictureOptions(events=events))
        assert list(rows(picture)) == numbers
        assert "Broken" not in picture
    assert list(rows(storyboard_svg(run, PictureOptions(ticks=(20, 46))))) == [2, 3, 4]


def test_a_note_is_a_step_among_the_captions_and_a_late_one_says_so(run):
    picture = storyboard_svg(run, PictureOptions(words="title=Mine&note=33:Look&note=900:Late"))
    shown = rows(picture)
    assert words(picture).startswith("Mine")
    assert [n for n in shown if "by the link's author" in shown[n]] == [3, 7]
    assert "Look" in shown[3] and "has only reached tick" in shown[7]
    assert defects(picture) == []


def test_a_chosen_view_replaces_those_of_the_steps(run):
    views = run.views_at(caption_steps(run)[-1].count - 1)
    other = next(name for name in views if name != caption_steps(run)[0].view)
    picture = storyboard_svg(run, PictureOptions(view=other))
    assert views[other].question in rows(picture)[6]
    assert rings(picture) == []
    with pytest.raises(Refused, match="no view “nothing”"):
        storyboard_svg(run, PictureOptions(view="nothing"))
