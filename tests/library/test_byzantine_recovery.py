"""HotStuff, PBFT and Tendermint with endless=1: repairs, safety, and sizes in a long run."""

import json

import pytest

import protocols
from protocols import Run
from tests.support.library.player import Player
from tests.support.library.progress import progress_of
from tests.support.library.reading import inside, sends, state
from tests.support.seeds import seeded
from tests.support.variants import sampled

SLUGS = ("hotstuff", "pbft", "tendermint")
LOG = {"hotstuff": "executed", "pbft": "executed", "tendermint": "commits"}
STRATEGIES = [(slug, name) for slug in SLUGS for name in protocols.get(slug).strategies()]


def request(slug, tick, node="0", number=1):
    if slug == "hotstuff":
        return f"request:{node}:submit:command={chr(ord('a') + number % 26)}@{tick}"
    return f"request:{'client' if slug == 'pbft' else node}:submit@{tick}"


def play(slug, until, interventions, query=""):
    scenario = protocols.parse(protocols.describe(slug)["free_play"] + query)._replace(until=until)
    for one in interventions:
        scenario = scenario.add(one)
    return Run(scenario).finish()


def replicas(slug):
    places = protocols.parse(protocols.describe(slug)["free_play"]).protocol.places
    return [node for node in places if node != "client"]


def unsafe(run):
    rows = run.report()["properties"]
    return [row["reason"] for row in rows if row["type"] == "safety" and row["status"] != "holds"]


def logs(run, slug, nodes):
    found = (state(run, node)[LOG[slug]] for node in nodes)
    return [[one[1] if slug == "tendermint" else one for one in log] for log in found]


@pytest.mark.slow
@pytest.mark.parametrize("slug", SLUGS)
@pytest.mark.parametrize(
    "fault", [("crash:3@10", "recover:3@300"), ("cut:3/0,1,2{more}@10", "heal@300")]
)
def test_a_replica_that_has_missed_many_requests_catches_up_without_a_new_one(slug, fault):
    more = {"hotstuff": ",4,5", "pbft": ",client", "tendermint": ""}[slug]
    requests = [request(slug, 15 * number, number=number) for number in range(1, 15)]
    run = play(slug, 345, [*(one.format(more=more) for one in fault), *requests])
    late, other = logs(run, slug, "30")
    assert late == other and len(late) >= 15


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slug", "cut"),
    [("hotstuff", "0,1/2,3,4,5"), ("pbft", "client/0,1,2,3"), ("pbft", "client,0,1/2,3"),
     ("tendermint", "0,1/2,3")],
)  # fmt: skip
def test_the_first_request_is_served_after_a_long_partition(slug, cut):
    player = Player(slug).add(f"cut:{cut}@{0 if cut.startswith('client/') else 2}").wait(300)
    assert player.word == "Waiting" and player.pending()
    assert player.way_out().wait(60).pending() == []


@pytest.mark.parametrize("slug", SLUGS)
def test_all_replicas_restart_with_what_they_have_executed(slug):
    restarts = [
        f"{what}:{node}@{tick}"
        for node in replicas(slug)
        for what, tick in (("crash", 22), ("recover", 30))
    ]
    run = play(slug, 140, [request(slug, 20), *restarts, request(slug, 80, number=2)])
    assert progress_of(slug).has_served(run, 80) and unsafe(run) == []


def disturbed(slug, strategy, seed):
    """One traitor, while the honest replicas crash and restart, also several at a time."""
    rng = seeded(f"{slug} {strategy} {seed}")
    traitor, *honest = rng.sample(replicas(slug), len(replicas(slug)))
    do = [f"traitor:{traitor}:{strategy}@{rng.choice((0, rng.randint(1, 40)))}"]
    do += [request(slug, 12 * k, rng.choice(honest), k) for k in range(1, 7)]
    for node in honest:
        tick = rng.randint(1, 60)
        do += [f"crash:{node}@{tick}", f"recover:{node}@{tick + rng.choice((1, 3, 30))}"]
    tick, apart = rng.randint(1, 60), [traitor, rng.choice(honest)]
    rest = ",".join(one for one in honest if one not in apart)
    do += [f"cut:{','.join(apart)}/{rest}@{tick}", f"heal@{tick + rng.randint(2, 30)}"]
    return do, honest


