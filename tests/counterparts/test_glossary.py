"""The page and Python find the same terms of the glossary in a text."""

import pytest

from protocols import describe
from protocols.story.glossary import mentions, terms_of
from tests.support.in_node import answers_of_script

FIND = """(text) => page.piecesOf(text, page.lexiconOf([shared]), new Set())
    .flatMap(({ term }) => term?.name ?? [])"""


@pytest.mark.parametrize("slug", ["raft", "pbft", "event-driven"])
def test_both_find_the_same_terms_in_an_essay(slug):
    texts = [text for section in describe(slug)["essay"] for text in section["paragraphs"]]
    texts.append("Synchronous, a view change, a no-quorum and QUORUM.")
    expected = [[term.name for term in mentions(text, terms_of(slug))] for text in texts]
    assert any(expected)
    assert answers_of_script("glossary/find-terms.js", FIND, texts, slug) == expected
