"""Finds protocols, tours and scenarios by their texts and declarations, without simulating.

A result matches every term of the search. The more prominent the texts that have the terms, the
earlier the result.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from itertools import islice
from typing import Any, Final, NamedTuple

from playground.features.pages.catalogue.search_terms import (
    PHRASES,
    WORDS_MAX,
    Term,
    asks_for_guarantee,
    read_terms,
)
from playground.features.pages.catalogue.stemming import pattern, searchable, stems, words
from playground.features.pages.tour_list import TourCard
from protocols import glossary

VERSUS: Final = re.compile(r" (?:vs\.?|versus)(?: |$)", re.IGNORECASE)
NAME_POINTS: Final = 8
TITLE_POINTS: Final = 4
TEXT_POINTS: Final = 2
MENTION_POINTS: Final = 1
BEST_SCENARIOS: Final = 3
SUGGESTIONS_MAX: Final = 5
SIMILARITY_MIN: Final = 0.75
"""share of equal letters; enough for two swapped letters in a word of four"""


class Entry(NamedTuple):
    """A protocol, a preset or a tour, with its searchable texts and the points for each."""

    protocol: dict[str, Any]
    texts: tuple[tuple[int, str], ...]
    preset: dict[str, Any] | None = None
    tour: TourCard | None = None


class Index(NamedTuple):
    """All that can be found. `essays` has the protocols again, with their long texts.

    `words` are those of all texts; `keywords`, those of titles and the vocabulary, are suggested.
    """

    protocols: tuple[Entry, ...]
    essays: tuple[Entry, ...]
    scenarios: tuple[Entry, ...]
    tours: tuple[Entry, ...]
    words: frozenset[str]
    keywords: frozenset[str]


class Found(NamedTuple):
    """Descriptions of protocols, presets with their protocol, and tours; the best come first."""

    protocols: list[dict[str, Any]]
    scenarios: list[tuple[dict[str, Any], dict[str, Any]]]
    tours: list[TourCard]


def build_index(descriptions: Iterable[dict[str, Any]], cards: Iterable[TourCard] = ()) -> Index:
    """The index of the protocols with these descriptions, and of these tours."""
    protocols, essays, scenarios = [], [], []
    for about in descriptions:
        protocols.append(Entry(about, _protocol_texts(about)))
        essays.append(Entry(about, (*_protocol_texts(about), (MENTION_POINTS, _essay(about)))))
        scenarios += [Entry(about, _preset_texts(about, one), one) for one in about["presets"]]
    by_slug = {entry.protocol["slug"]: entry.protocol for entry in protocols}
    tours = [
        Entry(by_slug[one.protocol], _tour_texts(by_slug[one.protocol], one), tour=one)
        for one in cards
        if one.protocol in by_slug
    ]
    texts = [text for entry in essays + scenarios + tours for text in entry.texts]
    titles = [text for points, text in texts if points >= TITLE_POINTS]
    return Index(
        _stemmed(protocols),
        _stemmed(essays),
        _stemmed(scenarios),
        _stemmed(tours),
        frozenset(words(" ".join(text for _, text in texts))),
        frozenset(words(" ".join([*titles, *PHRASES, *(term.name for term in glossary.TERMS)]))),
    )


def search(index: Index, query: str, family: str = "") -> Found:
    """What matches the query, within one family if given.

    A query without terms finds all protocols, and “a vs b” the protocols of both sides.
    """
    if len(sides := VERSUS.split(query)) > 1:
        each = [search(index, side, family).protocols for side in sides if words(side)]
        return Found(list({one["slug"]: one for some in each for one in some}.values()), [], [])
    terms = read_terms(query, index.words)

    def ranked(entries: Iterable[Entry]) -> list[Entry]:
        within = [entry for entry in entries if family in ("", entry.protocol["family"])]
        return _ranked(within, terms, pattern(query)) if terms else within

    protocols = ranked(index.protocols)
    requiring = any(one.requirement for one in terms)
    filtering = protocols and asks_for_guarantee(query) and requiring
    tours = ranked(index.tours) if terms and not filtering else []
    if not requiring:  # only declarations meet a requirement
        protocols = list({one.protocol["slug"]: one for one in protocols + tours}.values())
    # Essays mention many neighbouring subjects, so they count only where nothing else matches.
    protocols = protocols or ranked(index.essays)
    # Among equally good scenarios, those of the best protocols come first.
    places = {entry.protocol["slug"]: place for place, entry in enumerate(protocols)}
    ordered = sorted(index.scenarios, key=lambda one: places.get(one.protocol["slug"], len(places)))
    scenarios = ranked(ordered) if terms and not filtering else []
    return Found(
        [entry.protocol for entry in protocols],
        [(entry.protocol, entry.preset) for entry in scenarios if entry.preset],
        _introductions_first(index, tours, scenarios),
    )


def _introductions_first(
    index: Index, tours: list[Entry], scenarios: list[Entry]
) -> list[TourCard]:
    """If no introduction matches, those of a good scenario's protocol lead to the subject."""
    found = [entry.tour for entry in tours if entry.tour]
    every = [entry.tour for entry in index.tours if entry.tour and not entry.tour.is_failure]
    slugs = (entry.protocol["slug"] for entry in scenarios[:BEST_SCENARIOS])
    related = ([one for one in every if one.protocol == slug] for slug in slugs)
    introductions = [one for one in found if not one.is_failure] or next(filter(None, related), [])
    return introductions + [one for one in found if one.is_failure]


