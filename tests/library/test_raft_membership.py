"""Membership changes and snapshots, compared with chapters 4 and 5 of Ongaro's dissertation."""

import subprocess
import sys
from collections import Counter
from itertools import groupby

import pytest

import protocols
from protocols import Run, errors
from tests.support.library.branches import ROOT
from tests.support.library.reading import sends, sent, since, state, status
from tests.support.seeds import has_reached, seeded

SLUG = "raft-membership"
ELECTED = "do=fire:s1.election@2"


def run_of(query):
    return Run(protocols.parse(f"{SLUG}/?{query}")).finish()


def before_and_after(name):
    scenario = protocols.preset(SLUG, name)
    return Run(scenario).finish(), Run(scenario.mended()).finish()


def log(run, server):
    return [entry.split()[0] for entry in state(run, server)["log"]]


def violated_safety(run):
    rows = run.report()["properties"]
    return [row["name"] for row in rows if (row["type"], row["status"]) == ("safety", "violated")]


def test_the_bug_of_2015_overwrites_a_commit_and_the_fix_refuses_the_change():
    before, after = before_and_after("membership-bug")
    assert violated_safety(before) == ["leader_completeness", "state_machine_safety"]
    assert (log(before, "s2"), state(before, "s2")["commit"]) == (["1∅", "2∅", "2−S1", "2a"], 4)
    assert (log(before, "s1"), state(before, "s1")["commit"]) == (["1∅", "1+S5", "3∅"], 3)
    assert violated_safety(after) == []
    assert (log(after, "s2"), state(after, "s2")["commit"]) == (["1∅", "2∅", "2a"], 1)
    assert state(after, "s1")["led"] == state(before, "s1")["led"] == [1, 3]


def test_a_conflict_after_a_snapshot_repeats_the_snapshot_only_with_the_bug():
    before, after = before_and_after("snapshot-loop")
    loop, once = (
        [e for e in sends(one, "InstallSnapshot") if e.at > 24] for one in (before, after)
    )
    assert len(loop) > 20 and len(once) == 1
    assert (status(before)["settled"], status(after)["settled"]) == ("violated", "holds")
    assert (log(before, "s1"), log(after, "s1")) == (["1c"], ["2e"])


def test_a_learner_counts_in_no_majority():
    run = run_of(
        f"until=20&{ELECTED}&do=crash:s2@7&do=crash:s3@7&do=request:s1:add:server=s4@8"
        "&do=request:s1:submit:command=a@8"
    )
    assert "1a" in log(run, "s4")
    assert state(run, "s1")["commit"] == 1


@pytest.mark.parametrize("down", ["s2,s3", "s3,s4,s5"])
def test_a_joint_configuration_needs_both_majorities(down):
    run = run_of(
        f"n=5&changes=joint&until=20&{ELECTED}&do=request:s1:add_two:first=s4,second=s5@7"
        f"&do=cut:s1/{down}@10"
    )
    assert log(run, "s1") == ["1∅", "1joint"]
    assert state(run, "s1")["commit"] == 1


def test_a_new_leader_completes_a_joint_change():
    run = run_of(f"changes=joint&{ELECTED}&do=request:s1:replace:old=s1,new=s4@7&do=crash:s1@10")
    assert {state(run, one)["configuration"] for one in ("s2", "s3", "s4")} == {"s2,s3,s4"}
    assert status(run)["settled"] == "holds"


def test_a_deleted_configuration_entry_no_longer_counts():
    run = run_of(f"n=3&{ELECTED}&do=cut:s1/s2,s3@7&do=request:s1:remove:server=s2@8&do=heal@40")
    assert state(run, "s1")["truncations"] == 1
    assert state(run, "s1")["configuration"] == "s1,s2,s3"


def test_a_removed_server_leads_again_until_its_removal_is_committed():
    run = run_of(
        f"n=2&members=2&{ELECTED}&do=request:s1:remove:server=s1@7&do=drop:s1~s2.AppendEntries.2"
        "&do=crash:s1@8&do=recover:s1@9"
    )
    assert len(state(run, "s1")["led"]) == 2
    assert (state(run, "s2")["role"], state(run, "s2")["configuration"]) == ("leader", "s2")


