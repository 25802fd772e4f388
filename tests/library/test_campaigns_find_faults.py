"""The campaigns and the widened search notice if one safeguard is taken out of a protocol."""

from collections import Counter
from itertools import islice

import pytest

import protocols
from benchmarks.support.line_changes import Change, applied
from protocols.kernel.execution import state_machine
from tests.support import campaigns

pytestmark = pytest.mark.slow

RUNS_MAX = 1_500
KEEPS_LEADING = Change(
    "protocols.library.multi_paxos.rules:Replica.on_commit",
    "if self.phase == LEADING and commit.value != expected:",
    "if False:",
)
YIELDS_TO_ITS_OWN_BALLOT = Change(
    "protocols.library.multi_paxos.rules:Replica.on_nack",
    "if self.phase == IDLE or nack.promised <= self.ballot:",
    "if self.phase == IDLE or nack.ballot != self.ballot:",
)
IGNORES_A_REPLICA_AHEAD = Change(
    "protocols.library.hotstuff.pacemaker:EndlessReplica.on_status",
    "if status.executed > len(self.executed) and self.is_busy():",
    "if False:",
)
REUSES_A_TIMESTAMP = Change(
    "protocols.library.abd_register.rules:Client.write_with_next_number",
    "self.counter = number = max(self.stamp[0], self.counter) + 1",
    "number = self.stamp[0] + 1",
)


@pytest.fixture(autouse=True)
def no_shared_steps(monkeypatch):
    monkeypatch.setattr(state_machine, "_machines", {})


@pytest.mark.soak
@pytest.mark.parametrize(
    ("slug", "change", "campaign", "seed", "kinds"),
    [
        ("multi-paxos", KEEPS_LEADING, campaigns.partition_stories, 1, {"safety", "invariant"}),
        ("multi-paxos", YIELDS_TO_ITS_OWN_BALLOT, campaigns.changed_presets, 1, {"stall"}),
        ("hotstuff", IGNORES_A_REPLICA_AHEAD, campaigns.short_partitions, 3, {"stall"}),
        ("abd-register", REUSES_A_TIMESTAMP, campaigns.random_runs, 1, {"safety", "invariant"}),
    ],
)
def test_a_campaign_finds_it(slug, change, campaign, seed, kinds):
    with applied(change):
        _, found = next(campaigns.findings(islice(campaign(slug, seed), RUNS_MAX), Counter()))
    assert found.kind in kinds


@pytest.mark.soak
def test_the_widened_search_finds_an_old_leader_that_misleads_its_follower():
    start = protocols.parse("multi-paxos/?n=5&t=8")
    with applied(KEEPS_LEADING):
        for step in protocols.find(start, widen=True, seed=2, properties=("agreement",)):
            assert step.walks < RUNS_MAX
        report = protocols.Run(protocols.parse(step.found.scenario.text)).finish().report()
    assert report["budget"]["inside"] and report["result"]["broken"]
