"""Every export shows both copies of a twin, and the messages that prove a node guilty."""

from functools import cache

import pytest

import protocols
from protocols import pictures
from protocols.pictures import PictureOptions
from protocols.pictures.diagram.arrow_shapes import PROOF_PX
from protocols.pictures.diagram.lifeline_shapes import WALL_PX
from protocols.pictures.plain_text.text_canvas import plain_letters
from protocols.pictures.preview.preview_card import preview_story, preview_svg
from protocols.pictures.preview.thumbnail import arrows_thumbnail
from protocols.views.graphics.text_width import character_widths
from tests.pictures import test_svg
from tests.pictures.test_formats import mermaid_errors
from tests.pictures.test_svg import arrows, tick_labels, words
from tests.support.pictures.svg_geometry import defects, elements, texts
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded
from tests.support.variants import sampled

COPY = "S2\N{PRIME}"
HEAD = "traitor: runs as two copies"
LATE = (
    "raft/?n=3&until=44&do=twin:s2:s1/s3@20&do=cut:s1,s2/s3@25&do=heal@31"
    "&do=twin:s2:s3/s1@32&do=crash:s2@36&do=recover:s2@39"
)
TWO_TWINS = "tendermint/?net=1&until=12&do=twin:0:2/3@0&do=twin:1:2/3@0&do=cut:2/3@0"
DIAGRAMS = (pictures.svg, pictures.slide_svg, pictures.text, pictures.mermaid)

run_of = cache(test_svg.run_of)


def lifelines(picture, run):
    """The x of each title."""
    nodes = {one["title"]: node for node, one in run.report()["nodes"].items()}
    titles = (one for one in elements(picture, "text") if one.text in nodes)
    return {nodes[one.text]: float(one.get("x")) for one in titles}


@pytest.mark.parametrize("export", DIAGRAMS)
def test_a_diagram_has_both_copies_but_does_not_reveal_a_later_twin(export):
    whole, before = export(run_of(LATE)), export(run_of(LATE), PictureOptions(ticks=(0, 19)))
    for said in (COPY, HEAD, "talks only to"):
        assert said in whole and said not in before
    assert "(lie" not in whole


def test_the_other_formats_have_both_copies():
    run = run_of(LATE)
    assert COPY in texts(pictures.view_svg(run))
    assert f"{COPY} talks only to S3." in words(pictures.storyboard_svg(run))
    assert f"{COPY} traitor, copy 2 talks to S1" in words(preview_svg(run))
    assert HEAD in words(preview_svg(run_of("tendermint/too-few")))
    assert list(pictures.run_json(run)["nodes"]) == ["s1", "s2", "s2_b", "s3"]
    assert 'stroke="var(--traitor)"' in arrows_thumbnail(run, 0, len(run.events))
    assert "S2' talks only to S3." in plain_letters(pictures.text(run))


@pytest.mark.soak
def test_the_renderers_accept_a_twin():
    run, options = run_of(LATE), PictureOptions(ticks=(20, 20))
    assert set(pictures.svg(run, options)) <= {*character_widths(False), "\n"}
    for export in (pictures.png, pictures.gif):
        assert b"twin:s2:s1/s3@20" in export(run, options)
    assert mermaid_errors([pictures.mermaid(run), pictures.mermaid(run_of(TWO_TWINS))]) == ["", ""]


def test_a_preview_counts_no_moved_timeout_as_a_fault():
    timeouts = "do=fire:s1.election@2&do=fire:s3.election@2"
    title, _ = preview_story(run_of(f"raft/?n=3&net=1&until=8&do=twin:s2:s1/s3@0&{timeouts}"))
    assert title == "A traitor breaks “Election safety” in Raft"


def test_a_withheld_message_is_drawn_unless_the_other_copy_sends_it():
    only_one = run_of(
        "event-driven/?story=user&live=1&until=16&do=twin:broker:client,users/notes,notifier@10"
        "&do=request:client:sign_up@11"
    )
    assert texts(pictures.svg(only_one)).count("User created: cem · withheld") == 1
    both = run_of("two-phase-commit/?do=twin:c:p1/p2,p3@0")
    assert "withheld" not in pictures.svg(both, PictureOptions(ticks=(0, 1)))


