"""Warns about declarations in a person's own file that load, but that Parley does not use.

It compares the loaded classes with what Parley has collected from them.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Collection, Iterator, Sequence
from difflib import get_close_matches
from dis import get_instructions
from inspect import isfunction, unwrap
from itertools import pairwise
from types import ModuleType
from typing import Any, Final

from protocols.kernel.authoring.formula import Formula
from protocols.kernel.authoring.free_play import (
    FreePlay,
    UsualRequest,
    free_play_of,
    usual_requests_of,
)
from protocols.kernel.authoring.handler import MARK
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.parameter import Parameter
from protocols.kernel.authoring.property import Property
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.state_view import StateView
from protocols.kernel.authoring.strategy import Strategy
from protocols.kernel.common.author_lines import place_of, source
from protocols.kernel.common.errors import ProtocolWarning

Kind = type[Protocol]
Unused = Iterator[tuple[Any, str, str]]
"""a class or a module, a name in it, and the end of a sentence: why that has no effect"""
OF_PROTOCOL: Final = (FreePlay, UsualRequest, StateView, Property, Formula, Parameter)
"""what counts only in the class of a protocol"""
OF_ROLE: Final = ("shown_as", "waits_for", "display", "chips", "options")
"""what a role may declare by its name"""
SIMILARITY_MIN: Final = 0.85
"""of a mistyped name to the right one, from 0 to 1"""


def unused_declarations(
    protocols: Sequence[Kind], modules: Sequence[ModuleType]
) -> Iterator[ProtocolWarning]:
    """`protocols` are those of one file, and `modules` are that file and its helpers."""
    main = sys.modules[protocols[0].__module__]
    text = "\n".join(source(one.__name__) for one in modules)
    known = (one for one in vars(main).values() if isinstance(one, type))
    classes = [one for one in known if one.__module__ == main.__name__]
    checks = [_misplaced(main, classes, protocols), _misplaced_handlers(main, classes)]
    checks += [_mistyped(one, text) for one in classes]
    checks += [_role(one) for one in classes if issubclass(one, Node)]
    checks += [_undecorated(one, text) for one in classes if issubclass(one, Protocol)]
    checks += [check(one) for one in protocols for check in (_free_play, _buttons, _views)]
    for check in checks:
        for owner, name, why in check:
            yield ProtocolWarning(*place_of(owner, name), f"`{name}` has no effect{why}")


def _misplaced(main: ModuleType, classes: list[type], protocols: Sequence[Kind]) -> Unused:
    kinds = [one for one in classes if issubclass(one, Protocol)]
    placed = [value for one in kinds for value in vars(one).values()]
    placed += [usual for one in protocols for usual in usual_requests_of(one)]
    placed += [strategy for one in protocols for strategy in one.own_strategies]
    used, text = set(map(id, placed)), source(main.__name__)
    for owner in (main, *(one for one in classes if one not in kinds)):
        for name, value in vars(owner).items():
            if id(value) in used or not _mentions(text, name):  # or it came with `import *`
                continue
            if isinstance(value, OF_PROTOCOL):
                yield owner, name, f" here. Move it into the class {protocols[0].__name__}."
            elif isinstance(value, Strategy):
                yield owner, name, f". Write `own_strategies = ({name},)` in the protocol."


def _misplaced_handlers(main: ModuleType, classes: list[type]) -> Unused:
    roles = [one for one in classes if issubclass(one, Node)]
    used = {id(value) for role in roles for base in role.__mro__ for value in vars(base).values()}
    for owner in (main, *(one for one in classes if issubclass(one, Protocol))):
        for name, value in vars(owner).items():
            if isfunction(value) and hasattr(value, MARK) and id(value) not in used:
                yield owner, name, " here. Move this handler into the class of a role."


def _mistyped(cls: type, text: str) -> Unused:
    """Names that no code reads, and that are nearly one which Parley reads."""
    is_protocol = issubclass(cls, Protocol)
    read = dir(Protocol) if is_protocol else OF_ROLE if issubclass(cls, Node) else ()
    missing = [name for name in read if name not in vars(cls)]
    if is_protocol and not _mentions(text, "tolerates"):  # the class has got the default
        missing.append("tolerates")
    for name, value in vars(cls).items():
        is_declaration = isinstance(value, OF_PROTOCOL) or hasattr(value, MARK)
        if is_declaration or name.startswith("_") or _is_inherited(cls, name) or f".{name}" in text:
            continue
        if is_protocol and get_close_matches(name.lower(), ["free_play"], 1, SIMILARITY_MIN):
            yield cls, name, f'. Write `{name} = FreePlay("…")`, with the query of a link.'
        for meant in get_close_matches(name, missing, 1, SIMILARITY_MIN):
            yield cls, name, f". Did you mean `{meant}`?"


def _undecorated(protocol: Kind, text: str) -> Unused:
    mistyped = {name for _, name, _ in _mistyped(protocol, text)}
    for name, value in vars(protocol).items():
        takes_view = isfunction(value) and value.__code__.co_varnames[:2] == ("self", "view")
        is_called = _is_inherited(protocol, name) or _mentions(text, name) > 1
        if takes_view and not is_called and name not in mistyped:
            decorators = "`@safety(…)`, `@liveness(…)`, `@state_view(…)` or `@usual_request(…)`"
            yield protocol, name, f", because nothing calls it. Write {decorators} above it."


def _role(role: type[Node[Any]]) -> Unused:
    for field in role.fields:
        if isinstance(field.default, Parameter):
            yield role, field.name, " as a parameter here. Move it into the protocol's class."
    for name in () if role.__subclasses__() else ("display", "options", "chips"):
        hints = vars(role).get(name)
        for key in hints if isinstance(hints, Collection) else ():
            if key not in role.field_numbers:
                yield role, name, f" for “{key}”, which is no field of {role.__name__}."
                break


def _free_play(protocol: Kind) -> Unused:
    declared = [name for name, one in vars(protocol).items() if isinstance(one, FreePlay)]
    for name in declared[1:]:
        yield protocol, name, f", because `{declared[0]}` is the free play. Keep one of them."
    used = free_play_of(protocol)
    if used and used.strategy != FreePlay().strategy and not protocol.strategies():
        yield protocol, declared[0], " on traitors. Add `Fault.TRAITOR` to `faults`."
    for base in () if used else protocol.__bases__:
        for name, one in vars(base).items():
            if isinstance(one, FreePlay) and not hasattr(base, "title"):
                yield base, name, f" in a base class. Move it into the class {protocol.__name__}."


def _buttons(protocol: Kind) -> Unused:
    first: dict[str, str] = {}
    for name, one in vars(protocol).items():
        if not isinstance(one, UsualRequest):
            continue
        if not (free_play_of(protocol) or FreePlay()).button:
            yield protocol, name, ", because the free play has `button=False`."
        elif first.setdefault(one.request, name) != name:
            yield protocol, name, f", because `{first[one.request]}` is for the same request."


def _views(protocol: Kind) -> Unused:
    for view in protocol.state_views:
        if view.name not in vars(protocol):
            continue
        if _returns_only_none(view.method):
            why = ", because it never returns anything. Write `return Grid(…)`, for example."
            yield protocol, view.name, why
        elif view.per and not any(view.per in role.__mro__ for role in protocol.roles):
            yield protocol, view.name, ", because `per` is none of the protocol's `roles`."


def _returns_only_none(function: Any) -> bool:
    if not isfunction(function) or unwrap(function) is not function:
        return False
    returns = [
        (step.opname == "RETURN_CONST" and step.argval is None)  # Python 3.12 and 3.13
        or (before.opname == "LOAD_CONST" and before.argval is None and not step.is_jump_target)
        for before, step in pairwise(get_instructions(function))
        if step.opname in ("RETURN_VALUE", "RETURN_CONST")
    ]
    return bool(returns) and all(returns)


def _is_inherited(cls: type, name: str) -> bool:
    return any(hasattr(base, name) for base in cls.__bases__)


def _mentions(text: str, name: str) -> int:
    return len(re.findall(rf"\b{re.escape(name)}\b", text))
