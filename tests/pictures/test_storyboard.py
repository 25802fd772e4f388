"""Storyboards, and the picture of a whole state view."""

import re
from io import BytesIO

import pytest
from PIL import Image

import protocols
from protocols import Refused, pictures
from protocols.kernel.scenario.intervention import Delay, Deliver
from protocols.pictures import PictureOptions, storyboard_svg, view_picture, view_svg
from protocols.pictures.slides.storyboard_ticks import fault_events
from protocols.story.readers import view_changes
from tests.pictures.test_story import PARTITION
from tests.pictures.test_svg import SLUGS, run_of, words
from tests.support.kernel.campaign import harsh_scenario
from tests.support.library.player import Player
from tests.support.library.preset_runs import annotated_presets
from tests.support.pictures.svg_geometry import defects, elements, size, texts
from tests.support.variants import sampled

UNLIKE = ("payments", "two-phase-commit", "byzantine-generals", "bully", "token-ring", "lease")
FAULT_KINDS = {"node-crashed", "node-paused", "clock-changed", "message-duplicated"}
FAULT_KINDS |= {"network-cut", "network-held"}
ROW_TOLERANCE_PX = 12
FIGURE_8 = "raft/figure-8-broken"


@pytest.fixture(autouse=True)
def _without_captions(monkeypatch):
    """The long scenarios are the hardest cases for the panels that a changed run gets."""
    monkeypatch.setattr("protocols.pictures.slides.storyboard_steps.captions_of", lambda _: ())


def panels(document):
    """The texts of each panel, by its tick."""
    found, current = {}, []
    for text in texts(document):
        if text.startswith("Tick ") and text[5:].isdigit():
            current = found[int(text[5:])] = []
        else:
            current.append(text)
    return found


def test_figure_8_has_the_logs_of_the_papers_panels():
    picture = storyboard_svg(run_of(FIGURE_8))
    assert list(panels(picture)) == [8, 17, 26, 46, 57, 61]
    placed = [
        (one.text, float(one.get("x")), float(one.get("y"))) for one in elements(picture, "text")
    ]
    rows = [(x, y) for text, x, y in placed if text in ("S1", "S2", "S3", "S4", "S5")]
    logs = dict.fromkeys(rows, "")
    for text, x, y in placed:
        if text in ("1a", "2b", "3c"):
            row = max(one for one in rows if one[0] < x and abs(one[1] - y) < ROW_TOLERANCE_PX)
            logs[row] += text[0]
    terms = [list(logs.values())[first : first + 5] for first in range(0, len(logs), 5)]
    assert terms[1] == ["12", "12", "1", "1", "1"]  # (a)
    assert terms[2] == ["12", "12", "1", "1", "13"]  # (b)
    assert terms[3] == ["12", "12", "12", "1", "13"]  # (c), where S1 also has an entry of term 4
    assert terms[5][1:] == ["13"] * 4  # (d); S1 is down and keeps its log


@pytest.mark.slow
def test_captions_tell_writes_crashes_lies_and_violations():
    captions = panels(storyboard_svg(run_of(FIGURE_8)))
    assert "appends command c to its log. S5 crashes" in " ".join(captions[26])
    assert "Tick 16: S1 crashes" in " ".join(captions[17])
    assert "Entry 2b at log index 2 was committed" in " ".join(captions[57])
    assert "Replica 0 lies to Replica 3" in words(storyboard_svg(run_of("pbft/equivocate")))


@pytest.mark.slow
def test_the_panels_show_the_fault_with_its_number_and_its_reaction():
    run = run_of(PARTITION)
    shown = panels(storyboard_svg(run))
    assert "1 Tick 30" in words(storyboard_svg(run)) and "A partition" in " ".join(shown[30])
    assert any("becomes leader" in " ".join(said) for tick, said in shown.items() if tick > 30)


def test_a_moment_with_a_note_is_sure_of_a_panel():
    options = PictureOptions(words="note=33:Look", challenge="goal=election_safety")
    shown = panels(storyboard_svg(run_of(FIGURE_8), options))
    assert {33, 46, 57, 61} < set(shown) and "Note: Look" in shown[33]


def presets_and_tries(slug):
    """The presets, and free play after each “Try this”."""
    yield from annotated_presets(slug)
    player = Player(slug).wait(40)
    if player.request():
        player.wait(20)
    for number, one in enumerate(player.latest("tries") or ()):
        if one["do"]:
            yield player.fork().try_this(number).wait(20).run


def fault_ticks(run):
    """When the link's faults take effect, read without the storyboard's own rules."""
    moved = {one.copy for one in run.scenario.do if isinstance(one, Delay | Deliver)}
    liars, ticks = set(), set()
    for event in run.events:
        is_first_lie = event.honest is not None and event.sender not in liars
        is_moved = event.kind == "message-sent" and event.message in moved
        if event.kind in FAULT_KINDS or event.by == "you" or is_first_lie or is_moved:
            ticks.add(event.at)
        liars |= {event.sender} if is_first_lie else set()
    return ticks


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(SLUGS, UNLIKE))
def test_the_faults_have_panels_with_large_captions(slug):
    for run in presets_and_tries(slug):
        if not (faults := fault_ticks(run)):
            continue
        picture = storyboard_svg(run)
        shown = panels(picture)
        faults = {tick for tick in faults if tick <= max(shown)} or faults
        assert defects(picture) == [], run.scenario.text
        captions = {
            one.text: float(one.get("font-size"))
            for one in elements(picture, "text")
            if one.get("font-weight") == "bold" and one.text.endswith(".")
        }
        assert min(captions.values()) >= 16, run.scenario.text
        assert faults & set(shown), run.scenario.text
        if len(fault_events(run, len(run.events))) <= 3:
            assert faults <= set(shown), run.scenario.text


