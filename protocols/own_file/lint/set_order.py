"""Finds code whose result depends on the order of a set.

Python orders a set of texts differently in each process. A set of numbers keeps its order.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable, Iterator
from typing import Final

from protocols.kernel.common.errors import ProtocolWarning
from protocols.own_file.lint.program import Comprehension, Program, last_name, quoted
from protocols.own_file.lint.value_types import SET_METHODS, ValueTypes

KEEP_ORDER: Final = frozenset(
    {"list", "tuple", "iter", "reversed", "map", "filter", "chain", "deque"}
    | {"dict", "fromkeys", "Counter"}
)
"""functions whose result has the order of their argument"""
USE_ORDER: Final = frozenset(
    {"next", "enumerate", "zip", "islice", "join", "str", "repr", "format", "send", "choose"}
    | {"combinations", "permutations", "pairwise", "cycle"}
)
IGNORE_ORDER: Final = frozenset(
    {"set", "frozenset", "len", "sum", "any", "all", "bool", "isinstance", "update"}
    | {"issubset", "issuperset", "isdisjoint", "difference_update", "intersection_update"}
    | {*SET_METHODS}
)
COMPARE_ITEMS: Final = ("sorted", "min", "max")
DISTINCT_KEYS: Final = ("int", "str", "repr", "index", "name_of")
COMMUTING_METHODS: Final = ("add", "discard", "remove", "update", "pop", "setdefault", "print")
SIMPLE_STATEMENTS: Final = (ast.Assign, ast.AugAssign, ast.Expr, ast.Return)
SET_EXPRESSIONS: Final = (
    *(ast.Name, ast.Attribute, ast.Call, ast.Subscript, ast.BinOp, ast.BoolOp, ast.IfExp),
    *(ast.Set, ast.SetComp),
)


def set_order(program: Program, types: ValueTypes) -> Iterator[ProtocolWarning]:
    """A warning for each set whose order can reach a message, a field or a sentence."""
    for kind in SET_EXPRESSIONS:
        for node in program.every(kind):
            if isinstance(getattr(node, "ctx", None), ast.Store | ast.Del):
                continue
            uses = _Uses(types)
            if uses.may_read_order(node) and _is_unordered(types, node) and uses.of_set(node):
                code = quoted(node)
                is_pop = last_name(program.parent[node]) == "pop"
                better = (
                    f"Take `min({code})` and remove it" if is_pop else f"Write `sorted({code})`"
                )
                said = "This depends on the order of a set, which differs from process to process"
                yield program.warning(
                    node, f"{said}, so the same link gives different runs. {better}."
                )


def _is_unordered(types: ValueTypes, node: ast.expr) -> bool:
    found = types.of(node)
    has_one_item = isinstance(node, ast.Set) and len(node.elts) == 1
    if has_one_item and not any(isinstance(one, ast.Starred) for one in ast.walk(node)):
        return False
    return (
        found.kind == "set" and not found.part().is_numeric and not types.program.is_printed(node)
    )


class _Uses:
    """Follows one set to where it is used. Each method says whether the order matters there."""

    def __init__(self, types: ValueTypes) -> None:
        self.types = types
        self.program = types.program
        self._visited: set[ast.AST] = set()

    def may_read_order(self, node: ast.expr) -> bool:
        """A quick test that spares most expressions the estimate of their type."""
        user = self.program.parent[node]
        if isinstance(user, ast.Call):
            name = last_name(user.func)
            return name in KEEP_ORDER or name in USE_ORDER or name in (*COMPARE_ITEMS, "extend")
        if isinstance(user, ast.BinOp):
            return isinstance(user.op, ast.Mod)
        readers = ast.For | ast.comprehension | ast.Starred | ast.FormattedValue | ast.YieldFrom
        return isinstance(user, readers | ast.Assign | ast.AugAssign) or last_name(user) == "pop"

    def of_set(self, node: ast.expr) -> bool:
        """For a set, which most operations read without regard to its order."""
        match user := self.program.parent[node]:
            case ast.Attribute():
                return not self._has_one_item(node) and self._popped(user)
            case ast.Assign(targets=targets):
                return any(len(getattr(one, "elts", ())) > 1 for one in targets)
            case ast.AugAssign(op=operator, target=target):
                return isinstance(operator, ast.Add) and self._collected(target)
            case ast.Call(args=arguments) if last_name(user.func) == "send":
                return node in arguments[:1]
        return self._sequence(node, node)

    def _sequence(self, node: ast.expr, origin: ast.expr) -> bool:  # noqa: C901 (one case each)
        """For a value that has the order of the set `origin`."""
        if node in self._visited or self.program.is_printed(node):
            return False
        self._visited.add(node)
        match user := self.program.parent[node]:
            case ast.For():
                return self._loop(user, _names([user.target]))
            case ast.comprehension() if node is user.iter:
                return self._comprehension(user, origin)
            case ast.Call():
                return self._argument(user, node, origin)
            case ast.Starred():
                whole = self.program.parent[user]
                if isinstance(whole, ast.Call):
                    return self._argument(whole, node, origin)
                return isinstance(whole, ast.List | ast.Tuple) and self._sequence(whole, origin)
            case (
                ast.Assign(targets=[ast.Name() as name]) | ast.AnnAssign(target=ast.Name() as name)
            ):
                return self._variable(name, origin)
            case ast.Assign(targets=[ast.Tuple(elts=[_])]):
                return False
            case ast.Return():
                function = self.program.function_of(user)
                calls = self.program.callers(function) if type(function) is ast.FunctionDef else []
                return not calls or any(self._sequence(call, origin) for call in calls)
            case ast.BinOp() | ast.BoolOp() | ast.IfExp():
                return node is not getattr(user, "test", None) and self._sequence(user, origin)
            case ast.Subscript(slice=ast.Slice()):
                return self._sequence(user, origin)
            case ast.Subscript():
                return not self._has_one_item(origin, node)
            case ast.Attribute(attr=method):
                return method not in ("count", "append", "extend", "remove")
            case ast.Compare(ops=[operator], comparators=[other]):
                return not isinstance(operator, ast.In | ast.NotIn) and ast.unparse(other) != "[]"
        tests = ast.If | ast.While | ast.Assert | ast.UnaryOp | ast.comprehension
        return not isinstance(user, tests | ast.Expr)

    def _comprehension(self, loop: ast.comprehension, origin: ast.expr) -> bool:
        made = self.program.parent[loop]
        assert isinstance(made, Comprehension)
        if any(ast.unparse(one).startswith(f"{ast.unparse(loop.target)} == ") for one in loop.ifs):
            return False  # at most one item passes
        if isinstance(made, ast.DictComp):
            return self._dict(made, origin)
        if isinstance(self.program.parent[made], ast.Expr) and isinstance(made.elt, ast.Call):
            return self._effect(made.elt)
        return not isinstance(made, ast.SetComp) and self._sequence(made, origin)

    def _argument(self, call: ast.Call, node: ast.expr, origin: ast.expr) -> bool:
        name = last_name(call.func)
        if name in COMPARE_ITEMS:
            return any(one.arg == "key" and self._may_tie(one.value) for one in call.keywords)
        if name in ("dict", "fromkeys", "Counter"):
            return self._dict(call, origin)
        if name in KEEP_ORDER:
            return self._sequence(call, origin)
        if name == "extend" and isinstance(call.func, ast.Attribute):
            return self._collected(call.func.value)
        if functions := self.program.callees(call):
            return any(self._parameter(one, call, node, origin) for one in functions)
        return name not in IGNORE_ORDER and not (name == "next" and self._has_one_item(origin))

    def _parameter(
        self, function: ast.FunctionDef, call: ast.Call, node: ast.expr, origin: ast.expr
    ) -> bool:
        names = [one.arg for one in function.args.args if one.arg != "self"]
        name = dict(zip(call.args, names, strict=False)).get(node)
        uses = (one for one in self.program.inside(function) if isinstance(one, ast.Name))
        read = (one for one in uses if one.id == name and isinstance(one.ctx, ast.Load))
        return name is None or any(self._sequence(one, origin) for one in read)

    def _may_tie(self, key: ast.expr) -> bool:
        """Whether two items may have the same sort key, so that their order in the set decides."""
        if not isinstance(key, ast.Lambda):
            # A function that returns a tuple is taken to break its ties.
            results = self.program.results_of(self.program.functions_named(last_name(key)))
            is_tuple = any(self.types.of(one).kind == "tuple" for one in results)
            return not is_tuple and last_name(key) not in DISTINCT_KEYS
        parts = key.body.elts if isinstance(key.body, ast.Tuple) else [key.body]
        item = {one.arg for one in key.args.args}
        return not any(
            last_name(one) in item or last_name(getattr(one, "func", one)) in DISTINCT_KEYS
            for one in parts
        )

    def _dict(self, node: ast.expr, origin: ast.expr) -> bool:
        """Fields and messages sort a dict, so only a loop in the same function sees its order."""
        match user := self.program.parent[node]:
            case ast.Assign(targets=[ast.Name() as name]):
                return any(self._dict(use, origin) for use in self._later_uses(name))
            case ast.Attribute(attr="keys" | "values" | "items" | "most_common"):
                call = self.program.parent[user]
                return isinstance(call, ast.Call) and self._sequence(call, origin)
        return (
            self.may_read_order(node) and not isinstance(user, ast.Attribute) and self.of_set(node)
        )

    def _variable(self, name: ast.Name, origin: ast.expr) -> bool:
        if self.program.scope_of(name) is None:
            return True
        for use in self._later_uses(name):
            user = self.program.parent[use]
            if last_name(user) == "sort":
                return False
            if self._sequence(use, origin):
                return True
            again = self.program.parent[user]
            if isinstance(again, ast.Assign) and name.id in _names(again.targets):
                return False  # `ids = sorted(ids)`
        return False

    def _collected(self, target: ast.expr) -> bool:
        """For a list that is extended in the order of a set."""
        if isinstance(target, ast.Name):
            return self._variable(target, target)
        sorts = (f"{ast.unparse(target)}.sort()", f"sorted({ast.unparse(target)})")
        function = self.program.function_of(target)
        return not (function and any(one in ast.unparse(function) for one in sorts))

    def _later_uses(self, name: ast.Name) -> list[ast.Name]:
        scope = self.program.scope_of(name)
        uses = [
            one
            for one in (self.program.inside(scope) if scope else ())
            if isinstance(one, ast.Name) and one.id == name.id and isinstance(one.ctx, ast.Load)
            if (one.lineno, one.col_offset) > (name.lineno, name.col_offset)
            if self.program.scope_of(one) is scope
        ]
        return sorted(uses, key=lambda one: (one.lineno, one.col_offset))

    def _has_one_item(self, *nodes: ast.expr) -> bool:
        """Whether the function tests for a length of 1, as before it takes the only item."""
        function = self.program.function_of(nodes[0])
        codes = "|".join(re.escape(ast.unparse(one)) for one in nodes)
        test = rf"len\(({codes})\) ((== \S+ )?== 1|!= 1|> 1|<= 1|< 2|>= 2)\b|if ({codes})\[1:]"
        return function is not None and bool(re.search(test, ast.unparse(function)))

    def _popped(self, method: ast.Attribute) -> bool:
        """`while waiting: one = waiting.pop()` is a loop over the set."""
        statement = self.program.parent[self.program.parent[method]]
        loop = self.program.parent.get(statement)
        if isinstance(statement, ast.Assign) and isinstance(loop, ast.While):
            empties = ast.unparse(loop.test) == ast.unparse(method.value)
            return not empties or self._loop(loop, _names(statement.targets))
        return True

    def _loop(self, loop: ast.For | ast.While | ast.FunctionDef, varying: set[str]) -> bool:
        """`varying` names the variables that differ from one pass to the next."""
        if loop in self._visited:
            return False
        self._visited.add(loop)
        nodes = [one for statement in loop.body for one in self.program.inside(statement)]
        assigned = (one for one in nodes if isinstance(getattr(one, "ctx", None), ast.Store))
        varying = varying | {one.id for one in assigned if isinstance(one, ast.Name)}
        exits = () if isinstance(loop, ast.FunctionDef) else (ast.Break, ast.Return)
        ends_early = any(isinstance(one, exits) for one in nodes)
        statements = (one for one in nodes if isinstance(one, SIMPLE_STATEMENTS))
        return _reads_running_total(nodes) or any(
            self._statement(one, loop, varying, ends_early=ends_early)
            for one in statements
            if varying & _names([one])
        )

    def _statement(
        self, statement: ast.stmt, loop: ast.stmt, varying: set[str], *, ends_early: bool
    ) -> bool:
        match statement:
            case ast.Assign(targets=[ast.Name() | ast.Tuple() as target], value=value):
                names = (one for one in ast.walk(target) if isinstance(one, ast.Name))
                uses = (use for name in names for use in self._later_uses(name))
                is_read = any(loop not in self.program.around(use) for use in uses)
                varies = bool(varying & _names([value]))
                return is_read and varies and not self._accumulates(target, value)
            case ast.Assign(targets=[ast.Subscript(value=whole, slice=key)]) if varying & _names(
                [key]
            ):
                later = self._later_uses(whole) if isinstance(whole, ast.Name) else []
                return ends_early or any(self._dict(use, use) for use in later)
            case ast.Assign(targets=[target], value=value):
                return ends_early or not self._accumulates(target, value)
            case ast.AugAssign(target=target, op=operator, value=value):
                kinds = {self.types.of(value).kind, self.types.of(target).kind}
                joins = isinstance(operator, ast.Add) and bool(kinds & {"text", "list", "tuple"})
                return joins and bool(varying & _names([value])) and self._collected(target)
            case ast.Expr(value=ast.Call() as call):
                return (ends_early and last_name(call.func) != "print") or self._effect(call)
        return isinstance(statement, ast.Expr) or (ends_early and type(statement) is ast.Return)

    def _effect(self, call: ast.Call) -> bool:
        if functions := self.program.callees(call):
            return any(
                self._loop(f, {one.arg for one in f.args.args} - {"self"}) for f in functions
            )
        if isinstance(call.func, ast.Attribute) and call.func.attr in ("append", "extend"):
            owner = call.func.value
            is_entry = not isinstance(owner, ast.Name | ast.Attribute)
            loops = (one for one in self.program.around(call) if isinstance(one, ast.For))
            if is_entry and any(ast.unparse(one.target) in _names([owner]) for one in loops):
                return False  # each item has a list of its own
            return self._collected(owner)
        return last_name(call.func) not in COMMUTING_METHODS

    def _accumulates(self, target: ast.expr, value: ast.expr) -> bool:
        """`best = max(best, x)`, `total = total + x`, or `best = x` below `if x > best`."""
        if isinstance(value, ast.Constant):
            return True
        code = ast.unparse(target)
        if any(ast.unparse(one) == code for one in ast.iter_child_nodes(value)):
            return self.types.of(value).kind not in ("list", "tuple", "text") or (
                isinstance(value, ast.Call) and last_name(value.func) in COMPARE_ITEMS
            )
        tests = (one.test for one in self.program.around(target) if isinstance(one, ast.If))
        return any(
            {code, ast.unparse(value)} == set(map(ast.unparse, [one.left, *one.comparators]))
            for test in tests
            for one in ast.walk(test)
            if isinstance(one, ast.Compare)
        )


def _names(nodes: Iterable[ast.AST]) -> set[str]:
    return {one.id for node in nodes for one in ast.walk(node) if isinstance(one, ast.Name)}


def _reads_running_total(nodes: list[ast.AST]) -> bool:
    """Whether a loop with these nodes stores a count of its own passes, as `enumerate` gives."""
    assignments = [one for one in nodes if isinstance(one, ast.Assign)]
    totals = {last_name(one.target) for one in nodes if isinstance(one, ast.AugAssign)}
    totals -= {last_name(target) for one in assignments for target in one.targets}
    stored = (one.value for one in assignments if isinstance(one.targets[0], ast.Subscript))
    return any(last_name(one) in totals - {""} for one in stored)
