"""Sentences, tables and bands after a message was dropped or late: they say only what happened."""

import pytest

from protocols import Run, parse
from protocols.pictures.content.timeline import read_timeline
from tests.support.library.player import Player
from tests.support.library.shown import cells_at, statuses

LATE_ORDER = "byzantine-generals/?net=3&do=delay:0~1.Order:5&do=traitor:2:mislead"
HOTSTUFF = (
    "hotstuff/?n=6&endless=1&until=97&do=crash:4@29&do=recover:4@72"
    "&do=request:0:submit:command=b@21&do=request:1:submit:command=c@30&do=traitor:2:equivocate@28"
)
TENDERMINT = "tendermint/?timeout=3&growth=2&endless=1&do=request:0:submit@28"
TIMELY = "The algorithm assumes timely delivery."


def played(link):
    return Player(f"{link}&live=1")


def bands(link):
    run = played(link).run
    return read_timeline(run, range(len(run.events))).bands


def by_protocol(value):
    return value.partition("/")[0] if "/?" in value else ""


@pytest.mark.parametrize(
    ("link", "sentence"),
    [
        ("pbft/?endless=1&until=15&do=request:client:submit@8&do=drop:client~0.Request.2",
         "The Client waits for operation b. Replica 0, the primary of view 0, has not received"),
        ("pbft/?endless=1&until=10&do=request:client:submit@8",
         "Replica 0, the primary of view 0, has numbered operation b."),
        ("pbft/?endless=1&until=10&do=request:client:submit@8&do=traitor:0:silent@7",
         "The Client waits for operation b. Replica 0, the primary, is a traitor."),
        (("two-phase-commit/?tries=0&until=24&do=crash:c@15&do=drop:c~p2.Decision.2"
          "&do=request:c:begin@6"),
         "Transaction 2: All 4 nodes have committed. The Coordinator is down."),
        ("reliable-broadcast/?until=9&do=crash:1@0&do=traitor:0:split",
         "No correct node delivers a value, which is allowed if the Sender is faulty. None gets 3"),
        (("causal-broadcast/?until=9&do=delay:0~1.Post:5&do=request:0:write:text=question@0"
          "&do=request:1:write:text=answer@4"),
         "Every node has delivered 2 broadcasts. “question” and “answer” are concurrent"),
        ("zab/?start=empty&until=19&do=cut:client,z3/z1,z2@12&do=drop:z1~z3.CEpoch",
         "Z1 looks for a leader. Z2 follows Z3."),
        ("zab/?start=empty&until=4&do=drop:z1~z3.CEpoch&do=drop:z2~z3.CEpoch",
         "Z3 is elected, and waits for a majority to accept a new epoch."),
        (f"{TENDERMINT}&until=31",
         "All 4 validators have locked on value b in round 0 of height 2."),
        ("hotstuff/?n=6&endless=1&until=21&do=request:0:submit:command=b@21",
         "The commit of command b is pending."),
        ("viewstamped-replication/?start=empty&t=8&h=4&until=14&do=crash:r0@5",
         "R1 and R2 have started the change to view 1, whose primary is R1."),
        ("dynamo/?until=2&do=request:c1:add:key=x,item=milk@0&do=drop:c1~a.Put",
         "Client 1 waits for Server A to answer the put of cart x."),
        ("chain-replication/?until=2&do=request:c1:update:value=a@0",
         "The head has applied update a, but the tail has not yet."),
        ("chain-replication/?rejoin=1&until=34&do=crash:s2@2&do=recover:s2@34",
         "S2 waits for a state transfer from the tail"),
        ("primary-backup/?rejoin=1&until=7&do=crash:b@2&do=recover:b@5&do=drop:p~b.State",
         "S2 has restarted and waits for the log of S1"),
        ("kafka/?retries=1&until=12&do=crash:b1@3",
         "B2 is elected, but has not learned that from the Controller yet."),
        ("sentinel/?until=15&do=crash:r1@5",
         "Redis 1, the master, is down. Sentinel 2 has asked for votes to lead the failover."),
        ("choreography/?until=2&do=delay:customer~order.PlaceOrder:5",
         "Order 1 has not reached Order Service yet."),
        ("coffee-shop/?poll=1&until=3&do=drop:customer~server.StartWorkflow",
         "Order 1 has not reached the Server yet."),
        ("token-ring/?ack=1&until=30&do=cut:0/1,2,3,4@0", "No node waits"),
        ("gossip/?mode=telephone&until=1", "So far, 0 of 4 people know every secret."),
        (("ben-or/?n=3&f=1&ones=1&seed=8&until=2&do=delay:1~0.Report:9&do=delay:2~0.Report:9"),
         "Phase 2: 2 nodes wait for reports."),
        ("byzantine-generals/?net=1-3&m=0&seed=3&until=2",
         "Lieutenant 2 waits for the commander's order."),
        (("dynamo/?until=12&do=request:c1:add:key=x,item=milk@0&do=request:c2:get:key=x@10"
          "&do=crash:c2@11"), "Servers A, B and C store cart x with milk."),
        ("sentinel/?until=35&do=crash:r1@20&do=recover:r1@33",
         "Redis 1 and Redis 2 both act as masters during a failover."),
        (("choreography/?redelivery=1&dedup=1&until=14&do=drop:order~broker.OrderCreated"
          "&do=delay:broker~order.Ack:5"), "“Order created” was lost, so Order Service repeats"),
        ("two-phase-commit/?tries=0&until=17&do=drop:c~p3.Decision&do=drop:p3~c.DecisionReq",
         "The Coordinator has decided to commit transaction 1. Site 3 waits for the decision."),
        ("three-phase-commit/?until=4",
         "The Coordinator has committed transaction 1. Sites 1, 2 and 3 wait for the outcome."),
        (("nakamoto/?n=4&attack=none&interval=10&blocks=3&fetch=1&seed=743&until=20"
          "&do=drop:c~shop.Block"), "The shop's chain has no block yet."),
        ("kafka/?until=22&do=crash:b1@20&do=recover:b1@22",
         "B1 has started, and waits for the Controller's answer."),
        ("payments/?keys=0&failover=query&until=12&do=drop:gateway~p1.Charge",
         "The Gateway will ask Provider P1 again"),
    ],
    ids=by_protocol,
)  # fmt: skip
def test_a_plain_situation_states_only_what_the_fields_show(link, sentence):
    assert played(link).situation["text"].startswith(sentence)


