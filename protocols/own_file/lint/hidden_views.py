"""Warns about a view in a person's own file that no run shows, as when `return` is forgotten."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product
from typing import Final

from protocols.kernel.authoring.free_play import usual_requests_of
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import ProtocolWarning
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.scenario.validation import choices
from protocols.search.counterexample.fresh_run import fresh_simulation
from protocols.story.facts.free_play import free_play_scenario
from protocols.story.readers.annotations import Annotations

TRIAL_EVENTS_MAX: Final = 2_000
"""of each scenario"""
LONG_TRIAL_TICKS: Final = 400
REQUEST_EVERY_TICKS: Final = 20


def hidden_views(protocol: type[Protocol]) -> Iterator[ProtocolWarning]:
    """Runs the protocol's scenarios until each view has appeared, which usually takes one tick."""
    hidden = {view.name for view in protocol.state_views}
    try:
        for scenario in _scenarios(protocol):
            if not hidden:
                return
            hidden = _still_hidden(scenario, hidden)
    except Exception, SystemExit:
        return  # the run that the author opens reports the mistake
    for view in protocol.state_views:
        if view.name in hidden:
            said = f"The view `{view.name}` shows nothing in free play or in any preset."
            advice = "Check its `return` and its `per`." if view.per else "Is `return` missing?"
            yield ProtocolWarning(*first_line(view.method), f"{said} {advice}")


def _scenarios(protocol: type[Protocol]) -> Iterator[Scenario]:
    yield free_play_scenario(protocol).with_ending()
    for preset in protocol.presets:
        yield parse_scenario(f"{protocol.slug()}/?{preset.query}", lambda _: protocol)
    yield _with_many_requests(free_play_scenario(protocol))


def _with_many_requests(free_play: Scenario) -> Scenario:
    """A view may be meant for long runs. The first node that takes the usual request gets many."""
    usual = (one.request for one in usual_requests_of(type(free_play.protocol)))
    for name, (node, place) in product(usual, free_play.protocol.places.items()):
        if name in place.seat.role.handlers.requests:
            args = tuple((key, values[0]) for key, values in choices(place, name).items())
            ticks = range(REQUEST_EVERY_TICKS, LONG_TRIAL_TICKS, REQUEST_EVERY_TICKS)
            requests = [Request(node, name, args, tick) for tick in ticks]
            return free_play._replace(live=True, until=LONG_TRIAL_TICKS).doing(requests)
    return free_play


def _still_hidden(scenario: Scenario, hidden: set[str]) -> set[str]:
    """The run is a fresh one, so it prints nothing and changes no variable of the author's."""
    with fresh_simulation(scenario) as simulation:
        annotations, count = Annotations(simulation.live.machine, simulation.events), 0
        while hidden and count < TRIAL_EVENTS_MAX and not simulation.done:
            simulation.advance()
            for number in range(count, len(simulation.events)):
                shown = annotations.beside(number).get("views", ())
                hidden = hidden - {view.partition(":")[0] for view in shown}
            count = len(simulation.events)
    return hidden