@pytest.mark.parametrize(
    "asked",
    [
        "s2:add:server=s4@7",  # not the leader
        "s1:remove:server=s2@5",  # the no-op entry is not committed
        "s1:add:server=s2@7",
        "s1:remove:server=s4@7",
        "s1:replace:old=s3,new=s4@7",
    ],
)
def test_a_change_is_refused(asked):
    run = run_of(f"{ELECTED}&do=request:{asked}")
    assert log(run, "s1") == ["1∅"]
    assert any("refuses" in text for text in run.texts)


def test_the_last_voter_stays_and_changes_do_not_overlap():
    alone = run_of(f"members=1&{ELECTED}&do=request:s1:remove:server=s1@7")
    assert log(alone, "s1") == ["1∅"]
    both = run_of(f"{ELECTED}&do=request:s1:remove:server=s2@7&do=request:s1:remove:server=s3@8")
    assert log(both, "s1") == ["1∅", "1−S2"]


def test_a_restart_loads_data_and_configuration_from_the_snapshot():
    run = run_of(
        f"snapshot_count=3&until=31&{ELECTED}&do=request:s1:add:server=s4@7"
        "&do=request:s1:submit:command=a@13&do=crash:s2@30&do=recover:s2@31"
    )
    s2 = state(run, "s2")
    assert (s2["log"], s2["commit"], s2["counter"]) == ([], 3, 1)
    assert s2["configuration"] == "s1,s2,s3,s4"


def test_a_follower_with_the_last_entry_of_a_snapshot_keeps_its_log():
    run = run_of(f"n=3&snapshot_count=1&{ELECTED}&do=drop:s3~s1.AppendReply")
    assert sent(run, "InstallSnapshot") == 1
    assert any(text.startswith("S3 keeps its log") for text in run.texts)


def test_a_leader_that_is_deposed_during_a_catch_up_forgets_the_change():
    run = run_of(
        f"sticky=0&{ELECTED}&do=crash:s4@0&do=request:s1:add:server=s4@8&do=fire:s2.election.3@9"
    )
    s1 = state(run, "s1")
    assert (s1["role"], s1["wanted_voters"], s1["configuration"]) == ("follower", [], "s1,s2,s3")
    assert not any("gives up" in text for text in run.texts)


def test_a_learner_that_lacks_a_committed_entry_stays_a_learner():
    run = run_of(
        f"until=14&{ELECTED}&do=request:s1:add:server=s4@7&do=deliver:s4~s1.AppendReply@12"
        "&do=cut:s1~s4@9&do=request:s1:submit:command=a@9"
    )
    s1 = state(run, "s1")
    assert (s1["match_index"]["s4"], s1["commit"], s1["configuration"]) == (1, 2, "s1,s2,s3")


def test_a_change_that_waits_for_a_learner_excludes_another_change():
    run = run_of(
        f"{ELECTED}&do=crash:s4@0&do=request:s1:add:server=s4@7&do=request:s1:remove:server=s3@9"
    )
    assert log(run, "s1") == ["1∅"]


def test_the_commit_of_an_earlier_entry_does_not_end_a_joint_configuration():
    run = run_of(
        f"n=3&changes=joint&until=12&{ELECTED}&do=request:s1:submit:command=a@7"
        "&do=request:s1:remove:server=s3@8&do=cut:s1~s2,s3@9"
    )
    assert (log(run, "s1"), state(run, "s1")["commit"]) == (["1∅", "1a", "1joint"], 2)


def test_a_change_waits_for_every_learner():
    run = run_of(
        f"n=5&changes=joint&{ELECTED}&do=crash:s5@0&do=request:s1:add_two:first=s4,second=s5@7"
    )
    assert log(run, "s1") == log(run, "s4") == ["1∅"]


def test_a_snapshot_does_not_contain_a_configuration_that_is_not_committed():
    run = run_of(
        f"n=3&snapshot_count=2&{ELECTED}&do=request:s1:submit:command=a@7&do=cut:s1~s2,s3@9"
        "&do=request:s1:remove:server=s3@9&do=heal@40"
    )
    s1 = state(run, "s1")
    assert (s1["truncations"], s1["configuration"]) == (1, "s1,s2,s3")


def test_a_follower_refuses_a_command():
    run = run_of(f"{ELECTED}&do=request:s2:submit:command=a@8")
    assert log(run, "s2") == ["1∅"]


