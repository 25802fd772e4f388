"""The rules of the house for Python, and what all rules share. tests/test_house.py applies them.

A rule is a function (name of the file, its text) -> sentences about what is wrong in it, and says
by itself which files are its business.
"""

import ast
import os
import re
import sys
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path

Rule = Callable[[str, str], list[str]]
Function = ast.FunctionDef | ast.AsyncFunctionDef

ROOT = Path(__file__).resolve().parents[2]
IGNORED = {".git", ".venv", "node_modules", "var", "__pycache__", ".hypothesis"}

# A run is a function of its scenario: nothing that could tell two processes apart.
NONDETERMINISTIC = {
    *("asyncio", "datetime", "multiprocessing", "os", "pathlib", "random", "secrets"),
    *("socket", "subprocess", "tempfile", "threading", "time", "uuid"),
}
# The command line alone has a clock: it is told how long to search.
# Searches have a deadline, and a command reads its file.
SYSTEM_IMPORTS = (
    ("protocols/__main__.py", "time"),
    ("protocols/frontends/browser/lab_jobs.py", "time"),
    ("protocols/frontends/browser/exports.py", "time"),
    ("protocols/frontends/cli/all_cores.py", "multiprocessing"),
    ("protocols/frontends/cli/all_cores.py", "os"),
    ("protocols/frontends/cli/check_command.py", "pathlib"),
    ("protocols/frontends/cli/output_file.py", "os"),
    ("protocols/frontends/cli/output_file.py", "pathlib"),
    ("protocols/frontends/cli/progress.py", "time"),
    ("protocols/teaching/homework/marking.py", "time"),
    ("protocols/teaching/lessons/tasks.py", "time"),
    ("protocols/teaching/lessons/checker.py", "pathlib"),
)


def files(*endings: str) -> Iterator[tuple[str, str]]:
    """The text files of the tree, as a clone has them: (name, text)."""
    paths = []
    for parent, folders, names in os.walk(ROOT):
        folders[:] = [one for one in folders if one not in IGNORED and not one.endswith("_cache")]
        paths += [Path(parent, one) for one in names if one not in IGNORED]
    for path in sorted(paths):
        name = path.relative_to(ROOT)
        if path.is_file() and name.as_posix().endswith(endings):
            try:
                yield name.as_posix(), path.read_text("utf-8")
            except UnicodeDecodeError:  # a picture
                continue


@cache
def nodes(text: str) -> tuple[ast.AST, ...]:
    """All of a Python file's syntax tree; half of the rules ask for it."""
    return tuple(ast.walk(ast.parse(text)))


def imports(text: str) -> Iterator[str]:
    """Every module that is imported by its full name; `from a import b` may mean a.b."""
    for node in nodes(text):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and not node.level:
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


PACKAGES = ("protocols/library/", "docs/examples/")


def relative_imports(name: str, text: str) -> list[str]:
    """They hide who imports whom. Only a protocol's package has them, so that it can be copied.

    With two dots it may import only from library/_shared/.
    """
    if not name.endswith(".py"):
        return []
    above = r"\.\.\w+(\.\w+)?" if "/_shared/" in name else r"\.\._shared\.\w+(\.\w+)?"
    allowed = rf"\.\w*|{above}" if name.startswith(PACKAGES) else ""
    return [
        f"{name}:{node.lineno} has a relative import"
        for node in nodes(text)
        if isinstance(node, ast.ImportFrom) and node.level
        if not re.fullmatch(allowed, "." * node.level + (node.module or ""))
    ]


def within(module: str, *packages: str) -> bool:
    return any(module == package or module.startswith(package + ".") for package in packages)


def standard(module: str) -> bool:
    return module.partition(".")[0] in sys.stdlib_module_names


