"""Pictures say what a lie replaces, where a bug acts, and who was counted."""

from dataclasses import replace
from functools import partial

import pytest

from protocols import pictures
from protocols.pictures.options import PictureOptions
from protocols.pictures.themes import LIGHT
from protocols.run import short_version_at
from protocols.story.words.labels import BUG_ACTS
from tests.pictures.test_svg import SLUGS, arrows, run_of, tick_labels, words
from tests.support.library.preset_runs import annotated_presets
from tests.support.pictures.svg_geometry import defects, elements, texts
from tests.support.variants import sampled

FIGURE_8 = "raft/figure-8-broken"
ONE_LIAR = "byzantine-generals/one-liar"
NO_MAJORITY = "raft/?n=5&t=6&h=3&seed=8&live=1&until=60&do=crash:s1@1&do=crash:s2@1&do=crash:s3@1"
SECOND_MASTER = "sentinel/?n=3&seed=1&live=1&until=50&do=traitor:s2:second_master@41"
CROWDED_LIES = 5
"""among so many different lies, one may find no room for its label"""


def text_element(picture, text):
    (found,) = [element for element in elements(picture, "text") if element.text == text]
    return found


def place_of(picture, text, titles):
    """Finds the nearest lifeline and the tick of a text."""
    x, y = (float(text_element(picture, text).get(axis)) for axis in "xy")
    node = min(titles, key=lambda title: abs(float(text_element(picture, title).get("x")) - x))
    return node, max(tick for tick, top in tick_labels(picture) if top <= y)


def rings(picture):
    return [box for box in elements(picture, "rect") if box.get("stroke") == LIGHT.amber]


def test_equal_lies_stand_out_and_say_once_what_they_replace():
    picture = pictures.svg(run_of(ONE_LIAR))
    lies = [line for line in arrows(picture) if line.get("stroke") == LIGHT.traitor]
    label = text_element(picture, "instead of “attack”")
    assert len(lies) == 2
    for axis in "xy":
        ends = [float(line.get(axis + end)) for line in lies for end in "12"]
        assert min(ends) < float(label.get(axis)) < max(ends)


def test_a_lie_that_is_repeated_later_is_not_explained_again():
    orders = "do=request:customer:next_order@42&do=traitor:shipping:false_refusal@1"
    said = texts(pictures.svg(run_of(f"durable-execution/?seed=1&live=1&until=60&{orders}")))
    assert said.count("refused · lie") == 2 and said.count("instead of “done”") == 1


def test_the_bug_and_the_quorums_stand_at_their_steps():
    picture, servers = pictures.svg(run_of(FIGURE_8)), ["S1", "S2", "S3", "S4", "S5"]
    assert place_of(picture, BUG_ACTS, servers) == ("S1", 44)
    assert f"1 {BUG_ACTS}" in words(picture)
    assert place_of(picture, "has 3 copies: S1, S2, S3", servers) == ("S1", 44)
    assert place_of(picture, "has 3 votes: S2, S4, S5", servers) == ("S5", 57)
    assert not rings(picture)


@pytest.mark.soak
@pytest.mark.parametrize(
    "write", [pictures.svg, pictures.slide_svg, pictures.mermaid, partial(pictures.text, width=200)]
)
def test_each_format_has_the_labels_and_none_before_the_harm(write):
    assert "instead of “Decided 1”" in write(run_of("ben-or/one-liar"))
    assert "has 2 of 3 votes:" in write(run_of(NO_MAJORITY))
    run = run_of(FIGURE_8)
    harm = short_version_at(run, len(run.events)).seq
    at_harm = PictureOptions(ticks=(44, 57), events=harm + 1)
    assert "has 3 votes" in write(run, at_harm)
    assert BUG_ACTS in write(run, at_harm) or write is pictures.slide_svg
    before = write(run, replace(at_harm, events=harm - 10))
    assert BUG_ACTS not in before and "has 3 " not in before


def test_only_a_running_node_of_a_blocked_run_shows_whom_it_has():
    counted = "has 2 of 3 votes: S4, S5"
    picture = pictures.svg(run_of(NO_MAJORITY))
    assert place_of(picture, counted, ["S1", "S2", "S3", "S4", "S5"])[0] == "S5"
    assert counted not in pictures.svg(run_of(f"{NO_MAJORITY}&do=pause:s5@59-90"))
    healthy = run_of("raft/?n=5&t=6&h=3&seed=8&until=7")
    assert "of 3 votes:" not in pictures.svg(healthy)


def test_the_side_of_an_inconsistency_has_a_ring():
    picture = pictures.svg(run_of(SECOND_MASTER))
    centres = {float(ring.get("x")) + float(ring.get("width")) / 2 for ring in rings(picture)}
    master = float(text_element(picture, "Redis 3").get("x"))
    assert any(abs(centre - master) < 1 for centre in centres)
    assert defects(picture) == []


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_every_preset_has_the_labels_of_its_lies_and_its_bug(slug):
    for run in annotated_presets(slug):
        said = texts(pictures.svg(run))
        insteads = {run.beside(number).get("instead") for number in range(len(run.events))}
        insteads -= {None, ""}
        assert len(insteads - set(said)) <= len(insteads) // CROWDED_LIES, run.scenario.text
        short = short_version_at(run, len(run.events))
        assert said.count(BUG_ACTS) == bool(short and short.bug is not None), run.scenario.text