def test_a_follower_takes_no_snapshot_directly_after_it_has_loaded_one():
    run = run_of(
        f"n=3&snapshot_count=1&{ELECTED}&do=request:s1:submit:command=a@10"
        "&do=deliver:s1~s3.AppendEntries.2@15&do=drop:s1~s3.AppendEntries.3"
    )
    assert "S3 needs no snapshot of its own." in run.texts
    s3 = state(run, "s3")
    assert (s3["snapshot_index"], s3["snapshot_counter"], s3["is_compacting"]) == (2, 1, False)


def test_a_snapshot_of_an_earlier_term_is_rejected():
    run = run_of(
        f"n=3&sticky=0&snapshot_count=1&until=14&{ELECTED}&do=drop:s1~s3.AppendEntries"
        "&do=deliver:s1~s3.InstallSnapshot@13&do=fire:s3.election.2@12&do=cut:s3~s1,s2@12"
    )
    s3, reply = state(run, "s3"), sends(run, "AppendReply")[-1]
    assert (reply.node, reply.body.term, reply.body.success) == ("s3", 2, False)
    assert (s3["role"], s3["snapshot_index"]) == ("candidate", 0)


def test_late_entries_from_before_a_snapshot_change_nothing():
    run = run_of(
        f"n=3&snapshot_count=2&live=1&until=20&{ELECTED}&do=request:s1:submit:command=a@7"
        "&do=copy:s1~s2.AppendEntries:1&do=deliver:s1~s2.AppendEntries*2@20"
    )
    s2, reply = state(run, "s2"), sends(run, "AppendReply")[-1]
    assert (reply.at, reply.node, reply.body.success, reply.body.at) == (20, "s2", True, 2)
    assert (s2["log"], s2["snapshot_index"], s2["counter"]) == ([], 2, 1)


def test_a_server_that_knows_that_its_removal_is_committed_starts_no_election():
    run = run_of(
        f"n=3&live=1&until=45&{ELECTED}&do=request:s1:remove:server=s3@7"
        "&do=request:s1:add:server=s3@10&do=cut:s3/s1,s2@12"
    )
    assert "S3 hears from no leader, but starts no election." in run.texts
    assert (log(run, "s3"), state(run, "s3")["term"]) == (["1∅", "1−S3"], 1)


def test_only_a_removed_server_that_is_not_ignored_deposes_the_leader():
    query = f"n=3&live=1&until=80&{ELECTED}&do=request:s1:remove:server=s3@7"
    heard, ignored = run_of(f"sticky=0&{query}"), run_of(query)
    assert since(heard, "disruption")
    assert state(ignored, "s3")["term"] > state(ignored, "s1")["term"] == 1


REMOVES_S3 = f"sticky=0&{ELECTED}&do=request:s1:remove:server=s3@14"


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(1, 6))
def test_progress_does_not_hold_between_two_disruptions(seed):
    run = run_of(f"seed={seed}&{REMOVES_S3}")
    assert (run.report()["end"]["reason"], status(run)["settled"]) == ("horizon", "violated")


@pytest.mark.parametrize("stop", ["crash:s3@45", "cut:s3/s1,s2@45", "cut:s3/s1,s2@15"])
def test_progress_holds_once_the_removed_server_reaches_no_voter(stop):
    run = run_of(f"{REMOVES_S3}&do={stop}")
    assert (run.report()["end"]["reason"], status(run)["settled"]) == ("goal", "holds")


@pytest.mark.parametrize(
    "query",
    [
        "do=crash:s1@20&do=recover:s1@21",
        "do=request:s1:remove:server=s1@18",
        "do=cut:s3/s1,s2@15&do=fire:s2.election.6@21&do=crash:s2@30&do=heal@31",
    ],
)
def test_a_removed_server_deposes_no_server_that_had_stopped_leading(query):
    run = run_of(f"live=1&until=45&{REMOVES_S3}&{query}")
    assert state(run, "s1")["term"] == state(run, "s3")["term"] > 1
    assert status(run)["disruption"] == "pending"


@pytest.mark.parametrize("query", ["n=3&members=4", "members=1&logs=left-over"])
def test_members_must_fit(query):
    with pytest.raises(errors.BadParameter, match="members"):
        protocols.parse(f"{SLUG}/?{query}")


