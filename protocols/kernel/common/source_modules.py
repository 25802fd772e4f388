"""Makes texts importable as modules: a person's own protocol, its helpers and edited services."""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache, lru_cache
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import CodeType, ModuleType
from typing import Final
from unicodedata import normalize

from protocols.kernel.common.errors import Interrupted

OWN_PACKAGE: Final = "parley_own"
"""The package of the main file, so that a copy of raft.py does not replace the library's module."""
SERVICES: Final = "protocols.services"
SHARED: Final = "_shared"
"""The folder in library/ with the code that its packages import as `.._shared`."""
OWN_SHARED: Final = f"{OWN_PACKAGE}.{SHARED}"
INTERRUPTED: Final = "__interrupted__"
"""The name of `Interrupted` in each of these modules."""
INIT: Final = "/__init__.py"
COMPILED_FILES_MAX: Final = 128


def slug_of(name: str) -> str:
    """The name in links for a file's path: `course/My Lock.py` becomes `my-lock`.

    An `__init__.py` has the name of its folder.
    """
    stem = name.removesuffix(INIT).rpartition("/")[2].lower().removesuffix(".py")
    letters = normalize("NFKD", stem.casefold()).encode("ascii", "ignore").decode()
    return "-".join(re.findall("[a-z0-9]+", letters)) or "protocol"


def folder_of(main: str) -> str:
    """The package that `main` may stand for: `a/b/` for `a/b.py` and for `a/b/__init__.py`."""
    return f"{main.removesuffix(INIT).removesuffix('.py')}/"


def is_package(main: str, files: Mapping[str, str]) -> bool:
    """Whether `main` stands for the package in `folder_of(main)`, and not for one file."""
    return main.endswith(INIT) or main not in files


def shared_name(path: str, main: str, files: Mapping[str, str]) -> str:
    """`raft/x` for `_shared/raft/x.py` in any folder; empty for other files.

    The package may itself be named `_shared`, and so may a folder of helpers beside a single file.
    """
    folder, is_shared, name = f"/{path}".rpartition(f"/{SHARED}/")
    is_helper = folder != "/library" and not is_package(main, files)
    is_in_package = path == f"{folder_of(main)}{name}"
    return name.removesuffix(".py") if is_shared and not (is_helper or is_in_package) else ""


def modules_with(module: str) -> list[ModuleType]:
    """The loaded module of that name and, if it is a package, its loaded modules."""
    first = sys.modules[module]
    # An import names the module in its package, though the name may get another value later.
    inner = (sys.modules.get(f"{module}.{name}") for name in tuple(vars(first)))
    return [first, *filter(None, inner)]


