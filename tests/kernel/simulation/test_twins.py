"""A traitor that runs as two copies: what each copy inherits, and to whom it talks."""

import re
from contextlib import suppress

import pytest

from protocols import Run, errors
from protocols.frontends.stage.rolling_run import RollingRun
from protocols.pictures.content.story import account_after
from protocols.run import count_after_tick
from protocols.story.facts.clocks import clocks, happened_before
from protocols.teaching.classroom.quiz import questions
from protocols.teaching.game.playing import begin
from tests.support.kernel.audit import audit
from tests.support.kernel.toys import SHELF, parse, run
from tests.support.random_scenarios import Occurring, edited, makers, random_scenario
from tests.support.seeds import seeded

RAFT = "raft/?n=3&live=1&until=12&do=fire:s1.election@1&do="
TWO_LEADERS = f"{RAFT}twin:s2:s1/s3@0&do=fire:s3.election@1"


def channels(found, since=0):
    sends = (one for one in found.events if one.kind == "message-sent" and one.at >= since)
    return {" ".join(sorted((one.sender, one.receiver))) for one in sends}


def with_twins(slug, number):
    rng = seeded(f"{slug} {number}")
    scenario = random_scenario(slug, rng)
    here = Occurring(scenario, Run(scenario).finish(), rng)
    for node in rng.choices(here.nodes, k=3):
        with suppress(errors.NotEnabled):  # two for one node and tick
            scenario = scenario.add(f"twin:{node}:{here.sides_of(node)}@{here.tick(0.5)}")
    here = Occurring(scenario, Run(scenario).finish(), rng)
    return edited(scenario, here, makers(type(scenario.protocol)), 3)


def test_each_copy_votes_once_and_two_honest_servers_lead():
    found = run(TWO_LEADERS)
    assert channels(found) == {"s1 s2", "s2_b s3", "s1 s3"}
    report = found.report()
    assert [report["nodes"][one]["state"]["voted_for"] for one in ("s2", "s2_b")] == ["s1", "s3"]
    assert report["result"]["broken"] and report["budget"]["used"]["traitor"] == 1
    assert not any(one.honest or one.by for one in found.events), "no lie and no drop"
    assert "s2_b" not in str(report["nodes"]["s3"]), "handlers see one identity"
    shown = found.situation_at(count_after_tick(found, 3) - 1)
    assert shown["text"].endswith("leader of term 1. Traitor S2 voted for both.")
    assert "tolerates no traitors" in account_after(found, len(found.events)).lines[0].detail
    assert shown["way_out"]["remove"] == ["twin:s2:s1/s3@0"]


@pytest.mark.parametrize("name", ["byzantine-generals", "signed-generals", "reliable-broadcast"])
def test_the_copies_of_a_sender_propose_different_values(name):
    sends = [one for one in run(f"{name}/?n=4&do=twin:0:1/2@0").events if one.body and one.at == 0]
    values = {one.receiver: one.body.value for one in sends}
    assert values["1"] == values["3"] != values["2"]


def test_a_node_in_neither_list_talks_to_the_first_copy():
    assert run(f"{RAFT}twin:s2:/s3@0").digest() == run(f"{RAFT}twin:s2:s1/s3@0").digest()


def test_a_later_twin_changes_the_sides_and_copies_nothing():
    found = run(f"{RAFT}twin:s2:s1/s3@0&do=twin:s2:s3/s1@5&do=twin:s2:/s1@7")
    assert channels(found, since=5) & {"s1 s2", "s1 s2_b"} == {"s1 s2_b"}
    assert [one.node for one in found.events if one.kind == "node-started"].count("s2_b") == 1
    assert [one["text"] for one in found.report()["ineffective"]] == ["twin:s2:/s1@7"]
    row = account_after(found, len(found.events)).lines[0]
    assert row.text.startswith("S2 is a traitor since tick 0: it runs as two copies")
    assert row.detail.startswith("Since tick 5, S2 talks to S3, and S2′ to S1.")


@pytest.mark.parametrize(
    ("sides", "pairs"), [("2/3", {"0 1", "0_b 1_b"}), ("3/2", {"0 1_b", "0_b 1"})]
)
def test_copies_on_the_same_side_talk_to_each_other(sides, pairs):
    found = run(f"tendermint/?n=4&until=9&do=twin:0:2/3@0&do=twin:1:{sides}@0")
    assert {one for one in channels(found) if not {"2", "3"} & {*one}} == pairs


def test_a_copy_inherits_timers_and_the_causal_past():
    events = run(f"{RAFT}twin:s2:s1/s3@3").events
    timers = [one for one in events if one.kind == "timer-set" and one.at <= 3]
    dues = {one.node: dict(one.more)["due"] for one in timers}
    assert dues["s2_b"] == dues["s2"]
    by_name = dict(zip((one.name for one in events), clocks(events), strict=True))
    assert happened_before(by_name["fired s1.election"], by_name["started s2_b"])


