"""Waiting, Stuck and Lost are true: no future of the run contradicts them."""

from collections import Counter
from itertools import islice

import pytest

import protocols
from protocols import Fault
from tests.support.library import verdicts
from tests.support.library.player import Player
from tests.support.protocol_facts import facts_of, where_to_say
from tests.support.seeds import has_reached
from tests.support.variants import sampled

RUNS = 24
CHECKS = (
    verdicts.waits_that_end_by_themselves,
    verdicts.stuck_runs_that_a_repair_helps,
    verdicts.losses_that_return,
)
EFFECTS = {"crash the sender": Fault.CRASH, "drop": Fault.DROP, "cut": Fault.PARTITION}
EFFECTS |= {"pause": Fault.PAUSE}


@pytest.mark.slow
@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_each_verdict_holds_in_the_future_of_its_run(slug, scale):
    counts = Counter()
    kinds = [kind for kind, fault in EFFECTS.items() if fault in protocols.get(slug).faults]
    # The sample goes on if a kind of fault has had no effect yet.
    for number, run in enumerate(islice(verdicts.disturbed_runs(slug, 1), 2 * RUNS * scale), 1):
        counts.update(verdicts.faults_with_effect(run))
        for check in CHECKS:
            for report in check(run, counts):
                pytest.fail(
                    f"{check.__name__}: {report}\nCorrect `waits_for` or the `@situation` method. "
                    f"If a timeout gives up on a request, set {where_to_say(slug, 'gives_up_in')}."
                )
        if number >= RUNS * scale and all(counts[kind] >= scale for kind in kinds):
            break
    assert has_reached(all(counts[kind] >= scale for kind in kinds)), counts
    facts, reason = facts_of(slug), where_to_say(slug, "never_waits")
    if facts.never_waits:
        assert scale > 1 or not counts["waits"], f"It does wait, so remove {reason}."
    elif not protocols.get(slug)().rounds():  # rounds go on, whatever happens to other nodes
        assert counts["waits"] >= scale, (
            f"No fault makes it wait. Give a role `waits_for`, or say why in {reason}. {counts}"
        )
    assert has_reached(counts["losses"] >= scale or not facts.often_loses), counts