def test_free_play_takes_a_hundred_commands():
    scenario = protocols.parse(protocols.describe(SLUG)["free_play"])._replace(until=15)
    nodes = Run(scenario).finish().report()["nodes"]
    leader = next(one for one, node in nodes.items() if node["state"]["role"] == "leader")
    asked = [f"request:{leader}:submit:command={'ab'[i % 2]}@{16 + i}" for i in range(100)]
    for one in (*asked, f"request:{leader}:add:server=s4@60"):
        scenario = scenario.add(one)
    run = Run(scenario._replace(until=130)).finish()
    assert {one["state"]["counter"] for one in run.report()["nodes"].values()} == {100}
    assert len(log(run, leader)) < 10


# Random runs

LAST_TICK = 46
BUSY_TICKS = range(5, LAST_TICK - 8)


def random_query(rng):
    """Every server gets each request, so that every leader does, also directly after its win."""
    n = rng.choice((4, 4, 4, 5))
    servers = [f"s{i}" for i in range(1, n + 1)]
    do = ["fire:s1.election@1"]
    for tick in rng.sample(BUSY_TICKS, 8):
        one, other = rng.sample(servers, 2)
        asked = rng.choice((
            "add:server=s4", f"add:server={servers[-1]}", f"remove:server={one}",
            f"replace:old={one},new={other}", "submit:command=a", "submit:command=b",
        ))  # fmt: skip
        do += [f"request:{server}:{asked}@{tick}" for server in servers]
    for tick in range(rng.randint(5, 12), BUSY_TICKS.stop, rng.randint(10, 16)):
        side = rng.sample(servers, rng.randint(1, 2)) if rng.random() < 0.7 else ["s1"]
        rest = ",".join(one for one in servers if one not in side)
        do += [
            f"heal@{tick}",
            f"{rng.choice(('cut', 'cut', 'hold'))}:{','.join(side)}/{rest}@{tick}",
        ]
    crashed, tick = rng.choice(servers), rng.choice(BUSY_TICKS)
    do += [f"crash:{crashed}@{tick}", f"recover:{crashed}@{tick + rng.randint(1, 6)}"]
    for kind in ("InstallSnapshot", "AppendEntries.3", "AppendReply.3"):
        message = f"{'~'.join(rng.sample(servers, 2))}.{kind}"
        do += [f"copy:{message}:1", f"delay:{message}*2:{rng.randint(1, 15)}"]
    settings = (
        f"n={n}&members={rng.choice((3, 3, 4))}&changes={rng.choice(('single', 'single', 'joint'))}"
        f"&sticky={rng.choice((0, 0, 1))}&snapshot_count={rng.choice((0, 2, 3))}&t=6&h=4&live=1"
        f"&net={rng.choice(('1', '1', '1-2'))}&seed={rng.randrange(10**6)}&until={LAST_TICK}"
    )
    return "&do=".join((settings, *do, f"heal@{BUSY_TICKS.stop}"))


def reached(run):
    """Also compares each counter with the commands that any server has applied."""
    servers = [one["state"] for one in run.report()["nodes"].values()]
    applied = {int(at): one for s in servers for at, one in s["applied"].items()}
    commands = {at: one.split("@")[0].lstrip("0123456789") for at, one in sorted(applied.items())}
    for server in (s for s in servers if s["commit"]):
        letters = [one for at, one in commands.items() if at <= server["commit"] and one in "ab"]
        assert server["counter"] == len(list(groupby(letters))), run.scenario.text
    return {
        "second election": sum(len(s["led"]) for s in servers) > 1,
        "truncation": any(s["truncations"] for s in servers),
        "commit": any(s["counter"] for s in servers),
        "addition": any(one.startswith("+") for one in commands.values()),
        "removal": any(one.startswith("−") for one in commands.values()),
        "joint change": any(one.startswith("new") for one in commands.values()),
        "snapshot transfer": sent(run, "InstallSnapshot") > 0,
    }


@pytest.mark.soak
@pytest.mark.parametrize(
    "runs",
    [pytest.param(300, marks=pytest.mark.slow), pytest.param(10_000, marks=pytest.mark.long_soak)],
)
def test_random_runs_violate_no_safety_property(runs):
    counts = Counter()
    for number in range(runs):
        run = run_of(random_query(seeded(number)))
        assert run.report()["budget"]["inside"], run.scenario.text
        assert violated_safety(run) == [], run.scenario.text
        counts.update(reached(run))
    assert has_reached(min(counts.values()) >= runs / 15), counts


