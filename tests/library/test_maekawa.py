"""Maekawa: quorums that meet, exact costs, and no deadlock whatever the timing."""

from collections import Counter
from itertools import combinations

import pytest

import protocols
from tests.support.library.entering import asking, entries, everybody, order, red, sends
from tests.support.library.opening import opened
from tests.support.library.player import Player
from tests.support.library.shown import cells_at, head_texts, headline
from tests.support.seeds import seeded

SLUG = "maekawa"
SIZES = [(2, 3), (3, 7), (4, 13)]
KINDS = ("Request", "Locked", "Fail", "Inquire", "Yield", "Release")


def run(query):
    return protocols.Run(protocols.parse(f"{SLUG}/?{query}")).finish()


def preset(name):
    return protocols.Run(protocols.preset(SLUG, name)).finish()


def asked(k, node):
    """The quorum of a node, as its requests show it."""
    one = run(f"k={k}{asking((node, 0))}")
    return {str(node)} | {e.receiver for e in one.events if e.body and e.body.kind == "Request"}


# --- Quorums and costs ---------------------------------------------------------------------


@pytest.mark.parametrize(("k", "n"), SIZES)
def test_any_two_quorums_have_one_node_in_common_and_each_node_is_in_as_many(k, n):
    quorums = [asked(k, node) for node in range(n)]
    assert {len(one) for one in quorums} == {k}
    assert {len(one & two) for one, two in combinations(quorums, 2)} == {1}
    assert set(Counter(node for one in quorums for node in one).values()) == {k}


@pytest.mark.parametrize(("k", "n"), SIZES)
def test_an_entry_costs_3_times_k_minus_1_if_nobody_else_asks(k, n):
    one = run(f"k={k}{asking((n - 1, 0))}")
    assert len(one.scenario.protocol.places) == n
    assert sends(one, *KINDS) == (k - 1, k - 1, 0, 0, 0, k - 1)


@pytest.mark.parametrize("seed", range(5))
def test_all_seven_at_once_cost_48_to_57_messages(seed):
    for more in range(20):
        one = run(f"k=3&net=1-9&seed={seed * 20 + more}{everybody(7)}")
        assert 48 <= sum(sends(one, *KINDS)) <= 57
        assert len(entries(one)) == 7 and not red(one)


# --- The presets ---------------------------------------------------------------------------

PRESETS = {
    # name: who enters, messages of each kind, what is red
    "three-at-once": ("102", (3, 3, 1, 0, 0, 3), set()),
    "one-of-seven": ("1", (2, 2, 0, 0, 0, 2), set()),
    "shared-lock": ("13", (4, 4, 1, 0, 0, 4), set()),
    "given-back": ("214", (6, 7, 0, 1, 1, 6), set()),
    "seven-at-once": ("1023456", (14, 14, 8, 0, 0, 14), set()),
    "one-down": ("0", (2, 1, 0, 0, 0, 1), {"everyone_enters"}),
    "too-many-down": ("26", (4, 4, 1, 0, 0, 4), set()),
    "overtaken": ("", (6, 4, 0, 1, 0, 0), {"everyone_enters"}),
    "never-inquires": ("", (3, 0, 1, 0, 0, 0), {"everyone_enters"}),
    "forgets-the-overtaken": ("4", (8, 5, 0, 1, 0, 2), {"everyone_enters"}),
    "yields-inside": ("10", (2, 2, 0, 0, 0, 2), {"mutual_exclusion"}),
}


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = preset(name)
    assert (order(one), sends(one, *KINDS), red(one)) == PRESETS[name]


def test_all_seven_cost_less_than_where_everybody_is_asked():
    elsewhere = protocols.parse(f"ricart-agrawala/?n=7{everybody(7)}")
    assert protocols.Run(elsewhere).finish().report()["counts"]["sent"] == 84
    assert sum(PRESETS["seven-at-once"][1]) == 50


def test_one_more_refusal_mends_it():
    one = protocols.Run(protocols.preset(SLUG, "forgets-the-overtaken").mended()).finish()
    assert len(entries(one)) == 4 and sends(one, "Fail") == (1,)
    refusal = next(e for e in one.events if e.body and e.body.kind == "Fail")
    assert refusal.rule.startswith("Sanders 1987")


