"""What the table, the essays and the tours on Byzantine consensus say about guarantees and costs.

Where a text says what a run does, the test runs it.
"""

import re
from pathlib import Path

import pytest

import protocols
from playground.features.pages.table_cells import row_cells
from protocols.search.comparison.costs import FAULT_COUNTS, steps
from protocols.search.comparison.rows import rows

TOURS = Path(protocols.__file__).parent / "teaching/lessons/tours"


def section(text: str, heading: str) -> str:
    """On one line, and without notes for teachers, which students do not see."""
    _, body = text.split(f"\n## {heading}\n")
    return " ".join(re.sub(r"<!--.*?-->", "", body.partition("\n## ")[0], flags=re.DOTALL).split())


def essay(slug: str, heading: str = "How this model differs from its source") -> str:
    return section(protocols.get(slug).essay(), heading)


def tour(name: str, heading: str = "What you have learned") -> str:
    return section((TOURS / f"{name}.md").read_text("utf-8"), heading)


def detour(name: str, heading: str, label: str) -> str:
    assert f"][{label}]" in tour(name, heading)
    lines = (TOURS / f"{name}.md").read_text("utf-8").splitlines()
    [line] = [one for one in lines if one.startswith(f"[{label}]: ")]
    return line.partition("https://parley.example/")[2]


def run_of(link: str) -> protocols.Run:
    run = protocols.Run(protocols.parse(link.removeprefix("/").partition("#")[0])).finish()
    assert not run.report()["ineffective"]
    return run


def status(run: protocols.Run, name: str) -> str:
    return next(one["status"] for one in run.report()["properties"] if one["name"] == name)


def states(run: protocols.Run, field: str) -> list:
    return [one["state"][field] for one in run.report()["nodes"].values()]


def assert_traitors_prevent_finality(link: str, f: int) -> None:
    run = run_of(link)
    traitors = {one.node for one in run.events if one.kind == "node-turned"}
    assert len(traitors) == f and run.report()["budget"]["inside"]
    assert states(run, "final") == [[]] * (3 * f + 1)
    assert status(run, "slashable") == "pending"
    sent = {one.message: one for one in run.events if one.kind == "message-sent"}
    late = [
        one
        for one in run.events
        if one.kind == "message-delivered" and one.at > sent[one.message].at + 1
    ]
    between_honest = [one.message for one in late if not {one.sender, one.receiver} & traitors]
    assert between_honest == [f"v0~v{2 * f}.Block"]


@pytest.mark.parametrize("f", FAULT_COUNTS)
def test_the_table_shows_traitors_that_keep_casper_from_finalising(f: int) -> None:
    cell = row_cells("casper-ffg", f)["progress"]
    assert "does not guarantee" in cell.headline
    assert "traitor" in cell.remark and cell.stressed == "remark"
    assert_traitors_prevent_finality(cell.link, f)


def test_the_essay_and_the_tour_say_that_casper_only_keeps_finality_possible() -> None:
    said = essay("casper-ffg", "Finality is possible, not guaranteed")
    assert "plausible liveness" in said and "bouncing attack" in said
    link = detour("finality", "Every vote is one epoch late", "timed")
    assert_traitors_prevent_finality(link, 1)
    assert "“Go on and catch up” defeats" in said
    assert all(states(run_of(f"{link}&endless=1&until=30"), "final"))


def test_caspers_essay_names_long_range_attacks() -> None:
    assert "long-range attack" in essay("casper-ffg")
    assert "weak subjectivity" in essay("casper-ffg")


@pytest.mark.parametrize(
    "link",
    [
        "mysticeti/?net=30&until=400",
        (
            "raft/?n=3&until=90&do=fire:s1.election@2&do=request:s1:submit:command=a@6"
            "&do=lag:s2,s3~s1:30:AppendReply"
        ),
    ],
)
def test_late_messages_end_the_guarantee_but_not_all_commits(link: str) -> None:
    slug = link.partition("/")[0]
    assert steps(run_of(link).events, rows()[slug].command.commits)
    assert "is guaranteed to commit only when" in row_cells(slug, 1)["progress"].headline


@pytest.mark.parametrize("slug", rows())
def test_no_cell_says_that_timely_messages_are_necessary_in_every_run(slug: str) -> None:
    for column in ("safety", "progress"):
        headline = row_cells(slug, 1)[column].headline
        assert not re.search(r"(commits|final, and) only (if|while|when)", headline)


