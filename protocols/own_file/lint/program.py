"""The syntax trees of loaded files, and which expressions a name or a call may stand for.

Calls are matched with functions by name, so the answers are estimates.
"""

from __future__ import annotations

import ast
import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator
from inspect import getattr_static
from types import ModuleType
from typing import Any, Final

from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.author_lines import source
from protocols.kernel.common.errors import ProtocolWarning

Function = ast.FunctionDef | ast.Lambda
Comprehension = ast.ListComp | ast.SetComp | ast.DictComp | ast.GeneratorExp
UNKNOWN: Final = object()
BUILT_IN_METHODS: Final = frozenset({*dir(dict), *dir(list), *dir(set), *dir(str)})
PRINTING: Final = ("print", "pprint", "debug", "info", "warning")
QUOTED_MAX_CHARS: Final = 40


class Item(ast.expr):
    """Stands for what a loop over `value` yields."""

    _fields = ("value",)

    def __init__(self, value: ast.expr) -> None:
        self.value = value


class Declared(ast.expr):
    """Stands for a value of the type `value`, an annotation."""

    _fields = ("value",)

    def __init__(self, value: ast.expr) -> None:
        self.value = value


class Program:
    """The modules' code, without what stands below `if __name__ == "__main__":`."""

    def __init__(self, modules: Iterable[ModuleType]) -> None:
        self.parent: dict[ast.AST, ast.AST] = {}
        self._modules: dict[ast.AST, ModuleType] = {}
        self._by_type: defaultdict[type, list[Any]] = defaultdict(list)
        self._imports: dict[tuple[ModuleType, str], str] = {}
        self._bindings: defaultdict[tuple[ast.AST | None, str], list[Any]] = defaultdict(list)
        self._calls: defaultdict[str, list[ast.Call]] = defaultdict(list)
        self._functions: defaultdict[str, list[ast.FunctionDef]] = defaultdict(list)
        for module in modules:
            self._add(module)
        stars = (one for one in self.every(ast.ImportFrom) if one.names[0].name == "*")
        self._star_imports = [str(one.module) for one in stars if one.module in sys.modules]
        for call in self.every(ast.Call):
            self._calls[last_name(call.func)].append(call)
        for function in self.every(ast.FunctionDef):
            self._functions[function.name].append(function)
        for argument in self.every(ast.arg):
            self._bindings[self.parent[self.parent[argument]], argument.arg].append(argument)
        for target in self.references():
            if isinstance(target.ctx, ast.Store):
                self._bindings[self._binding_scope(target), ast.unparse(target)].append(target)

    def _add(self, module: ModuleType) -> None:
        waiting: list[ast.AST] = [ast.parse(source(module.__name__))]
        while waiting:
            node = waiting.pop()
            self._modules[node] = module
            self._by_type[type(node)].append(node)
            self._imports.update(((module, name), full) for name, full in _imported(node))
            for child in ast.iter_child_nodes(node):
                if not _is_script_part(child):
                    self.parent[child] = node
                    waiting.append(child)

    def every[T: ast.AST](self, kind: type[T]) -> list[T]:
        """All nodes of exactly this class."""
        return self._by_type[kind]

    def references(self) -> list[ast.Name | ast.Attribute]:
        """All names and attributes."""
        return self.every(ast.Name) + self.every(ast.Attribute)

    def inside(self, node: ast.AST) -> Iterator[ast.AST]:
        """The node and all nodes below it."""
        return (one for one in ast.walk(node) if one in self._modules)

    def around(self, node: ast.AST) -> Iterator[ast.AST]:
        """The nodes that contain this one, the innermost first."""
        while node in self.parent:
            node = self.parent[node]
            yield node

    def module_of(self, node: ast.AST) -> ModuleType:
        """The loaded module in whose file the node stands."""
        return self._modules[node]

    def function_of(self, node: ast.AST) -> Function | None:
        """The innermost function whose body contains the node."""
        for outer in self.around(node):
            in_body = not isinstance(node, ast.arguments) and (
                isinstance(outer, ast.Lambda) or isinstance(node, ast.stmt)
            )
            if isinstance(outer, Function) and in_body:
                return outer
            node = outer
        return None

    def class_of(self, node: ast.AST) -> Any:
        """The loaded class in whose body the node stands; `object` if there is none."""
        name = next((one.name for one in self.around(node) if isinstance(one, ast.ClassDef)), "")
        found = vars(self._modules[node]).get(name)
        return found if isinstance(found, type) else object

    def is_printed(self, node: ast.AST) -> bool:
        """Whether it only goes into the output of `print`, on which no run depends."""
        calls = (one for one in self.around(node) if isinstance(one, ast.Call))
        return any(
            last_name(call.func) in PRINTING or ast.unparse(call.func).startswith("sys.std")
            for call in calls
        )

    def warning(self, node: ast.expr | ast.stmt, said: str) -> ProtocolWarning:
        """A warning at the node's line."""
        return ProtocolWarning(self._modules[node].__file__ or "", node.lineno, said)

    def scope_of(self, name: ast.Name) -> ast.AST | None:
        """The function or comprehension whose variable this is; None for a global name."""
        for outer in self.around(name):
            if isinstance(outer, Function | Comprehension) and (outer, name.id) in self._bindings:
                return outer
        return None

    def _binding_scope(self, target: ast.Name | ast.Attribute) -> ast.AST | None:
        holder = next(one for one in self.around(target) if not isinstance(one, ast.Tuple))
        if isinstance(holder, ast.comprehension):
            return self.parent[holder]
        function = self.function_of(target)
        return None if self.declaration_of(target) else function

    def declaration_of(self, target: ast.expr) -> ast.Global | ast.Nonlocal | None:
        """The statement that makes this name a variable from outside its function."""
        for one in self.every(ast.Global) + self.every(ast.Nonlocal):
            named = isinstance(target, ast.Name) and target.id in one.names
            if named and self.function_of(one) is self.function_of(target):
                return one
        return None

    def value_of(self, node: ast.AST) -> Any:
        """The object behind a constant, a global name or an attribute of one; else UNKNOWN."""
        match node:
            case ast.Constant(value=value):
                return value
            case ast.Name(id=name) if self.scope_of(node) is None:
                return vars(self._modules[node]).get(name, UNKNOWN)
            case ast.Attribute(value=owner, attr=name):
                if (found := self.value_of(owner)) is not UNKNOWN:
                    return getattr_static(found, name, UNKNOWN)
        return UNKNOWN

    def full_name(self, node: ast.AST) -> str:
        """`time.time` for `t.time` after `import time as t`; `id` for the built-in; else empty."""
        match node:
            case ast.Name(id=name) if self.scope_of(node) is None:
                value = self.value_of(node)
                if isinstance(value, ModuleType):
                    return value.__name__
                if isinstance(value, type) and value.__module__ == "datetime":
                    return f"datetime.{value.__name__}"
                imported = self._imports.get((self._modules[node], name), "")
                for one in self._star_imports:
                    if vars(sys.modules[one]).get(name, self) is value:
                        return f"{one}.{name}"
                return imported or (name if value is UNKNOWN else "")
            case ast.Name():
                return next(filter(None, map(self._module_name, self.origins(node))), "")
            case ast.Attribute(value=owner, attr=name):
                return f"{start}.{name}" if (start := self.full_name(owner)) else ""
            case ast.Call(func=ast.Name(id="__import__"), args=[ast.Constant(value=str(name))]):
                return name
        return ""

    def _module_name(self, node: ast.expr) -> str:
        value = self.value_of(node)
        return value.__name__ if isinstance(value, ModuleType) else ""

    def functions_named(self, name: str) -> list[ast.FunctionDef]:
        """Functions and methods, in all files."""
        return self._functions.get(name, [])

    def results_of(self, functions: list[ast.FunctionDef]) -> list[ast.expr]:
        """What the functions return, and their annotations for it."""
        returned = (
            one.value
            for function in functions
            for one in self.inside(function)
            if isinstance(one, ast.Return) and one.value and self.function_of(one) is function
        )
        return [*returned, *(Declared(one.returns) for one in functions if one.returns)]

    def callees(self, call: ast.Call) -> list[ast.FunctionDef]:
        """The functions of these files that the call may run."""
        return [
            one for one in self.functions_named(last_name(call.func)) if self._may_run(call, one)
        ]

    def callers(self, function: ast.FunctionDef) -> list[ast.Call]:
        """The calls in these files that may run the function."""
        return [one for one in self._calls[function.name] if self._may_run(one, function)]

    def _may_run(self, call: ast.Call, function: ast.FunctionDef) -> bool:
        is_method = isinstance(self.parent[function], ast.ClassDef)
        if not isinstance(call.func, ast.Attribute):
            return not is_method
        if not is_method:
            return bool(self._module_name(call.func.value))
        owner = self.class_of(function)
        if last_name(call.func.value) == "self":
            mine = self.class_of(call)  # may be a `typing.Protocol`, which `issubclass` refuses
            return mine in owner.__mro__ or owner in mine.__mro__
        return function.name not in BUILT_IN_METHODS or not issubclass(owner, Node | Protocol)

    def origins(self, node: ast.expr) -> list[ast.expr]:
        """What a variable, an attribute that its function assigns, or a call may stand for."""
        if isinstance(node, ast.Call):
            return self.results_of(self.callees(node))
        scope = self.scope_of(node) if isinstance(node, ast.Name) else self.function_of(node)
        found: list[ast.expr] = []
        bindings = self._bindings.get((scope, ast.unparse(node)), []) if scope else []
        for binding in sorted(bindings, key=_position, reverse=True):
            if isinstance(binding, ast.arg):
                found += self._passed(binding)
            elif isinstance(scope, Comprehension) or self._precedes(binding, node):
                found += self._assigned(binding)
                if self._always_precedes(binding, node):
                    break
        return found

    def _precedes(self, target: ast.expr, use: ast.expr) -> bool:
        holder = next(one for one in self.around(target) if not isinstance(one, ast.Tuple))
        in_own_value = isinstance(holder, ast.Assign | ast.AnnAssign) and holder in self.around(use)
        return _position(target) < _position(use) and not in_own_value

    def _always_precedes(self, target: ast.expr, use: ast.expr) -> bool:
        statement = next(one for one in self.around(target) if isinstance(one, ast.stmt))
        outer = set(self.around(use))
        if isinstance(statement, ast.AugAssign | ast.For):
            return isinstance(statement, ast.For) and statement in outer
        blocks = (one for _, one in ast.iter_fields(self.parent[statement]) if type(one) is list)
        return any(statement in block and not outer.isdisjoint(block) for block in blocks)

    def _assigned(self, target: ast.AST) -> list[ast.expr]:
        match holder := self.parent[target]:
            case ast.AnnAssign(value=value, annotation=annotation):
                return [Declared(annotation), *filter(None, [value])]
            case ast.Assign(value=value) | ast.NamedExpr(value=value):
                return [value]
            case ast.For(iter=items) | ast.comprehension(iter=items):
                return [Item(items)]
            case ast.Tuple(elts=targets):
                index = [one is target for one in targets].index(True)
                return [_part(whole, index) for whole in self._assigned(holder)]
        return []

    def _passed(self, parameter: ast.arg) -> list[ast.expr]:
        """Its annotation, its default, and the arguments of all calls."""
        function = self.parent[self.parent[parameter]]
        found: list[ast.expr] = [Declared(parameter.annotation)] if parameter.annotation else []
        if not isinstance(function, ast.FunctionDef):
            return found
        listed = [*function.args.posonlyargs, *function.args.args]
        defaults = [
            *zip(reversed(listed), reversed(function.args.defaults), strict=False),
            *zip(function.args.kwonlyargs, function.args.kw_defaults, strict=True),
        ]
        found += [value for one, value in defaults if one is parameter and value]
        for call in self.callers(function):
            given = call.args
            if isinstance(call.func, ast.Attribute) and listed and listed[0].arg in ("self", "cls"):
                given = [call.func.value, *given]
            found += [value for one, value in zip(listed, given, strict=False) if one is parameter]
            found += [one.value for one in call.keywords if one.arg == parameter.arg]
        return found