def test_a_crash_and_a_partition_hit_both_copies_and_count_once():
    report = run(f"{TWO_LEADERS}&do=crash:s2@1").report()
    assert [node for node, one in report["nodes"].items() if not one["up"]] == ["s2", "s2_b"]
    assert report["budget"]["used"]["crash"] == 1
    events = run(f"{TWO_LEADERS}&do=cut:s1,s3/s2@0").events
    assert {"s2", "s2_b"} <= {one.node for one in events if one.by == "partition"}


def test_a_state_view_has_a_row_for_each_copy_and_marks_a_twins_vote():
    found = run(TWO_LEADERS)
    views = found.views_at(count_after_tick(found, 3) - 1).values()
    assert ["S1", "S2", "S2′", "S3"] in [[row.title for row in v.rows.values()] for v in views]
    cells = [cell for view in views for row in view.rows.values() for cell in row.cells.values()]
    assert [cell.text for cell in cells if cell.of_twin] == ["S2", "S2"]


@pytest.mark.parametrize(
    ("text", "rows", "columns"),
    [
        ("crdt/?do=twin:b:a/c@0", {"b_b"}, set()),
        ("byzantine-generals/?n=4&m=1&do=twin:2:0,3/1@0", set(), {"2_b"}),
    ],
)
def test_a_table_of_nodes_by_nodes_doubles_only_what_has_the_twins_state(text, rows, columns):
    view = next(iter(run(text).views_at(-1).values()))
    assert {key for key in view.rows if "_b" in key} == rows
    assert {key for row in view.rows.values() for key in row.cells if "_b" in key} == columns


def test_the_search_is_offered_only_for_a_twin_that_is_not_tolerated_and_has_done_no_harm():
    texts = (f"{RAFT}twin:s2:s1/s3@9", TWO_LEADERS, "pbft/?do=twin:3:0,1/2@0")
    accounts = (account_after(one, len(one.events)) for one in map(run, texts))
    assert [any(line.find_harm for line in one.lines) for one in accounts] == [True, False, False]


def test_a_class_is_told_the_sides_and_a_game_has_no_twin():
    found = run("byzantine-generals/?n=4&m=1&do=twin:3:0,1/2@0")
    asked = questions(found, count_after_tick(found, 0))
    assert "and Lieutenant 3′ to Lieutenant 2." in asked[0].text
    assert not begin(found.scenario, ["1"], []).scenario.do


@pytest.mark.parametrize(
    ("text", "said"),
    [
        (f"{RAFT}twin:s2:s1@0", "It is written twin:NODE:A,B/C,D@TICK"),
        (f"{RAFT}twin:s2:s1/s1@0", "names a node twice"),
        (f"{RAFT}twin:s2:s1/s2@0", "names a node twice"),
        (f"{RAFT}twin:s2:s1/s9@0", "there is no node “s9”"),
        (f"{RAFT}twin:s2:s1/s3@0&do=twin:s2:s3/s1@0", "contradict each other"),
        (f"{RAFT}crash:s2_b@3", "Write s2, which stands for both copies"),
        (f"{RAFT}drop:s2~s2_b.RequestVote", "sends nothing to itself"),
        (f"{RAFT}traitor:s2:flip", "Allowed: other_command, higher_term."),
        ("diagram/?do=twin:a:b/c@0", "a drawn diagram has no traitors"),
    ],
)
def test_a_wrong_twin_is_refused_with_the_reason(text, said):
    with pytest.raises(errors.Refused, match=re.escape(said)):
        parse(text)


@pytest.mark.soak
@pytest.mark.parametrize("toy", SHELF)
def test_the_events_add_up_and_keep_to_the_sides(toy):
    for number in range(30):
        audit(Run(with_twins(toy, number)).finish())


@pytest.mark.soak
@pytest.mark.parametrize("toy", SHELF)
@pytest.mark.parametrize("runs", [4, pytest.param(100, marks=pytest.mark.long_soak)])
def test_a_branch_equals_a_fresh_run(toy, runs, monkeypatch):
    monkeypatch.setattr("protocols.run.SNAPSHOT_EVERY", 1)
    monkeypatch.setattr("protocols.frontends.stage.rolling_run.RECENT_SPACING", 1)
    for number in range(runs):
        whole = with_twins(toy, number)
        fresh = Run(whole).finish()
        before = (Run, RollingRun)[number % 2](whole.remove(str(seeded(number).choice(whole.do))))
        before.finish().beside(-1)
        branched = before.branch(whole)[0].finish()
        assert branched.events == fresh.events, whole.text
        seqs = range(len(fresh.events))
        assert [*map(branched.beside, seqs)] == [*map(fresh.beside, seqs)], whole.text
