"""How many events a turn of the simulation thread takes."""

from __future__ import annotations

from playground.infrastructure.transport import socket_limits
from playground.runs.simulator.simulation_thread import Pace


def test_turns_grow_while_they_are_short_and_shrink_when_one_is_long() -> None:
    pace = Pace()
    for _ in range(20):
        pace.took(0.0001)
    assert pace.count == socket_limits.chunk_events_max
    pace.took(socket_limits.turn_seconds * 2)
    assert pace.count == socket_limits.chunk_events_max // 2
    pace.took(socket_limits.turn_seconds * 0.6)
    assert pace.count == socket_limits.chunk_events_max // 2
    for _ in range(20):
        pace.took(1)
    assert pace.count == socket_limits.chunk_events_min
