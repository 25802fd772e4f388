"""The pictures, in Python, find the bands and labels that the stage finds in JavaScript."""

import json
import subprocess

import pytest

import protocols
from protocols.frontends.stage import RunStream, StartedRun
from protocols.pictures.content.timeline import read_timeline
from tests.frontends.stage.test_stream import folded, frames
from tests.pictures.test_svg import BLOCKED, ROOT, run_of

WITH_A_LIAR = {
    "byzantine-generals/?n=5&m=1&do=traitor:2:split": "6: attack, from Lieutenants 1, 3 and 4",
    "ben-or/?net=1&n=4&until=6&do=traitor:1:split": "3: Propose 0, from Node 2",
    "ben-or/?n=3&f=1&ones=2&against=crashes&seed=5&do=traitor:2:split": "0: Report 1, from Node 1",
}
"""each with the label of one exchange, after its tick"""
RUNS = (
    "pbft/?f=1",
    "pbft/?f=1&net=1-3&seed=2",
    "pbft/equivocate",
    "casper-ffg/?net=1&until=8&do=traitor:v0:double_vote@0",
    "mysticeti/?net=1&until=8",
    BLOCKED,
    "two-phase-commit/?do=drop:p1~c.Vote",
    "two-phase-commit/?net=1-4&seed=3",
    "paxos/duel-ends",
    "reliable-broadcast/?net=1-1",
    "byzantine-generals/one-liar",
    "byzantine-generals/?n=7&m=2",
    "two-phase-commit/?do=twin:c:p1/p2,p3@1",
    "two-phase-commit/?do=twin:p2:/c@0",
    "tendermint/?net=1&until=12&do=twin:0:2/3@0&do=twin:1:2/3@0&do=cut:2/3@0",
    *WITH_A_LIAR,
)


def as_the_page_gets_it(run):
    sent = frames(RunStream(1, lambda: StartedRun(run, 0), None))
    description = protocols.describe(run.scenario.slug)
    return {"description": description, "header": sent[0].header, "events": folded([], sent)}


def in_pictures(run):
    timeline = read_timeline(run, range(len(run.events)))
    notes = [note for notes in timeline.notes.values() for note in notes if note.text]
    arrows = [
        arrow
        for arrow in timeline.arrows
        if arrow.look.weight != "quiet" and arrow.fate != "withheld"
    ]
    margin = set()
    for tick, labels in timeline.margin.items():
        margin.update(f"{tick}: {label.text}, {label.detail}" for label in labels)
    fates = set()
    for arrow in arrows:
        words = set(arrow.remarks.split(", ")) - {"", "lie", "copy", arrow.proof}
        fates.update(f"{arrow.sent}: {word}" for word in words)
    alone = {one["label"] for n in timeline.shown for one in run.beside(n).get("marks", ())}
    return {
        "bands": [[one.name, one.detail, one.start, one.end] for one in timeline.bands],
        "exchanges": {one.text for labels in timeline.margin.values() for one in labels},
        "margin": margin,
        "arrows": {f"{arrow.sent}: {arrow.look.label}" for arrow in arrows if not arrow.copy},
        "fates": fates,
        "notes": {note.text for note in notes if note.kind == "action"},
        "broken": {note.text for note in notes if note.kind == "broken"},
        "unlabelled": {sent for sent, label in timeline.shared.items() if not label},
        "replies": {one for one in timeline.shared.values() if one and "· blocked" not in one},
        "marks": {note.text for note in notes if note.kind == "moment" and note.text not in alone},
    }


@pytest.mark.slow
def test_both_find_the_same_bands_and_labels():
    runs = list(map(run_of, RUNS))
    done = subprocess.run(
        ["node", "tests/js/stage-labels.mjs"], cwd=ROOT, check=True,
        input=json.dumps(list(map(as_the_page_gets_it, runs))), capture_output=True, text=True,
    )  # fmt: skip
    on_stage = json.loads(done.stdout)
    assert all(any(one[key] for one in on_stage) for key in on_stage[0])
    for name, run, found in zip(RUNS, runs, on_stage, strict=True):
        expected = {key: one if key == "bands" else set(one) for key, one in found.items()}
        drawn = in_pictures(run)
        # The stage leaves a label out of the margin if it finds no room there.
        in_margin = expected.pop("margin")
        assert in_margin <= drawn.pop("margin"), name
        assert name not in WITH_A_LIAR or WITH_A_LIAR[name] in in_margin
        assert drawn == expected, name


@pytest.mark.parametrize(("link", "label"), WITH_A_LIAR.items())
def test_an_exchange_names_only_the_senders_that_told_everyone_the_same(link, label):
    assert label in in_pictures(run_of(link))["margin"]