def test_a_changed_run_withholds_the_same_as_a_new_one():
    old = run_of("raft/?n=3&live=1&until=60&do=twin:s2:s1/s3@2")
    old.beside(-1)
    changed = old.scenario.add("crash:s1@50")
    branch, common = old.branch(changed)
    one, other = (
        [run.beside(n).get("withheld") for n in range(len(run.finish().events))]
        for run in (branch, protocols.Run(changed))
    )
    assert common and any(one) and one == other


def test_a_preview_does_not_call_a_node_that_stopped_lying_a_traitor():
    run = run_of("casper-ffg/?until=9&do=traitor:v0:double_vote@1&do=traitor:v0:person@6")
    said = texts(preview_svg(run))
    assert "stopped lying" in said and "traitor" not in said


def test_the_text_of_a_late_twin(golden):
    golden("pictures/raft-late-twin.txt", pictures.text(run_of(LATE)))


def test_a_second_lifeline_begins_with_its_twin_and_a_wall_stands_beside_both():
    picture = pictures.svg(run_of(LATE))
    xs, lines = lifelines(picture, run_of(LATE)), elements(picture, "line")
    top = min(float(one.get("y1")) for one in lines if float(one.get("x1")) == xs["s2_b"])
    assert top == pytest.approx(dict(tick_labels(picture))[20], abs=1)
    (wall,) = (float(one.get("x1")) for one in lines if one.get("stroke-width") == str(WALL_PX))
    assert xs["s2"] < xs["s2_b"] < wall < xs["s3"]
    assert defects(picture) == []


def test_a_later_part_names_the_sides_that_hold_there():
    said = texts(pictures.svg(run_of(LATE), PictureOptions(ticks=(33, 35))))
    assert [one for one in said if "talks only" in one] == ["talks only to S3", "talks only to S1"]


def test_twins_with_mirrored_sides_name_the_copy_that_they_reach():
    said = pictures.text(run_of("raft/?n=4&until=5&do=twin:s1:s3/s4@0&do=twin:s2:s4/s3@2"))
    assert f"S1 talks only to {COPY} and S3." in said


def test_the_marked_arrows_are_those_of_the_proofs():
    run = run_of(TWO_TWINS)
    picture = pictures.svg(run)
    xs = lifelines(picture, run)

    def node_at(x):
        return min(xs, key=lambda node: abs(xs[node] - float(x)))

    marked = (one for one in arrows(picture) if one.get("stroke-width") == str(PROOF_PX))
    ends = [f"{node_at(one.get('x1'))}~{node_at(one.get('x2'))}" for one in marked]
    guilt = pictures.run_json(run)["guilt"]
    names = [name for one in guilt["proofs"] for name in one["messages"]]
    assert sorted(ends) == sorted(name.partition(".")[0] for name in names)
    assert all(one["text"] in words(picture) for one in (guilt, *guilt["proofs"]))
    assert pictures.mermaid(run).count(", proof ") == pictures.text(run).count("(proof:") == 4


@pytest.mark.parametrize("export", DIAGRAMS)
def test_nobody_is_guilty_before_the_violation(export):
    before = export(run_of(TWO_TWINS), PictureOptions(ticks=(0, 2)))
    assert "guilty" in export(run_of(TWO_TWINS))
    assert "guilty" not in before and "proof" not in before


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_random_twins_among_other_faults_are_legible(slug):
    for seed in range(3):
        rng = seeded(f"{slug} {seed}")
        scenario = random_scenario(slug, rng)
        twin, partner = rng.sample(list(scenario.protocol.places), 2)
        scenario = scenario.add(f"twin:{twin}:/{partner}@{rng.randrange(6)}")
        run = protocols.Run(scenario).finish()
        for export in (pictures.svg, pictures.slide_svg, pictures.storyboard_svg):
            assert defects(export(run)) == [], scenario.text
