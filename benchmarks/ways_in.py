"""What the ways in other than a link cost: `python -m benchmarks.ways_in [WAY …] [--seed N]`.

The seed chooses each way's inputs: free play of any protocol with any three faults and a request
every 30 ticks, for 120 and for 1,200 ticks. `captions` and `check` take the library's scenarios and
challenges, and `check` marks 30 and 300 answers. `support/timed_ways.py` says what each way does.
The checkout in the folder `BASELINE`, if that is set, is measured in turn. All are processor times,
and `turn` is the longest for which the large input kept other visitors waiting. `nan` means
an exception or more than 40 s; 1.3.0 has no steps of notes. Needs `fork`.
"""

from __future__ import annotations

import argparse
import json
from contextlib import suppress
from itertools import islice
from pathlib import Path
from random import Random
from typing import Final

import protocols
from benchmarks.support.baseline import workers_of
from protocols import Refused, Run, Scenario
from protocols.story.captions.declared import captions_of
from tests.support.library.long_play import after_each_press, free_play

WORKER: Final = Path(__file__).parent / "support/timed_ways.py"
WAYS: Final = (
    *("click", "notes", "captions", "class", "question", "game"),
    *("svg", "png", "storyboard", "preview", "page", "text", "json", "check"),
)
TICKS: Final = (120, 1_200)
ANSWERS: Final = (30, 300)
PRESS_TICKS: Final = 30
PRESSES: Final = TICKS[-1] // PRESS_TICKS
FAULTS: Final = 3
TRIES: Final = 20


def with_faults(scenario: Scenario, luck: Random, ticks: int) -> Scenario:
    """Some protocols have none of these faults."""
    lies = [one["name"] for one in protocols.describe(scenario.slug)["strategies"]]
    wanted, nodes = len(scenario.do) + FAULTS, list(scenario.protocol.places)
    for _ in range(TRIES):
        node, at = luck.choice(nodes), 1 + int(0.9 * luck.random() * ticks)
        faults = [
            f"crash:{node}@{at}",
            f"pause:{node}@{at}-{at + 20}",
            f"cut:{node}/{','.join(one for one in nodes if one != node)}@{at}",
            *(f"traitor:{node}:{lie}@{at}" for lie in luck.sample(lies, min(len(lies), 2))),
        ]
        with suppress(Refused):
            scenario = scenario.add(luck.choice(faults)) if len(scenario.do) < wanted else scenario
    return scenario


def has_players(slug: str) -> bool:
    return any(one.seat.role.player_rule for one in free_play(slug).protocol.places.values())


def inputs_of(way: str, seed: str) -> list[str]:
    """The small and the large one. That of `check` has the challenge and then one answer a line."""
    luck = Random(seed)
    described = [protocols.describe(slug) for slug in protocols.catalogue()]
    if way == "captions":
        presets = (protocols.parse(one["query"]) for each in described for one in each["presets"])
        chosen = luck.sample(list(filter(captions_of, presets)), TRIES)
        chosen.sort(key=lambda one: len(Run(one).finish().events))
        return [chosen[0].text, chosen[-1].text]
    if way == "check":
        link = luck.choice([one["link"] for each in described for one in each["challenges"]])
        start, rules = protocols.parse(link), link.partition("#")[2]
        answers = [f"/{with_faults(start, luck, 30).text}#{rules}" for _ in range(ANSWERS[-1])]
        return ["\n".join([f"/{link}", *answers[:count]]) for count in ANSWERS]
    slug = luck.choice([one for one in protocols.catalogue() if way != "game" or has_players(one)])
    pressed = [free_play(slug), *islice(after_each_press(slug, 0, PRESS_TICKS), PRESSES)]
    plain = (pressed[: ticks // PRESS_TICKS][-1]._replace(until=ticks) for ticks in TICKS)
    return [with_faults(one, Random(seed), one.until).text for one in plain]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ways", nargs="*", default=WAYS, metavar="WAY", help=", ".join(WAYS))
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--inputs", type=int, default=2, help="of each size, for each way")
    options = parser.parse_args()
    with workers_of(WORKER) as ask_each:
        for way, number in ((way, n) for way in options.ways for n in range(options.inputs)):
            inputs = inputs_of(way, f"{options.seed} {way} {number}")
            small, large = (ask_each(json.dumps([way, one])) for one in inputs)
            columns = ((small, 0), (large, 0), (large, 1))
            figures = (" → ".join(f"{one[n]:6.3f}" for one in costs) for costs, n in columns)
            slug = inputs[-1].lstrip("/").partition("/")[0]
            print(f"{way:10} {slug:22}", "small {}  large {}  turn {}".format(*figures), flush=True)


if __name__ == "__main__":
    main()
