"""Chandy-Lamport: what each snapshot shows, that it adds up, and that it need never have been."""

from random import Random

import pytest

import protocols
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, sent, state
from tests.support.library.shown import cells_at, head_texts, headline
from tests.support.seeds import seeded

SLUG = "chandy-lamport"


def shown(one):
    """The snapshot: the accounts as recorded, and what was recorded as on its way."""
    banks = [state(one, node) for node in one.scenario.protocol.places]
    moving = {name: content for bank in banks for name, content in bank["channels"].items()}
    return [bank["recorded"] for bank in banks], moving


# --- The presets ---------------------------------------------------------------------------

CARD = {"1→2": [20]}
PRESETS = {
    # name: the accounts, what was on its way, Transfers and Markers, what is red
    "where": ([90, 90, 100], {}, (2, 6), {"adds_up"}),
    "all-there": ([90, 90, 100], CARD, (2, 6), set()),
    "never-was": ([100, 80], {"1→0": [20]}, (2, 2), set()),
    "two-begin": ([100, 50, 100], {"1→0": [50]}, (1, 6), set()),
    "ring": ([50, 150, 100, 80], {"3→0": [20]}, (2, 4), set()),
    "overtaken": ([90, 100, 100], {}, (1, 6), {"adds_up"}),
    "marker-lost": ([100, 100, 100], {}, (0, 6), {"completed"}),
    "too-early": ([90, 90, 100], {"0→1": [10], **CARD}, (2, 6), {"adds_up"}),
    "late-markers": ([100, 150, 100], {}, (1, 6), {"adds_up", "consistent_cut"}),
}


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = opened(SLUG, name)
    assert (*shown(one), (sent(one, "Transfer"), sent(one, "Marker")), {*red(one)}) == PRESETS[name]


# --- A moment that need never have been ----------------------------------------------------


def moments(one):
    """After each event what is in the accounts, and what is on its way on which channel."""
    accounts, moving = {}, {}
    for event in one.events:
        if "money" in dict(event.state):
            accounts[event.node] = dict(event.state)["money"]
        if event.body and event.body.kind == "Transfer":
            content = moving.setdefault(f"{event.sender}→{event.receiver}", [])
            if event.kind == "message-sent":
                content.append(event.body.amount)
            else:
                content.remove(event.body.amount)
        yield list(accounts.values()), {name: [*all_] for name, all_ in moving.items() if all_}


def test_a_snapshot_need_not_show_any_moment_of_its_run():
    assert shown(opened(SLUG, "all-there")) in moments(opened(SLUG, "all-there"))
    one = opened(SLUG, "never-was")
    assert shown(one) not in moments(one)
    later = opened(
        SLUG, "never-was", "request:0:pay:to=1,amount=10@3",
        without=["request:0:pay:to=1,amount=10@1"],
    )  # fmt: skip
    assert shown(later) == shown(one) and shown(later) in moments(later)


# --- What it costs and bears ---------------------------------------------------------------


@pytest.mark.parametrize("n", range(2, 6))
def test_one_marker_for_each_channel_whoever_begins(n):
    for begin in ([0], [n - 1], range(n)):
        asked = "".join(f"&do=request:{one}:snapshot@{one}" for one in begin)
        assert sent(ran(SLUG, f"n={n}{asked}"), "Marker") == n * (n - 1)
        assert sent(ran(SLUG, f"n={n}&channels=ring{asked}"), "Marker") == n


def busy(rng, fifo):
    """Money goes on moving all the time, and one or two banks begin a snapshot."""
    n = rng.randint(2, 5)
    asked = [f"do=request:{rng.randrange(n)}:snapshot@{rng.randrange(5, 25)}" for _ in range(2)]
    for at in rng.sample(range(40), 20):
        one, to = rng.sample(range(n), 2)
        asked.append(f"do=request:{one}:pay:to={to},amount={rng.choice([10, 20, 50])}@{at}")
    seed = rng.randrange(999)
    return ran(SLUG, f"n={n}&net=1-12&seed={seed}&fifo={fifo}&{'&'.join(asked)}")


@pytest.mark.soak
def test_in_order_every_snapshot_adds_up_and_without_order_most_do_not():
    rng, wrong = Random(1), 0
    for _ in range(50):
        one = busy(rng, 1)
        assert not red(one) and inside(one), one.scenario.text
        accounts, moving = shown(one)
        assert sum(accounts) + sum(map(sum, moving.values())) == 100 * len(accounts)
        wrong += "adds_up" in red(busy(rng, 0))
    assert 25 < wrong < 50


