"""Names, labels and crashes of a drawn diagram, in links and in exports."""

import json
import re
from xml.etree import ElementTree as ET

import pytest

import protocols
from protocols import pictures
from protocols.exams.diagram.names import LABELS_MAX, Names, read_names
from tests.support.diagrams import figure_at

RUN = (
    "diagram/?n=3&select=b1&do=request:a:send:to=b@1&do=deliver:a~b.Note@2&do=crash:c@2"
    "&do=request:a:send:to=c@3&do=deliver:a~c.Note@4&do=recover:c@5&do=request:c:local@6"
)
TEXTS = {"a": "Billing", "b": "Card", "a1b": "charge", "a2c": "credit", "c1": "OOM", "c3": "empty"}
FORMATS = {
    "svg": pictures.svg,
    "slide": pictures.slide_svg,
    "animation": lambda run, options: "".join(pictures.animation_frames(run, options, 3)),
    "text": pictures.text,
    "mermaid": pictures.mermaid,
    "json": lambda run, options: json.dumps(pictures.run_json(run, options)),
}


def exported(export, texts: dict[str, str]) -> str:
    """Without the link, which has the texts in any case."""
    scenario, options = protocols.parse(RUN), pictures.PictureOptions(words=Names(texts).fields)
    link = options.link(scenario)
    assert read_names(link).texts == texts
    result = str(export(protocols.Run(scenario), options))
    return result.replace(link, "").replace(link.replace("&", "&amp;"), "")


@pytest.mark.parametrize("export", FORMATS.values(), ids=FORMATS)
def test_an_export_shows_names_labels_and_crashes(export):
    result = exported(export, TEXTS)
    assert [text for text in (*TEXTS.values(), "crash", "restart") if text not in result] == []
    assert "{a" not in result + exported(export, {})


def test_a_storyboard_draws_each_step_with_only_its_own_messages():
    steps = "note=2:First&note.start=1&note=6:Then+%3Cb%3E&note.start=3"
    words = f"title=Twice&{steps}&{Names(TEXTS).fields}"
    run = protocols.Run(protocols.parse(RUN))
    drawn = ET.fromstring(pictures.storyboard_svg(run, pictures.PictureOptions(words=words)))
    texts = [one.text for one in drawn.findall(".//{*}text")]
    first, second = texts[: texts.index("Step 2 of 2")], texts[texts.index("Step 2 of 2") :]
    assert {"Twice", "First", "Billing", "charge", "crash: OOM"} <= set(first)
    assert {"Then <b>", "credit", "crash: OOM", "restart", "empty"} <= set(second)
    assert "credit" not in first
    assert "charge" not in second


def texts_in(picture: str) -> list[str]:
    return [one.text or "" for one in ET.fromstring(picture).findall(".//{*}text")]


def test_a_storyboard_ends_with_the_whole_diagram_if_its_steps_leave_an_event_out():
    def storyboard(start: int) -> list[str]:
        words = f"note=2:First&note.start=1&note=6:Last&note.start={start}&{Names(TEXTS).fields}"
        options = pictures.PictureOptions(words=words)
        return texts_in(pictures.storyboard_svg(protocols.Run(protocols.parse(RUN)), options))

    texts = storyboard(6)
    assert {"charge", "credit", "crash: OOM", "restart", "empty"} <= set(texts)
    assert "restart" not in texts[: texts.index("The whole diagram")]
    assert "The whole diagram" not in storyboard(3)


@pytest.mark.parametrize("kind", ["svg", "slide", "text", "mermaid"])
def test_an_export_has_the_title_and_the_steps_although_an_event_is_selected(kind):
    words = "title=Twice&note=2:First&note.start=1&note=6:Last&note.start=6"
    result = FORMATS[kind](
        protocols.Run(protocols.parse(RUN)), pictures.PictureOptions(words=words)
    )
    shown = " ".join(texts_in(result) if kind in ("svg", "slide") else result.split())
    assert re.search(r"Twice(?!&)", shown)
    assert re.search(r"Step 1 of 2: a, b and c.*First.*Step 2 of 2: f.*Last", shown)


def test_a_slide_says_that_its_steps_do_not_fit():
    words = "&".join(f"note=6:{number}{'+long' * 110}" for number in range(20))
    run = protocols.Run(protocols.parse(RUN))
    slide = pictures.slide_svg(run, pictures.PictureOptions(words=words))
    assert "The storyboard has all steps." in texts_in(slide)
    assert max(float(one.get("y")) for one in ET.fromstring(slide).findall(".//{*}text")) < 720


def test_names_that_run_from_right_to_left_keep_their_places_in_a_list():
    first, second = (f"\u2068{name}\u2069" for name in ("אבי", "בני"))
    options = pictures.PictureOptions(words=Names({"a": "אבי", "b": "בני"}).fields)
    run = protocols.Run(protocols.parse(f"{RUN}&cut=1-1-0"))
    assert f"({first}, {second}, C)" in " ".join(texts_in(pictures.svg(run, options)))
    text = " ".join(pictures.text(run, options).split())
    assert f"1 of {first}, 1 of {second}, 0 of C" in text
    assert f"{first} sends to {second}." in text


def test_sentences_use_the_names():
    text = " ".join(exported(pictures.text, TEXTS).split())
    assert "Billing sends “charge” to Card." in text
    assert "Card receives the message “charge” that Billing sent at a." in text
    assert "C crashes: “OOM”." in text
    assert "plus 1 for Card" in text


def test_markup_and_slots_stay_text():
    texts = {"a": "<b>&{b}", "b": "end; %%", "a1b": '"><script>{a}', "c3": "#35;<br>"}
    drawn = ET.fromstring(exported(pictures.svg, texts))
    assert set(texts.values()) <= {one.text for one in drawn.findall(".//{*}text")}
    mermaid = exported(pictures.mermaid, texts)
    assert "<" not in mermaid
    assert "participant B as end#59; #37;#37;" in mermaid


def test_a_message_to_a_crashed_process_is_lost_and_its_clocks_survive():
    figure = figure_at(RUN)
    assert [one["receipt"] is None for one in figure["messages"]] == [False, True]
    own = [(one["kind"], one["lamport"]) for one in figure["events"] if one["process"] == 2]
    assert own == [("crash", "1"), ("restart", "2"), ("local", "3")]


@pytest.mark.parametrize(
    ("field", "problem"),
    [
        ("name=b:" + "x" * 25, "The name of B has 25 characters; the limit is 24."),
        ("label=a1b:" + "x" * 41, "The label a1b has 41 characters; the limit is 40."),
        ("name=b:%E2%82", "The name of B is damaged."),
        ("name=z:Zoo", "A name belongs to no process."),
        ("label=charge", "A label belongs to no event or message."),
    ],
)
def test_a_bad_field_is_left_out_with_its_reason(field, problem):
    assert read_names(f"#{field}&name=a:Billing") == Names({"a": "Billing"}, (problem,))


def test_labels_beyond_the_limit_are_left_out():
    found = read_names("#" + "&".join(f"label=a{n}:x" for n in range(1, LABELS_MAX + 2)))
    assert len(found.texts) == LABELS_MAX
    assert found.problems == (f"The link has more than {LABELS_MAX} labels.",)
