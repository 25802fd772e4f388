"""Gossip: the fewest calls and nothing to spare; what every mode keeps; the presets."""

from collections import Counter
from fractions import Fraction
from functools import cache
from itertools import combinations
from math import comb
from random import Random

import pytest

import protocols
from protocols import errors
from tests.support.library.opening import opened
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, sent, state, status
from tests.support.library.shown import cells_at, head_texts, headline, statuses
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded

SLUG = "gossip"
ROUND = 2  # ticks: a question and its answer


def scenario(query):
    return protocols.parse(f"{SLUG}/?{query}")


def run(query):
    return protocols.Run(scenario(query)).finish()


def preset(name):
    return protocols.Run(protocols.preset(SLUG, name)).finish()


def known(one):
    """What each node knows in the end; the operator is left out."""
    nodes = one.report()["nodes"].items()
    return {node: set(row["state"]["known"]) for node, row in nodes if "known" in row["state"]}


def counts(one):
    return [len(each) for each in known(one).values()]


def holds(one):
    return {row["state"]["holds"] for row in one.report()["nodes"].values()}


def reached(one):
    return next(row["at"] for row in one.report()["properties"] if row["name"] == "everybody")


# --- The telephone: the fewest calls -------------------------------------------------------------


def call(state, one, two):
    """The state after the two have talked: for each person a bit for each secret."""
    both = state[one] | state[two]
    return tuple(both if i in (one, two) else known for i, known in enumerate(state))


def fewest_by_trying(n):
    """Every possible first call, every possible second call, and so on until all know all."""
    goal, reachable, calls = ((1 << n) - 1,) * n, {tuple(1 << i for i in range(n))}, 0
    while goal not in reachable:
        pairs = list(combinations(range(n), 2))
        reachable = {tuple(sorted(call(state, *pair))) for state in reachable for pair in pairs}
        calls += 1
    return calls


@pytest.mark.parametrize(("n", "fewest"), [(2, 1), (3, 3), (4, 4), (5, 6)])
def test_no_schedule_needs_fewer_calls(n, fewest):
    assert fewest_by_trying(n) == fewest == sent(run(f"n={n}"), "Call")


@pytest.mark.parametrize("n", range(4, 21))
def test_the_best_schedule_needs_2n_minus_4_calls(n):
    one = run(f"n={n}")
    assert sent(one, "Call") == 2 * n - 4
    assert counts(one) == [n] * n
    assert (status(one)["everybody"], status(one)["fewest_calls"]) == ("holds", "witnessed")
    assert inside(one)


@pytest.mark.soak
@pytest.mark.parametrize("n", range(4, 21))
def test_whichever_call_is_lost_somebody_stays_ignorant(n):
    calls = [event.message for event in sends(run(f"n={n}"), "Call")]
    for name in calls:
        without = run(f"n={n}&do=drop:{name}")
        assert min(counts(without)) < n, name
        assert status(without)["everybody"] == "violated"
        assert sent(without, "Call") == 2 * n - 4, "the others go on by the clock"
        assert not inside(without)


@pytest.mark.parametrize("n", [*range(2, 13), 64])
def test_the_chain_needs_2n_minus_3_calls(n):
    one = run(f"n={n}&schedule=chain")
    assert sent(one, "Call") == 2 * n - 3
    assert counts(one) == [n] * n
    assert (status(one)["fewest_calls"] == "witnessed") == (n < 4)


@pytest.mark.parametrize("bound", [1, 3, 7])
def test_a_schedule_stands_delays_up_to_its_bound(bound):
    for seed in range(20):
        one = run(f"n=9&bound={bound}&net=1-{bound}&seed={seed}")
        assert counts(one) == [9] * 9
        assert sent(one, "Call") == 14
        assert inside(one)


def test_copies_are_harmless():
    names = [event.message for event in sends(run("n=6"), "Call", "Reply")]
    for name in names:
        one = run(f"n=6&do=copy:{name}:3")
        assert counts(one) == [6] * 6
        assert inside(one)


