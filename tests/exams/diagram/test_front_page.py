"""The search of the front page finds the pages for a given diagram and a given history."""

import pytest

from playground.features.pages.catalogue.tools import matching_tools


@pytest.mark.parametrize(
    ("query", "found"),
    [
        ("vector clocks", ["/diagram/"]),
        ("Lamport", ["/diagram/"]),
        ("consistent cut", ["/diagram/"]),
        ("sequential consistency", ["/history/"]),
        ("tell my own incident", ["/diagram/"]),
        ("message", []),
        ("Lamport mutual exclusion", []),
    ],
)
def test_a_search_finds_a_tool_by_its_subjects(query, found):
    assert [one.href for one in matching_tools(query)] == found
