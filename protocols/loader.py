"""Finds the protocols in library/ and their challenges, loads them, and looks them up by slug."""

from __future__ import annotations

from difflib import get_close_matches
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from pkgutil import iter_modules
from types import ModuleType
from typing import Any, NamedTuple

from protocols import challenges, library
from protocols.kernel.authoring.challenge import Challenge
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.author_lines import mistake_in, shown
from protocols.kernel.common.errors import Malformed, Misdeclared, ProtocolMistake, Refused
from protocols.kernel.declaration_checks import check, check_links, protocol_in
from protocols.kernel.reporting.protocol_json import describe as _describe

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
        raise Misdeclared(said, module, "CHALLENGES")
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
