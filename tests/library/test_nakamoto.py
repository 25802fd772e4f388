"""Nakamoto: how often an attacker is lucky, exactly; forks, cuts, and who gives up what."""

from collections import defaultdict
from math import exp, factorial

import pytest

import protocols
from protocols.search.analysis.sweep import theory
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, state
from tests.support.library.shown import cells_at, headline, statuses

SLUG = "nakamoto"


def run(query):
    return ran(SLUG, query)


def chain(one, node="shop"):
    return ".".join(state(one, node)["chain"])


# --- How often an attacker is lucky --------------------------------------------------------


def said(q, z):
    (value,) = theory(protocols.parse(f"{SLUG}/?attack=double-spend&q={q}&z={z}")).values()
    return value


def raced(q, z, blocks=600):
    """The same by playing it through: who finds each block, and what all that comes to."""
    ways, lucky = {(0, 1): 1.0}, 0.0  # honest blocks, up to z; how far the attacker is ahead
    for _ in range(blocks):
        after = defaultdict(float)
        for (honest, ahead), chance in ways.items():
            after[min(z, honest + 1), ahead - 1] += chance * (1 - q)
            after[honest, ahead + 1] += chance * q
        lucky += sum(after.pop(way) for way in list(after) if way[0] == z and way[1] > 0)
        ways = {way: chance for way, chance in after.items() if way[1] > -60}
    return lucky


def nakamotos(q, z):
    """The formula of the paper, which takes it that honest miners need just their average time."""
    mean = z * q / (1 - q)
    behind = (1 - (q / (1 - q)) ** (z - k) for k in range(z + 1))
    return 1 - sum(mean**k * exp(-mean) / factorial(k) * one for k, one in enumerate(behind))


@pytest.mark.parametrize("q", [0.1, 0.3, 0.45])
def test_the_formula_is_what_the_race_comes_to(q):
    for z in (1, 2, 5):
        assert said(q, z) == pytest.approx(raced(q, z), abs=2e-3 if q > 0.4 else 1e-6)


def test_the_papers_table_says_less():
    """Its values for q = 0.1 are Nakamoto's; for six confirmations the exact one is twice that."""
    shown = [round(nakamotos(0.1, z), 7) for z in (1, 2, 5)]
    assert shown == [0.2045873, 0.0509779, 0.0009137]
    assert round(nakamotos(0.1, 6), 6) == 0.000243 and round(said(0.1, 6), 6) == 0.000591
    assert said(0.3, 1) == pytest.approx(0.6)
    assert said(0.5, 12) == said(0.7, 3) == pytest.approx(1)


def test_runs_come_to_the_exact_one():
    scenario = protocols.parse(f"{SLUG}/?attack=double-spend&q=0.3&z=2&n=2")
    shown = next(one for one in protocols.measure(scenario, 400) if one.name == "paid")
    assert abs(float(shown.mean) - said(0.3, 2)) < 3 * shown.deviation / 400**0.5


@pytest.mark.soak
def test_selfish_mining_pays_above_a_third_and_not_below():
    """Of sixty blocks the attacker has more, or less, than its share of the power."""
    for power, pays in ((0.2, False), (0.42, True)):
        query = f"attack=selfish&q={power}&blocks=60&n=2&until=9000"
        blocks = [b for seed in range(12) for b in state(run(f"{query}&seed={seed}"), "a")["chain"]]
        assert (sum(block[0] == "x" for block in blocks) / len(blocks) > power) == pays


# --- The presets ---------------------------------------------------------------------------

PRESETS = {
    # name: the chain in the end, the most that an honest one gave up, what is red
    "twice-spent": ("x1.x2.x3", 2, {"paid"}),
    "two-at-once": ("a1.a2.b1.b2", 1, set()),
    "parted": ("a1.c1.c2.a2", 2, set()),
    "falls-behind": ("a1.a2.b1.a3.b2", 0, set()),
    "majority": ("x1.x2.x3.x4.x5.x6.x7", 6, {"paid"}),
    "selfish": ("x1.x2.x3.x4", 1, set()),
    "equal-will-do": ("x1.x2.a3", 2, {"paid", "more_work"}),
    "counts-blocks": ("x1.x2.x3.x4", 2, {"paid", "more_work"}),
    "counts-from-0": ("x1.x2.x3", 2, {"paid", "confirmed"}),
}


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = opened(SLUG, name)
    honest = [node for node in one.scenario.protocol.places if node != "x"]
    assert len({chain(one, node) for node in honest}) == 1
    gave_up = max(state(one, node)["gave_up"] for node in honest)
    assert (chain(one), gave_up, {*red(one)}) == PRESETS[name]


def test_a_third_confirmation_saves_the_shop():
    one = opened(SLUG, "twice-spent", z=3)
    assert not red(one) and state(one, "shop")["goods"] == "delivered"
    assert not inside(one), "that it went well was luck"


def test_whoever_finds_the_next_block_decides_which_of_two_chains_stays():
    assert chain(opened(SLUG, "two-at-once", "fire:a.block.4@40")) == "a1.a2.a3.a4"


