"""Static files whose names carry their content's hash: browsers may keep them for good."""

from __future__ import annotations

import gzip
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from whitenoise.storage import CompressedManifestStaticFilesStorage

from playground.bundle import (
    compact_script,
    compact_sheet,
    join_modules,
    join_sheets,
    script_entries,
    sheet_entries,
)

COMMENT = re.compile(r"\s*(//|/?\*)")
COMPILE_HINT = "//# allFunctionsCalledOnLoad\n"
"""lets Chromium compile a page's script on another thread while it loads"""
VENDORED = "vendor/"
PYODIDE = "vendor/pyodide/"


class HashedModules(CompressedManifestStaticFilesStorage):
    """The manifest storage that also rewrites `import … from "./x.js"` to the hashed names.

    Django's own rewriting is off by default because it looks into comments and into other people's
    bundles; both are left alone here.
    """

    support_js_module_import_aggregation = True
    # One pass settles one link of the longest chain of imports; Django's five are too few for a
    # page whose modules stand in layers.
    max_post_process_passes = 20

    def post_process(
        self, paths: dict[str, Any], dry_run: bool = False, **options: Any
    ) -> Iterator[Any]:
        """Join the entry points first; what they import stays beside them, to be read."""
        if not dry_run:
            joined = dict(_joined_files(paths))
            for name, text in joined.items():
                Path(self.path(name)).write_text(text, "utf-8")
            paths = paths | {name: (self, name) for name in joined}
        yield from super().post_process(paths, dry_run, **options)

    def compress_files(self, paths: set[str]) -> Iterator[tuple[str, str]]:
        """Pyodide has 13 MB: compress only its hashed copies, only once, and at a quick level."""
        large = {name for name in paths if name.startswith(PYODIDE)}
        yield from super().compress_files(paths - large)
        for name in large & set(self.hashed_files.values()):
            if not name.endswith(".zip") and not self.exists(f"{name}.gz"):
                partial = Path(self.path(f"{name}.partial"))
                partial.write_bytes(gzip.compress(Path(self.path(name)).read_bytes(), 5, mtime=0))
                partial.replace(self.path(f"{name}.gz"))
                yield name, f"{name}.gz"

    def url_converter(
        self, name: str, hashed_files: dict[str, str], template: str | None = None
    ) -> Callable[[re.Match[str]], str]:
        """What replaces one reference found in the file `name`."""
        convert: Callable[..., Any] = super().url_converter(name, hashed_files, template)

        def kept_or_converted(match: re.Match[str]) -> str:
            if name.startswith(VENDORED) or in_comment(match):
                return match["matched"]
            return str(convert(match))

        return kept_or_converted


def _joined_files(paths: dict[str, Any]) -> Iterator[tuple[str, str]]:
    """The name of each entry point, and its text with all that it imports."""
    modules, sheets = _sources(paths, "js"), _sources(paths, "css")
    for entry in script_entries(modules):
        hint = COMPILE_HINT if entry.startswith("pages/") else ""
        yield f"js/{entry}.js", hint + compact_script(join_modules(modules.__getitem__, entry))
    for entry in sheet_entries(sheets):
        yield f"css/{entry}.css", compact_sheet(join_sheets(sheets.__getitem__, entry))


def _sources(paths: dict[str, Any], kind: str) -> dict[str, str]:
    """The texts in the folder `js` or `css`, by their paths in it without the ending."""
    return {
        found[1]: Path(storage.path(path)).read_text("utf-8")
        for name, (storage, path) in paths.items()
        if (found := re.fullmatch(rf"{kind}/(.+)\.{kind}", name))
    }


def in_comment(match: re.Match[str]) -> bool:
    """Whether the match begins on a comment's line: types written as JSDoc import in cycles."""
    line = match.string.rfind("\n", 0, match.start()) + 1
    return bool(COMMENT.match(match.string, line, match.start() + 2))
