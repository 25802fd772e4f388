"""One-line changes to the methods of nodes: which there are, and how one is put into effect.

A line is one of `ast.unparse`, so a stored change does not depend on comments or formatting.
"""

from __future__ import annotations

import ast
import inspect
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pkgutil import resolve_name
from types import CodeType, FunctionType
from typing import Final, NamedTuple

from protocols.kernel import Protocol

OTHER_COMPARISONS: Final[dict[type[ast.cmpop], tuple[type[ast.cmpop], ...]]] = {
    ast.Lt: (ast.LtE, ast.NotEq),
    ast.LtE: (ast.Lt, ast.Eq),
    ast.Gt: (ast.GtE, ast.NotEq),
    ast.GtE: (ast.Gt, ast.Eq),
    ast.Eq: (ast.GtE, ast.LtE),
    ast.NotEq: (ast.Lt, ast.Gt),
}
OPPOSITES: Final = {"max": "min", "min": "max", "all": "any", "any": "all"}
NO_RULE: Final = re.compile(r"self\.(because|narrate|record)\(|if self\.mutated\(\S+\):|assert ")


class Change(NamedTuple):
    """In `method` (`module:Class.name`), the line `old` becomes `new`, after `skip` equal lines."""

    method: str
    old: str
    new: str
    skip: int = 0


def methods_of(protocol: type[Protocol]) -> dict[str, FunctionType]:
    """The methods of the protocol's nodes, without those of the kernel."""
    return {
        f"{one.__module__}:{one.__qualname__}": one
        for kind in _classes(protocol)
        for one in vars(kind).values()
        if isinstance(one, FunctionType) and one.__qualname__.count(".") == 1
    }


def changes_of(protocol: type[Protocol], methods: list[str]) -> Iterator[Change]:
    """All changes of these methods, except of texts and of the fields that only properties read."""
    ghosts = {name for kind in _classes(protocol) for name in _declared(kind, "ghost")}
    for method in methods:
        lines = [line.strip() for line in _lines(method)]
        for number, line in enumerate(lines):
            if not NO_RULE.match(line) and ghosts.isdisjoint(re.findall(r"self\.(\w+)", line)):
                for new in dict.fromkeys(_other_lines(line)):
                    yield Change(method, line, new, lines[:number].count(line))
        if "@recovered" in lines:
            for name, first in _declared(
                resolve_name(method.rpartition(".")[0]), "durable"
            ).items():
                yield Change(method, "pass", f"self.{name} = {first}")


@contextmanager
def applied(change: Change) -> Iterator[None]:
    """Steps that are cached stay as they are. Raises LookupError if the line no longer exists."""
    lines, function = _lines(change.method), resolve_name(change.method)
    equal = [number for number, line in enumerate(lines) if line.strip() == change.old]
    if len(equal) <= change.skip:
        raise LookupError(f"{change.method} has no line “{change.old}”.")
    lines[equal[change.skip]] = lines[equal[change.skip]].replace(change.old, change.new)
    original = function.__code__
    # Within a class and with `__class__`, so that `super()` works and the closure keeps its size.
    closure = [f"    {name}" for name in original.co_freevars]
    code = compile("\n ".join(["class Role:", *lines, *closure]), original.co_filename, "exec")
    for name in ("Role", original.co_name):
        code = next(c for c in code.co_consts if isinstance(c, CodeType) and c.co_name == name)
    function.__code__ = code
    try:
        yield
    finally:
        function.__code__ = original


def _classes(protocol: type[Protocol]) -> list[type]:
    return list(dict.fromkeys(kind for role in protocol.roles for kind in _own_bases(role)))


def _own_bases(role: type) -> list[type]:
    packages = ("protocols.library", "protocols.services")
    return [kind for kind in role.__mro__ if kind.__module__.startswith(packages)]


def _declared(role: type, how: str) -> dict[str, str]:
    """The fields that are declared with this function, each with the source of its first value."""
    source = "".join(map(inspect.getsource, _own_bases(role)))
    return dict(re.findall(rf"(?m)^    (\w+): .* = {how}\((.*?)\)(?:  #.*)?$", source))


def _lines(method: str) -> list[str]:
    """With `pass` in place of the docstring, where a change can add a line."""
    tree = ast.parse(f"class Role:\n{inspect.getsource(resolve_name(method))}")
    function = next(one for one in ast.walk(tree) if isinstance(one, ast.FunctionDef))
    function.body[: bool(ast.get_docstring(function))] = [ast.Pass()]
    return ast.unparse(function).splitlines()


def _other_lines(line: str) -> Iterator[str]:
    if condition := re.fullmatch(r"(if|elif) (.*):", line):
        others = ("False", "True", *_with_other_expression(condition[2]))
        yield from (f"{condition[1]} {other}:" for other in others)
    elif not line.endswith(":") and not line.startswith("@"):
        yield from _with_other_expression(line)
        match ast.parse(line).body[0]:
            case ast.Assign([ast.Tuple(targets)], ast.Tuple()):
                yield from (_replaced(line, target, "_") for target in targets)
            case _ if line.startswith(("self.", "del ", "super()")) or line in ("return", "break"):
                yield "pass"


def _with_other_expression(source: str) -> Iterator[str]:
    for part in ast.walk(ast.parse(source)):
        if isinstance(part, ast.expr) and ast.get_source_segment(source, part) == ast.unparse(part):
            for other in _other_expressions(part):
                yield ast.unparse(ast.parse(_replaced(source, part, f"({ast.unparse(other)})")))


def _replaced(source: str, part: ast.expr, new: str) -> str:
    encoded = source.encode()  # columns count bytes
    return encoded[: part.col_offset].decode() + new + encoded[part.end_col_offset :].decode()


def _other_expressions(part: ast.expr) -> Iterator[ast.expr]:
    match part:
        case ast.Compare(left, [comparison], [right]):
            for other in OTHER_COMPARISONS.get(type(comparison), ()):
                yield ast.Compare(left, [other()], [right])
            if ast.unparse(left).startswith(("len(", "sum(")):
                yield ast.Compare(ast.BinOp(left, ast.Add(), ast.Constant(1)), part.ops, [right])
        case ast.BoolOp(operator, values):
            for left_out in values:
                yield ast.BoolOp(operator, [one for one in values if one is not left_out])
        case ast.BinOp(left, ast.Add() | ast.Sub(), ast.Constant(1)):
            yield left
        case ast.IfExp(_, first, second):
            yield from (first, second)
        case ast.Call(ast.Name(name), arguments, keywords) if name in OPPOSITES:
            yield ast.Call(ast.Name(OPPOSITES[name]), arguments, keywords)
            if len(arguments) > 1:
                yield from (one for one in arguments if not isinstance(one, ast.Starred))
