"""A run with a goal goes on until the nodes have reacted to its interventions, and no longer."""

import pytest

import protocols
from protocols import Protocol, Run
from protocols.kernel import (
    Budget,
    Message,
    Network,
    Node,
    Seat,
    liveness,
    param,
    started,
    timeout,
    upon,
)
from protocols.kernel.scenario.link_parser import parse_scenario
from tests.support.kernel.chatter import EVERY_FAULT

RAFT = "raft/?n=3&do=fire:s1.election@2"


class Beat(Message):
    number: int


class Sender(Node["Detector"]):
    sent: int = 0

    @started
    @timeout("beat")
    def beat(self):
        self.sent += 1
        self.send("b", Beat(self.sent))
        self.set_timer("beat", 4)


class Watcher(Node["Detector"]):
    heard: bool = False
    missed: int = 0
    suspects: bool = False

    @upon(Beat)
    def hear(self, sender, beat):
        self.heard, self.missed = True, 0
        self.set_timer("check", self.protocol.wait)

    @timeout("check")
    def check(self):
        self.missed += 1
        self.suspects |= self.missed >= self.protocol.misses
        self.set_timer("check", self.protocol.wait)


class Detector(Protocol):
    """Its state never repeats, and no property reads what the watcher suspects."""

    title, family = "Detector", "Toys"
    faults, network = EVERY_FAULT, Network(1, 1)
    roles, messages = (Sender, Watcher), (Beat,)
    wait: int = param(5, lo=5, hi=500)
    misses: int = param(1, lo=1, hi=99)

    def seats(self):
        return [Seat("a", Sender, "A"), Seat("b", Watcher, "B")]

    def tolerates(self):
        return Budget()

    @liveness("B hears A", ends=True)
    def heard(self, view):
        return None if view.get("b", Watcher).heard else "B has not heard A."


def detector(query: str) -> dict:
    return Run(parse_scenario(f"detector/?{query}", lambda _: Detector)).finish().report()


def finished(link: str) -> Run:
    return Run(protocols.parse(link)).finish()


@pytest.mark.soak
@pytest.mark.parametrize(
    "query",
    [
        "do=crash:a@10",
        "do=cut:a~b@10",
        "do=hold:a/b@10",
        "do=pause:a@10-14",
        "do=traitor:a:silent@10",
        "do=drop:a~b.Beat.60",
        "do=delay:a~b.Beat.9:3",
        "do=deliver:a~b.Beat.9@90",
        "do=crash:a@a~b.Beat.9",
        "do=fire:a.beat.9@90",
        "do=fire:b.check.9@1",
        "wait=300&do=cut:a/b@10",
        "misses=70&do=cut:a/b@10",
        "misses=70&do=crash:a@10",
        "misses=70&until=900&do=fire:a.beat@390",
        "misses=20&loss=0.1&do=crash:a@30",
    ],
)
def test_the_watcher_notices_the_fault_before_the_run_ends(query):
    report = detector(query)
    assert report["nodes"]["b"]["state"]["suspects"]
    assert (report["end"]["reason"], report["ineffective"]) == ("goal", [])


@pytest.mark.parametrize(
    ("query", "tick"),
    [("", 1), ("do=cut:b~a@10", 10), ("do=drop:a~b.Beat.999", 1), ("do=copy:a~b.Beat.9", 32)],
)
def test_a_counter_does_not_keep_the_run_going(query, tick):
    assert detector(query)["end"] == {"at": tick, "reason": "goal"}


def test_a_run_stops_at_its_last_tick_if_the_reaction_comes_later():
    assert detector("wait=500&do=cut:a/b@10")["end"]["reason"] == "horizon"


@pytest.mark.parametrize("fault", ["cut:s1/s2,s3@10", "cut:s1~s2,s3@10", "hold:s1/s2,s3@10"])
def test_raft_elects_a_new_leader_when_the_old_one_is_partitioned(fault):
    nodes = finished(f"{RAFT}&do={fault}").report()["nodes"]
    assert "leader" in {nodes[one]["state"]["role"] for one in ("s2", "s3")}


def test_the_new_chain_arrives_before_the_run_ends():
    late = "do=deliver:s2~m.Alive.3@26&do=request:c1:update:value=b@15"
    nodes = finished(f"chain-replication/?n=3&net=2&{late}").report()["nodes"]
    assert nodes["c1"]["state"]["chain"] == ["s1", "s3"]


def test_a_branch_without_a_late_intervention_ends_as_a_new_run_does():
    long = finished(f"{RAFT}&do=drop:s1~s2.AppendEntries.20")
    assert long.report()["ineffective"] == []
    branch, _ = long.branch(protocols.parse(RAFT))
    assert branch.finish().events == finished(RAFT).events
