"""The glossary's page, the generated terms.js, and the links to sources."""

from __future__ import annotations

import html
import re

import pytest
from django.core.management import CommandError, call_command
from django.test import Client

from playground.features.pages import protocol_list, stage
from playground.features.pages.essay_sources import split_source
from playground.features.pages.glossary import glossary_entries
from protocols.story import glossary

# What no description of a protocol says: the panels' own words, those of tours, and words of the
# reasons that a run gives for its events.
ELSEWHERE = set(
    "fault-budget causal-past history-variable fifo persisted sequence-number byzantine-fault"
    " equivocate eventual-consistency failure-detector starvation idempotent idempotency-key"
    " backoff crdt gossip fork reorganisation arbiter certified pre-empt view-change"
    " consistent-cut quorum-quorum-store round-ben-or timestamp-mutual-exclusion"
    " timestamp-registers twins flp bivalent".split()
)
PAPER = "L. Lamport: Paxos Made Simple. ACM SIGACT News 32(4), 2001."
ADDRESS = "https://doi.org/10.1145/568425.568433"


@pytest.fixture
def web() -> Client:
    return Client(headers={"host": "localhost"})


def test_the_page_has_every_term_in_alphabetical_order(web: Client) -> None:
    page = web.get("/glossary/").content.decode()
    names = re.findall(r"<dt>([^<]+?)(?: <span[^>]*>[^<]*</span>)?</dt>", page)
    assert names == sorted((term.name for term in glossary.TERMS), key=str.lower)
    for term in glossary.TERMS:
        assert f'id="{term.anchor}"' in page
        assert html.escape(term.sentence) in page


@pytest.mark.slow
@pytest.mark.parametrize("address", ["/", "/raft/"])
def test_other_pages_lead_to_it(address: str, web: Client) -> None:
    assert 'href="/glossary/"' in web.get(address).content.decode()


def test_it_says_which_protocols_use_a_term(web: Client) -> None:
    used = {entry.term.anchor: dict(entry.protocols) for entry in glossary_entries()}
    assert used["ballot"] == {"multi-paxos": "Multi-Paxos", "paxos": "Paxos"}
    assert "raft" in used["leader"]


def test_every_term_is_used_somewhere() -> None:
    unused = {entry.term.anchor for entry in glossary_entries() if not entry.protocols}
    assert unused <= ELSEWHERE


def test_terms_js_is_up_to_date() -> None:
    call_command("termsjs", "--check")


def test_a_stale_terms_js_is_said(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(glossary, "TERMS", glossary.TERMS[1:])
    with pytest.raises(CommandError, match="stale"):
        call_command("termsjs", "--check")


@pytest.mark.parametrize(
    ("entry", "text", "address"),
    [
        (f"{PAPER} {ADDRESS}", PAPER, ADDRESS),
        (f"{PAPER} {ADDRESS}.", PAPER, ADDRESS),
        (PAPER, PAPER, ""),
        (ADDRESS, ADDRESS, ""),
        (f"See {ADDRESS} for more", f"See {ADDRESS} for more", ""),
        ("A page. http://example.org/", "A page. http://example.org/", ""),
    ],
)
def test_a_source_ends_in_its_address(entry: str, text: str, address: str) -> None:
    assert split_source(entry) == (text, address)


def test_a_source_with_an_address_is_a_link(web: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    about = {**protocol_list.description("raft"), "sources": [f"{PAPER} {ADDRESS}", "A <book>."]}
    monkeypatch.setattr(stage, "description", lambda slug: about)
    page = web.get("/raft/").content.decode()
    dialog = page[page.index('class="sources"') :]
    assert f'<li><a href="{ADDRESS}" target="_blank" rel="noreferrer">{PAPER}</a></li>' in dialog
    assert "<li>A &lt;book&gt;.</li>" in dialog
