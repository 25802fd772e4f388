"""Mermaid, text, PNG, GIF, link previews, and the picture in a notebook."""

import json
import re
import subprocess
import sys
from base64 import b64decode
from io import BytesIO
from itertools import combinations
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest
from PIL import Image

import protocols
from protocols import pictures
from protocols.pictures import PictureOptions, raster
from protocols.pictures.content.walls import find_crosses
from protocols.pictures.plain_text import mermaid_diagram
from protocols.pictures.preview.preview_card import HEIGHT, WIDTH, preview_svg
from protocols.pictures.preview.preview_summary import summarize
from protocols.views.graphics.text_width import text_width
from tests.support.library.preset_runs import annotated_presets, preset_run
from tests.support.variants import sampled

ROOT = Path(__file__).parents[2]
MERE_DROP = "byzantine-generals/?do=drop:2~1.Order&do=traitor:3:always_retreat"


def run_of(text):
    return protocols.Run(protocols.parse(text)).finish()


def mermaid_errors(texts):
    done = subprocess.run(
        ["node", "tests/pictures/parse_mermaid.cjs"], cwd=ROOT,
        input=json.dumps(texts), capture_output=True, encoding="utf-8", check=True,
    )  # fmt: skip
    return json.loads(done.stdout)


@pytest.mark.soak
@pytest.mark.parametrize("every", [7, pytest.param(1, marks=pytest.mark.long_soak)])
def test_mermaid_parses_the_presets(every):
    names = [(s, one.name) for s in protocols.catalogue() for one in protocols.get(s).presets]
    texts = [pictures.mermaid(preset_run(*one)) for one in names[::every]]
    *errors, control = mermaid_errors([*texts, "sequenceDiagram\na->>b: one; two"])
    assert errors == [""] * len(texts)
    assert "Parse error" in control


@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_mermaid_has_an_arrow_for_every_message_of_every_preset(slug):
    for run in annotated_presets(slug):
        text = pictures.mermaid(run, PictureOptions(show_all=True))
        at_walls = find_crosses(run, range(len(run.events)))
        assert len(re.findall(r"n\d+-xw", text)) == len({one.drops[0] for one in at_walls.values()})
        counts = dict(run.report()["counts"])
        counts["dropped"] -= len(at_walls)
        for name, arrow in {"delivered": "--?>>", "dropped": "-x", "in_flight": r"--\)"}.items():
            assert len(re.findall(rf"n\d+{arrow}n", text)) == counts[name], run.scenario.text


@pytest.mark.parametrize(
    ("scenario", "pattern"),
    [
        (MERE_DROP, r"n2-xn1: .*dropped"),
        (MERE_DROP, r"n3-->>n1: .*retreat.*lie: instead of .*attack"),
        (MERE_DROP, r"Broken: Lieutenant 1 retreats"),
        ("byzantine-generals/?do=delay:0~1.Order:6", r"n0-xn1: .*delayed, too late"),
        ("raft/?do=crash:s1@3", r"over n0: Tick 3: S1 crashes"),
        ("raft/?n=3&do=cut:s1/s2,s3@1", r"(?s)separates S1 from.*dropped by the partition"),
    ],
)
def test_mermaid_names_faults_and_the_result(scenario, pattern):
    assert re.search(pattern, pictures.mermaid(run_of(scenario)))


@pytest.mark.soak
def test_a_long_run_is_cut_at_the_limit_of_mermaid():
    text = pictures.mermaid(run_of("byzantine-generals/?n=8&m=3"))
    assert len(text) <= mermaid_diagram.CHARACTERS_MAX
    assert "are omitted" in text and "Result: " in text
    assert mermaid_errors([text]) == [""]


@pytest.mark.parametrize("export", [pictures.mermaid, pictures.text])
def test_a_part_shows_nothing_else_and_carries_its_link(export):
    run = run_of(MERE_DROP)
    for events in (0, 22):
        early = export(run, PictureOptions(events=events, origin="https://parley.example"))
        assert "retreats" not in early and "dropped" not in early
        assert f"https://parley.example/{run.scenario.text}#e={events}\n" in early
    late = export(run, PictureOptions(ticks=(7, 99)))
    assert "6→9" in late and "0→3" not in late and "Lieutenant 1 retreats" in late


@pytest.mark.slow
def test_a_png_has_twice_the_size_of_the_svg_and_carries_its_link():
    run = run_of(MERE_DROP)
    image = Image.open(BytesIO(pictures.png(run)))
    assert image.width == 2 * float(ET.fromstring(pictures.svg(run)).get("width"))
    assert image.text == {"parley-link": f"/{run.scenario.text}"}


