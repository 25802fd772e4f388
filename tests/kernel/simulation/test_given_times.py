"""`lag:` fixes the delay of a link, and `fire:….running` fires the timer that runs at a tick."""

from random import Random

import pytest

from protocols import Refused, Run, parse
from protocols.search.explain.violation import narrate
from tests.support.library.reading import inside, status


def run(link):
    return Run(parse(link)).finish()


def delays(one, sender, receiver):
    on_link = [e for e in one.events if (e.sender, e.receiver) == (sender, receiver)]
    sent = {e.message: e.at for e in on_link if e.kind == "message-sent"}
    return [e.at - sent[e.message] for e in on_link if e.kind == "message-delivered"]


def fired(one, timer):
    timeouts = (e for e in one.events if e.kind == "timer-fired")
    return [e.at for e in timeouts if dict(e.more)["timer"].startswith(timer)]


def ineffective(one):
    return [row["text"] for row in one.report()["ineffective"]]


RAFT = "raft/?n=3&live=1&until=60&do=fire:s1.election@1"


def test_a_lag_replaces_the_delay_in_one_direction():
    one = run(f"{RAFT}&net=2&do=lag:s1~s2:3&do=lag:s1~s3:1")
    assert len(delays(one, "s1", "s2")) > 5
    links = [("s1", "s2"), ("s1", "s3"), ("s2", "s1")]
    assert [set(delays(one, *link)) for link in links] == [{3}, {1}, {2}]


def test_a_lag_between_groups_holds_both_ways():
    one = run(f"{RAFT}&net=1-2&do=lag:s1/s2,s3:4")
    assert {*delays(one, "s1", "s2"), *delays(one, "s3", "s1")} == {4}


def test_delay_and_deliver_still_change_single_messages():
    changes = "do=delay:s1~s2.RequestVote:2&do=deliver:s1~s3.RequestVote@2"
    one = run(f"{RAFT}&do=lag:s1~s2,s3:3&{changes}")
    assert (delays(one, "s1", "s2")[0], delays(one, "s1", "s3")[:2]) == (5, [1, 3])


def test_a_lag_counts_as_a_fault_where_the_protocol_bounds_the_delay():
    election = "bully/?n=3&do=request:1:elect@0"
    assert inside(run(f"{election}&do=lag:1~2:1")) and not inside(run(f"{election}&do=lag:1~2:2"))


def test_slow_links_do_not_make_liveness_overdue():
    assert "violated" not in status(run("raft/?n=3&do=lag:s1/s2/s3:100&until=600")).values()


@pytest.mark.parametrize(
    ("written", "reason"),
    [
        ("lag:s1~s2:0", "From 1 to 1000 ticks"),
        ("lag:s1~s2:1001", "From 1 to 1000 ticks"),
        ("lag:s1~s1:2", "names a node twice"),
        ("lag:s1~s9:2", "no node “s9”"),
        ("lag:s1~s2", "lag:A~B:TICKS"),
        ("lag:s2~s1:2&do=lag:s1/s2:3", "contradict each other"),
        ("fire:s1.alarm.running@3", "no timer “alarm”"),
    ],
)
def test_a_mistake_is_refused_with_its_reason(written, reason):
    with pytest.raises(Refused) as refused:
        parse(f"raft/?n=3&do={written}")
    assert reason in f"{refused.value.sentence} {refused.value.hint}"


def test_the_running_timer_fires_however_often_it_was_set():
    assert ineffective(run(f"{RAFT}&do=fire:s2.election@30")) == ["fire:s2.election@30"]
    one = run(f"{RAFT}&do=fire:s2.election.running@30&do=fire:s2.election.running@31")
    assert fired(one, "s2.election")[:2] == [30, 31] and ineffective(one) == []


def test_a_timer_that_is_not_running_does_not_fire():
    one = run(f"{RAFT}&do=fire:s2.heartbeat.running@30")
    assert fired(one, "s2.") == [] and ineffective(one) == ["fire:s2.heartbeat.running@30"]


def test_the_running_timer_of_a_paused_node_fires_after_the_pause():
    one = run("raft/?n=3&t=60&until=20&do=pause:s2@2-9&do=fire:s2.election.running@5")
    assert fired(one, "s2.election") == [9]


def test_an_explanation_names_both():
    link = "bully/?n=3&do=lag:1/2,3:20&do=request:1:elect@0&do=fire:1.answer.running@1&do=crash:3@0"
    told = " ".join(one.text for one in narrate(run(link), "two_leaders"))
    assert "Every message between" in told and "The Ok timeout of Node 1 fires early." in told


@pytest.mark.slow
@pytest.mark.parametrize("live", [0, 1])
def test_a_branch_equals_a_new_run(live):
    rng = Random(live)
    base = run(f"raft/?n=3&live={live}&until=400&net=1-3&do=request:s1:submit:command=a@300")
    for _ in range(10):
        a, b = rng.sample(["s1", "s2", "s3"], 2)
        change = rng.choice([f"lag:{a}~{b}:4", f"fire:{a}.election.running@{rng.randrange(380)}"])
        changed = base.scenario.add(change)
        assert base.branch(changed)[0].finish().digest() == Run(changed).finish().digest()


def test_a_lag_for_one_kind_leaves_the_other_messages_alone():
    scenario = parse("streamlet/?epochs=2&do=lag:v0/v1/v2/v3:3:Vote")
    events = Run(parse(scenario.text)).finish().events
    sent = {one.message: one.at for one in events if one.kind == "message-sent"}
    arrived = [one for one in events if one.kind == "message-delivered"]
    delays = {(one.body.kind, one.at - sent[one.message]) for one in arrived}
    assert delays == {("Propose", 1), ("Vote", 3)}
    with pytest.raises(Refused, match="no message “Votes”"):
        parse("streamlet/?do=lag:v0/v1:3:Votes")
