"""The diagrams of elections, locks, gossip and services speak in words, not in identifiers."""

import re

import pytest

from tests.support.library.player import Player
from tests.support.library.shown import cells_at

SLUGS = (
    "token-ring", "gossip", "coffee-shop", "durable-execution", "choreography", "payments",
    "orders", "event-driven", "lease", "crdt", "causal-broadcast", "total-order-broadcast",
)  # fmt: skip
IDENTIFIER = re.compile(r"[a-z][A-Z_]|\b[cp]\d\b|\w[#@]\w|[a-z]-\d|\d\.\d+\.\d")
LABEL_MAX_CHARS = 32
ONE_AFTER_ANOTHER = "do=request:1:want@0&do=request:2:want@1"


def besides(player):
    return [player.run.beside(number) for number in range(len(player.run.events))]


def marks(player):
    return [mark["label"] for one in besides(player) for mark in one.get("marks", ())]


def labels(player):
    arrows = [one["arrow"]["label"] for one in besides(player) if "arrow" in one]
    return {*arrows, *marks(player), *(one.get("note", "") for one in besides(player))}


def phases(player):
    """Their names, in the order in which they first appear."""
    found = (one.get("arrow", {}).get("phase") for one in besides(player))
    return list(dict.fromkeys(one["name"] for one in found if one))


@pytest.mark.parametrize("slug", SLUGS)
def test_labels_are_short_and_name_no_identifier(slug):
    player = Player(slug).wait(40)
    assert player.request()
    found = labels(player.wait(12))
    assert [one for one in found if IDENTIFIER.search(one) or len(one) > LABEL_MAX_CHARS] == []


@pytest.mark.slow
def test_the_labels_of_causal_broadcast_do_not_grow_with_the_run():
    player = Player("causal-broadcast").wait(6)
    for _ in range(12):
        assert player.wait(1).request()
    assert max(map(len, labels(player.wait(2)))) < LABEL_MAX_CHARS
    assert sum(one.startswith("delivers") for one in marks(player)) == 2 * 14


@pytest.mark.parametrize(
    ("link", "expected"),
    [
        ("bully/?do=crash:5@0&do=request:2:elect@0", ["Election", "Announcement"]),
        ("ring-election/?n=3", ["Comparing numbers", "Announcement"]),
        ("orders/?declined=1", ["Order 1", "Compensation"]),
        ("event-driven/?story=user", ["Command", "Publishing", "Delivery"]),
        (
            "durable-execution/?do=request:inventory:refuse@0",
            ["Process payment", "Reserve inventory", "Compensation"],
        ),
    ],
)
def test_the_phases_follow_each_other(link, expected):
    assert phases(Player(link)) == expected


@pytest.mark.parametrize(
    ("link", "with_keys"),
    [
        ("payments/?do=drop:p1~gateway.Result", "recognises the key"),
        ("coffee-shop/?do=drop:payment~server.ActivityCompleted", "recognises the key"),
    ],
)
def test_a_repeated_charge_is_marked_as_what_it_causes(link, with_keys):
    safe, unsafe = (marks(Player(f"{link}&keys={keys}")) for keys in (1, 0))
    assert (with_keys in safe, "charges the card again" in safe) == (True, False)
    assert (with_keys in unsafe, "charges the card again" in unsafe) == (False, True)


@pytest.mark.parametrize(
    "slug", ["lamport-mutex", "ricart-agrawala", "maekawa", "suzuki-kasami", "causal-broadcast"]
)
def test_healing_the_network_repairs_the_first_fault(slug):
    player = Player(slug).wait(15)
    assert player.request()
    player.wait(15).try_this(0)
    assert (player.word, player.situation["way_out"]["do"]) == ("Waiting", ["heal"])


def test_orders_says_why_it_cancels_an_unpaid_order_and_why_that_waits():
    player = Player("orders/?a=9&basket=1A&threshold=2&live=1&until=20&do=crash:payment@1")
    assert "cannot know whether order 1 is paid" in player.situation["text"]
    assert "A circuit breaker delays asking" in player.way_out().situation["text"]