def test_whoever_comes_back_knows_what_it_knew():
    one = run("n=6&do=crash:0@5&do=recover:0@6")
    assert known(one)["0"] == {"0", "1", "4", "5"}, "of the calls before, and none after"
    assert sent(one, "Call") == 5, "0 has missed its turn to call 2, 4 and 5"
    assert status(one)["only_grows"] == "holds"


@cache
def calls_by_lot(state):
    """The exact mean number of random calls until all know all: knowledge only grows."""
    n = len(state)
    if all(known == (1 << n) - 1 for known in state):
        return Fraction(0)
    nexts = Counter(tuple(sorted(call(state, *pair))) for pair in combinations(range(n), 2))
    stay = nexts.pop(tuple(sorted(state)), 0)
    pairs = comb(n, 2)
    moving = sum(count * calls_by_lot(next_state) for next_state, count in nexts.items())
    return (pairs + moving) / (pairs - stay)


@pytest.mark.soak
@pytest.mark.parametrize(("n", "seeds"), [(4, 200), (5, 100)])
def test_lots_take_as_many_calls_as_chance_has_it(n, seeds):
    mean = calls_by_lot(tuple(sorted(1 << i for i in range(n))))
    assert n != 4 or round(float(mean), 1) == 7.6
    drawn = [sent(run(f"n={n}&schedule=random&seed={seed}"), "Call") for seed in range(seeds)]
    average = sum(drawn) / seeds
    spread = sum((one - average) ** 2 for one in drawn) / seeds
    assert abs(average - mean) < 4 * (spread / seeds) ** 0.5


def test_six_people_need_16_random_calls_on_average():
    """By simulation, because the exact computation takes seconds; `lots` names this number."""
    random, runs, calls = Random(1), 4_000, 0
    for _ in range(runs):
        state = tuple(1 << i for i in range(6))
        while min(state) < 63:
            state, calls = call(state, *random.sample(range(6), 2)), calls + 1
    assert round(calls / runs) == 16


def test_lots_never_run_out():
    one = run("n=6&schedule=random&loss=0.5&do=crash:2@9&do=recover:2@40")
    assert counts(one) == [6] * 6
    assert one.report()["end"]["reason"] == "goal"


def test_a_call_by_hand_is_to_anybody_else():
    found = protocols.header(scenario("n=8&schedule=by-hand"))["nodes"][3]
    assert found["choices"] == {"call": {"to": ["0", "1", "2", "4", "5", "6", "7"]}}
    assert scenario("n=8&do=request:0:call:to=7@3")
    for wrong in ("n=8&do=request:0:call:to=0@3", "n=7&do=request:0:call:to=7@3"):
        with pytest.raises(errors.NotEnabled):
            scenario(wrong)


def test_the_operator_needs_a_place():
    assert protocols.header(scenario("n=63&schedule=random"))["nodes"][63]["id"] == "operator"
    with pytest.raises(errors.BadParameter):
        scenario("n=64&schedule=random")


# --- Whatever happens ----------------------------------------------------------------------------


@pytest.mark.soak
def test_knowledge_only_grows(scale):
    for number in range(20 * scale):
        one = protocols.Run(random_scenario(SLUG, seeded(f"grows {number}"))).finish()
        seen = {}
        for event in one.events:
            state = dict(event.state)
            if "known" in state and event.node:
                starts_over = "attempt" in state
                assert starts_over or seen.get(event.node, frozenset()) <= set(state["known"])
                seen[event.node] = set(state["known"])
        assert status(one)["only_grows"] == "holds"


# --- The presets ---------------------------------------------------------------------------------


def test_half_a_call():
    one = preset("half-a-call")
    assert known(one) == {
        "0": {"0", "2", "3"}, "1": set("0123"), "2": {"0", "2", "3"}, "3": set("0123"),
    }  # fmt: skip
    assert status(one)["everybody"] == "violated"


