"""A sentence tells the outcome, and suggests no cause or failure that the run does not have."""

import re
from collections import Counter

import pytest

from tests.support.library.player import Player
from tests.support.library.preset_runs import preset_run
from tests.support.library.random_faults import disturbed
from tests.support.library.shown import cells_at, headline
from tests.support.seeds import has_reached
from tests.support.variants import sampled

NEVER_TOLD = "the Customer has paid, but “Coffee is ready” never arrived; no step checks it."
RANDOM_RUNS = 15
FOLLOWERS = {
    "raft": "s2",
    "multi-paxos": "r2",
    "viewstamped-replication": "r2",
    "total-order-broadcast": "p2",
    "zab": "z2",
}


def after_request(slug: str) -> Player:
    player = Player(slug).wait(30)
    assert player.request()
    return player.wait(30)


def isolate(player: Player, node: str) -> Player:
    others = (one for one in player.scenario.protocol.places if one != node)
    return player.do(f"cut:{node}/{','.join(others)}")


def test_coffee_shop_says_that_the_customer_was_never_told():
    player = Player("coffee-shop").wait(40).add("drop:notifier~customer.Ready.2")
    assert player.request()
    assert player.wait(90).situation["text"] == f"Order 2 has expired: {NEVER_TOLD}"


def test_coffee_shop_blames_no_dropped_call_if_another_one_arrived():
    player = Player("coffee-shop/?comes=0&live=1&until=100&do=drop:notifier~customer.Ready")
    assert NEVER_TOLD in player.situation["text"]
    assert not player.situation["way_out"] or not player.situation["way_out"]["parameters"]
    link = "coffee-shop/?keys=0&comes=0&live=1&until=100&do=drop:notifier~server.ActivityCompleted"
    player = Player(f"{link}&do=drop:notifier~customer.Ready.2")
    assert "has expired without a pickup" in player.situation["text"]


@pytest.mark.parametrize(
    ("cause", "said"),
    [
        ("request:customer:cancel@15", "The order is cancelled"),
        ("request:barista:break_down:times=3@0", "Order 1 is refused; “Brew” took 3 attempts."),
    ],
)
def test_a_failed_order_is_not_joined_to_a_retry_that_succeeded(cause, said):
    link = "coffee-shop/?attempts=3&live=1&until=90&do=drop:payment~server.ActivityCompleted"
    assert Player(f"{link}&do={cause}").situation["text"].startswith(said)


@pytest.mark.parametrize(
    ("slug", "node", "said"),
    [
        ("hotstuff", "5", "5 of 6 replicas have executed command b. Replica 5"),
        ("pbft", "3", "3 of 4 replicas have executed operation b. Replica 3"),
        ("tendermint", "3", "3 of 4 validators have decided value b at height 2. Validator 3"),
        ("streamlet", "v3", "The other validators go on, but V3"),
    ],
)
def test_the_success_comes_before_the_replica_that_missed_it(slug, node, said):
    player = isolate(Player(slug).wait(30), node)
    player.request()
    assert player.wait(60).situation["text"] == f"{said} cannot catch up."


def test_bully_blames_no_late_answer_for_a_requested_election():
    player = Player("bully").wait(30).do("request:2:elect")
    assert player.situation["text"] == "Node 5 leads, but Node 2 holds an election."


@pytest.mark.parametrize("slug", FOLLOWERS)
def test_no_list_of_names_suggests_that_a_crashed_node_had_missed_something(slug):
    player = after_request(slug).do(f"crash:{FOLLOWERS[slug]}")
    for said in (player.situation["text"], headline(player.run)):
        assert re.search(r"(?i)(both|all 4) running \w+ have", said)


def test_kafka_says_that_a_retry_has_left_a_record_twice():
    player = Player("kafka/?retries=1&live=1&until=60&do=request:p:produce:value=a@2")
    assert "twice" not in player.situation["text"]
    assert player.add("drop:b1~p.Produced").situation["text"] == (
        "Kafka has confirmed and kept record a, but B1 stores record a twice. B1 leads epoch 1."
    )


