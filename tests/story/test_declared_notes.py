"""A note can declare all that a caption can, and its link carries that."""

from dataclasses import replace

import pytest

import protocols
from protocols import Run, parse
from protocols.frontends.stage import Revisions, caption_steps, note_steps, step_json
from protocols.kernel.scenario.link_notes import Declared, Notes, read_notes
from protocols.run import short_version_at
from tests.support.in_node import answers_of_script
from tests.support.seeds import seeded

ROLL_BACK = "raft/?t=6&h=3&logs=3333333333-333333333334-333333333335&seed=8&do=fire:s3.election@1"
SCENARIOS = (
    *("raft figure-8-broken", "raft elected", "paxos late", "pbft normal", "swim crash"),
    *("byzantine-generals six-generals", "mysticeti indirect-commit", "gossip push-pull"),
    *("tendermint unlocks-on-nil", "orders paid-order"),
)
PIECES = (
    "word",
    "a b",
    "100%",
    "%41",
    "&note=1",
    "#e=3",
    "x\ny",
    "日本",
    "😀",
    "<b>",
    "*_~",
    "...",
)


def steps_of(link):
    run = Run(parse(link)).finish()
    return run, note_steps(run, read_notes(link).declared)


def drawn(run, step):
    return {run.events[seq].message for seq in step.events} - {None}


@pytest.mark.soak
@pytest.mark.parametrize("scenario", SCENARIOS)
def test_captions_written_as_notes_draw_the_same_pictures(scenario):
    preset = protocols.preset(*scenario.split())
    captions = caption_steps(Run(preset).finish())
    copy = "(steps) => [...page.copiesOf(steps)]"
    (copies,) = answers_of_script("watch/note-edits.js", copy, [[*map(step_json, captions)]])
    write = '(notes) => page.writeNotes({ title: "", notes: new Map(notes) })'
    (fields,) = answers_of_script("text/link-notes.js", write, [copies])
    texts = read_notes(f"#{fields}").notes
    _, notes = steps_of(f"{preset.text}#{fields}")
    assert len(captions) > 2
    assert [replace(one, key="", text=texts[one.key]) for one in notes] == captions


def random_notes(chance):
    def text():
        return " ".join(chance.choices(PIECES, k=chance.randint(1, 12)))

    def line():
        return text().replace("\n", " ")

    notes, pictures = {}, {}
    for _ in range(chance.randint(1, 20)):
        tick = str(chance.randint(0, 6))
        key = next(
            one for one in (tick, *(f"{tick}s{n}" for n in range(2, 22))) if one not in notes
        )
        whole = Declared(
            chance.randint(0, 6), line(), (line(), line()), line(), line(), "view", True, True
        )
        notes[key] = text()
        if parts := {k: v for k, v in whole._asdict().items() if chance.random() < 0.4}:
            pictures[key] = Declared(**parts)
    return Notes("Title", notes, pictures=pictures)


def test_random_steps_come_back_from_their_link_in_both_languages():
    written = [random_notes(seeded(seed)) for seed in range(60)]
    assert sum("s" in key for one in written for key in one.pictures) > 100
    again = "(fields) => page.writeNotes(page.readNotes(fields))"
    fields = answers_of_script("text/link-notes.js", again, [one.fields for one in written])
    assert fields == [one.fields for one in written]
    assert [read_notes(f"/raft/?n=3#{one}&e=5") for one in fields] == written


def test_a_plain_note_draws_a_rejected_heartbeat_and_nothing_after_its_tick():
    run, (first, second) = steps_of(f"{ROLL_BACK}#note=0:Start&note=4:Both+say+no")
    assert (first.tick, drawn(run, first)) == (0, set())
    assert {"s3~s1.AppendEntries", "s3~s2.AppendEntries"} <= drawn(run, second)
    assert run.events[second.count - 1].at == 4


def test_a_note_on_a_bug_draws_where_it_acts():
    run, steps = steps_of(f"{protocols.preset('raft', 'figure-8-broken').text}#note=0f:Look")
    (step,) = (one for one in steps if one.key)
    assert short_version_at(run, steps[-1].count).bug in step.events
    assert step.tick == 44


def test_the_authors_choice_wins_over_the_causes():
    link = f"{ROLL_BACK}#note=5:x&note.start=4&note.messages=s2~s3.AppendReply"
    run, (step,) = steps_of(link)
    assert drawn(run, step) == {"s2~s3.AppendReply", "s3~s2.AppendEntries"}
    run, (step,) = steps_of(f"{link}+-s3~s2.AppendEntries@3")
    assert drawn(run, step) == {"s2~s3.AppendReply"}


def test_a_step_can_spell_out_its_messages():
    _, (step,) = steps_of(f"{ROLL_BACK}#note=4:x&note.start=4&note.fields=1")
    assert [remark.text for remark in step.remarks] == [
        "Tick 3, AppendEntries from S3: term=6, prev_index=12, prev_term=5, entries=[], commit=0"
    ]


def test_a_step_that_does_not_fit_says_why_and_stays():
    notes = "note=4:a&note.messages=s1~s2.Ping@3&note=5:b&note.cells=s9/1&note=6:c&note=900:d"
    _, steps = steps_of(f"{ROLL_BACK}#{notes}")
    assert [bool(step.misfit) for step in steps] == [True, True, False, True]
    assert "tick 900" in steps[-1].misfit


def test_plain_notes_stand_between_captions_and_declared_ones_replace_them():
    link = protocols.preset("raft", "figure-8-broken").text
    assert [step.key for step in steps_of(f"{link}#note=30:x")[1]] == ["", "", "30", *[""] * 4]
    assert [step.key for step in steps_of(f"{link}#note=30:x&note.start=28")[1]] == ["30"]


def test_a_live_run_gives_the_same_steps_for_ticks_that_it_has_forgotten():
    scenario = parse("raft/?live=1&until=900&seed=3&do=crash:s1@30&do=crash:s2@60&do=recover:s1@70")
    notes = read_notes("#note=30f:a&note=60f:b&note=90:c&note=899:d").declared
    revisions = Revisions()
    revisions.open(scenario)
    asked = [{"key": key, **one._asdict()} for key, one in notes.items()]
    revisions.draw_notes({"asked": 7, "notes": asked})
    while stream := revisions.stream:
        frame = stream.turn(200)
        revisions.advanced(stream)
    assert revisions.run.forgotten > 1_000
    expected = [step_json(step) for step in note_steps(Run(scenario).finish(), notes)]
    assert frame.steps == {"asked": 7, "steps": expected}
    assert all(step["events"] for step in expected[:2])


def test_five_steps_of_forty_words_fit_a_link():
    captions = caption_steps(Run(protocols.preset("raft", "figure-8-broken")).finish())[1:]
    words = " ".join(one.text for one in captions).split()
    texts = {
        str(one.tick + n): " ".join((words * 2)[40 * n :][:40]) for n, one in enumerate(captions)
    }
    pictures = dict(zip(texts, (one.declared for one in captions), strict=True))
    fields = Notes("Why the longest log does not win", texts, pictures=pictures).fields
    fragment = f"note.all=begin&{fields}&note.all=end&e=620&b=1a2b3c4d"
    assert len(f"https://parley.example/{ROLL_BACK}#{fragment}") < 2_500
