"""What the glossary's page shows: every term, and the protocols whose texts use it."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any, Final, NamedTuple

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from playground.features.pages.page_cache import cached_page
from playground.features.pages.protocol_list import description
from protocols import catalogue
from protocols.story import glossary
from protocols.story.glossary import Term

READ: Final = (
    *("subtitle", "timing", "links", "tolerates", "essay", "parameters", "messages", "strategies"),
    *("properties", "mutations", "presets", "challenges", "lies"),
)
"""the parts of a description that a person reads"""
NAMES: Final = frozenset({"name", "query", "link", "do"})
"""those inside them that are no sentences"""


class Entry(NamedTuple):
    """A term on the glossary's page, and the protocols (slug and title) whose texts use it."""

    term: Term
    protocols: tuple[tuple[str, str], ...]


@cache
def glossary_entries() -> tuple[Entry, ...]:
    """The glossary in alphabetical order."""
    used: dict[Term, list[tuple[str, str]]] = {term: [] for term in glossary.TERMS}
    for slug in catalogue():
        about = description(slug)
        text = "\n".join(_sentences([about.get(part, ()) for part in READ]))
        for term in glossary.mentions(text, glossary.terms_of(slug)):
            used[term].append((slug, about["title"]))
    ordered = sorted(glossary.TERMS, key=lambda term: (term.name.lower(), term.context.lower()))
    return tuple(Entry(term, tuple(used[term])) for term in ordered)


def _sentences(part: Any) -> Iterator[str]:
    match part:
        case str():
            yield part
        case dict():
            for name, value in part.items():
                if name not in NAMES:
                    yield from _sentences(value)
        case list() | tuple():
            for value in part:
                yield from _sentences(value)


@require_safe
def glossary_page(request: HttpRequest) -> HttpResponse:
    """All technical terms with their definitions; the panels link to each of them."""
    return cached_page(
        request,
        "glossary.html",
        lambda: {"entries": glossary_entries(), "everywhere": len(catalogue())},
    )