class SourceModules:
    """A finder and loader for `sys.meta_path`. Tracebacks name each file by its key in `files`.

    `a/b.py` is imported as `a.b`. If the main file is in a folder, such as `library/`, the paths
    are those below protocols/, and `services/x.py` replaces `protocols.services.x`.
    If `main` is an `__init__.py` or is not in `files`, the main module is the package in
    `folder_of(main)`. It then has only the modules that `files` has. Its `.._shared`, which any
    file can import as `parley_own._shared`, has the files with a `shared_name`, and is never the
    library's module.
    """

    def __init__(self, main: str, files: Mapping[str, str]) -> None:
        self.main = f"{OWN_PACKAGE}.{slug_of(main).replace('-', '_')}"
        self._files = dict(files)
        self._paths = {self._module_name(path, main): path for path in files}
        self._packages = {
            name[: dot.start()]
            for name in self._paths
            if not name.startswith(SERVICES)
            for dot in re.finditer(r"\.", name)
        }
        if is_package(main, files):
            self._packages.add(OWN_SHARED)  # also if it is empty, so that an error names the file
        self.edits_services = any(name.startswith(SERVICES) for name in self._paths)
        self._set_aside: dict[str, ModuleType] = {}

    def _module_name(self, path: str, main: str) -> str:
        if shared := shared_name(path, main, self._files):
            return _dotted(f"{OWN_SHARED}/{shared}")
        if is_package(main, self._files) and path.startswith(folder := folder_of(main)):
            return _dotted(f"{self.main}/{path.removeprefix(folder)}")
        if path == main:
            return self.main
        name = _dotted(path)
        return f"protocols.{name}" if "/" in main and name.startswith("services.") else name

    def install(self) -> None:
        """From now on, imports find these files."""
        sys.meta_path.insert(0, self)
        self._swap_modules()

    def uninstall(self) -> None:
        """Restores the modules from before `install`, which may be called again later."""
        sys.meta_path.remove(self)
        self._swap_modules()

    def imported(self) -> list[ModuleType]:
        """The modules of those files that have been imported. Call it while they are installed."""
        return [sys.modules[name] for name in self._paths if name in sys.modules]

    @contextmanager
    def imported_anew(self) -> Iterator[None]:
        """Within it, an import runs these files again, so nothing is left from earlier runs."""
        outer, self._set_aside = self._set_aside, {}
        self._swap_modules()
        sys.meta_path.insert(0, self)
        try:
            yield
        finally:
            sys.meta_path.remove(self)
            self._swap_modules()
            self._set_aside = outer

    def _swap_modules(self) -> None:
        # Services import each other, so all are imported again if one is edited.
        affected = [
            name
            for name in tuple(sys.modules)
            if name in self._paths
            or name in self._packages
            or (self.edits_services and name.startswith(SERVICES))
        ]
        removed = {name: sys.modules.pop(name) for name in affected}
        sys.modules.update(self._set_aside)
        self._set_aside = removed
        attributes = vars(sys.modules["protocols"])  # `from protocols import services` reads these
        attributes.pop("services", None)
        if SERVICES in sys.modules:
            attributes["services"] = sys.modules[SERVICES]

    def find_spec(
        self, name: str, folders: Sequence[str] | None = None, _target: object = None
    ) -> ModuleSpec | None:
        """None for a module that is neither among the files nor imported again with them."""
        if name not in self._paths and name not in self._packages:
            is_service = self.edits_services and name.startswith(SERVICES)
            return _unedited_service(name, folders) if is_service else None
        path = self._paths.get(name)
        is_folder = name in self._packages or str(path).endswith(INIT)
        spec = ModuleSpec(name, self, origin=path, is_package=is_folder)  # type: ignore[arg-type]
        spec.has_location = path is not None
        return spec

    def create_module(self, _spec: ModuleSpec) -> None:
        """Python creates an ordinary module."""

    def exec_module(self, module: ModuleType) -> None:
        """Runs the file's text in the module."""
        if path := self._paths.get(module.__name__):
            code = _compiled(self.get_source(module.__name__), path)
            vars(module)[INTERRUPTED] = Interrupted
            exec(code, vars(module))  # noqa: S102 (this is the import)

    def get_source(self, name: str) -> str:
        """The module's text; empty for a folder without `__init__.py`."""
        return self._files.get(self._paths.get(name, ""), "").removeprefix("\ufeff")


class _CompilingOnce(SourceFileLoader):
    """The browser stores no compiled files, and imports all services after each edit of one."""

    def get_code(self, fullname: str) -> CodeType | None:
        return _code_of_file(fullname, self.path)


@cache
def _code_of_file(name: str, path: str) -> CodeType | None:
    return SourceFileLoader(name, path).get_code(name)


def _unedited_service(name: str, folders: Sequence[str] | None) -> ModuleSpec | None:
    spec = PathFinder.find_spec(name, folders)
    if spec and isinstance(spec.loader, SourceFileLoader):
        spec.loader = _CompilingOnce(name, spec.loader.path)
    return spec


@lru_cache(COMPILED_FILES_MAX)  # an edit changes one file of many
def _compiled(text: str, path: str) -> CodeType:
    """Each `try` first passes `Interrupted` on, or a loop around it could never be stopped."""
    if not re.search(r"^\s*except\b", text, re.MULTILINE):
        return compile(text, path, "exec", dont_inherit=True)
    tree = ast.parse(text, path)
    for node in ast.walk(tree):
        if isinstance(node, ast.Try) and node.handlers:
            passing_on = ast.ExceptHandler(ast.Name(INTERRUPTED, ast.Load()), None, [ast.Raise()])
            node.handlers.insert(0, ast.copy_location(passing_on, node.handlers[0]))
    return compile(ast.fix_missing_locations(tree), path, "exec", dont_inherit=True)


def _dotted(path: str) -> str:
    return path.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
