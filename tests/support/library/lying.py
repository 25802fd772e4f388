"""The switch Traitor without a browser, and seeded runs with named lies.

`python -m tests.support.library.lying SLUG [NODE …] [--query n=4] [--tick 40]` prints what the page
says after one press.
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from contextlib import suppress
from random import Random

import protocols
from protocols import Run, Scenario, errors
from protocols.kernel.simulation.event import Event, lie_named
from tests.support.library.exception_campaign import EVENTS_MAX, starting_point, variants
from tests.support.library.player import Player
from tests.support.library.preset_runs import annotated
from tests.support.random_scenarios import Occurring, edited, makers
from tests.support.seeds import seeded

REST_TICK = 40
WATCHED_TICKS = 40  # as CONSEQUENCE_TICKS of the page
LATER_TICKS = 80
REQUESTS_MAX = 8  # that are added to a random run
FAULTS_MAX = 6  # other interventions that are added to a random run
SINGLE_LIES_MAX = 3


def with_lies() -> list[str]:
    return [slug for slug in protocols.catalogue() if "lies" in protocols.describe(slug)]


def at_rest(slug: str, query: str = "", tick: int = REST_TICK) -> Player:
    """Free play at that tick, with the parameters in `query`."""
    head, _, usual = protocols.describe(slug)["free_play"].partition("?")
    changed = {pair.partition("=")[0] for pair in query.split("&")} - {"do"} | {"until"}
    kept = [pair for pair in usual.split("&") if pair.partition("=")[0] not in changed]
    return Player(f"{head}?{'&'.join(filter(None, [*kept, query]))}&until={tick}")


def besides(player: Player) -> Iterator[tuple[Event, dict]]:
    run = annotated(player.run)
    return ((event, run.beside(number)) for number, event in enumerate(run.events))


def switches(player: Player) -> dict[str, str]:
    """The nodes that have a switch now, each with the name of its lie."""
    found = {e.node: news["fitting_lie"] for e, news in besides(player) if "fitting_lie" in news}
    return {node: found[node] for node in player.scenario.protocol.places if found.get(node)}


def lies_told(player: Player) -> list[Event]:
    return [one for one in player.run.events if lie_named(one)]


def pressed(player: Player, node: str) -> Player:
    """As the page does it: the traitor, the requests that its lie needs, and the ticks after."""
    name, tick = switches(player)[node], player.now + 1
    ahead = player.fork().wait(WATCHED_TICKS)
    lies = {one["name"]: one for one in protocols.describe(player.scenario.slug)["lies"]}
    is_over = ahead.run.world.ended == "quiescence" and not ahead.latest("button")
    can_lie = any(e.node == node and e.at >= tick and "could_lie" in n for e, n in besides(ahead))
    if (lies[name]["replays"] or is_over) and not can_lie:
        tick = 0
    made = player.fork().add(f"traitor:{node}:{name}@{tick}").wait(WATCHED_TICKS)
    presses = (p for e, news in besides(made) if e.at >= tick for p in news.get("presses", ()))
    needed = next((one for one in presses if one["node"] == node), None)
    if needed and (needed["always"] or not any(one.node == node for one in lies_told(made))):
        planned = {
            (o.node, o.name) for o in made.scenario.do if hasattr(o, "args") and o.at >= tick
        }
        made.add(*(one for one in needed["do"] if _request_of(one) not in planned))
    return made


def _request_of(text: str) -> tuple[str, ...]:
    return tuple(text.partition("@")[0].split(":")[1:3])


def verdicts(player: Player) -> list[str]:
    """The violated safety properties, and the other words that the situation has shown."""
    rows = player.run.report()["properties"]
    broken = [
        one["title"] for one in rows if (one["type"], one["status"]) == ("safety", "violated")
    ]
    words = dict.fromkeys(word for _, word, _ in player.situations() if word not in ("", "Broken"))
    return [*(f"Broken ({one})" for one in broken), *words]


def first_lie(player: Player) -> str:
    lies = [(event, news) for event, news in besides(player) if lie_named(event)]
    if not lies:
        return "no lie"
    event, news = min(lies, key=lambda pair: (pair[0].at, pair[0].body is None))
    instead = f" instead of “{news['honest_label']}”" if "honest_label" in news else ""
    verb = "withholds " if event.body is None else "" if instead else "also "
    return f"{verb}“{news['arrow']['label']}”{instead} to {event.receiver}"


def liar_scenario(slug: str, number: int) -> Scenario:
    """One or two liars, some of which stop or lie once, with requests and other faults."""
    rng = seeded(f"{slug} liar {number}")
    bug = rng.choice(variants(slug)) if rng.random() < 0.2 else ""
    scenario = starting_point(slug, bug, rng)._replace(seed=rng.randrange(1_000))
    if number % 2:
        scenario = scenario.as_live()._replace(until=rng.randint(60, 200))
    here = _occurring(scenario, rng)
    lies = [(node, name) for node, own in Run(scenario).machine.lies.items() for name in own]
    for node, name in rng.sample(lies, min(len(lies), 1 + (number % 3 == 2))):
        since = rng.choice((0, 0, here.tick(0.3), here.tick(0.8)))
        with suppress(errors.Refused):  # it already turns at that tick
            scenario = scenario.add(f"traitor:{node}:{name}@{since}")
            if rng.random() < 0.3:
                scenario = scenario.add(f"traitor:{node}:person@{since + rng.randint(1, 40)}")
    for _ in range(rng.randint(1, REQUESTS_MAX)):
        with suppress(errors.Refused):  # the node takes no requests
            scenario = scenario.add(f"request:{here.asked(rng.choice(here.nodes))}@{here.tick()}")
    scenario = _with_single_lies(scenario, rng) if number % 4 == 1 else scenario
    here = _occurring(scenario, rng)
    return edited(scenario, here, makers(type(scenario.protocol)), rng.randint(0, FAULTS_MAX))


def _with_single_lies(scenario: Scenario, rng: Random) -> Scenario:
    run = Run(scenario)
    run.extend(EVENTS_MAX // 2)
    offers = [(e, run.beside(n).get("could_lie")) for n, e in enumerate(run.events)]
    possible = [(event, name) for event, name in offers if name]
    for event, name in rng.sample(possible, min(len(possible), SINGLE_LIES_MAX)):
        with suppress(errors.Refused):  # it already turns at that tick
            turn = f"traitor:{event.node}:person@{event.at}"
            scenario = scenario.add(f"say:{event.message}:{name}").add(turn)
    return scenario


def _occurring(scenario: Scenario, rng: Random) -> Occurring:
    run = Run(scenario)
    run.extend(EVENTS_MAX // 2)
    here = Occurring(scenario, run, rng)
    here.last = min(max(run.events[-1].at, 10), 200)
    return here


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("slug")
    parser.add_argument("nodes", nargs="*")
    parser.add_argument("--query", default="")
    parser.add_argument("--tick", type=int, default=REST_TICK)
    given = parser.parse_args()
    before = at_rest(given.slug, given.query, given.tick)
    for node in given.nodes or switches(before):
        player = pressed(before, node)
        later = player.fork().wait(LATER_TICKS)
        counts = f"{len(lies_told(player))} lies, later {len(lies_told(later))}"
        start = min(one.at for one in player.run.events if one.kind == "node-turned")
        print(f"\n{node}: {first_lie(player)}; {counts}; {verdicts(later)}\n{player.scenario.text}")
        for at, word, text in [one for one in later.situations() if one[0] >= start][:30]:
            print(f"  {at:3} {word + ': ' if word else ''}{text}")
        way_out = (player.situation["way_out"] or {}).get("label")
        print(f"  at {player.now}: {player.causes} [{way_out}]", *player.account, sep="\n  | ")


if __name__ == "__main__":
    main()
