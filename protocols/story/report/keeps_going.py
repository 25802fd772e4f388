"""Whether a protocol's free play keeps going or decides once."""

from __future__ import annotations

from typing import Final

from protocols.kernel.authoring.named_lie import lies_of
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import ProtocolBug, ProtocolMistake
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.simulation.simulation import Simulation
from protocols.story.facts.free_play import free_play_scenario
from protocols.story.readers.muted import muted
from protocols.story.readers.request_button import usual_request_of

RESTS_WITHIN_EVENTS: Final = 1_000
"""a free play without faults that has more events counts as endless"""


def keeps_going(protocol: type[Protocol]) -> bool:
    """Whether the free play takes requests or never comes to rest. Otherwise it decides once.

    Only a protocol with strategies or named lies is simulated to find that out.
    """
    scenario = free_play_scenario(protocol)._replace(until=protocol.horizon)
    if usual_request_of(scenario.protocol):
        return True
    if scenario.protocol.rounds():
        return False
    if not (protocol.strategies() or lies_of(protocol)):
        return False  # a trial would show a mistake in a handler as one of loading the file
    try:
        with muted(protocol):
            # With a shared machine, a step that is cached here would not print in the run.
            trial = Simulation(scenario, StateMachine(scenario.protocol))
            while len(trial.events) < RESTS_WITHIN_EVENTS and trial.advance():
                pass
    except ProtocolBug, ProtocolMistake:
        return False  # the run reports the mistake
    return trial.live.world.ended != "quiescence"
