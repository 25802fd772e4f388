"""Whether a counterexample stays within the faults that its search was allowed."""

from __future__ import annotations

from typing import Final

from protocols.kernel.authoring.fault import AnyFault, Budget, Fault, counted_nodes
from protocols.kernel.scenario.intervention import kind_of
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.scenario.timing_faults import at_will
from protocols.kernel.scenario.validation import MENU
from protocols.kernel.simulation.simulation import Simulation
from protocols.search.counterexample.counterexample import property_numbers
from protocols.search.counterexample.shrink import AT_WILL
from protocols.search.counterexample.twins import TWIN, Bounds

WIDENED_ONLY: Final = (Fault.PARTITION, Fault.PAUSE)
"""the faults whose number only a widened search can bound"""


def is_allowed(run: Scenario, name: str, given: Scenario, faults: Bounds) -> bool:
    """Whether the run needs only these faults until it violates the property of that name.

    `given` is the scenario from which the search started. The simulation does the counting, because
    a search without time cannot: to follow its steps, a run may need early timers or late messages.
    """
    (number,) = property_numbers(run, (name,))
    simulation = Simulation(run)
    live = simulation.live
    if live.delay_max is not None:  # the network's own delays were asked for
        live.delay_max = max(live.delay_max, run.network.hi)
    while number not in live.world.broken and simulation.advance():
        pass
    budget = run.protocol.budget()
    if budget.essential & counted_nodes(budget, live.world.hits) and _are_tolerated(budget, faults):
        return False
    most = {**faults, Fault.TRAITOR: faults.get(Fault.TRAITOR, 0) + faults.get(TWIN, 0)}
    free = _changes_of_timing(run, faults) | _faults_of(given)
    return all(
        kind in free or count <= most.get(kind, 0) for kind, count in live.world.used.items()
    )


def _are_tolerated(budget: Budget, faults: Bounds) -> bool:
    """Whether these bounds ask only for tolerated faults, which spare the essential nodes."""
    faulty = [""] * sum(faults.get(kind, 0) for kind in budget.counting)
    return not budget.broken(dict(faults), faulty)


def _changes_of_timing(run: Scenario, faults: Bounds) -> frozenset[AnyFault]:
    """The faults that need no bound, because the protocol does not rely on their absence."""
    harmless = at_will(run) | (AT_WILL & run.protocol.tolerates().free)
    return harmless.difference(kind for kind in WIDENED_ONLY if kind in faults)


def _faults_of(given: Scenario) -> set[AnyFault]:
    """The kinds of faults that the scenario's own interventions and network cause."""
    kinds = {MENU[kind] for one in given.do if (kind := kind_of(one)) in MENU}
    if float(given.network.loss):
        kinds.add(Fault.DROP)
    if not given.network.fifo:
        kinds.add(Fault.OVERTAKE)
    if given.protocol.rounds() and given.network.hi > given.round_ticks:
        kinds.add(Fault.DELAY)
    return kinds
