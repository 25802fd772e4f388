"""The front page's entries for questions that give a diagram or a history instead of a protocol."""

from __future__ import annotations

from typing import Final, NamedTuple

from playground.features.pages.catalogue.stemming import stem, words


class Tool(NamedTuple):
    """A search finds it if each word is among the `subjects` or the `other_words`, and at least one
    is a subject. So “message” alone, which most protocols match, does not find it.
    """

    title: str
    href: str
    text: str
    subjects: str
    other_words: str
    needs_server: bool = False


TOOLS: Final = (
    Tool(
        "Your own diagram",
        "/diagram/",
        "Draw messages and events. See their Lamport and vector clocks, which events are "
        "concurrent, and whether a cut is consistent. Or tell an incident in steps.",
        subjects="diagram draw lamport vector clock timestamp cut concurrent happened before "
        "incident outage postmortem",
        other_words="your own logical time space sequence event message consistent inconsistent "
        "global state pair count relation causality frontier my tell explain story",
    ),
    Tool(
        "Your own history",
        "/history/",
        "Draw or type reads and writes. See whether they are linearizable, sequentially "
        "consistent and causally consistent.",
        subjects="history linearizable linearizability sequential sequentially consistency",
        other_words="your own causal causally consistent memory model read write check checker",
        needs_server=True,
    ),
)


def matching_tools(query: str) -> list[Tool]:
    """The tools that a search finds."""
    asked = _stems(query)
    return [
        one
        for one in TOOLS
        if asked & _stems(one.subjects) and asked <= _stems(f"{one.subjects} {one.other_words}")
    ]


def _stems(text: str) -> set[str]:
    return set(map(stem, words(text)))
