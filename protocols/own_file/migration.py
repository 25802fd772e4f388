"""Updates the paths and imports of stored code by the table in migration_table.py.

It reads only the import lines, so it also works on a file with a syntax error. It leaves current
code as it is, and keeps the numbers of lines. static/js/editor/migration.js does the same.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import Final

from protocols.kernel.common.source_modules import (
    OWN_PACKAGE,
    SERVICES,
    SHARED,
    folder_of,
    is_package,
    shared_name,
)
from protocols.own_file.import_lines import FROM_IMPORT, Package, absolute, listed_names, package_of
from protocols.own_file.migration_table import TABLE

MIGRATED_TEXTS_MAX: Final = 256
DOTTED_SERVICE: Final = re.compile(rf"\b{re.escape(SERVICES)}\.\w+")


def migrated(main: str, files: Mapping[str, str]) -> dict[str, str]:
    """`files` as this release needs them. Both arguments are those of `protocols.use_source`."""
    paths = {path: _new_path(path, main, files) for path in files}
    # Somebody may have edited a name that has left its module, so a carried module keeps it.
    carried = tuple(_module_of(old, main, files) for old, new in paths.items() if old != new)
    result = {}
    for old, new in paths.items():
        if old == new or new not in files:
            packages = (package_of(one, main, files) for one in (old, new))
            result[new] = _patched(new, _with_new_imports(files[old], *packages, carried))
    return result


def _module_of(path: str, main: str, files: Mapping[str, str]) -> str:
    """The dotted name of a service or a shared file; empty for other files."""
    if name := shared_name(path, main, files):
        return f"{SHARED}.{name.replace('/', '.')}"
    is_own = is_package(main, files) and path.startswith(folder_of(main))
    is_service = "/" in main and path.startswith("services/") and not is_own
    return f"protocols.{path.removesuffix('.py').replace('/', '.')}" if is_service else ""


def _new_path(path: str, main: str, files: Mapping[str, str]) -> str:
    module = TABLE["modules"].get(_module_of(path, main, files))
    if module is None:
        return path
    folder, is_shared, _ = path.rpartition(f"{SHARED}/")
    return f"{folder if is_shared else 'library/'}{module.replace('.', '/')}.py"


def _patched(path: str, text: str) -> str:
    for patch in TABLE["patches"]:
        if path.endswith(patch["ending"]) and patch["lacks"] not in text:
            for old, new in patch["replacements"].items():
                text = text.replace(old, new)
    return text


@lru_cache(MIGRATED_TEXTS_MAX)  # an edit changes one file of many
def _with_new_imports(text: str, old: Package, new: Package, carried: tuple[str, ...]) -> str:
    """`old` and `new` are the packages in which the file was and is."""

    def statement(found: re.Match[str]) -> str:
        written, gap, listed = found.groups()
        module = absolute(written, old)
        names = listed_names(listed)
        targets = [_target(module, name, carried) for name, _ in names]
        if not names or (old == new and targets == [(module, name) for name, _ in names]):
            return found[0]
        by_module: dict[str, list[str]] = {}
        for (to, name), (_, local) in zip(targets, names, strict=True):
            entry = name if name == local else f"{name} as {local}"
            by_module.setdefault(_spelled(to, new), []).append(entry)
        if len(by_module) == 1 and [name for _, name in targets] == [name for name, _ in names]:
            return f"from {next(iter(by_module))}{gap}{listed}"
        imports = (f"from {to} import {', '.join(entries)}" for to, entries in by_module.items())
        return "; ".join(imports) + "\n" * listed.count("\n")

    def dotted(found: re.Match[str]) -> str:
        module = TABLE["modules"].get(found[0])
        return _spelled(module, ()) if module else found[0]

    return DOTTED_SERVICE.sub(dotted, FROM_IMPORT.sub(statement, text))


def _target(module: str, name: str, carried: tuple[str, ...]) -> tuple[str, str]:
    """The module that has the name now, and its name there."""
    full = f"{module}.{name}"
    moved = TABLE["modules"].get(full) or (module not in carried and TABLE["names"].get(full))
    to, _, new_name = (moved or f"{TABLE['modules'].get(module, module)}.{name}").rpartition(".")
    return to, new_name


def _spelled(module: str, package: Package) -> str:
    """As a file of that package imports the module."""
    parts = tuple(module.split("."))
    if parts[0] != SHARED:
        return module
    if not package:
        return f"{OWN_PACKAGE}.{module}"
    common = max(n for n in range(len(package) + 1) if parts[:n] == package[:n])
    return "." * (len(package) - common + 1) + ".".join(parts[common:])