def test_hotstuff_has_its_third_certificate_for_responsiveness() -> None:
    for said in (
        tour("hotstuff", "Wait for the third certificate"),
        essay("hotstuff", "Why three certificates"),
    ):
        assert "safe" in said and "Tendermint" in said and "responsiveness" in said


@pytest.mark.parametrize("f", FAULT_COUNTS)
def test_hotstuff_needs_as_many_nodes_as_pbft(f: int) -> None:
    cell, of_pbft = row_cells("hotstuff", f)["nodes"], row_cells("pbft", f)["nodes"]
    assert (cell.value, cell.remark, cell.stressed) == (str(3 * f + 1), "", "")
    assert (cell.headline, cell.text) == (
        of_pbft.headline.replace("PBFT", "HotStuff"),
        of_pbft.text,
    )


def test_the_stall_belongs_to_chained_hotstuff_with_rotating_leaders() -> None:
    cells, row = row_cells("hotstuff", 1), rows()["hotstuff"]
    texts = (cells["progress"].headline, cells["leader"].text, row.catch.text)
    for said in (*texts, tour("hotstuff", "One replica crashes")):
        assert "hained HotStuff with rotating leaders" in said and "Parley's" not in said
    assert "chained" in cells["progress"].remark


def test_the_tour_shows_four_replicas_of_hotstuff_that_commit_despite_a_crash() -> None:
    run = run_of(detour("hotstuff", "Four leaders in a row", "same"))
    assert [blocks[:1] for blocks in states(run, "executed")] == [[], ["1a"], ["1a"], ["1a"]]


def test_the_linear_cost_of_hotstuff_leaves_out_synchronising_the_views() -> None:
    leader = row_cells("hotstuff", 1)["leader"].text
    assert all("in one view" in said for said in (tour("hotstuff"), essay("hotstuff"), leader))
    sent = (one for one in run_of("hotstuff/?endless=1&until=40").events if one.body)
    assert len({(one.sender, one.receiver) for one in sent if one.body.kind == "Status"}) == 4 * 3


def test_a_block_of_mysticeti_refers_to_one_block_of_each_author() -> None:
    assert "one block of each author" in essay("mysticeti", "Why all validators agree")
    late = "do=delay:b~d.Block:8&do=delay:c~d.Block:8"
    run = run_of(f"mysticeti/?last_round=3&do=traitor:a:equivocate&{late}")
    dags = [dict(dict(one.state).get("dag", ())) for one in run.events if one.node == "d"]
    assert any({"A1", "A1′"} <= set(dag) and "D2" not in dag for dag in dags)
    assert [one[0] for one in states(run, "dag")[3]["D2"]] == ["A", "B", "C", "D"]


def test_nakamoto_assumes_short_delays() -> None:
    assert "arrive" in tour("nakamoto")
    assert "arrive much faster" in essay("nakamoto", "Why a payment is never final")
    link = detour("nakamoto", "Most of the power", "slow")
    assert "q=0.3&" in link and status(run_of(link), "paid") == "violated"
    assert status(run_of(link.replace("&net=60", "")), "paid") == "holds"


def test_the_cost_of_streamlet_is_not_that_of_the_paper() -> None:
    assert "n³" in essay("streamlet") and "n³" in row_cells("streamlet", 1)["messages"].text


def test_without_the_echo_a_traitor_leaves_a_validator_of_streamlet_behind() -> None:
    assert "a traitor can leave an honest validator behind" in essay("streamlet")
    assert "echo" in row_cells("streamlet", 1)["progress"].text
    finals = states(run_of("streamlet/?epochs=14&do=traitor:v0:equivocate"), "final")
    assert not all(finals[1:])


@pytest.mark.parametrize(
    ("slug", "address"),
    [("mysticeti", "arxiv.org/abs/2310.14821"), ("streamlet", "eprint.iacr.org/2020/088")],
)
def test_the_essay_cites_the_paper(slug: str, address: str) -> None:
    assert address in essay(slug, "Sources")


def test_the_proof_of_pbft_needs_the_view_change() -> None:
    assert "view change" in tour("raft-traitor")
    assert "highest view" in essay("pbft", "How the primary is replaced")


def test_a_crashed_proposer_of_tendermint_costs_votes_for_nil() -> None:
    assert "votes for nil" in essay("tendermint", "What to look for")
    sent = (one for one in run_of("tendermint/?do=crash:0@0").events if one.kind == "message-sent")
    assert sum(one.body.value == "nil" for one in sent) == 2 * 3 * 3
