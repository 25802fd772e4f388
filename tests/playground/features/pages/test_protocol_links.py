"""Where the stage of a protocol leads."""

from __future__ import annotations

import pytest
from django.test import Client

from playground.features.pages import site_links
from playground.features.pages.protocol_links import protocol_links

pytestmark = pytest.mark.slow


def addresses(slug: str) -> list[str]:
    return [link.href for link in protocol_links(slug)]


def test_raft_leads_to_its_tours_in_order_its_challenges_and_its_comparisons() -> None:
    assert addresses("raft")[:2] == ["/learn/raft-election/1", "/learn/raft-log/1"]
    others = {"/challenges/?protocol=raft", "/compare/#raft", "/compare/raft/paxos/"}
    assert others <= set(addresses("raft"))


def test_a_tour_counts_for_every_protocol_that_it_runs() -> None:
    assert "/learn/atomic-commit/1" in addresses("three-phase-commit")


def test_the_links_stand_in_about_and_in_the_drawer() -> None:
    page = Client(headers={"host": "localhost"}).get("/raft/").text
    assert page.count('href="/learn/raft-log/1"') == 2


def test_an_own_protocol_called_compare_moves_the_table(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(site_links, "own_slugs", lambda: ("compare",))
    assert "/compare/table/#raft" in addresses("raft")
