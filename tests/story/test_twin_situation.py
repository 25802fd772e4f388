"""With a twin, the word of the situation agrees with how the run goes on."""

from collections import Counter

import pytest

import protocols
from protocols.story.words.tolerance import traitor_warning
from tests.support.library.player import Player
from tests.support.seeds import has_reached, seeded

LATER_TICKS = 200
SIGN_UP = "event-driven/?story=user&live=1&until=24&do=request:client:sign_up@11"


def recovers(player):
    player = player.fork()
    return any(not player.wait(4).pending() for _ in range(LATER_TICKS // 4))


@pytest.mark.parametrize(
    ("faults", "word"),
    [
        ("twin:broker:client,users/notes,notifier@10", "Stuck"),
        ("twin:broker:client,users/notes,notifier@10&do=crash:notes@10", "Stuck"),
        ("twin:notifier:broker/client@10&do=crash:notes@10", "Waiting"),
        ("twin:notifier:broker/client@10&do=pause:notes@10-50", "Waiting"),
        ("twin:notifier:broker/client@10", ""),
    ],
)
def test_nodes_wait_only_if_a_repair_helps(faults, word):
    assert Player(f"{SIGN_UP}&do={faults}").word == word


def checked_word(slug, seed):
    """Checks the word of a random run with a twin and `seed` crashes, and returns it."""
    rng, player = seeded(f"{slug} {seed}"), Player(slug).wait(12)
    nodes = list(player.scenario.protocol.places)
    twin, *others = rng.sample(nodes, len(nodes))
    player.do(f"twin:{twin}:/{','.join(others[::2])}").request()
    player.do(*(f"crash:{one}" for one in rng.sample(others, min(seed, len(others))))).wait(60)
    word = player.word
    if word == "":
        assert recovers(player), player
    elif word in ("Waiting", "Stuck"):
        player.repair()
        assert recovers(player) == (word == "Waiting"), player
    return word


@pytest.mark.soak
def test_the_word_agrees_with_the_rest_of_a_random_run():
    slugs = ("choreography", "durable-execution", "event-driven", "maekawa", "orders", "raft")
    words = Counter(checked_word(slug, seed) for slug in slugs for seed in range(4))
    assert has_reached(words[""] >= 8 and words["Waiting"] >= 4 and words["Stuck"] >= 2), words


def test_the_trial_has_the_timers_of_the_second_copy():
    """Only its exit timer passes the token on to a node that receives it."""
    player = Player("token-ring/?n=5&cs=3&live=1&until=30&do=request:0:want@14")
    player.add("request:1:want@0", "request:3:want@0", "twin:0:3,resource/1,2,4@19")
    assert not [one for one in player.situations() if one[1]] and not player.pending()


def test_a_property_that_fails_on_one_copy_does_not_freeze_the_situation():
    writes = ("0:write:text=question@0", "1:write:text=answer@4", "2:write:text=thanks@16")
    player = Player("causal-broadcast/?n=3&live=1&until=30&do=twin:0:2/1@0")
    assert 4 in [at for at, _, _ in player.add(*(f"request:{w}" for w in writes)).situations()]


@pytest.mark.parametrize(("read_at", "word"), [(5, ""), (9, "Broken")])
def test_a_read_is_stale_only_if_it_began_after_the_write_had_ended(read_at, word):
    player = Player("abd-register/?live=1&until=18&do=twin:s2:c1,s1/c2,s3@0")
    player.add("cut:c1,s1/c2,s3@0", "request:c1:write:value=a@4", f"request:c2:read@{read_at}")
    assert (player.word, "v0" in player.situation["text"]) == (word, True)


def test_a_twin_is_not_among_the_nodes_that_agree():
    player = Player("flooding-consensus").add("twin:3:1,2/4@0").wait(30)
    assert player.situation["text"].startswith("Nodes 1, 2 and 4 decide")


def test_a_partition_stays_the_cause_beside_a_twin():
    player = Player("gossip/?n=5&mode=anti-entropy&endless=1&live=1&until=1")
    player.add("cut:0,1,2,3/4@24", "twin:2:0,1/3,4@37", "request:0:write@46")
    assert player.wait(55).word == "Inconsistent"


def test_the_decision_of_one_copy_is_not_told_as_the_decision_of_all():
    text = Player("two-generals/?live=1&until=40&do=twin:b:/a@0").situation["text"]
    assert text.endswith("This leaves out the traitor's first copy.")


@pytest.mark.parametrize(
    ("slug", "twin", "words"),
    [
        ("zab", "z3:z1/z2", "both act as leader. Z2 has not yet committed"),
        ("suzuki-kasami", "2:0/1", "both act as token holder"),
        ("chandy-lamport", "1:0/2", "Only the traitor waits."),
        ("two-phase-commit", "c:p1,p2/p3", "Site 3 has not heard of the transaction."),
        ("event-driven", "users:client/broker", "withheld messages from the Broker."),
        ("choreography", "customer:order/notification", "Order 2 is shipped."),
        ("quorum-store", "s1:c,s2/s3", "No node has talked to S1\N{PRIME}."),
        ("crdt", "b:a/c", "Every honest replica shows"),
        ("kafka", "b1:b2,c,p/b3", "B3 is left outside the ISR, without the committed record"),
    ],
)
def test_the_situation_tells_what_the_twin_has_led_to(slug, twin, words):
    player = Player(slug).wait(29).do(f"twin:{twin}")
    player.request()
    assert words in player.wait(30).latest("situation")["text"]


@pytest.mark.parametrize(
    ("slug", "twin", "is_tolerated"),
    [("nakamoto", "b:a/c", True), ("pbft", "1:0/2", True), ("raft", "s1:s2/s3", False)],
)
def test_the_warning_and_the_budget_agree(slug, twin, is_tolerated):
    run = protocols.Run(protocols.parse(f"{slug}/?until=5&do=twin:{twin}@0")).finish()
    warning = traitor_warning(run.scenario.protocol, run.world.traitors, run.world.twins)
    assert (not warning) == (not run.report()["budget"]["broken"]) == is_tolerated


def test_the_row_says_why_a_twin_has_no_effect():
    player = Player("orders").wait(16).do("twin:payment:order/user")
    player.request()
    assert "It has talked only to Order Service" in player.wait(20).account[0]
