"""The SVG picture of a run: what it shows, that it is legible, and that it is reproducible."""

import os
import re
import subprocess
import sys
from dataclasses import asdict
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest

import protocols
from protocols import pictures
from protocols.frontends.stage import RunStream, StartedRun
from protocols.kernel.common.errors import Malformed
from protocols.pictures.content import event_labels
from protocols.pictures.content.cut_links import listed_links
from protocols.pictures.content.twins import withheld_arrows
from protocols.pictures.content.walls import find_crosses
from protocols.pictures.diagram import arrow_shapes, arrow_styles, drawing
from protocols.pictures.diagram.lifeline_shapes import WALL_PX
from protocols.pictures.options import PictureOptions
from protocols.pictures.svg_picture import animation_frames, svg
from protocols.pictures.themes import THEMES
from protocols.views.graphics import shapes
from protocols.views.graphics.text_width import character_widths, shorten, text_width, wrap
from tests.frontends.stage.test_stream import folded, frames
from tests.support.kernel.toys import office
from tests.support.library.preset_runs import annotated_presets
from tests.support.library.shown import final_situation
from tests.support.pictures.svg_geometry import defects, elements, numbers, size, texts
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded
from tests.support.variants import sampled

ROOT = Path(__file__).parents[2]
SLUGS = list(protocols.catalogue())
CUTS = ("network-cut", "network-held")
BLOCKED = "two-phase-commit/blocked"


UNFOLDED = PictureOptions(show_all=True)


def run_of(name):
    scenario = protocols.parse(name) if "?" in name else protocols.preset(*name.split("/"))
    return protocols.Run(scenario).finish()


def arrows(document):
    lines = elements(document, "line")
    lines = [one for one in lines if one.get("stroke-dasharray") != arrow_shapes.TAIL_DASHES]
    return [one for one in lines if all(one.get(f"{a}1") != one.get(f"{a}2") for a in "xy")]


def tick_labels(document):
    """The height of each tick of the axis. The numbers of moments are centred."""
    labels = (one for one in elements(document, "text") if one.get("text-anchor") == "end")
    return [(int(one.text), float(one.get("y")) - 4) for one in labels if one.text.isdigit()]


def words(document):
    return " ".join(texts(document))


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_every_preset_is_complete_and_legible(slug):
    for run in annotated_presets(slug):
        assert defects(svg(run)) == [], run.scenario
        picture, report = svg(run, UNFOLDED), run.report()
        said = words(picture)
        assert defects(picture) == [], run.scenario
        assert final_situation(run) in said
        assert "for one picture" not in said
        assert set(said) <= character_widths(True).keys() & character_widths(False).keys()
        looks = filter(None, (run.beside(n).get("arrow") for n in range(len(run.events))))
        colours = {look["colour"].lower() for look in looks if look["weight"] != "quiet"}
        assert len(colours) > len(arrow_styles.HEADS) or all(c in said.lower() for c in colours)
        at_walls = find_crosses(run, range(len(run.events)))
        dropped = report["counts"]["dropped"] - len(at_walls)
        dropped += len({one.drops[0] for one in at_walls.values()})
        cuts = [dict(one.more)["groups"] for one in run.events if one.kind in CUTS]
        links = sum(len(listed_links(one, run.scenario.protocol.places)) for one in cuts)
        withheld = sum(one.kind == "message-withheld" for one in run.events)
        withheld += len(withheld_arrows(run, range(len(run.events))))
        assert picture.count(arrow_styles.CROSS) == dropped + links + withheld, run.scenario.text
        for one in report["properties"]:
            assert (f"“{one['sentence']}.”" in said) == (one["status"] == "violated")


