"""The title of a run's page: it tells tabs, bookmarks and link previews apart."""

from __future__ import annotations

from functools import cache
from typing import Any, Final

from playground.features.pages.protocol_list import description
from protocols import parse

CHANGES_MAX: Final = 3
"""changes that a title names; it counts the others"""
LABELS: Final = {"seed": "Seed", "net": "Network", "until": "Last tick"}
"""of the settings that every protocol has"""


def title_of_run(head: dict[str, Any], name: str = "") -> str:
    """`name`, or else `name_of_run`, with the protocol. `head` is `header(scenario)`.

    The page's script replaces it, because it also knows from which preset a run was made.
    """
    return f"{name or name_of_run(head)} · {description(head['slug'])['title']} · Parley"


def name_of_run(head: dict[str, Any]) -> str:
    """The preset's title, or how the run differs from the defaults. It simulates nothing."""
    about = description(head["slug"])
    if head["text"] == about["free_play"]:
        return "Free play"
    if preset := next((one for one in about["presets"] if one["query"] == head["text"]), None):
        return str(preset["title"])
    if head.get("live"):
        return _counted(fault_sentences(head)) or "Free play"
    faults = fault_sentences(head)
    requests = [one["sentence"] for one in head["do"] if one["sentence"] not in faults]
    settings = [one for one in _settings(head["text"]) if one not in _defaults(head["slug"])]
    named = [_in_words(one, about["parameters"]) for one in settings]
    return _counted([*faults, *requests, *named]) or "Default settings"


def fault_sentences(head: dict[str, Any]) -> list[str]:
    """The interventions of a run except its requests."""
    return [one["sentence"] for one in head["do"] if not one["text"].startswith("request:")]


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
