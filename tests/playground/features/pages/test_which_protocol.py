"""The page “Which protocol?”: its cells, their links and thumbnails, and its address."""

import re

import pytest

import protocols
from playground.features.pages.compare_link import pairs
from playground.features.pages.page_cache import KNOWN_PAGES
from playground.features.pages.table_cells import COLUMNS, cells, longest_bar
from protocols.kernel.scenario.link_notes import read_notes
from protocols.search.comparison.rows import rows
from tests.support.own_file.texts import GOOD


def test_the_page_has_every_cell_for_both_f_and_the_pairs(client):
    page = client.get("/compare/").content.decode()
    assert page.count("data-headline=") == len(rows()) * len(COLUMNS) * 2
    assert "PBFT sends 84 messages for one command." in page
    assert re.findall(r'href="/compare/([\w-]+)/([\w-]+)/"', page) == pairs()


@pytest.mark.parametrize(
    ("query", "status", "left_out"),
    [("f=2.", 200, []), ("f=2&utm_source=chat", 200, []), ("f=3", 400, []), ("n=4", 400, ["n"])],
)
def test_a_wrong_query_is_reported_above_the_table(client, query, status, left_out):
    answer = client.get(f"/compare/?{query}")
    page = answer.content.decode()
    assert (answer.status_code, re.findall(r"Left out: <code>(\w+)", page)) == (status, left_out)
    assert "data-headline=" in page


def test_a_cell_opens_its_run_after_the_tick_of_the_first_commit():
    cell = cells(1)["pbft"]["messages"]
    text, _, shown = cell.link.partition("#e=")
    events = protocols.Run(protocols.parse(text)).finish().events
    executing = [n for n, one in enumerate(events, 1) if dict(one.state).get("executed")]
    count = int(shown.partition("&")[0])
    assert events[executing[0] - 1].at == events[count - 1].at < events[count].at
    assert (
        read_notes(cell.link).title == "PBFT, f = 1: 24 messages commit one command in ticks 1 to 4"
    )
    assert "3 PrePrepare + 9 Prepare + 12 Commit" in cell.text and "client" in cell.text


def test_only_a_bar_that_would_shrink_all_others_is_cut():
    assert [longest_bar(one) for one in ([2, 6, 180], [8, 84, 90], [5])] == [6, 90, 5]
    cut = [(name, key) for name, row in cells(1).items() for key in row if row[key].is_cut]
    assert cut == [("nakamoto", "delays")]


def test_a_cell_has_a_thumbnail(client):
    assert client.get("/compare/table/raft.2.leader.txt").content.startswith(b"<svg")


@pytest.mark.parametrize("name", ["paxos.1.leader", "raft.3.leader", "raft.1.price"])
def test_no_other_cell_has_one(client, name):
    assert client.get(f"/compare/table/{name}.txt").status_code == 404


@pytest.mark.slow
def test_an_own_protocol_named_compare_keeps_its_address(client):
    protocols.use_source("compare.py", {"compare.py": GOOD})
    KNOWN_PAGES.clear()
    try:
        stage, table = (client.get(one).content for one in ("/compare/", "/compare/table/"))
    finally:
        protocols.forget_source()
        KNOWN_PAGES.clear()
    assert b"compare/?" in stage and b"data-headline" not in stage
    assert b"data-headline" in table and b'href="/compare/table/"' in table
    assert b'href="/compare/"' not in table
