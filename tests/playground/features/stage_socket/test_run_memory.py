"""Which sockets must forget their run when memory is short."""

from __future__ import annotations

from typing import NamedTuple

from playground.features.stage_socket.run_memory import RunMemory


class Somebody(NamedTuple):
    name: str
    busy: bool = False
    is_host: bool = False


def test_who_was_unheard_of_for_longest_lets_go_first() -> None:
    run_memory: RunMemory[Somebody] = RunMemory()
    anna, ben, carl = Somebody("anna"), Somebody("ben"), Somebody("carl")
    assert run_memory.keep(anna, 40, room=100) == []
    assert run_memory.keep(ben, 60, room=100) == []
    assert run_memory.keep(anna, 41, room=100) == [ben]
    assert run_memory.keep(carl, 59, room=100) == []
    assert run_memory.keep(carl, 60, room=100) == [anna]
    run_memory.leave(carl)
    run_memory.leave(carl)
    assert run_memory.total == 0


def test_a_busy_one_is_spared_while_there_is_an_idle_one() -> None:
    run_memory: RunMemory[Somebody] = RunMemory()
    first, idle, last = Somebody("f", True), Somebody("i"), Somebody("l", True)
    run_memory.keep(first, 50, room=100)
    run_memory.keep(idle, 10, room=100)
    assert run_memory.keep(last, 41, room=100) == [idle]
    assert run_memory.keep(last, 60, room=100) == [last]
    assert run_memory.keep(idle, 200, room=100) == [idle]


def test_a_busy_host_is_spared_although_its_run_is_the_largest() -> None:
    run_memory: RunMemory[Somebody] = RunMemory()
    host, student = Somebody("h", busy=True, is_host=True), Somebody("s", busy=True)
    assert run_memory.keep(host, 80, room=100) == []
    assert run_memory.keep(student, 30, room=100) == [student]
