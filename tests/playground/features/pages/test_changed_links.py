"""Pages open links that other programs have changed, and addresses typed by hand."""

import html
import re

import pytest
from django.test import Client
from django.utils.encoding import iri_to_uri

from tests.support.changed_links import IN_ADDRESSES


def get(address: str):
    return Client(headers={"host": "localhost"}).get(iri_to_uri(address))


def scenarios(address: str) -> list[str]:
    answer = get(address)
    assert answer.status_code == 200, address
    found = re.findall('data-(?:scenario|pair)="([^"]+)"', answer.content.decode())
    assert found
    return [html.unescape(one) for one in found]


@pytest.mark.parametrize(
    "link",
    [
        "/byzantine-generals/?n=5&do=traitor:3:flip",
        "/bully/?n=4&seed=2#e=5",
        "/compare/raft/paxos/?seed=2&left.do=crash:s1@5",
        "/raft/?do=twin:s2:/s1,s3@0&do=drop:s2_b~s3.RequestVote#sees=s2_b",
        "/compare/pbft/tendermint/?do=twin:1:0,2/@3&right.do=drop:1_b~3.Prevote",
    ],
)
def test_a_changed_link_opens_the_same_runs(link: str) -> None:
    expected = scenarios(link)
    for name, change in IN_ADDRESSES.items():
        assert scenarios(change(link)) == expected, name


def test_a_second_copy_survives_markdown_and_the_repair_of_another_piece() -> None:
    link = "/raft/?do=drop:s2_b~s3.RequestVote&do=twin:s2:s1/s3@0"
    assert scenarios(link.replace("_", r"\_")) == scenarios(link)
    assert get(f"{link}&do=crash:s2_b@4").context["problem"]["dropped"] == ["do=crash:s2_b@4"]


@pytest.mark.parametrize("page", ["/raft/", "/compare/orders/choreography/"])
def test_a_tracking_key_is_ignored_and_a_mistyped_one_is_reported(page: str) -> None:
    assert scenarios(f"{page}?fbclid=x") == scenarios(page)
    answer = get(f"{page}?fbclid=x&amp;sed=2")
    assert (answer.status_code, answer.context["problem"]["dropped"]) == (400, ["sed=2"])


@pytest.mark.parametrize(
    ("typed", "page"),
    [
        ("/Raft/?n=5", "/raft/?n=5"),
        ("/two_phase_commit", "/two-phase-commit/"),
        ("/Two%20Phase%20Commit", "/two-phase-commit/"),
        ("/raft/).", "/raft/"),
        ("/raft/%E2%80%8B", "/raft/"),
        ("/raft/&fbclid=x", "/raft/?fbclid=x"),
        ("/raft/%3Fn=5%23e=3?fbclid=x", "/raft/?n=5&fbclid=x#e=3"),
        ("/Compare/Raft/multi_paxos", "/compare/raft/multi-paxos/"),
        ("/Join", "/join/"),
        ("/learn/paxos/1.", "/learn/paxos/1"),
        ("/learn/paxos/1/", "/learn/paxos/1"),
        ("/Learn/Raft_Election/).", "/learn/raft-election/"),
        ("/learn/own/1%23lesson=1aB", "/learn/own/1#lesson=1aB"),
        ("/learn/own/2%3Fprotocol=raft%23lesson=1aB", "/learn/own/2?protocol=raft#lesson=1aB"),
        ("/raft/edit/.", "/raft/edit/"),
        ("/Raft/Edit%23src=1aB", "/raft/edit/#src=1aB"),
        ("/exercises/Raft_Vote/,?hints=0", "/exercises/raft-vote/?hints=0"),
        ("/embed/Raft/?n=3", "/embed/raft/?n=3"),
        ("/Embed/learn/Paxos/2/", "/embed/learn/paxos/2"),
        ("/J/ABCD2345/", "/j/ABCD2345"),
        ("/room/ABCD2345", "/j/ABCD2345"),
        ("/Room/ABCD2345/", "/j/ABCD2345"),
        ("/room/ABCD2345/host%23k=a_B", "/room/ABCD2345/host#k=a_B"),
    ],
)
def test_another_spelling_leads_to_the_page(typed: str, page: str) -> None:
    answer = get(typed)
    assert (answer.status_code, answer["Location"]) == (301, page)


@pytest.mark.parametrize(
    "typed",
    [
        "/Rafts/",
        "/raft/more/",
        "/compare/Raft/nothing/",
        "/learn/Paxo/1.",
        "/learn/paxos/x",
        "/embed/Join/",
    ],
)
def test_an_unknown_address_is_not_guessed(typed: str) -> None:
    assert get(typed).status_code == 404
