"""Protocols that no link names, because their class is defined in a notebook's cell or a script."""

from __future__ import annotations

import sys
from inspect import cleandoc
from typing import Any

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Refused
from protocols.kernel.declaration_checks import check
from protocols.kernel.own_protocols import complete_class
from protocols.kernel.reporting.free_play import first_scenario
from protocols.kernel.reporting.protocol_json import describe, essay
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.scenario.link_text import query_pieces
from protocols.kernel.scenario.scenario import Scenario


def scenario_of(protocol: type[Protocol], query: str) -> Scenario:
    """The scenario of that query, or without one the protocol's first. Raises Refused.

    A class from a cell gets the defaults of an own file. Raises Misdeclared for a mistake in it.
    """
    if protocol.__module__ == "__main__":
        complete_class(protocol)
        check(protocol, protocol.compare)
    if not query_pieces(query, [one.name for one in protocol.parameters]):
        return first_scenario(protocol)
    return parse_as(protocol, f"{protocol.slug()}/?{query}")


def parse_as(protocol: type[Protocol], text: str) -> Scenario:
    """`protocols.parse`, whatever slug the text has."""
    return parse_scenario(text, lambda _: protocol)


def describe_class(protocol: type[Protocol]) -> dict[str, Any]:
    """`protocols.describe` for a class. Raises Refused if its module has been unloaded."""
    if protocol.__module__ not in sys.modules:
        said = f"The file that defines {protocol.__name__} is no longer loaded."
        raise Refused(said, "Load it again, and parse the link again.")
    about = describe(protocol, lambda _: protocol)
    if protocol.__module__ != "__main__":
        return about
    # The docstring of a notebook's module is IPython's own.
    subtitle, sections = essay(cleandoc(protocol.__doc__ or ""))
    return about | {"subtitle": subtitle, "essay": sections, "sources": []}