def test_with_less_power_the_attacker_gets_less_than_its_share():
    """The hints of “majority” and “selfish”."""
    assert not red(opened(SLUG, "majority", q="0.3"))
    blocks = chain(opened(SLUG, "selfish", q="0.2", blocks=20)).split(".")
    assert sum(block.startswith("x") for block in blocks) < 0.2 * len(blocks)


def test_a_shop_that_counts_right_keeps_the_payment():
    mended = ran(SLUG, "attack=double-spend&z=3&seed=4")
    assert state(mended, "shop")["goods"] == "delivered" and not red(mended)


def test_the_longer_a_cut_the_more_is_lost():
    long = opened(SLUG, "parted", "heal@300", without=["heal@120"])
    assert max(state(long, node)["gave_up"] for node in "abcde") > 2


# --- The rule ------------------------------------------------------------------------------


def test_of_two_equal_chains_everybody_keeps_the_one_heard_of_first():
    """a and b find a block at the same tick; the others take whichever comes first."""
    slow = "&do=delay:a~c.Block:2&do=delay:b~d.Block:2&until=9"
    later = "".join(
        f"&do=fire:{one}@50" for one in ("a.block.2", "b.block.2", "c.block", "d.block")
    )
    found = f"&do=fire:a.block@5&do=fire:b.block@5{later}"
    one = run(f"n=4{found}{slow}")
    assert [chain(one, node) for node in "abcd"] == ["a1", "b1", "b1", "a1"]


@pytest.mark.parametrize("n", [2, 5, 10])
def test_a_block_is_one_message_to_every_other_miner_and_to_the_shop(n):
    one = run(f"n={n}&blocks=6")
    found = sum(
        state(one, node)["found"] for node in one.scenario.protocol.places if node != "shop"
    )
    assert len(sends(one, "Block")) == n * found >= 6 * n


def test_statuses_and_headline_show_a_failed_attack():
    one = opened(SLUG, "falls-behind")
    assert statuses(one, "x") == ["hiding", "mining"]
    assert headline(one) == "The shop has delivered and keeps the payment, with 5 confirmations."


def test_the_view_strikes_out_the_payment_after_a_double_spend():
    run = protocols.Run(protocols.preset(SLUG, "twice-spent")).finish()
    assert cells_at(run, 110)["b1"] == ["b1 final"]
    assert cells_at(run)["b1"] == ["b1 gone"]
    assert cells_at(run)["x1"] == ["x1 final broken"]


# --- Payments, and nodes that fetch missing blocks -----------------------------------------


def play(until, *do, query=""):
    link = protocols.describe(SLUG)["free_play"] + query + "".join(f"&do={one}" for one in do)
    return protocols.Run(protocols.parse(link)._replace(until=until)).finish()


def test_a_payment_in_a_discarded_branch_gets_into_a_new_block():
    do = ("cut:shop,a/b,c,d@20", "request:shop:pay@21", "heal@320")
    forked, healed = play(319, *do), play(400, *do)
    (first,) = [one for one in state(forked, "shop")["chain"] if one.endswith("+p2")]
    (second,) = [one for one in state(healed, "shop")["chain"] if one.endswith("+p2")]
    assert first != second and state(healed, "shop")["gave_up"] > 2
    assert len({chain(healed, node) for node in ("shop", *"abcd")}) == 1
    assert max(len(one.body.blocks) for one in sends(healed, "Block")) == 13


@pytest.mark.parametrize("node", ["shop", "a"])
def test_a_restarted_node_asks_for_the_chain_at_once(node):
    one = play(316, f"crash:{node}@10", f"recover:{node}@305")
    before = chain(play(304, f"crash:{node}@10"), "b")
    assert chain(one, node).startswith(before) and before.count(".") > 12
    assert min(sent.at for sent in sends(one, "GetBlocks")) == 305


@pytest.mark.parametrize("name", ["twice-spent", "selfish", "equal-will-do"])
def test_the_attacks_also_work_when_nodes_fetch_blocks(name):
    text = protocols.preset(SLUG, name).text
    whole, fetched = (
        protocols.Run(protocols.parse(text + more)).finish() for more in ("", "&fetch=1")
    )
    assert chain(fetched) == chain(whole) and red(fetched).keys() == red(whole).keys()


def test_a_fork_that_other_miners_bridge_is_no_cause_of_a_lasting_split():
    player = Player("nakamoto").add("request:shop:pay@14", "crash:b@18", "cut:c/d@20")
    player.add("cut:a,b,d,shop/c@20").wait(65 - player.now)
    assert player.word == "Inconsistent"
    assert player.causes.startswith("Cause: a partition separates")


@pytest.mark.slow
@pytest.mark.parametrize("next_payment", ["", "&do=request:shop:pay@223"])
def test_a_discarded_later_payment_is_inconsistent_until_it_is_mined_again(next_payment):
    faults = f"do=cut:shop,a/b,c,d@20&do=request:shop:pay@21&do=heal@200{next_payment}"
    player = Player(f"nakamoto/?n=4&interval=10&fetch=1&seed=743&live=1&until=223&{faults}")
    assert player.word == "Inconsistent" and "Payment 2 was in a block" in player.situation["text"]
    assert player.wait(60).word == ""
