"""Captions in a person's own file: they reach the page, and a wrong one is only a warning."""

import pytest

import protocols
from protocols.frontends.stage import record
from tests.support.own_file.texts import GOOD, line_of
from tests.support.serving import ROOT

HINT = '"Drop the second answer too.",'
FIRST = 'Caption(2, "The answer is dropped.", messages="*.Done", cells="*")'
LAST = 'Caption(4, "A client must repeat its request.")'


def with_captions(captions):
    text = GOOD.replace("Budget, Cell,", "Budget, Caption, Cell,")
    return text.replace(HINT, f"{HINT}\n            captions={captions},")


def steps_of(scenario):
    changes = record(scenario)["account"]
    return [step for change in changes for step in change.get("captions", ())]


def loaded(text):
    protocols.use_source("counter.py", {"counter.py": text})
    return steps_of(protocols.preset("counter", "lost-answer"))


def test_the_steps_come_with_the_account_of_the_preset_and_of_no_other_run():
    first, last = loaded(with_captions(f"({FIRST}, {LAST})"))
    assert protocols.own_warnings() == ()
    assert (first["number"], first["total"], first["text"]) == (1, 2, "The answer is dropped.")
    preset = protocols.preset("counter", "lost-answer")
    events = list(protocols.simulate(preset))
    assert {events[seq].body.kind for seq in first["events"] if events[seq].body} == {"Done"}
    assert {events[seq].body.kind for seq in first["others"]} == {"Add"}
    assert first["cells"]
    assert last["start"] == 0
    assert protocols.describe("counter")["presets"][0]["has_captions"]
    assert steps_of(protocols.parse(f"{preset.text}&do=crash:c2@3")) == []


@pytest.mark.parametrize(
    ("wrong", "said", "is_shown"),
    [
        ('Caption(900, "Wrong.")', "tick 900, but the run ends at tick", False),
        ('Caption(1, "Wrong.")', "for tick 1 follows one for tick 2", False),
        ('Caption(4, "Wrong.", start=5)', "starts at tick 5, after its last tick 4", False),
        ('Caption("4", "Wrong.")', "`tick` must be a tick, such as 12, not '4'", False),
        ('Caption(4, "Wrong.", cells=[("c1", 1)])', "`cells` must be a text or a tuple", False),
        ('Caption(4, "Wrong.", messages="*.Dnoe")', "“*.Dnoe” of a caption matches no mes", True),
        ('Caption(4, "Wrong.", messages="*.Add@77")', "Its step has “c1~server.Add", True),
        ('Caption(4, "Wrong.", cells="x/[")', "“x/[” of a caption matches no cell", True),
        ('Caption(4, "Wrong.", view="logs")', "“logs” of a caption matches no state view", True),
        ('Caption(4, "Wrong.", picture="ring")', "be “diagram”, “view” or “map”, not 'r", False),
        ('Caption(4, "Wrong.", end=("c1",))', "`end` must be a node's id or one pattern", False),
        ('Caption(2, "Wrong.", end="c9")', "“c9” of a caption matches no node that acts", True),
    ],
)
def test_a_wrong_caption_is_a_warning_at_its_line(wrong, said, is_shown):
    text = with_captions(f"(\n{FIRST},\n{wrong},\n)")
    assert len(loaded(text)) == 1 + is_shown
    (warning,) = protocols.own_warnings()
    assert said in warning.sentence
    assert warning.line == line_of(text, "Wrong.")


@pytest.mark.parametrize("end", ["server", "c2~server.Add"])
def test_a_step_ends_within_its_tick_and_the_next_one_has_the_rest(end):
    ended = f'Caption(1, "One.", end="{end}", picture="map")'
    first, second, _ = loaded(with_captions(f'({ended}, Caption(2, "Two."), {LAST})'))
    assert protocols.own_warnings() == ()
    events = list(protocols.simulate(protocols.preset("counter", "lost-answer")))
    arrived = [e.sender for e in events[: first["count"]] if e.kind == "message-delivered"]
    assert arrived == (["c2", "c1"] if end == "server" else ["c2"])
    assert events[first["count"] - 1].body.kind == "Done"
    assert (first["picture"], second["picture"]) == ("map", "diagram")
    drawn = [events[seq] for seq in second["events"] if events[seq].kind == "message-delivered"]
    assert ("c1" in {event.sender for event in drawn}) == (end != "server")


@pytest.mark.parametrize("captions", [LAST, '"A text."', "None", '((4, "A pair."),)'])
def test_a_file_loads_with_anything_for_its_captions(captions):
    assert loaded(with_captions(captions)) == []
    (warning,) = protocols.own_warnings()
    assert "Caption(" in warning.sentence


@pytest.mark.parametrize("name", ["lost-answer", "lost-anwser"])
def test_free_play_offers_the_preset_that_it_names_or_warns(name):
    declared = f'    free_play = FreePlay(introduction="{name}")\n    presets = '
    text = with_captions(f"({FIRST}, {LAST})").replace("Budget, Cap", "FreePlay, Budget, Cap")
    loaded(text.replace("    presets = ", declared))
    about, warnings = protocols.describe("counter"), protocols.own_warnings()
    if name == "lost-answer":
        assert (about["introduction"], warnings) == (about["presets"][0]["query"], ())
    else:
        assert "introduction" not in about
        assert "These have captions: “lost-answer”." in warnings[0].sentence


def test_an_edit_that_changes_no_event_keeps_the_captions():
    assert len(steps_of_edited_raft("presets.py", "# Figure 8 (a)", "# In Figure 8 (a)")) == 6


def test_a_library_scenario_whose_events_an_edit_has_changed_has_no_captions():
    assert steps_of_edited_raft("presets.py", "command=c@26", "command=d@26") == []
    assert protocols.own_warnings() == ()


def steps_of_edited_raft(name, old, new):
    folder = ROOT / "protocols/library/raft"
    files = {f"raft/{path.name}": path.read_text("utf-8") for path in folder.glob("*.py")}
    assert old in files[f"raft/{name}"]
    files[f"raft/{name}"] = files[f"raft/{name}"].replace(old, new)
    protocols.use_source("raft/__init__.py", files)
    return steps_of(protocols.preset("raft", "figure-8-broken"))