def test_the_drop_that_causes_a_double_charge_has_a_panel_in_free_play():
    run = run_of("payments/?keys=0&seed=1&live=1&until=40&do=drop:p1~gateway.Result")
    shown = panels(storyboard_svg(run))
    assert "from Provider P1 to the Gateway is dropped." in " ".join(shown[6])
    last = " ".join(shown[max(shown)])
    assert last.count("Exactly-once charge") == 1 and "is violated" in last


def test_of_many_faults_the_one_that_stopped_the_run_has_a_panel():
    early = "".join(f"&do=crash:s1@{at}&do=recover:s1@{at + 5}" for at in (30, 50, 70, 90))
    late = "&do=crash:s1@150&do=crash:s2@160&do=crash:s3@220"
    run = run_of(f"raft/?n=3&live=1&until=240{early}{late}")
    assert "S2 crashes." in " ".join(panels(storyboard_svg(run))[160])


@pytest.mark.parametrize(("fault", "word"), [("copy", "duplicated"), ("delay", "delayed")])
def test_the_fault_of_a_message_is_named_once(fault, word):
    said = words(storyboard_svg(run_of(f"gossip/?n=4&schedule=optimal&do={fault}:1~3.Call:3")))
    assert said.count(word) == 1


@pytest.mark.parametrize("query", ["n=32&schedule=optimal&until=9", "n=44&until=1"])
def test_the_titles_of_many_rows_do_not_overlap(query):
    assert defects(storyboard_svg(run_of(f"gossip/?{query}"))) == []


def test_a_backoff_shows_an_error_and_a_wait():
    said = words(storyboard_svg(run_of("payments/backoff")))
    assert "503" in said and re.search(r"waits (4|8|16) ticks", said)


@pytest.mark.parametrize("count", [1, pytest.param(20, marks=pytest.mark.long_soak)])
@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_no_text_overlaps_or_leaves_the_picture(slug, count):
    unfinished = [protocols.Run(harsh_scenario(slug, number)) for number in range(count)]
    for run in (*annotated_presets(slug)[-count:], *unfinished):
        picture = storyboard_svg(run)
        assert defects(picture) == [], run.scenario.text
        assert size(picture) == (1280, 720)


@pytest.mark.soak
def test_a_crowded_grid_in_print_has_all_headings_its_signs_and_a_legend():
    run = protocols.Run(protocols.parse("swim/?n=20&do=crash:b@3&until=60"))
    picture = storyboard_svg(run, PictureOptions(theme="print"))
    *_, last = panels(picture).values()
    assert set("ABCDEFGHIJKLMNOPQRST") < set(last)
    ends = (
        [float(a.get(at)) for at in ("x1", "y1", "x2", "y2")] for a in elements(picture, "line")
    )
    slopes = [round((y1 - y2) / (x2 - x1)) for x1, y1, x2, y2 in ends if x1 != x2]
    assert slopes.count(1) >= 19 and slopes.count(2) > 19 * 18  # the rising strokes of × and ✓
    assert "✓ alive" in words(picture) and "× dead" in words(picture)
    assert defects(picture) == []


def test_the_default_view_is_the_first_that_changes():
    election = run_of("raft/?n=3")
    assert "Who has a majority?" in words(storyboard_svg(election))
    logs = words(storyboard_svg(election, PictureOptions(view="log_entries")))
    assert "What is in each log?" in logs


@pytest.mark.slow
def test_the_panels_of_a_steady_run_are_spread():
    ticks = list(panels(storyboard_svg(run_of("gossip/?n=16"))))
    assert ticks[0] < ticks[-1] / 2 < ticks[-2]


def test_chosen_ticks_are_sorted():
    found = panels(storyboard_svg(run_of("raft/?n=3"), PictureOptions(panels=(21, 2, 21))))
    assert list(found) == [2, 21]
    assert "candidate" not in found[2] and "candidate" in found[21]


def test_a_stopped_view_says_why(monkeypatch):
    monkeypatch.setattr(view_changes, "view_work_max", 0)
    monkeypatch.setattr("protocols.views.tracker.VIEW_WORK_PER_EVENT", 0)
    assert "too long for this view" in words(storyboard_svg(run_of(FIGURE_8)))


@pytest.mark.parametrize("events", [0, 60])
def test_the_first_events_reveal_nothing_later(events):
    picture = words(storyboard_svg(run_of(FIGURE_8), PictureOptions(events=events)))
    assert "3c" not in picture and "overwritten" not in picture


@pytest.mark.slow
def test_the_png_carries_its_link():
    run = run_of("raft/?n=3")
    image = Image.open(BytesIO(pictures.storyboard_png(run)))
    assert (image.size, image.text) == ((2560, 1440), {"parley-link": f"/{run.scenario.text}"})


@pytest.mark.slow
def test_the_whole_view_folds_nothing_and_has_a_limit(monkeypatch):
    commands = "".join(f"&do=request:s2:submit:command=b@{10 + tick}" for tick in range(20))
    run = run_of(f"raft/?n=3&do=fire:s2.election@2{commands}")
    assert "…" in texts(storyboard_svg(run))
    picture = view_svg(run)
    assert [int(one) for one in texts(picture) if one.isdigit()] == list(range(1, 21))
    assert defects(picture) == []
    monkeypatch.setattr(view_picture, "CELLS_MAX", 59)
    with pytest.raises(Refused, match="has 60 cells"):
        view_svg(run)
