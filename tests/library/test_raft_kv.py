"""The store on Raft: each failure before and after its fix, single rules, and random runs."""

from collections import Counter

import pytest

import protocols
from protocols import Run, errors
from tests.support.library.opening import ran
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, sent, state, status
from tests.support.seeds import has_reached, seeded

S1_LEADS = "do=request:s1:campaign@2"
WRITES_A = f"{S1_LEADS}&do=request:c1:write:value=a@7"


def run(query):
    return Run(protocols.parse(f"raft-kv/?{query}")).finish()


def preset(name, more=""):
    """The preset's interventions, with other values of some parameters."""
    query = next(one.query for one in protocols.get("raft-kv").presets if one.name == name)
    keys = {part.partition("=")[0] for part in more.split("&")}
    kept = [part for part in query.split("&") if part.partition("=")[0] not in keys]
    return run("&".join(filter(None, [*kept, more])))


def violated(one):
    rows = one.report()["properties"]
    return {row["name"] for row in rows if (row["type"], row["status"]) == ("safety", "violated")}


def answers(one):
    """The server and the value of each answer to a read."""
    return [(event.node, event.body.value) for event in sends(one, "Value")]


def leaders(one):
    return [event.node for event in one.events if dict(event.state).get("role") == "leader"]


def test_leader_completeness_names_the_lost_write_and_not_the_no_op():
    faults = "do=cut:s3/c1,s1,s2@4&do=wipe:s2@13&do=heal@14&do=cut:c1,s1/s2,s3@14"
    one = run(f"clients=1&{WRITES_A}&{faults}&do=request:s3:campaign@16")
    rows = {row["name"]: row for row in one.report()["properties"]}
    assert "Entry 1a at log index 2" in rows["leader_completeness"]["reason"]


# --- Verdicts ------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "query",
    [
        "prevote=1&check_quorum=1&do=pause:s1@10-60",
        "do=pause:s1@10-28",
        "do=hold:s1/s2,s3@10&do=heal@60",
        "do=hold:s1/s2,s3@10&do=heal@28",
        "do=clock:s1:25@7&do=cut:s1/s2,s3@14&do=heal@45",
        "until=75&do=clock:s1:10@7&do=cut:s1/s3@20",
    ],
)
def test_a_leader_that_was_replaced_in_its_absence_is_no_disrupted_leader(query):
    one = run(f"do=request:s1:campaign@1&{query}")
    assert leaders(one)[0] == "s1" and state(one, "s1")["term"] > 1
    assert status(one)["disruption"] == "pending"
    assert "deposed" not in one.report()["result"]["text"]


@pytest.mark.parametrize("fault", ["pause:s1@10-{}", "hold:s1/s2,s3@10&do=heal@{}"])
def test_a_leader_that_returns_as_the_election_starts_is_not_called_working(fault):
    runs = [run(f"do=request:s1:campaign@1&do={fault.format(tick)}") for tick in range(22, 27)]
    assert any(state(one, "s1")["term"] > 1 for one in runs)
    assert not [one for one in runs if "deposed" in one.report()["result"]["text"]]


def test_the_headline_of_a_slow_clock_with_read_index_is_the_result_of_the_read():
    headline = preset("slow-clock", "reads=index").report()["result"]["text"]
    assert headline == "S3 leads term 2, and the store has the value b. C1 has read b."


def test_the_headline_counts_only_the_leaders_that_worked():
    one = run(f"{S1_LEADS}&do=pause:s1@10-60&do=request:s1:campaign@70&do=request:s2:campaign@80")
    assert len(leaders(one)) == 4
    assert one.report()["result"]["text"].startswith("A working leader was deposed twice.")


@pytest.mark.parametrize(
    ("query", "reason"),
    [
        ("do=wipe:s1@20&do=wipe:s2@20&do=wipe:s3@20", "no server has it any more"),
        (
            "do=crash:s1@20&do=wipe:s2@20&do=wipe:s3@20&do=request:s2:campaign@22",
            "S2, the leader of term 1, does not have it",
        ),
    ],
)
def test_empty_disks_violate_durability_without_a_higher_term(query, reason):
    rows = {row["name"]: row for row in run(f"{WRITES_A}&{query}").report()["properties"]}
    assert rows["durability"]["reason"] == f"S1 confirmed C1's write of a, but {reason}."


