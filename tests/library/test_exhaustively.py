"""Every untimed run of some protocols in the small: none is wrong, and each mistake is found."""

import pytest

import protocols
from protocols import Fault
from tests.support.library.entering import asking, everybody

CRASH, RECOVER, DROP, COPY = Fault.CRASH, Fault.RECOVER, Fault.DROP, Fault.DUPLICATE
TWO, THREE = asking((0, 0), (1, 0)), everybody(3)
ATOMIC = ("agreement", "all_yes")
VALUES = ("same_value", "right_value")
ENTERING = ("mutual_exclusion", "everyone_enters")
MILK = "a:remove:item=milk", "b:add:item=milk", "a:gossip", "b:gossip", "b:remove:item=milk"
LIST = "".join(f"&do=request:{one}@{at}" for at, one in enumerate(MILK))
TELLING = "".join(f"&do=request:{one}:gossip@0" for one in "abc")
ELECTION = ("one_leader", "highest", "known")
PAYING = ((0, 1, 0), (0, 1, 2), (1, 0, 0))  # before the snapshot, after it, and at any time
PAY = "".join(f"&do=request:{a}:pay:to={b},amount=10@{at}" for a, b, at in PAYING)
SNAPSHOT = f"&do=request:0:snapshot@1{PAY}"
TALK = "".join(f"&do=request:{one}:write:text=ill@{at}" for one, at in [(0, 0), (0, 1), (1, 0)])

SOUND = [
    ("two-phase-commit/?n=1", {CRASH: 2, RECOVER: 2}, ATOMIC),
    ("two-phase-commit/?n=2", {CRASH: 1}, ATOMIC),
    ("three-phase-commit/?n=2", {CRASH: 2}, (*ATOMIC, "everybody_learns")),
    (f"ricart-agrawala/?n=3{THREE}", {}, (*ENTERING, "in_order")),
    (f"lamport-mutex/?n=3{TWO}", {}, (*ENTERING, "in_order")),
    (f"lamport-mutex/?n=3&spare=1{TWO}", {}, (*ENTERING, "in_order")),
    (f"maekawa/?{THREE[1:]}", {}, (*ENTERING, "one_borrower")),
    (f"suzuki-kasami/?n=3{THREE}", {}, (*ENTERING, "one_token")),
    (f"causal-broadcast/?n=3{TALK}", {}, ("causal_order", "once", "nothing_missed")),
    (f"chandy-lamport/?n=2{SNAPSHOT}", {}, ("adds_up", "consistent_cut", "completed")),
    ("ben-or/?ones=3", {CRASH: 1}, ("agreement", "validity", "close", "decided")),
    ("ring-election/?n=5&order=falling", {}, ELECTION),
    ("ring-election/?n=4&order=falling&algorithm=hirschberg-sinclair", {}, ELECTION),
    (f"crdt/?every=0{TELLING}", {COPY: 1}, (*VALUES, "converged")),
    (f"crdt/?every=0&data=or-set&n=2&start=alike{LIST}", {COPY: 1, CRASH: 1, RECOVER: 1}, VALUES),
]

FOUND = [
    # what is found, with the fewest faults that it takes
    ("two-phase-commit/?n=2", {CRASH: 1}, "everybody_learns", 1),
    ("two-phase-commit/?n=2&mutation=doubt-aborts", {CRASH: 1}, "agreement", 0),
    ("two-phase-commit/?n=1&mutation=silence-is-yes", {}, "all_yes", 0),
    ("three-phase-commit/?n=2", {CRASH: 1, DROP: 1}, "agreement", 2),
    ("three-phase-commit/?n=2&mutation=timers-alone", {CRASH: 1}, "agreement", 1),
    (f"ricart-agrawala/?n=2&mutation=no-tie-break{TWO}", {}, "everyone_enters", 0),
    (f"lamport-mutex/?n=2&mutation=no-waiting{TWO}", {}, "mutual_exclusion", 0),
    (f"lamport-mutex/?n=2&fifo=0{TWO}", {}, "mutual_exclusion", 0),
    (f"suzuki-kasami/?n=2&mutation=looks-not-back{TWO}", {}, "everyone_enters", 0),
    (f"chandy-lamport/?n=2&fifo=0{SNAPSHOT}", {}, "adds_up", 0),
    (f"chandy-lamport/?n=2&fifo=0{SNAPSHOT}", {}, "consistent_cut", 0),
    ("ring-election/?n=3&mutation=forwards-lower", {}, "one_leader", 0),
]


@pytest.mark.slow
@pytest.mark.parametrize(("text", "faults", "properties"), SOUND)
def test_no_run_within_the_bounds_is_wrong(text, faults, properties):
    found = protocols.explore(protocols.parse(text), faults, properties=properties)
    assert found.verdict == "none", found.found


@pytest.mark.slow
@pytest.mark.parametrize(("text", "faults", "name", "fewest"), FOUND)
def test_a_run_that_is_wrong_is_found(text, faults, name, fewest):
    one = protocols.explore(protocols.parse(text), faults, properties=(name,))
    assert one.verdict == "found" and one.found.faults == fewest
