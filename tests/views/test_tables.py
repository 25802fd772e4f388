"""What a screen reader is told of each kind of view."""

import pytest

from protocols import Run, parse
from protocols.views.layout.view_layout import lay_out


def state_of(link):
    return next(iter(Run(parse(link)).finish().views_at(-1).values()))


def texts_of(link):
    return lay_out(state_of(link)).table.texts()


def test_a_grid_says_who_lacks_an_entry():
    link = "raft/?n=3&do=fire:s1.election@1&do=crash:s2@5&do=request:s1:submit:command=a@6"
    assert texts_of(link) == [
        ["node", "index 1"],
        ["S1, leader", "1a, committed, colour: term 1"],
        ["S2, down", "empty"],
        ["S3", "1a, committed, colour: term 1"],
    ]


def test_the_column_of_a_node_names_its_fault():
    assert texts_of("tendermint/?do=crash:1@1")[0][1:3] == ["Validator 0", "Validator 1, down"]


def test_a_tally_counts_the_votes_and_names_the_voters():
    headers, *rows = texts_of("pbft/")
    count, *voters = rows[0][headers.index("Commit")].split("; ")
    assert count == f"has {len(voters)}, needs 3, enough" and "Replica 0" in voters


def test_a_chain_names_the_parent_of_each_block():
    state = state_of("nakamoto/")
    names = {key: row.cells[""].text for key, row in state.rows.items()}
    _, *rows = lay_out(state, whole=True).table.texts()
    assert {block.split(",")[0]: parent.split(",")[0] for block, parent in rows} == {
        names[key]: names.get(row.detail, "none in this view") for key, row in state.rows.items()
    }


def test_a_block_with_related_blocks_names_its_parents_too():
    blocks = [one for row in texts_of("mysticeti/?n=4")[1:] for one in row[1:] if one != "empty"]
    assert all("; parents" in one for one in blocks) and any("; votes" in one for one in blocks)


@pytest.mark.parametrize("whole", [False, True])
def test_each_interval_is_said_in_order_or_counted_as_left_out(whole):
    state = state_of("token-ring/?live=1&until=90")
    _, *rows = lay_out(state, whole=whole).table.texts()
    for row, (_, said) in zip(state.rows.values(), rows, strict=True):
        left_out = int(said.split()[0]) if "left out" in said else 0
        starts = [int(one.split()[0].strip(";")) for one in said.split("tick ")[1:]]
        assert starts == [start[0] for start, _ in row.detail.values()][left_out:]
