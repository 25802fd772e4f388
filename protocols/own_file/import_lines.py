"""Reads `from … import …` without parsing the file, which may have a syntax error.

static/js/editor/import-lines.js does the same.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

from protocols.kernel.common.source_modules import (
    OWN_PACKAGE,
    SHARED,
    folder_of,
    is_package,
    shared_name,
)

FROM_IMPORT: Final = re.compile(
    r"\bfrom[ \t]+([\w.]+)([ \t\\\r\n]+import\b[ \t]*)(\((?:#.*|[^#)])*\)?|(?:\\\r?\n|[^;#\r\n])*)"
)
"""Its groups are the module, the keyword with its spaces, and the list of names."""
COMMENT: Final = re.compile(r"#.*")
NAME: Final = re.compile(r"(\w+|\*)(?:[\s\\]+as[\s\\]+(\w+))?")
OWN: Final = "own"
"""stands for the name of the protocol's package"""

Package = tuple[str, ...]
"""the folders of a file, counted from the folder that has the protocol's package and `_shared`"""


def package_of(path: str, main: str, files: Mapping[str, str]) -> Package:
    """Empty for a file that can have no relative imports of shared files."""
    if name := shared_name(path, main, files):
        return (SHARED, *name.split("/")[:-1])
    return (OWN,) if is_package(main, files) and path.startswith(folder_of(main)) else ()


def absolute(module: str, package: Package) -> str:
    """The name of a shared file then begins with `_shared`, however a file has written it."""
    name = module.lstrip(".")
    dots = len(module) - len(name)
    if not (dots and package) or dots > len(package) + 1:
        return module.removeprefix(f"{OWN_PACKAGE}.")
    full = ".".join(filter(None, (*package[: len(package) + 1 - dots], name)))
    return full if full.partition(".")[0] == SHARED else module


def listed_names(listed: str) -> list[tuple[str, str]]:
    """Each imported name, with the name under which the file uses it."""
    return [(name, alias or name) for name, alias in NAME.findall(COMMENT.sub("", listed))]
