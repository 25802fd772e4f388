"""Exports and previews tell a run's story: folds, walls, numbered moments, a title and notes."""

import json
import re
from io import BytesIO
from urllib.parse import quote_plus

import pytest
from PIL import Image

import protocols
from protocols import pictures
from protocols.__main__ import main
from protocols.kernel.scenario.link_notes import read_notes
from protocols.pictures import PictureOptions
from protocols.pictures.content.story import account_after
from protocols.pictures.plain_text.text_canvas import WALL
from protocols.pictures.preview.preview_card import preview_story, preview_svg
from protocols.pictures.preview.preview_faults import NODES_MAX, fault_map
from protocols.pictures.preview.preview_map import CROSS, draw_map
from protocols.views.graphics.shapes import element
from tests.pictures.test_formats import mermaid_errors
from tests.pictures.test_svg import SLUGS, UNFOLDED, run_of, tick_labels, words
from tests.support.kernel.campaign import harsh_scenario
from tests.support.pictures.svg_geometry import defects, elements, texts
from tests.support.variants import sampled

PARTITION = (
    "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=80&do=cut:s1,s2,s3/s4,s5@30"
    "&do=request:s5:submit:command=a@14&do=request:s5:submit:command=b@47"
)
DOUBLE_CHARGE = "payments/?keys=0&seed=1&live=1&until=60&do=drop:p1~gateway.Result"
FOLD = "ticks 19\N{EN DASH}29: heartbeats"
TITLE, NOTE = "Two <b>leaders</b> & more", 'a; #1 "<i>"'
WORDS = f"title={quote_plus(TITLE)}&note=30f:{quote_plus(NOTE)}"
SENT = PictureOptions(words=WORDS)


@pytest.mark.parametrize("write", [pictures.svg, pictures.text, pictures.mermaid])
def test_quiet_ticks_are_folded_unless_all_or_a_range_is_asked_for(write):
    run = run_of(PARTITION)
    assert FOLD in write(run)
    for options in (UNFOLDED, PictureOptions(ticks=(10, 40))):
        assert FOLD not in write(run, options)


def test_a_fold_replaces_its_ticks_so_a_long_run_fits_one_picture():
    picture = pictures.svg(run_of("raft/?n=5&until=700&do=crash:s1@650"))
    ticks = [tick for tick, _ in tick_labels(picture)]
    assert 650 in ticks and not [one for one in ticks if 100 < one < 600]
    assert "for one picture" not in words(picture)


@pytest.mark.parametrize("name", [PARTITION, DOUBLE_CHARGE, "gossip/?n=6&do=crash:1@3"])
def test_every_format_has_the_account(name, capsys):
    run = run_of(name)
    told = account_after(run, len(run.events))
    main(["run", name])
    picture, text = words(pictures.svg(run)), " ".join(capsys.readouterr().out.split())
    mermaid = pictures.mermaid(run).replace("<br/>", " ")
    exported = [(one["number"], one["text"]) for one in pictures.run_json(run)["moments"]]
    assert told.lines and told.title in picture and told.title in text
    for line in told.lines:
        number = f"({line.number}) " if line.number else ""
        assert f"{line.number or ''} {line.sentence}" in picture
        assert number + line.sentence in text and number + line.text in mermaid
        assert (line.number, line.sentence) in exported


def test_a_broadcast_ends_in_one_cross_at_the_wall():
    run = run_of(PARTITION)
    assert "heartbeat: index 1 is committed · blocked" in texts(pictures.svg(run))
    before, _, after = pictures.text(run).partition("A network partition")
    assert WALL not in before and WALL in after and "(to s1, s2, s3)" in after
    mermaid = pictures.mermaid(run)
    assert "as S3\n    participant w2 as Partition\n" in mermaid
    assert re.search(r"n4-xw2: heartbeat.*to S1, S2 and S3", mermaid)
    assert re.findall(r"\w*activate w2", mermaid) == ["activate w2", "deactivate w2"]


@pytest.mark.parametrize("write", [pictures.svg, pictures.slide_svg, pictures.storyboard_svg])
def test_a_title_and_a_note_stay_text_in_svg(write):
    picture = write(run_of(PARTITION), SENT)
    lead = "link's author" if write is pictures.storyboard_svg else "Note:"
    assert TITLE in texts(picture) and f"{lead} {NOTE}" in words(picture)
    assert "<b>" not in picture and "<i>" not in picture and defects(picture) == []
    assert read_notes(elements(picture, "metadata")[0].text).title == TITLE


