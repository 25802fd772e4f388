"""What Stuck names never goes on without an intervention, and no pause hides the word."""

from collections import Counter
from itertools import islice

import pytest

import protocols
from protocols import Run
from tests.support.library import stuck
from tests.support.seeds import has_reached
from tests.support.variants import each_protocol

CHECK_RUNS = 8
"""of each protocol in the full check"""
SOAK_RUNS = 40


def checked(slug: str, first: int, count: int) -> Counter:
    counts = Counter()
    for run in islice(stuck.random_runs(slug, first), count):
        for report in stuck.false_claims(run, counts):
            pytest.fail(f"{report}\nIf `view.is_random`, say only what has happened so far.")
    return counts


@pytest.mark.slow
def test_what_stuck_names_never_goes_on():
    """The counts are of runs, of those that said Stuck, and of the claims that had a check."""
    counts = sum((checked(slug, 0, CHECK_RUNS) for slug in protocols.catalogue()), Counter())
    print(dict(counts))
    assert has_reached(min(counts["stuck"], counts["judged"], counts["paused"]) >= 40), counts


@pytest.mark.soak
@each_protocol
def test_what_stuck_names_never_goes_on_in_further_runs(slug, scale):
    print(dict(checked(slug, CHECK_RUNS, SOAK_RUNS * scale)))


FINDINGS = (
    "streamlet/?epoch_ticks=4&endless=1&seed=8&net=1-4&until=20",
    "choreography/?redelivery=0&until=7&do=drop:broker~inventory.PaymentProcessed",
    (
        "tendermint/?endless=1&too_few=1&seed=142&net=1-5&until=93&do=request:1:submit@34"
        "&do=request:2:submit@9&do=traitor:0:random@9&do=traitor:1:random@34"
    ),
    (
        "hotstuff/?n=6&patience=4&votes=next&rule=relaxed&endless=1&seed=948&net=1-5&until=42"
        "&do=crash:0@0~1.Proposal&do=recover:0@42&do=request:4:submit:command=w@21"
        "&do=traitor:0:person@30&do=traitor:3:silent@24"
    ),
    (
        "hotstuff/?n=6&patience=4&votes=next&rule=relaxed&endless=1&seed=9&net=2&until=60"
        "&do=drop:1~5.Proposal&do=request:0:submit:command=w@21&do=request:4:submit:command=z@50"
        "&do=traitor:0:starts_anew@55&do=traitor:5:split@33&do=twin:3:4,5/0,1,2@56"
    ),
    "chain-replication/?n=3&beat=6&seed=654&loss=0.15&until=2&do=request:c1:update:value=a@0",
    (
        "token-ring/?n=5&ack=1&t_ack=3&remember=1&seqs=1&seed=180&net=3&loss=0.4&until=3"
        "&do=request:1:want@0&do=request:3:want@0"
    ),
    (
        "bully/?n=5&t_ok=3&t_coord=6&tell_all=0&newcomers=2&seed=569&net=2&until=23"
        "&do=request:4:elect@21&do=twin:5:2,3,4/1@21"
    ),
    (
        "chain-replication/?n=2&rejoin=1&mutation=hands-on-once&until=8"
        "&do=request:c1:update:value=a@4&do=traitor:s2:invented_answer@1"
    ),
    (
        "bully/?n=5&t_ok=3&t_coord=6&tell_all=0&checks=1&newcomers=2&seed=98&net=3&until=50"
        "&do=crash:4@47&do=traitor:5:claims_leadership@46"
    ),
    (
        "streamlet/?n=4&epoch_ticks=4&endless=1&seed=736&until=61&do=pause:v0@2-22"
        "&do=pause:v3@3-23&do=traitor:v3:silent@4&do=twin:v0:v1/v2,v3@29"
    ),
    (
        "maekawa/?k=3&cs=3&seed=24&net=2-5&loss=0.05&until=49&do=drop:3~6.Release"
        "&do=request:1:want@0&do=request:2:want@1&do=request:3:want@21&do=request:3:want@49"
        "&do=traitor:2:double_grant@22&do=traitor:6:double_grant@48"
    ),
    (
        "casper-ffg/?n=4&epoch_ticks=3&endless=1&seed=986&net=2-6&until=50"
        "&do=delay:v2~v0.Vote.2:5&do=heal@5&do=hold:v0,v2,v3/v1@2"
    ),
    (
        "bully/?n=3&t_ok=3&t_coord=5&tell_all=1&checks=1&skips=1&newcomers=2&seed=934&loss=0.05"
        "&until=67&do=request:2:elect@21&do=traitor:3:claims_leadership@26"
    ),
    (
        "chandy-lamport/?n=3&channels=all&persist=1&seed=69&net=2-6&until=10&do=drop:1~0.Marker"
        "&do=pause:2@7-12&do=request:0:next_snapshot@1&do=request:1:pay:to=0,amount=10@1"
    ),
)


@pytest.mark.slow
@pytest.mark.parametrize("link", FINDINGS, ids=lambda link: link.partition("/")[0])
def test_false_claims_that_only_a_large_sample_finds(link):
    run = Run(protocols.parse(f"{link}&live=1")).finish()
    assert list(stuck.false_claims(run, Counter())) == []
