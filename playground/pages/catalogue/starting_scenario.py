"""The scenario with which the front page invites a new visitor to start."""

from __future__ import annotations

from functools import cache
from typing import Any, Final

from playground.pages.catalogue.miniature import miniature
from playground.pages.known_results import result_of
from playground.pages.link_preview import preview_path
from playground.pages.protocol_list import description
from protocols import Run, catalogue, own_slugs, parse

STARTING_PROTOCOL: Final = "two-phase-commit"
"""its first scenario needs no prior knowledge: six messages and one crash"""


@cache
def starting_scenario() -> dict[str, Any] | None:
    """The scenario that the page recommends to a new visitor, with its diagram and result."""
    if STARTING_PROTOCOL not in catalogue() or STARTING_PROTOCOL in own_slugs():
        return None
    about = description(STARTING_PROTOCOL)
    preset = about["presets"][0]
    result = result_of(preset["query"])
    if result is None:
        return None
    mini = miniature(Run(parse(preset["query"])).finish())
    image = preview_path(preset["query"])
    return {"protocol": about, "preset": preset, "result": result, "mini": mini, "image": image}