def last_name(node: ast.AST) -> str:
    """`c` for `a.b.c` and for `c`; empty for any other expression."""
    return node.id if isinstance(node, ast.Name) else getattr(node, "attr", "")


def quoted(node: ast.AST) -> str:
    """The node's code for a sentence; `…` if it is long."""
    code = ast.unparse(node)
    return code if len(code) <= QUOTED_MAX_CHARS else "…"


def _position(node: ast.expr | ast.arg) -> tuple[int, int]:
    return node.lineno, node.col_offset


def _part(whole: ast.expr, index: int) -> ast.expr:
    if isinstance(whole, ast.Tuple) and index < len(whole.elts):
        return whole.elts[index]
    return ast.Subscript(whole, ast.Constant(index), ast.Load())


def _is_script_part(node: ast.AST) -> bool:
    return isinstance(node, ast.If) and ast.unparse(node.test) == "__name__ == '__main__'"


def _imported(node: ast.AST) -> Iterator[tuple[str, str]]:
    """Each name that an import binds, with its full name."""
    if isinstance(node, ast.Import):
        yield from ((one.asname, one.name) for one in node.names if one.asname)
    elif isinstance(node, ast.ImportFrom):
        yield from ((one.asname or one.name, f"{node.module}.{one.name}") for one in node.names)
