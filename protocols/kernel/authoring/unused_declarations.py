"""Warns about declarations in a person's own file that load, but that Parley does not use.

It compares the loaded classes with what Parley has collected from them.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from difflib import get_close_matches
from types import ModuleType
from typing import Any, Final, TypeGuard

from protocols.kernel.authoring.declarations import OF_PROTOCOL, declared_in
from protocols.kernel.authoring.diagram import DeclaredLabels, DeclaredPhases, DeclaredQuorums
from protocols.kernel.authoring.evidence import DeclaredEvidence
from protocols.kernel.authoring.free_play import (
    FreePlay,
    UsualRequest,
    free_play_of,
    usual_requests_of,
)
from protocols.kernel.authoring.handler import MARK
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.situation import DeclaredSituation
from protocols.kernel.authoring.try_this import tries_of
from protocols.kernel.common.author_lines import place_of
from protocols.kernel.common.errors import ProtocolWarning
from protocols.kernel.common.source_modules import modules_with

Unused = Iterator[tuple[Any, str, str]]
"""a class or a module, a name in it, and the sentence about that name"""
READ_BY_NAME: Final = {
    Protocol: (*dir(Protocol), "free_play"),
    Node: ("shown_as", "waits_for", "display", "chips", "options"),
}
SIMILARITY_MIN: Final = 0.85
"""of a mistyped name to the right one, from 0 to 1"""


def unused_declarations(protocols: Sequence[type[Protocol]]) -> Iterator[ProtocolWarning]:
    """`protocols` are those of one file or package."""
    modules = modules_with(protocols[0].__module__)
    classes = [
        one
        for module in modules
        for one in vars(module).values()
        if isinstance(one, type) and one.__module__ == module.__name__
    ]
    checks = (
        _misplaced(modules, classes, protocols), *map(_mistyped, classes),
        *map(_free_play, protocols), *map(_buttons, protocols),
    )  # fmt: skip
    for check in checks:
        for owner, name, said in check:
            yield ProtocolWarning(*place_of(owner, name), said)


def _misplaced(
    modules: list[ModuleType], classes: list[type], protocols: Sequence[type[Protocol]]
) -> Unused:
    kinds = [one for one in classes if issubclass(one, Protocol)]
    roles = [base for one in classes if issubclass(one, Node) for base in one.__mro__]
    in_protocols = [value for one in kinds for value in vars(one).values()]
    in_protocols += [usual for one in protocols for usual in usual_requests_of(one)]
    in_protocols += [found for one in protocols for found in tries_of(one)]
    single = (DeclaredSituation, DeclaredPhases, DeclaredLabels, DeclaredQuorums, DeclaredEvidence)
    in_protocols += [declared_in(one, kind) for one in protocols for kind in single]
    in_roles = [value for one in roles for value in vars(one).values()]
    for owner in (*modules, *classes):
        defaults = {one.name: one.default for one in owner.fields} if _is_role(owner) else {}
        for name, value in {**vars(owner), **defaults}.items():
            said = f"`{name}` has no effect here. Move it into the class"
            if isinstance(value, OF_PROTOCOL) and not any(value is one for one in in_protocols):
                if owner in modules[1:]:
                    part = owner.__name__.rpartition(".")[2]
                    said = f"`{name}` has no effect yet. Add `{part}` to `parts=(…)` of the class"
                yield owner, name, f"{said} {protocols[0].__name__}."
            elif hasattr(value, MARK) and not any(value is one for one in in_roles):
                yield owner, name, f"{said} of a role."


def _is_role(owner: object) -> TypeGuard[type[Node[Any]]]:
    return isinstance(owner, type) and issubclass(owner, Node)


def _mistyped(cls: type) -> Unused:
    read = next((names for base, names in READ_BY_NAME.items() if issubclass(cls, base)), ())
    # Every class has `tolerates` by now, and `free_play` may be the wrong declaration itself.
    missing = [one for one in read if one not in vars(cls) or one in ("tolerates", "free_play")]
    fields = cls.field_numbers if _is_role(cls) else {}
    for name, value in vars(cls).items():
        is_known = name.startswith("_") or any(hasattr(base, name) for base in cls.__bases__)
        if is_known or name in fields or isinstance(value, OF_PROTOCOL) or hasattr(value, MARK):
            continue
        for meant in get_close_matches(name, missing, 1, SIMILARITY_MIN):
            free_play = f'Write `{name} = FreePlay("…")`, with the query of a link.'
            advice = free_play if meant == "free_play" else f"Did you mean `{meant}`?"
            yield cls, name, f"Parley does not use `{name}`. {advice}"


def _free_play(protocol: type[Protocol]) -> Unused:
    declared = [name for name, one in vars(protocol).items() if isinstance(one, FreePlay)]
    for name in declared[1:]:
        yield protocol, name, f"`{name}` has no effect, because `{declared[0]}` is the free play."
    used = free_play_of(protocol)
    if used and used.strategy != FreePlay().strategy and not protocol.strategies():
        yield (
            protocol,
            declared[0],
            "The strategy has no effect without `Fault.TRAITOR` in `faults`.",
        )


def _buttons(protocol: type[Protocol]) -> Unused:
    first: dict[str, str] = {}
    for name, one in vars(protocol).items():
        if not isinstance(one, UsualRequest):
            continue
        said = f"`{name}` has no effect, because"
        if not (free_play_of(protocol) or FreePlay()).button:
            yield protocol, name, f"{said} the free play has `button=False`."
        elif first.setdefault(one.request, name) != name:
            yield protocol, name, f"{said} `{first[one.request]}` is for the same request."
