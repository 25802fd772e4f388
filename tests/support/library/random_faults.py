"""Free play with random faults around a press of the main button, and bugs among many faults."""

from contextlib import suppress
from random import Random

import protocols
from protocols.kernel.common.errors import Refused
from protocols.kernel.scenario.validation import MENU
from tests.support.library.player import Player
from tests.support.seeds import seeded

KINDS = ("crash", "crash", "late crash", "cut", "one-way cut", "hold", "pause")
KINDS += ("drop", "drop", "delay", "copy", "traitor", "twin", "net", "bug")
HARSH = ("crash", "pause", "cut", "one-way cut")
"""Every third run has three of these, because a protocol such as Raft survives most others."""
SETTLING_TICKS = (8, 20, 45, 45)


def disturbed(slug: str, seed: int) -> Player:
    rng, about = seeded(f"causes {slug} {seed}"), protocols.describe(slug)
    scenario = protocols.parse(about["free_play"])
    possible = [kind for kind in KINDS if _is_possible(scenario, kind)]
    kinds = rng.sample(possible, min(rng.randint(1, 4), len(possible)))
    if seed % 3 == 2 and (harsh := [kind for kind in possible if kind in HARSH]):
        kinds = rng.choices(harsh, k=3)
    settings = {}
    if "net" in kinds:
        settings["net"] = f"1-{max(scenario.network.hi, 3)}"
    if "bug" in kinds:
        settings["mutation"] = rng.choice(_bugs(scenario))
    player = Player(with_keys(scenario._replace(until=1).text, settings))
    if player.latest("button"):
        player.wait(rng.choice((5, 12, 20))).request()
    # A heal ends all partitions, so only the one partition of a run may be healed.
    heals = sum(kind in ("cut", "one-way cut", "hold") for kind in kinds) == 1
    nodes = rng.sample(list(scenario.protocol.places), len(scenario.protocol.places))
    for kind in sorted(set(kinds) - {"net", "bug"}, key=lambda one: (one == "late crash", one)):
        player.wait(25 if kind == "late crash" else rng.choice((0, 1, 1, 3)))
        for _ in range(kinds.count(kind)):
            if nodes and (parts := _fault(player, kind, nodes, heals, rng)):
                player.add(*parts)
        player.wait(1)
    if rng.random() < 0.25:
        player.wait(rng.choice((2, 15))).request()
    return player.wait(rng.choice(SETTLING_TICKS))


def blocked_and_repaired(slug: str, seed: int) -> Player:
    """A fault that is long over, then enough faults to block a request, and then their repair."""
    rng, player = seeded(f"repaired {slug} {seed}"), Player(slug)
    nodes = list(player.scenario.protocol.places)
    if _is_possible(player.scenario, "pause"):
        player.add(f"pause:{rng.choice(nodes)}@2-{rng.choice((4, 14))}")
    player.wait(55)
    _add_faults(player, ("drop", "crash"), rng.randint(0, 1), rng)
    if _is_possible(player.scenario, "cut") and rng.random() < 0.5:
        player.do(f"cut:{'/'.join(nodes)}")
    else:
        _add_faults(player, HARSH, 3, rng)
    player.request()
    player.wait(rng.choice((8, 20))).repair()
    return player.wait(rng.choice((5, 35, 35)))


def bug_among_many_faults(slug: str, seed: int) -> Player | None:
    """A scenario that breaks a property, with more faults before and after the violation.

    None if no scenario of the protocol does that while it is live.
    """
    rng = seeded(f"many faults {slug} {seed}")
    links = [preset["query"] for preset in protocols.describe(slug)["presets"]]
    rng.shuffle(links)
    for link in sorted(links, key=lambda link: "mutation=" not in link):
        scenario = protocols.parse(link)
        violations = (e for e in protocols.Run(scenario).finish().events if _is_unsafe(scenario, e))
        if violation := next(violations, None):
            before = max(violation.at - rng.choice((2, 6, 12)), 1)
            player = Player(scenario._replace(live=True, until=before).text)
            # These seldom prevent the violation.
            _add_faults(player, ("copy", "copy", "drop", "pause"), rng.choice((0, 5, 6)), rng)
            player.wait(max(violation.at - player.now, 0) + rng.choice((0, 3)))
            for _ in range(2):
                _add_faults(player, ("crash", "cut", "pause", "drop", "copy"), 3, rng)
                player.wait(2)
            return player
    return None


