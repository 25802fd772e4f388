"""Flooding consensus: the number of rounds, the timeout, and what breaks agreement."""

import pytest

import protocols
from protocols import Fault, Run, errors
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, sent, state, status
from tests.support.seeds import seeded

SLUG = "flooding-consensus"
FIVE_NODES = "values=4-9-7-8-6&variant=timeout&net=2&d=2"


def run(query, *do):
    return Run(protocols.parse("&do=".join([f"{SLUG}/?{query}", *do]))).finish()


def decisions(one):
    found = {int(node): state(one, node)["decision"] for node in one.scenario.protocol.places}
    return {node: value for node, value in found.items() if value is not None}


def chain_of_crashes(query, crashes):
    """Nodes 1, 2, … each crash right after they have sent value 4 to the next node."""
    do = []
    for node in map(str, range(1, crashes + 1)):
        messages = sends(run(query, *do), "Proposal", "Relay")
        of_value_4 = [one for one in messages if (one.node, one.body.value) == (node, 4)]
        do += [f"crash:{node}@{one.message}" for one in of_value_4[:1]]
    return run(query, *do)


def search(query, crashes):
    return protocols.explore(protocols.parse(f"{SLUG}/?{query}"), {Fault.CRASH: crashes})


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_two_crashes_split_five_nodes_that_decide_at_tick_5(seed):
    """The method of an Illinois homework (ECE 428, 2023, homework 2), with other numbers."""
    one = chain_of_crashes(f"{FIVE_NODES}&timeout=5&seed={seed}", 2)
    assert decisions(one) == {3: 4, 4: 6, 5: 6}
    assert status(one)["agreement"] == "violated"


def test_the_preset_is_that_run():
    assert decisions(Run(protocols.preset(SLUG, "short-timeout")).finish()) == {3: 4, 4: 6, 5: 6}


@pytest.mark.parametrize(("crashes", "ticks"), [(0, 2), (1, 4), (2, 6), (3, 8), (4, 8)])
def test_the_smallest_safe_timeout_grows_with_the_crashes_up_to_8_ticks(crashes, ticks):
    def runs(timeout):
        return [chain_of_crashes(f"{FIVE_NODES}&timeout={timeout}", k) for k in range(crashes + 1)]

    def agree(timeout):
        return all(status(one)["agreement"] == "holds" for one in runs(timeout))

    assert next(filter(agree, range(1, 12))) == ticks
    assert all(map(inside, runs(ticks)))
    assert not all(map(inside, runs(ticks - 1)))


@pytest.mark.parametrize("variant", ["rounds", "rounds-new-values"])
@pytest.mark.parametrize(("values", "f"), [("5-9-7", 1), ("7-9-5-8", 1), ("7-9-5-8", 2)])
def test_f_crashes_need_exactly_f_plus_one_rounds(variant, values, f):
    query = f"values={values}&variant={variant}"
    assert search(f"{query}&f={f}", f).verdict == "none"
    assert search(f"{query}&f={f - 1}", f).found.faults == f


def test_n_minus_one_rounds_tolerate_any_number_of_crashes():
    assert search("values=5-9-7&f=1", 3).verdict == "none"
    assert inside(run("values=5-9-7&f=1", "crash:1@1", "crash:2@1"))


def test_the_search_claims_no_proof_where_the_timeout_may_be_too_short():
    short = protocols.parse(f"{SLUG}/?values=5-9-7&variant=timeout&timeout=3")
    assert protocols.explore(short, {Fault.CRASH: 1}).verdict == "gave up"
    assert list(protocols.find(short, {Fault.CRASH: 1}, prove=False))[-1].found
    assert search("values=5-9-7&variant=timeout&timeout=4", 1).verdict == "none"


@pytest.mark.parametrize(("f", "delay"), [(0, 1), (1, 3), (3, 2)])
def test_the_nodes_decide_after_f_plus_one_delays(f, delay):
    one = run(f"values=4-9-7-8-6&f={f}&net={delay}")
    ticks = {event.at for event in one.events if dict(event.state).get("decision") is not None}
    assert ticks == {(f + 1) * delay}
    assert sent(one, "Values") == (f + 1) * 5 * 4