def test_the_statuses_of_a_node_and_the_result():
    whole, cut_off = opened(SLUG, "all-there"), opened(SLUG, "all-there", until=5)
    assert head_texts(whole, "2") == [
        "not recorded, has 100 coins",
        "recording, 1 channel",
        "snapshot 1: 100+20 coins",
    ]
    assert (
        headline(whole) == "The snapshot shows 300 coins: "
        "90 + 90 + 100 coins in the accounts and 20 on the channels."
    )
    assert headline(cut_off) == (
        "Termination is not reached. The snapshot is complete at 0 of 3 banks."
    )


def test_the_view_adds_coins_in_transit_to_the_total():
    run = opened("chandy-lamport", "all-there")
    assert cells_at(run, 5)["channels 2"] == ["20 coins"]
    assert cells_at(run)["Total in the snapshot"] == ["300 coins final"]


# --- One snapshot after another ------------------------------------------------------------


def test_the_next_snapshot_records_the_accounts_as_they_are_then():
    player = Player(SLUG).wait(10).do("request:2:next_snapshot", "request:0:pay:to=2,amount=20")
    assert player.wait(1).situation["text"].startswith("Snapshot 2 has begun")
    assert shown(player.wait(10).run) == ([90, 90, 100], {"0→2": [20]})


@pytest.mark.soak
def test_snapshots_that_overlap_add_up_while_the_banks_pay():
    for seed in range(15):
        rng = seeded(seed)
        player = Player(f"{SLUG}/?net=1-5&seed={seed}&live=1&until=1")
        for _ in range(8):
            payer, payee = rng.sample("012", 2)
            player.do(f"request:{payer}:pay:to={payee},amount=10")
            player.do(f"request:{rng.choice('012')}:next_snapshot").wait(rng.choice((0, 3, 12)))
        assert player.wait(20).situation["text"].startswith("The snapshot shows 300 coins"), player
        assert not player.run.report()["result"]["broken"], player


@pytest.mark.parametrize(("persist", "word"), [(1, ""), (0, "Broken")])
def test_a_snapshot_after_a_restart_adds_up_if_the_accounts_are_on_disk(persist, word):
    faults = ("request:1:pay:to=0,amount=10@1", "crash:0@6", "recover:0@8")
    player = Player(f"{SLUG}/?persist={persist}&live=1&until=10").add(*faults)
    assert player.request()
    assert player.wait(10).word == word


def test_the_coins_of_a_dropped_transfer_are_lost_before_any_snapshot_shows_it():
    player = Player(SLUG).wait(10).add("drop:0~1.Transfer").do("request:0:pay:to=1,amount=20")
    assert (player.wait(5).word, player.situation["text"]) == (
        "Lost",
        "20 coins are gone: no bank repeats a transfer.",
    )


def test_a_snapshot_stays_completed_after_a_crash():
    player = Player(SLUG).wait(6).do("crash:0")
    assert player.situation["text"].startswith("All banks completed snapshot 1, but Bank 0 has")
    assert "erased" in cells_at(player.run)["account 0"][0]


def test_a_paused_bank_does_not_hide_that_a_snapshot_cannot_complete():
    player = Player(f"{SLUG}/?persist=1&live=1&until=40&do=request:1:next_snapshot@16")
    player.add("pause:1@21-221", "crash:0@14")
    assert player.situation["text"].startswith("Snapshot 1 cannot complete")
    assert player.causes.startswith("Cause: Bank 0 is down. Without that, another fault (Bank 1")


@pytest.mark.parametrize(
    ("faults", "word", "said"),
    [
        ("pause:1@5-200 crash:0@20", "Stuck", "Bank 0 has lost its part in a crash."),
        ("drop:1~2.Marker crash:0@20", "Stuck", "Bank 2 has missed a Marker"),
    ],
)
def test_the_situation_tells_what_was_done_from_what_is_missing(faults, word, said):
    player = Player("chandy-lamport/?persist=1&net=3&live=1&until=40&do=request:1:next_snapshot@1")
    assert player.add(*faults.split()).word == word
    assert said in player.situation["text"]
