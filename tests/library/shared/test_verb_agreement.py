"""Names and numbers with the verb that fits, as sentences on the screen use them."""

import pytest

from protocols.library._shared.texts.verb_agreement import (
    quantity_or_no,
    quantity_with_verb,
    with_verb,
)


@pytest.mark.parametrize(
    ("names", "said"),
    [(["S1"], "S1 has"), (["S1", "S2"], "S1 and S2 have"), (["a", "b", "c"], "a, b and c have")],
)
def test_names_have_their_verb(names: list[str], said: str):
    assert with_verb(iter(names)) == said
    assert with_verb(names, "does", "do") == said.replace("has", "does").replace("have", "do")


def test_a_number_has_its_noun_and_verb():
    said = [quantity_with_verb(number, "node") for number in (0, 1, 2)]
    assert said == ["0 nodes have", "1 node has", "2 nodes have"]
    assert quantity_with_verb(1, "node", "is", "are") == "1 node is"


def test_nothing_is_said_without_a_number():
    assert [quantity_or_no(number, "vote") for number in range(3)] == [
        "no vote",
        "1 vote",
        "2 votes",
    ]
