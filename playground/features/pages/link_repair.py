"""Finds the nearest valid run for a link that is partly wrong."""

from __future__ import annotations

from typing import Final, NamedTuple

from protocols import Scenario, errors, link_text, parse

ATTEMPTS_MAX: Final = 64
"""Readings of one link, each a few milliseconds at most: a hostile link must not cost seconds."""
PIECE_MAX_CHARS: Final = 120
"""A page quotes so much of each piece that was left out."""


class Problem(NamedTuple):
    """What was wrong with a link, for the person who followed it."""

    code: str
    sentence: str
    hint: str
    dropped: list[str]
    """The pieces of the query that were left out."""


def nearest_scenario(slug: str, query: str) -> tuple[Scenario, Problem | None]:
    """The scenario of this query. If it is refused, the one without the wrong pieces."""
    try:
        return parse(f"{slug}/?{query}"), None
    except errors.Refused as refused:
        salvage = _Salvage(slug)
        scenario = salvage.best(_pieces(query))
        dropped = [piece[:PIECE_MAX_CHARS] for piece in salvage.dropped]
        return scenario, Problem(refused.code, refused.sentence, refused.hint, dropped)


def with_fitting(scenario: Scenario, interventions: list[str]) -> tuple[Scenario, Problem | None]:
    """The scenario with each of these interventions that its parameters allow, instead of its own.

    Each is tried alone, so none is lost when there are too many wrong ones for `ATTEMPTS_MAX`.
    """
    bare = scenario.doing(())
    fitting, refusals = [], {}
    for one in interventions:
        try:
            bare.add(one)
            fitting.append(f"do={one}")
        except errors.Refused as refused:
            refusals[f"do={one}"[:PIECE_MAX_CHARS]] = refused
    changed, problem = nearest_scenario(bare.slug, "&".join([bare.query, *fitting]))
    if not refusals:
        return changed, problem
    first = next(iter(refusals.values()))
    dropped = [*refusals, *(problem.dropped if problem else ())]
    count = f"{len(dropped)} earlier {'change was' if len(dropped) == 1 else 'changes were'}"
    because = f", because {first.reason}" if first.reason else ""
    return changed, Problem(first.code, f"{count} left out{because}.", first.advice, dropped)


def _pieces(query: str) -> list[str]:
    """The query's pieces with interventions last, because they depend on the parameters."""
    return sorted(link_text.query_pieces(query), key=lambda piece: piece.startswith("do="))


class _Salvage:
    """Halves a refused query until the wrong pieces are alone, so that few wrong ones cost few
    attempts.
    """

    def __init__(self, slug: str) -> None:
        self.slug = slug
        self.kept: list[str] = []
        self.dropped: list[str] = []
        self.left = ATTEMPTS_MAX
        self.scenario = parse(f"{slug}/?")

    def best(self, pieces: list[str]) -> Scenario:
        """The scenario with as many pieces as fit; those refused at first are tried once more."""
        self._take(pieces)
        early, self.dropped = self.dropped, []
        self._take(early)
        return self.scenario

    def _take(self, pieces: list[str]) -> None:
        if not pieces or self._fits(pieces):
            return
        if len(pieces) == 1 or self.left <= 0:
            self.dropped += pieces
            return
        middle = len(pieces) // 2
        self._take(pieces[:middle])
        self._take(pieces[middle:])

    def _fits(self, pieces: list[str]) -> bool:
        self.left -= 1
        if self.left < 0:
            return False
        try:
            query = "&".join(self.kept + pieces)
            self.scenario = parse(f"{self.slug}/?{query}")
        except errors.Refused:
            return False
        self.kept += pieces
        return True
