"""The exhaustive search: arguments, results, and that the simulation shows what it finds."""

import pytest

import protocols
from benchmarks.models.transaction import Transaction
from protocols import Exploration, Fault, Run, explore, parse
from protocols.kernel.common.errors import Malformed, NotEnabled
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.search.exhaustive.fault_count import ENDLESS
from tests.support.kernel import countable_protocol as asking
from tests.support.variants import sampled


def found_by(query: str, name: str, **faults: int) -> Exploration:
    """What the search says of this property, with so many faults; any find is replayed in time."""
    scenario = asking.parse(f"asking/?{query}")
    found = explore(scenario, {Fault(k): v for k, v in faults.items()}, properties=(name,))
    if found.found:
        replays(found)
    return found


def replays(exploration: Exploration) -> None:
    """The simulation, told what was found, breaks the same property."""
    found = exploration.found
    assert found
    rows = Run(found.scenario).finish().report()["properties"]
    assert {one["name"]: one["status"] for one in rows}[found.name] == "violated"


class TestWhatMayHappen:
    def test_any_order_unless_channels_are_fifo(self):
        assert found_by("", "in_order").verdict == "found"
        assert found_by("fifo=1", "in_order").verdict == "none"

    def test_where_delays_are_bounded_a_timer_waits_for_what_is_on_its_way(self):
        assert found_by("bounded=1", "patient").verdict == "none"
        assert found_by("bounded=0", "patient").found.faults == 0
        assert found_by("bounded=1", "patient", timer=1).found.faults == 1

    def test_a_loss_is_counted(self):
        assert found_by("bounded=1", "patient", drop=0).verdict == "none"
        assert found_by("bounded=1", "patient", drop=2).found.faults == 1  # the answer's

    def test_a_crash_between_two_sends(self):
        assert found_by("clerks=2&fifo=1", "equal").verdict == "none"
        found = found_by("clerks=2&fifo=1", "equal", crash=1).found
        assert found.faults == 1
        assert "crash:a@a~c1.Ask" in found.scenario.text  # as it comes up

    def test_a_crash_leaves_what_is_durable(self):
        assert found_by("", "kept").verdict == "none"
        assert found_by("", "kept", crash=1).found.faults == 1

    def test_coins_fall_both_ways(self):
        assert found_by("", "heads", crash=1).verdict == "none"
        assert found_by("", "heads", crash=1, recover=1).found.faults == 2

    def test_a_copy_arrives_twice(self):
        assert found_by("clerks=2", "equal").verdict == "none"
        assert found_by("clerks=2", "equal", duplicate=1).found.faults == 1

    @pytest.mark.slow
    def test_copies_may_be_without_end(self):
        counts = parse("raft/?n=4&mutation=counts-copies")
        bounds = {"properties": ("election_safety",), "timeouts_max": 2}
        found = explore(counts, {Fault.DUPLICATE: ENDLESS}, **bounds)
        assert found.found.faults == 0  # they cost nothing
        replays(found)

    def test_requests_are_made_at_any_moment(self):
        assert found_by("do=request:c1:forget@7", "kept").found.steps == 2

    def test_a_run_that_is_stuck_breaks_liveness(self):
        assert found_by("bounded=1", "content").verdict == "none"
        assert found_by("bounded=1", "content", crash=1).found.faults == 1


class TestWords:
    def test_it_gives_up_at_a_bound_and_says_which(self):
        scenario = parse("bully/?n=3&do=request:1:elect@1")
        names = ("one_leader",)
        for bounds, said in (
            ({"states_max": 50}, "50 states"),
            ({"steps_max": 3}, "3 steps"),
            ({"stop": lambda: True}, "time"),
        ):
            given_up = explore(scenario, properties=names, **bounds)
            assert (given_up.verdict, given_up.bound) == ("gave up", said)

    @pytest.mark.soak
    def test_what_tries_for_ever_is_searched_by_timeouts(self):
        """Else it would never come to the first fault."""
        vote = parse("raft/?n=3&mutation=forgets-vote")
        bounds = {Fault.CRASH: 1, Fault.RECOVER: 1}
        found = explore(vote, bounds, properties=("election_safety",))
        assert (found.found.faults, found.timeouts, found.clean) == (2, 2, 0)
        sound = explore(vote.mended(), bounds, states_max=5_000)
        assert (sound.verdict, sound.timeouts) == ("gave up", 1)  # with one there is nothing

    def test_what_only_goes_round_in_circles_is_searched_to_the_end(self):
        found = explore(parse("chain-replication/?"))
        assert (found.verdict, found.timeouts) == ("none", None)

    @pytest.mark.parametrize("do", ["drop:1~2.Election", "crash:3@1", "fire:1.answer@9"])
    def test_what_has_no_meaning_without_time_is_refused(self, do: str):
        with pytest.raises(NotEnabled, match="without time"):
            explore(parse(f"bully/?n=3&do={do}"))

    def test_a_property_that_is_none_is_refused(self):
        with pytest.raises(Malformed, match="one_leader"):
            explore(parse("bully/?n=3"), properties=("one_boss",))

    def test_faults_that_it_does_not_know_are_refused(self):
        with pytest.raises(NotEnabled, match="pause"):
            explore(parse("bully/?n=3"), {Fault.PAUSE: 1})


