"""CRDTs: the laws of the merge, the card's outcomes, four mistakes, and any mishap at all."""

from functools import partial
from itertools import product

import pytest

import protocols
from protocols.library.crdt.constants import IN, OUT
from protocols.library.crdt.rules import larger
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, state, status
from tests.support.library.shown import cells_at, headline, status_names
from tests.support.random_scenarios import healing
from tests.support.seeds import has_reached

SLUG = "crdt"
run, preset = partial(ran, SLUG), partial(opened, SLUG)
REMOVES = "request:c:remove:item=milk"


def shown(one, node=None):
    """What a node has shown, one value after the other; of all nodes, what they show last."""
    if node:
        changes = [dict(e.state) for e in one.events if e.node == node]
        return [each["value"] for each in changes if "value" in each]
    return [each["state"]["value"] for each in one.report()["nodes"].values()]


# --- The merge -----------------------------------------------------------------------------


@pytest.mark.parametrize("values", [(1, 2, 3), (IN, OUT)])
def test_the_merge_is_a_join(values):
    """Idempotent, commutative, associative, and what one holds only grows."""
    choices = product((None, *values), repeat=2)
    states = [{k: v for k, v in zip("ab", one, strict=True) if v} for one in choices]
    for one, two in product(states, repeat=2):
        both = larger(one, two)
        assert larger(one, one) == one and both == larger(two, one)
        assert both.keys() == one.keys() | two.keys() and all(both[k] >= one[k] for k in one)
        assert all(larger(both, each) == larger(one, larger(two, each)) for each in states)


# --- The presets ---------------------------------------------------------------------------


def test_each_counts_alone_and_the_sum_is_seventy():
    one = preset("three-counters")
    assert state(one, "a")["entries"] == {"a": 10, "b": 20, "c": 40}
    assert shown(one) == [70, 70, 70] and one.report()["counts"]["sent"] == 3 * 2
    assert shown(preset("all-at-once")) == [70, 70, 70] and inside(preset("all-at-once"))


def test_an_add_wins_over_a_remove_at_the_same_time():
    one = preset("add-wins")
    assert shown(one) == ["milk"] * 3 and shown(one, "c") == ["milk", "nothing", "milk"]
    assert state(one, "c")["entries"] == {"milk a1": OUT, "milk b1": IN}
    assert shown(preset("add-wins", f"{REMOVES}@17")) == ["nothing"] * 3


def test_a_remove_takes_out_only_what_it_has_seen():
    assert shown(preset("unseen-tag"), "c") == ["nothing", "milk", "nothing", "milk"]
    assert shown(preset("unseen-tag")) == ["milk"] * 3
    later = preset("unseen-tag", f"{REMOVES}@15", without=[f"{REMOVES}@9"])
    assert shown(later) == ["nothing"] * 3


def test_nobody_can_keep_a_counter_above_zero():
    one = preset("below-zero")
    assert shown(one, "c") == [0, -1, 1] and shown(one) == [1, 1, 1]
    assert shown(preset("below-zero", "request:b:decrement:by=2@5")) == [-1] * 3


def test_who_is_offline_goes_on_and_all_agree_afterwards():
    assert shown(preset("offline"), "c") == ["milk", "milk, tea", "eggs, tea"]
    assert shown(preset("offline")) == ["eggs, tea"] * 3
    assert shown(preset("offline", "request:c:add:item=milk@10")) == ["eggs, milk, tea"] * 3


@pytest.mark.parametrize(
    ("name", "broken", "ends"),
    [
        ("adds-up", {"same_value": 14, "right_value": 14}, [120, 110, 80]),
        ("remove-wins", {"right_value": 7}, ["nothing"] * 3),
        ("reuses-tags", {"right_value": 14}, ["nothing"] * 3),
        ("forgets-tombstones", {"same_value": 22, "right_value": 22}, ["nothing"] * 3),
    ],
)
def test_a_mistake_and_what_it_breaks(name, broken, ends):
    one = preset(name)
    assert red(one) == broken and shown(one) == ends
    sound = protocols.Run(one.scenario.mended()).finish()
    assert not red(sound) and inside(sound)