def check_traitor_with_restarts(slug, strategy, seed):
    do, honest = disturbed(slug, strategy, seed)
    network = ("", "&net=1-2", "&net=1-3&loss=0.05")[seed % 3]
    run = play(slug, 320, [*do, request(slug, 130, honest[0], 7)], network)
    assert unsafe(run) == [], run.scenario.text
    assert "loss" in network or progress_of(slug).has_served(run, 130), run.scenario.text


@pytest.mark.soak
@pytest.mark.parametrize(("slug", "strategy"), STRATEGIES)
def test_a_traitor_and_restarts_break_nothing(slug, strategy):
    check_traitor_with_restarts(slug, strategy, 0)


@pytest.mark.long_soak
@pytest.mark.parametrize(("slug", "strategy"), STRATEGIES)
def test_the_same_in_many_runs(slug, strategy):
    for seed in range(1, 13):
        check_traitor_with_restarts(slug, strategy, seed)


@pytest.mark.soak
@pytest.mark.parametrize(("slug", "strategy"), sampled(STRATEGIES))
def test_two_traitors_among_seven_and_restarts_are_safe(slug, strategy):
    seven = {"hotstuff": "n=7", "pbft": "f=2", "tendermint": "n=7"}[slug]
    for seed in range(2):
        do, _ = disturbed(slug, strategy, seed)
        do += [f"traitor:5:{strategy}@0", "crash:6@9", "recover:6@70"]
        link = f"{slug}/?{seven}&endless=1&live=1&until=160&net=1-2&do={'&do='.join(do)}"
        run = Run(protocols.parse(link)).finish()
        assert unsafe(run) == [], link


def test_a_pbft_replica_does_not_catch_up_from_one_report():
    """The traitor reports the operations one position too late, and is the only one to answer."""
    requests = [request("pbft", tick) for tick in (12, 20)]
    faults = ["crash:3@8", "traitor:1:person@30", "say:1~3.Executed:first=3", "recover:3@40"]
    lost = ["drop:0~3.Executed", "drop:2~3.Executed"]
    assert state(play("pbft", 50, requests + faults + lost), "3")["executed"] == ["a"]
    run = play("pbft", 60, requests + faults + lost)
    assert state(run, "3")["executed"] == ["a", "b", "c"]


def test_a_restarted_pbft_primary_learns_the_new_view():
    run = play("pbft", 70, ["crash:0@6", request("pbft", 7), "recover:0@60"])
    assert (state(run, "0")["entered"], state(run, "0")["executed"]) == (1, ["a", "b"])


def test_a_pbft_view_change_starts_after_the_stable_checkpoint():
    requests = [request("pbft", 6 * number) for number in range(1, 10)]
    run = play("pbft", 110, [*requests, "crash:0@53"])
    assert {one.body.proposed for one in sends(run, "NewView")} == {("i",)}
    assert "".join(state(run, "1")["executed"]) == "abcdefghij"


def test_a_restarted_hotstuff_leader_proposes_no_second_block_in_its_view():
    run = play("hotstuff", 60, ["crash:2@3", "recover:2@4", request("hotstuff", 4, "2")])
    assert inside(run) and state(run, "2")["last_executed"] == "b"
    assert sum(one.body.view == 2 for one in sends(run, "Proposal")) == 5


def test_four_hotstuff_replicas_explain_why_one_crash_stops_all_commits():
    player = Player("hotstuff/?endless=1&live=1&until=60&do=crash:0@0")
    assert player.word == "Waiting" and "4 working leaders in a row" in player.situation["text"]
    assert player.way_out().wait(60).pending() == []


