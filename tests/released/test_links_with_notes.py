"""The title and the notes of a released link still appear, each note at its tick.

An entry of notes.json has a link with a note on each of its key moments, and the `moments` that the
release's run.json had for it. `declared`, if it is there, is what the release read of each picture.
"""

import json

import pytest

import protocols
from protocols import pictures
from protocols.kernel.scenario.link_notes import read_notes
from protocols.pictures.plain_text.json_export import run_json
from protocols.teaching.homework.link_search import links_in
from tests.released.keeping import canonical, keys_of, load, lost

LINKS = load("notes.json")
RUN = "https://parley.example/two-generals/?r=3&do=drop:a~b.Ack"
NOTE = "note=3:See+https%3A%2F%2Fexample.org%2Fraft%2F%3Fseed%3D1"


def notes_with_ticks(moments):
    return sorted((one["tick"], one["note"]) for one in moments if one["note"])


@pytest.mark.parametrize("name", LINKS)
def test_exports_have_the_title_and_each_note_at_its_tick(name):
    released = LINKS[name]
    scenario, _, fragment = released["link"].partition("#")
    run, options = protocols.Run(protocols.parse(scenario)), pictures.PictureOptions(words=fragment)
    exported = run_json(run, options)
    assert exported["title"] == released["title"]
    assert notes_with_ticks(exported["moments"]) == notes_with_ticks(released["moments"])
    assert not lost(keys_of(released["moments"]), keys_of(exported["moments"]))
    picture = pictures.svg(run, options)
    assert [note for _, note in notes_with_ticks(released["moments"]) if note not in picture] == []


@pytest.mark.parametrize("name", [name for name in LINKS if "declared" in LINKS[name]])
def test_each_note_keeps_what_it_declares(name):
    declared = read_notes(LINKS[name]["link"]).declared
    now = json.loads(canonical({key: one._asdict() for key, one in declared.items()}))
    assert not lost(LINKS[name]["declared"], now)


def test_an_address_in_a_note_is_no_answer():
    rules = "goal=agreement&with=drop.1"
    found = links_in(f"{RUN}#title=Mine&{NOTE}&{rules}")
    assert len(found) == 1
    assert found == links_in(f"{RUN}#{rules}")