# --- Every mishap is harmless --------------------------------------------------------------


ASKED = {
    "g-counter": ("a:increment:by=1@5", "b:increment:by=2@9", "c:increment:by=5@30"),
    "pn-counter": ("a:increment:by=1@5", "b:decrement:by=2@9", "c:decrement:by=5@30"),
    "or-set": ("a:remove:item=milk@5", "b:add:item=milk@6", "c:remove:item=milk@30"),
}


@pytest.mark.soak
@pytest.mark.parametrize("data", ASKED)
def test_whatever_happens_all_agree_once_the_network_is_whole(data):
    """Random losses, copies, delays, cuts, pauses and crashes, in any number."""
    asked = "".join(f"&do=request:{one}" for one in ASKED[data])
    ends = []
    for one in healing(
        SLUG, range(40), lambda _: f"data={data}{asked}", back="a b c", but="request"
    ):
        assert not red(one) and inside(one), one.scenario.text
        assert status(one)["converged"] == "holds" and len(set(shown(one))) == 1, one.scenario.text
        ends.append(shown(one)[0])
    assert has_reached(len(ends) > 15 and len(set(ends)) > 1), (
        "a crash keeps somebody from counting"
    )


def test_what_a_run_says_when_nothing_comes_of_it():
    one = run("data=or-set&start=alike&do=request:a:remove:item=tea@1&do=copy:a~b.State")
    assert "Replica A has no tea to remove." in one.texts
    assert status(one)["converged"] == "holds"
    again = run("do=copy:a~b.State&do=delay:a~b.State*2:3").texts
    assert "Replica B learns nothing new from Replica A." in again


@pytest.mark.parametrize("query", ["mutation=remove-wins", "data=or-set&mutation=adds-up", "n=6"])
def test_refused_parameters(query):
    with pytest.raises(protocols.Refused):
        protocols.parse(f"{SLUG}/?{query}")


def test_status_and_result_show_the_value():
    one = preset("add-wins")
    assert status_names(one, "a") == ["shows milk", "shows nothing", "shows milk"]
    assert headline(one) == ("Every replica shows milk.")


def test_the_view_fills_the_values_once_the_replicas_have_converged():
    run = opened("crdt", "three-counters")
    assert cells_at(run, 0)["b"] == ["missing", "+20", "missing", "20"]
    assert cells_at(run)["b"] == ["+10", "+20", "+40", "70 final"]


@pytest.mark.parametrize(
    ("faults", "word", "cause"),
    [
        ("cut:a/b,c@0", "Inconsistent", "cannot reach every replica"),
        ("cut:a/b@0", "", "Every replica shows 70."),
        ("crash:a@0", "", "Replica A is down with 1 update"),
    ],
)
def test_the_situation_names_the_cause(faults, word, cause):
    player = Player("crdt/?live=1&until=30").add(*faults.split())
    assert player.word == word
    assert cause in player.situation["text"]


def test_the_sides_of_the_prepared_partition_show_different_values():
    player = Player(SLUG).wait(40).try_this(0).wait(40)
    assert "Replica A shows 10; Replicas B and C show 60." in player.situation["text"]


@pytest.mark.parametrize(
    ("faults", "expected"),
    [
        (
            "do=cut:a/b,c@0",
            (
                "Inconsistent: Some updates cannot reach every replica. Replica A shows 11; "
                "Replicas B and C show 60."
            ),
        ),
        (
            "do=pause:c@0-200",
            "Some updates have not reached every replica yet. Replica C is paused.",
        ),
    ],
)
def test_the_situation_says_what_was_done_and_who_waits(faults, expected):
    player = Player(f"crdt/?every=20&do=request:a:increment:by=1@0&live=1&until=60&{faults}")
    assert f"{player.word}: {player.situation['text']}".removeprefix(": ") == expected
