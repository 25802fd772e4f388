"""The pages of a published folder on which readers write Python: editor, exercises and guide."""

from __future__ import annotations

from playground.features.pages.exercises import OWN
from playground.features.pages.source_files import original_sources
from playground.features.static_site.site import Site
from playground.features.static_site.stages import offered_runs
from protocols import catalogue, own_slugs
from protocols.exercises.worksheet import NAMES


def add_code_pages(site: Site) -> None:
    """These pages start their own Python. The editor shows a recording until it is ready."""
    for slug in catalogue():
        if slug not in own_slugs():
            entry = "js/pages/published-editor.js"
            site.add_page(f"/{slug}/edit/", runs=offered_runs(slug), entry=entry)
    for path in ("/new/", "/write/", "/exercises/"):
        site.add_page(path)
    for name in (*NAMES, OWN):
        site.add_page(f"/exercises/{name}/")
    site.add_file("/write/definitions.json")
    for path in original_sources():
        # A protocol's own files come with its editor's page.
        if path.startswith(("services/", "library/_shared/")):
            site.add_file(f"/source/{path}")
