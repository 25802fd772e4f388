"""Which ticks are folded: never those that tell the story of a run."""

import re
from itertools import pairwise

import pytest

import protocols
from protocols import Run
from protocols.story.facts.folds import FOLD_MIN_TICKS, Fold, folds
from protocols.views.graphics.text_width import text_width
from tests.support.kernel.campaign import EVERY, scenarios
from tests.support.library.player import Player
from tests.support.library.preset_runs import annotated
from tests.support.library.random_faults import disturbed
from tests.support.seeds import has_reached
from tests.support.variants import sampled

PARTITION = (
    "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=80&do=cut:s1,s2,s3/s4,s5@30"
    "&do=request:s5:submit:command=a@14&do=request:s5:submit:command=b@47"
)
LATE_PRECOMMITS = (
    "tendermint/?endless=1&live=1&until=215&do=crash:3@167"
    "&do=traitor:1:split@168&do=request:0:submit@169&do=request:0:submit@172"
)
ROUTINE = ("message-", "timer-", "coin-", "round-", "property-satisfied", "property-pending")
RANDOM_RUNS = 3
PHONE_TEXT_PX = 325


def folds_of(run: Run, count: int | None = None) -> list[Fold]:
    return folds(run.events, annotated(run).beside, count or len(run.events))


def assert_decisive_steps_are_named(run: Run, fold: Fold) -> None:
    """The last clause of each label is in the text. Only values may be left out, by “…”."""
    said = set(re.findall(r"\w+", fold.words))
    for seq in range(fold.start, fold.stop):
        for mark in run.beside(seq).get("marks", ()):
            if mark["state"] == "final":
                forms = (mark[key].rpartition(" and ")[2] for key in ("label", "plural"))
                word = r"\b[a-z]{3,}\b" if "…" in fold.words else r"\w+"
                needed = (set(re.findall(word, f"{one} {mark['text']}")) for one in forms if one)
                assert any(one <= said for one in needed), (run.scenario.text, fold.text, mark)


def assert_only_routine_is_folded(run: Run) -> None:
    events, found = run.events, folds_of(run)
    for fold in found:
        where = f"{run.scenario.text}: {fold.text}"
        inside = range(fold.start, fold.stop)
        assert fold.last_tick - fold.first_tick + 1 >= FOLD_MIN_TICKS, where
        assert fold.start == 0 or events[fold.start - 1].at < fold.first_tick, where
        assert text_width(fold.text, 12) <= PHONE_TEXT_PX, where
        assert_decisive_steps_are_named(run, fold)
        for seq in inside:
            assert events[seq].kind.startswith(ROUTINE), where
            assert events[seq].by != "you", where
            assert "moment" not in run.beside(seq), where
    assert all(one.stop <= after.start for one, after in pairwise(found))


@pytest.mark.parametrize("slug", sampled(EVERY))
def test_no_fold_holds_a_fault_a_request_an_outcome_or_a_violation(slug):
    if slug in protocols.catalogue():
        player = Player(slug).wait(30)
        player.request()
        assert_only_routine_is_folded(player.wait(30).run)
    for scenario in scenarios(slug, count=RANDOM_RUNS):
        assert_only_routine_is_folded(Run(scenario).finish())


def folded_decisions(run: Run) -> int:
    inside = (seq for fold in folds_of(run) for seq in range(fold.start, fold.stop))
    return sum(
        one["state"] == "final" for seq in inside for one in run.beside(seq).get("marks", ())
    )


@pytest.mark.parametrize("runs", [1, pytest.param(30, marks=pytest.mark.long_soak)])
@pytest.mark.parametrize(
    ("slug", "first_seed"), [("casper-ffg", 4), ("mysticeti", 2), ("nakamoto", 3), ("swim", 24)]
)
def test_folds_name_the_progress_after_random_faults(slug, first_seed, runs):
    """Most runs fold no decision, so the first seed is one that does."""
    reached = 0
    for seed in range(first_seed, first_seed + runs):
        run = disturbed(slug, seed).run
        assert_only_routine_is_folded(run)
        reached += folded_decisions(run)
    assert has_reached(reached >= 1)


def test_a_band_names_its_heartbeats_and_retries():
    texts = [one.text for one in folds_of(Run(protocols.parse(PARTITION)).finish())]
    assert texts == [
        "ticks 9–13: heartbeats",
        "ticks 19–29: heartbeats",
        "ticks 50–80: 11 retries of “AppendEntries”",
    ]


def test_a_delayed_heartbeat_divides_its_fold():
    old = Run(protocols.parse(PARTITION)).finish()
    sent = (one for one in old.events if one.at > 60 and one.kind == "message-sent")
    heartbeat = next(one for one in sent if one.sender == "s3" and one.receiver == "s1")
    new = Run(old.scenario.add(f"delay:{heartbeat.message}:1")).finish()
    assert len(folds_of(new)) == len(folds_of(old)) + 1


@pytest.mark.parametrize(
    ("link", "tick"),
    [
        (LATE_PRECOMMITS, 203),
        ("pbft/?endless=1&live=1&until=99&do=crash:0@10&do=request:client:submit@11", 27),
        ("viewstamped-replication/?live=1&until=40&do=request:c1:submit:operation=a@1", 7),
        ("mysticeti/?endless=1&live=1&until=110&do=crash:b@48&do=crash:c@106", 105),
    ],
)
def test_no_fold_has_half_a_phase_a_request_to_other_nodes_or_a_first_execution(link, tick):
    found = folds_of(Run(protocols.parse(link)).finish())
    assert found and not any(one.first_tick <= tick <= one.last_tick for one in found)


def test_the_last_fold_grows_with_the_run_and_earlier_ones_stay():
    run = Run(protocols.parse(PARTITION)).finish()
    *earlier, last = folds_of(run)
    *same, shorter = folds_of(run, last.stop - 50)
    assert same == earlier
    assert (shorter.start, shorter.stop) == (last.start, last.stop - 50)


@pytest.mark.parametrize(
    "start",
    [
        pytest.param("gossip/?n=5&mode=anti-entropy&endless=1&live=1&until=1", id="gossip"),
        *("hotstuff", "nakamoto", "raft", "token-ring"),
    ],
)
def test_a_protocol_that_never_rests_ends_in_a_long_fold(start):
    last = folds_of(Player(start).wait(200).run)[-1]
    assert last.last_tick - last.first_tick > 120


@pytest.mark.parametrize("slug", ["byzantine-generals", "reliable-broadcast", "two-phase-commit"])
def test_a_short_run_in_which_each_message_counts_has_no_fold(slug):
    assert folds_of(Run(protocols.preset(slug, protocols.get(slug).presets[0].name)).finish()) == []
