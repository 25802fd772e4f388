"""Chooses the protocols, tours and scenarios for a search, the best first.

A few keywords find the entries that have them all. A question, or keywords that no entry has
together, find the scenarios with the highest sum of weights.
static/js/published/search.js does the same for a published folder, and a test compares the two.

The ranking is BM25F, with a whole-number weight for each term in each entry. A published folder
gets the weights as `search.json`; only the server corrects misspellings. SQLite's FTS5 has BM25
too, but a browser could not use its index.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from functools import cache
from itertools import islice
from typing import Any, Final, NamedTuple

from spellchecker import SpellChecker

from playground.features.pages.catalogue.search_index import Entry, Index, Kind, Weights
from playground.features.pages.catalogue.search_terms import (
    PHRASES,
    QUESTION,
    REQUIRED,
    WORDS_MAX,
    Term,
    asks_for_guarantee,
    read_terms,
)
from playground.features.pages.catalogue.stemming import stems, words
from playground.features.pages.tour_list import TourCard

VERSUS: Final = re.compile(r" (?:vs\.?|versus)(?: |$)", re.IGNORECASE)
QUESTION_TERMS: Final = 3
"""So many terms count as a question; with a question word, one fewer suffices."""
ANSWERS_MAX: Final = 6
"""scenarios for a question"""
BEST_SCENARIOS: Final = 3
ESSAY_PERCENT: Final = 25
"""of the essay's score, added to each entry of the protocol: it tells what a question is about"""
FIT_PERCENT: Final = 45
"""of a question's terms, weighed by their rarity, that a scenario has if it fits well"""
SUGGESTIONS_MAX: Final = 5
SIMILARITY_MIN: Final = 0.75
"""share of equal letters; enough for two swapped letters in a word of four"""


class Found(NamedTuple):
    """Descriptions of protocols, presets with their protocol, and tours; the best come first.

    With `is_answer`, the scenarios are the nearest ones, and come first on the page.
    `free_play` is the protocol to try if none of them fits well.
    """

    protocols: list[dict[str, Any]]
    scenarios: list[tuple[dict[str, Any], dict[str, Any]]]
    tours: list[TourCard]
    is_answer: bool = False
    free_play: dict[str, Any] | None = None

    @property
    def is_empty(self) -> bool:
        """Whether nothing was found."""
        return not (self.protocols or self.scenarios or self.tours)


def search(index: Index, query: str, family: str = "") -> Found:
    """Finds what matches the query, within one family if given.

    A query without terms finds all protocols, and “a vs b” the protocols of both sides.
    """
    if len(sides := VERSUS.split(query)) > 1:
        each = [search(index, side, family).protocols for side in sides if words(side)]
        return Found(_distinct(about for some in each for about in some), [], [])
    terms = read_terms(query, index.spellings, index.keys)
    matches = _Matches(index, terms, family)
    if not terms:
        return Found(
            [entry.protocol for entry in matches.within if entry.kind == "protocol"], [], []
        )
    required = sum(term[0] in REQUIRED for term in terms)
    # One other term may narrow a filter, as in “consensus that tolerates traitors”.
    is_filter = asks_for_guarantee(query) and required >= max(1, len(terms) - 1)
    protocols = matches.ranked("protocol")
    if is_filter and protocols:
        return Found([entry.protocol for entry in protocols], [], [])
    tours, scenarios = matches.ranked("tour"), matches.ranked("scenario")
    # Only declarations meet a requirement. Essays mention many neighbouring subjects.
    protocols = (protocols if required else protocols + tours) or matches.ranked("essay")
    protocols += [] if required else _with_scenarios(matches, scenarios)
    is_question = len(terms) + bool(QUESTION.search(query)) >= QUESTION_TERMS
    if not is_filter and (is_question or not (protocols or tours or scenarios)):
        return _answer(matches)
    return Found(
        _distinct(entry.protocol for entry in protocols),
        _presets(scenarios),
        _introductions_first(matches, tours, scenarios),
    )


class _Matches:
    """The score of each entry of the family for these terms."""

    def __init__(self, index: Index, terms: list[Term], family: str) -> None:
        self._entries = index.entries
        self.terms = [_best_of([index.weights(key) for key in term]) for term in terms]
        self.within = [e for e in index.entries if family in ("", e.protocol["family"])]
        sums = Counter[int]()
        for term in self.terms:
            sums.update(term.by_entry)
        of_essays = {
            self._entries[number].protocol["slug"]: score
            for number, score in sums.items()
            if self._entries[number].kind == "essay"
        }
        self._scores = {}
        for number in sorted(sums):
            about = self._entries[number].protocol
            if family in ("", about["family"]):
                context = ESSAY_PERCENT * of_essays.get(about["slug"], 0)
                self._scores[number] = 100 * sums[number] + context

    def numbers(self, kind: Kind) -> list[int]:
        """Lists the entries of this kind that have any term, the best first."""
        found = [number for number in self._scores if self._entries[number].kind == kind]
        return sorted(found, key=self._scores.__getitem__, reverse=True)

    def ranked(self, kind: Kind, percent: int = 100) -> list[Entry]:
        """Lists those that have this share of the terms."""
        fitting = [number for number in self.numbers(kind) if self.has(number, self.terms, percent)]
        return [self._entries[number] for number in fitting]

    def has(self, number: int, terms: list[Weights], percent: int) -> bool:
        """Tells whether the entry has this share of the terms, weighed by their rarity."""
        matched = sum(term.rarity for term in terms if number in term.by_entry)
        return 100 * matched >= percent * sum(term.rarity for term in terms)


