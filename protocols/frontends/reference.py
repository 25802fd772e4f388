"""Lists the authoring interface with its signatures and docstrings, for the editor's help.

It reads the source files, so annotations and defaults appear as they are written there.
"""

from __future__ import annotations

import ast
import inspect
import pkgutil
import re
from collections.abc import Iterator
from functools import cache
from importlib import import_module
from itertools import pairwise
from textwrap import shorten
from typing import Final, Literal, NamedTuple

from protocols import kernel, services

VALUE_CHARS_MAX: Final = 120
INTERNAL: Final = {
    "Budget": ("patient", "broken", "tolerated"),
    "Message": ("fields", "pairs", "body"),
    "Mutation": ("plate",),
    "Node": ("fields", "field_numbers", "handlers", "desk", "frozen"),
    "Preset": ("changed_query",),
    "Protocol": (
        *("parameters", "properties", "formulas", "state_views", "slug"),
        *("essay", "strategies", "budget", "places"),
    ),
}
"""members of the kernel's classes that only Parley itself uses"""


class Definition(NamedTuple):
    """A public name. `module` is where to import it from, and `owner` the class of a member.

    A module's own `module` is its full name. `doc` has one line for each paragraph or list item.
    """

    name: str
    module: str
    owner: str
    kind: Literal["module", "class", "function", "value"]
    signature: str
    doc: str


@cache
def definitions() -> tuple[Definition, ...]:
    """`protocols.kernel`, then each service. A module precedes its names, a class its members."""
    found = [_module(kernel.__name__)]
    for name in kernel.__all__:
        in_file = _declared(_tree(getattr(kernel, name).__module__).body, kernel.__name__)
        hidden = INTERNAL.get(name, ())
        found += [d for d in in_file if (d.owner or d.name) == name and d.name not in hidden]
    for service in pkgutil.iter_modules(services.__path__, f"{services.__name__}."):
        found += [_module(service.name), *_declared(_tree(service.name).body, service.name)]
    return tuple(found)


def _tree(module: str) -> ast.Module:
    return ast.parse(inspect.getsource(import_module(module)))


def _module(module: str) -> Definition:
    doc = _unwrapped(import_module(module).__doc__)
    return Definition(module.rpartition(".")[2], module, "", "module", module, doc)


def _declared(body: list[ast.stmt], module: str, owner: str = "") -> Iterator[Definition]:
    for statement, following in pairwise([*body, ast.Pass()]):
        match statement:
            case ast.ClassDef(name=name) if not name.startswith("_"):
                bases = ", ".join(map(ast.unparse, statement.bases))
                signature = f"class {name}({bases})".removesuffix("()")
                doc = _unwrapped(ast.get_docstring(statement))
                yield Definition(name, module, owner, "class", signature, doc)
                yield from _declared(statement.body, module, name)
            case ast.FunctionDef(name=name) if not name.startswith("_"):
                doc = _unwrapped(ast.get_docstring(statement))
                yield Definition(name, module, owner, "function", _signature(statement), doc)
            case ast.If(test=ast.Name(id="TYPE_CHECKING")) if owner:
                yield from _declared(statement.body, module, owner)
            case ast.AnnAssign(target=ast.Name(id=name)) | ast.Assign(targets=[ast.Name(id=name)]):
                if not name.startswith("_"):
                    doc = _unwrapped(ast.get_docstring(ast.Module([following], [])))
                    signature = shorten(ast.unparse(statement), VALUE_CHARS_MAX, placeholder=" …")
                    yield Definition(name, module, owner, "value", signature, doc)


def _signature(function: ast.FunctionDef) -> str:
    """As a caller writes it: without `self`, and a property without parentheses."""
    returns = ast.unparse(function.returns) if function.returns else "None"
    if any(ast.unparse(one).endswith("property") for one in function.decorator_list):
        return f"{function.name}: {returns}"
    arguments = re.sub(r"^(self|cls)\b(, )?", "", ast.unparse(function.args))
    return f"{function.name}({arguments}) -> {returns}"


def _unwrapped(doc: str | None) -> str:
    return re.sub(r"(?<=\S)\n *(?!- )(?=\S)", " ", (doc or "").strip())