def test_between_the_last_decision_and_the_check_no_agreement_is_claimed():
    player = played("byzantine-generals/?net=3&m=0&until=4&do=drop:0~1.Order")
    plain = [text for _, word, text in player.situations() if not word]
    assert plain[-1] == "Lieutenant 1 retreats, but Lieutenants 2 and 3 attack."


@pytest.mark.parametrize(
    "link",
    [
        f"{LATE_ORDER}&until=9",
        "byzantine-generals/?net=3&until=6&do=delay:0~1.Order:50&do=traitor:2:mislead",
        "byzantine-generals/?net=3&until=9&do=drop:3~1.Order&do=traitor:2:mislead",
        "signed-generals/?m=0&net=3&until=9&do=delay:0~1.Signed:20",
        "flooding-consensus/?values=5-9-7-8&f=0&net=3&until=9&do=drop:1~2.Values",
    ],
    ids=by_protocol,
)
def test_a_violation_after_a_missed_round_names_the_assumption(link):
    assert played(link).situation["text"].endswith(f". {TIMELY}")


def test_a_violation_by_traitors_alone_does_not_blame_the_network():
    player = played("byzantine-generals/?n=3&net=3&until=9&do=traitor:2:silent")
    assert player.word == "Broken" and TIMELY not in player.situation["text"]


def test_the_table_puts_no_default_into_the_mouth_of_a_loyal_commander():
    rows = cells_at(Run(parse(LATE_ORDER)).finish())
    assert rows["0"] == ["nothing missing broken", "attack", "attack broken"]
    assert rows["Decision"] == ["retreat final broken"] * 2


@pytest.mark.parametrize(
    ("query", "view", "told"),
    [
        ("do=crash:1@4&do=recover:1@5", "reports", "nothing missing"),
        ("n=7&do=drop:0~1.Order", "reports", "– missing"),
        ("n=7&m=2&do=drop:0~1.Order", "majorities:1", "nothing missing"),
    ],
)
def test_nor_after_a_restart_or_with_more_generals(query, view, told):
    run = Run(parse(f"byzantine-generals/?net=3&{query}")).finish()
    assert cells_at(run, view=view)["0"][0] == told


def test_a_late_order_does_not_bring_round_1_back():
    assert [one.name for one in bands(f"{LATE_ORDER}&until=9")] == ["Round 1"]


@pytest.mark.parametrize(
    "link", [HOTSTUFF, f"{TENDERMINT}&until=60&do=crash:1@20"], ids=by_protocol
)
def test_a_band_says_the_truth_about_each_message_in_it(link):
    run = played(link).run
    looks = ((e.at, run.beside(n).get("arrow", {})) for n, e in enumerate(run.events))
    sent = [(at, look["phase"]) for at, look in looks if "phase" in look]
    for band in bands(link):
        inside = {(one["name"], one["detail"]) for at, one in sent if band.start <= at < band.end}
        assert inside <= {(band.name, band.detail)}


def test_a_leader_of_hotstuff_names_its_view():
    run = played(HOTSTUFF).run
    assert [statuses(run, node)[-1] for node in "34"] == ["next leader", "leads view 16"]


def test_a_request_to_tendermint_is_told_as_a_transaction():
    run = played(f"{TENDERMINT}&until=28").run
    (request,) = (n for n, event in enumerate(run.events) if event.kind == "request-made")
    assert run.tell(request).startswith("Validator 0 receives a transaction")


def test_what_saved_a_run_is_not_said_after_further_faults():
    player = played(
        "mysticeti/?endless=1&until=44&do=crash:b@16&do=recover:b@26&do=cut:a,b,d~c@27"
        "&do=twin:a:d/b,c@17"
    )
    assert "extend the order" not in player.survived and "traitor" in player.survived


def test_a_delay_that_causes_an_indirect_probe_has_a_reaction():
    player = played("swim/?period=9&patience=1&rejoin=1&until=24&do=delay:c~b.Ack:8")
    assert "No effect" not in player.account[0] and "Member B" in player.account[1]
