"""An untimed run is only useful if the simulation can take the same steps."""

import pytest

from protocols import Fault, catalogue, describe, parse
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.simulation.simulation import Simulation
from protocols.search.analysis.solve_challenge import asked, shrink_within
from protocols.search.counterexample.counterexample import property_numbers
from protocols.search.guided.allowance import Spent, allowance_of
from protocols.search.guided.novelty import Features
from protocols.search.guided.requests import declared_requests
from protocols.search.random_walk.random_stream import RandomStream
from protocols.search.untimed.as_given import untimed_runs
from protocols.search.untimed.campaign import can_be_untimed
from protocols.search.untimed.inputs import Inputs
from protocols.search.untimed.moves import Moves
from protocols.search.untimed.run import UntimedRun
from protocols.search.untimed.to_scenario import to_scenario
from tests.support.variants import sampled


def is_untimed(scenario, faults=None):
    allowance = allowance_of(scenario.protocol, faults, is_beyond=False)
    return can_be_untimed(scenario, list(range(len(scenario.protocol.properties))), allowance)


def free_play(slug):
    return parse(describe(slug)["free_play"])


def random_run(scenario, allowance, seed):
    stream, machine = RandomStream(seed), StateMachine(scenario.protocol)
    spent, traitors = Spent(allowance), frozenset()
    node = stream.choice(list(machine.places))
    if seed % 2 and spent.allows(Fault.TRAITOR, node):
        spent, traitors = spent.with_fault(Fault.TRAITOR, node), frozenset({node})
    inputs = Inputs(machine, Features(machine), stream)
    run = UntimedRun(inputs, traitors, fifo=scenario.network.fifo)
    moves = Moves(run, spent, declared_requests(scenario.protocol), lambda _: 0, stream)
    for number in range(12):
        list(moves.move(is_first=not number))
    return run


def simulated(scenario, run, allowance):
    may_drop = allowance.is_free(Fault.DROP)
    simulation = Simulation(to_scenario(scenario, run, may_drop=may_drop), run.inputs.machine)
    while simulation.advance():
        pass
    return simulation.live.world


@pytest.mark.parametrize(
    "slug", sampled([slug for slug in catalogue() if is_untimed(free_play(slug))])
)
def test_the_simulation_ends_in_the_same_states(slug):
    scenario = free_play(slug)
    allowance = allowance_of(scenario.protocol, None, is_beyond=False)
    for seed in range(8):
        run = random_run(scenario, allowance, seed)
        assert simulated(scenario, run, allowance).states == run.states, seed


def test_bounds_on_faults_are_kept():
    scenario, most = free_play("paxos"), {Fault.CRASH: 1, Fault.DUPLICATE: 1}
    allowance = allowance_of(scenario.protocol, most, is_beyond=False)
    for seed in range(20):
        run = random_run(scenario, allowance, seed)
        world = simulated(scenario, run, allowance)
        assert world.states == run.states
        for fault in (Fault.CRASH, Fault.DUPLICATE, Fault.RECOVER, Fault.DROP):
            assert world.used.get(fault, 0) <= most.get(fault, 0)


@pytest.mark.soak
@pytest.mark.parametrize("fifo", [0, 1])
def test_a_search_as_given_keeps_all_requests_and_drops_nothing(fifo):
    requests = ("r1:submit:command=a@0", "r2:submit:command=b@0", "r2:submit:command=c@9")
    query = "".join(f"&do=request:{one}" for one in requests)
    start = parse(f"multi-paxos/?mutation=ignores-accepted&fifo={fifo}{query}")
    wanted = property_numbers(start, ("agreement",))
    turns = untimed_runs(start, {}, wanted, 1, shrink_within(start, {}))
    found = next(one.found for one in turns if one.found)
    assert asked(found.scenario) == asked(start)
    assert (found.scenario.values, found.faults) == (start.values, 0)


@pytest.mark.parametrize("slug", ["bully", "three-phase-commit", "byzantine-generals"])
def test_a_protocol_that_relies_on_time_is_always_simulated(slug):
    assert not is_untimed(free_play(slug))
