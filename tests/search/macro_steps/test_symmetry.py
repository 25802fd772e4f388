"""Symmetry reduction: the names of equal nodes make no difference."""

from itertools import permutations

import pytest

from protocols import parse
from protocols.kernel.common.values import freeze
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.simulation.simulation import Simulation
from protocols.search.macro_steps.symmetry import SymmetryReduction, renamed

SERVERS = ("s1", "s2", "s3")


def keys(*queries: str, asked: tuple[str, ...] = ("", "", "")) -> list[object]:
    """What the ends of these runs are like."""
    machine = StateMachine(parse(queries[0]).protocol)
    symmetry = SymmetryReduction(machine.places, asked, machine.state)
    return [symmetry.key(end(query, machine), [()] * 3) for query in queries]


def end(query: str, machine: StateMachine) -> list[int]:
    simulation = Simulation(parse(query), machine)
    while simulation.advance():
        pass
    return list(simulation.live.world.states.values())


def led_by(server: str, without: str) -> str:
    """Elected by the third server; the one it is `without` hears nothing of it."""
    lost = "".join(
        f"&do=drop:{server}~{without}.{kind}" for kind in ("RequestVote", "AppendEntries")
    )
    return f"raft/?n=3&until=6&do=fire:{server}.election@1{lost}"


def test_whoever_leads_it_is_the_same() -> None:
    *led, nobody = keys(*(led_by(*pair) for pair in permutations(SERVERS, 2)), "raft/?n=3&until=6")
    assert len(set(led)) == 1
    assert nobody not in led


def test_whoever_is_asked_for_something_else_is_somebody() -> None:
    first, second, third = keys(
        led_by("s1", "s2"), led_by("s2", "s3"), led_by("s3", "s2"), asked=("a", "b", "b")
    )
    assert second == third != first


def test_where_the_order_of_ids_is_a_rule_everybody_is_somebody() -> None:
    assert len(set(keys(*(f"bully/?n=3&do=crash:{node}@0" for node in "123")))) == 3


@pytest.mark.parametrize("order", list(permutations("abc")))
def test_a_name_is_replaced_wherever_it_stands(order: tuple[str, ...]) -> None:
    names = dict(zip("abc", order, strict=True))
    value = freeze(({"a": ["b", "x"], "c": 1}, {"b", "c"}, None))
    back = {new: old for old, new in names.items()}
    assert renamed(renamed(value, names), back) == value
    assert renamed(value, names) == freeze(
        ({names["a"]: [names["b"], "x"], names["c"]: 1}, {names["b"], names["c"]}, None)
    )
