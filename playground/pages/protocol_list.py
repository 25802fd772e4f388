"""The protocols by family, for the menu of the top bar."""

from __future__ import annotations

from functools import cache
from typing import Any

from playground.pages.catalogue.cards import FAMILIES
from protocols import catalogue, get


@cache
def protocols_by_family() -> list[dict[str, Any]]:
    """Each family with its protocols, in the order of the front page."""
    found: dict[str, list[dict[str, str]]] = {name: [] for name in FAMILIES}
    for slug in catalogue():
        protocol = get(slug)
        found.setdefault(protocol.family, []).append({"slug": slug, "title": protocol.title})
    return [{"family": name, "protocols": some} for name, some in found.items() if some]
