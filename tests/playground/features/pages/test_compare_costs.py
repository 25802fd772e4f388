"""Two rows of “Which protocol?” side by side: what is drawn, and which links are accepted."""

from __future__ import annotations

import pytest
from django.test import Client

from playground.features.pages.compare_drawing import drawing
from playground.features.static_site.relative_addresses import with_relative_addresses
from protocols.search.comparison.costs import FAULT_COUNTS, WORKLOADS, measure
from protocols.search.comparison.rows import rows


@pytest.fixture
def web() -> Client:
    return Client(raise_request_exception=False, headers={"host": "localhost"})


@pytest.mark.parametrize("row", rows())
def test_a_drawing_has_exactly_the_counted_messages(row: str) -> None:
    for f in FAULT_COUNTS:
        for workload in WORKLOADS:
            cost, drawn = measure(row, f, workload), drawing(row, f, workload)
            if cost is None or drawn is None:
                assert cost is drawn
                continue
            counts = [count for phase in drawn["phases"] for _, count in phase["counts"]]
            assert len(drawn["arrows"]) == sum(counts) == cost.messages
            lifelines = {node["id"] for node in drawn["nodes"]}
            assert set() < set(drawn["reached"]) <= lifelines
            for sender, receiver, sent, arrives, _ in drawn["arrows"]:
                assert {sender, receiver} <= lifelines
                assert 0 <= sent == arrives - 1 <= cost.delays


@pytest.mark.parametrize(
    ("row", "workload", "names"),
    [
        ("pbft", "command", ["Pre-prepare", "Prepare", "Commit"]),
        ("raft", "command", ["AppendEntries", "AppendReply"]),
        ("tendermint", "command", ["Propose", "Prevote", "Precommit"]),
        ("zab", "leader", ["Election", "Discovery", "Synchronisation"]),
    ],
)
def test_phases_have_the_protocols_names(row: str, workload: str, names: list[str]) -> None:
    drawn = drawing(row, 1, workload)
    assert drawn
    assert [phase["name"] for phase in drawn["phases"]] == names


@pytest.mark.parametrize(
    ("link", "status", "said"),
    [
        ("raft/pbft/?workload=leader&f=2", 200, "What does it cost?"),
        ("raft/pbft/?workload=leader&utm_source=mail", 200, "What does it cost?"),
        ("raft/pbft/?workload=command", 200, 'href="/compare/pbft/raft/?workload=command&amp;f=1"'),
        ("raft/pbft/?workload=reads", 400, "What does it cost?"),
        ("raft/pbft/?workload=command&f=3", 400, "What does it cost?"),
        ("raft/pbft/?workload=command&seed=2", 400, "Left out: <code>seed</code>."),
        ("raft/paxos/?workload=command", 400, "does not measure the costs of Paxos"),
        ("raft/raft/?workload=command", 400, "the same protocol twice"),
        ("raft/nothing/?workload=command", 404, "No protocol is called"),
        ("pbft/tendermint/?f=2", 200, 'data-left="pbft/?f=2'),
    ],
)
def test_what_a_link_opens(web: Client, link: str, status: int, said: str) -> None:
    answer = web.get(f"/compare/{link}")
    assert answer.status_code == status
    assert said in answer.content.decode()


def test_only_two_rows_offer_their_costs_and_every_pair_leads_to_the_table(web: Client) -> None:
    measured, other = (
        web.get(f"/compare/raft/{one}/").content.decode() for one in ("zab", "paxos")
    )
    assert 'href="/compare/raft/zab/?workload=command&amp;f=1"' in measured
    assert "workload=" not in other
    assert all('href="/compare/#pairs"' in page for page in (measured, other))


@pytest.mark.parametrize(
    ("path", "is_kept"),
    [("compare/", True), ("compare/raft/zab/?workload=leader", True), ("compare/raft/zab/", False)],
)
def test_a_published_folder_keeps_the_links_that_need_no_server(path: str, is_kept: bool) -> None:
    html, _ = with_relative_addresses(f'<a href="/{path}">', "index.html")
    assert html == (f'<a href="./{path}">' if is_kept else "<a>")
