"""What the search can find, and the weight of each term in it, without simulating anything."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from functools import lru_cache
from typing import Any, Final, Literal, NamedTuple

from playground.features.pages.catalogue.package_words import package_words
from playground.features.pages.catalogue.ranking import Corpus, rarity
from playground.features.pages.catalogue.search_terms import (
    MEANINGS,
    PHRASES,
    REQUIRED,
    key_of,
    subject_of,
)
from playground.features.pages.catalogue.stemming import words
from playground.features.pages.tour_list import TourCard
from protocols.story import glossary

Kind = Literal["protocol", "essay", "tour", "scenario"]

SCALE: Final = 100
"""Weights are whole numbers, so that a published folder adds them up to the same order."""
TITLE_WEIGHT: Final = 6.0
"""added to a protocol's entries if a term is its title; more than any other word weighs"""
NAME_WEIGHT: Final = 5.6
SUBJECT_WEIGHT: Final = 3.0
"""the same for the names and the subjects in its package"""
BUG_SHARE: Final = 0.85
"""of the weight, in a scenario with a deliberate bug: most people ask about the real protocol"""
SYNONYM_SHARE: Final = 0.8
GUARANTEE_WEIGHT: Final = 1.0
TERMS_CACHED: Final = 2_048
INTERVENTION_WORDS: Final = {
    "crash": "crash",
    "powerloss": "crash, power loss",
    "recover": "restart",
    "cut": "partition",
    "hold": "partition",
    "heal": "heal",
    "drop": "dropped, lost",
    "delay": "delayed",
    "copy": "duplicate",
    "pause": "paused",
    "traitor": "traitor",
}
"""A scenario is also found by the faults that it has, whatever its text calls them."""


class Entry(NamedTuple):
    """A protocol by its card or by its essay, one of its tours, or one of its presets."""

    kind: Kind
    protocol: dict[str, Any]
    fields: dict[str, str]
    preset: dict[str, Any] | None = None
    tour: TourCard | None = None

    @property
    def has_bug(self) -> bool:
        """Whether it is a scenario with a deliberate bug."""
        return bool(self.preset and self.preset["parameters"].get("mutation", "none") != "none")


class Weights(NamedTuple):
    """How rare a term is among the scenarios, and its weight in each entry that has it, by number.

    `is_name`: it is the title of a protocol, or one of the names in its package.
    """

    rarity: int
    by_entry: dict[int, int]
    is_name: bool


class Index:
    """The entries for these descriptions of protocols, and for these tours.

    `spellings` maps each known word and phrase to its key. `suggestions` are the words of titles.
    """

    def __init__(
        self, descriptions: Iterable[dict[str, Any]], tours: Iterable[TourCard] = ()
    ) -> None:
        by_slug = {about["slug"]: about for about in descriptions}
        self.entries = _entries(by_slug, tours)
        self._numbers: defaultdict[Kind, list[int]] = defaultdict(list)
        for number, entry in enumerate(self.entries):
            self._numbers[entry.kind].append(number)
        self._corpora = {
            kind: Corpus([self.entries[number].fields for number in numbers])
            for kind, numbers in self._numbers.items()
        }
        self._names: defaultdict[str, dict[str, float]] = defaultdict(dict)
        self._subjects: defaultdict[str, dict[str, float]] = defaultdict(dict)
        phrases = [*PHRASES]
        for slug, about in by_slug.items():
            names, subjects, _ = package_words(slug)
            for subject in subjects:
                self._subjects[key_of(subject)][slug] = SUBJECT_WEIGHT
            for name in names:
                self._names[key_of(name)][slug] = NAME_WEIGHT
            self._names[key_of(about["title"])][slug] = TITLE_WEIGHT
            phrases += [about["title"], *names, *subjects]
        texts = " ".join(text for entry in self.entries for text in entry.fields.values())
        spelt = {" ".join(subject_of(phrase)) for phrase in phrases} | {*words(texts)}
        self.spellings = {text: key for text in sorted(spelt) if (key := key_of(text))}
        self.keys = frozenset(self.spellings.values())
        self._typical = {key: text for text, key in self.spellings.items()}
        titles = [
            entry.fields.get(field, "") for entry in self.entries for field in ("name", "title")
        ]
        titles += [*phrases, *(term.name for term in glossary.TERMS)]
        self.suggestions = frozenset(words(" ".join(titles)))
        self.weights = lru_cache(TERMS_CACHED)(self._weights)

    def _weights(self, key: str) -> Weights:
        """Weighs the term with this key, together with its synonyms."""
        found = {kind: self._frequencies(corpus, key) for kind, corpus in self._corpora.items()}
        named, requirement = self._names.get(key, {}), REQUIRED.get(key)
        weights: defaultdict[int, float] = defaultdict(float)
        for kind, frequencies in found.items():
            numbers = self._numbers[kind]
            for place, frequency in frequencies.items():
                entry = self.entries[numbers[place]]
                # A name favours all scenarios of its protocol alike, so they keep their order.
                if not (entry.preset and entry.protocol["slug"] in named):
                    weight = frequency * rarity(len(frequencies), len(numbers))
                    weights[numbers[place]] = weight * (BUG_SHARE if entry.has_bug else 1)
        favoured = self._subjects.get(key, {}) | named
        for number, entry in enumerate(self.entries) if favoured or requirement else ():
            if entry.protocol["slug"] in favoured and not (entry.tour and entry.tour.is_failure):
                weights[number] += favoured[entry.protocol["slug"]]
            if requirement and entry.kind in ("protocol", "essay"):  # only declarations count
                weights[number] += GUARANTEE_WEIGHT
                if not requirement.met(entry.protocol):
                    del weights[number]
        among_scenarios = rarity(len(found.get("scenario", ())), len(self._numbers["scenario"]))
        return Weights(
            round(SCALE * among_scenarios),
            {number: max(1, round(SCALE * weight)) for number, weight in sorted(weights.items())},
            is_name=bool(named),
        )

    def _frequencies(self, corpus: Corpus, key: str) -> dict[int, float]:
        typed = self._typical.get(key, "")
        found = corpus.frequencies([typed])
        if meanings := MEANINGS.get(key):
            for place, frequency in corpus.frequencies([typed, *meanings]).items():
                found[place] = max(found.get(place, 0), SYNONYM_SHARE * frequency)
        return found


