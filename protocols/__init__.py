"""The public interface of the simulation. Everything else in this package is internal.

    >>> import protocols
    >>> run = protocols.Run(protocols.parse("byzantine-generals/?do=traitor:2:flip")).finish()
    >>> run.report()["counts"]["sent"]
    9

Pure Python on the standard library. The same scenario gives the same events, byte for byte, in any
process on any machine.
"""

from __future__ import annotations

from difflib import get_close_matches
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from pkgutil import iter_modules
from types import ModuleType
from typing import Any, NamedTuple

from protocols import cards, challenges, glossary, library, playing
from protocols.classroom.masked_run import Sight, masked
from protocols.classroom.quiz import Question, questions
from protocols.explain.violation import Moment, narrate
from protocols.kernel.authoring.challenge import Challenge
from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.checks import check, check_links, protocol_in
from protocols.kernel.common import errors, limits
from protocols.kernel.common.author_lines import mistake_in, shown
from protocols.kernel.common.errors import Malformed, ProtocolMistake, Refused
from protocols.kernel.measure import Measure, measure
from protocols.kernel.reporting.clocks import clocks, happened_before, lamport
from protocols.kernel.reporting.description import describe as _describe
from protocols.kernel.reporting.description import header
from protocols.kernel.reporting.indistinguishability import SameView, same_view
from protocols.kernel.run import Run
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.scenario.link_parser import salvage as _salvage
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.search.counterexample.counterexample import Found
from protocols.kernel.search.counterexample.shrink import shrink
from protocols.kernel.search.exhaustive.search import Exploration, explore
from protocols.kernel.search.find import Finding, Progress, find
from protocols.kernel.search.random_walk.walk import Wandering, wander
from protocols.kernel.search.starting_point import Setting
from protocols.kernel.search.starting_point import setting as _setting
from protocols.kernel.simulation.event import KINDS, Event
from protocols.kernel.simulation.simulation import Simulation, simulate

__all__ = [
    "KINDS",
    "Challenge",
    "Event",
    "Exploration",
    "Fault",
    "Finding",
    "Found",
    "Measure",
    "Moment",
    "Progress",
    "Protocol",
    "Question",
    "Refused",
    "Run",
    "SameView",
    "Scenario",
    "Setting",
    "Sight",
    "Simulation",
    "Wandering",
    "cards",
    "catalogue",
    "challenges_of",
    "clocks",
    "describe",
    "errors",
    "explore",
    "find",
    "get",
    "glossary",
    "happened_before",
    "header",
    "lamport",
    "limits",
    "masked",
    "measure",
    "mistakes",
    "narrate",
    "parse",
    "playing",
    "preset",
    "questions",
    "salvage",
    "same_view",
    "setting",
    "shrink",
    "simulate",
    "wander",
]

__version__ = "1.0.0"
"""The version of Parley. pyproject.toml, `parley --version` and the catalogue read it here."""

NEAR_MAX = 4  # names of protocols in an answer to somebody who has mistyped one


@cache
def _files() -> dict[str, str]:
    """The name of each protocol's file by its slug; nothing has to be registered."""
    return {one.name.replace("_", "-"): one.name for one in iter_modules(library.__path__)}


class _Loaded(NamedTuple):
    """What a protocol's file and the file of its challenges define."""

    protocol: type[Protocol]
    challenges: tuple[Challenge, ...]
    about: dict[str, Any]


@cache
def _load(slug: str) -> _Loaded | ProtocolMistake:
    """The protocol of that file, or the first mistake that its author has made."""
    name = _files()[slug]
    spec = find_spec(f"{library.__name__}.{name}")
    file = spec.origin if spec and spec.origin else name
    try:
        protocol = protocol_in(import_module(f"{library.__name__}.{name}"))
        check(protocol, _files())
        challenges, module = _challenges(name)
        try:
            about = _describe(protocol, lambda _: protocol, challenges)
        except Refused:
            check_links(protocol, challenges, module)
            raise
    except (Exception, SystemExit) as error:
        return mistake_in(error, file) or ProtocolMistake(str(error), shown(file), 1)
    return _Loaded(protocol, challenges, about)


def _challenges(name: str) -> tuple[tuple[Challenge, ...], ModuleType | None]:
    """The challenges of the protocol in the file `name`, and the module that defines them."""
    if name not in {module.name for module in iter_modules(challenges.__path__)}:
        return (), None
    module = import_module(f"{challenges.__name__}.{name}")
    if not isinstance(getattr(module, "CHALLENGES", None), tuple):
        said = "This file must define `CHALLENGES`, a tuple of challenges."
        raise errors.Misdeclared(said, module, "CHALLENGES")
    return module.CHALLENGES, module


@cache
def _shelf() -> dict[str, type[Protocol]]:
    """Every protocol without a mistake, in the order of the catalogue."""
    loaded = [found for slug in _files() if isinstance(found := _load(slug), _Loaded)]
    every = sorted((one.protocol for one in loaded), key=lambda one: (one.shelf, one.slug()))
    return {one.slug(): one for one in every}


def mistakes() -> dict[str, ProtocolMistake]:
    """The protocols that cannot be offered, by slug, each with its author's first mistake."""
    return {slug: found for slug in _files() if isinstance(found := _load(slug), ProtocolMistake)}


def catalogue() -> tuple[str, ...]:
    """The slugs of all protocols, in the order of the catalogue."""
    return tuple(_shelf())


def get(slug: str) -> type[Protocol]:
    """The protocol with that slug; loads no other.

    Raises Malformed with the most similar slugs, or with the mistake in the protocol's file as its
    cause.
    """
    if slug in _files():
        found = _load(slug)
        if isinstance(found, ProtocolMistake):
            raise Malformed(found.sentence) from found
        return found.protocol
    if slug not in _shelf():
        near = get_close_matches(slug[:60], catalogue(), NEAR_MAX, cutoff=0.3)
        names = ", ".join(dict.fromkeys((*near, *catalogue()[:NEAR_MAX])))
        known = f"Known: {names} and others, {len(catalogue())} in all."
        raise Malformed(f"There is no protocol “{slug[:60]}”.", known)
    return _shelf()[slug]


@cache
def describe(slug: str) -> dict[str, Any]:
    """The protocol as JSON: parameters, roles, messages, strategies, presets, essay."""
    protocol = get(slug)
    found = _load(slug) if slug in _files() else None
    return found.about if isinstance(found, _Loaded) else _describe(protocol, get)


def challenges_of(slug: str) -> tuple[Challenge, ...]:
    """The challenges of that protocol, in the order in which they are shown."""
    get(slug)
    found = _load(slug) if slug in _files() else None
    return found.challenges if isinstance(found, _Loaded) else ()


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
