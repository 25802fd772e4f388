"""The group under which the list of scenarios shows a preset.

A run is beyond the limits if it has more faults than the protocol tolerates, or if it ends with a
property that is violated or not reached. Any other run has tolerated faults, or none.

The group is read from the link: simulating all presets would delay the first page by a second.
Where only the run shows the group, the preset declares it. A test compares both with the runs.
"""

from __future__ import annotations

from collections import Counter

from protocols.kernel.authoring.fault import Fault, counted_nodes
from protocols.kernel.authoring.mutation import NONE
from protocols.kernel.authoring.preset import Group
from protocols.kernel.scenario.intervention import (
    Clock,
    Crash,
    Delay,
    Lag,
    Pause,
    PowerLoss,
    Recover,
    Traitor,
    Twin,
    Wipe,
    kind_of,
)
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.scenario.validation import MENU


def group_of(scenario: Scenario) -> Group:
    """Compares the faults that the link names with the protocol's budget."""
    if scenario.protocol.mutation != NONE:
        return "bug"
    budget, network = scenario.protocol.budget(), scenario.network
    used = Counter(MENU[kind] for kind in map(kind_of, scenario.do) if kind in MENU)
    used[Fault.DROP] += network.loss != "0"
    # A timeout that the protocol allows at any tick only chooses which node acts first.
    disturbed = any(count for kind, count in used.items() if kind is not Fault.TIMER)
    extra = max((one.ticks for one in scenario.do if isinstance(one, Delay)), default=0)
    longest = max([network.hi, *(one.ticks for one in scenario.do if isinstance(one, Lag))])
    used[Fault.DELAY] = budget.delay is not None and longest + extra > budget.delay
    of_nodes = (Crash, PowerLoss, Wipe, Recover, Pause, Clock, Traitor, Twin)
    hits = [(one.node, MENU[kind_of(one)]) for one in scenario.do if isinstance(one, of_nodes)]
    if budget.broken(used, sorted(counted_nodes(budget, hits))):
        return "beyond"
    return "tolerated" if disturbed else "normal"
