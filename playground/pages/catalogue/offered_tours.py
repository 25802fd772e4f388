"""The tours on the front page. Its script shows the one that the visitor should take next."""

from __future__ import annotations

from functools import cache
from typing import Any

from playground.pages.catalogue.miniature import miniature
from playground.pages.known_results import result_of
from playground.pages.tour_list import tour_cards
from protocols import Run, parse


@cache
def offered_tours() -> list[dict[str, Any]]:
    """Each tour with a diagram of its first run, unless that run raises an exception."""
    return [
        {"card": card, "mini": miniature(Run(parse(card.scenario)).finish())}
        for card in tour_cards().values()
        if result_of(card.scenario) is not None
    ]
