"""Finds what a protocol declares, in its class and in the modules that the class names as parts."""

from __future__ import annotations

from collections.abc import Sequence
from types import ModuleType
from typing import Any, Final

from protocols.kernel.authoring.diagram import DeclaredLabels, DeclaredPhases, DeclaredQuorums
from protocols.kernel.authoring.evidence import DeclaredEvidence
from protocols.kernel.authoring.formula import Formula
from protocols.kernel.authoring.free_play import FreePlay, UsualRequest
from protocols.kernel.authoring.named_lie import NamedLie, NoLie
from protocols.kernel.authoring.parameter import Parameter
from protocols.kernel.authoring.property import Property
from protocols.kernel.authoring.situation import DeclaredSituation
from protocols.kernel.authoring.state_view import StateView
from protocols.kernel.authoring.try_this import TryThis
from protocols.kernel.common.errors import Misdeclared

OF_PROTOCOL: Final = (
    FreePlay,
    UsualRequest,
    DeclaredSituation,
    DeclaredPhases,
    DeclaredLabels,
    DeclaredQuorums,
    DeclaredEvidence,
    TryThis,
    NamedLie,
    NoLie,
    StateView,
    Property,
    Formula,
    Parameter,
)
"""what counts only in the class of a protocol, or in one of its parts"""
METHODS_OF_PARTS: Final = ("result_of", "outage_of")
"""functions without a decorator that a part gives to the class, because they only word a run"""


def declared_in[Declared](protocol: type, kind: type[Declared]) -> Declared | None:
    """The declaration of that kind in the class, or else in a base class. It may have any name."""
    members = (one for base in protocol.__mro__ for one in vars(base).values())
    return next((one for one in members if isinstance(one, kind)), None)


def declarations_in(parts: Sequence[ModuleType]) -> dict[str, Any]:
    """By name, in the order of the modules and their files.

    Raises Misdeclared if `parts` are no modules, or if two declare different things by one name.
    """
    given: object = parts
    if not isinstance(given, tuple | list) or not all(isinstance(p, ModuleType) for p in given):
        said = f"`parts` must be a tuple of modules, not {given!r:.60}."
        raise Misdeclared(f"{said} Write `parts=(display,)` after `from . import display`.")
    found: dict[str, Any] = {}
    for part in parts:
        for name, value in vars(part).items():
            is_declaration = isinstance(value, OF_PROTOCOL) or name in METHODS_OF_PARTS
            if is_declaration and found.setdefault(name, value) is not value:
                raise Misdeclared(f"Another part declares `{name}` too. Rename one.", part, name)
    return found
