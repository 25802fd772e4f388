"""The tours of a published folder.

A stage is about 90 kB of HTML, so only the first step with each protocol has one. Every other step
has a small page that leads there with `?step=N`; the script then restores the step's address.
"""

from __future__ import annotations

import json
from typing import Final

from django.template.loader import render_to_string

from playground.features.pages.tours import step_context
from playground.features.pages.tracks import NextTour
from playground.features.static_site.lessons import Tour
from playground.features.static_site.site import Site
from playground.infrastructure.static_files.bundles import module_script
from protocols.teaching.lessons.limits import STEPS_MAX

NEEDS_SERVER: Final = {
    "title": "This tour needs Parley’s server",
    "sentence": "This site has no server, so it cannot open a tour from a link or a file.",
    "hint": "Open the tour after “parley serve”, or add its file to the site with "
    "“parley publish FOLDER TOUR.md”.",
    "links": [{"href": "/learn/", "title": "All tours"}],
}


def add_tour(site: Site, tour: Tour, following: NextTour | None) -> None:
    """With its embed."""
    data = {"lesson": tour.lesson, "solutions": tour.solutions}
    site.add_file(f"/learn/{tour.card.name}/lesson.json", json.dumps(data).encode())
    site.add_file(f"/learn/{tour.card.name}.md", tour.markdown.encode())
    for embedded in (False, True):
        _add_steps(site, tour, following, embedded=embedded)


def add_refusal_of_own_tours(site: Site) -> None:
    """At each address that a link with a tour in it can have."""
    refusal = render_to_string("error.html", NEEDS_SERVER)
    for step in ("", *range(1, STEPS_MAX + 1)):
        site.add_page(f"/learn/own/{step}", refusal)


def _add_steps(site: Site, tour: Tour, following: NextTour | None, *, embedded: bool) -> None:
    base = f"{'/embed' if embedded else ''}/learn/{tour.card.name}/"

    def add_pointer(path: str, target: str) -> None:
        context = {"card": tour.card, "target": target, "embedded": embedded}
        site.add_page(path, render_to_string("static-site/step.html", context))

    add_pointer(base, f"{base}1")
    first_steps: dict[str, int] = {}
    for number, step in enumerate(tour.lesson["steps"], 1):
        slug = step["moment"]["scenario"].partition("/")[0]
        if (first := first_steps.setdefault(slug, number)) != number:
            add_pointer(f"{base}{number}", f"{base}{first}?step={number}")
            continue
        context = step_context(tour.card, tour.lesson, number, following) | {"embedded": embedded}
        html = render_to_string("tour.html", context)
        site.add_page(
            f"{base}{number}",
            _with_published_script(html),
            runs=[run for run in tour.runs if run.startswith(f"{slug}/")],
            entry=None,
        )


def _with_published_script(html: str) -> str:
    tags = module_script("js/pages/tour.js", blocking=True)
    assert tags in html, "the page does not load the server's script"
    return html.replace(tags, module_script("js/pages/published-tour.js", blocking=True), 1)
