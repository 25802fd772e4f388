"""A teacher's five steps in every free play, and the faults under “Try this”."""

import pytest

import protocols
from protocols.kernel.authoring.try_this import TRIES_MAX, tries_of
from protocols.kernel.common.sentences import fits
from protocols.search.analysis.conditions import unmet
from tests.support.library.optional_parts import has_part, slugs_with
from tests.support.library.player import Player
from tests.support.library.progress import progress_of
from tests.support.protocol_facts import facts_of, where_to_say
from tests.support.variants import sampled

SLUGS = protocols.catalogue()
TRIES = [(slug, at) for slug in SLUGS for at, _ in enumerate(tries_of(protocols.get(slug)))]
TRIES.remove(("gossip", 2))  # offered only during the puzzle; see test_gossip.py
SAVED_MAX_CHARS = 130


def works(player, slug):
    """Makes a request if there is a button, and sees it served."""
    progress, tick = progress_of(slug), player.now + 1
    assert player.request() or not progress.takes_requests, player.latest("button")
    player.wait(progress.settles_in)
    assert progress.has_served(player.run, tick), player
    assert player.word == "", player


def lose_a_message(player, slug):
    """The fault for a protocol that offers none: the last message, if it tolerates the loss."""
    sent = [event.message for event in player.run.events if event.kind == "message-sent"]
    is_possible = sent and "drop" in player.scenario.protocol.faults
    is_tolerated = "drop" not in progress_of(slug).stopped_by
    return player.add(f"drop:{sent[-1]}") if is_possible and is_tolerated else player


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_watch_request_break_repair_and_see_it_work_again(slug):
    ticks = progress_of(slug).settles_in
    player = Player(slug).wait(ticks)
    works(player, slug)
    assert {word for _, word, _ in player.situations()} == {""}

    has_tries = has_part(slug, "try this")
    first = progress_of(slug).first_fault
    (player.try_this(first) if has_tries else lose_a_message(player, slug)).wait(ticks)
    if player.word:
        player.way_out()
    else:
        assert player.repair() or not has_tries, f"The fault leaves nothing to repair.\n{player}"
    player.wait(ticks)
    assert player.word == "", player
    works(player, slug)
    assert not [text for _, word, text in player.situations() if not fits(text, word)]
    assert not [text for _, _, text in player.situations() if text.count(". ") > 1]


@pytest.mark.parametrize("slug", slugs_with("try this"))
def test_each_protocol_offers_one_to_three_faults(slug):
    assert 1 <= len(tries_of(protocols.get(slug))) <= TRIES_MAX


def unmet_outcomes(player, leads_to):
    texts = " ".join(text for *_, text in player.situations())
    words = [one for one in leads_to if one.startswith("situation=")]
    parts = [one for one in leads_to if one.startswith("situation~")]
    return [
        *(one for one in words if one != f"situation={player.word or 'plain'}"),
        *(one for one in parts if one.partition("~")[2] not in texts),
        *unmet(player.run, [one for one in leads_to if one not in (*words, *parts)]),
    ]


@pytest.mark.usefixtures("only_situations")
@pytest.mark.parametrize(("slug", "number"), sampled(TRIES))
@pytest.mark.parametrize("requests", [0, pytest.param(2, marks=pytest.mark.soak)])
def test_a_fault_has_its_declared_outcome_and_its_way_out_helps(slug, number, requests):
    ticks, declared = progress_of(slug).settles_in, tries_of(protocols.get(slug))[number]
    player = Player(slug).wait(ticks)
    for _ in range(requests):
        player.request()
        player.wait(ticks)
    if not requests and not player.latest("tries")[number]["do"]:
        assert player.latest("tries")[number]["why_not"]
        return
    assert unmet_outcomes(player, declared.leads_to), "the outcome also holds without the fault"
    assert not any(one["occurred"] for one in player.latest("tries"))
    player.try_this(number).wait(ticks)
    assert unmet_outcomes(player, declared.leads_to) == [], player
    excepted = facts_of(slug).unheard_requests.get(number)
    unheard = [excepted.value] if excepted and requests else []
    assert [one["text"] for one in player.run.report()["ineffective"]] == unheard, (
        "Each suggested fault must have an effect. If the replay keeps a request that no node can "
        f"take, name it in {where_to_say(slug, 'unheard_requests')}."
    )
    assert player.latest("tries")[number]["occurred"], player
    if not player.word:
        assert declared.saved, "a tolerated fault says what saved the run"
        if requests and declared.when == "start":  # the later requests replace the second line
            lines = map(player.run.beside, range(len(player.run.events)))
            assert declared.saved in (one.get("survived") for one in lines)
        else:
            assert player.survived == declared.saved
        assert len(declared.saved) <= SAVED_MAX_CHARS
    if player.word:
        assert player.way_out().wait(ticks).word == "", player
