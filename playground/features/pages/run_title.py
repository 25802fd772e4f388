"""The title of a run's page: it tells tabs, bookmarks and link previews apart."""

from __future__ import annotations

from functools import cache
from typing import Any, Final

from playground.features.pages.protocol_list import description
from protocols import Scenario, header, parse
from protocols.frontends.stage import title_of_link

CHANGES_MAX: Final = 3
"""changes that a description names; it counts the others"""
LABELS: Final = {"seed": "Seed", "net": "Network", "until": "Last tick"}
"""of the settings that every protocol has"""


def title_of_run(scenario: Scenario) -> str:
    """`name_of_run`, with the protocol and the site.

    The page's script replaces it, because it also knows from which preset a run was made.
    """
    protocol, own = scenario.protocol.title, _own_name(scenario)
    return f"{own} · {protocol} · Parley" if own else f"{name_of_run(scenario)} · Parley"


def name_of_run(scenario: Scenario) -> str:
    """The preset's title, or the protocol with the kinds of its faults. It simulates nothing."""
    return _own_name(scenario) or title_of_link(scenario) or scenario.protocol.title


def details_of_run(scenario: Scenario) -> str:
    """A sentence on how the run differs from the defaults; empty if it has a name of its own,
    or is a drawn diagram.
    """
    if _own_name(scenario) or description(scenario.slug).get("drawn"):
        return ""
    made = header(scenario)["do"]
    changes = [one["sentence"] for one in made if not one["text"].startswith("request:")]
    if not scenario.live:
        changes += [one["sentence"] for one in made if one["text"].startswith("request:")]
        settings = [one for one in _settings(scenario.text) if one not in _defaults(scenario.slug)]
        changes += [_in_words(one, description(scenario.slug)["parameters"]) for one in settings]
    return f"{_counted(changes)}." if changes else ""


def _own_name(scenario: Scenario) -> str:
    about, text = description(scenario.slug), scenario.text
    presets = [str(one["title"]) for one in about["presets"] if one["query"] == text]
    if presets and text != about["free_play"]:
        return presets[0]
    for preset in about["presets"]:
        if (action := preset["action"]) and action["query"] == text:
            return f"“{preset['title']}”, after “{action['label']}”"
    is_free = text == about["free_play"] or (scenario.live and not title_of_link(scenario))
    return "Free play" if is_free else _changed_scenario_name(text, about["presets"])


def _changed_scenario_name(text: str, presets: list[dict[str, Any]]) -> str:
    """Names the preset with the most faults that the run continues or mends; empty if none."""
    mine, name, most_shared = _parts(text), "", 0
    for preset in presets:
        theirs = _parts(preset["query"])
        added, removed = mine - theirs, theirs - mine
        shared = sum(part.startswith("do=") for part in theirs)
        if shared <= most_shared:
            continue
        if not added and [part.partition("=")[0] for part in removed] == ["mutation"]:
            change = "after “Fix the bug”"
        elif added and not removed and all(part.startswith("do=") for part in added):
            change = f"with {len(added)} more change{'' if len(added) == 1 else 's'}"
        else:
            continue
        name, most_shared = f"“{preset['title']}”, {change}", shared
    return name


def _parts(text: str) -> set[str]:
    """The settings and interventions of a run, without its length."""
    parts = text.partition("?")[2].split("&")
    return {part for part in parts if not part.startswith(("live=", "until="))}


def _counted(changes: list[str]) -> str:
    more = len(changes) - CHANGES_MAX
    rest = [f"{more} more change{'' if more == 1 else 's'}"] if more > 0 else []
    return "; ".join([*changes[:CHANGES_MAX], *rest])


def _in_words(setting: str, parameters: list[dict[str, Any]]) -> str:
    """“Servers: 5” for `n=5`."""
    key, _, value = setting.partition("=")
    parameter = next((one for one in parameters if one["name"] == key), None)
    if parameter is None:
        return f"{LABELS[key]}: {value}" if key in LABELS else setting
    if parameter["type"] == "switch":
        value = "on" if value == "1" else "off"
    return f"{parameter['label']}: {value}"


def _settings(scenario: str) -> list[str]:
    return [one for one in scenario.partition("?")[2].split("&") if not one.startswith("do=")]


@cache
def _defaults(slug: str) -> frozenset[str]:
    return frozenset(_settings(parse(f"{slug}/?").text))
