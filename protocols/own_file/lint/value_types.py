"""Estimates the type of an expression, as far as the order of sets depends on it."""

from __future__ import annotations

import ast
from collections import defaultdict
from collections.abc import Iterable
from typing import Any, Final, Literal, NamedTuple

from protocols.own_file.lint.program import UNKNOWN, Declared, Item, Program, last_name

Kind = Literal["unknown", "number", "text", "set", "list", "tuple", "dict"]


class Type(NamedTuple):
    """`parts` are the types of a tuple's items, of a dict's keys and values, or of all items."""

    kind: Kind
    parts: tuple[Type, ...] = ()

    def part(self, index: int = 0) -> Type:
        """The type of that part, if it is known."""
        return self.parts[index] if index < len(self.parts) else ANY

    @property
    def is_numeric(self) -> bool:
        """Numbers, and tuples of them, have the same hash in every process."""
        numbers = bool(self.parts) and all(one.is_numeric for one in self.parts)
        return self.kind == "number" or (self.kind == "tuple" and numbers)


ANY: Final = Type("unknown")
NUMBER: Final = Type("number")
TEXT: Final = Type("text")
KINDS: Final[dict[str, Kind]] = {
    **dict.fromkeys(("int", "bool", "float", "len", "sum", "abs"), "number"),
    **dict.fromkeys(("set", "frozenset", "abstractset", "mutableset"), "set"),
    **dict.fromkeys(("list", "sequence", "iterable", "sorted", "reversed", "iter"), "list"),
    **dict.fromkeys(("dict", "mapping", "frozendict"), "dict"),
    "tuple": "tuple",
    "str": "text",
}
"""by the name of a type or a built-in function, in small letters"""
SET_METHODS: Final = ("union", "intersection", "difference", "symmetric_difference")
SET_OPERATORS: Final = (ast.BitOr, ast.BitAnd, ast.BitXor, ast.Sub)
GIVEN: Final = {
    **dict.fromkeys(("down", "faulty", "traitors"), Type("set", (TEXT,))),
    "index": NUMBER,
}
"""attributes of views and nodes"""


