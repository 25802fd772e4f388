"""Tendermint: exact costs, what a lock forbids and what opens it, and what each mistake costs."""

from itertools import product

import pytest

import protocols
from tests.support.library.opening import opened
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, sent, state, status
from tests.support.library.shown import cells_at, headline, statuses

SLUG = "tendermint"
KINDS = ("Proposal", "Prevote", "Precommit", "Commit")


def run(query):
    return protocols.Run(protocols.parse(f"{SLUG}/?{query}")).finish()


def preset(name, mend=False):
    scenario = protocols.preset(SLUG, name)
    return protocols.Run(scenario.mended() if mend else scenario).finish()


def decisions(one):
    """What each validator decided, in their order; - for nothing."""
    nodes = one.report()["nodes"].values()
    return "".join(node["state"]["decision"] or "-" for node in nodes)


def red(one):
    return {name for name, found in status(one).items() if found == "violated"}


def votes(one, kind, number):
    """Who voted for what in a round."""
    return {e.sender: e.body.value for e in sends(one, kind) if e.body.round == number}


# --- The exact costs -----------------------------------------------------------------------


@pytest.mark.parametrize("n", [4, 7])
def test_a_good_round_is_a_proposal_and_two_votes_of_all_to_all(n):
    one = run(f"n={n}")
    assert [sent(one, kind) for kind in KINDS] == [n - 1, n * (n - 1), n * (n - 1), 0]
    assert one.report()["counts"]["sent"] == (n - 1) * (2 * n + 1) == {4: 27, 7: 90}[n]
    assert one.report()["end"]["at"] == 3
    assert decisions(one) == "a" * n


@pytest.mark.parametrize("n", [4, 7])
def test_a_dead_proposer_costs_a_round_of_nil(n):
    one = run(f"n={n}&do=crash:0@0")
    of_nil = [e for e in sends(one, "Prevote", "Precommit") if e.body.round == 0]
    assert {e.body.value for e in of_nil} == {"nil"}
    assert len(of_nil) == 2 * (n - 1) ** 2
    assert one.report()["counts"]["sent"] == len(of_nil) + (n - 1) * (2 * n - 1)
    assert one.report()["counts"]["sent"] == 39 or n == 7
    assert decisions(one) == "-" + "b" * (n - 1)


def test_timeouts_grow_until_they_are_long_enough():
    """Messages take 9 ticks, and a round waits 3, 5, 7, 9."""
    one = run("net=9&timeout=3&growth=2")
    set_by_3 = [e for e in one.events if (e.kind, e.node) == ("timer-set", "3")]
    ticks = [dict(e.more)["due"] - e.at for e in set_by_3]
    assert [number for number in ticks if number < 24] == [3] * 3 + [5] * 3 + [7] * 3
    assert decisions(one) == "dddd" and state(one, "3")["round"] == 3


# --- The presets ---------------------------------------------------------------------------

PRESETS = {
    # name: who decides what, sends of each kind, what is red
    "one-locked": ("bbbb", [6, 24, 24, 0], set()),
    "honest": ("aaaa", [3, 12, 12, 0], set()),
    "dead-proposer": ("-bbb", [3, 18, 18, 0], set()),
    "too-many-down": ("bbbb", [6, 24, 24, 0], set()),
    "hidden-decision": ("aaaa", [9, 30, 30, 6], set()),
    "two-faced": ("bbbb", [3, 18, 12, 4], set()),
    "slow": ("bbbb", [6, 24, 24, 0], set()),
    "too-few": ("abab", [4, 9, 9, 0], {"agreement"}),
    "ignores-lock": ("abbb", [6, 21, 21, 3], {"agreement"}),
    "unlocks-on-nil": ("accc", [9, 30, 30, 6], {"agreement"}),
    "forgets-valid": ("----", [9, 29, 27, 0], {"decided"}),
    "this-round-only": ("-b-b", [3, 18, 12, 4], {"decided"}),
    "counts-copies": ("abab", [3, 15, 12, 3], {"agreement"}),
}


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = preset(name)
    assert (decisions(one), [sent(one, kind) for kind in KINDS], red(one)) == PRESETS[name]


def test_who_is_locked_alone_is_overruled_by_a_later_quorum():
    one = preset("one-locked")
    assert votes(one, "Precommit", 0) == {"0": "a", "1": "nil", "2": "nil", "3": "nil"}
    assert votes(one, "Prevote", 1) == {"0": "nil", "1": "b", "2": "b", "3": "b"}
    assert votes(one, "Precommit", 1) == dict.fromkeys("0123", "b")
    assert decisions(run(one.scenario.query.replace("&do=drop:2~1.Prevote", ""))) == "aaaa"


def test_what_one_has_decided_unheard_the_others_decide_as_well():
    """b gets the vote of its proposer only, and then a comes back with the votes of round 0."""
    one = preset("hidden-decision")
    assert votes(one, "Precommit", 0) == {"0": "a", "1": "nil", "2": "a", "3": "a"}
    assert votes(one, "Prevote", 1) == {"1": "b", "2": "nil", "3": "nil"}
    (again,) = {e.body for e in sends(one, "Proposal") if e.body.round == 2}
    assert again.value == "a" and again.proof[:2] == (0, "a") and len(again.proof[2]) == 3