def nearest_searches(index: Index, query: str) -> list[str]:
    """For a search without results: similar searches that have results in some family."""
    different: dict[str, str] = {}
    for candidate in _similar(index, query):
        different.setdefault(stems(candidate), candidate)
    fruitful = (one for key, one in different.items() if key and any(search(index, one)))
    return list(islice(fruitful, SUGGESTIONS_MAX))


def _similar(index: Index, query: str) -> Iterator[str]:
    """The query with its spelling corrected, then each of its terms alone."""
    titles = [entry.protocol["title"].lower() for entry in index.protocols]
    corrected = " ".join(
        word if word in index.words else next(iter(_spelt_like(word, index.keywords)), "")
        for word in words(query)[:WORDS_MAX]
    )
    yield from _spelt_like(query.lower(), [*titles, *PHRASES])[:1]
    yield " ".join(corrected.split())
    yield from _spelt_like(query.lower(), index.keywords)
    yield from (term.typed for term in read_terms(corrected, index.words))


def _spelt_like(typed: str, known: Iterable[str]) -> list[str]:
    return get_close_matches(typed, known, cutoff=SIMILARITY_MIN)


def _ranked(entries: list[Entry], terms: list[Term], verbatim: re.Pattern[str]) -> list[Entry]:
    def total(entry: Entry) -> int:
        return sum(_term_points(entry, term) for term in terms) + _points(entry, verbatim)

    matching = [entry for entry in entries if all(_term_points(entry, term) for term in terms)]
    return sorted(matching, key=total, reverse=True)


def _term_points(entry: Entry, term: Term) -> int:
    points = _points(entry, term.pattern)
    if term.requirement and not (entry.preset or entry.tour):
        return TITLE_POINTS + points if term.requirement.met(entry.protocol) else 0
    return points


def _points(entry: Entry, wanted: re.Pattern[str]) -> int:
    """Only the best text counts: a search for a protocol lists its presets in their own order."""
    return max((points for points, text in entry.texts if wanted.search(text)), default=0)


def _protocol_texts(about: dict[str, Any]) -> tuple[tuple[int, str], ...]:
    return (
        (NAME_POINTS, f"{about['title']}\n{about['slug']}"),
        (TITLE_POINTS, "\n".join([about["family"], *(p["title"] for p in about["properties"])])),
        (TEXT_POINTS, about["subtitle"]),
        (MENTION_POINTS, "\n".join(one["sentence"] for one in about["properties"])),
        (MENTION_POINTS, "Who is guilty?" if about.get("evidence") else ""),
    )


def _essay(about: dict[str, Any]) -> str:
    texts = [text for part in about["essay"] for text in (part["heading"], *part["paragraphs"])]
    sources = [source.partition("https://")[0] for source in about["sources"]]
    return "\n".join([*texts, *sources, *(one["kind"] for one in about["messages"])])


def _preset_texts(about: dict[str, Any], preset: dict[str, Any]) -> tuple[tuple[int, str], ...]:
    bugs = [one for one in about["mutations"] if one["name"] == preset["parameters"]["mutation"]]
    broken = {name for bug in bugs for name in bug["breaks"]}
    mentions = [one["title"] for one in about["properties"] if one["name"] in broken]
    mentions += [about["family"], *(bug["label"] for bug in bugs)]
    return (
        (NAME_POINTS, about["title"]),
        (TITLE_POINTS, preset["title"]),
        (TEXT_POINTS, preset["text"]),
        (MENTION_POINTS, "\n".join(mentions)),
    )


def _tour_texts(about: dict[str, Any], tour: TourCard) -> tuple[tuple[int, str], ...]:
    """A protocol's name gives all its introductions the same points, so they keep their order."""
    own = ((TITLE_POINTS, tour.title), (TEXT_POINTS, tour.summary))
    if tour.is_failure:
        return (*own, (MENTION_POINTS, "real failure, tour"))
    return ((NAME_POINTS, about["title"]), *own, (MENTION_POINTS, "tour, tutorial, introduction"))


def _stemmed(entries: list[Entry]) -> tuple[Entry, ...]:
    return tuple(
        entry._replace(texts=tuple((points, searchable(text)) for points, text in entry.texts))
        for entry in entries
    )