@pytest.mark.parametrize(
    "query",
    [
        "do=crash:s1@20&do=wipe:s2@20&do=wipe:s3@20",
        "mutation=confirms-before-flush&do=powerloss:s1@20&do=powerloss:s2@20&do=powerloss:s3@20",
    ],
)
def test_a_write_in_the_log_or_the_value_of_a_crashed_server_is_not_lost_yet(query):
    assert status(run(f"until=25&{WRITES_A}&{query}"))["durability"] == "holds"


# --- Failures, before and after their fixes ------------------------------------------------------


@pytest.mark.parametrize("seed", range(1, 4))
@pytest.mark.parametrize(
    ("name", "first", "more_leaders"),
    [("broken-link", "s1", 1), ("half-connected", "s3", 2), ("returning-server", "s1", 1)],
)
def test_prevote_keeps_a_leader_that_bad_links_would_depose(name, first, more_leaders, seed):
    before = preset(name, f"seed={seed}&live=1&until=150")
    after = preset(name, f"seed={seed}&live=1&until=150&prevote=1")
    assert len(leaders(before)) > more_leaders
    assert status(before)["disruption"] == "witnessed" != status(after)["disruption"]
    assert leaders(after) == [first] and state(after, first)["role"] == "leader"
    assert violated(before) == violated(after) == set()


def test_prevote_alone_protects_a_leader_that_cannot_commit():
    before = preset("prevote-alone", "until=200")
    assert leaders(before) == ["s4"] and sent(before, "Written") == 0
    after = preset("prevote-alone", "until=200&live=1&check_quorum=1")
    roles = [(e.at, dict(e.state).get("role")) for e in after.events if e.node == "s4"]
    assert (28, "follower") in roles
    assert len(leaders(after)) == 2 and sent(after, "Written") == 1


@pytest.mark.parametrize(
    ("name", "fix", "stale", "current"),
    [
        ("stale-read", "reads=index", ("s1", "a"), ("s2", "b")),
        ("slow-clock", "reads=index", ("s1", "a"), ("s2", "b")),
        ("new-leader", "mutation=none", ("s2", "a"), ("s2", "b")),
    ],
)
def test_a_stale_read_violates_only_linearizability(name, fix, stale, current):
    before, after = preset(name), preset(name, fix)
    assert (answers(before), violated(before)) == ([stale], {"linearizable"})
    assert (answers(after), violated(after)) == ([current], set())
    assert inside(after)


@pytest.mark.parametrize(
    ("reads", "answer", "broken"),
    [
        ("serializable", ("s2", "a"), {"linearizable"}),
        ("local", ("s1", "b"), set()),
        ("index", ("s3", "b"), set()),
    ],
)
def test_an_isolated_follower_answers_only_a_serializable_read(reads, answer, broken):
    one = run(
        f"reads={reads}&t=30&{WRITES_A}&do=cut:c1,s1,s3/s2,c2@15&do=request:c1:write:value=b@16"
        "&do=request:c2:read@22&do=heal@26"
    )
    assert (answers(one), violated(one), inside(one)) == ([answer], broken, reads == "index")


def test_a_former_leader_answers_a_serializable_read_with_the_old_value():
    one = preset("stale-read", "reads=serializable")
    assert (answers(one), inside(one)) == ([("s1", "a")], False)


@pytest.mark.parametrize(("prevote", "after_healing"), [(0, "witnessed"), (1, "pending")])
def test_with_the_settings_of_etcd_only_a_returning_server_deposes_the_leader(
    prevote, after_healing
):
    broken = f"prevote={prevote}&check_quorum=1&sticky=1&live=1&until=80&{S1_LEADS}&do=cut:s1/s3@10"
    one = run(f"{broken}&do=request:c1:write:value=a@60")
    assert (leaders(one), state(one, "s1")["term"], sent(one, "Written")) == (["s1"], 1, 1)
    assert status(run(f"{broken}&do=heal@40"))["disruption"] == after_healing


def test_the_slow_clock_is_the_only_broken_assumption_of_the_lease():
    (broken,) = preset("slow-clock").report()["budget"]["broken"]
    assert "clock" in broken


@pytest.mark.parametrize(
    ("name", "fix", "broken", "wrong", "right"),
    [
        ("lost-fsync", "mutation=none", {"durability", "state_machine_safety"}, None, "a"),
        ("rollback", "confirm=majority", {"durability"}, None, "a"),
        ("applied-twice", "mutation=none", {"at_most_once"}, "a", "b"),
        ("skipped-entry", "mutation=none", {"equal_data"}, None, "a"),
    ],
)
def test_a_client_misses_a_confirmed_write_until_the_fix(name, fix, broken, wrong, right):
    before, after = preset(name), preset(name, fix)
    assert violated(before) >= {*broken, "linearizable"} and answers(before)[-1][1] == wrong
    assert violated(after) == set() and answers(after)[-1][1] == right