def test_what_the_mended_ones_do_instead():
    mended = {name: decisions(preset(name, mend=True)) for name in list(PRESETS)[8:]}
    assert list(mended.values()) == ["aaaa", "aaaa", "aaa-", "bbbb", "bbbb"]
    assert state(preset("forgets-valid", mend=True), "1")["round"] == 1


# --- Single rules --------------------------------------------------------------------------


def test_whoever_is_left_behind_jumps_once_f_plus_1_are_ahead():
    one = run("do=crash:0@0&do=drop:1~3.Precommit")
    (jump,) = (e for e in one.events if e.node == "3" and dict(e.state).get("round") == 1)
    assert jump.at == 10 and "Validator 3 starts round 1" in jump.text
    assert decisions(one) == "-bbb"


def test_a_crash_forgets_no_lock():
    """All three who have not decided crash and come back: far outside the budget."""
    query = protocols.preset(SLUG, "hidden-decision").query
    crashes = "".join(f"&do=crash:{i}@10&do=recover:{i}@12" for i in "123")
    one = run(query + crashes)
    assert decisions(one) == "aaaa" and not inside(one)


@pytest.mark.parametrize("sides", ["0,1,2/3", "0,1/2,3", "0/1,2,3"])
def test_once_a_cut_is_healed_all_decide(sides):
    one = run(f"do=cut:{sides}@1&do=heal@40")
    assert len({*decisions(one)}) == 1 and not red(one)


def test_nobody_votes_for_what_is_not_valid():
    lies = "".join(f"&do=say:0~{i}.Proposal:value=bad" for i in "123")
    one = run("do=traitor:0:person" + lies)
    honest = {who: vote for who, vote in votes(one, "Prevote", 0).items() if who != "0"}
    assert honest == dict.fromkeys("123", "nil") and decisions(one)[1:] == "bbb"


# --- Whatever a traitor does ---------------------------------------------------------------


@pytest.mark.parametrize("told", list(product("ab", repeat=3)))
def test_a_two_faced_proposer_cannot_make_them_differ(told):
    """It votes for each value where it has told it."""
    lies = [f"&do=say:0~{i}.{kind}:value={value}" for i, value in enumerate(told, 1)
            for kind in KINDS[:3]]  # fmt: skip
    one = run("do=traitor:0:person" + "".join(lies))
    assert len({*decisions(one)[1:]}) == 1 and inside(one) and not red(one)


def test_who_forgets_its_lock_still_names_only_what_a_lie_may():
    """In round 4 the new value is e, which no domain has."""
    one = run("growth=4&mutation=forgets-valid&do=hold:2,3~0,1@1&do=traitor:2:amnesia&net=1-9")
    proposed = {e.body.value for e in one.events if e.body and e.body.kind == "Proposal"}
    lies = {e.body.value for e in one.events if e.kind == "message-sent" and e.honest}
    assert "e" in proposed and lies <= {*"abcd", "nil"}


def family(mutation):
    """0 decides, and is cut off; one has seen nothing of it; one is a traitor from then on."""
    strategies = ("split", "split_odd", "amnesia", "random")
    for ignorant, traitor, strategy in product("123", "123", strategies):
        two = ",".join(one for one in "123" if one != ignorant)
        cuts = f"do=cut:0~{ignorant}@0&do=cut:0~{two}@3"
        yield run(f"mutation={mutation}&{cuts}&do=traitor:{traitor}:{strategy}@4")


@pytest.mark.slow
def test_no_traitor_undoes_a_decision_and_where_locks_fail_some_do():
    assert not any("agreement" in red(one) for one in family("none"))
    for mutation in ("ignores-lock", "unlocks-on-nil"):
        assert any("agreement" in red(one) for one in family(mutation))


def test_statuses_and_headline_show_the_locks_and_the_decision():
    one = opened(SLUG, "one-locked")
    assert statuses(one, "0") == ["proposer", "locked on a", "locked on b", "decided b"]
    assert headline(one) == "All 4 validators decide value b in round 1."


def test_the_view_shows_the_only_lock_and_its_prevotes():
    run = protocols.Run(protocols.preset(SLUG, "one-locked")).finish()
    assert cells_at(run, 3)["Locked on"] == ["a", "missing", "missing", "missing"]
    assert cells_at(run, 3, "quorum_votes")["0"] == ["a", "V0 final", "V2 final", "V1 final", "V0"]


def test_nobody_waits_without_an_open_height():
    player = Player("tendermint/?endless=1&live=1&until=30&do=cut:0,1/2,3@20")
    assert player.word == ""
    assert player.situation["text"] == (
        "All 4 validators have decided value a at height 1. A new block would have to wait."
    )


def test_a_request_at_an_isolated_validator_waits():
    faults = "do=cut:0/1,2,3@23&do=request:0:submit@24"
    player = Player(f"tendermint/?endless=1&live=1&until=60&{faults}")
    assert player.word == "Waiting"
    assert player.situation["text"].startswith("Validator 0 gets too few votes for a new block")


@pytest.mark.slow
def test_a_wait_lasts_if_only_one_validator_counts_the_vote_of_a_traitor():
    faults = "do=traitor:2:equivocate@6&do=cut:0,1,2/3@28"
    requests = "do=request:0:submit@5&do=request:1:submit@27"
    player = Player(f"tendermint/?n=4&endless=1&seed=1&live=1&until=160&{faults}&{requests}")
    assert player.situations()[-1] == (86, "Waiting", "Too few honest validators vote.")