def test_with_new_values_only_a_node_sends_each_value_once():
    messages = sends(run("variant=rounds-new-values&f=2"), "Values")
    to_node_2 = [one.body.values for one in messages if one.message.startswith("1~2.")]
    assert to_node_2 == [(5,), (7, 8, 9), ()]


@pytest.mark.parametrize("variant", ["rounds", "rounds-new-values", "timeout"])
@pytest.mark.parametrize(("rule", "value"), [("minimum", 0), ("maximum", 120)])
def test_any_proposals_can_be_given_also_equal_ones(variant, rule, value):
    one = run(f"values=120-0-33-0&variant={variant}&decide={rule}")
    assert decisions(one) == dict.fromkeys((1, 2, 3, 4), value)


@pytest.mark.parametrize(
    ("values", "reason"),
    [
        ("5", "2 to 9 nodes"),
        ("1-2-3-4-5-6-7-8-9-10", "2 to 9 nodes"),
        ("5-x-7", "Node 2 needs a whole number from 0 to 999"),
        ("5--7", "Node 2 needs"),
        ("5-1000", "Node 2 needs"),
    ],
)
def test_malformed_proposals_are_refused_with_the_reason(values, reason):
    with pytest.raises(errors.BadParameter, match=reason):
        protocols.parse(f"{SLUG}/?values={values}")


def test_late_messages_break_agreement_without_a_crash():
    late = [f"delay:1~{to}.Values{number}:5" for to in "234" for number in ("", ".2")]
    one = run("f=1", *late)
    assert decisions(one) == {1: 5, 2: 7, 3: 7, 4: 7}
    assert not inside(one)


def test_a_crashing_node_can_reach_any_other_node_alone():
    one = run("f=0", "crash:1@1~4.Values", "drop:1~2.Values", "drop:1~3.Values")
    assert decisions(one) == {2: 7, 3: 7, 4: 5}


@pytest.mark.parametrize("variant", ["rounds", "timeout"])
def test_a_restarted_node_takes_no_part(variant):
    one = run(f"variant={variant}", "crash:1@0", "recover:1@1")
    assert decisions(one) == {2: 7, 3: 7, 4: 7}
    assert inside(one)


@pytest.mark.parametrize(
    ("link", "parameters"),
    [
        ("f=1&do=crash:1@1~2.Values&do=crash:2@2~3.Values.2", "f=2"),
        ("variant=timeout&timeout=3&do=crash:1@1~2.Proposal", "timeout=4"),
    ],
)
def test_the_way_out_of_too_many_crashes_tolerates_the_same_crashes(link, parameters):
    player = Player(f"{SLUG}/?{link}&live=1&until=30")
    assert player.situation["way_out"]["parameters"] == parameters
    assert player.way_out().word == ""
    assert inside(player.run)


def run_with_tolerated_crashes(rng):
    """Random proposals and delays. Most crashes hit a node that is passing on the minimum."""
    values = [rng.randrange(20) for _ in range(rng.randint(2, 6))]
    crashes, delay = rng.randrange(len(values)), rng.randint(1, 3)
    query = (
        f"values={'-'.join(map(str, values))}&f={crashes}&d={delay}&timeout={(crashes + 1) * delay}"
        f"&variant={rng.choice(('rounds', 'rounds-new-values', 'timeout'))}"
        f"&net={rng.choice((1, delay))}-{delay}&seed={rng.randrange(1000)}"
    )
    do = {}
    for _ in range(crashes):
        messages = sends(run(query, *do.values()), "Values", "Proposal", "Relay")
        messages = [one for one in messages if one.node not in do]
        with_minimum = [one for one in messages if min(values) in values_in(one.body)]
        last = with_minimum[0] if with_minimum and rng.random() < 0.8 else rng.choice(messages)
        do[last.node] = f"crash:{last.node}@{last.message}"
    return run(query, *do.values())


def values_in(message):
    return message.values if message.kind == "Values" else (message.value,)


LONG = [
    pytest.param(range(at, at + 1_000), marks=pytest.mark.long_soak)
    for at in range(0, 10_000, 1_000)
]


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(50), *LONG], ids=str)
def test_random_crashes_within_the_budget_break_nothing(seeds):
    for seed in seeds:
        one = run_with_tolerated_crashes(seeded(seed))
        assert inside(one), one.scenario.text
        assert set(status(one).values()) == {"holds"}, one.scenario.text
