"""Says what a published folder contains."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from pathlib import Path

from django.template.loader import render_to_string

from playground.features.pages.catalogue.published_search import search_file
from playground.features.pages.catalogue.view import published_context
from playground.features.pages.site_links import teach_address
from playground.features.pages.teach import teach_context
from playground.features.sandbox.without_server import inline_python_by_paths, python_files
from playground.features.static_site.code_pages import add_code_pages
from playground.features.static_site.cost_pairs import add_cost_pairs
from playground.features.static_site.lessons import read_tours
from playground.features.static_site.licences import licences
from playground.features.static_site.site import Site, inline_parts
from playground.features.static_site.stages import add_stages
from playground.features.static_site.table_page import add_table
from playground.features.static_site.tour_pages import add_tours
from playground.features.web_page.views import PIECES, PYTHON_PIECES
from protocols.own_file.loading import Source


def site_files(
    lessons: Sequence[Path], source: Source | None, progress: Callable[[str], None]
) -> dict[str, bytes]:
    """By their paths in the folder. `source` is that of the own protocol, which is loaded.

    Writes the warnings about lessons to standard error.
    Raises Refused for a lesson that cannot be published, and ProtocolMistake.
    """
    tours = read_tours(lessons)
    sys.stderr.writelines(f"Warning: {one}\n" for tour in tours for one in tour.warnings)
    site = Site(source, progress)
    add_stages(site)
    add_tours(site, tours)
    add_code_pages(site)
    add_table(site)
    add_cost_pairs(site)
    front_page = published_context() | {"tours": [tour.card for tour in tours]}
    site.add_page("/", render_to_string("catalogue.html", front_page))
    site.add_page("/challenges/")
    site.add_page("/glossary/")
    teach_page = render_to_string("teach.html", teach_context() | {"no_server": True})
    site.add_page(teach_address(), teach_page)
    site.add_file("/protocols.json")
    site.add_file("/search.json", search_file([tour.card for tour in tours]))
    for path, content in python_files().items():
        site.add_file(path, content)
    for name, piece in PIECES.items():
        is_python = name in PYTHON_PIECES
        text = inline_python_by_paths(own_code=PYTHON_PIECES[name]) if is_python else piece()
        site.add_file(f"/web-page/{name}.txt", text.encode())
    site.add_file("/licences.txt", licences().encode("utf-8-sig"))  # hosts name no encoding
    site.add_file("/404.html", _not_found().encode())
    site.add_file("/.nojekyll", b"")  # GitHub Pages then serves the files as they are
    return site.files()


def _not_found() -> str:
    """Hosts show this page at any address, so it can load nothing by a relative one."""
    return render_to_string("static-site/404.html", {"style_and_script": inline_parts()})