# --- Single rules --------------------------------------------------------------------------------


def test_a_crash_without_a_power_loss_keeps_entries_that_are_not_flushed():
    text = protocols.preset("raft-kv", "lost-fsync").text.replace("powerloss:", "crash:")
    assert violated(Run(protocols.parse(text)).finish()) == set()


def test_a_retried_write_is_in_the_log_twice_and_applied_once():
    leader = state(preset("retry"), "s3")
    assert sum("a c1 1" in entry for entry in leader["log"]) == 2
    assert len(leader["executed"]) == 1


def test_a_sticky_server_ignores_a_candidate():
    one = preset("broken-link", "sticky=1&live=1&until=100")
    assert leaders(one) == ["s1"] and state(one, "s3")["term"] > 1 == state(one, "s2")["term"]


def test_a_transfer_first_completes_the_log_of_the_successor():
    one = run(f"{WRITES_A}&do=drop:s1~s3.AppendEntries.2&do=request:s1:transfer:to=s3@11")
    assert sends(one, "TimeoutNow")[0].at > 11 and leaders(one) == ["s1", "s3"]


def test_a_leader_takes_writes_again_after_a_failed_transfer():
    one = run(f"{WRITES_A}&do=crash:s3@5&do=request:s1:transfer:to=s3@6")
    assert [event.at > 6 + 12 for event in sends(one, "Written")] == [True]


def test_a_late_timeout_now_meets_no_lease():
    one = run(
        f"reads=lease&t=30&lease=29&{WRITES_A}&do=request:s1:transfer:to=s2@12"
        "&do=deliver:s1~s2.TimeoutNow@60&do=cut:s1~s3@58&do=cut:s2,s3~s1@58"
        "&do=request:c2:write:value=b@63&do=request:c1:read@70"
    )
    assert leaders(one) == ["s1", "s2"] and answers(one) == [("s2", "b")]


def test_a_restarted_server_does_not_vote_during_a_lease():
    one = run(
        f"reads=lease&t=30&lease=29&{S1_LEADS}&do=cut:s3/s1@3&do=crash:s2@8&do=recover:s2@9"
        "&do=cut:s2/s1@8&do=request:s3:campaign@10&until=30"
    )
    assert state(one, "s1")["has_lease"] and state(one, "s3")["role"] == "candidate"


def test_a_late_rejection_does_not_answer_a_round_of_a_later_term():
    one = run(
        f"{S1_LEADS}&do=request:c1:read@7&do=deliver:s1~s2.AppendEntries.2@30&do=crash:s1@13"
        "&do=recover:s1@14&do=request:s1:campaign@15&live=1&until=32"
    )
    late = [event.body for event in sends(one, "AppendReply") if not event.body.success]
    assert [(reply.term, reply.round) for reply in late] == [(2, 0)]


def test_a_copy_of_an_answer_does_not_end_the_next_operation():
    one = run(
        f"until=20&{WRITES_A}&do=request:c1:write:value=b@7&do=copy:s1~c1.Written:1"
        "&do=delay:s1~c1.Written*2:3&do=drop:c1~s1.Write.2"
    )
    assert state(one, "c1")["operations"] == ["b"]


@pytest.mark.parametrize(("sticky", "server"), [(0, "s1"), (1, "s2")])
def test_a_leader_and_a_sticky_follower_start_no_election(sticky, server):
    one = run(f"sticky={sticky}&{S1_LEADS}&do=request:{server}:campaign@10")
    assert state(one, server)["term"] == 1 and leaders(one) == ["s1"]


def test_a_copy_of_a_pre_vote_counts_once():
    one = run(f"n=5&prevote=1&until=8&{S1_LEADS}&do=cut:s1/s3,s4,s5@0&do=copy:s2~s1.PreVoteReply:1")
    s1 = state(one, "s1")
    assert (s1["role"], s1["term"], s1["votes"]) == ("pre-candidate", 0, ["s1", "s2"])


def test_only_the_leader_transfers_the_leadership():
    one = run(f"{S1_LEADS}&do=request:s2:transfer:to=s3@10")
    assert sent(one, "TimeoutNow") == 0 and state(one, "s2")["successor"] is None