def test_a_large_png_is_reduced_or_refused(monkeypatch):
    monkeypatch.setattr(raster, "PNG_PIXELS_MAX", 400_000)
    image = Image.open(BytesIO(pictures.png(run_of(MERE_DROP))))
    assert 390_000 < image.width * image.height <= 400_000
    monkeypatch.setattr(raster, "PNG_PIXELS_MAX", 10_000)
    with pytest.raises(protocols.Refused, match="fewer ticks"):
        pictures.png(run_of(MERE_DROP))


@pytest.mark.slow
def test_a_gif_loops_within_its_limit_and_stays_on_the_result(monkeypatch):
    monkeypatch.setattr(raster, "GIF_TOTAL_PIXELS_MAX", 4_000_000)
    run = run_of(MERE_DROP)
    image = Image.open(BytesIO(pictures.gif(run)))
    assert image.info["comment"] == f"parley-link\0/{run.scenario.text}".encode()
    assert image.info["loop"] == 0
    assert 1 < image.n_frames <= 4_000_000 / (image.width * image.height)
    image.seek(image.n_frames - 1)
    assert image.info["duration"] >= raster.GIF_LAST_FRAME_MS


def test_a_gif_may_have_a_single_frame():
    content = raster.animated_gif([pictures.svg(run_of(MERE_DROP))], "/")
    assert Image.open(BytesIO(content)).n_frames == 1


def test_a_preview_shows_the_messages_that_caused_the_violation():
    arrows = summarize(run_of(MERE_DROP)).arrows
    assert {(one.sender, one.receiver, one.arrives, one.dishonest) for one in arrows} == {
        ("0", "1", True, False),
        ("2", "1", False, False),
        ("3", "1", True, True),
    }


def test_a_preview_shows_the_nodes_at_the_moment_of_the_violation():
    runs = annotated_presets("ricart-agrawala")
    run = next(run for run in runs if "at the same time" in pictures.preview_headline(run))
    statuses = {node.status for node in summarize(run).nodes if node.violates}
    assert len(statuses) == 1 and statuses != {"idle"}


def box_of(text):
    size, x, y = (float(text.get(name)) for name in ("font-size", "x", "y"))
    width = text_width(text.text, size, bold=text.get("font-weight") != "normal")
    left = x - width / 2 if text.get("text-anchor") else x
    return left, y - 0.8 * size, left + width, y + 0.24 * size


@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_no_text_of_a_preview_overlaps_or_is_cut_off(slug):
    for run in annotated_presets(slug):
        texts = ET.fromstring(preview_svg(run)).findall("{*}text")
        written = " ".join(one.text for one in texts)
        assert "…" not in written and pictures.preview_headline(run) in written
        assert all(node.status in written.replace("- ", "-") for node in summarize(run).nodes), (
            written
        )
        boxes = list(map(box_of, texts))
        assert all(min(box) >= 0 and box[2] <= WIDTH and box[3] <= HEIGHT for box in boxes)
        for a, b in combinations(boxes, 2):
            assert a[2] <= b[0] or b[2] <= a[0] or a[3] <= b[1] or b[3] <= a[1], written


@pytest.mark.slow
def test_previews_have_the_size_that_chat_programs_expect():
    neutral = pictures.neutral_preview_png("Q&A <\x01> " * 50)
    for content in (pictures.preview_png(run_of(MERE_DROP)), neutral):
        assert Image.open(BytesIO(content)).size == (1200, 630)


def test_a_notebook_displays_a_run_without_advancing_it():
    run = protocols.Run(protocols.parse(MERE_DROP))
    data, metadata = run._repr_mimebundle_(include=None, exclude=None)
    assert list(data) == ["image/png"]  # beside an SVG, nbconvert would call Inkscape for a PDF
    png = b64decode(data["image/png"])
    assert png == pictures.png(run_of(MERE_DROP))
    assert 2 * metadata["image/png"]["width"] == Image.open(BytesIO(png)).width
    assert not run.events


@pytest.mark.parametrize("lack", ["resvg_py", "pixels"])
def test_a_notebook_displays_svg_where_no_png_can_be_made(lack, monkeypatch):
    if lack == "pixels":
        monkeypatch.setattr(raster, "PNG_PIXELS_MAX", 10_000)
    else:
        monkeypatch.setitem(sys.modules, lack, None)
    run = run_of(MERE_DROP)
    assert run._repr_mimebundle_() == ({"image/svg+xml": pictures.svg(run)}, {})


def test_only_png_and_gif_need_packages():
    script = """
import sys, protocols
assert "protocols.pictures" not in sys.modules
from protocols.__main__ import main
names = ("svg", "mermaid", "text", "png", "gif")
assert [main(["run", "bully", "--format", name]) for name in names] == [0, 0, 0, 2, 2]
"""
    command = [sys.executable, "-S", "-c", script]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, check=True)
    assert b"pip install resvg-py" in done.stderr and b"pip install pillow" in done.stderr