RARE_FINDINGS = (
    (
        "tendermint/?endless=1&seed=17&until=3&do=crash:0@0~3.Prevote"
        "&do=crash:2@2~1.Precommit&do=drop:0~1.Proposal"
    ),
    (
        "bully/?n=5&t_ok=3&t_coord=6&checks=1&seed=196&net=1-3&until=18&do=pause:4@7-27"
        "&do=request:3:elect@0&do=request:3:elect@5&do=request:4:elect@2"
    ),
    (
        "lease/?n=4&lease=10&work=6&retry=15&seed=255&net=1-2&until=19&do=heal@4"
        "&do=cut:c1/c2,c3,c4,lock,storage@3&do=hold:c1,c4,lock,storage/c2,c3@13"
        "&do=request:c1:change:value=a@2&do=request:c2:change:value=b@3"
    ),
    "streamlet/?n=4&epochs=6&epoch_ticks=4&seed=218&net=1-2&until=24&do=cut:v0,v1~v2,v3@8",
    "casper-ffg/?n=4&epoch_ticks=4&endless=1&seed=435&net=1-3&until=53&do=hold:v0~v1,v2,v3@2",
    (
        "kafka/?n=3&acks=all&min_isr=2&lag=12&session=12&h=5&retries=1&seed=394&until=13"
        "&do=crash:b3@4&do=cut:b1/b2@10&do=cut:b3/c@9&do=request:p:produce:value=a@2"
    ),
    (
        "two-phase-commit/?tries=0&presume=1&acks=0&instant=1&n=2&patience=10&seed=485&until=66"
        "&do=crash:c@54&do=cut:p1,p2~c@48&do=recover:c@55&do=request:c:begin@53"
        "&do=request:c:begin@56"
    ),
    (
        "tendermint/?endless=1&seed=750&until=17&do=drop:1~0.Prevote.2"
        "&do=hold:3~0,1,2@10&do=request:0:submit@9"
    ),
    (
        "tendermint/?endless=1&seed=563&until=8&do=crash:1@1~0.Prevote&do=crash:3@4"
        "&do=drop:3~2.Prevote"
    ),
    (
        "paxos/?proposers=3&acceptors=5&q2=5&learners=1&wait=20&backoff=8&think=0&nack=1&seed=907"
        "&until=23&do=cut:a1,a4,a5,p1,p3/a2,a3,l1,p2@22&do=request:p1:propose:value=z@17"
        "&do=request:p2:propose:value=x@5"
    ),
    (
        "pbft/?endless=1&f=1&requests=1&patience=8&seed=983&until=10&do=cut:0/1,2,3,client@4"
        "&do=cut:client~0,1,2,3@10&do=heal@5&do=hold:0,1,3,client/2@1"
    ),
    (
        "hotstuff/?n=4&patience=4&votes=next&rule=relaxed&endless=1&seed=307&net=1-2"
        "&until=84&do=drop:0~3.Vote&do=drop:2~3.Vote&do=traitor:0:person@72&do=traitor:0:random@9"
    ),
    (
        "streamlet/?n=4&epoch_ticks=4&endless=1&seed=670&net=1-2&until=36&do=crash:v3@6"
        "&do=cut:v0,v1,v2/v3@17&do=cut:v0,v1,v2/v3@8&do=cut:v0,v3/v1,v2@12&do=cut:v1~v0,v2,v3@22"
        "&do=drop:v1~v0.Propose.2&do=drop:v2~v0.Chain&do=drop:v3~v1.Propose&do=heal@14&do=heal@35"
        "&do=heal@9&do=hold:v0/v1,v2,v3@36&do=recover:v3@8&do=cut:v0,v1,v2/v3@34"
    ),
    "casper-ffg/?n=4&epoch_ticks=4&endless=1&seed=45&net=1-3&until=130&do=crash:v0@v0~v2.Vote.8",
    (
        "casper-ffg/?n=5&epochs=8&epoch_ticks=3&seed=918&until=24&do=crash:v4@21"
        "&do=cut:v0,v1,v3,v4/v2@21"
    ),
    (
        "kafka/?n=3&acks=all&min_isr=2&unclean=0&fsync=0&lag=12&session=12&h=5&retries=1&seed=228"
        "&until=19&do=crash:b3@6&do=hold:p~b1@6&do=request:p:produce:value=e@4"
    ),
    (
        "kafka/?n=2&acks=all&min_isr=2&unclean=0&fsync=1&lag=12&session=12&h=5&seed=828&until=26"
        "&do=crash:b2@b2~c.Heartbeat&do=cut:b1,b2,c/p@3&do=request:p:produce:value=a@2"
    ),
    (
        "ring-election/?n=5&algorithm=chang-roberts&order=rising&deal=1&everybody=1&skip=7"
        "&seed=577&until=112&do=crash:1@1~3.Election&do=drop:2~3.Election.3&do=heal@53"
        "&do=hold:1,4,5/2,3@36&do=hold:1/2@41&do=recover:1@53&do=request:1:elect_again@35"
        "&do=request:3:elect_again@9"
    ),
    (
        "viewstamped-replication/?n=3&clients=1&t=8&h=4&retry=12&saves_view=0&start=empty"
        "&seed=412&net=1-2&until=29&do=crash:r1@1&do=cut:c1,r0,r1/r2@20"
        "&do=drop:r0~r1.RecoveryResponse&do=drop:r0~r1.RecoveryResponse.2"
        "&do=drop:r1~r0.Recovery.2&do=recover:r1@2"
    ),
    (
        "viewstamped-replication/?n=5&clients=1&t=8&h=4&retry=12&saves_view=1&start=empty"
        "&seed=333&until=60&do=crash:r0@6&do=crash:r4@2&do=pause:r1@43-48&do=pause:r2@57-69"
        "&do=recover:r4@50&do=request:c1:submit:operation=c@26"
        "&do=request:c1:submit:operation=g@57"
    ),
    (
        "abd-register/?n=3&clients=2&many=0&fast=0&wait=10&seed=590&until=6"
        "&do=crash:s2@s2~c2.Value&do=crash:s3@s3~c1.Ack&do=request:c1:write:value=a@0"
        "&do=request:c2:read@4"
    ),
    (
        "lease/?n=2&lease=22&work=3&retry=15&seed=976&until=60&do=cut:c1,lock,storage/c2@58"
        "&do=cut:c1,lock/c2,storage@4&do=cut:c1/c2,lock,storage@34&do=drop:c1~storage.Write.3"
        "&do=drop:c2~lock.Acquire.4&do=drop:c2~lock.Acquire.8&do=fire:c1.retry.running@14"
        "&do=fire:c1.work.running@6&do=fire:c2.retry.running@13&do=fire:c2.retry.running@24"
        "&do=fire:c2.retry.running@26&do=fire:c2.retry.running@29&do=fire:c2.retry.running@33"
        "&do=fire:c2.retry.running@34&do=fire:c2.retry.running@52&do=fire:lock.expiry.running@57"
        "&do=heal@33&do=heal@46&do=pause:c2@31-32&do=pause:c2@43-48"
        "&do=request:c1:change:value=a@1&do=request:c2:change:value=b@2"
        "&do=request:c2:change:value=c@50"
    ),
    (
        "bully/?n=5&t_ok=3&t_coord=6&tell_all=0&checks=1&seed=506&net=1-3&until=6"
        "&do=crash:5@5~3.Coordinator&do=pause:1@6-11&do=request:3:elect@0"
    ),
    (
        "zab/?n=3&start=empty&sync_limit=10&ping=5&disk=2&force_sync=1&seed=778&until=42"
        "&do=crash:z3@z3~z1.Ping.3&do=cut:client,z2~z1,z3@41"
    ),
    (
        "chain-replication/?n=3&clients=1&beat=10&patience=13&rejoin=1&seed=405&until=27"
        "&do=drop:s3~c1.Reply&do=hold:c1,s1,s2,s3/m@4&do=request:c1:update:value=a@0"
    ),
    (
        "chain-replication/?n=3&clients=1&beat=10&patience=13&rejoin=1&seed=775&until=49"
        "&do=crash:m@m~s1.Chain&do=crash:s1@s1~m.Heartbeat.2&do=drop:c1~s3.Query"
        "&do=request:c1:query@21"
    ),
    (
        "chain-replication/?n=3&clients=1&beat=10&patience=13&rejoin=1&seed=775&until=49"
        "&do=crash:m@m~s1.Chain&do=crash:s1@s1~m.Heartbeat.2&do=crash:s2@21&do=drop:c1~s3.Query"
        "&do=request:c1:query@21"
    ),
    (
        "chain-replication/?n=3&clients=1&beat=10&patience=13&rejoin=1&seed=613&until=44"
        "&do=delay:s2~m.Heartbeat.5:17&do=drop:s1~s2.Forward&do=pause:c1@14-314"
        "&do=request:c1:update:value=a@0"
    ),
    "pbft/?until=60&do=hold:0,1,3,client/2@0&do=traitor:0:equivocate",
    "mysticeti/?last_round=4&endless=0&until=20&do=hold:a,d/b,c@0",
)