def test_a_deposed_leader_gives_no_read_index():
    one = run(
        f"until=22&wait=20&{WRITES_A}&do=request:c2:read@12&do=deliver:s2~s1.ReadIndex@18"
        "&do=request:s3:campaign@15"
    )
    assert leaders(one) == ["s1", "s3"]
    assert sent(one, "ReadIndexReply") == 0 and state(one, "s1")["new_reads"] == []


def test_a_follower_answers_a_read_only_when_it_has_applied_the_read_index():
    missed = "".join(f"&do=drop:s1~s2.AppendEntries.{number}" for number in (2, 3))
    one = run(f"{WRITES_A}{missed}&do=request:c2:read@10")
    assert answers(one) == [("s2", "a")]
    assert sends(one, "Value")[0].at > sends(one, "ReadIndexReply")[0].at + 1


def granted_pre_votes(one, asker):
    replies = sends(one, "PreVoteReply")
    return {event.node for event in replies if event.receiver == asker and event.body.granted}


def test_a_pre_vote_needs_a_log_that_is_up_to_date():
    before = f"prevote=1&until=40&{WRITES_A}&do=cut:s1/s3@11&do=request:c1:write:value=b@7"
    before += "&do=crash:s1@16&do=cut:s2/s3@7&do=heal@30"
    behind = run(f"{before}&do=request:s3:campaign@30")
    assert sent(behind, "PreVoteReply") > 2 and granted_pre_votes(behind, "s3") == set()
    assert granted_pre_votes(run(f"{before}&do=request:s2:campaign@30"), "s2") == {"s3"}


def test_a_pre_vote_for_an_earlier_term_does_not_count():
    one = run(
        f"prevote=1&until=22&{S1_LEADS}&do=deliver:s3~s1.PreVoteReply@21&do=crash:s1@10"
        "&do=recover:s1@11&do=cut:s1~s2,s3@10&do=request:s1:campaign@20"
    )
    assert (state(one, "s1")["role"], state(one, "s1")["term"]) == ("pre-candidate", 1)


def test_an_answer_from_an_earlier_term_confirms_no_read():
    one = run(
        f"t=30&until=40&{WRITES_A}&do=request:c1:read@12&do=deliver:s2~s1.AppendReply.3@38"
        "&do=crash:s1@16&do=recover:s1@17&do=request:s1:campaign@18&do=cut:s1~s2,s3@25"
        "&do=cut:s3~s1@25&do=request:s2:campaign@26&do=drop:s2~s1.RequestVote"
        "&do=drop:s2~s1.AppendEntries&do=drop:s2~s1.AppendEntries.2"
        "&do=drop:s2~s1.AppendEntries.3&do=drop:s2~s1.AppendEntries.4"
        "&do=request:c2:write:value=b@30&do=request:c1:read@36"
    )
    assert (state(one, "s1")["role"], state(one, "s2")["value"]) == ("leader", "b")
    assert answers(one) == [("s1", "a")] and violated(one) == set()


def test_an_answer_to_an_earlier_round_confirms_no_read():
    one = run(
        f"until=20&{WRITES_A}&do=request:c1:read@12&do=deliver:s2~s1.AppendReply.3@19"
        "&do=cut:s1~s2,s3@16&do=request:c1:read@17"
    )
    assert len(answers(one)) == 1 and len(state(one, "s1")["round_reads"]) == 1


def test_a_late_copy_of_a_write_does_not_overwrite_a_later_write_of_its_client():
    one = run(
        f"{WRITES_A}&do=request:c1:write:value=b@7&do=copy:c1~s1.Write:1"
        "&do=deliver:c1~s1.Write*2@20"
    )
    s1 = state(one, "s1")
    assert (s1["log"][-1], s1["commit"], s1["value"]) == ("1a c1 1", 4, "b")


def test_a_lease_serves_no_read_before_the_no_op_entry_is_committed():
    one = run(
        f"reads=lease&{WRITES_A}&do=cut:s1/s3@7&do=crash:s1@11&do=request:s2:campaign@22"
        "&do=drop:s2~s3.AppendEntries.2&do=request:c2:read@26"
    )
    leased = next(e.at for e in one.events if e.node == "s2" and dict(e.state).get("has_lease"))
    assert leased <= 27 < sends(one, "Value")[0].at
    assert answers(one) == [("s2", "a")]