def test_the_bar_of_a_crashed_resource_does_not_read_as_a_holder_of_the_token():
    player = Player("token-ring").wait(30)
    writes = cells_at(player.run)["resource"]
    player.do("crash:resource")
    assert cells_at(player.run)["resource"] == [*writes[:-1], f"written by {writes[-1]}"]
    assert cells_at(player.do("recover:resource").run)["resource"] == writes


@pytest.mark.slow
@pytest.mark.parametrize("slug", sampled(FOLLOWERS))
def test_the_running_nodes_are_counted_under_random_faults(slug):
    occurred = 0
    for seed in range(RANDOM_RUNS):
        player = disturbed(slug, seed)
        if found := re.search(r"(?i)(?:both|all (\d)) running", headline(player.run)):
            down = [one for one in player.run.world.down if one[0] == FOLLOWERS[slug][0]]
            assert int(found[1] or 2) == player.scenario.protocol.n - len(down), player
            occurred += 1
    assert has_reached(occurred)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("slug", "node"), sampled([("hotstuff", "5"), ("pbft", "3"), ("tendermint", "3")])
)
def test_the_replicas_that_are_ahead_are_counted_under_random_faults(slug, node):
    occurred = 0
    for seed in range(RANDOM_RUNS):
        player = isolate(disturbed(slug, seed), node)
        player.request()
        said = player.wait(40).situation["text"]
        if found := re.match(
            r"(\d) of (\d) \w+ ha\w+ (?:executed|decided) .*?\. (.*) cannot", said
        ):
            behind = {*re.findall(r"\d", found[3]), *player.run.world.traitors} - {"client"}
            assert 0 < int(found[1]) <= int(found[2]) - len(behind), player
            occurred += 1
    assert has_reached(occurred)


@pytest.mark.soak
def test_kafka_counts_the_copies_under_random_faults():
    occurred = 0
    for seed in range(RANDOM_RUNS):
        player = disturbed("kafka", seed).add("drop:b1~p.Produced")
        said = player.wait(30).situation["text"]
        if found := re.search(r"but (B\d) stores record (\w) (?:twice|(\d+) times)", said):
            log = player.run.report()["nodes"][found[1].lower()]["state"]["log"]
            assert Counter(one[-1] for one in log)[found[2]] == int(found[3] or 2), player
            occurred += 1
    assert has_reached(occurred)


@pytest.mark.soak
def test_a_customer_who_was_never_told_has_received_no_call_under_random_faults():
    occurred = 0
    for seed in range(RANDOM_RUNS):
        player = disturbed("coffee-shop", seed).add("drop:notifier~customer.Ready")
        player.repair()
        if player.wait(120).situation["text"] == f"Order 1 has expired: {NEVER_TOLD}":
            arrived = (one.message for one in player.run.events if one.kind == "message-delivered")
            assert not any("~customer.Ready" in one for one in arrived), player
            occurred += 1
    assert has_reached(occurred)


def test_an_event_on_its_way_to_the_broker_is_not_called_unpublished():
    run = preset_run("event-driven", "published-twice")
    said = (run.beside(seq).get("situation", {}).get("text", "") for seq in range(len(run.events)))
    assert not any("cannot be published" in one for one in said)


def test_a_fold_with_a_baristas_heartbeats_names_no_timeouts():
    run = preset_run("coffee-shop", "barista-faints")
    sends = (seq for seq, one in enumerate(run.events) if one.kind == "message-sent")
    folded = [run.beside(seq).get("quiet") for seq in sends if run.events[seq].at >= 34]
    assert "repeated messages" in folded


@pytest.mark.parametrize(
    ("fault", "said"),
    [
        ("request:c1:update:value=a@0&do=cut:s1/c1,s2,s3,m@10", "The Master has removed S1,"),
        ("crash:s1@10", "the history was only in memory"),
    ],
)
def test_a_chain_without_the_history_names_a_removed_server_that_has_it(fault, said):
    player = Player(
        f"chain-replication/?n=3&rejoin=1&live=1&until=60&do={fault}&do=crash:s2@50&do=crash:s3@50"
    )
    assert said in player.situation["text"]