def pure_imports(name: str, text: str) -> list[str]:
    """protocols/ imports the standard library and itself, and nothing that must be installed.

    The exceptions write PNG and GIF, read lessons and tables, and limit processes.
    `import protocols` loads none of them.
    """
    pywin32 = ("pywintypes", "win32api", "win32job", "win32pipe", "win32process")
    packages = {
        "protocols/operating_system/windows_limits.py": pywin32,
        "protocols/pictures/raster.py": ("resvg_py", "PIL"),
        "protocols/teaching/homework/table_file.py": ("webencodings",),
        "protocols/teaching/lessons/blocks.py": ("markdown_it",),
        "protocols/teaching/lessons/file_text.py": ("webencodings",),
    }.get(name, ())
    if not name.endswith(".py") or not name.startswith("protocols/"):
        return []
    return [
        f"{name} imports {module}"
        for module in imports(text)
        if not (standard(module) or within(module, "protocols", *packages))
    ]


def deterministic(name: str, text: str) -> list[str]:
    """No clock, no system, no chance but the keyed one, no threads, and no deepcopy."""
    if name.rpartition("/")[0] in ("protocols/own_file", "protocols/operating_system"):
        return []  # they use files and processes; no run depends on them
    if not name.endswith(".py") or not name.startswith("protocols/"):
        return []
    wrong = [
        f"{name} imports {module}"
        for module in imports(text)
        if module.partition(".")[0] in NONDETERMINISTIC
        and (name, module.split(".")[0]) not in SYSTEM_IMPORTS
    ]
    for node in nodes(text):
        word = getattr(node, "id", None) or getattr(node, "attr", None)
        if word == "deepcopy" or (isinstance(node, ast.alias) and node.name == "deepcopy"):
            wrong.append(f"{name} names deepcopy: states are frozen, forks share them")
    return wrong


def same_everywhere(name: str, text: str) -> list[str]:
    """hash() and id() differ from process to process: only `__hash__` itself may ask."""
    if not name.endswith(".py") or not name.startswith("protocols/"):
        return []
    return [
        f"{name}:{call.lineno} {call.func.id}() differs between processes"
        for function in nodes(text)
        if isinstance(function, Function) and function.name != "__hash__"
        for call in ast.walk(function)
        if isinstance(call, ast.Call) and isinstance(call.func, ast.Name)
        if call.func.id in {"hash", "id"}
    ]


# Written in pieces: this file is in the tree too.
REGISTRIES = [
    *("pypi" + ".org", "python" + "hosted.org", "npm" + "js.org", "npm" + "js.com"),
    *("deb." + "debian.org", "security." + "debian.org", "archive." + "ubuntu.com"),
]
MACHINE = re.compile(
    "|".join(map(re.escape, REGISTRIES)) + r"|/(?:ro" + r"ot|ho" + r"me|wo" + r"rk)/"
)


def portable(name: str, text: str) -> list[str]:
    """No address of a package registry and no path of somebody's machine."""
    if name.startswith("static/vendor/"):
        return []
    return [
        f"{name}:{number} names {found.group()}"
        for number, line in enumerate(text.splitlines(), 1)
        if (found := MACHINE.search(line))
    ]


def reasoned(name: str, text: str) -> list[str]:
    """Every dependency has its reason beside it."""
    if not re.search(r"(^|/)requirements(-\w+)?\.in$", name):
        return []
    return [
        f"{name}:{number} gives no reason: {line}"
        for number, line in enumerate(text.splitlines(), 1)
        if line and not line.startswith(("#", "-")) and not re.search(r" # \w", line)
    ]


PIN = re.compile(r"[\w.-]+==[^#]+?\\\n +--hash=sha256:[0-9a-f]{2}")


def pinned(name: str, text: str) -> list[str]:
    """What is installed is one version with its hashes."""
    if not re.search(r"(^|/)requirements(-\w+)?\.txt$", name):
        return []
    blocks = re.split(r"\n(?=\S)", text)
    return [
        f"{name} does not pin {block.splitlines()[0]}"
        for block in blocks
        if not block.startswith("#") and not PIN.match(block)
    ]


PYTHON_RULES = (
    relative_imports,
    pure_imports,
    deterministic,
    same_everywhere,
    portable,
    reasoned,
    pinned,
)
