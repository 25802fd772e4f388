"""Says which parts a published folder has, and what each of them depends on.

An update makes only the parts whose inputs have changed, so a page that reads tours must name them
here.
"""

from __future__ import annotations

import sys
import zlib
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from importlib.metadata import version
from itertools import chain
from pathlib import Path
from typing import Final

from django.template.loader import render_to_string

from playground.features.pages.catalogue.published_search import search_file
from playground.features.pages.catalogue.view import published_context
from playground.features.pages.exercises import OWN
from playground.features.pages.protocol_links import protocol_links
from playground.features.pages.protocol_list import slugs_with_runs
from playground.features.pages.site_links import teach_address
from playground.features.pages.teach import teach_context
from playground.features.pages.tour_list import TOURS, TourCard, tour_cards
from playground.features.pages.tours import tracks_context
from playground.features.pages.tracks import next_tour, offered_tracks
from playground.features.sandbox.without_server import (
    frame_template,
    inline_python_by_paths,
    python_files,
)
from playground.features.static_site.lessons import read_tours
from playground.features.static_site.licences import licences
from playground.features.static_site.parts import Part, Parts
from playground.features.static_site.site import Site, inline_parts, pages_part, recording_part
from playground.features.static_site.stages import add_stage, offered_runs
from playground.features.static_site.table_page import add_table, table_runs
from playground.features.static_site.tour_pages import add_refusal_of_own_tours, add_tour
from playground.features.web_page.views import PIECES, PYTHON_PIECES
from playground.infrastructure.config.code_digests import (
    digest_of_values,
    folder_digest,
    simulation_digest,
)
from playground.infrastructure.config.folders import PACKAGE, folders
from protocols import own_slugs
from protocols.exercises.worksheet import NAMES
from protocols.own_file.loading import loaded_source
from protocols.own_file.original_sources import original_sources

LIBRARIES: Final = ("django", "markdown-it-py", "msgspec")
"""whose output is in the folder"""


def site_files(parts: Parts, lessons: Sequence[Path]) -> dict[str, bytes]:
    """By their paths in the folder. Load the own protocol first.

    Writes the warnings about lessons to standard error.
    Raises Refused for a lesson that cannot be published, and ProtocolMistake.
    """
    recorder, parley = _code_digests()
    everything = digest_of_values(parley, loaded_source())

    def record(text: str) -> str:
        slug = text.partition("/")[0]
        code = everything if slug in own_slugs() else (recorder, simulation_digest(slug))
        return parts.add(partial(recording_part, text), text, code)

    slugs = dict.fromkeys((*own_slugs(), *slugs_with_runs()))  # a mistake shows at once
    library_cards = tour_cards()  # before the first part, so that forked workers have them
    python = parts.add(_python_part, "python", parley)
    keys = {text: record(text) for slug in slugs for text in offered_runs(slug)}
    parts.start()  # the workers record these while this process finds the other runs
    tours = read_tours(lessons)
    sys.stderr.writelines(f"Warning: {one}\n" for tour in tours for one in tour.warnings)
    stages = {slug: offered_runs(slug) + table_runs(slug) for slug in slugs}
    keys |= {text: record(text) for text in chain(*stages.values(), *(one.runs for one in tours))}
    made = parts.finish("Recording the runs")

    def add_pages(
        add: Callable[..., None], *arguments: object, runs: Iterable[str] = (), reads: object = None
    ) -> None:
        """`reads` is what the pages know of Parley's tours, beside the links on their stages."""
        recorded = {text: (made[keys[text]].note, min(made[keys[text]].files)) for text in runs}
        links = [*map(protocol_links, dict.fromkeys(text.partition("/")[0] for text in recorded))]
        make = partial(pages_part, add, made[python].note, recorded, *arguments)
        parts.add(make, add.__name__, arguments, recorded, links, reads, everything)

    cards = [tour.card for tour in tours]
    add_pages(add_table)
    add_pages(_add_reference)
    add_pages(_add_lists, cards, reads=library_cards)
    for slug, runs in stages.items():
        add_pages(add_stage, slug, runs, runs=runs)
    tracks = offered_tracks(cards)
    for tour in tours:
        public = tour._replace(warnings=())  # they have the path of the teacher's file
        add_pages(add_tour, public, next_tour(tour.card, tracks), runs=tour.runs)
    parts.finish("Writing the pages")
    return parts.files()


def _code_digests() -> tuple[str, str]:
    """Of what makes a file of a simulated run, and of all of Parley except its tours' texts."""
    recorder = digest_of_values(
        sys.version_info[:3],
        zlib.ZLIB_RUNTIME_VERSION,
        *map(version, LIBRARIES),
        *(folder_digest(PACKAGE / "features" / name) for name in ("static_site", "web_page")),
    )
    data = [folders().files / name for name in ("docs", "static", "templates")]
    only_in_a_wheels_package = (*data, folders().files / "deploy")
    digests = (folder_digest(one, without=only_in_a_wheels_package) for one in (PACKAGE, *data))
    return recorder, digest_of_values(recorder, simulation_digest(), TOURS, licences(), *digests)


def _python_part() -> Part:
    """With the pieces of a saved web page. Its note is the sandbox's template."""
    files = python_files()
    for name, piece in PIECES.items():
        is_python = name in PYTHON_PIECES
        text = inline_python_by_paths(own_code=PYTHON_PIECES[name]) if is_python else piece()
        files[f"web-page/{name}.txt"] = text.encode()
    return Part(files, note=frame_template())


def _add_lists(site: Site, cards: list[TourCard]) -> None:
    """The pages that list tours or link to them."""
    site.add_page("/", render_to_string("catalogue.html", published_context() | {"tours": cards}))
    site.add_file("/search.json", search_file(cards))
    tracks = tracks_context(offered_tracks(cards)) | {"without_server": True}
    site.add_page("/learn/", render_to_string("tours.html", tracks))
    teach_page = render_to_string("teach.html", teach_context() | {"no_server": True})
    site.add_page(teach_address(), teach_page)
    for path in ("/challenges/", "/new/", "/exercises/"):
        site.add_page(path)
    for name in (*NAMES, OWN):
        site.add_page(f"/exercises/{name}/")


def _add_reference(site: Site) -> None:
    """The remaining files, which depend on no tour."""
    site.add_page("/glossary/")
    site.add_page("/write/")
    site.add_file("/write/definitions.json")
    for path in original_sources():
        # A protocol's own files come with its editor's page.
        if path.startswith(("services/", "library/_shared/")):
            site.add_file(f"/source/{path}")
    add_refusal_of_own_tours(site)
    site.add_file("/protocols.json")
    site.add_file("/licences.txt", licences().encode("utf-8-sig"))  # hosts name no encoding
    site.add_file("/404.html", _not_found().encode())
    site.add_file("/.nojekyll", b"")  # GitHub Pages then serves the files as they are


def _not_found() -> str:
    """Hosts show this page at any address, so it can load nothing by a relative one."""
    return render_to_string("static-site/404.html", {"style_and_script": inline_parts()})
