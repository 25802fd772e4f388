"""Finds the file and the line of an author's mistake, from an exception or from a declaration."""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Iterator
from difflib import get_close_matches
from dis import get_instructions
from importlib.machinery import ModuleSpec
from inspect import isfunction, unwrap
from types import CodeType, FrameType, ModuleType
from typing import Any, Final

from protocols.kernel.common.errors import Misdeclared, ProtocolMistake
from protocols.kernel.common.source_modules import OWN_PACKAGE, OWN_SHARED, SourceModules

ROOT: Final = __file__.rpartition("protocols")[0]
SEPARATOR: Final = __file__.rpartition("protocols")[2][0]
"""in the paths of this system"""
CALLERS: Final = tuple(
    ROOT + f"protocols/{path}".replace("/", SEPARATOR)
    for path in (
        *("kernel/", "story/", "views/", "search/", "own_file/lint/"),
        *("__init__.py", "loader.py", "run.py"),
        "own_file/watchdog_in_browser.py",
    )
)
"""Parley's folders and files that call or interrupt an author's code"""
STANDARD: Final = ast.__file__.rpartition("ast")[0]
NOT_IMPORTED: Final = re.compile(r"cannot import name '(\w+)' from '([\w.]+)'")
WHERE_IMPORTED: Final = re.compile(r" \([^()]*\.py\)$")
"""the path of the machine that Python adds to a failed import"""
SHARED_IMPORT: Final = re.compile(r"\bfrom \.+_shared\b")
OWN_MODULE: Final = re.compile(rf"'{OWN_PACKAGE}\.")
CURLY_QUOTES: Final = "“”„‟‘’‚‛«»"
TYPED_INSTEAD: Final = {
    **dict.fromkeys(CURLY_QUOTES, 'Replace the curly quotes with straight ones, as in "yes".'),
    **dict.fromkeys(
        "\u00a0\u2002\u2003\u2007\u2009\u202f\u3000",
        "A character in this line only looks like a space. Type the line's spaces again.",
    ),
    **dict.fromkeys(
        "\u00ad\u200b\u200e\u2060\ufeff",
        "This line has an invisible character. Type the line again.",
    ),
    **dict.fromkeys("–—−", "Replace the dash with a minus sign: -."),
    "≤": "Type <= instead.",
    "≥": "Type >= instead.",
    "≠": "Type != instead.",
}
"""advice for each character that comes with code from a word processor, a slide or a web page"""


def mistake_in(error: BaseException, file: str, context: str = "") -> ProtocolMistake | None:
    """What an exception says about the author's file. None if no author's line led to it.

    `file` is the protocol's file: a line of it or of its package is named even where the exception
    comes from a service that it calls. `context` says when it happened: “in seats()”.
    """
    if isinstance(error, ProtocolMistake):
        more = f" It happened {context}." if context else ""
        return ProtocolMistake(error.said + more, error.file, error.line, error.scenario)
    if isinstance(error, SyntaxError):
        said = f"This is not valid Python: {error.msg}.{_typing_advice(error)}"
        return ProtocolMistake(said, shown(error.filename or file), error.lineno or 1)
    if isinstance(error, Misdeclared) and error.place:
        return ProtocolMistake(str(error), *place_of(*error.place))
    frames = [(frame, line) for frame, line in _frames(error) if _is_authors(frame.f_code)]
    if not frames:
        return None
    own = [one for one in frames if _is_part(one[0].f_code.co_filename, file) or is_own(one[0])]
    frame, line = (own or frames)[-1]
    innermost, there = frames[-1]
    said = str(error) if isinstance(error, Misdeclared) else _in_words(error, innermost, context)
    deeper = innermost.f_code.co_filename
    if deeper != frame.f_code.co_filename and deeper.startswith(f"{ROOT}protocols"):
        said += f" It was raised in {shown(deeper)}, line {there}."
    return ProtocolMistake(said, shown(frame.f_code.co_filename), line)


