"""The links to drawn diagrams and to histories that a release wrote keep their answers.

27d0431c computed them, unless an entry names another release. Sentences may be rewritten.
tests/js/released.test.js gets each history's text out of its link.
"""

from __future__ import annotations

import re
from typing import Any

import pytest

import protocols
from protocols import pictures
from protocols.exams.history.answer import answer
from tests.released.corrections import NEVER_LINEARIZABLE
from tests.released.keeping import load

DIAGRAMS = load("diagrams.json")
HISTORIES = load("histories.json")
EVENT_KEYS = ("letter", "process", "row", "kind", "lamport", "vector", "order")
MESSAGE_KEYS = ("send", "receiver", "receipt", "crossing")
OPERATION_KEYS = ("client", "kind", "key", "value", "expected", "failed", "pending", "start", "end")


def rows(found: list[dict[str, Any]], keys: tuple[str, ...]) -> list[list[Any]]:
    return [[one[key] for key in keys] for one in found]


def diagram_answers(link: str) -> dict[str, Any]:
    """Clocks, messages and the cut, and the verdict and the counts that the answers begin with."""
    figure = pictures.run_json(protocols.Run(protocols.parse(link)).finish())["figure"]
    results = (re.match(r"Yes|No\b|[\d,]+", one["answer"]) for one in figure["answers"])
    return {
        "events": rows(figure["events"], EVENT_KEYS),
        "messages": rows(figure["messages"], MESSAGE_KEYS),
        "cut": figure["cut"],
        "repaired": figure["repair"] and figure["repair"]["cut"],
        "results": [one[0] for one in results if one],
    }


def history_verdicts(text: str) -> dict[str, Any]:
    """How the text is read, and the outcome for each model."""
    found = answer(text)
    assert "mistake" not in found, found
    return {
        "operations": rows(found["history"]["operations"], OPERATION_KEYS),
        "initial": found["initial"],
        "verdicts": {one["model"]: one["outcome"] for one in found["verdicts"]},
    }


@pytest.mark.parametrize("name", DIAGRAMS)
def test_a_diagram_keeps_its_answers(name: str):
    assert diagram_answers(DIAGRAMS[name]["link"]) == DIAGRAMS[name]["answers"]


@pytest.mark.parametrize("name", HISTORIES)
def test_a_history_keeps_its_operations_and_verdicts(name: str):
    released = HISTORIES[name]["answers"]
    corrected = {"linearizable": "no"} if name in NEVER_LINEARIZABLE else {}
    expected = released | {"verdicts": released["verdicts"] | corrected}
    assert history_verdicts(HISTORIES[name]["text"]) == expected
