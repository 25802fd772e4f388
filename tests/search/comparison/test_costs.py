"""The measured costs equal formulas that are derived by hand from docs/using-the-page.md."""

import pytest

import protocols
from protocols.search.comparison.costs import FAULT_COUNTS, measure
from protocols.search.comparison.rows import rows
from tests.support.protocol_facts import facts_of, where_to_say

COMMAND = [name for name in rows() if facts_of(name).command_cost]
LEADER = [name for name in rows() if facts_of(name).leader_messages]


def nodes_needed(name, f):
    tolerates_traitors = protocols.Fault.TRAITOR in protocols.get(name).faults
    return 3 * f + 1 if tolerates_traitors else 2 * f + 1


def test_every_row_but_nakamoto_has_its_formulas():
    for name, row in rows().items():
        excepted = facts_of(name).without_formula
        assert (name in COMMAND) != ("command" in excepted), (
            f"A row needs either `without_formula` or {where_to_say(name, 'command_cost')}."
        )
        assert (name in LEADER) + ("leader" in excepted) == bool(row.leader), (
            "A row with a leader change, and no other, needs either `without_formula` or "
            + where_to_say(name, "leader_messages")
        )


@pytest.mark.parametrize("f", FAULT_COUNTS)
@pytest.mark.parametrize("name", COMMAND)
def test_one_command(name, f):
    cost, n = measure(name, f, "command"), nodes_needed(name, f)
    delays, messages = facts_of(name).command_cost
    assert (len(cost.nodes), cost.delays, cost.messages) == (n, delays, messages(n))


@pytest.mark.parametrize("f", FAULT_COUNTS)
@pytest.mark.parametrize("name", LEADER)
def test_replacing_a_leader(name, f):
    cost = measure(name, f, "leader")
    assert cost.messages == facts_of(name).leader_messages(nodes_needed(name, f))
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
