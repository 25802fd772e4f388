"""Static files whose names carry their content's hash: browsers may keep them for good."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from whitenoise.storage import CompressedManifestStaticFilesStorage

from playground.bundle import join_modules, join_sheets

# The entry points. Each is joined with all that it imports into one file. Those scripts that no
# template names are loaded by another script when they are first needed.
SCRIPTS = (
    "pages/stage",
    "pages/compare",
    "pages/catalogue",
    "pages/challenges",
    "pages/embed",
    "pages/plain",
    "import/open",
    "share/dialog",
    "interventions/traitor/panel",
    "map/map",
    "lab/statistics-tab",
    "lab/counterexample-tab",
    "glossary/mark-terms",
    "challenges/progress-and-hints",
    "challenges/create-dialog",
    "room/open-room",
    "room/enter-room",
    "room/polls/voting-and-host-buttons",
    "room/polls/ask-dialog",
    "room/game/card-or-board",
    "room/game/start-dialog",
)
SHEETS = ("stage", "compare", "room", "glossary", "challenges", "catalogue", "embed", "plain")
JOINED = {f"js/{name}.js": (join_modules, name) for name in SCRIPTS}
JOINED |= {f"css/{name}.css": (join_sheets, name) for name in SHEETS}
COMMENT = re.compile(r"\s*(//|/?\*)")
COMPILE_HINT = "//# allFunctionsCalledOnLoad\n"
"""lets Chromium compile a page's script on another thread while it loads"""
VENDORED = "vendor/"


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
            joined = {name: self._joined(paths, name) for name in JOINED if name in paths}
            paths = {**paths, **joined}
        yield from super().post_process(paths, dry_run, **options)

    def _joined(self, paths: dict[str, Any], name: str) -> tuple[Any, str]:
        """The entry point as one file of this storage, read from the sources."""
        join, entry = JOINED[name]
        folder, ending = name.partition("/")[0], name.rpartition(".")[2]

        def read(module: str) -> str:
            storage, path = paths[f"{folder}/{module}.{ending}"]
            with storage.open(path) as source:
                return bytes(source.read()).decode()

        text = (COMPILE_HINT if name.startswith("js/pages/") else "") + join(read, entry)
        Path(self.path(name)).write_text(text, "utf-8")
        return self, name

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


def in_comment(match: re.Match[str]) -> bool:
    """Whether the match begins on a comment's line: types written as JSDoc import in cycles."""
    line = match.string.rfind("\n", 0, match.start()) + 1
    return bool(COMMENT.match(match.string, line, match.start() + 2))
