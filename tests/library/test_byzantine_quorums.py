"""Whom the diagram says that a node has counted, in runs with traitors, bugs and waits."""

import pytest

import protocols


def preset(slug: str, name: str) -> protocols.Run:
    return protocols.Run(protocols.preset(slug, name)).finish()


def deciding_labels(run: protocols.Run, node: str) -> list[str]:
    """Lists the quorums of the node's steps, in the order of time."""
    labels = []
    for number, event in enumerate(run.events):
        if event.node == node and (quorum := run.beside(number).get("quorum")):
            labels.append(quorum["text"])
    return labels


def last_waiting_label(run: protocols.Run, node: str) -> str:
    waits = {}
    for number, event in enumerate(run.events):
        if event.node == node:
            waits = run.beside(number).get("waits", waits)
    return waits["quorum"]["text"]


def test_the_small_quorums_of_pbft_share_no_replica() -> None:
    run = preset("pbft", "small-quorum")
    assert deciding_labels(run, "1") == [
        "Prepares needed: only 1, from Replica 1",
        "has 2 Commits: Replica 0, 1",
    ]
    assert deciding_labels(run, "2")[-1] == "has 2 Commits: Replica 2, 3"
    assert deciding_labels(run, "client") == ["has 2 equal replies: Replica 0, 1"]


def test_a_new_primary_of_pbft_shows_the_requests_that_it_has_discarded() -> None:
    assert deciding_labels(preset("pbft", "dead-primary"), "1") == [
        "has 3 ViewChanges: Replica 1, 2, 3",
        "has 2 Prepares: Replica 2, 3",
        "has 3 Commits: Replica 1, 2, 3",
    ]


def test_replicas_of_pbft_that_wait_show_whom_they_have() -> None:
    run = preset("pbft", "two-silent")
    assert last_waiting_label(run, "0") == "has 1 of 2 matching Prepares: Replica 1"
    assert last_waiting_label(run, "1") == "has 1 of 3 ViewChanges: Replica 1"
    assert deciding_labels(run, "1") == [], "a timeout counts nobody"


def test_both_nodes_in_maekawas_critical_section_have_counted_the_liar() -> None:
    link = "maekawa/?k=3&do=traitor:3:double_grant&do=request:0:want@1&do=request:2:want@2"
    run = protocols.Run(protocols.parse(link)).finish()
    assert deciding_labels(run, "0") == ["has 3 locks: Node 0, 1, 3"]
    assert deciding_labels(run, "2") == ["has 3 locks: Node 2, 3, 5"]


def test_a_validator_that_is_counted_twice_is_listed_twice() -> None:
    assert deciding_labels(preset("tendermint", "counts-copies"), "2") == [
        "has 3 prevotes: Validator 0, 0, 2",
        "has 3 precommits: Validator 0, 0, 2",
    ]


def test_a_node_of_ben_or_shows_the_proposals_that_its_decision_has_discarded() -> None:
    assert deciding_labels(preset("ben-or", "half-of-heard"), "2") == [
        "has 2 equal reports: Node 2, 3",
        "has 2 equal proposals: Node 2, 3",
    ]


@pytest.mark.parametrize(
    ("slug", "name", "node"),
    [("casper-ffg", "unequal-stakes", "v0"), ("reliable-broadcast", "best-effort", "1")],
)
def test_a_step_that_counts_no_nodes_has_no_quorum(slug: str, name: str, node: str) -> None:
    assert deciding_labels(preset(slug, name), node) == []
