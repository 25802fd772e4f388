"""Finds the protocols in a person's own file, and gives them slugs and a family."""

from __future__ import annotations

import re
from collections.abc import Container
from types import ModuleType
from typing import Final

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.source_modules import OWN_SHARED, SERVICES, slug_of
from protocols.kernel.declaration_checks import protocols_in

FAMILY: Final = "Your protocols"


def own_protocols_in(module: ModuleType) -> list[type[Protocol]]:
    """The module's protocols in the order of the file. Raises Misdeclared if there is none.

    The first has the file's slug, which therefore stays when a second is added below. The others
    append their class name: `lock`, `lock-with-lease`. A base class without a title is left out.
    """
    classes = protocols_in(module)
    for one in classes:
        _inherit_properties(one)
    found = [one for one in classes if hasattr(one, "title") or not one.__subclasses__()]
    for one in found:
        _add_family(one)
    for one in found[1:]:
        one._slug = f"{found[0].slug()}-{_class_slug(one)}"
    return found


def mark_own(found: list[type[Protocol]], library_slugs: Container[str]) -> None:
    """Sets `is_own`. A copy of a library protocol has that one's slug, and names its family."""
    for one in found:
        one._is_own = one.family == FAMILY or one.slug() not in library_slugs


def complete_class(protocol: type[Protocol]) -> None:
    """Does the same for a class without a file. Its slug comes from its name."""
    if "_slug" in vars(protocol):
        return
    for base in protocol.__bases__:
        if issubclass(base, Protocol) and base.__module__ == protocol.__module__:
            complete_class(base)
    _inherit_properties(protocol)
    _add_family(protocol)
    protocol._slug = _class_slug(protocol)
    protocol._is_own = True


def _class_slug(protocol: type[Protocol]) -> str:
    return slug_of(re.sub("(?<=[a-z0-9])(?=[A-Z])", "-", protocol.__name__))


def _add_family(protocol: type[Protocol]) -> None:
    if not any("family" in vars(base) for base in protocol.__mro__ if base is not Protocol):
        protocol.family = FAMILY


def _inherit_properties(protocol: type[Protocol]) -> None:
    """A variant of a protocol is checked against the properties that it does not replace."""
    inherited = {
        one.name: one
        for base in protocol.__bases__
        if issubclass(base, Protocol) and not base.__module__.startswith((SERVICES, OWN_SHARED))
        for one in base.properties
        if one.name not in vars(protocol)
    }
    protocol.properties = (*inherited.values(), *protocol.properties)
