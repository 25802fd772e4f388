"""Where a protocol's stage leads: its tours, its challenges and its comparisons."""

from __future__ import annotations

from typing import NamedTuple

from playground.features.pages.compare_link import partners
from playground.features.pages.protocol_list import description
from playground.features.pages.site_links import table_address
from playground.features.pages.tour_list import tour_cards
from protocols.search.comparison.rows import rows


class Link(NamedTuple):
    """`kind` stands before the title."""

    kind: str
    title: str
    href: str
    needs_server: bool = False


def protocol_links(slug: str) -> list[Link]:
    """The tours come first, in the order of their tracks."""
    about = description(slug)
    links = [
        Link("Real failure" if one.is_failure else "Tour", one.title, f"/learn/{one.name}/1")
        for one in tour_cards().values()
        if any(run.startswith(f"{slug}/") for run in one.runs)
    ]
    if about["challenges"]:
        links.append(
            Link("Challenges", "Reach a goal by causing faults", f"/challenges/?protocol={slug}")
        )
    if slug in rows():
        links.append(
            Link("Compare", "Which protocol? Faults and costs", f"{table_address()}#{slug}")
        )
    return links + [
        Link("Compare", f"With {description(one)['title']}", f"/compare/{slug}/{one}/", True)
        for one in partners(slug)
    ]


def first_tour(slug: str) -> Link | None:
    """The first tour that is mainly about the protocol, or else has several of its runs."""
    showing = [
        one
        for one in tour_cards().values()
        if not one.is_failure and sum(run.startswith(f"{slug}/") for run in one.runs) > 1
    ]
    tour = min(showing, key=lambda one: one.protocol != slug, default=None)
    return Link("Tour", tour.title, f"/learn/{tour.name}/1") if tour else None
