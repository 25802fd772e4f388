"""Random parameters with which a protocol guarantees something."""

from collections import Counter
from functools import cache
from itertools import islice
from math import inf
from random import Random

import protocols
from protocols import Fault, Refused, Scenario

LARGE_NODES = 5
"""of one role: then the minority of a partition has a leader and a follower"""
NODES_MAX = 11
UNEVEN_NETWORK_SHARE = 0.4
DRAWS_MAX = 300


@cache
def free_play(slug: str) -> Scenario:
    """If it lacks a safeguard on purpose, that parameter has its default."""
    usual = protocols.parse(protocols.describe(slug)["free_play"])
    if not usual.protocol.budget().nothing:
        return usual
    others = (changed(usual, {one.name: one.default}) for one in usual.protocol.parameters)
    return usual._replace(protocol=next(one for one in others if one and not one.budget().nothing))


def changed(usual, values):
    """None if the protocol refuses them."""
    try:
        return type(usual.protocol)(**usual.values | values)
    except Refused:
        return None


def _roles(protocol):
    return Counter(place.seat.role for place in protocol.places.values())


def near_value(parameter, usual, rng):
    if parameter.type == "int":
        lowest = max(parameter.lo, usual * 2 // 3 if usual > 5 else 0)
        highest = min(parameter.hi, max(usual + 2, usual * rng.choice((1, 2, 3))))
        return rng.choice((rng.randint(lowest, highest),) * 3 + tuple(parameter.varied))
    return not usual if parameter.type == "switch" else rng.choice(parameter.choices or (usual,))


def _any_value(parameter, usual, rng):
    if parameter.type != "int":
        return near_value(parameter, usual, rng)
    highest = min(parameter.hi, parameter.lo + rng.choice((2, 8, 60)))
    return rng.randint(parameter.lo, highest)


def _with_guarantees(slug, fixed, share, rng, value_of=near_value):
    """Each parameter changes with the chance `share`, which grows while nothing is guaranteed."""
    usual = free_play(slug)
    free = [one for one in usual.protocol.parameters if one.name != "mutation"]
    for draw in range(DRAWS_MAX):
        chosen = [one for one in free if rng.random() < share + draw / DRAWS_MAX]
        values = {one.name: value_of(one, usual.values[one.name], rng) for one in chosen}
        made = changed(usual, values | fixed)
        if made and len(made.places) <= NODES_MAX:
            budget = made.budget()
            if not budget.nothing and (budget.delay is None or budget.delay >= usual.network.hi):
                return made
    return None


@cache
def cluster_sizes(slug: str) -> tuple[dict, dict]:
    """The values for the smallest cluster that tolerates a fault, and for a large one."""
    usual = free_play(slug)
    roles = _roles(usual.protocol)
    numbers = [one for one in usual.protocol.parameters if one.type == "int"]
    for role, _ in roles.most_common():
        for one in numbers:
            values = (usual.values[one.name] + step for step in (1, 2, -1))
            near = (changed(usual, {one.name: n}) for n in values if one.lo <= n <= one.hi)
            if any(made and _roles(made)[role] != roles[role] for made in near):
                return _sizes_by(slug, one, role)
    return {}, {}


def _sizes_by(slug, parameter, role):
    values = islice(range(parameter.lo, parameter.hi + 1), NODES_MAX)
    drawn = {n: _with_guarantees(slug, {parameter.name: n}, 0, Random(0)) for n in values}
    fewest = min(2, _roles(free_play(slug).protocol)[role])
    made = {n: one for n, one in drawn.items() if one and _roles(one)[role] >= fewest}
    budgets = {n: one.budget() for n, one in made.items()}
    tolerant = [n for n, one in budgets.items() if one.nodes or Fault.CRASH in one.free]
    large = [n for n, one in made.items() if _roles(one)[role] >= LARGE_NODES]
    return {parameter.name: min(tolerant or made)}, {parameter.name: min(large or [max(made)])}


def setting(slug: str, size: dict, share: float, rng: Random) -> Scenario:
    """A live scenario without interventions. About `share` of its parameters are random."""
    usual = free_play(slug)
    protocol = _with_guarantees(slug, size, share, rng) or _with_guarantees(
        slug, size, 0, Random(0)
    )
    return _on_random_network(usual._replace(protocol=protocol), 1, rng)


def unusual_setting(slug: str, rng: Random) -> Scenario:
    """With any values and a slow network, so timeouts may be shorter than a round trip."""
    drawn = (_with_guarantees(slug, {}, 0.5, rng, _any_value) for _ in range(rng.choice((1, 12))))
    # Many settings tolerate next to nothing, so half of the runs take the most tolerant of several.
    protocol = max(
        [*filter(None, drawn)] or [free_play(slug).protocol], key=lambda one: len(one.budget().free)
    )
    return _on_random_network(free_play(slug)._replace(protocol=protocol), rng.randint(1, 5), rng)


def _on_random_network(scenario, extra_ticks, rng):
    network, longest = scenario.network, scenario.protocol.budget().delay
    if rng.random() < UNEVEN_NETWORK_SHARE:
        network = network._replace(hi=min(network.hi + extra_ticks, longest or inf))
    return scenario._replace(network=network, seed=rng.randrange(1_000), do=())
