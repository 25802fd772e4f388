"""The pictures and texts of a drawn diagram, with its answers and without them."""

import json
import re

import pytest

import protocols
from playground.features.pages.run_title import details_of_run
from protocols import pictures
from protocols.frontends.stage import title_of_link
from protocols.pictures.preview.preview_card import preview_story

EXAMPLE = protocols.preset("diagram", "example").text
FORMATS = {
    "svg": pictures.svg,
    "slide": pictures.slide_svg,
    "animation": lambda run: "".join(pictures.animation_frames(run, pictures.PictureOptions(), 5)),
    "text": pictures.text,
    "mermaid": pictures.mermaid,
    "json": lambda run: json.dumps(pictures.run_json(run)),
}
ANSWER = re.compile(r"\(\d, \d, \d\)|Inconsistent|No\.|in transit|orphan|∥|\"(before|after)\"")


def run_of(link: str) -> protocols.Run:
    return protocols.Run(protocols.parse(link))


@pytest.mark.parametrize("export", FORMATS.values(), ids=FORMATS)
def test_an_export_has_the_clocks_and_the_verdict_unless_they_are_hidden(export):
    shown = export(run_of(EXAMPLE))
    assert "(4, 5, 3)" in shown
    assert "The cut includes the receipt i, but not its send g." in shown
    hidden = export(run_of(f"{EXAMPLE}&answers=0"))
    assert "Is the cut consistent?" in hidden
    assert not ANSWER.search(hidden)


@pytest.mark.parametrize("export", FORMATS.values(), ids=FORMATS)
def test_an_empty_diagram_can_be_exported(export):
    assert "0 events" in export(run_of("diagram/?cut=0-0-0"))


def test_vector_clocks_that_are_switched_off_are_in_no_reason():
    assert "(3, 3, 0)" not in pictures.text(run_of(f"{EXAMPLE}&vector=0"))


def test_a_link_preview_gives_no_answer():
    assert not ANSWER.search(pictures.preview_headline(run_of(EXAMPLE)))


def test_arrivals_and_crashes_are_not_told_as_faults():
    drawn = "diagram/?do=request:a:send:to=b@1&do=deliver:a~b.Note@4&do=crash:c@2"
    run = run_of(drawn)
    assert preview_story(run) == ("", "")
    assert title_of_link(run.scenario) == details_of_run(run.scenario) == ""


def test_a_storyboard_is_refused():
    with pytest.raises(protocols.Refused, match="no storyboard"):
        pictures.storyboard_svg(run_of(EXAMPLE))