def _typing_advice(error: SyntaxError) -> str:
    """A space and what to type instead of the character at which Python stopped, or nothing."""
    rest = (error.text or "")[max(error.offset or 0, 1) - 1 :]
    character = rest[:1]
    if character in ("'", '"') and rest.count(character) == 1:  # a curly quote may end the string
        character = next((one for one in rest if one in CURLY_QUOTES), "")
    return f" {TYPED_INSTEAD[character]}" if character in TYPED_INSTEAD else ""


def _is_part(path: str, main: str) -> bool:
    folder = main.removesuffix("__init__.py")
    return path == main or (folder not in ("", main) and path.startswith(folder))


def is_own(frame: FrameType) -> bool:
    """Whether the frame runs a person's own file, and none that came with Parley."""
    return isinstance(frame.f_globals.get("__loader__"), SourceModules)


def shown(file: str) -> str:
    """The file's path, from the folder that holds `protocols/` on."""
    return file.removeprefix(ROOT).replace(SEPARATOR, "/")


def file_of(thing: Any) -> str:
    """The path of the file in which a class or a function is defined."""
    return getattr(sys.modules.get(thing.__module__), "__file__", None) or ""


def place_of(owner: Any, *names: object) -> tuple[str, int]:
    """The file and the line of a declaration: inside the class or module `owner`, the first thing
    with the first name, inside that the first with the second name, and so on.

    A name is that of a class, a function or a variable, or it is a constant. One that is not found
    is left out. The search follows a variable whose value comes from another file of the package,
    as in `presets = PRESETS`, and it follows the `parts` of a class.
    """
    is_module = isinstance(owner, ModuleType)
    module = owner.__name__ if is_module else owner.__module__
    path = names if is_module else (owner.__name__, *names)
    here: ast.AST = ast.parse(source(module))
    line = 1
    for name in path:
        for inside, node in _searched(module, here):
            found = next((n for n in ast.walk(node) if n is not node and _is(n, name)), None)
            if found is not None:
                module, here, line = inside, found, getattr(found, "lineno", line)
                break
    spec = _spec(module)
    return shown((spec and spec.origin) or module), line


def _searched(module: str, node: ast.AST) -> Iterator[tuple[str, ast.AST]]:
    """The node, and then the files of its package that an assignment or `parts` names."""
    yield module, node
    spec = _spec(module)
    if spec is None or not isinstance(node, ast.Assign | ast.AnnAssign | ast.ClassDef):
        return
    values = node.keywords if isinstance(node, ast.ClassDef) else [node]
    used = {one.id for value in values for one in ast.walk(value) if isinstance(one, ast.Name)}
    for one in ast.parse(source(module)).body:
        if isinstance(one, ast.ImportFrom) and one.level == 1:
            for alias in one.names:
                if (alias.asname or alias.name) in used:
                    other = f"{spec.parent}.{one.module or alias.name}"
                    yield other, ast.parse(source(other))


def source(module: str) -> str:
    """The text of the module with that name; empty where only its compiled form exists."""
    loader: Any = getattr(_spec(module), "loader", None)
    return (loader.get_source(module) if hasattr(loader, "get_source") else None) or ""


def _spec(module: str) -> ModuleSpec | None:
    """Where a module comes from, even if its import has failed; None for a script.

    `importlib.util.find_spec` would import the module's package, which may fail again.
    """
    if module in sys.modules:
        return getattr(sys.modules[module], "__spec__", None)
    package = _spec(module.rpartition(".")[0]) if "." in module else None
    folders = package.submodule_search_locations if package else None
    if "." in module and folders is None:
        return None
    return next(filter(None, (one.find_spec(module, folders) for one in sys.meta_path)), None)


