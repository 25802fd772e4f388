"""Guesses from an author's labels leave every word intact."""

import pytest

from protocols.story.facts.guesses import in_plural, kind_of_label, messages_in_plural

PLURALS = {
    "caches block 3": "cache block 3",
    "was elected": "were elected",
    "unties a and flushes its log": "untie a and flush their log",
    "vetoes b and retries": "veto b and retry",
    "no longer has a": "no longer have a",
    "is prepared": "are prepared",
    "replicas agree": "",
    "votes are split": "",
    "acks missing": "",
    "status unknown": "",
    "always waits": "",
    "focuses on a": "",
}


@pytest.mark.parametrize(("label", "plural"), PLURALS.items())
def test_a_plural_is_right_or_empty(label: str, plural: str) -> None:
    assert in_plural(label) == plural


def test_an_irregular_message_gets_no_plural() -> None:
    assert [messages_in_plural(one) for one in ("Ping", "Fetch")] == ["pings", ""]


def test_a_list_of_values_counts_as_one() -> None:
    assert kind_of_label("commits 1a, 1b and c") == kind_of_label("commits 2d")