def test_a_leader_gives_up_its_lease_when_it_sends_timeout_now():
    one = run(
        f"reads=lease&t=30&lease=29&{WRITES_A}&do=request:s1:transfer:to=s2@12"
        "&do=cut:s2,s3~s1@12&do=request:c2:write:value=b@16&do=request:c1:read@21"
    )
    assert answers(one) == [("s2", "b")]


def test_the_answers_of_a_minority_give_no_lease():
    one = run(f"n=5&reads=lease&until=30&{S1_LEADS}&do=cut:s1/s3,s4,s5@5")
    assert leaders(one)[0] == "s1"
    assert not any(dict(e.state).get("has_lease") for e in one.events if e.node == "s1")


# --- The rules that the store shares with raft-membership ----------------------------------------


def test_a_server_votes_once_in_a_term():
    one = run(f"{S1_LEADS}&do=request:s3:campaign@2")
    assert [e.body.granted for e in sends(one, "VoteReply") if e.node == "s2"] == [True, False]


def test_a_vote_of_an_earlier_term_does_not_count():
    one = run(
        f"until=9&{S1_LEADS}&do=deliver:s2~s1.VoteReply@8&do=drop:s3~s1.VoteReply"
        "&do=cut:s1~s2,s3@5&do=request:s1:campaign@6"
    )
    assert (leaders(one), state(one, "s1")["votes"]) == ([], ["s1"])


def test_a_longer_log_that_ends_in_an_earlier_term_wins_no_vote():
    one = run(
        f"t=30&until=27&confirm=leader&{WRITES_A}&do=request:c1:write:value=b@7"
        "&do=cut:s1/s2,s3@7&do=request:s2:campaign@12&do=crash:s2@17&do=crash:s1@17"
        "&do=recover:s1@18&do=heal@18&do=request:s1:campaign@20&do=request:s1:campaign@24"
    )
    s1, s3 = state(one, "s1"), state(one, "s3")
    assert len(s1["log"]) > len(s3["log"]) and s1["term"] == s3["term"] == 3
    assert (s1["role"], s3["voted_for"]) == ("candidate", None)


def test_a_late_copy_of_earlier_entries_deletes_no_entry():
    one = run(
        f"live=1&until=20&{WRITES_A}&do=copy:s1~s2.AppendEntries:1"
        "&do=deliver:s1~s2.AppendEntries*2@20"
    )
    assert sends(one, "AppendReply")[-1].body.at == 1
    assert state(one, "s2")["log"] == ["1∅", "1a c1 1"]


def test_a_confirmation_of_an_earlier_term_does_not_count():
    one = run(
        f"until=20&{WRITES_A}&do=deliver:s2~s1.AppendReply.2@19&do=crash:s1@11&do=recover:s1@12"
        "&do=request:s1:campaign@13&do=cut:s1~s2@15"
    )
    assert state(one, "s1")["match_index"] == {"s2": 0, "s3": 3}


ONE_ENTRY_AT_A_TIME = """
from protocols.kernel import *
from protocols.services.raft_core import *

class Server(RaftServer):
    def send_append(self, follower, append, why):
        self.send(follower, append.but(entries=append.entries[:1]), why)

class OneEntry(RaftProtocol):
    title = "One entry in a message"
    roles = (Server,)
    messages = (RequestVote, VoteReply, AppendEntries, AppendReply)
    faults = faults(Fault.TIMER)

    def seats(self):
        first = Seat("s1", Server, "S1", {"term": 1, "log": ["1a"]})
        return [first, Seat("s2", Server, "S2"), Seat("s3", Server, "S3")]
"""


def test_a_leader_does_not_count_the_copies_of_an_entry_of_an_earlier_term():
    """The library's leaders send their no-op entry together with all earlier entries."""
    slug = protocols.use_source("library/one_entry", {"library/one_entry": ONE_ENTRY_AT_A_TIME})
    try:
        copied, committed = (
            state(ran(slug, f"until={tick}&do=fire:s1.election@1"), "s1") for tick in (7, 10)
        )
    finally:
        protocols.forget_source()
    assert (copied["match_index"], copied["commit"]) == ({"s2": 1, "s3": 1}, 0)
    assert committed["commit"] == 2


def test_a_lease_must_be_shorter_than_the_election_timeout():
    with pytest.raises(errors.BadParameter, match="lease=12, must be less than"):
        run("reads=lease&lease=12")


