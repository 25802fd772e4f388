"""Streamlet, Casper FFG and Mysticeti stay safe under all tolerated faults at once."""

import sys

import pytest

import protocols
from tests.support.library.reading import inside
from tests.support.library.twin_attacks import phases, safety_violations
from tests.support.seeds import has_reached, seeded

VARIANTS = {
    "streamlet": ("epochs=10", "epochs=9&epoch_ticks=3", "endless=1", "n=5&epochs=8"),
    "casper-ffg": ("epochs=8", "epochs=7&epoch_ticks=4", "endless=1", "stakes=30-30-25-15"),
    "mysticeti": ("last_round=9&round_ticks=1", "last_round=8", "endless=1&round_ticks=3", "n=5"),
}
TICKS = 32
SOAK_RUNS, PART_RUNS = 10_000, 1_000
each_protocol = pytest.mark.parametrize("slug", VARIANTS)


def faulty_nodes(random, protocol, count):
    nodes = list(protocol.places)
    faulty, kind = random.sample(nodes, count), random.choice(("twin", "twin", "traitor", "crash"))
    if kind == "twin":
        yield from phases(random, nodes, faulty)
    for node in faulty:
        tick = random.randrange(TICKS // 2)
        if kind == "traitor":
            yield f"traitor:{node}:{random.choice(list(protocol.strategies()))}"
        if kind == "crash":
            yield from (f"crash:{node}@{tick}", f"recover:{node}@{tick + random.randrange(9)}")


def timing_faults(random, protocol):
    nodes, kinds = list(protocol.places), [one.kind for one in protocol.messages[:2]]
    node, tick = random.choice(nodes), random.randrange(1, TICKS // 2)
    others = ",".join(one for one in nodes if one != node)
    timer = random.choice(list(protocol.roles[0].handlers.timers))
    general = (
        f"pause:{node}@{tick}-{tick + random.randint(1, 9)}",
        f"fire:{node}.{timer}.{random.randint(2, 4)}@{tick}",
        f"lag:{'/'.join(nodes)}:{random.randint(2, 5)}:{random.choice(kinds)}",
        f"cut:{node}~{others}@{tick}",
    )
    yield from (one for one in general if random.random() < 0.2)
    channels = [f"{one}~{to}" for one in nodes for to in nodes if one != to]
    names = [f"{one}.{kind}{k}" for one in channels for kind in kinds for k in ("", ".2", ".3")]
    for name in random.sample(names, random.choice((0, 4, 12, 24))):
        yield random.choice(
            (f"drop:{name}", f"copy:{name}", f"delay:{name}:{random.randint(1, 8)}")
        )


def attack(slug, seed, faulty=1):
    random = seeded(seed)
    network = f"seed={seed}&net={random.choice(('1', '1', '1', '1-2'))}&until={TICKS}"
    link = f"{slug}?{random.choice(VARIANTS[slug])}&{network}"
    protocol = protocols.parse(link).protocol
    faults = [*faulty_nodes(random, protocol, faulty), *timing_faults(random, protocol)]
    return "&do=".join((link, *faults))


@pytest.mark.slow
@each_protocol
def test_the_attacks_are_tolerated_and_succeed_with_one_more_traitor(slug):
    assert all(inside(protocols.Run(protocols.parse(attack(slug, n))).finish()) for n in range(5))
    assert has_reached(any(safety_violations(attack(slug, seed, faulty=2)) for seed in range(200)))


def shown(link):
    run = protocols.Run(protocols.parse(link)).finish()
    return [run.beside(number) for number in range(len(run.events))]


@pytest.mark.soak
@each_protocol
def test_cached_views_are_those_that_are_computed_anew(slug, monkeypatch):
    links = [attack(slug, seed, faulty=2) for seed in range(3)]
    cached = [*map(shown, links)]
    package = f"protocols.library.{slug.replace('-', '_')}."
    for module in [one for name, one in sys.modules.items() if name.startswith(package)]:
        for name, value in list(vars(module).items()):
            if hasattr(value, "cache_info"):
                monkeypatch.setattr(module, name, value.__wrapped__)
    assert [*map(shown, links)] == cached


@pytest.mark.long_soak
@each_protocol
@pytest.mark.parametrize("first", range(0, SOAK_RUNS, PART_RUNS))
def test_no_attack_violates_safety(slug, first):
    links = (attack(slug, seed) for seed in range(first, first + PART_RUNS))
    assert [link for link in links if safety_violations(link)] == []