def test_four_calls():
    one = preset("four-calls")
    names = [(event.at // 2, event.message) for event in sends(one, "Call")]
    assert names == [(0, "0~1.Call"), (0, "2~3.Call"), (1, "0~2.Call"), (1, "1~3.Call")]
    assert counts(one) == [4] * 4
    assert status(one)["fewest_calls"] == "witnessed"


def test_down_the_line():
    one = preset("down-the-line")
    calls = [event.message for event in sends(one, "Call")]
    assert calls == ["0~1.Call", "1~2.Call", "2~3.Call", "3~0.Call", "3~1.Call"]
    assert counts(one) == [4] * 4
    assert status(one)["fewest_calls"] == "pending"


def test_the_first_call_is_lost():
    assert counts(preset("call-lost")) == [3] * 4


def test_six():
    one = preset("six")
    assert sent(one, "Call") == 8
    assert counts(one) == [6] * 6
    lost = preset("six-lost")
    assert counts(lost) == [5] * 6
    missing = {node: set("012345") - those for node, those in known(lost).items()}
    assert missing == {node: {"2" if node in "13" else "3"} for node in "012345"}


def test_your_turn():
    one = preset("your-turn")
    assert counts(one) == [2] * 4
    solved = protocols.Run(
        one.scenario.add("request:0:call:to=2@2").add("request:1:call:to=3@2")
    ).finish()
    assert status(solved)["fewest_calls"] == "witnessed"


def test_lots():
    one = preset("lots")
    assert status(one)["everybody"] == "holds"
    assert sent(one, "Connect") == sent(one, "Call") == sent(one, "Reply") == 9


def test_push_among_three():
    one = preset("push-three")
    learned = [event.at for event in one.events if event.at and "known" in dict(event.state)]
    assert learned == [1, 5], "the first round always reaches somebody; here the third the other"
    assert reached(one) == 5
    told = [{event.sender, event.receiver} for event in sends(one, "Push") if event.at == 2]
    assert told[0] == told[1], "in round 2 the two informed peers tell each other"
    assert reached(run("n=3&mode=push&seed=4")) == 3, "two rounds, as the hint says"


@pytest.mark.parametrize(("name", "rounds"), [("push", 9), ("pull", 6), ("push-pull", 6)])
def test_the_epidemics(name, rounds):
    one = preset(name)
    assert -(-reached(one) // ROUND) == rounds
    assert set(map(len, known(one).values())) == {1}
    assert inside(one)


@pytest.mark.parametrize(("name", "rounds", "informed"), [("push", 5, 13), ("pull", 2, 2)])
def test_how_many_know_the_news_after_some_rounds(name, rounds, informed):
    early = protocols.Run(scenario(f"n=16&mode={name}&seed=1&until={rounds * ROUND}")).finish()
    assert sum(counts(early)) == informed


def test_cut_and_healed():
    one = preset("cut-and-healed")
    assert holds(one) == {"v2-2"}
    assert status(one)["two_versions"] == "witnessed"
    assert reached(one) == 22


def test_asleep():
    one = preset("asleep")
    assert holds(one) == {"v2-5"}
    assert reached(one) == 18, "3 comes back at 16, at the start of a round"
    assert inside(one)


def test_the_statuses_of_a_node_and_the_result():
    whole, cut_off = opened(SLUG, "four-calls"), opened(SLUG, "four-calls", until=2)
    assert head_texts(whole, "0") == [
        "knows 1 of 4",
        "knows 2 of 4",
        "knows all",
    ]
    assert headline(whole) == "All 4 people know every secret after 4 calls, the fewest possible."
    assert headline(cut_off) == (
        "Convergence is not reached. 0 of 4 people know every secret after 4 calls."
    )


def test_the_view_marks_a_secret_that_a_person_never_learns():
    rows = cells_at(opened("gossip", "half-a-call"))
    assert rows["2"] == ["✓ final", "missing broken", "✓ final", "✓ final"]


def test_the_view_and_the_map_fill_informed_peers():
    run = opened("gossip", "push-three")
    informed = ["version 1 by Peer 0 final"]
    assert cells_at(run, 2) == {"0": informed, "1": ["missing"], "2": informed}
    assert statuses(run, "1", "filled") == [False, True]


def test_a_write_after_the_last_round_spreads_only_with_endless_rounds():
    player = Player("gossip/?n=3&mode=anti-entropy&live=1&until=140&do=request:1:write@125")
    assert player.word == "Stuck"
    assert state(player.way_out().run, "0")["holds"] == "v2-1"


def test_the_way_out_of_a_dropped_call_makes_the_missing_calls():
    player = Player("gossip/?n=6&live=1&until=30&do=drop:4~0.Call")
    assert player.word == "Stuck"
    assert player.way_out().wait(2).situation["text"].startswith("All 6 people know every secret")


@pytest.mark.parametrize(
    ("calls", "said"),
    [
        ("", "Tell all 5 people every secret in 6 calls."),
        ("40", "After 1 call, 5 people lack a secret. The goal is 6 calls in all."),
        ("40 01 23 02 13 04", "after 6 calls, the fewest possible."),
        ("01 12 23 34 40 41 42", "after 7 calls. The best schedule needs only 6 calls."),
    ],
)
def test_the_puzzle_gives_its_goal_and_says_how_the_user_did(calls, said):
    requests = "".join(
        f"&do=request:{caller}:call:to={callee}@{3 * turn}"
        for turn, (caller, callee) in enumerate(calls.split())
    )
    player = Player(f"gossip/?n=5&schedule=by-hand&live=1&until=30{requests}")
    assert said in player.situation["text"]


def test_free_play_opens_on_the_best_schedule():
    player = Player("gossip").wait(10)
    assert (
        player.situation["text"]
        == "All 5 people know every secret after 6 calls, the fewest possible."
    )
    offered = [one["label"] for one in player.latest("tries") if one["do"]]
    assert offered == ["Make the calls yourself", "A call is lost"]
    assert (
        protocols.describe("gossip")["first_scenario"]
        == protocols.preset("gossip", "four-calls").text
    )


@pytest.mark.parametrize("ticks", range(9))
def test_the_puzzle_starts_with_one_secret_each_also_during_a_call(ticks):
    player = Player("gossip").wait(ticks).try_this(0).wait(10)
    assert [list(state(player.run, one)["known"]) for one in "01234"] == [[one] for one in "01234"]
    assert player.situation["text"].startswith("Tell all 5 people every secret in 6 calls.")
    assert {word for _, word, _ in player.situations()} == {""}


@pytest.mark.parametrize("calls", [0, 3, 12])
@pytest.mark.parametrize("is_link", [False, True])
def test_the_best_solution_has_six_calls_whatever_the_user_has_tried(calls, is_link):
    link = "gossip/?n=5&schedule=by-hand&puzzle=1&live=1&until=1"
    player = Player(link) if is_link else Player("gossip").try_this(0)
    for _ in range(calls):
        assert player.request()
    player.try_this(2).wait(10)
    assert (
        player.situation["text"]
        == "All 5 people know every secret after 6 calls, the fewest possible."
    )
    assert player.latest("tries")[2]["occurred"]
    assert {word for _, word, _ in player.situations()} == {""}


def test_a_peer_that_learned_news_in_this_round_says_why_it_does_not_answer():
    player = Player("gossip/?n=5&mode=anti-entropy&endless=1&seed=1&net=1-4&live=1&until=13")
    said = "Peer 4 sends Peer 1 no answer: when its round began"
    assert said in str(player.run.events)


@pytest.mark.parametrize(
    ("faults", "expected"),
    [
        (
            "do=cut:0,1,2,3/4@6",
            "Inconsistent: Version 2 written by Peer 0 cannot reach Peer 4.",
        ),
    ],
)
def test_the_situation_says_what_was_done_and_who_waits(faults, expected):
    player = Player(
        f"gossip/?n=5&mode=anti-entropy&endless=1&do=request:0:write@7&live=1&until=60&{faults}"
    )
    assert f"{player.word}: {player.situation['text']}".removeprefix(": ") == expected


def test_the_numbers_on_an_arrow_name_secrets_and_never_count_them():
    run = Player("gossip/?n=5&schedule=optimal").run
    arrows = (run.beside(seq).get("arrow") for seq in range(len(run.events)))
    labels = {arrow["label"] for arrow in arrows if arrow}
    assert {"Reply: secrets 0 and 4", "Reply: secrets 0, 1 and 4", "Reply: secrets 0–4"} <= labels