@pytest.mark.slow
def test_free_play_answers_100_requests():
    requests = (
        f"do=request:c{1 + i % 2}:{'read' if i % 3 else 'write:value=' + 'abcd'[i % 4]}@{10 + i}"
        for i in range(100)
    )
    one = run(f"prevote=1&check_quorum=1&until=500&{S1_LEADS}&{'&'.join(requests)}")
    assert sent(one, "Value") + sent(one, "Written") == 100
    assert status(one)["settled"] == "holds" and not violated(one)


# --- Random runs ---------------------------------------------------------------------------------


def random_query(seed):
    """Safe settings. Faults hit the first leader while it has requests, and a rival stands."""
    rng = seeded(seed)
    n, reads = rng.choice((3, 3, 3, 3, 3, 3, 4, 5)), rng.choice(("index", "lease"))
    servers = [f"s{i}" for i in range(1, n + 1)]
    switches = (
        f"{name}={int(rng.random() < 0.3)}" for name in ("prevote", "check_quorum", "sticky")
    )
    network = rng.choice(("net=1", "net=1", "net=1-2", "net=1-3&loss=0.05"))
    timing = "t=8&h=6&lease=7&wait=5&live=1&until=34"  # a live run needs no look-ahead at its end
    query = [f"n={n}&reads={reads}&seed={seed}", timing, network, *switches]

    fault = rng.randint(5, 9)
    do = ["request:s1:campaign@0", f"request:c1:write:value=a@{fault - rng.randint(0, 3)}"]
    for value, tick in zip("bcde", sorted(rng.sample(range(fault, 29), 4)), strict=True):
        operation = rng.choice(("read", f"write:value={value}"))
        do.append(f"request:c{rng.randint(1, 2)}:{operation}@{tick}")
    do.append(f"request:{rng.choice(servers[1:])}:campaign@{fault + rng.randint(1, 10)}")

    apart = rng.sample(servers[1:], rng.choice((n - 1, n - 1, n - 2)))
    if rng.random() < 0.8:
        kind, way = rng.choice(("cut", "cut", "hold")), rng.choice("//~")
        do += [f"{kind}:s1{way}{','.join(apart)}@{fault}", f"heal@{fault + rng.randint(8, 20)}"]
    if rng.random() < 0.5:
        node, tick = rng.choice(servers), fault + rng.randint(0, 14)
        do.append(f"{rng.choice(('crash', 'powerloss'))}:{node}@{tick}")
        do.append(f"recover:{node}@{tick + rng.randint(1, 6)}")
    if rng.random() < 0.25:
        do.append(f"request:s1:transfer:to=s2@{fault - rng.randint(0, 2)}")
        do.append(f"delay:s1~s2.TimeoutNow:{rng.randint(1, 20)}")
    for channel in rng.sample(("c1~s1.Write", "s1~s2.AppendEntries.2", "s2~s1.AppendReply.2"), 2):
        do += [f"copy:{channel}:1", f"delay:{channel}*2:{rng.randint(1, 25)}"]
    if reads == "index":  # a lease assumes timers that keep real time
        node, tick = rng.choice(servers), rng.randint(4, 20)
        clock = f"clock:{node}:{rng.choice((25, 50, 200))}@{tick}"
        do.append(rng.choice((clock, f"pause:{node}@{tick}-{tick + 12}")))
    return "&".join([*query, *(f"do={one}" for one in do)])


def check_random_runs(seeds):
    reached = Counter()
    for seed in seeds:
        query = random_query(seed)
        one = run(query)
        report = one.report()
        assert report["budget"]["inside"] and not violated(one), query
        servers = [node["state"] for name, node in report["nodes"].items() if name[0] == "s"]
        reached["second leader"] += len(leaders(one)) > 1
        reached["truncation"] += any(server["truncations"] for server in servers)
        reached["commit"] += any(server["executed"] for server in servers)
        reached["read"] += bool(answers(one))
    assert has_reached(min(reached.values()) >= len(seeds) // 10), reached
    return reached


@pytest.mark.soak
def test_random_runs_violate_no_safety_property():
    check_random_runs(range(300))


@pytest.mark.long_soak
@pytest.mark.parametrize("first", range(0, 10_000, 1_000))
def test_ten_thousand_random_runs_violate_no_safety_property(first):
    check_random_runs(range(first, first + 1_000))


def test_a_write_whose_answer_is_missing_is_said_to_be_applied():
    player = Player(
        "raft-kv/?live=1&until=40&do=request:s1:campaign@1&do=request:c1:write:value=a@22&"
        "do=cut:s1~c1@23"
    )
    assert player.word == "Waiting"
    assert player.situation["text"] == ("S1 has applied the write of a, but C1 gets no answer.")
