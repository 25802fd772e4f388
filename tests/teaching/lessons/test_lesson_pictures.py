"""A step of a tour draws the picture that the same declaration draws in a link."""

import pytest

from protocols import Run, parse
from protocols.frontends.stage import note_steps, step_json
from protocols.kernel.scenario.link_notes import read_notes
from protocols.teaching.lessons.errors import BadLesson
from protocols.teaching.lessons.reader import read_lesson

RUN = "two-phase-commit/?n=3&seed=1"
NOTES = ("note=2&note.start=0", "note=5&note.fields=1", "note=5s2&note.whole=1")


def tour(*fragments: str) -> str:
    return "# T\n\n" + "".join(f"## S\n\n[Run](/{RUN}#{one})\n\n" for one in fragments)


def test_steps_have_the_pictures_and_playheads_of_the_same_notes():
    wanted = note_steps(Run(parse(RUN)).finish(), read_notes(f"#{'&'.join(NOTES)}").declared)
    read = read_lesson(tour(*NOTES))
    assert not read["warnings"]
    steps = read["lesson"]["steps"]
    assert [one["picture"] for one in steps] == [step_json(one) for one in wanted]
    assert [one["moment"]["count"] for one in steps] == [one.count for one in wanted]


def test_a_long_link_from_the_address_bar_declares_the_same_picture():
    read = read_lesson(tour(NOTES[0], f"note.all=begin&{NOTES[0]}&note.all=end"))
    first, second = read["lesson"]["steps"]
    assert first["picture"] == second["picture"]


def test_two_steps_may_declare_other_pictures_with_one_key():
    steps = read_lesson(tour("note=5&note.start=0", "note=5&note.fields=1"))["lesson"]["steps"]
    assert [one["picture"]["declared"]["fields"] for one in steps] == [False, True]


@pytest.mark.parametrize(
    ("fragment", "said"),
    [
        ("note=2:Text", "declares one picture"),
        ("note=2&note=3", "declares one picture"),
        ("note.start=1", "declares one picture"),
        ("note=x", "names no moment"),
        ("note=2&note.picture=film", "cannot be read"),
        ("note=2&note.messages=*.Nothing", "does not have there"),
        ("note=999", "only reached tick"),
    ],
)
def test_a_wrong_picture_is_a_mistake(fragment: str, said: str):
    with pytest.raises(BadLesson) as bad:
        read_lesson(tour(fragment))
    assert said in bad.value.errors[0]["sentence"]
