"""How much one socket may ask for: both sides of each limit, under a clock of the test's own."""

from __future__ import annotations

from playground.features.stage_socket.consumer import frame_limits
from playground.infrastructure.security.frame_limits import Verdict
from playground.infrastructure.transport import socket_limits


def test_a_burst_passes_and_one_more_is_refused() -> None:
    gate = frame_limits(0)
    assert {gate.judge(0) for _ in range(int(socket_limits.commands_burst))} == {Verdict.PASS}
    assert gate.judge(0) is Verdict.REFUSE
    assert gate.judge(1 / socket_limits.commands_per_second) is Verdict.PASS


def test_the_allowed_rate_is_never_refused() -> None:
    gate = frame_limits(0)
    step = 1 / socket_limits.commands_per_second
    assert {gate.judge(number * step) for number in range(1_000)} == {Verdict.PASS}


def test_who_does_not_take_a_no_is_shown_the_door() -> None:
    gate = frame_limits(0)
    verdicts = [
        gate.judge(0)
        for _ in range(int(socket_limits.commands_burst + socket_limits.strikes_burst) + 1)
    ]
    assert verdicts.count(Verdict.REFUSE) == socket_limits.strikes_burst
    assert verdicts[-1] is Verdict.CLOSE


def test_a_patient_client_may_ask_for_long_runs_again() -> None:
    gate = frame_limits(0)
    gate.sent(0, int(socket_limits.bytes_burst))
    assert gate.judge(0) is Verdict.PASS
    gate.sent(0, 1_000_000)
    assert gate.judge(0) is Verdict.REFUSE
    assert gate.judge(1) is Verdict.PASS
