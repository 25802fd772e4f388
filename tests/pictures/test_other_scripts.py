"""Exports of a protocol whose texts have characters beyond the shipped font, or Mermaid's marks."""

import json
import re
import subprocess
from io import BytesIO
from pathlib import Path

import pytest
from PIL import Image, ImageChops

import protocols
from protocols.__main__ import main
from protocols.pictures import raster
from protocols.pictures.plain_text import mermaid_diagram
from protocols.views.graphics.text_width import text_width
from scripts.local_servers import MissingProgram
from tests.support.own_file.texts import GOOD

ROOT = Path(__file__).parents[2]
SHALOM, MARHABA = "\u05e9\u05dc\u05d5\u05dd", "\u0645\u0631\u062d\u0628\u0627"
LIGATURE = "\u0644\u0627"


@pytest.fixture
def dejavu():
    """The complete DejaVu Sans has Hebrew, Arabic, Vietnamese and some emoji."""
    if not any(Path("/usr/share/fonts").rglob("DejaVuSans.ttf")):
        raise MissingProgram("the font DejaVu Sans")


@pytest.fixture
def export(tmp_path):
    """Writes a run of the template with this label, and returns the file."""

    def written(label, name, *settings, message="Done"):
        head = f"class {message}(Message, label={label!r}):"
        text = re.sub(rf"class {message}\(.*", lambda _: head, GOOD)
        assert text != GOOD
        (tmp_path / "mine.py").write_text(text, "utf-8")
        output = tmp_path / name
        assert main(["run", str(tmp_path / "mine.py"), *settings, "--output", str(output)]) == 0
        return output

    yield written
    protocols.forget_source()


def ink(text, anchor="start"):
    """The pixels of one line at x = 200."""
    svg = (
        '<svg xmlns="http://www.w3.org/2000/svg" width="400" height="40" font-family="DejaVu Sans">'
        f'<text x="200" y="25" font-size="16" text-anchor="{anchor}">{text}</text></svg>'
    )
    return Image.open(BytesIO(raster.rasterize(svg))).getchannel("A")


@pytest.mark.soak
@pytest.mark.parametrize("name", ["run.png", "run.gif"])
def test_a_font_of_the_system_draws_other_characters(dejavu, export, capsys, name):
    def last_frame(label):
        with Image.open(export(label, name)) as image:
            image.seek(image.n_frames - 1)
            return image.convert("RGB")

    first, second = last_frame(SHALOM), last_frame(SHALOM[::-1])
    assert ImageChops.difference(first, second).getbbox()  # empty boxes would be equal
    assert capsys.readouterr().err == ""


@pytest.mark.parametrize(
    "text", [f"{SHALOM} (3)", f"to {MARHABA} 😀 {LIGATURE} 2", "Khách hàng số 1", "😀😀 a"]
)
def test_a_line_keeps_its_anchor_and_its_estimated_width(dejavu, text):
    left, _, right, _ = ink(text, "middle").getbbox()
    assert abs((left + right) / 2 - 200) <= 2
    assert text_width(text, 16) / 2.5 < right - left <= text_width(text, 16)
    assert 197 <= ink(text, "end").getbbox()[2] <= 201


@pytest.mark.parametrize("between", [LIGATURE, f"{LIGATURE} 😀"])
def test_the_last_word_from_right_to_left_is_at_the_left_and_keeps_its_shape(dejavu, between):
    word = ink(MARHABA)
    box = word.getbbox()
    assert ink(f"{between} {MARHABA}").crop(box) == word.crop(box)


def test_latin_words_leave_an_arabic_one_its_shape(dejavu):
    word = ink(f"{LIGATURE} {MARHABA}")
    box = word.getbbox()
    assert word != ink(f"{LIGATURE} {MARHABA[::-1]}")  # empty boxes would be equal
    assert ink(f"{LIGATURE} {MARHABA} in Raft").crop(box) == word.crop(box)


def test_the_font_of_the_system_does_not_replace_the_shipped_one(dejavu):
    text = "AV" * 8  # only the complete font has kerning
    assert ink(text).getbbox()[2] == pytest.approx(200 + text_width(text, 16), abs=2)


def test_accents_add_no_width():
    assert text_width("số", 12) == text_width("so\u0302\u0301", 12) == text_width("so", 12)


def test_the_limit_of_mermaid_counts_an_emoji_twice(export):
    file = export("😀" * 20, "run.mmd", "n=5", "loss=1", "until=800", "--show-all", message="Add")
    text = file.read_text("utf-8")
    assert "are omitted" in text and "😀" in text
    assert len(text.encode("utf-16-le")) / 2 <= mermaid_diagram.CHARACTERS_MAX


@pytest.mark.soak
def test_mermaid_reads_whole_labels(export):
    labels = ["style:x<y", "classDef:a;b", "a lifestyle c:#1", "wrap:a", "¶ß ﬂ°"]
    texts = [export(label, "run.mmd").read_text("utf-8") for label in labels]
    done = subprocess.run(
        ["node", "tests/pictures/mermaid_labels.cjs"], cwd=ROOT,
        input=json.dumps(texts), capture_output=True, encoding="utf-8", check=True,
    )  # fmt: skip
    for label, shown in zip(labels, json.loads(done.stdout), strict=True):
        assert label in [one.partition("<br/>")[0] for one in shown]
