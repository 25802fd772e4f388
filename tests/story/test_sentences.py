"""Interventions as the list of changes shows them."""

import pytest

from protocols import header, parse
from protocols.kernel import Message
from protocols.kernel.authoring.message import label


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("bully/?n=3&do=cut:1~2,3@4", "Partition at tick 4: Node 1 → Node 2, Node 3"),
        ("bully/?n=3&do=cut:1/2,3@4", "Partition at tick 4: Node 1 | Node 2, Node 3"),
        ("bully/?n=3&do=hold:1~2,3@4", "Messages delayed from tick 4: Node 1 → Node 2, Node 3"),
        ("gossip/?n=4&do=request:1:call:to=2@3", "Person 1 at tick 3: Call (to 2)"),
        ("paxos/?do=request:p1:propose:value=x@0", "P1 at tick 0: Propose a value (x)"),
        (
            "byzantine-generals/?n=4&m=1&do=say:2~1.Order:value=retreat",
            "Order from Lieutenant 2 to Lieutenant 1 says value = retreat",
        ),
        (
            "byzantine-generals/?n=4&m=1&do=traitor:2:always_retreat",
            "Lieutenant 2 is a traitor, with the strategy “Says retreat in every message”",
        ),
    ],
)
def test_an_intervention_reads_as_a_sentence(text: str, sentence: str):
    assert [one["sentence"] for one in header(parse(text))["do"]] == [sentence]


class Votes(Message, label="Votes {ballot}: {given}"):
    """Fields as they stand on an arrow."""

    ballot: int
    given: dict[str, int]


def test_an_arrow_is_labelled_as_in_the_browser():
    """Twin of tests/js/text/format.test.js."""
    assert label(Votes(1, {"b": 2, "a": 5})) == "Votes 1: a 5, b 2"
    assert label(Votes(1, {})) == "Votes 1"


class Next(Message, label="Next {queue}, {clock}"):
    """A list is a path, unless it is of numbers."""

    queue: list[str]
    clock: list[int]


def test_a_list_on_an_arrow_reads_as_in_the_browser():
    assert label(Next(["2", "3"], [1, 0])) == "Next 2.3, [1, 0]"