@pytest.mark.parametrize(("again", "voters"), [(65, "s1,s2,s3"), (75, "s1,s2")])
def test_a_removed_server_can_be_added_again_only_while_its_term_is_not_higher(again, voters):
    run = run_of(
        "n=4&t=6&h=3&snapshot_count=5&seed=4&live=1&until=90&do=request:s2:remove:server=s3@20"
        f"&do=request:s2:add:server=s3@50&do=request:s2:add:server=s3@{again}"
    )
    assert since(run, "disruption") == 52
    assert (state(run, "s2")["configuration"], violated_safety(run)) == (voters, [])


def test_a_retry_that_is_executed_again_violates_at_most_once_execution():
    broken, mended = before_and_after("retry-after-snapshot")
    assert status(broken)["at_most_once"] == "violated"
    assert status(mended)["at_most_once"] == "holds"


# S1 leads term 1 and misses two changes. S1 and S4 are a majority of the voters S1, S2 and S4.
STALE_LEADER = (
    f"{ELECTED}&do=cut:s1/s2,s3,s4@8&do=request:s2:add:server=s4@40"
    "&do=request:s2:remove:server=s3@50&do=crash:s3@55&do=crash:s2@60"
)


def test_a_leader_without_a_majority_answers_a_candidate():
    run = run_of(f"{STALE_LEADER}&do=heal@61")
    assert (run.report()["end"]["reason"], status(run)["settled"]) == ("goal", "holds")
    assert (state(run, "s1")["leader"], state(run, "s4")["role"]) == ("s4", "leader")
    assert log(run, "s1") == log(run, "s4")


def test_commands_that_replace_its_heartbeats_do_not_protect_a_leader_without_a_majority():
    commands = "".join(f"&do=request:s1:submit:command=a@{at}" for at in range(9, 120, 4))
    run = run_of(f"live=1&until=119&{STALE_LEADER}&do=heal@61{commands}")
    assert state(run, "s1")["leader"] == "s4"


def test_a_leader_without_a_majority_does_not_keep_a_follower_from_voting():
    run = run_of(f"n=5&members=5&live=1&until=90&{ELECTED}&do=crash:s5@8&do=cut:s1/s3,s4@8")
    assert state(run, "s2")["leader"] in ("s2", "s3", "s4")


def test_a_reply_of_an_old_term_does_not_depose_a_leader_without_a_majority():
    settings = "n=5&members=3&snapshot_count=5&t=6&h=3&seed=785&live=1&until=78"
    faults = (
        "request:s2:add:server=s4@32 delay:s4~s2.AppendReply.2:24 delay:s3~s2.AppendReply.3:2"
        " drop:s2~s1.RequestVote drop:s2~s1.RequestVote.2 drop:s2~s3.AppendEntries"
        " drop:s2~s3.RequestVote drop:s3~s1.AppendEntries pause:s1@10-15 pause:s1@31-43"
        " pause:s1@56-81 pause:s2@33-45 pause:s2@62-67 pause:s3@17-29 pause:s3@67-92"
        " pause:s4@41-53 pause:s4@65-70"
    )
    run = run_of("&do=".join([settings, *faults.split()]))
    *_, late = (one for one in run.events if one.message == "s4~s2.AppendReply.2")
    assert (late.at, late.body.term, state(run, "s2")["term"]) == (78, 3, 7)
    assert not late.state


def test_progress_is_unmet_while_the_only_running_leader_lacks_committed_entries():
    run = run_of(STALE_LEADER)
    assert (state(run, "s1")["role"], state(run, "s1")["commit"]) == ("leader", 1)
    assert (run.report()["end"]["reason"], status(run)["settled"]) == ("horizon", "pending")


IGNORES_EVERY_CANDIDATE = """
from protocols.library.raft_membership.rules import Server
from collections import Counter
from tests.support import campaigns

Server.hears_majority = lambda _: True
campaigns.TEST_SEED = 1  # the checks' sample has this deadlock, and another may lack it
cases = campaigns.sample(campaigns.beyond_budget, "raft-membership", 1)
print(next(campaigns.findings(cases, Counter()))[1])
"""


@pytest.mark.soak
def test_a_campaign_finds_the_deadlock_of_a_leader_that_ignores_every_candidate():
    """In its own process, because the results of handlers are cached."""
    command = [sys.executable, "-c", IGNORES_EVERY_CANDIDATE]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.stdout.startswith("stall new request"), done.stderr
