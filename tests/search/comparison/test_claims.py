"""The run behind each cell on faults, nodes and timing, and behind each catch, shows its claim."""

from typing import NamedTuple

import pytest

import protocols
from protocols.search.comparison.claims import LATE_TICKS, claim
from protocols.search.comparison.costs import FAULT_COUNTS, measure, steps
from protocols.search.comparison.rows import rows
from tests.support.protocol_facts import facts_of, where_to_say


class Seen(NamedTuple):
    events: list
    report: dict
    commits: list
    """the steps in which an honest node commits"""

    def violated(self, kind="safety"):
        found = self.report["properties"]
        return [one["name"] for one in found if (one["type"], one["status"]) == (kind, "violated")]

    def faulty(self):
        return {one.node for one in self.events if one.kind in ("node-crashed", "node-turned")}

    def status(self, name):
        return next(one["status"] for one in self.report["properties"] if one["name"] == name)

    def sent(self, kind):
        return [one for one in self.events if one.kind == "message-sent" and one.body.kind == kind]


def seen(name, query):
    run = protocols.Run(protocols.parse(f"{name}/?{query}")).finish()
    report = run.report()
    assert not report["ineffective"]
    commits = [run.events[number] for number in steps(run.events, rows()[name].command.commits)]
    honest = [one for one in commits if not report["nodes"][one.node]["faulty"]]
    return Seen(run.events, report, honest)


def usual(column):
    names = [name for name, row in rows().items() if column not in row.claims]
    return pytest.mark.parametrize(("name", "f"), [(n, f) for n in names for f in FAULT_COUNTS])


@usual("faults")
def test_f_faulty_nodes_do_no_harm(name, f):
    cell = claim(name, f, "faults")
    run = seen(name, cell.query)
    assert len(run.faulty()) == f and run.commits and not run.violated()
    assert run.report["budget"]["inside"]
    assert ("traitor" in run.report["budget"]["tolerated"]) == (cell.value == "Traitors")
    if cell.value == "Traitors":
        sent = [one for one in run.events if one.kind == "message-sent"]
        proposals = [one for one in sent if one.body.kind == rows()[name].command.proposal]
        first = [
            one
            for one in proposals
            if (one.at, one.sender) == (proposals[0].at, proposals[0].sender)
        ]
        assert len({one.body for one in first}) > 1


@usual("nodes")
def test_one_more_faulty_node_stops_all_commits(name, f):
    cell = claim(name, f, "nodes")
    run = seen(name, cell.query)
    assert len(run.faulty()) == f + 1 and not run.commits
    assert run.report["budget"]["tolerated"]["nodes"] == f
    assert cell.value == str(len(measure(name, f, "command").nodes))


@usual("safety")
def test_a_late_leader_breaks_nothing(name, f):
    run, command = seen(name, claim(name, f, "safety").query), measure(name, f, "command")
    start, leader = command.first_tick, command.events[command.first_event].sender
    late = [one for one in run.events if start < one.at < start + LATE_TICKS]
    assert any(one.kind == "timer-fired" and one.node != leader for one in late)
    arrived = [one for one in late if one.kind == "message-delivered" and one.sender == leader]
    assert not [one for one in arrived if one.receiver in command.nodes]
    assert len({one.node for one in run.commits if one.at > start}) > 1 and not run.violated()


@usual("progress")
def test_commits_wait_until_messages_arrive_in_time(name, f):
    run = seen(name, claim(name, f, "progress").query)
    start = measure(name, f, "command").first_tick
    assert min(one.at for one in run.commits if one.at >= start) >= start + LATE_TICKS


@pytest.mark.parametrize("name", rows())
def test_the_table_and_the_card_agree_on_timing(name):
    values = [claim(name, 1, column).value for column in ("safety", "progress")]
    assert values == {
        "partial-synchrony": ["No assumption", "Eventually bounded delays"],
        "synchronous": ["Bounded delays", "Bounded delays"],
    }[protocols.describe(name)["timing"]]  # fmt: skip


@pytest.mark.parametrize("f", FAULT_COUNTS)
def test_chained_hotstuff_stalls_with_f_crashes(f):
    run = seen("hotstuff", claim("hotstuff", f, "progress").query)
    assert (len(run.report["nodes"]), len(run.faulty())) == (3 * f + 1, f) and not run.commits


def test_nakamoto_needs_an_honest_majority_and_short_delays():
    def run(column, without=""):
        return seen("nakamoto", claim("nakamoto", 1, column).query.replace(without, ""))

    def discarded(one):
        return sum(node["state"]["gave_up"] for node in one.report["nodes"].values())

    assert not run("faults").violated() and run("faults").report["nodes"]["x"]["state"]["over"]
    assert run("nodes").violated() == ["paid"]
    assert run("safety").violated() == ["paid"] and not run("safety", "&net=60").violated()
    assert discarded(run("progress")) > 3 * discarded(run("progress", "net=90&"))


@pytest.mark.parametrize("f", FAULT_COUNTS)
@pytest.mark.parametrize("name", [name for name, row in rows().items() if row.missed_turn])
def test_a_missed_turn_needs_no_other_kind_of_message(name, f):
    run = seen(name, rows()[name].missed_turn(f))
    assert len(run.faulty()) == 1 and run.commits and measure(name, f, "leader") is None
    assert set(run.report["counts"]["by_kind"]) == set(measure(name, f, "command").kinds)


@pytest.mark.parametrize("f", FAULT_COUNTS)
def test_casper_convicts_traitors_and_counts_stake(f):
    run = seen("casper-ffg", claim("casper-ffg", f, "faults").query)
    assert len(run.faulty()) == f and run.commits and not run.violated()
    assert run.report["budget"]["inside"] and run.status("slashable") == "witnessed"
    run = seen("casper-ffg", claim("casper-ffg", f, "nodes").query)
    assert (len(run.report["nodes"]), len(run.faulty())) == (3 * f + 1, 1) and not run.commits


def test_each_further_round_of_mysticeti_orders_n_blocks():
    run = seen("mysticeti", "n=4&last_round=5&round_ticks=1")
    ordered = {one.at: len(dict(one.state)["output"]) for one in run.commits}
    assert ordered == {3: 1, 4: 5, 5: 9}


@pytest.mark.parametrize("name", rows())
def test_the_catch_has_its_run(name):
    shows_catch = facts_of(name).shows_catch
    assert shows_catch, f"A row needs {where_to_say(name, 'shows_catch')}."
    assert shows_catch(seen(name, rows()[name].catch.query))