@pytest.mark.parametrize(
    "seeds", [range(1), pytest.param(range(1, 16), marks=pytest.mark.long_soak)]
)
@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_random_faults_and_random_parts_are_legible(slug, seeds):
    for seed in seeds:
        rng = seeded(f"{slug} {seed}")
        run = protocols.Run(random_scenario(slug, rng)).finish()
        first = rng.randint(0, run.events[-1].at)
        for options in (
            PictureOptions(),
            PictureOptions("dark", ticks=(first, first + rng.randrange(12))),
            PictureOptions("print", events=rng.randrange(len(run.events))),
        ):
            assert defects(svg(run, options)) == [], (run.scenario.text, options)


def test_the_check_finds_overlaps_and_cut_off_text():
    labels = [
        shapes.Text(50, 50, "a long turned label", "#000", angle=80),
        shapes.Text(50, 80, "level", "#000"),
        shapes.Text(95, 50, "edge", "#000"),
    ]
    document = f'<svg viewBox="0 0 100 200">{"".join(map(shapes.element, labels))}</svg>'
    assert {"edge is cut off", "a long turned label overlaps level"} <= set(defects(document))


# Chromium's boxes include the space between lines and are rounded outwards, hence the inset.
MEASURE = """() => [...document.querySelectorAll("text")].map((text) => {
  const { x, y, width, height } = text.getBBox();
  const [top, bottom] = [y + 0.5, y + height - 0.5];
  return [[x, top], [x + width, top], [x + width, bottom], [x, bottom]]
    .map((corner) => new DOMPoint(...corner).matrixTransform(text.getCTM()))
    .map((point) => [point.x, point.y]);
})"""


@pytest.mark.soak
def test_every_preset_is_legible_as_chromium_measures_it():
    from playwright.sync_api import sync_playwright

    from tests.support.chromium import launched

    with sync_playwright() as playwright, launched(playwright) as browser:
        page = browser.new_page()
        for run in (run for slug in SLUGS for run in annotated_presets(slug)):
            picture = svg(run)
            page.set_content(picture)
            assert defects(picture, page.evaluate(MEASURE)) == [], run.scenario


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "expected"),
    [
        (BLOCKED, ["✕ crashes", "in doubt", "waits for the decision", "Broken: Termination"]),
        ("byzantine-generals/one-liar", ["traitor", "retreat · lie", "attacks"]),
        ("two-generals/late", ["Ack 2: Ack 1 arrived · late"]),
        ("two-generals/copied", ["Attack at dawn · copy"]),
        ("signed-generals/silent", ["attack (C, L2) · withheld"]),
        ("raft/two-leaders", ["Partition: S1, S2 | S3, S4, S5", "The network heals"]),
        ("raft-kv/prevote-alone", ["Links cut: S1\N{EN DASH}S4, S3\N{EN DASH}S4"]),
        ("raft/leader-returns", ["leader", "↻ restarts", "◷ election timeout"]),
        ("raft/figure-8-broken", ["heartbeat", "3c", "leads term 5 without 2b"]),
        ("lease/sleeper", ["is paused", "resumes"]),
    ],
)
def test_faults_roles_and_decisions_are_named(name, expected):
    assert set(expected) <= set(texts(svg(run_of(name))))


def test_the_decision_of_a_traitor_is_not_shown_as_a_result():
    picture = svg(run_of("byzantine-generals/?n=4&m=1&order=attack&do=traitor:3:always_retreat"))
    said = texts(picture)
    assert said.count("attacks") == 3 and said.count("traitor") == 2  # on its lifeline and below


@pytest.mark.parametrize(("sides", "walls"), [("s1/s3", 0), ("c1,s1,s2/s3", 1)])
def test_only_a_complete_partition_has_a_wall(sides, walls):
    picture = svg(run_of(f"raft-kv/?clients=1&until=12&do=cut:{sides}@2"))
    dark = [one for one in elements(picture, "line") if one.get("stroke") == THEMES["light"].text]
    found = [(one.get("x1") == one.get("x2"), float(one.get("stroke-width"))) for one in dark]
    assert found == [(True, WALL_PX) if walls else (False, 2)]