@pytest.mark.parametrize("slug", SLUGS)
def test_the_switch_makes_a_sender_two_faced_in_the_middle_of_a_run(slug):
    node = {"hotstuff": "1", "pbft": "0", "tendermint": "1"}[slug]
    strategy = protocols.describe(slug)["default_strategy"]
    run = play(slug, 80, [f"traitor:{node}:{strategy}@15", request(slug, 20, "2")])
    proposals = [e for e in sends(run, "Proposal", "PrePrepare") if e.node == node and e.at > 15]
    assert len({one.body for one in proposals if one.at == proposals[0].at}) > 1
    assert progress_of(slug).has_served(run, 20)


@pytest.mark.slow
@pytest.mark.parametrize("slug", SLUGS)
def test_messages_do_not_grow_in_a_long_run(slug):
    requests = [request(slug, 12 * number, "2", number) for number in range(1, 31)]
    run = play(slug, 460, [*requests, "crash:0@300", "recover:0@400"])
    sizes = [len(json.dumps(e.body.body())) for e in run.events if e.kind == "message-sent"]
    assert progress_of(slug).has_served(run, 360) and max(sizes) < 400


def test_the_only_pbft_replica_that_has_executed_learns_of_a_view_change_that_it_missed():
    lost = ["drop:0~1.Commit", "drop:0~2.Commit", "drop:1~0.ViewChange", "drop:2~0.ViewChange"]
    run = play("pbft", 120, ["crash:3@0", *lost])
    assert inside(run) and state(run, "client")["results"] == {"a": 1}


def test_tendermint_says_that_the_request_of_a_lagging_validator_adds_no_height():
    requests = [request("tendermint", 10), "recover:3@30", request("tendermint", 30, "3")]
    run = play("tendermint", 50, ["crash:3@9", *requests])
    assert len(state(run, "3")["chain"]) == 2
    assert {one.at for one in run.events if "counts as a repeat" in (one.why or "")} == {31}


def test_pbft_replicas_that_catch_up_in_a_view_change_still_replace_its_crashed_primary():
    """Replicas 2 and 3 have committed b but not a, and execute both while they wait for view 1."""
    links = [f"{sender}~{receiver}" for sender in "01" for receiver in "23"]
    faults = [*(f"drop:{one}.Commit" for one in links), "lag:0,1~2,3:7:Executed", "crash:1@10"]
    run = play("pbft", 120, [request("pbft", 1), *faults, request("pbft", 20)])
    assert inside(run) and state(run, "client")["results"] == {"a": 1, "b": 2, "c": 3}


def test_a_pbft_backup_keeps_a_pre_prepare_that_overtakes_its_new_view():
    """With each NewView a tick slower than the PrePrepare after it, every view would fail."""
    lags = [f"lag:{link}:2:NewView" for link in ("0/1,2,3", "1/2,3", "2/3")]
    run = play("pbft", 120, ["crash:0@0", "recover:0@30", *lags])
    assert inside(run) and state(run, "client")["results"] == {"a": 1}
    assert state(run, "2")["entered"] == 1


@pytest.mark.parametrize(("lag", "until"), [(60, 700), (300, 4500)])
def test_the_view_timeout_of_pbft_doubles_until_it_suffices_for_a_slow_network(lag, until):
    run = play("pbft", until, [f"lag:0/1/2/3:{lag}"])
    assert inside(run) and state(run, "client")["results"] == {"a": 1}


def test_a_pbft_replica_that_catches_up_returns_to_the_shortest_view_timeout():
    """Replica 3 executes only reported operations in six views. Then a view change needs it."""
    faults = ["lag:0,1,2~3:1000:Commit"]
    for view, at in enumerate(range(60, 420, 60)):
        faults += [f"cut:client/{view % 4}@{at}", request("pbft", at), f"heal@{at + 55}"]
    run = play("pbft", 470, [*faults, "crash:2@420", "cut:client/0@420", request("pbft", 420)])
    assert inside(run) and len(state(run, "client")["results"]) == 8


def test_a_pbft_backup_also_keeps_an_early_pre_prepare_without_catch_up():
    lags = [f"lag:{link}:2:NewView" for link in ("1/2,3", "2/3")]
    run = Player("&do=".join(["pbft/?live=1&until=120", "crash:0@0", *lags])).run
    assert inside(run) and state(run, "client")["results"] == {"a": 1}
