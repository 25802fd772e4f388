"""The protocols that the pages offer: their descriptions, cards and families."""

from __future__ import annotations

from functools import cache
from typing import Any, Final

from playground.features.pages.card_facts import CAVEATS, timing_phrase
from playground.infrastructure.monitoring.bug_log import logger
from protocols import catalogue, describe, mistakes, own_slugs
from protocols.exams.diagram import OwnDiagram

OWN_FAMILY: Final = "Your protocols"
"""those of `parley FILE`, whatever family they declare"""
FAMILIES: Final = {
    "Consensus": "Servers agree on one value or one log.",
    "Agreement": "Nodes agree despite lies or lost messages.",
    "Replication": "Several servers keep copies of the data.",
    "Atomic commit": "All databases commit, or none does.",
    "Services": "Orders and payments survive failures.",
    "Election": "Nodes choose one leader.",
    "Mutual exclusion": "Only one node holds the lock.",
    "Time and order": "Nodes order events without a common clock.",
    "Dissemination": "An update reaches every node.",
}
"""what the protocols of a family are for, in the order of the page; others stand behind them"""


def slugs_with_runs() -> tuple[str, ...]:
    """The slugs that have a stage: those of the catalogue, and that of the drawn diagram."""
    return tuple(dict.fromkeys((*catalogue(), OwnDiagram.slug())))


@cache
def description(slug: str) -> dict[str, Any]:
    """`describe(slug)`, with the family under which the pages list it."""
    return describe(slug) | {"family": OWN_FAMILY} if slug in own_slugs() else describe(slug)


@cache
def cards() -> dict[str, dict[str, str]]:
    """A card for each slug, in the catalogue's order. Logs the mistakes in those left out."""
    for mistake in mistakes().values():
        logger.error("A protocol is not offered. %s", mistake.sentence)
    return {slug: _card(slug) for slug in catalogue()}


def families() -> dict[str, list[dict[str, str]]]:
    """The families that have a protocol, each with its cards, in the order of the page."""
    found: dict[str, list[dict[str, str]]] = {name: [] for name in (OWN_FAMILY, *FAMILIES)}
    for card in cards().values():
        found.setdefault(card["family"], []).append(card)
    return {name: some for name, some in found.items() if some}


def first_scenario(slug: str) -> str:
    """The run at an address without a query."""
    return str(description(slug)["first_scenario"])


def card_scenario(slug: str) -> str:
    """The run that a protocol's card opens: free play."""
    return str(description(slug)["free_play"])


@cache
def linked_scenarios(slug: str) -> frozenset[str]:
    """The scenarios that Parley's own pages link to: free play, presets and challenges."""
    about = description(slug)
    presets = (preset["query"] for preset in about["presets"])
    challenges = (challenge["link"].partition("#")[0] for challenge in about["challenges"])
    openings = (first_scenario(slug), card_scenario(slug))
    return frozenset({*openings, *presets, *challenges})


def _card(slug: str) -> dict[str, str]:
    about = description(slug)
    return {
        **{key: about[key] for key in ("slug", "title", "subtitle", "family", "tolerates")},
        "href": f"/{card_scenario(slug)}",
        "timing": timing_phrase(about),
        "caveat": "" if slug in own_slugs() else CAVEATS.get(slug, ""),
    }
