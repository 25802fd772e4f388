"""The public interface of the simulation. docs/command-line.md lists its names.

    >>> import protocols
    >>> run = protocols.Run(protocols.parse("byzantine-generals/?do=traitor:2:flip")).finish()
    >>> run.report()["counts"]["sent"]
    9

Pure Python on the standard library. The same scenario gives the same events, byte for byte, in any
process on any machine.
"""

from __future__ import annotations

from typing import Any

from protocols.kernel.authoring.challenge import Challenge as Challenge
from protocols.kernel.authoring.fault import Fault, HardwareFault
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common import errors as errors
from protocols.kernel.common import limits as limits
from protocols.kernel.common.errors import Malformed, Refused
from protocols.kernel.scenario import link_text as link_text
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.scenario.link_parser import salvage as _salvage
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import KINDS as KINDS
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.simulation import Simulation as Simulation
from protocols.kernel.simulation.simulation import simulate as simulate
from protocols.loader import catalogue, describe, forget_source, get, use_source
from protocols.loader import challenges_of as challenges_of
from protocols.loader import mistakes as mistakes
from protocols.loader import own_slugs as own_slugs
from protocols.loader import own_warnings as own_warnings
from protocols.run import Run
from protocols.search.counterexample.counterexample import Found
from protocols.search.counterexample.shrink import shrink
from protocols.search.exhaustive.search import Exploration, explore
from protocols.search.find import Finding, Progress, find
from protocols.search.measures import Measure, measure
from protocols.search.mutation_setting import Setting
from protocols.search.mutation_setting import setting as _setting
from protocols.search.random_walk.walk import Wandering, wander
from protocols.story.facts.clocks import clocks, happened_before, lamport
from protocols.story.facts.indistinguishability import SameView, same_view
from protocols.story.report import report_shapes as report_shapes
from protocols.story.report.protocol_json import header as header

__all__ = [
    "Event",
    "Exploration",
    "Fault",
    "Finding",
    "Found",
    "HardwareFault",
    "Measure",
    "Progress",
    "Protocol",
    "Refused",
    "Run",
    "SameView",
    "Scenario",
    "Wandering",
    "catalogue",
    "clocks",
    "describe",
    "explore",
    "find",
    "forget_source",
    "get",
    "happened_before",
    "lamport",
    "measure",
    "parse",
    "preset",
    "same_view",
    "shrink",
    "use_source",
    "wander",
]
"""The public names. The others here are for Parley's server, and change freely."""

__version__ = "2.0.0"
"""The version of Parley. pyproject.toml, `parley --version` and the catalogue read it here."""


def parse(text: str) -> Scenario:
    """Parses `slug/?query`, a path or a whole URL. Raises a Refused that says what is wrong."""
    return parse_scenario(text, get)


def salvage(text: str) -> tuple[Scenario, list[Refused]]:
    """The valid scenario that is nearest to a text, and everything that was wrong with the text."""
    return _salvage(text, get)


def preset(slug: str, name: str) -> Scenario:
    """The scenario of a preset. Raises Malformed with the known names."""
    protocol = get(slug)
    for one in protocol.presets:
        if one.name == name:
            return parse(f"{slug}/?{one.query}")
    known = ", ".join(one.name for one in protocol.presets)
    raise Malformed(f"{slug} has no preset “{name[:60]}”.", f"Known: {known}.")


def setting(slug: str, mutation: str) -> Setting:
    """Where to search for what this mutation violates: `find(scenario, faults, properties=…)`.

    Raises Malformed with the known mutations.
    """
    return _setting(get(slug), mutation)


def _notebook_picture(run: Run, **_wanted: object) -> tuple[dict[str, str], dict[str, Any]]:
    """The whole run as PNG, or else as SVG. Displaying an unfinished run does not advance it.

    Never both: nbconvert makes no PDF of a notebook that has an SVG, unless Inkscape is installed.
    """
    from protocols.pictures import PictureOptions, svg  # noqa: PLC0415 (keeps the import fast)
    from protocols.pictures.notebook_output import png_output  # noqa: PLC0415

    picture = svg(run if run.done else Run(run.scenario))
    data, metadata = png_output(picture, PictureOptions().link(run.scenario))
    return data or {"image/svg+xml": str(picture)}, metadata


def _notebook_html(shown: Any) -> str:
    from protocols.frontends.notebook.displays import as_html  # noqa: PLC0415

    return as_html(shown)


def _notebook_line(shown: Any, printer: Any, _is_cycle: bool) -> None:
    from protocols.frontends.notebook.displays import as_line  # noqa: PLC0415

    printer.text(as_line(shown))


# IPython and Jupyter call these methods. They are added here because the kernel imports no
# pictures and no explanations.
Run._repr_mimebundle_ = _notebook_picture  # type: ignore[attr-defined]
for _kind in (Scenario, Exploration, Finding, Found, Progress, Wandering):
    _kind._repr_html_ = _notebook_html  # type: ignore[union-attr]
    _kind._repr_pretty_ = _notebook_line  # type: ignore[union-attr]
