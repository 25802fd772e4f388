"""The measured costs equal formulas that are derived by hand from docs/using-the-page.md."""

import pytest

import protocols
from protocols.comparison.costs import FAULT_COUNTS, measure
from protocols.comparison.rows import rows

CRASH_TOLERANT = ("raft", "multi-paxos", "viewstamped-replication", "zab")

COMMAND = {  # message delays, and messages for n nodes
    # The leader sends to n − 1 followers and each answers. The first answers commit.
    **dict.fromkeys(CRASH_TOLERANT, (2, lambda n: 2 * (n - 1))),
    # n − 1 PrePrepares; n − 1 backups send a Prepare to n − 1 others; n replicas send a Commit to
    # n − 1 others: (n − 1)(1 + n − 1 + n).
    "pbft": (3, lambda n: 2 * n * (n - 1)),
    # n − 1 Proposals; all n validators send a Prevote and a Precommit to n − 1 others.
    "tendermint": (3, lambda n: (n - 1) * (2 * n + 1)),
    # Three views must be certified. Each has n − 1 Proposals and n − 1 Votes, because the next
    # leader does not send its own vote, and takes a round trip.
    "hotstuff": (6, lambda n: 3 * 2 * (n - 1)),
    # In each of two epochs, the leader's proposal and n − 1 Votes go to n − 1 others.
    "streamlet": (4, lambda n: 2 * n * (n - 1)),
    # In each of two epochs, a Block and n Votes go to n − 1 others. The second begins at tick 3.
    "casper-ffg": (5, lambda n: 2 * (n + 1) * (n - 1)),
    # In each of three rounds, n Blocks go to n − 1 others.
    "mysticeti": (3, lambda n: 3 * n * (n - 1)),
}
LEADER = {  # messages for n nodes, of which n − 1 work
    # The candidate asks n − 1 others, and n − 2 answer. Its announcement is a heartbeat.
    "raft": lambda n: (n - 1) + (n - 2),
    "multi-paxos": lambda n: (n - 1) + (n - 2),
    # n − 1 backups send StartViewChange to n − 1 others, n − 2 send DoViewChange to the new
    # primary, which sends n − 1 StartViews: (n − 1)² + 2n − 3.
    "viewstamped-replication": lambda n: n * n - 2,
    # n − 1 backups send ViewChange to n − 1 others, and the new primary n − 1 NewViews.
    "pbft": lambda n: n * (n - 1),
    # n − 1 validators send a Prevote and a Precommit for nil to n − 1 others.
    "tendermint": lambda n: 2 * (n - 1) ** 2,
    # Each working replica but the next leader sends it a NewView.
    "hotstuff": lambda n: n - 2,
}


def nodes_needed(name, f):
    return 2 * f + 1 if name in CRASH_TOLERANT else 3 * f + 1


def test_every_row_but_nakamoto_has_its_formulas():
    assert set(COMMAND) == set(rows()) - {"nakamoto"}
    assert {*LEADER, "zab"} == {name for name, row in rows().items() if row.leader}


@pytest.mark.parametrize("f", FAULT_COUNTS)
@pytest.mark.parametrize("name", COMMAND)
def test_one_command(name, f):
    cost, n = measure(name, f, "command"), nodes_needed(name, f)
    delays, messages = COMMAND[name]
    assert (len(cost.nodes), cost.delays, cost.messages) == (n, delays, messages(n))


@pytest.mark.parametrize("f", FAULT_COUNTS)
@pytest.mark.parametrize("name", LEADER)
def test_replacing_a_leader(name, f):
    cost = measure(name, f, "leader")
    assert cost.messages == LEADER[name](nodes_needed(name, f))
    assert cost.crashed in cost.nodes and cost.reached[0][1] != cost.crashed


@pytest.mark.parametrize("f", FAULT_COUNTS)
def test_replacing_the_leader_of_zab(f):
    # Each of n − 1 servers sends its Vote to n − 1 others, and again whenever it hears of a better
    # candidate than any before. The logs are equal, so the higher id is better; how often that
    # happens depends on the order of arrival. The winner then exchanges CEpoch, NewEpoch, AckEpoch,
    # NewLeader, AckLeader and CommitLeader with n − 2 followers.
    cost, n = measure("zab", f, "leader"), 2 * f + 1
    best, changes = {node: node for node in cost.nodes}, 0
    for one in cost.events:
        is_first_vote = one.kind == "message-delivered" and one.message.endswith(".Vote")
        if is_first_vote and one.sender > best[one.receiver]:
            best[one.receiver], changes = one.sender, changes + 1
    assert n - 2 <= changes <= (n - 1) * (n - 2) // 2
    assert cost.messages == (n - 1) * (n - 1 + changes) + 6 * (n - 2)


def test_nakamoto_counts_blocks_between_miners_until_the_sixth_confirmation():
    cost = measure("nakamoto", 1, "command")
    assert cost.nodes == ("a", "b", "c") and cost.reached == ((cost.last_tick, "shop"),)
    assert dict(cost.events[cost.last_event].state)["confirmations"] == 6
    assert measure("nakamoto", 1, "leader") is None


@pytest.mark.parametrize("f", FAULT_COUNTS)
def test_what_the_cells_say_about_other_counts(f):
    n = 3 * f + 1
    whole = protocols.Run(measure("pbft", f, "command").scenario).finish().report()["counts"]
    assert whole["sent"] == measure("pbft", f, "command").messages + 1 + n  # Request and Replies
    assert measure("hotstuff", f, "command").messages / 3 == 2 * (n - 1)  # one view


def test_a_protocol_that_an_own_one_replaces_has_no_row():
    protocols.use_source("library/tendermint.py", {})
    try:
        assert "tendermint" not in rows() and "pbft" in rows()
        with pytest.raises(KeyError):
            measure("tendermint", 1, "command")
    finally:
        protocols.forget_source()
    assert "tendermint" in rows()
