"""Static files whose names carry their content's hash: browsers may keep them for good."""

from __future__ import annotations

import gzip
import re
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from typing import Any, Final

from django.core.files import File
from whitenoise.compress import Compressor
from whitenoise.storage import CompressedManifestStaticFilesStorage

SOURCES: Final = ("js/", "css/")
"""collected under their own names only: pages load the bundles"""
PYODIDE: Final = "vendor/pyodide/"
PLACEHOLDER: Final = ".content-hash."
"""in the names of bundled scripts and in their imports; see scripts/bundle.js"""
LIBRARY_IMPORT: Final = re.compile(rf'(?<="\.\./)(vendor/[\w/-]+){re.escape(PLACEHOLDER)}js(?=")')


class HashedModules(CompressedManifestStaticFilesStorage):
    """The manifest storage that gives all bundled scripts one hash.

    A page's script and the parts that it loads later name each other, so none of them can have a
    hash of its own content, as Django would compute it.
    """

    # Django's patterns for scripts would change vendored files.
    patterns = tuple(
        one for one in CompressedManifestStaticFilesStorage.patterns if one[0] == "*.css"
    )
    _scripts_hash = ""

    def post_process(
        self, paths: dict[str, Any], dry_run: bool = False, **options: Any
    ) -> Iterator[Any]:
        paths = {self.clean_name(name): place for name, place in paths.items()}
        paths = {name: place for name, place in paths.items() if not name.startswith(SOURCES)}
        if not dry_run:
            scripts = {
                name: self._with_hashed_libraries(Path(storage.path(path)).read_text("utf-8"))
                for name, (storage, path) in sorted(paths.items())
                if PLACEHOLDER in name
            }
            self._scripts_hash = sha256("".join(scripts.values()).encode()).hexdigest()[:12]
            for name, text in scripts.items():
                Path(self.path(name)).write_bytes(self._with_scripts_hash(text).encode())
            paths |= {name: (self, name) for name in scripts}
        yield from super().post_process(paths, dry_run, **options)

    def hashed_name(
        self, name: str, content: File | None = None, filename: str | None = None
    ) -> str:
        if PLACEHOLDER in name:
            return self._with_scripts_hash(name)
        # On Windows, Django puts a backslash before the file's name.
        return self.clean_name(super().hashed_name(name, content, filename))

    def compress_files(self, paths: set[str]) -> Iterator[tuple[str, str]]:
        """Pyodide has 13 MB: compress only its hashed copies, only once, and at a quick level."""
        large = {name for name in paths if name.startswith(PYODIDE)}
        yield from super().compress_files(paths - large)
        yield from self._compress_bundles_with_brotli()
        for name in large & set(self.hashed_files.values()):
            if not name.endswith(".zip") and not self.exists(f"{name}.gz"):
                partial = Path(self.path(f"{name}.partial"))
                partial.write_bytes(gzip.compress(Path(self.path(name)).read_bytes(), 5, mtime=0))
                partial.replace(self.path(f"{name}.gz"))
                yield name, f"{name}.gz"

    def create_compressor(self, **options: Any) -> Compressor:
        return Compressor(**options, use_brotli=False)

    def _compress_bundles_with_brotli(self) -> Iterator[tuple[str, str]]:
        """Brotli is slow, so it gets only the files that pages load, and each of them once."""
        compressor = Compressor(use_gzip=False, quiet=True)
        for name in self.hashed_files.values():
            is_loaded = name.startswith("bundles/") and name.endswith((".js", ".css"))
            if is_loaded and not self.exists(f"{name}.br") and compressor.compress(self.path(name)):
                yield name, f"{name}.br"

    def _with_hashed_libraries(self, script: str) -> str:
        return LIBRARY_IMPORT.sub(lambda found: self.hashed_name(f"{found[1]}.js"), script)

    def _with_scripts_hash(self, text: str) -> str:
        return text.replace(PLACEHOLDER, f".{self._scripts_hash}.")
