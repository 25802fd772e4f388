"""The pages of a published folder on which readers write Python: editor, exercises and guide."""

from __future__ import annotations

import gzip
import re
from base64 import b64encode
from typing import Final

from playground.features.pages.exercises import OWN
from playground.features.pages.source_files import original_sources
from playground.features.static_site.site import Site, served
from playground.features.static_site.stages import offered_runs
from protocols import catalogue, own_slugs
from protocols.exercises.worksheet import NAMES

_FIRST_SOURCE: Final = re.compile(r'<script id="first-source"[^>]*>(.*?)</script>')


def add_code_pages(site: Site) -> None:
    """These pages start their own Python. The editor shows a recording until it is ready."""
    for slug in catalogue():
        if slug not in own_slugs():
            entry = "js/pages/published-editor.js"
            html = _FIRST_SOURCE.sub(_packed_source, served(f"/{slug}/edit/").decode())
            site.add_page(f"/{slug}/edit/", html, runs=offered_runs(slug), entry=entry)
    for path in ("/new/", "/write/", "/exercises/"):
        site.add_page(path)
    for name in (*NAMES, OWN):
        site.add_page(f"/exercises/{name}/")
    site.add_file("/write/definitions.json")
    for path in original_sources():
        # A protocol's own files come with its editor's page.
        if path.startswith(("services/", "library/_shared/")):
            site.add_file(f"/source/{path}")


def _packed_source(script: re.Match[str]) -> str:
    """A third of the size, which saves megabytes in the folder. js/pages/editor.js unpacks it."""
    packed = b64encode(gzip.compress(script[1].encode(), mtime=0)).decode()
    return f'<script id="first-source" type="application/octet-stream">{packed}</script>'