PROPOSE = "&".join(f"do=request:p{i}:propose:value={value}@0" for i, value in enumerate("xyz", 1))
TWO = PROPOSE.rpartition("&")[0]
# Unique configurations and moves that lead to them: a change of either is a change of what is
# searched, and wants a reason. Who specifies Paxos by what acceptors hold and what was ever sent
# counts far fewer: here proposers are nodes too, and what each has heard so far is part of it all.
PINNED = [
    ("byzantine-generals/?n=3&m=1", {"traitor": 1}, ("ic1",), 135, 142),
    ("byzantine-generals/?n=4&m=1", {"traitor": 1}, None, 540, 650),
    ("bully/?n=3&do=request:1:elect@1", {"crash": 1}, ("one_leader",), 334, 1053),
    ("two-phase-commit/?n=1", {"crash": 1, "recover": 1}, ("agreement", "all_yes"), 320, 580),
    ("two-phase-commit/?n=2", {}, None, 3251, 9345),
    ("two-phase-commit/?n=2", {"drop": 1}, None, 11831, 40889),
    (f"paxos/?nack=0&acceptors=2&{TWO}", {}, None, 361, 771),
    (f"paxos/?nack=0&acceptors=2&proposers=3&{PROPOSE}", {}, None, 6859, 19516),
    (f"paxos/?nack=0&{TWO}", {}, None, 45369, 126283),
    ("raft/?n=3", {}, None, 9184, 21898),
]


@pytest.mark.soak
@pytest.mark.parametrize(("text", "faults", "names", "unique", "generated"), PINNED)
def test_nothing_is_left_out_and_nothing_found(text, faults, names, unique, generated):
    timeouts = {"paxos": 0, "raft": 2}.get(text.partition("/")[0])  # else they try for ever
    bounds = {Fault(kind): most for kind, most in faults.items()}
    found = explore(parse(text), bounds, properties=names, timeouts_max=timeouts)
    assert (found.verdict, found.unique, found.generated) == ("none", unique, generated)


@pytest.mark.parametrize(("n", "unique", "generated"), [(3, 288, 1_146), (5, 8_832, 58_146)])
def test_it_counts_what_others_count(n, unique, generated):
    """Stateright's `examples/2pc.rs` pins the same numbers; the benchmark has its largest."""
    scenario = parse_scenario(f"transaction/?n={n}", lambda _: Transaction)
    found = explore(scenario, {Fault.DUPLICATE: ENDLESS})
    assert (found.verdict, found.unique, found.generated) == ("none", unique, generated)


CLASSICS = [
    ("byzantine-generals/?n=3&m=1", {"traitor": 1}, "ic2", 1),
    ("byzantine-generals/?n=4&m=1", {"traitor": 2}, "ic1", 2),
    ("two-generals/?", {"drop": 1}, "agreement", 1),
    ("bully/?n=3&do=request:1:elect@1", {"drop": 2}, "one_leader", 2),
    ("three-phase-commit/?n=2", {"timer": 1}, "agreement", 1),
    ("two-phase-commit/?n=2", {"crash": 1}, "everybody_learns", 1),
]


@pytest.mark.slow
@pytest.mark.parametrize(("text", "faults", "name", "fewest"), CLASSICS)
def test_the_classics_are_found_with_the_fewest_faults(text, faults, name, fewest):
    search = explore(
        parse(text), {Fault(k): v for k, v in faults.items()}, properties=(name,), steps_max=40
    )
    assert search.verdict == "found"
    assert search.found.faults == fewest
    replays(search)


SEARCHED = {Fault.DROP, Fault.CRASH, Fault.DUPLICATE, Fault.TIMER, Fault.TRAITOR}


@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_whatever_is_found_is_real(slug: str):
    """One fault of each kind, few configurations: every violation happens in time as well."""
    scenario = parse(f"{slug}/?")
    for fault in scenario.protocol.faults & SEARCHED:
        search = explore(scenario, {fault: 1}, states_max=1_500)
        if search.found:
            replays(search)