def line_of_change(field: str, handler: Any, role: type) -> tuple[str, int]:
    """Where a handler, or another method of its role, assigns that field of the node.

    The handler's first line if none does, as when a list in the field is changed.
    """
    methods = [one for cls in role.__mro__ for one in vars(cls).values() if isfunction(one)]
    for method in (handler, *methods):
        for step in get_instructions(method):
            if (step.opname, step.argval) == ("STORE_ATTR", field) and step.positions:
                return shown(method.__code__.co_filename), step.positions.lineno or 1
    return first_line(handler)


def first_line(function: Any) -> tuple[str, int]:
    """The file and the line where a function begins."""
    code = unwrap(function).__code__
    return shown(code.co_filename), code.co_firstlineno


def _is(node: ast.AST, name: object) -> bool:
    match node:
        case ast.ClassDef() | ast.FunctionDef() | ast.AsyncFunctionDef():
            return node.name == name
        case (
            ast.Assign(targets=[ast.Name(id=target), *_])
            | ast.AnnAssign(target=ast.Name(id=target))
        ):
            return target == name
        case ast.Constant():
            return type(node.value) is type(name) and node.value == name
        case _:
            return False


def _frames(error: BaseException) -> Iterator[tuple[FrameType, int]]:
    """The frames that the exception came through, the innermost last, each with its line."""
    step = error.__traceback__
    while step is not None:
        yield step.tb_frame, step.tb_lineno
        step = step.tb_next


def _is_authors(code: CodeType) -> bool:
    """Neither Parley nor the standard library."""
    file = code.co_filename
    standard = file.startswith(STANDARD) and "site-packages" not in file
    return not (standard or file.startswith((*CALLERS, "<")))


def _in_words(error: BaseException, frame: FrameType, context: str) -> str:
    if isinstance(error, ImportError) and (advice := _import_advice(error, frame)):
        return advice
    function = frame.f_code.co_name
    where = f" {context}" if context else "" if function.startswith("<") else f" in `{function}`"
    said = WHERE_IMPORTED.sub("", " ".join(str(error).split())).rstrip(".")
    said = OWN_MODULE.sub("'", said)
    near = _meant(error, frame)
    return f"{type(error).__name__}{where}: {said}." + (f" Did you mean “{near}”?" if near else "")


def _import_advice(error: ImportError, frame: FrameType) -> str:
    """A package imports its files with a dot, and a single file imports its helpers without."""
    package, missing = frame.f_globals.get("__package__") or "", error.name or ""
    if not package.startswith(f"{OWN_PACKAGE}."):
        has_dot = re.search(f"'{OWN_PACKAGE}|relative import", str(error))
        if has_dot and SHARED_IMPORT.search(source(frame.f_globals.get("__name__", ""))):
            return "Only a package can import from _shared. Copy what you need into this file."
        advice = "Import a file beside this one without the dot: `from helper import name`."
        return advice if has_dot else ""
    if not isinstance(error, ModuleNotFoundError):
        return ""
    if missing.startswith(f"{OWN_SHARED}."):
        path = missing.removeprefix(f"{OWN_PACKAGE}.").replace(".", "/")
        return f"There is no file {path}.py."
    if missing.startswith(f"{package}."):
        return f"This package has no file {missing.removeprefix(f'{package}.')}.py."
    advice = f"Import a file of this package with a dot: `from .{missing} import name`."
    return advice if _spec(f"{package}.{missing}") else ""


def _meant(error: BaseException, frame: FrameType) -> str:
    """The known name that is most like the one that the author wrote, or an empty string."""
    wanted, known = "", set[str]()
    if isinstance(error, NameError):
        wanted = error.name or ""
        known = {*frame.f_locals, *frame.f_globals, *frame.f_builtins}
    elif isinstance(error, AttributeError) and error.obj is not None:
        wanted = error.name or ""
        known = {*dir(error.obj), *getattr(error.obj, "field_numbers", ())}
    elif found := NOT_IMPORTED.match(str(error)):
        wanted, known = found[1], set(dir(sys.modules.get(found[2])))
    return next(iter(get_close_matches(wanted, sorted(known), 1)), "")
