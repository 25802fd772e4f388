"""Finds code that changes something other than the fields of its own node.

Such a value is shared by all nodes and outlives the run. A value that is only read is a constant.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator, MutableMapping, MutableSequence, MutableSet
from inspect import getattr_static
from typing import Final, NamedTuple

from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import ProtocolWarning
from protocols.own_file.lint.program import (
    UNKNOWN,
    Comprehension,
    Function,
    Item,
    Program,
    last_name,
    quoted,
)

CHANGING_METHODS: Final = frozenset(
    {"append", "extend", "insert", "remove", "pop", "clear", "sort", "reverse", "add", "discard"}
    | {"update", "setdefault", "popitem", "appendleft", "extendleft", "popleft", "rotate"}
    | {"difference_update", "intersection_update", "symmetric_difference_update", "subtract"}
    | {"move_to_end", "put", "put_nowait", "get_nowait", "__next__", "__setitem__"}
)
DRAWING_METHODS: Final = frozenset(
    {"random", "randint", "randrange", "choice", "choices", "sample", "shuffle", "uniform"}
    | {"getrandbits", "gauss", "expovariate", "integers"}
)
CHANGING_FUNCTIONS: Final = frozenset(
    {"next", "setattr", "delattr", "bisect.insort", "bisect.insort_left", "bisect.insort_right"}
    | {f"heapq.heap{name}" for name in ("push", "pop", "ify", "replace", "pushpop")}
)
"""They change their first argument."""
READING_METHODS: Final = ("get", "setdefault", "values", "items")
"""They return parts of a container, not copies."""
SETUP_METHODS: Final = ("__init__", "seats", "check")
"""Here a protocol may store what it derives from its parameters."""
SHARED: Final = "is shared by all nodes and all runs"
USE_A_FIELD: Final = "Keep the value in an annotated field of a role, such as `seen: list = []`."


class Shared(NamedTuple):
    """Why a value is shared, and what to write. `place` is its declaration, if that must change."""

    said: str
    place: ast.expr | ast.stmt | None = None


def shared_state(program: Program) -> Iterator[ProtocolWarning]:
    """A warning for each change of a shared value during a run."""
    for change, changed in (*_assignments(program), *_changing_calls(program)):
        function = program.function_of(change)
        if function is None:
            continue
        shared = _Sharing(program).of(changed)
        if shared and not _runs_only_on_import(program, function):
            said = shared.said
            if isinstance(change, ast.Call) and last_name(change.func) in DRAWING_METHODS:
                better = 'Write `self.choose("coin", options)`.'
                said = f"The random generator `{quoted(changed)}` {SHARED}. {better}"
            yield program.warning(shared.place or change, said)


def _assignments(program: Program) -> Iterator[tuple[ast.expr, ast.expr]]:
    """Each target that changes something, and what it changes."""
    for target in program.every(ast.Subscript) + program.every(ast.Attribute):
        if not isinstance(target.ctx, ast.Load):
            yield target, target.value
    for name in program.every(ast.Name):
        if isinstance(name.ctx, ast.Store) and program.declaration_of(name):
            yield name, name
    for one in program.every(ast.AugAssign):
        values = [program.value_of(origin) for origin in (one.target, *program.origins(one.target))]
        known = [value for value in values if value is not UNKNOWN]
        adds_items = isinstance(one.value, ast.List | ast.Set | ast.Dict | Comprehension)
        if any(map(_may_change, known)) if known else adds_items:
            yield one.target, one.target


def _changing_calls(program: Program) -> Iterator[tuple[ast.expr, ast.expr]]:
    for call in program.every(ast.Call):
        if call.args and program.full_name(call.func) in CHANGING_FUNCTIONS:
            yield call, call.args[0]
        elif isinstance(call.func, ast.Attribute) and _changes_owner(program, call, call.func):
            yield call, call.func.value


def _changes_owner(program: Program, call: ast.Call, method: ast.Attribute) -> bool:
    if method.attr in DRAWING_METHODS:
        return not program.callees(call) and not program.full_name(method)
    if method.attr not in CHANGING_METHODS:
        return False
    owner = program.value_of(method.value)
    if owner is not UNKNOWN:
        return _may_change(owner)
    return not program.callees(call) or any(
        call in program.inside(one) for one in program.callees(call)
    )


def _may_change(value: object) -> bool:
    is_container = isinstance(value, MutableMapping | MutableSequence | MutableSet)
    return value is UNKNOWN or is_container or type(value).__module__ in ("queue", "itertools")


def _runs_only_on_import(program: Program, function: Function) -> bool:
    """Whether the function only fills a table, or is a decorator that registers functions."""
    if not isinstance(function, ast.FunctionDef) or function.decorator_list:
        return False
    if isinstance(program.parent[function], ast.ClassDef):
        return function.name in ("__init_subclass__", "__set_name__")
    if outer := program.function_of(function):
        returned = last_name(getattr(function.body[-1], "value", function))
        is_decorator = [one.arg for one in function.args.args] == [returned]
        return is_decorator and _runs_only_on_import(program, outer)
    return all(
        program.function_of(one) in (None, function) and _is_called(program, one)
        for one in program.references()
        if last_name(one) == function.name
    )


def _is_called(program: Program, name: ast.expr) -> bool:
    user = program.parent[name]
    return name is getattr(user, "func", None) or name in getattr(user, "decorator_list", ())


class _Sharing:
    """Follows one expression back to a shared value that it is, or is a part of."""

    def __init__(self, program: Program) -> None:
        self.program = program
        self._visited: set[ast.AST] = set()

    def of(self, node: ast.expr) -> Shared | None:
        """None if the value belongs to one node or one call."""
        if node in self._visited:
            return None
        self._visited.add(node)
        match node:
            case ast.Name():
                return self._name(node)
            case ast.Attribute():
                return self._attribute(node)
            case ast.Call():
                return self._call(node)
            case ast.Subscript(slice=ast.Slice()):
                return None
            case ast.Subscript() | Item():
                return self.of(node.value)
            case ast.IfExp(body=first, orelse=second) | ast.BoolOp(values=[first, *_, second]):
                return self._first([first, second])
        return None

    def _first(self, nodes: list[ast.expr]) -> Shared | None:
        for node in nodes:
            is_default = isinstance(self.program.parent.get(node), ast.arguments)
            if is_default and not isinstance(node, ast.Constant | ast.Tuple | ast.Name):
                said = f"The default `{quoted(node)}` is created once, and {SHARED}."
                return Shared(f"{said} Write `None`, and create the value in the function.", node)
            if shared := self.of(node):
                return shared
        return None

    def _name(self, name: ast.Name) -> Shared | None:
        program = self.program
        scope, function = program.scope_of(name), program.function_of(name)
        if name.id == "self" and issubclass(program.class_of(name), Node | Protocol):
            is_protocol = issubclass(program.class_of(name), Protocol)
            is_setup = getattr(function, "name", "") in SETUP_METHODS
            said = f"The protocol object {SHARED}. {USE_A_FIELD}"
            return Shared(said) if is_protocol and not is_setup else None
        outlives_call = scope is None or name.id == "cls" or (
            isinstance(scope, ast.FunctionDef)
            and scope is not function
            and _runs_only_on_import(program, scope)
        )  # fmt: skip
        if not outlives_call:
            return self._first(program.origins(name))
        if program.full_name(name) in ("sys", "os", "logging"):
            return None
        return Shared(f"`{name.id}` {SHARED}, and this line changes it. {USE_A_FIELD}")

    def _attribute(self, node: ast.Attribute) -> Shared | None:
        program = self.program
        owner = program.class_of(node)
        if node.attr in ("protocol", "__class__"):
            what = "The protocol object" if node.attr == "protocol" else "The class"
            return Shared(f"{what} {SHARED}. {USE_A_FIELD}")
        if ast.unparse(node) == "self.titles" and issubclass(owner, Node):
            return Shared(f"`self.titles` {SHARED}. {USE_A_FIELD}")
        roles = owner.roles if issubclass(owner, Protocol) else ()
        if last_name(node.value) != "self" and any(node.attr in one.field_numbers for one in roles):
            said = f"This changes `{node.attr}` of a node, which later checks then see."
            return Shared(f"{said} Change a copy, such as `{quoted(node)}.copy()`.")
        if assigned := program.origins(node):
            return self._first(assigned)
        return self._class_attribute(node) or self.of(node.value)

    def _class_attribute(self, node: ast.Attribute) -> Shared | None:
        program = self.program
        selves = [
            node.value,
            *(program.origins(node.value) if type(node.value) is ast.Name else ()),
        ]
        for owner in (program.class_of(one) for one in selves if last_name(one) == "self"):
            value = getattr_static(owner, node.attr, UNKNOWN)
            is_field = node.attr in getattr(owner, "field_numbers", ())
            if value is UNKNOWN or hasattr(value, "__get__") or is_field:
                continue
            if issubclass(owner, Protocol) or self._is_set_on_instances(owner, node.attr):
                continue
            place = self._declaration(owner, node.attr)
            default = quoted(place.value) if place and place.value else "…"
            better = f"`{node.attr}: {type(value).__name__} = {default}`"
            said = f"`{node.attr}` is not a field, so it {SHARED}."
            return Shared(f"{said} Declare it in the role, with a type: {better}.", place)
        return None

    def _is_set_on_instances(self, owner: type, name: str) -> bool:
        return not issubclass(owner, Node) and any(
            one.attr == name
            and isinstance(one.ctx, ast.Store)
            and self.program.class_of(one) is owner
            for one in self.program.every(ast.Attribute)
        )

    def _declaration(self, owner: type, name: str) -> ast.Assign | ast.AnnAssign | None:
        program = self.program
        for one in program.every(ast.Assign) + program.every(ast.AnnAssign):
            target = one.targets[0] if isinstance(one, ast.Assign) else one.target
            in_class = isinstance(program.parent[one], ast.ClassDef)
            if in_class and last_name(target) == name and program.class_of(one) in owner.__mro__:
                return one
        return None

    def _call(self, call: ast.Call) -> Shared | None:
        name = last_name(call.func)
        if isinstance(call.func, ast.Name) and name in ("type", "globals"):
            return Shared(f"`{quoted(call)}` {SHARED}. {USE_A_FIELD}")
        for function in self.program.callees(call):
            decorators = (getattr(one, "func", one) for one in function.decorator_list)
            if any(last_name(one) in ("cache", "lru_cache") for one in decorators):
                said = f"The cached result of `{name}` {SHARED}, and this line changes it."
                return Shared(f"{said} Change a copy, or remove the cache.")
        if isinstance(call.func, ast.Attribute) and name in READING_METHODS:
            return self.of(call.func.value)
        return self._first(self.program.origins(call))