def test_each_arrow_joins_the_nodes_and_ticks_of_its_message():
    run = run_of("paxos/duel-ends")
    picture = svg(run, UNFOLDED)
    labels = elements(picture, "text")
    nodes = {one["title"]: node for node, one in run.report()["nodes"].items()}
    lanes = {nodes[one.text]: float(one.get("x")) for one in labels if one.text in nodes}
    ticks = dict(tick_labels(picture))

    def place(line, end):
        x, y = numbers(f"{line.get(f'x{end}')} {line.get(f'y{end}')}")
        node = min(lanes, key=lambda node: abs(lanes[node] - x))
        return node, max(tick for tick, top in ticks.items() if top <= y)

    drawn = [(*place(one, 1), *place(one, 2)) for one in arrows(picture)]
    ends = {one.message: one.at for one in run.events}
    sent = [one for one in run.events if one.kind == "message-sent"]
    assert drawn == [(one.sender, one.at, one.receiver, ends[one.message]) for one in sent]


@pytest.mark.parametrize("name", ["raft/leader-returns", "byzantine-generals/one-liar", BLOCKED])
def test_arrows_have_the_labels_colours_and_weights_that_the_page_gets(name):
    run, theme = run_of(name), THEMES["light"]
    events = folded([], frames(RunStream(1, lambda: StartedRun(run, 0), None)))
    sends = [event for event in events if "arrow" in event]
    picture = svg(run)
    labels = {
        (
            re.sub(r" · lie$| from (both|all \d+|\d+ of \d+)$", "", one.text),
            one.get("fill"),
            one.get("font-weight") == "bold",
        )
        for one in elements(picture, "text")
    }
    for event, line in zip(sends, arrows(picture), strict=True):
        look = event["arrow"]
        quiet = look["weight"] == "quiet"
        colour = theme.lane if quiet else theme.hue(look["hue"])
        width, is_bold = arrow_styles.WIDTHS_PX[look["weight"]], look["weight"] == "request"
        if "instead" in event:
            colour, width, is_bold = theme.traitor, arrow_shapes.LIE_PX, True
        assert (line.get("stroke"), float(line.get("stroke-width"))) == (colour, width)
        in_band = look.get("phase", {}).get("replaces_label")
        assert quiet or in_band or (look["label"], colour, is_bold) in labels
    for text in (pictures.mermaid(run), pictures.text(run, width=200)):
        assert all(event["arrow"]["label"] in text for event in sends)


def test_phases_are_named_and_their_arrows_and_equal_moments_share_labels():
    run = run_of("pbft/?f=1")
    said = texts(svg(run))
    assert {"Request", "Pre-prepare", "Prepare", "Commit", "Reply", "all 4 execute a"} <= set(said)
    labels = {run.beside(n).get("arrow", {}).get("label") for n in range(len(run.events))}
    assert not [one for one in said if one in labels and " " in one]
    first = next(n for n in range(len(run.events)) if "executes a" in str(run.beside(n)))
    early = words(svg(run, PictureOptions(events=first + 1)))
    assert "executes a" in early and "Reply" not in early


@pytest.mark.parametrize(
    ("query", "label"),
    [
        ("n=3", "from all 3"),
        ("n=2", "from both"),
        ("n=3&do=drop:p1~c.Vote", "from Sites 2 and 3"),
        ("n=6&do=drop:p1~c.Vote", "from 5 sites"),
    ],
)
def test_equal_replies_share_one_label(query, label):
    said = texts(svg(run_of(f"two-phase-commit/?net=1-1&{query}")))
    assert said.count(f"vote yes {label}") == 1


def test_an_exchange_has_one_label_in_the_margin_and_an_exception_its_own():
    link = "casper-ffg/?n=4&net=1&until=3"
    plain, delayed = (texts(svg(run_of(link + do))) for do in ("", "&do=delay:v0~v1.Vote:1"))
    (label,) = (one for one in plain if one.startswith("Vote"))
    assert plain[plain.index(label) + 1] == "all to all"
    assert {f"{label} · delayed", "delayed"} & set(delayed)


