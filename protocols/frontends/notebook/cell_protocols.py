"""Protocols that no link names, because a notebook's cell defines or imports their class."""

from __future__ import annotations

import sys
from inspect import cleandoc
from typing import Any

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Refused
from protocols.kernel.common.source_modules import OWN_PACKAGE
from protocols.kernel.declaration_checks import check
from protocols.kernel.own_protocols import complete_class
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.scenario.link_text import query_pieces
from protocols.kernel.scenario.scenario import Scenario
from protocols.story.facts.free_play import first_scenario
from protocols.story.report.protocol_json import describe, essay


def scenario_of(protocol: type[Protocol], query: str) -> Scenario:
    """The scenario of that query, or without one the protocol's first.

    Raises Refused, and Misdeclared for a mistake in the class.
    """
    _prepare(protocol)
    if not query_pieces(query, [one.name for one in protocol.parameters]):
        return first_scenario(protocol)
    return parse_as(protocol, f"{protocol.slug()}/?{query}")


def parse_as(protocol: type[Protocol], text: str) -> Scenario:
    """`protocols.parse`, whatever slug the text has."""
    return parse_scenario(text, lambda _: protocol)


def describe_class(protocol: type[Protocol]) -> dict[str, Any]:
    """`protocols.describe` for a class. Raises like `scenario_of`."""
    _prepare(protocol)
    about = describe(protocol, lambda _: protocol)
    if protocol.__module__ != "__main__":
        return about
    # The docstring of a notebook's module is IPython's own.
    subtitle, sections = essay(cleandoc(protocol.__doc__ or ""))
    return about | {"subtitle": subtitle, "essay": sections, "sources": []}


def _prepare(protocol: type[Protocol]) -> None:
    """A class that Parley has not loaded gets the defaults and the checks of an own file."""
    if protocol.__module__ not in sys.modules:
        said = f"The file that defines {protocol.__name__} is no longer loaded."
        raise Refused(said, "Load it again, and parse the link again.")
    if protocol.__module__.partition(".")[0] not in ("protocols", OWN_PACKAGE):
        complete_class(protocol)
        check(protocol, protocol.compare)