class ValueTypes:
    """Follows annotations, assignments and calls. What it cannot tell is `ANY`."""

    def __init__(self, program: Program) -> None:
        self.program = program
        self._known: dict[ast.AST, Type] = {}
        self._fields: defaultdict[str, list[ast.AnnAssign]] = defaultdict(list)
        for one in program.every(ast.AnnAssign):
            if isinstance(program.parent[one], ast.ClassDef):
                self._fields[last_name(one.target)].append(one)

    def of(self, node: ast.expr) -> Type:
        """The type of the expression's value."""
        if node not in self._known:
            self._known[node] = ANY  # ends a recursion
            found = self._estimate(node)
            if found.kind == "set" and found.part() == ANY:
                found = Type("set", (self._added_to(node),))
            self._known[node] = found
        return self._known[node]

    def _estimate(self, node: ast.expr) -> Type:
        if (value := self.program.value_of(node)) is not UNKNOWN:
            return _of_value(value)
        match node:
            case Declared():
                return self._annotated(node.value)
            case Item():
                return self.of(node.value).part()
            case ast.Name():
                return self._best(self.program.origins(node))
            case ast.Attribute():
                return self._attribute(node)
            case ast.Call():
                return _best([self._best(self.program.origins(node)), self._built_in(node)])
        return self._compound(node)

    def _compound(self, node: ast.expr) -> Type:  # noqa: C901 (one case each)
        match node:
            case ast.Set(elts=items) | ast.List(elts=items):
                return Type("set" if isinstance(node, ast.Set) else "list", (self._best(items),))
            case ast.SetComp(elt=item):
                return Type("set", (self.of(item),))
            case ast.ListComp(elt=item) | ast.GeneratorExp(elt=item):
                return Type("list", (self.of(item),))
            case ast.Tuple(elts=items):
                return Type("tuple", tuple(map(self.of, items)))
            case ast.Dict(keys=keys, values=values):
                return Type("dict", (self._best(filter(None, keys)), self._best(values)))
            case ast.DictComp(key=key, value=value):
                return Type("dict", (self.of(key), self.of(value)))
            case ast.Starred(value=items):
                return self.of(items).part()
            case ast.Subscript(value=whole, slice=index):
                return _subscripted(self.of(whole), index)
            case ast.BinOp(left=left, right=right, op=operator):
                views = (one for one in (left, right) if _is_dict_view(one))
                if isinstance(operator, SET_OPERATORS) and (view := next(views, None)):
                    return Type("set", self.of(view).parts)
                return self._best([left, right])
            case ast.IfExp(body=first, orelse=second) | ast.BoolOp(values=[first, *_, second]):
                return self._best([first, second])
            case ast.NamedExpr(value=value):
                return self.of(value)
        return TEXT if isinstance(node, ast.JoinedStr) else ANY

    def _best(self, nodes: Iterable[ast.expr]) -> Type:
        return _best(map(self.of, nodes))

    def _attribute(self, node: ast.Attribute) -> Type:
        owner = self._class_of(node.value)
        declared = [
            _best([self._annotated(one.annotation), self._best(filter(None, [one.value]))])
            for one in self._fields[node.attr]
            if owner is None or self.program.class_of(one) in owner.__mro__
        ]
        if declared:
            return _best(declared) if len({one.kind for one in declared}) == 1 else ANY
        for field in getattr(owner, "fields", ()):
            if field.name == node.attr:  # inherited from a service
                return _of_value(getattr(field, "default", None))
        computed = self.program.results_of(self.program.functions_named(node.attr))
        constant = _of_value(getattr(owner, node.attr, None))
        return _best([constant, self._best(computed), GIVEN.get(node.attr, ANY)])

    def _class_of(self, node: ast.expr) -> Any:
        """The class of `self` or of an annotated variable; else None."""
        if not isinstance(node, ast.Name):
            return None
        if node.id == "self":
            return self.program.class_of(node)
        declared = (one.value for one in self.program.origins(node) if isinstance(one, Declared))
        classes = map(self.program.value_of, declared)
        return next((one for one in classes if isinstance(one, type)), None)

    def _built_in(self, call: ast.Call) -> Type:
        name = last_name(call.func)
        first = self.of(call.args[0]) if call.args else ANY
        if isinstance(call.func, ast.Attribute):
            return _of_method(self.of(call.func.value), name, self._best(call.args[1:]))
        if name in ("min", "max", "next"):
            return first.part() if first.parts else first
        if name == "range":
            return Type("list", (NUMBER,))
        kind = KINDS.get(name, "unknown")
        if kind in ("set", "list", "tuple"):
            return Type("set" if kind == "set" else "list", (first.part(),))
        return first if name in ("durable", "buffered", "ghost", "dict") else Type(kind)

    def _annotated(self, node: ast.expr) -> Type:
        match node:
            case ast.BinOp(left=left, right=right):
                return _best([self._annotated(left), self._annotated(right)])
            case ast.Subscript(value=name, slice=inner):
                given = inner.elts if isinstance(inner, ast.Tuple) else [inner]
                parts = tuple(self._annotated(one) for one in given if ast.unparse(one) != "...")
                kind = self._annotated(name).kind
                return _best(parts) if kind == "unknown" else Type(kind, parts)
            case ast.Name() if (alias := self._alias(node.id)) is not None:
                return self.of(Declared(alias))
        return Type(KINDS.get(last_name(node).lower(), "unknown"))

    def _alias(self, name: str) -> ast.expr | None:
        for one in self.program.every(ast.Assign):
            is_global = isinstance(self.program.parent[one], ast.Module)
            if is_global and last_name(one.targets[0]) == name:
                return None if name in ast.unparse(one.value) else one.value
        return None

    def _added_to(self, node: ast.expr) -> Type:
        name = last_name(node)
        return self._best(
            call.args[0]
            for call in self.program.every(ast.Call)
            if name and isinstance(call.func, ast.Attribute) and call.args
            if (last_name(call.func.value), call.func.attr) == (name, "add")
        )


def _best(types: Iterable[Type]) -> Type:
    """One type from several estimates. A set wins, and known parts fill in unknown ones."""
    known = [one for one in types if one != ANY]
    if not known:
        return ANY
    kind = "set" if any(one.kind == "set" for one in known) else known[0].kind
    same = [one for one in known if one.kind == kind]
    count = max(len(one.parts) for one in same)
    return Type(kind, tuple(_best(one.part(index) for one in same) for index in range(count)))


def _of_value(value: Any) -> Type:
    kind = KINDS.get(type(value).__name__.lower(), "unknown")
    if kind == "dict":
        pairs = dict(value)
        return Type(kind, (_best(map(_of_value, pairs)), _best(map(_of_value, pairs.values()))))
    if kind in ("set", "list", "tuple"):
        parts = tuple(map(_of_value, value))
        return Type(kind, parts if kind == "tuple" else (_best(parts),))
    return Type(kind)


def _of_method(owner: Type, name: str, default: Type) -> Type:
    if name in SET_METHODS or name == "copy":
        return owner if name == "copy" or owner.kind == "set" else Type("set")
    if name in ("keys", "values", "items"):
        items = {"keys": owner.part(0), "values": owner.part(1)}
        return Type("list", (items.get(name, Type("tuple", owner.parts)),))
    if name in ("get", "setdefault", "pop"):
        return _best([owner.part(1 if owner.kind == "dict" else 0), default])
    return ANY


def _subscripted(whole: Type, index: ast.expr) -> Type:
    if isinstance(index, ast.Slice):
        return whole
    if whole.kind == "tuple" and isinstance(index, ast.Constant) and isinstance(index.value, int):
        return whole.part(index.value if len(whole.parts) > 1 else 0)
    return whole.part(1 if whole.kind == "dict" else 0)


def _is_dict_view(node: ast.expr) -> bool:
    return isinstance(node, ast.Call) and last_name(node.func) in ("keys", "items")
