"""A sender's title and notes in pictures: their direction, their line breaks, and too many."""

import re
from dataclasses import replace
from io import BytesIO
from urllib.parse import quote_plus

import pytest
from PIL import Image, ImageChops

from protocols import pictures
from protocols.pictures import PictureOptions, raster
from protocols.pictures.slides.slide import slide_svg
from protocols.pictures.slides.storyboard import storyboard_svg
from protocols.views.graphics.text_width import shorten, text_width, wrap
from tests.pictures.test_other_scripts import MARHABA, SHALOM, dejavu  # noqa: F401
from tests.pictures.test_svg import run_of
from tests.support.pictures.svg_geometry import defects, elements, texts

RUN = "raft/?n=3&t=12&h=5&logs=empty&seed=1&until=40&do=crash:s1@20"
RLE, PDF = "\u202b", "\u202c"
WHY, PART = "\u05dc\u05de\u05d4", "\u05d7\u05dc\u05e7"


def panels_svg(run, options):
    """A challenge has no steps, so its storyboard has the notes in panels."""
    return storyboard_svg(run, replace(options, challenge="goal=election_safety"))


PICTURES = [pictures.svg, slide_svg, panels_svg]


def sent(title="", notes=()):
    fields = [f"note={5 * at + 10}:{quote_plus(one)}" for at, one in enumerate(notes)]
    return PictureOptions(words="&".join([f"title={quote_plus(title)}", *fields]))


@pytest.mark.parametrize("write", PICTURES)
def test_each_line_has_the_direction_of_the_first_letter_that_was_typed(write):
    note = f"1 {MARHABA} " + "S1 crashes " * 10
    picture = write(run_of(RUN), sent(f"{WHY} S1?", [note, f"S2 {SHALOM}"]))
    lines = [one for one in elements(picture, "text") if re.search("S1 crashes S1|S1\\?", one.text)]
    assert len(lines) > 2 and not defects(picture)
    assert {(one.text[0], one.text[-1], one.get("text-anchor")) for one in lines} == {
        (RLE, PDF, "end")
    }
    assert f"Note: S2 {SHALOM}" in texts(picture)


def test_a_storyboard_has_each_note_whole_as_a_step_with_its_lines_and_directions():
    notes = [f"1 {MARHABA} S1\nSecond <b>line</b>", "完" * 600, "a" + "\u0301" * 50 + "z"]
    picture = storyboard_svg(run_of(RUN), sent(notes=notes))
    assert {f"{RLE}1 {MARHABA} S1{PDF}", "Second <b>line</b>"} <= set(texts(picture))
    assert "完" * 600 in "".join(texts(picture))
    assert "\u0301" * 3 not in "".join(texts(picture))
    assert not defects(picture)


def pixels(text):
    svg = (
        '<svg xmlns="http://www.w3.org/2000/svg" width="600" height="40" font-family="DejaVu Sans">'
        f'<text x="10" y="25" font-size="16">{text}</text></svg>'
    )
    return Image.open(BytesIO(raster.rasterize(svg))).getchannel("A")


@pytest.mark.usefixtures("dejavu")
@pytest.mark.parametrize(
    ("typed", "from_the_left"),
    [
        (f"{WHY} S1 {SHALOM}? ({PART} 1)", f"({PART} 1)\u200e ?{SHALOM} S1 {WHY}"),
        (f"{MARHABA} S1 and S2 ({MARHABA})!", f"!({MARHABA}) S1 and S2 {MARHABA}"),
        (f"3 {WHY} 😀 {SHALOM} 50%.", f".{SHALOM} 50% 😀\u200e {WHY}\u200e 3"),
        (f"Note\u200f: 3 {MARHABA}", f"{MARHABA}\u200e 3 :Note"),
        (f"S1 (a {WHY})", f"({WHY} a) S1"),
        ("S1 crashes!", "!S1 crashes"),
    ],
)
def test_a_png_orders_the_words_from_right_to_left(typed, from_the_left):
    difference = ImageChops.difference(pixels(RLE + typed + PDF), pixels(from_the_left))
    assert difference.getextrema()[1] < 128


@pytest.mark.parametrize("write", [slide_svg, panels_svg])
@pytest.mark.parametrize("filling", ["完" * 199, "WWWW " * 39 + "WWWW"])
def test_a_picture_says_how_many_notes_did_not_fit(write, filling):
    notes = [f"{number}{filling}" for number in range(6)]
    picture = write(run_of(RUN), sent(notes=notes))
    written = "".join(texts(picture)).replace(" ", "")
    missing = sum(one.replace(" ", "") not in written for one in notes)
    assert f"{missing} notes did not fit." in " ".join(texts(picture)) and not defects(picture)
    assert "did not fit" not in write(run_of(RUN), sent(notes=["完" * 20, f"{WHY} S1 " * 4]))


@pytest.mark.parametrize(
    "letter",
    [
        "\u0e19\u0e49\u0e33",  # Thai: a consonant, a tone mark and a vowel with a width
        "\u0e40\u0e01",  # Thai: the vowel is written first
        "\u0915\u094d\u0937\u093f",  # Devanagari: two joined consonants and a vowel
        "\U0001f469\U0001f3fd\u200d\U0001f4bb",  # one emoji
        "\U0001f1e8\U0001f1ed",  # a flag
    ],
)
def test_lines_break_only_between_whole_letters(letter):
    for width in range(100, 160, 5):
        lines = wrap(letter * 12, width, 16, lines_max=12)
        assert "".join(lines) == letter * 12
        assert all(text_width(one, 16) <= width for one in lines)
        assert not "".join(one.replace(letter, "") for one in lines)
        assert shorten(letter * 12, width, 16).replace(letter, "") == "…"


@pytest.mark.parametrize("write", PICTURES)
def test_accents_do_not_pile_up_over_other_lines(write):
    ordinary = "so\u0302\u0301 \u05e9\u05c1\u05b8\u05bc"
    note = f"{ordinary} a" + "\u0301\u200d\u0308" * 50 + "z"
    lines = [one.replace("\u200d", "") for one in texts(write(run_of(RUN), sent(notes=[note])))]
    assert f"Note: {ordinary} a\u0301\u0308z" in lines
