"""Random attacks by twins on PBFT, Tendermint and HotStuff, as links."""

from __future__ import annotations

from collections.abc import Iterator
from random import Random

import protocols
from protocols.kernel.authoring.property import Nature
from protocols.kernel.simulation.simulation import simulate
from tests.support.seeds import seeded

VARIANTS = {
    "pbft": ("requests=2&patience=5", "requests=3", "requests=3&patience=5&endless=1"),
    "tendermint": ("last=4", "timeout=2&growth=0&last=6", "endless=1&do=request:1:submit@4"),
    "hotstuff": ("views=14", "views=14&votes=same", "endless=1&votes=same"),
}
TICKS = 80
PHASES_MAX = 8
PHASE_TICKS = (1, 2, 3, 5, 8, 13, 21)


def attack(slug: str, seed: int, query: str = "", twins: int = 1) -> str:
    random = seeded(seed)
    network = f"seed={seed}&net={random.choice(('1', '1', '1-3'))}&until={TICKS}"
    link = f"{slug}?{random.choice(VARIANTS[slug])}&{network}&{query}".rstrip("&")
    nodes = list(protocols.parse(link).protocol.places)
    traitors = random.sample([one for one in nodes if one != "client"], twins)
    return "&do=".join((link, *phases(random, nodes, traitors)))


def phases(random: Random, nodes: list[str], traitors: list[str]) -> Iterator[str]:
    """From a random tick on, each phase has new sides, and most have a new partition."""
    tick = random.choice((0, random.randrange(12)))
    for _ in range(random.randint(1, PHASES_MAX)):
        yield from (f"{one}@{tick}" for one in _phase(random, nodes, traitors))
        tick += random.choice(PHASE_TICKS)


def _phase(random: Random, nodes: list[str], traitors: list[str]) -> Iterator[str]:
    sides = _two_groups(random, [one for one in nodes if one not in traitors])
    yield from (f"twin:{one}:{sides}" for one in traitors)
    yield "heal"
    if groups := random.choice((sides, sides, _two_groups(random, nodes), None)):
        yield f"cut:{groups}"


def _two_groups(random: Random, nodes: list[str]) -> str:
    mixed, size = random.sample(nodes, len(nodes)), random.randrange(1, len(nodes))
    return f"{','.join(mixed[:size])}/{','.join(mixed[size:])}"


def safety_violations(link: str) -> set[str]:
    """The names of the properties. It computes no annotations, so that a campaign is fast."""
    scenario = protocols.parse(link)
    events = (one for one in simulate(scenario) if one.kind == "property-violated")
    safety = {one.name for one in scenario.protocol.properties if one.nature is Nature.SAFETY}
    return safety & {dict(one.more)["property"] for one in events}