@pytest.mark.parametrize("link", RARE_FINDINGS, ids=lambda link: link.partition("/")[0])
def test_false_waits_that_only_a_large_sample_finds(link):
    run = protocols.Run(protocols.parse(f"{link}&live=1")).finish()
    assert list(verdicts.waits_that_end_by_themselves(run, Counter())) == []
    assert list(verdicts.stuck_runs_that_a_repair_helps(run, Counter())) == []


def situations(link):
    return [f"{word}: {text}" for _, word, text in Player(f"{link}&live=1").situations()]


def test_an_order_does_not_wait_for_a_crashed_service_whose_answer_is_in_flight():
    shown = situations("orders/?until=60&do=crash:payment@payment~order.Ok")
    assert (
        ": Payment Service is down, but its message is still on its way to Order Service." in shown
    )
    assert not any(one.startswith("Waiting") for one in shown)
    assert "confirmed" in shown[-1]


def test_the_broker_does_not_miss_an_ack_that_is_in_flight():
    shown = situations("event-driven/?story=user&until=60&do=crash:notifier@notifier~broker.Ack")
    assert not any("no Ack" in one or one.startswith("Waiting") for one in shown)


def test_a_service_that_is_down_does_not_publish():
    shown = situations("event-driven/?story=user&until=60&do=crash:users@users~broker.Publish")
    assert "publishes" not in shown[-1]


def test_sentinel_calls_no_write_gone_while_a_crashed_server_has_it():
    faults = "crash:r2@2 crash:r1@10 crash:r3@10 recover:r2@12 crash:r2@40 recover:r3@45"
    link = "sentinel/?n=3&seed=1&until=140&do=request:c1:write:value=a@1"
    shown = situations("&do=".join([link, *faults.split()]))
    assert any(
        one.startswith("Inconsistent: Redis 2, the master, lacks confirmed") for one in shown
    )
    assert not any("gone" in one or "lost" in one.lower() for one in shown)
    assert "Redis 3 is master and has write a" in shown[-1]