@pytest.mark.soak
@pytest.mark.parametrize("write", [pictures.svg, pictures.slide_svg, pictures.storyboard_svg])
def test_the_longest_title_and_the_most_notes_are_legible(write):
    notes = "".join(f"&note={tick}:{'Wide+words' * 20}" for tick in range(10, 70, 3))
    options = PictureOptions(words=f"title={'W' * 80}{notes}")
    assert defects(write(run_of(PARTITION), options)) == []


@pytest.mark.slow
def test_a_title_and_a_note_stay_text_in_mermaid():
    text = pictures.mermaid(run_of(PARTITION), SENT)
    assert "title Two" in text and "Note: a#59;" in text
    assert "<b>" not in text and "<i>" not in text
    # Mermaid needs a browser to read a title, so the same words are parsed as a note.
    assert mermaid_errors([text.replace("title Two", "Note over n0: Two")]) == [""]


@pytest.mark.soak
@pytest.mark.parametrize("write", [pictures.png, pictures.gif])
def test_the_title_and_the_note_add_to_the_height_of_pixels(write, monkeypatch):
    monkeypatch.setattr(pictures.raster, "GIF_FRAMES_MAX", 2)  # all frames have one size
    run = run_of("two-generals/?r=1&do=cut:a/b@0")
    plain, titled = (Image.open(BytesIO(write(run, one))) for one in (PictureOptions(), SENT))
    assert titled.height > plain.height


def test_json_has_the_title_the_notes_and_the_folds():
    found = pictures.run_json(run_of(PARTITION), SENT)
    assert (found["title"], found["notes"]) == (TITLE, {"30f": NOTE})
    assert {"ticks": [19, 29], "text": FOLD} in found["folds"]
    assert read_notes(found["link"]).notes == {"30f": NOTE}


@pytest.mark.parametrize("write", [pictures.svg, pictures.slide_svg, pictures.storyboard_svg])
def test_an_earlier_picture_shows_no_later_note(write):
    said = words(write(run_of(PARTITION), PictureOptions(events=60, words=WORDS)))
    assert TITLE in said and "Note:" not in said and "partition" not in said


def test_the_command_line_takes_the_words_from_the_link(capsys, tmp_path):
    link, file = f"/{PARTITION}#{WORDS}&note=nowhere", tmp_path / "run.json"
    assert main(["run", link]) == 0
    out, err = capsys.readouterr()
    assert out.startswith(TITLE) and f"Note: {NOTE}" in out and FOLD in out
    assert "A note names no moment." in err
    assert main(["run", link, "--show-all"]) == 0
    assert FOLD not in capsys.readouterr().out
    assert main(["export", link, "--output", str(file)]) == 0
    assert json.loads(file.read_bytes())["title"] == TITLE


@pytest.mark.parametrize(
    ("name", "fault", "outcome", "drawn"),
    [
        (PARTITION, "partition", "S3", {"Partition", "leader, term 4", "leader, term 1"}),
        (DOUBLE_CHARGE, "dropped", "charge", {"dropped", "charged twice"}),
        ("coffee-shop/?live=1&until=70&do=crash:server@2", "crash", "order 1", {"✕ down"}),
    ],
)
def test_a_preview_names_the_fault_and_the_outcome(name, fault, outcome, drawn):
    run = run_of(name)
    title, summary = preview_story(run)
    assert fault in title and outcome in summary
    assert title in words(preview_svg(run)) and drawn <= set(texts(preview_svg(run)))


@pytest.mark.parametrize("name", ["raft/two-leaders", "raft/?n=3"])
def test_a_preset_and_a_run_without_faults_keep_their_titles(name):
    assert preview_story(run_of(name)) == ("", "")


def test_a_healed_wall_stops_no_message_in_a_preview():
    faults = "do=crash:s1@40&do=cut:s2,s3/s1,s4,s5,s6,s7@50&do=heal@90"
    found = fault_map(run_of(f"raft/?n=7&net=1-4&live=1&until=120&{faults}"))
    shapes = list(draw_map(found))
    (wall,) = [one.x for one in shapes if "22 12" in one]
    crosses = [one.x for one in shapes if CROSS in one]
    assert found.wall == "Partition, healed" and crosses and wall not in crosses


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_the_preview_of_any_faults_is_legible(slug):
    run = protocols.Run(harsh_scenario(slug, 0)).finish()
    found = fault_map(run)
    assert 0 < sum(map(len, found.sides)) <= NODES_MAX
    card = f'<svg viewBox="0 0 1200 630">{"".join(map(element, draw_map(found)))}</svg>'
    assert defects(card) == [], run.scenario.text