def _is_unsafe(scenario, event) -> bool:
    safety = [one.name for one in scenario.protocol.properties if one.nature == "safety"]
    return event.kind == "property-violated" and dict(event.more)["property"] in safety


def _add_faults(player: Player, kinds: tuple[str, ...], count: int, rng: Random) -> None:
    """They begin about now. Those that do not fit the faults so far are left out."""
    possible = [kind for kind in kinds if _is_possible(player.scenario, kind)]
    nodes = [node for node in player.scenario.protocol.places if node not in player.run.world.down]
    rng.shuffle(nodes)
    for kind in rng.choices(possible, k=count) if possible else ():
        with suppress(Refused):
            if nodes:
                player.add(*_fault(player, kind, nodes, False, rng))


def with_keys(link: str, values: dict[str, str]) -> str:
    address, _, query = link.partition("?")
    kept = [pair for pair in query.split("&") if pair.partition("=")[0] not in values]
    return f"{address}?{'&'.join([*kept, *map('='.join, values.items())])}"


def _bugs(scenario) -> list[str]:
    """Those that the parameters of free play allow."""
    bugs, link = scenario.protocol.mutations, scenario.text
    return [one for one in bugs if not protocols.salvage(with_keys(link, {"mutation": one}))[1]]


def _is_possible(scenario, kind: str) -> bool:
    if kind == "net":
        return scenario.network.lo == scenario.network.hi and scenario.protocol.network[:2] != (
            1,
            3,
        )
    if kind == "bug":
        return bool(_bugs(scenario))
    if kind == "twin":
        return len(scenario.protocol.places) > 2
    return MENU[kind.rsplit(maxsplit=1)[-1]] in scenario.protocol.faults


def _fault(player: Player, kind: str, nodes: list[str], heals: bool, rng: Random) -> list[str]:
    """Takes its node from `nodes`, so that no node has two faults."""
    tick, protocol = player.now + 1, player.scenario.protocol
    end = tick + rng.choice((3, 12, 30)) if rng.random() < 0.4 else None
    if kind in ("drop", "delay", "copy"):
        ahead = player.fork().wait(8).run.events
        names = [e.message for e in ahead if e.kind == "message-sent" and e.at >= player.now]
        names = [one for one in names if f":{one}" not in player.scenario.text]
        ticks = f":{rng.randint(4, 20)}" if kind == "delay" else ""
        return [f"{kind}:{rng.choice(names)}{ticks}"] if names else []
    if kind in ("cut", "one-way cut", "hold"):
        everyone = rng.sample(list(protocol.places), len(protocol.places))
        everyone = everyone[: rng.choice((2, len(everyone), len(everyone)))]
        at, sign = rng.randint(1, len(everyone) - 1), "~" if kind == "one-way cut" else "/"
        groups = f"{','.join(everyone[:at])}{sign}{','.join(everyone[at:])}"
        made = f"{'hold' if kind == 'hold' else 'cut'}:{groups}@{tick}"
        canonical = str(player.scenario.doing([]).add(made).do[0])
        return [canonical, *([f"heal@{end}"] if end and heals else [])]
    node = nodes.pop()
    if kind == "pause":
        return [f"pause:{node}@{tick}-{end or tick + 200}"]
    if kind == "traitor":
        strategy = protocols.describe(player.scenario.slug)["default_strategy"]
        return [
            f"traitor:{node}:{strategy}@{tick}",
            *([f"traitor:{node}:person@{end}"] if end else []),
        ]
    if kind == "twin":
        others = [one for one in protocol.places if one != node]
        rng.shuffle(others)
        at = rng.randint(1, len(others) - 1)
        return [f"twin:{node}:{','.join(others[:at])}/{','.join(others[at:])}@{tick}"]
    restarts = end and MENU["recover"] in protocol.faults
    return [f"crash:{node}@{tick}", *([f"recover:{node}@{end}"] if restarts else [])]