def test_an_overtaking_inquire_is_beyond_what_is_promised():
    one = preset("overtaken")
    assert not one.report()["budget"]["inside"]
    kept = run(one.scenario.query.replace("&fifo=0", ""))
    assert len(entries(kept)) == 3 and not red(kept) and kept.report()["budget"]["inside"]


# --- What it bears -------------------------------------------------------------------------


@pytest.mark.soak
@pytest.mark.parametrize("k", [2, 3, 4])
@pytest.mark.parametrize("seed", range(3))
def test_any_delay_and_still_one_at_a_time_and_everybody_gets_in(k, seed):
    rng = seeded(f"{k} {seed}")
    for _ in range(25):
        when = [(rng.randrange(k * (k - 1) + 1), rng.randrange(40)) for _ in range(8)]
        one = run(f"k={k}&net=1-12&seed={rng.randrange(999)}{asking(*when)}")
        assert not red(one) and one.report()["budget"]["inside"], one.scenario.text


def test_without_inquiries_three_who_ask_at_once_are_stuck_in_any_timing():
    for seed in range(40):
        one = run(f"mutation=never-inquires&net=1-9&seed={seed}{everybody(3)}")
        assert sends(one, *KINDS) == (3, 0, 1, 0, 0, 0) and red(one) == {"everyone_enters"}


def test_the_statuses_of_a_node_and_the_result():
    whole, cut_off = opened(SLUG, "one-of-seven"), opened(SLUG, "one-of-seven", until=1)
    assert head_texts(whole, "1") == [
        "idle",
        "waiting, 1 of 3 locks",
        "waiting, 2 of 3 locks",
        "in the critical section, 3 of 3 locks",
        "idle",
    ]
    assert headline(whole) == "Node 1 has entered and left the critical section."
    assert headline(cut_off) == (
        "Starvation freedom is not reached. Node 1 is still waiting to enter."
    )


def test_the_view_shows_each_deadlocked_node_with_one_of_two_locks():
    run = protocols.Run(protocols.preset(SLUG, "never-inquires")).finish()
    assert cells_at(run) == {node: ["holds final", "queued"] for node in "012"}


@pytest.mark.parametrize(
    ("faults", "word", "cause"),
    [
        (
            "request:0:want@0 drop:1~0.Locked",
            "Stuck",
            "has granted its lock to Node 0, but the grant never arrived",
        ),
        (
            "request:0:want@0 crash:0@3 request:1:want@9",
            "Stuck",
            "Node 1 stays locked for Node 0, which has crashed",
        ),
        ("request:0:want@0 crash:2@0", "", "Node 1 would need a node that cannot answer"),
        ("request:0:want@0 drop:0~1.Release", "", "the Release from Node 0 never arrived"),
        ("request:0:want@0 hold:1~0@1", "Waiting", "the Locked message from Node 1"),
    ],
)
def test_the_situation_names_the_cause(faults, word, cause):
    player = Player("maekawa/?live=1&until=30").add(*faults.split())
    assert player.word == word
    assert cause in f"{player.situation['text']} {player.causes}"


def test_a_stray_yield_is_not_told_as_a_returned_lock():
    scenario = protocols.preset("maekawa", "given-back")
    events = protocols.Run(scenario).finish().events
    name = next(one.message for one in events if one.body and one.body.kind == "Yield")
    events = protocols.Run(scenario.add(f"copy:{name}")).finish().events
    copy = next(e for e in events if e.kind == "message-delivered" and e.message == f"{name}*2")
    assert "ignores the Yield" in copy.text


def test_a_crash_outside_the_quorums_is_survived():
    player = Player("maekawa").wait(5).try_this(2).wait(30)
    assert player.word == ""
    assert "No node waits." in player.situation["text"]
    assert "No request needed its lock" in player.survived


def test_the_cause_explains_the_lock_that_is_named():
    player = Player("maekawa/?k=3&live=1&until=30")
    player.add("request:0:want@0", "drop:1~0.Locked", "drop:3~0.Locked")
    assert "Node 1 has granted its lock" in player.situation["text"]
    assert player.causes.startswith("Cause: the Locked message from Node 1 to Node 0 was dropped.")
