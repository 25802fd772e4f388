"""The tours of a published folder.

A stage is about 90 kB of HTML, so only the first step with each protocol has one. Every other step
has a small page that leads there with `?step=N`; the script then restores the step's address.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from itertools import pairwise
from typing import Final

from django.template.loader import render_to_string

from playground.features.pages.tour_list import TourCard, failures_by_system
from playground.features.pages.tours import step_context
from playground.features.static_site.lessons import Tour
from playground.features.static_site.site import Site, with_entry
from protocols.teaching.lessons.limits import STEPS_MAX

NEEDS_SERVER: Final = {
    "title": "This lesson needs Parley’s server",
    "sentence": "This site has no server, so it cannot open a lesson from a link or a file.",
    "hint": "Open the lesson after “parley serve”, or add its file to the site with "
    "“parley publish FOLDER LESSON.md”.",
    "links": [{"href": "/learn/", "title": "All tours"}],
}


def add_tours(site: Site, tours: Sequence[Tour]) -> None:
    """The list, and each tour with its embed and with recordings of all its runs."""
    lessons = [tour.card for tour in tours if tour.card.is_teachers]
    library = [tour.card for tour in tours if not tour.card.is_teachers]
    introductions = [card for card in library if not card.is_failure]
    lists = {"lessons": lessons, "tours": introductions, "failures": failures_by_system()}
    site.add_page("/learn/", render_to_string("tours.html", lists | {"without_server": True}))
    following = dict([*pairwise(lessons), *pairwise(library)])
    for tour in tours:
        name = tour.card.name
        data = {"lesson": tour.lesson, "solutions": tour.solutions}
        site.add_file(f"/learn/{name}/lesson.json", json.dumps(data).encode())
        site.add_file(f"/learn/{name}.md", tour.markdown.encode())
        for embedded in (False, True):
            _add_steps(site, tour, following.get(tour.card), embedded=embedded)
    refusal = render_to_string("error.html", NEEDS_SERVER)
    for step in ("", *range(1, STEPS_MAX + 1)):
        site.add_page(f"/learn/own/{step}", refusal)


def _add_steps(site: Site, tour: Tour, following: TourCard | None, *, embedded: bool) -> None:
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
            with_entry(html, "js/pages/tour.js", "js/pages/published-tour.js"),
            runs=[run for run in tour.runs if run.startswith(f"{slug}/")],
            entry=None,
        )
