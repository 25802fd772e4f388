"""Finds declarations that do not do what they do in other Python programs."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from typing import Final

from protocols.kernel.authoring.node import Node
from protocols.kernel.common.errors import ProtocolWarning
from protocols.own_file.lint.program import Program, last_name

SPECIAL_DICTS: Final = {
    "collections.defaultdict": "Write `{}`, and use `.get(key, 0)` or `.setdefault(key, [])`.",
    "collections.Counter": "Write `{}`, and count with `counts[key] = counts.get(key, 0) + 1`.",
    "collections.OrderedDict": "Keep the order in a list.",
}


def special_dicts(program: Program) -> Iterator[ProtocolWarning]:
    """Subclasses of dict in fields, which lose their class when the state is frozen."""
    for call in program.every(ast.Call):
        name = program.full_name(call.func)
        is_count = name == "collections.Counter" and call.args  # complete, so it may be plain
        if name in SPECIAL_DICTS and not is_count and (field := _field_that_holds(program, call)):
            kind = name.partition(".")[2]
            said = f"The field `{field}` does not keep its {kind}: each handler gets a plain dict"
            yield program.warning(call, f"{said}, sorted by key. {SPECIAL_DICTS[name]}")


def _field_that_holds(program: Program, node: ast.AST) -> str:
    fields = getattr(program.class_of(node), "field_numbers", ())
    statement = next(one for one in program.around(node) if isinstance(one, ast.stmt))
    match statement:
        case ast.AnnAssign(target=target) if program.function_of(statement) is None:
            return last_name(target) if last_name(target) in fields else ""
        case ast.Assign(
            targets=[ast.Attribute(attr=name) | ast.Subscript(ast.Attribute(attr=name))]
        ):
            return name if name in fields else ""
    return ""


def initialisers(program: Program) -> Iterator[ProtocolWarning]:
    """`__init__` in a role."""
    for function in program.every(ast.FunctionDef):
        role = program.class_of(function)
        in_role = issubclass(role, Node) and program.function_of(function) is None
        if in_role and function.name in ("__init__", "__post_init__"):
            said = (
                f"`{function.name}` of {role.__name__} never runs. Declare each field in the class,"
            )
            better = "such as `total: int = 0`, and compute first values under `@started`."
            yield program.warning(function, f"{said} {better}")
