"""What a frame gets: an embedded tour, or a link in place of any other page."""

import re
from urllib.request import Request, urlopen

import pytest
from django.test import Client

from tests.support.local_servers import nginx
from tests.support.serving import Site

NEW_TAB = b"Open in a new tab"


def get(address: str, destination: str = "iframe", **headers: str):
    sent = {"host": "localhost", "Sec-Fetch-Dest": destination, **headers}
    return Client(headers=sent).get(address)


def may_be_framed(answer) -> bool:
    policy = answer["Content-Security-Policy"]
    return "X-Frame-Options" not in answer and "frame-ancestors" not in policy


@pytest.mark.slow
@pytest.mark.parametrize(
    "address",
    ["/", "/raft/?n=3", "/raft/?n=99", "/learn/paxos/1", "/learn/own/", "/exercises/raft-vote/"],
)
def test_a_frame_gets_a_link_and_a_tab_the_page(address: str):
    tab, frame = get(address, "document"), get(address)
    assert NEW_TAB in frame.content
    assert NEW_TAB not in tab.content
    assert (may_be_framed(frame), may_be_framed(tab)) == (True, False)
    assert all("Sec-Fetch-Dest" in one["Vary"] for one in (tab, frame))


def test_neither_answer_revalidates_the_other():
    tags = {one: get("/raft/", one)["ETag"] for one in ("document", "iframe")}
    for destination in tags:
        for owner, tag in tags.items():
            answer = get("/raft/", destination, if_none_match=tag)
            assert answer.status_code == (304 if owner == destination else 200)
            assert may_be_framed(answer) == (destination == "iframe")
            assert "Sec-Fetch-Dest" in answer["Vary"]


@pytest.mark.slow
@pytest.mark.parametrize("address", ["/embed/raft/", "/sandbox/frame.html", "/protocols.json"])
def test_embeds_the_sandbox_and_files_are_not_replaced(address: str):
    answer = get(address)
    assert NEW_TAB not in answer.content
    assert "Sec-Fetch-Dest" not in answer.get("Vary", "")


@pytest.mark.parametrize(
    ("address", "target"),
    [
        ("/embed/raft", "/embed/raft/"),
        ("/embed/learn/paxos/", "/embed/learn/paxos/1"),
        ("/embed/learn/Paxos/2.", "/embed/learn/paxos/2"),
    ],
)
def test_a_frame_is_redirected_to_its_embed(address: str, target: str):
    assert get(address)["Location"] == target


@pytest.mark.parametrize("path", ["/learn/paxos/1", "/learn/own/1?protocol=raft"])
def test_an_embedded_tour_offers_no_room_and_loads_no_stored_theme(path: str):
    usual, embedded = get(path, "document"), get(f"/embed{path}")
    assert may_be_framed(embedded)
    for part in (rb'id="tour-teach"', rb'id="share"', rb"pages-theme\."):
        assert re.search(part, usual.content)
        assert not re.search(part, embedded.content)


def test_an_unknown_tour_is_named_in_the_frame():
    answer = get("/embed/learn/nothing/1")
    assert (answer.status_code, may_be_framed(answer)) == (404, True)
    assert "No tour is called “nothing”" in answer.content.decode()


def test_nginx_keeps_both_answers_apart(site: Site):
    orders = {"raft/": ["document", "iframe"] * 2, "paxos/": ["iframe", "document"] * 2}
    with nginx(site.port, site.port) as front:
        for path, destinations in orders.items():
            for destination in destinations:
                request = Request(front + path, headers={"Sec-Fetch-Dest": destination})
                with urlopen(request, timeout=10) as answer:
                    assert (NEW_TAB in answer.read()) == (destination == "iframe")
