"""The 16:9 picture of one moment."""

import re
from io import BytesIO

import pytest
from PIL import Image

import protocols
from protocols import Refused, pictures
from protocols.pictures import PictureOptions, slide_svg
from protocols.search.comparison.costs import measure
from tests.pictures.test_svg import BLOCKED, SLUGS, arrows, run_of, words
from tests.support.library.player import Player
from tests.support.library.shown import final_situation
from tests.support.pictures.svg_geometry import defects, elements, size, texts
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded
from tests.support.variants import sampled


def type_sizes(picture):
    """Those of the diagram's texts, which stand above the situation and left of the view."""
    return [
        float(one.get("font-size"))
        for one in elements(picture, "text")
        if float(one.get("x")) < 800 and float(one.get("y")) < 600
    ]


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_free_play_fits_a_slide(slug):
    player = Player(slug).wait(30)
    if player.request():
        player.wait(6)
    picture = slide_svg(player.run)
    assert (size(picture), defects(picture)) == ((1280, 720), [])
    assert player.situation["text"] in words(picture)
    view = next(iter(player.run.views_at(len(player.run.events) - 1).values()))
    assert view.question in words(picture)
    assert arrows(picture) and min(type_sizes(picture)) >= 13


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_any_moment_of_a_random_run_is_legible(slug):
    for seed in range(4):
        rng = seeded(f"{slug} {seed}")
        run = protocols.Run(random_scenario(slug, rng)).finish()
        options = PictureOptions("dark", events=rng.randrange(len(run.events)))
        assert defects(slide_svg(run, options)) == [], (run.scenario.text, options)


@pytest.mark.slow
@pytest.mark.parametrize("link", ["pbft/?f=2", "byzantine-generals/?n=7&m=2", "raft/?n=7"])
def test_seven_nodes_keep_large_type(link):
    run = run_of(link)
    picture = slide_svg(run)
    assert defects(picture) == [] and min(type_sizes(picture)) >= 13
    assert final_situation(run) in words(picture)


def test_a_long_run_shows_its_latest_fault_and_tells_the_heartbeats_after_it():
    run = run_of("raft/?n=3&live=1&until=600&do=crash:s1@400&do=recover:s1@500")
    said = texts(slide_svg(run))
    assert "↻ restarts" in said and "500" in said
    assert re.search(r"ticks 5\d\d\N{EN DASH}(599|600): heartbeats", " ".join(said))


def test_a_slide_reaches_back_to_the_first_note_and_its_caption_to_the_last_step():
    cost = measure("pbft", 2, "command")
    options = PictureOptions(events=cost.last_event + 1, words=cost.link.partition("#")[2])
    picture = slide_svg(protocols.Run(cost.scenario), options)
    assert "Pre-prepare" in texts(picture) and "Operation a is committed." in words(picture)
    assert defects(picture) == [] and min(type_sizes(picture)) >= 12


def test_a_note_that_the_diagram_cannot_reach_says_so():
    picture = slide_svg(run_of("hotstuff/dead-leader"), PictureOptions(words="note=1:Look"))
    assert "Tick 1. (Before the ticks shown.)" in words(picture)


def test_an_earlier_moment_reveals_nothing_later():
    crashing = run_of(BLOCKED)
    healthy = protocols.Run(crashing.scenario.doing([])).finish()
    crash = next(n for n, one in enumerate(crashing.events) if one.kind == "node-crashed")
    for count in range(crash + 1):
        one, other = (slide_svg(run, PictureOptions(events=count)) for run in (crashing, healthy))
        assert re.sub("<metadata.*", "", one) == re.sub("<metadata.*", "", other)


@pytest.mark.slow
def test_the_png_carries_its_link_and_an_unknown_view_is_refused():
    run = run_of("raft/?n=3")
    image = Image.open(BytesIO(pictures.slide_png(run, PictureOptions(events=40))))
    assert (image.size, image.text) == ((2560, 1440), {"parley-link": f"/{run.scenario.text}#e=40"})
    with pytest.raises(Refused, match="“votes” is not shown"):
        slide_svg(run, PictureOptions(view="votes"))
