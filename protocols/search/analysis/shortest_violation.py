"""Shrinks a violation and explains what is left, as JSON for the command line and the lab."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import protocols
from protocols.kernel.common.errors import NotEnabled
from protocols.search.counterexample.counterexample import replayed
from protocols.search.counterexample.shrink import violates
from protocols.search.explain.violation import narrate
from protocols.story.words.events import intervention_sentence

Stop = Callable[[], bool]


def explained(found: protocols.Found, stop: Stop) -> dict[str, Any] | None:
    """A violation that was found, as JSON: the shrunk run with its explanation.

    `told` is the explanation: each sentence with the number of its event (-1: none). None if the
    simulation does not show the violation.
    """
    if not violates(found.scenario, found.name):
        return None
    scenario = protocols.shrink(found.scenario, found.name, stop=stop, sparing=True)
    if scenario != found.scenario and not replayed(scenario, found.name):
        scenario = found.scenario
    return {**explanation(scenario, found.name), "faults": found.faults, "steps": found.steps}


def explanation(scenario: protocols.Scenario, name: str) -> dict[str, Any]:
    """A run that violates the property of that name, as JSON."""
    moments = narrate(protocols.Run(scenario).finish(), name)
    return {
        "scenario": scenario.text,
        "property": name,
        "told": [{"text": one.text, "seq": one.seq} for one in moments],
    }


def shrunk(scenario: protocols.Scenario, name: str | None, stop: Stop) -> dict[str, Any]:
    """The run with only what the violation needs, and what was removed, as JSON.

    `before` and `after` count the interventions, `left_out` has a sentence for each one removed;
    the rest is as in `explained`. Without a name, it is the first property that the run violates.
    Raises NotEnabled if it violates none, or only because of what earlier runs left behind.
    """
    name = name or _first_broken(scenario)
    short = protocols.shrink(scenario, name, stop=stop)
    if not replayed(short, name):
        said = f"The shrunk run does not violate {name} when it starts from fresh state."
        raise NotEnabled(said, "Remove shared variables, clocks and `random` from the protocol.")
    kept = set(map(str, short.do))
    gone = [one for one in scenario.do if str(one) not in kept]
    return {
        "before": len(scenario.do),
        "after": len(short.do),
        "left_out": [intervention_sentence(one, scenario.protocol, scenario.do) for one in gone],
        **explanation(short, name),
    }


def _first_broken(scenario: protocols.Scenario) -> str:
    for event in protocols.Run(scenario).finish().events:
        if event.kind == "property-violated":
            return str(dict(event.more)["property"])
    raise NotEnabled("This run violates nothing.", "Only a violation can be shrunk.")
