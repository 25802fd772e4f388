"""The server's pages of tours and own lessons."""

from html import unescape
from importlib.resources import files

import pytest
from django.template.loader import render_to_string
from django.test import Client

from playground.features.pages.tour_list import (
    FAILURES,
    TOURS,
    TourCard,
    tour_cards,
    tour_markdown,
)
from playground.features.pages.tour_thumbnails import tour_thumbnail
from playground.features.pages.tours import tracks_context
from playground.features.pages.tracks import next_tour, offered_tracks
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.spans import plain_text


@pytest.fixture
def web() -> Client:
    return Client(headers={"host": "localhost"})


@pytest.mark.slow
def test_every_file_is_offered(web: Client) -> None:
    names = {file.name[:-3] for file in (files("protocols.teaching.lessons") / "tours").iterdir()}
    assert names == set(TOURS)
    page = web.get("/learn/").text
    assert all(f'href="/learn/{name}/1"' in page for name in names)


@pytest.mark.soak
@pytest.mark.parametrize("name", TOURS)
def test_a_card_says_what_the_lesson_says(name: str) -> None:
    lesson = read_lesson(tour_markdown(name))["lesson"]
    steps, summary = lesson["steps"], plain_text(lesson["introduction"][0])
    first_run = steps[0]["moment"]["scenario"]
    assert tour_cards()[name][:5] == (name, lesson["title"], summary, len(steps), first_run)


def test_a_step_has_the_link_preview_of_its_tour(web: Client) -> None:
    card = tour_cards()["two-generals"]
    page = unescape(web.get("/learn/two-generals/3").text)
    assert f'og:title" content="{card.title} · Tour' in page
    assert f'og:description" content="{card.summary}"' in page
    assert card.image in page


@pytest.mark.slow
def test_the_real_failures_have_their_anchor_and_three_are_shown_at_first(web: Client) -> None:
    section = web.get("/learn/").text.partition('id="failures"')[2]
    assert "reduced model" in section
    assert {name for name in TOURS if f'data-tour="{name}"' in section} == set(FAILURES)
    assert section.count("tour-later") == len(FAILURES) - 3
    assert f"{len(FAILURES) - 3} more tours" in section


@pytest.mark.slow
def test_every_tour_has_a_thumbnail_with_arrows() -> None:
    for card in tour_cards().values():
        assert 'fill="var(' in tour_thumbnail(card), card.name


def test_the_next_tour_follows_the_track() -> None:
    tracks = offered_tracks()
    following = {name: next_tour(card, tracks) for name, card in tour_cards().items()}
    assert following["raft-election"] == ("raft-log", "tour", "Raft 2: Replicating a log")
    assert following["clocks-and-snapshots"] == ("payments", "track", "Services and payments")
    assert following[TOURS[-1]] is None


def test_a_teachers_tours_come_first_and_missing_tours_leave_no_gap() -> None:
    first, second = (TourCard(name, name, "", 3, "raft/?n=3") for name in ("week-1", "week-2"))
    payments, pbft = tour_cards()["payments"], tour_cards()["pbft"]
    tracks = offered_tracks([payments, first, second, pbft])
    assert [(track.number, track.key, track.minutes) for track in tracks] == [
        (0, "course", 6),
        (1, "traitors", pbft.steps),
        (2, "services", payments.steps),
    ]
    assert next_tour(first, tracks) == ("week-2", "tour", "week-2")
    assert next_tour(second, tracks) is None
    assert next_tour(pbft, tracks) == ("payments", "track", "Services and payments")


def test_a_teachers_tour_has_a_card_with_a_thumbnail() -> None:
    card = TourCard("week-1", "Week <1>: Votes", "", 3, "raft/?n=3")
    page = render_to_string("tours.html", tracks_context(offered_tracks([card])))
    assert "<strong>Week &lt;1&gt;</strong>" in page
    assert page.count('class="thumbnail"') == 1
    assert "track-practice" not in page


def test_a_track_has_the_challenges_and_coding_exercises_of_its_tours() -> None:
    (track,) = offered_tracks([tour_cards()["atomic-commit"]])
    slugs = {link.partition("/")[0] for link in track.challenges}
    assert slugs == {"two-phase-commit", "three-phase-commit"}
    assert track.exercises == ["count-the-votes"]


@pytest.mark.slow
def test_a_tours_end_offers_the_next_track_or_the_list(web: Client) -> None:
    link = f'href="/learn/{TOURS[-len(FAILURES)]}/1"><span>Next track</span> Real failures'
    assert link in web.get(f"/learn/{TOURS[-len(FAILURES) - 1]}/1").text
    last = web.get(f"/learn/{TOURS[-1]}/1").text
    assert "tour-following" not in last
    assert 'href="/learn/#failures">All tours' in last


def test_a_real_failure_has_the_addresses_of_a_tour(web: Client) -> None:
    name = "failure-zookeeper-epoch"
    assert web.get(f"/embed/learn/{name}/2").status_code == 200
    assert web.get(f"/learn/{name}.md").text == tour_markdown(name)
    assert web.get("/Learn/Failure_ZooKeeper_Epoch/2")["Location"] == f"/learn/{name}/2"


def test_a_missing_step_leads_to_the_nearest_one(web: Client) -> None:
    last = tour_cards()["two-generals"].steps
    for asked, step in [("", 1), ("0", 1), ("99", last)]:
        assert web.get(f"/learn/two-generals/{asked}")["Location"] == f"/learn/two-generals/{step}"


@pytest.mark.parametrize("path", ["/learn/unknown/1", "/learn/unknown.md"])
def test_an_unknown_tour_is_not_found(web: Client, path: str) -> None:
    assert web.get(path).status_code == 404


def test_an_own_lesson_gets_a_stage_only_for_a_known_protocol(web: Client) -> None:
    assert 'data-scenario="raft/' in web.get("/learn/own/2?protocol=raft").text
    assert "Opening the tour" in web.get("/learn/own/2?protocol=unknown").text
