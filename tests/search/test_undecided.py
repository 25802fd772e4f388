"""“Keep it undecided”: ordinary simulations of the adversary's links show what its report says."""

from collections import defaultdict
from functools import cache
from itertools import product
from pathlib import Path
from time import monotonic

import pytest

import protocols
from protocols.search.jobs import KeepUndecided, run_job

pytestmark = pytest.mark.slow
VARIANTS = [
    f"acceptors={acceptors}&seed={acceptors + 1}&{more}"
    for acceptors, more in product(
        range(1, 6), ("proposers=3", "nack=0", "think=3", "wait=4", "backoff=1", "backoff=60")
    )
]
each_setting = pytest.mark.parametrize(
    "query",
    [
        "seed=1",
        "acceptors=2&think=2&wait=6",
        "acceptors=2&q1=2&q2=1",
        pytest.param("acceptors=4&q1=2&q2=3", marks=pytest.mark.long_soak),
        *(pytest.param(one, marks=pytest.mark.long_soak) for one in VARIANTS),
    ],
)


@cache
def report_of(query, slug="paxos"):
    [line] = run_job(KeepUndecided(f"{slug}/?{query}"), monotonic)
    return line["undecided"]


def run_of(link):
    scenario = protocols.parse(link)
    assert scenario.text == link, "the page compares links as texts"
    run = protocols.Run(scenario).finish()
    assert not {"message-dropped", "node-crashed"} & {event.kind for event in run.events}
    return run


def sends(run, kind):
    return [one for one in run.events if one.kind == "message-sent" and one.body.kind == kind]


def chosen(run):
    voters = defaultdict(set)
    for one in sends(run, "Accepted"):
        voters[one.body.ballot, one.body.value].add(one.sender)
    values = run.scenario.values
    needed = values["acceptors"] // 2 + 1 if values["q2"] == "majority" else int(values["q2"])
    return {value for (_, value), some in voters.items() if len(some) >= needed}


def waiting(events):
    """The tick at which each undelivered message was sent."""
    delivered = {one.message for one in events if one.kind == "message-delivered"}
    sent = (one for one in events if one.kind == "message-sent")
    return {one.message: one.at for one in sent if one.message not in delivered}


@each_setting
def test_ten_ballots_choose_no_value(query):
    run = run_of(report_of(query)["scenario"])
    assert len({one.body.ballot for one in sends(run, "Prepare")}) > 10
    assert not chosen(run)


@each_setting
def test_no_message_waits_longer_than_stated(query):
    report = report_of(query)
    events = run_of(report["scenario"]).events
    arrivals = {one.message: one.at for one in events if one.kind == "message-delivered"}
    sent = (one for one in events if one.kind == "message-sent")
    longest = max(arrivals.get(one.message, events[-1].at + 1) - one.at for one in sent)
    assert f"waits longer than {longest} tick" in report["summary"]
    assert longest <= 10


@each_setting
def test_each_round_ends_with_the_oldest_waiting_message(query):
    report = report_of(query)
    events = run_of(report["scenario"]).events
    for before, one in zip(report["rounds"], report["rounds"][1:], strict=False):
        steps = events[before["count"] : one["count"]]
        *others, last = (step.message for step in steps if step.kind == "message-delivered")
        if ages := waiting(events[: before["count"]]):
            assert ages[last] == min(ages.values())
        assert one["intervenes"] or not others


@each_setting
def test_both_continuations_of_each_round_share_its_past_and_choose_their_value(query):
    report = report_of(query)
    undecided, simulated = run_of(report["scenario"]), cache(run_of)
    for one, value in product(report["rounds"], "xy"):
        run = simulated("&".join(report["pieces"][piece] for piece in one["continuations"][value]))
        assert run.events[: one["count"]] == undecided.events[: one["count"]]
        assert chosen(run) == {value}


def test_a_round_says_why_the_oldest_message_waits():
    first = next(one for one in report_of("seed=1")["rounds"] if one["intervenes"])
    assert first["text"] == (
        "The oldest message is “Accept y in ballot 2” from P2 to A2. If it arrived at once, y "
        "would be chosen, so it waits until the adversary has fired the retry timer of P1 early "
        "and “Prepare ballot 3” from P1 to A2 has arrived."
    )


def test_the_faults_and_the_network_of_the_shown_run_do_not_matter():
    assert report_of("net=2-5&loss=0.5&live=1&do=crash:a1@0") == report_of("seed=1")


def test_the_tour_has_the_link_that_the_page_recognises():
    tour = Path(protocols.__file__).parent / "teaching/lessons/tours/flp.md"
    link = report_of("backoff=1")["scenario"]
    assert f"[delayed]: https://parley.example/{link}#" in tour.read_text("utf-8")


@pytest.mark.parametrize(
    ("slug", "query", "reason"),
    [
        ("raft", "n=3", "not Raft"),
        ("paxos", "proposers=1", "a proposer for each value"),
        ("paxos", "q1=1", "only one value can be chosen"),
        ("paxos", "learners=1", "With learners"),
        ("paxos", "acceptors=6", "6 acceptors"),
        ("paxos", "accepted=1x-0-0", "without votes"),
        ("paxos", "mutation=skips-promise", "without a deliberate bug"),
    ],
)
def test_unsuitable_parameters_are_refused_with_the_reason(slug, query, reason):
    with pytest.raises(protocols.Refused, match=reason):
        report_of(query, slug)