def test_choreography_marks_only_the_event_that_the_outbox_has_saved():
    player = Player("choreography/?redelivery=1&dedup=1&live=1&until=21&do=crash:payment@5")
    assert "stays in the outbox" in player.situation["text"]
    assert "publishes the stored event" in player.way_out().situation["text"]
    assert player.wait(20).request()
    assert marks(player.wait(20)).count("publishes the stored event") == 1


@pytest.mark.parametrize(
    ("link", "label"),
    [
        (f"ricart-agrawala/?{ONE_AFTER_ANOTHER}", "queues the request: own timestamp 1 < 2"),
        (f"maekawa/?k=3&{ONE_AFTER_ANOTHER}", "requests and awaits its own lock"),
    ],
)
def test_a_label_says_why_a_node_must_wait(link, label):
    assert label in labels(Player(link))


def test_bully_says_when_a_late_answer_has_caused_an_election():
    slow, patient = (
        Player(f"bully/?checks=1&net=2&t_ok={t}&t_coord=9&live=1&until=30") for t in (3, 5)
    )
    assert any("no answer within the “Ok timeout”" in text for *_, text in slow.situations())
    assert not any("election" in text for *_, text in patient.situations())


def test_the_button_of_bully_avoids_a_flood_while_the_highest_node_runs():
    electing = Player("bully/?checks=1&do=request:3:elect@0&live=1&until=1")
    assert electing.latest("button")["why_not"] == "An election is running."
    settled = Player("bully").wait(10)
    assert settled.latest("button")["do"] == ["request:3:elect", "request:4:elect"]
    assert settled.do("crash:5").latest("button")["do"][0] == "request:1:elect"


LOST_PROPOSAL = "tendermint/?endless=1&live=1&until=4&do=drop:0~3.Proposal"
MISSED_SLOT = (
    "multi-paxos/?t=8&live=1&until=50&do=crash:r3@0&do=recover:r3@20"
    "&do=request:r1:submit:command=a@0"
)


def caption(player):
    return next(iter(player.run.views_at(len(player.run.events) - 1).values())).content.caption


@pytest.mark.parametrize(
    ("link", "label"),
    [
        (LOST_PROPOSAL, "decides a without the proposal"),
        ("kafka/?lag=12&session=12&live=1&until=35&do=crash:b3@20", "B1 leads; ISR B1, B2"),
        ("swim/?period=9&live=1&until=18&do=drop:a~d.Ping", "reaches D through C"),
    ],
)
def test_a_label_says_how_the_nodes_go_on_after_a_fault(link, label):
    assert label in labels(Player(link))


@pytest.mark.parametrize(
    ("link", "words"),
    [
        (LOST_PROPOSAL, "unlike in the paper"),
        (MISSED_SLOT, "Grey: learned from a Commit"),
        (
            "casper-ffg/?endless=1&live=1&until=24&do=traitor:v1:double_vote@16",
            "no block in that epoch",
        ),
        ("mysticeti/?endless=1&live=1&until=40&do=traitor:b:equivocate@13", "as an ancestor"),
    ],
)
def test_a_caption_explains_what_a_fault_has_made_visible(link, words):
    assert words in caption(Player(link))


def test_catching_up_is_no_accept_phase():
    assert phases(Player(MISSED_SLOT))[-1] == "Catching up"


def test_maekawa_shows_a_lock_whose_release_is_lost_and_explains_no_other_sign():
    player = Player(f"maekawa/?k=3&{ONE_AFTER_ANOTHER}&do=drop:2~3.Release&do=request:0:want@11")
    assert "G missing" in cells_at(player.run)["2"]
    assert "“G”" in caption(player) and "!" not in caption(player)


def test_a_shared_row_is_doubled_only_if_the_copies_of_a_twin_contradict_each_other():
    def rows(twin):
        return cells_at(Player("orders").wait(15).do(twin, "request:c1:order").wait(15).run)

    served, idle = "c1,gateway,order", "notification,product,user"
    for sides in (f"{served}/{idle}", f"{idle}/{served}"):
        first, second, _stock = rows(f"twin:payment:{sides}").values()
        assert first == second
    *_, one, other = rows(f"twin:product:{served}/notification,payment,user").values()
    assert (one, other) == (["7", "7"], ["8", "8"])
