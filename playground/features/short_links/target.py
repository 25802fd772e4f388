"""Turns the link of a run into the target of a short link, which contains no free text.

A target is `/SLUG/?QUERY`, optionally with a challenge's rules, `sees=NODE`, `e=N` and `vs=QUERY`
behind a #. Both queries are canonical, so they consist of numbers and of names that the protocol
defines. So do NODE, N and the rules.
"""

from __future__ import annotations

import re
from typing import Final
from urllib.parse import parse_qsl

from playground.features.pages.protocol_list import first_scenario
from playground.runs.simulator.simulation_thread import Pace, perform_on, simulate
from protocols import Run, Scenario, errors, header, link_text, parse
from protocols.teaching.homework.rules import RULE_KEYS, free_text_in, read_rules

SIMULATION_MAX_S: Final = 2.0
"""seconds of simulation to check the random choices of one scenario"""
AT_MESSAGE: Final = re.compile(r"(\w+)~(\w+)\.(\w+)(?:\.[0-9]{1,5})?(?:\*[0-9]{1,2})?(?::arrived)?")
FRAGMENT_KEYS: Final = (*RULE_KEYS, "e", "b", "vs", "sees")
"""The digest, `b`, is not stored: it does not change what opens."""


async def canonical_target(link: str) -> str:
    """The target for `/SLUG/?QUERY#FRAGMENT`. Raises a Refused that says what is wrong."""
    path, _, fragment = link.strip().partition("#")
    fields = _fragment_fields(fragment)
    scenario = await _without_unused_choices(_scenario(path))
    parts = [_challenge(fields, scenario)] if fields.keys() & RULE_KEYS else []
    parts += [f"sees={_node(fields['sees'], scenario)}"] if "sees" in fields else []
    parts += [f"e={_playhead(fields['e'], scenario)}"] if "e" in fields else []
    if query := fields.get("vs"):
        other = await _without_unused_choices(parse(f"{scenario.slug}/?{query}"))
        if other != scenario:
            parts.append(f"vs={other.query.replace('&', '%26')}")
    return f"/{scenario.text}#{'&'.join(parts)}".removesuffix("#")


def _scenario(path: str) -> Scenario:
    """The scenario that the stage shows at this path."""
    if not re.match(r"/[\w-]+/(?:\?|$)", path):
        raise errors.Malformed(
            f"“{path[:60]}” is not the path of a run.", "It is written /PROTOCOL/?SCENARIO."
        )
    scenario = parse(path)
    is_empty = not link_text.query_pieces(path.partition("?")[2], scenario.values)
    return parse(first_scenario(scenario.slug)) if is_empty else scenario


def _fragment_fields(fragment: str) -> dict[str, str]:
    fields: dict[str, str] = {}
    for key, value in parse_qsl(fragment, keep_blank_values=True):
        if key not in FRAGMENT_KEYS:
            raise errors.Malformed(
                f"A short link cannot store “{key[:40]}”.",
                "It stores a run, the position in it (e), a run to compare it with (vs), "
                "a node's view (sees) and a challenge (goal, with, locked).",
            )
        fields.setdefault(key, value)  # the stage also reads the first of two
    return fields


def _challenge(fields: dict[str, str], scenario: Scenario) -> str:
    rules = read_rules(fields, scenario)
    if unknown := free_text_in(rules, scenario):
        said = f"A short link cannot store the goal's value “{unknown[0][:40]}”."
        raise errors.Malformed(said, "The protocol does not name it. Use the full link.")
    return rules.fragment


def _lifelines(scenario: Scenario) -> list[str]:
    return [one["id"] for one in header(scenario)["nodes"]]


def _node(text: str, scenario: Scenario) -> str:
    nodes = _lifelines(scenario)
    if text not in nodes:
        raise errors.Malformed(f"sees={text[:40]} names no node.", f"Nodes: {', '.join(nodes)}.")
    return text


def _playhead(text: str, scenario: Scenario) -> str:
    if re.fullmatch("[0-9]{1,9}", text):
        return str(int(text))
    found, protocol = AT_MESSAGE.fullmatch(text), scenario.protocol
    kinds = [message.kind for message in protocol.messages]
    if found and {found[1], found[2]} <= {*_lifelines(scenario)} and found[3] in kinds:
        return text
    raise errors.Malformed(
        f"e={text[:40]} is not allowed.",
        "e is a number of events, with at most 9 digits, or a message of this protocol.",
    )


async def _without_unused_choices(scenario: Scenario) -> Scenario:
    """The scenario without those `choose:` interventions that have no effect on its run.

    The parser checks the names in all other interventions. Protocols do not declare their random
    choices, so only the run shows whether a name and an outcome are the protocol's own.
    """
    unused = {str(one) for one in scenario.do if str(one).startswith("choose:")}
    if not unused:
        return scenario
    run, spent = await perform_on([scenario], Run, scenario)
    pace = Pace()
    while unused and not run.done:
        if spent > SIMULATION_MAX_S:
            raise errors.LimitReached(
                "This run is too long to check its random choices for a short link.",
                "Use the full link, or choose a smaller “Stop at tick” under Parameters.",
            )
        _, seconds = await perform_on([scenario], simulate, run, pace.count)
        pace.took(seconds)
        spent += seconds
        unused -= run.world.effective.keys()
    return scenario.doing(one for one in scenario.do if str(one) not in unused)