def _entries(by_slug: dict[str, dict[str, Any]], tours: Iterable[TourCard]) -> tuple[Entry, ...]:
    entries = []
    for about in by_slug.values():
        fields = _protocol_fields(about)
        entries.append(Entry("protocol", about, fields))
        with_essay = fields | {"text": f"{fields['text']}\n{_essay(about)}"}
        entries.append(Entry("essay", about, with_essay))
        asked = package_words(about["slug"]).scenarios
        for preset in about["presets"]:
            fields = _preset_fields(about, preset) | {"asked": asked.get(preset["name"], "")}
            entries.append(Entry("scenario", about, fields, preset))
    for tour in tours:
        if tour.protocol in by_slug:
            about = by_slug[tour.protocol]
            entries.append(Entry("tour", about, _tour_fields(about, tour), tour=tour))
    return tuple(entries)


def _protocol_fields(about: dict[str, Any]) -> dict[str, str]:
    mentions = [checked["sentence"] for checked in about["properties"]]
    mentions += ["Who is guilty?"] if about.get("evidence") else []
    titles = [checked["title"] for checked in about["properties"]]
    return {
        "name": f"{about['title']}\n{about['slug']}",
        "title": "\n".join([about["family"], *titles]),
        "text": about["subtitle"],
        "mentions": "\n".join(mentions),
    }


def _essay(about: dict[str, Any]) -> str:
    texts = [text for part in about["essay"] for text in (part["heading"], *part["paragraphs"])]
    sources = [source.partition("https://")[0] for source in about["sources"]]
    return "\n".join([*texts, *sources, *(message["kind"] for message in about["messages"])])


def _preset_fields(about: dict[str, Any], preset: dict[str, Any]) -> dict[str, str]:
    bugs = [bug for bug in about["mutations"] if bug["name"] == preset["parameters"]["mutation"]]
    broken = {name for bug in bugs for name in bug["breaks"]}
    mentions = [checked["title"] for checked in about["properties"] if checked["name"] in broken]
    mentions += [about["family"], *(bug["label"] for bug in bugs)]
    kinds = {intervention.partition(":")[0].partition("@")[0] for intervention in preset["do"]}
    mentions += [said for kind, said in INTERVENTION_WORDS.items() if kind in kinds]
    return {
        "name": about["title"],
        "title": preset["title"],
        "text": preset["text"],
        "mentions": "\n".join(mentions),
    }


def _tour_fields(about: dict[str, Any], tour: TourCard) -> dict[str, str]:
    fields = {"title": tour.title, "text": tour.summary}
    if tour.is_failure:
        return fields | {"mentions": "real failure, tour"}
    return fields | {"name": about["title"], "mentions": "tour, tutorial, introduction"}
