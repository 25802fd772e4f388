"""What the cards claim about faults and timing."""

import pytest

import protocols
from playground.features.pages.card_facts import CAVEATS
from playground.features.pages.protocol_list import cards, description
from protocols.kernel import Fault, Timing


def test_the_facts_on_all_cards(golden):
    facts = "{title}\n  Tolerates: {tolerates}\n  Timing: {timing}\n  {caveat}"
    golden("cards.txt", "".join(facts.format(**one).rstrip() + "\n" for one in cards().values()))


def test_the_page_shows_that_nakamoto_needs_bounded_delays(client):
    page = client.get("/", {"q": "nakamoto"}, headers={"HX-Request": "true"}).content.decode()
    assert "Timing: synchronous<br>A payment is only probably final" in page
    assert "whatever the network does" not in page


def test_each_caveat_belongs_to_a_protocol():
    assert set(CAVEATS) <= set(cards())


@pytest.mark.parametrize("slug", protocols.catalogue())
def test_a_protocol_that_tolerates_only_bounded_delays_is_called_synchronous(slug):
    protocol = protocols.get(slug)()
    budget = protocol.tolerates()
    is_bounded = budget.delay is not None and Fault.DELAY not in budget.free
    assert protocol.timing == Timing.SYNCHRONOUS or not (is_bounded or protocol.rounds())


@pytest.mark.parametrize("slug", protocols.catalogue())
def test_a_card_says_if_the_free_play_that_it_opens_tolerates_less(slug):
    default = protocols.get(slug)().tolerates()
    opened = protocols.parse(description(slug)["free_play"]).protocol.tolerates()
    is_weaker = opened.nothing or not opened.free >= default.free
    assert "free play" in cards()[slug]["caveat"].lower() or not is_weaker
