"""Power losses, empty disks and fast or slow clocks: in runs, searches and pictures."""

import pytest

import protocols
from protocols import Fault, HardwareFault, Run, errors
from protocols.frontends.stage.rolling_run import RollingRun
from protocols.kernel import Budget, Message, Node, Seat, faults, started
from protocols.kernel.declaration_checks import check
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.pictures.plain_text.mermaid_diagram import mermaid
from protocols.pictures.plain_text.text_diagram import text
from protocols.pictures.svg_picture import svg
from protocols.search.counterexample.shrink import shrink_found
from protocols.search.random_walk.walk import wander
from protocols.search.untimed.as_given import untimed_runs
from protocols.story.facts.preset_groups import group_of
from tests.support.kernel.disk_toy import Client, Disk
from tests.support.kernel.toys import parse, run
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded

POWER_LOSS, EMPTY_DISK, CLOCK = HardwareFault


def disk(*do, query=""):
    return run("disk-toy/?" + "&".join([*query.split(), *(f"do={one}" for one in do)]))


def fired(*do):
    """When the timer fires that the store sets at tick 2, for ten ticks."""
    return [event.at for event in disk(*do).events if event.kind == "timer-fired"]


@pytest.mark.parametrize(
    ("do", "log", "flushed", "writes", "restarts"),
    [
        ("crash:s@5", ["old", "x"], ["old"], 1, 0),
        ("powerloss:s@5", ["old"], ["old"], 1, 0),
        ("powerloss:s@s~c.Stored recover:s@5", ["old"], ["old"], 1, 1),
        ("powerloss:s@5 crash:s@5", ["old"], ["old"], 1, 0),
        ("powerloss:s@13", ["old", "x"], ["old", "x"], 1, 0),
        ("wipe:s@13", [], [], 0, 1),
        ("crash:s@3 recover:s@4 crash:s@5 wipe:s@13", [], [], 0, 2),
    ],
)
def test_what_a_fault_leaves_of_the_state(do, log, flushed, writes, restarts):
    found = disk(*do.split())
    left = {"log": log, "log (flushed)": flushed, "writes": writes, "restarts": restarts}
    assert found.report()["nodes"]["s"]["state"] == left
    told = {}
    for event in found.events:
        told |= event.as_dict().get("state", {}) if event.node == "s" else {}
    assert told == left


@pytest.mark.parametrize(
    ("do", "tick"),
    [
        ("clock:s:25@0", 42),
        ("clock:s:25@6", 30),
        ("clock:s:400@0", 5),
        ("clock:s:30@3 clock:s:100@4 clock:s:30@5 clock:s:100@6 clock:s:40@7 clock:s:100@8", 14),
        ("clock:s:25@12", 12),
        ("clock:c:25@0", 12),
        ("clock:s:25@6 fire:s.flush@8", 8),
        ("pause:s@3-20 clock:s:25@15", 20),
        ("clock:s:50@0 crash:s@1 recover:s@1", 22),
    ],
)
def test_a_clock_scales_what_is_left_of_a_timer(do, tick):
    assert fired(*do.split()) == [tick]


def test_a_countdown_is_as_long_as_the_slow_clock_makes_it():
    (event,) = (one for one in disk("clock:s:25@0").events if one.kind == "timer-set")
    assert event.countdown == (42, 40)


def test_each_fault_counts_as_itself_and_breaks_its_own_assumption():
    budget = disk("wipe:s@3", "powerloss:s@5", "clock:c:50@1", "clock:c:100@2").report()["budget"]
    assert budget["used"] == {"nodes": 0, "wipe": 1, "powerloss": 1, "clock": 1}
    assert [said.partition("only if ")[2] for said in budget["broken"]] == [
        "no node loses power.",
        "no node loses its disk.",
        "all clocks run at the same speed.",
    ]


