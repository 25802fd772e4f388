"""What becomes of both protocols under the accidents that they share."""

import pytest

import protocols

OM, SM, RAFT, PAXOS = "byzantine-generals", "signed-generals", "raft", "paxos"
LATE = [["2.0.0", "0", "accepted"], ["1.0.1", "1", "rejected"]]
OUTCOMES = {
    # (accident, protocol): what is left in the states, field by field
    ("liar", OM): {"1.decision": "retreat"},
    ("liar", SM): {"1.decision": "attack"},
    ("two-faced", OM): {"1.decision": "retreat", "2.decision": "retreat"},
    ("two-faced", SM): {"1.decision": "retreat", "1.proved_traitor": "0"},
    ("silent", OM): {"1.decision": "retreat"},
    ("silent", SM): {"1.decision": "attack"},
    ("half-lie", OM): {"1.decision": "retreat"},
    ("half-lie", SM): {"1.decision": "attack"},
    ("leader-dies", RAFT): {"s2.role": "leader", "s3.log": ["1a"]},
    ("leader-dies", PAXOS): {"p2.wish": "y", "p2.decision": "x"},
    ("minority", RAFT): {"s1.log": ["2b"], "s1.role": "follower"},
    ("minority", PAXOS): {"p1.wish": "x", "p1.decision": "y"},
    ("rivals", RAFT): {"s3.role": "leader", "s3.term": 3},
    ("rivals", PAXOS): {"p1.decision": "y", "p2.decision": "y", "p1.ballot": 3},
    ("sleeper", "token-ring"): {"resource.ledger": LATE},
    ("sleeper", "lease"): {"storage.writes": [[2, "b"], [3, "a"]]},
    ("holder-dies", "token-ring"): {"0.entries": ["2.0.0"]},
    ("holder-dies", "lease"): {"storage.writes": [[2, "b"]]},
    ("first-dies", "primary-backup"): {"c1.result": "a@c1.1", "c1.server": "b"},
    ("first-dies", "chain-replication"): {"m.chain": ["s2", "s3"], "s3.history": ["a@c1.1"]},
    ("last-dies", "primary-backup"): {"c1.result": "a@c1.1", "c1.server": "p"},
    ("last-dies", "chain-replication"): {"m.chain": ["s1", "s2"], "s2.history": ["a@c1.1"]},
    ("late-copy", "quorum-store"): {"c.result": "v0"},
    ("late-copy", "abd-register"): {"c1.result": "a"},
}


@pytest.mark.parametrize(("name", "slug"), OUTCOMES)
def test_an_accident_comes_to_what_one_is_told_to_watch(name, slug):
    one = next(one for one in protocols.get(slug).accidents if one.name == name)
    query = "&".join([*filter(None, [one.given]), *(f"do={each}" for each in one.do)])
    run = protocols.Run(protocols.parse(f"{slug}/?{query}")).finish()
    nodes, expected = run.report()["nodes"], OUTCOMES[name, slug]
    found = {at: nodes[at.split(".")[0]]["state"][at.split(".")[1]] for at in expected}
    assert found == expected
