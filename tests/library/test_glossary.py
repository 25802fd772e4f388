"""The glossary: every term is explained once, in one sentence, where it is used."""

import re
from itertools import combinations

import pytest

from protocols import catalogue
from protocols.story import glossary
from protocols.story.glossary import TERMS, Term, mentions, terms_of

WORDS_MAX = 25


@pytest.mark.slow
@pytest.mark.parametrize("term", TERMS, ids=lambda term: term.anchor)
def test_a_definition_is_one_short_sentence(term: Term):
    assert re.fullmatch(r"[A-Z][^.!?]*\.", term.sentence)
    assert len(term.sentence.split()) <= WORDS_MAX
    assert set(term.protocols) <= set(catalogue())


def test_every_anchor_leads_to_one_term():
    anchors = [term.anchor for term in TERMS]
    assert len(set(anchors)) == len(anchors)
    assert all(re.fullmatch(r"[a-z0-9]+(-[a-z0-9]+)*", anchor) for anchor in anchors)


def test_no_word_has_two_meanings_in_one_protocol():
    twice = [
        (one.anchor, other.anchor, word)
        for one, other in combinations(TERMS, 2)
        for word in set(one.written) & set(other.written)
        if one.protocols == other.protocols or set(one.protocols) & set(other.protocols)
    ]
    assert twice == []


def test_a_term_is_found_as_a_whole_word_in_any_of_its_forms():
    known = terms_of("raft")

    def found(text: str) -> list[str]:
        return [term.anchor for term in mentions(text, known)]

    assert found("Quorums overlap, so a quorum remembers.") == ["quorum"]
    assert found("A split vote ends the term.") == ["split-vote", "term"]
    assert found("In the long-term, terminals and midterm are none.") == []
    assert found("") == []
    assert mentions("a quorum", []) == []


def test_a_protocols_own_meaning_counts():
    def meant(slug: str) -> str:
        return mentions("a quorum", terms_of(slug))[0].anchor

    assert meant("raft") == "quorum"
    assert meant("quorum-store") == "quorum-quorum-store"
    assert [t.anchor for t in mentions("a view", terms_of("pbft"))] == ["view-pbft"]
    assert mentions("a view", terms_of("raft")) == []


def test_it_can_be_had_by_the_public_face():
    assert glossary.TERMS is TERMS