@pytest.mark.parametrize(
    ("counting", "exempt", "do", "faulty"),
    [
        (POWER_LOSS, "", "crash:c@3 powerloss:s@5", 1),
        (POWER_LOSS, "", "crash:c@3 crash:s@5", 0),
        (POWER_LOSS, "", "powerloss:c@3 powerloss:s@5", 2),
        (POWER_LOSS, "", "powerloss:s@3 recover:s@4 powerloss:s@5", 1),
        (POWER_LOSS, "c", "powerloss:c@3 powerloss:s@5", 1),
        (EMPTY_DISK, "", "crash:c@3 wipe:c@4 wipe:s@5", 2),
        (Fault.RECOVER, "", "crash:c@3 crash:s@3 recover:s@5", 1),
        (Fault.PAUSE, "", "pause:c@3-5 pause:s@3-5", 2),
        (CLOCK, "", "clock:c:50@1 clock:s:50@1", 2),
    ],
)
def test_only_a_fault_that_the_budget_counts_makes_a_node_faulty(
    monkeypatch, counting, exempt, do, faulty
):
    counted = frozenset([counting])
    tolerated = Budget(1, counted, Disk.faults - counted, exempt=frozenset(exempt.split()))
    monkeypatch.setattr(Disk, "tolerates", lambda _: tolerated)
    found = disk(*do.split())
    budget = found.report()["budget"]
    assert (budget["used"]["nodes"], budget["inside"]) == (faulty, faulty <= 1)
    assert group_of(found.scenario) == ("tolerated" if faulty <= 1 else "beyond")


@pytest.mark.parametrize(
    ("link", "said"),
    [
        ("office/?do=powerloss:1@3", "has no “powerloss”"),
        ("disk-toy/?do=clock:s:0@3", "cannot run at 0 %"),
        ("disk-toy/?do=clock:s:1001@3", "cannot run at 1001 %"),
        ("disk-toy/?do=clock:s:50@3&do=clock:s:25@3", "contradict"),
        ("disk-toy/?do=wipe:nobody@3", "no node “nobody”"),
        ("disk-toy/?do=powerloss:c@s~c.Stored", "does not send"),
    ],
)
def test_a_wrong_fault_is_refused(link, said):
    with pytest.raises(errors.Refused, match=said):
        parse(link)


@pytest.mark.soak
@pytest.mark.parametrize("kind", [Run, RollingRun])
def test_a_branch_equals_a_fresh_run(kind, monkeypatch):
    monkeypatch.setattr("protocols.run.SNAPSHOT_EVERY", 1)
    monkeypatch.setattr("protocols.frontends.stage.rolling_run.RECENT_SPACING", 1)
    for number in range(60):
        whole = random_scenario("disk-toy", seeded(number))
        for one in whole.do:
            branched, _ = kind(whole.remove(str(one))).finish().branch(whole)
            assert branched.finish().events == Run(whole).finish().events, (whole.text, one)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fsync", "allowed", "verdict"),
    [
        (0, {Fault.CRASH: 2, Fault.RECOVER: 2}, "none"),
        (0, {POWER_LOSS: 1}, "found"),
        (1, {POWER_LOSS: 2, Fault.RECOVER: 2}, "none"),
        (1, {EMPTY_DISK: 1}, "found"),
    ],
)
def test_each_search_uses_the_faults_of_disks(fsync, allowed, verdict):
    scenario = parse(f"disk-toy/?fsync={fsync}")
    by_steps = (one.found for one in untimed_runs(scenario, allowed, [0], 1, shrink_found))
    exploration = protocols.explore(scenario, allowed)
    assert exploration.verdict == verdict
    for found in (
        exploration.found,
        wander(scenario, allowed, walks=100).found,
        next(filter(None, by_steps), None),
    ):
        assert bool(found) == (verdict == "found")
        if found:
            assert found.faults == 1
            assert Run(found.scenario).finish().report()["budget"]["used"][next(iter(allowed))] == 1


@pytest.mark.parametrize(
    ("draw", "words"),
    [
        (text, ["loses power", "empty disk", "clock at 25 %"]),
        (svg, ["loses power", "empty disk", "clock at 25 %"]),
        (mermaid, ["loses power", "empty", "The clock of Store"]),
    ],
)
def test_pictures_name_each_fault(draw, words):
    drawn = draw(disk("clock:s:25@1", "powerloss:s@5", "wipe:s@8"))
    assert [one for one in words if one not in drawn] == []


class Own(Node):
    flushed: int = 0

    @started
    def begin(self):
        self.flush()

    def flush(self):
        self.flushed += 1


class Released(Disk):
    roles = (Client, Own)
    messages: tuple[type[Message], ...] = Disk.messages
    faults = faults(*Fault)

    def seats(self):
        return [Seat("s", Own, "Own")]

    def kept(self, view):
        pass


def test_a_role_may_have_its_own_flush_and_flushed():
    check(Released, ())
    found = Run(parse_scenario(f"{Released.slug()}/?", lambda _: Released)).finish()
    assert found.report()["nodes"]["s"]["state"] == {"flushed": 1}
    assert Released.faults.isdisjoint(HardwareFault)
