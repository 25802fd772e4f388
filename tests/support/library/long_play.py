"""Long runs of free play."""

from collections.abc import Iterator
from typing import Any

import protocols
from protocols import Refused, Scenario, Simulation
from protocols.kernel.execution.state_machine import StateMachine
from protocols.story.readers.request_button import FurtherButtons, request_button
from protocols.story.readers.request_trials import RequestTrials
from protocols.views.past import Past

WAITS_MAX = 20
"""intervals in a row in which a button may be disabled before it is given up"""


def free_play(slug: str) -> Scenario:
    return protocols.parse(protocols.describe(slug)["free_play"])


def after_each_press(slug: str, button: int, every_ticks: int) -> Iterator[Scenario]:
    """Free play one interval after each press of a button, until it is disabled or a limit is met.

    The main button has the number 0. `Player` would take many times as long, for its views.
    """
    scenario = free_play(slug)
    protocol = scenario.protocol
    machine = StateMachine(protocol)  # the shared one would make a later measurement too cheap
    simulation = Simulation(scenario, machine)
    past, main = Past(machine), request_button(protocol)
    further = FurtherButtons(protocol, RequestTrials(protocol))
    main_shown: dict[str, Any] = {}
    further_shown: list[dict[str, Any]] = []
    waits = 0
    requests: list[str] | None = None
    while main and waits < WAITS_MAX:
        while simulation.advance():
            pass
        world = simulation.snapshot()
        if world.ended.startswith("limit"):
            return
        if requests:
            yield scenario
        for event in simulation.events:
            past.read(event)
            main_shown = main.read(event, past) or main_shown
            further_shown = further.read(event, past) or further_shown
        requests = dict(enumerate([main_shown, *further_shown])).get(button, {}).get("do")
        waits, now, world.ended = 0 if requests else waits + 1, scenario.until, ""
        try:
            scenario = scenario.add(f"{requests[0]}@{now + 1}") if requests else scenario
            scenario = scenario.extended(now + every_ticks)
        except Refused:
            return
        simulation = Simulation(scenario, machine, world)