def test_each_random_choice_has_its_note():
    run = office(*(f"request:{clerk}:toss@2" for clerk in "123"))
    tosses = [
        (one.at, run.beside(n)["note"])
        for n, one in enumerate(run.events)
        if one.kind == "coin-tossed"
    ]
    assert len(set(tosses)) < len(tosses)
    said = pictures.text(run)
    assert sum(said.count(note) for note in {note for _, note in tosses}) == len(tosses)


def test_a_dropped_arrow_goes_on_to_its_receiver():
    picture = svg(run_of("two-phase-commit/?do=drop:c~p2.Prepare"))
    lines = elements(picture, "line")
    (tail,) = [one for one in lines if one.get("stroke-dasharray") == arrow_shapes.TAIL_DASHES]
    receiver = next(one for one in elements(picture, "text") if one.text == "Site 2")
    assert tail.get("x2") == receiver.get("x")


@pytest.mark.parametrize("write", [svg, pictures.text])
def test_raw_fields_show_only_if_the_protocol_has_nothing_else(write, monkeypatch):
    run = run_of("pbft/?f=1")
    assert "executed: " not in write(run)
    monkeypatch.setattr(event_labels, "shows_raw_fields", lambda _: True)
    assert "executed: " in write(run)


def test_crashes_partitions_and_losses_are_not_red():
    run = run_of("raft/?n=5&do=crash:s1@3&do=cut:s2/s3,s4,s5@4")
    assert run.report()["counts"]["dropped"] and THEMES["light"].bad not in svg(run)


def test_the_first_events_reveal_nothing_later():
    crashing = run_of(BLOCKED)
    healthy = protocols.Run(crashing.scenario.doing([])).finish()
    crash = next(n for n, one in enumerate(crashing.events) if one.kind == "node-crashed")
    for count in range(crash + 1):
        one, other = (svg(run, PictureOptions(events=count)) for run in (crashing, healthy))
        assert re.sub("<metadata.*", "", one) == re.sub("<metadata.*", "", other)


def test_a_part_shows_what_began_before_it():
    picture = svg(run_of("raft/two-leaders"), PictureOptions(ticks=(22, 25)))
    said = texts(picture)
    assert "Raft, ticks 22 to 25" in said
    assert {"Partition: S1, S2 | S3, S4, S5", "leader, term 1"} <= set(said)
    assert "Arrows that begin at the top edge were sent earlier." in said
    assert [tick for tick, _ in tick_labels(picture)] == [22, 23, 24, 25]


def test_a_long_run_names_its_next_part_until_every_tick_is_drawn():
    run = run_of("raft/?n=5&until=700&do=crash:s1@650")
    parts = [svg(run, UNFOLDED)]
    while found := re.search(r"ticks=(\d+)-(\d+)", words(parts[-1])):
        parts.append(svg(run, PictureOptions(ticks=(int(found[1]), int(found[2])))))
    assert len(parts) > 1
    assert "The run goes on." in words(parts[0]) and "The run goes on." not in words(parts[-1])
    assert all(size(part)[1] < drawing.DIAGRAM_HEIGHT_MAX_PX + 600 for part in parts)
    drawn = [tick for part in parts for tick, _ in tick_labels(part)]
    assert drawn == sorted({one.at for one in run.events})


@pytest.mark.slow
def test_a_tick_with_too_many_messages_says_so():
    run = run_of("byzantine-generals/?n=10&m=2")
    assert "Tick 12 has too many events" in words(svg(run, PictureOptions(ticks=(12, 12))))
    assert "Only 400 of these 504 messages" in words(svg(run, PictureOptions(ticks=(13, 13))))