def _best_of(completions: list[Weights]) -> Weights:
    by_entry = Counter[int]()
    for completion in completions:
        by_entry |= Counter(completion.by_entry)
    return completions[0]._replace(by_entry=by_entry)


def _answer(matches: _Matches) -> Found:
    """Gives the nearest scenarios, with their protocols and the tours that fit."""
    numbers = matches.numbers("scenario")[:ANSWERS_MAX]
    scenarios = matches.ranked("scenario", 0)[:ANSWERS_MAX]
    best = scenarios[:BEST_SCENARIOS] or matches.ranked("essay", 0)[:1]
    # A protocol's name alone makes no scenario fit.
    asked = [term for term in matches.terms if not term.is_name]
    fits = any(matches.has(number, asked, FIT_PERCENT) for number in numbers[:BEST_SCENARIOS])
    protocols = _distinct(entry.protocol for entry in matches.ranked("protocol") + best)
    fitting = [tour for tour in matches.ranked("tour", FIT_PERCENT) if tour.protocol in protocols]
    tours = matches.ranked("tour") or fitting
    return Found(
        protocols,
        _presets(scenarios),
        _introductions_first(matches, tours, scenarios),
        is_answer=True,
        free_play=best[0].protocol if best and not fits else None,
    )


def _with_scenarios(matches: _Matches, scenarios: list[Entry]) -> list[Entry]:
    """Lists the protocols whose card has some of the terms, if one of their scenarios has all."""
    slugs = {entry.protocol["slug"] for entry in scenarios}
    return [entry for entry in matches.ranked("protocol", 0) if entry.protocol["slug"] in slugs]


def _distinct(descriptions: Iterable[dict[str, Any]]) -> list[dict[str, Any]]:
    return list({about["slug"]: about for about in descriptions}.values())


def _presets(scenarios: list[Entry]) -> list[tuple[dict[str, Any], dict[str, Any]]]:
    return [(entry.protocol, entry.preset) for entry in scenarios if entry.preset]


def _introductions_first(
    matches: _Matches, tours: list[Entry], scenarios: list[Entry]
) -> list[TourCard]:
    """If no introduction matches, those of a good scenario's protocol lead to the subject."""
    found = [entry.tour for entry in tours if entry.tour]
    every = [entry.tour for entry in matches.within if entry.tour and not entry.tour.is_failure]
    introductions = [tour for tour in found if not tour.is_failure]
    for scenario in scenarios[:BEST_SCENARIOS]:
        slug = scenario.protocol["slug"]
        introductions = introductions or [tour for tour in every if tour.protocol == slug]
    return introductions + [tour for tour in found if tour.is_failure]


def nearest_searches(index: Index, query: str) -> list[str]:
    """Lists corrections of the query's misspelt words that an entry of any family matches well."""
    different: dict[str, str] = {}
    for candidate in _similar(index, query):
        different.setdefault(stems(candidate), candidate)
    fruitful = (spelt for key, spelt in different.items() if key and _is_fruitful(index, spelt))
    return list(islice(fruitful, SUGGESTIONS_MAX))


def _is_fruitful(index: Index, query: str) -> bool:
    found = search(index, query)
    return not (found.is_empty or found.free_play)


def _similar(index: Index, query: str) -> Iterator[str]:
    titles = [
        entry.protocol["title"].lower() for entry in index.entries if entry.kind == "protocol"
    ]
    typed = words(query)[:WORDS_MAX]
    correct = {word for word in typed if word in index.spellings or _is_english(word)}
    corrected = []
    for word in typed:
        alike = [] if word in correct else _spelt_like(word, index.suggestions)
        corrected.append(alike[0] if alike else word)
    candidates = [
        *_spelt_like(query.lower(), [*titles, *PHRASES])[:1],
        " ".join(corrected),
        *_spelt_like(query.lower(), index.suggestions),
    ]
    yield from (one for one in candidates if correct.issubset(words(one)))


def _is_english(word: str) -> bool:
    american = word.replace("our", "or").replace("is", "iz")
    return f" {word} " in _dictionary() or f" {american} " in _dictionary()


@cache
def _dictionary() -> str:
    """Gives the American words between spaces. As a set, they would keep 40 MB."""
    return f" {' '.join(SpellChecker())} "


def _spelt_like(typed: str, known: Iterable[str]) -> list[str]:
    return get_close_matches(typed, known, cutoff=SIMILARITY_MIN)