def test_frames_grow_and_only_the_last_has_the_result():
    run, options = run_of(BLOCKED), PictureOptions("dark")
    *early, last = frames = list(animation_frames(run, options, 12))
    assert len(set(frames)) == 12
    assert len(set(map(size, frames))) == 1
    assert last == svg(run, options)
    assert not any(run.report()["result"]["text"] in words(one) or defects(one) for one in early)
    assert list(animation_frames(run, options, 1)) == [last]
    with pytest.raises(Malformed, match="at least 1 frame"):
        list(animation_frames(run, options, 0))


def test_the_document_is_self_contained_and_carries_its_link():
    run = run_of("raft/two-leaders")
    picture = svg(run, PictureOptions(events=90, origin="https://parley.example"))
    tags = {one.tag.partition("}")[2] for one in ET.fromstring(picture).iter()}
    assert tags == {"svg", "title", "desc", "metadata", "rect", "line", "path", "text"}
    assert not re.search(r"style=|class=|href|url\(", picture)
    (link,) = elements(picture, "metadata")
    assert link.text == f"https://parley.example/{run.scenario.text}#e=90"


def test_any_text_gives_well_formed_xml():
    element = shapes.element(shapes.Text(0, 0, '<b> & "\x01', "#000"))
    assert ET.fromstring(element).text == '<b> & "\ufffd'


@pytest.mark.soak
@pytest.mark.parametrize("seed", ["1", "2"])
def test_the_bytes_do_not_depend_on_the_hash_seed(seed):
    names = ["crdt/add-wins", "pbft/small-quorum", "gossip/six"]
    program = (
        "import sys, protocols as p; from protocols.pictures.svg_picture import svg\n"
        f"for n in {names}: sys.stdout.buffer.write(svg(p.Run(p.preset(*n.split('/')))).encode())"
    )
    env = os.environ | {"PYTHONHASHSEED": seed}
    written = subprocess.check_output([sys.executable, "-c", program], cwd=ROOT, env=env)
    assert written.decode() == "".join(svg(run_of(name)) for name in names)


@pytest.mark.parametrize(
    ("name", "theme"),
    [(BLOCKED, "light"), ("byzantine-generals/one-liar", "dark"), ("two-generals/cut", "print")],
)
def test_golden_pictures(golden, name, theme):
    golden(f"pictures/{name.replace('/', '-')}.svg", svg(run_of(name), PictureOptions(theme)))


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_the_colours_are_those_of_the_page(theme):
    tokens = (ROOT / "static/css/tokens.css").read_text()
    colours = asdict(THEMES[theme])
    colours |= {f"hue-{index}": hue for index, hue in enumerate(colours.pop("hues"))}
    colours |= {f"wash-{index}": one for index, one in enumerate(colours.pop("washes"))}
    for name, colour in colours.items():
        assert re.search(rf"--{name.replace('_', '-')}:.*--{theme}, (#\w+)", tokens)[1] == colour


def test_print_has_only_greys():
    picture = svg(run_of("pbft/equivocate"), PictureOptions("print"))
    assert {len(set(rgb)) for rgb in re.findall(r'"#(..)(..)(..)"', picture)} == {1}


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("theme", "sepia"),
        ("ticks", (5, 2)),
        ("ticks", "2-5"),
        ("ticks", (900, 901)),
        ("events", -1),
        ("events", True),
        ("origin", "parley.example"),
    ],
)
def test_a_bad_option_is_named(name, value):
    with pytest.raises(Malformed, match=f"“{name}” must"):
        svg(run_of(BLOCKED), PictureOptions(**{name: value}))


@pytest.mark.parametrize("text", ["a few short words " * 3, "W" * 30, "Жук λόγος 漢字 " * 3])
def test_wrapped_and_shortened_text_fits(text):
    lines = wrap(text, 90, 12)
    assert "".join(lines).replace(" ", "") == text.replace(" ", "")
    assert all(text_width(one, 12) <= 90 for one in [*lines, shorten(text, 90, 12)])
    assert wrap(text, 90, 12, lines_max=2)[1].endswith("…")
