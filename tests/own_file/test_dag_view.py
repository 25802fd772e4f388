"""The state view Dag in own protocols."""

import re
from itertools import combinations, pairwise
from pathlib import Path

import msgspec
import pytest

from playground.runs.wire.view_shapes import ViewChange
from protocols import pictures
from protocols.kernel import GONE, Cell, Dag
from protocols.pictures.preview.thumbnail import view_thumbnail
from protocols.views.layout.view_layout import lay_out
from tests.own_file.test_views_and_free_play import run_of
from tests.support.library.shown import cells_at
from tests.support.own_file import commit_graph
from tests.views.test_every_view import assert_readable, changes_of, stops_of
from tests.views.test_state_views import names, run_with

COMMIT_GRAPH = Path(commit_graph.__file__).read_text()


def full(rows, columns):
    """Each block has all blocks of the column before as its parents."""
    return {
        row: {
            f"{row}{n}": (n, [f"{one}{n - 1}" for one in rows], Cell(f"{row}{n}")) for n in columns
        }
        for row in rows
    }


def groups_of(dag):
    return lay_out(run_with(lambda _: dag).views_at(-1)["time"]).groups


def corners(group, subpath):
    """The points of one edge."""
    x, y = group.x, group.y + group.shapes[0].y
    for dx, dy in re.findall(r"(-?\d+)(?: (-?\d+))?", subpath):
        x, y = x + int(dx), y + int(dy or 0)
        yield x, y


def is_within(block, x, y, margin=0):
    width, height = block.size
    return -margin < x - block.x < width + margin and -margin < y - block.y < height + margin


def test_a_block_names_its_related_groups_or_else_its_parents():
    groups = groups_of(Dag(full("ab", (1, 2)), {"a1": {"votes": {"b2", "a2", "z"}, "proofs": []}}))
    assert groups["cell a/a1"].name == "A, column 1, a1; votes (3): a2, b2 and 1 more; proofs: none"
    assert groups["cell a/a2"].related == (("parents (2): a1, b1", ("cell a/a1", "cell b/b1")),)
    assert groups["cell b/b1"].related == (("parents (2): not shown", ()),)


def test_each_edge_joins_its_two_blocks_and_crosses_no_other():
    rows = full("abc", range(5))
    rows["a"]["second"] = (2, ["c0"], Cell("a2"))
    rows["b"]["b4"] = (4, ["a0", "b1", "c2", "second", "unknown"], Cell("b4"))
    groups = groups_of(Dag(rows))
    blocks = [one for one in groups.values() if one.cell]
    assert len(blocks) == 16 and len(groups["edges cell b/b4"].ends) == 5
    assert not any(is_within(a, b.x, b.y, 1) for a, b in combinations(blocks, 2))
    for group in (one for one in groups.values() if one.ends):
        child, *parents = map(groups.get, group.ends)
        for parent, subpath in zip(parents, group.shapes[0].path.split("M")[1:], strict=True):
            points = list(corners(group, subpath))
            assert is_within(child, *points[0], 1) and is_within(parent, *points[-1], 1)
            along = [
                (x + (x2 - x) * step / 16, y + (y2 - y) * step / 16)
                for (x, y), (x2, y2) in pairwise(points)
                for step in range(16)
            ]
            assert not any(is_within(block, *point) for block in blocks for point in along)


@pytest.mark.parametrize("rows", ["", "a", "abcd", "abcdefghij"])
@pytest.mark.parametrize("columns", [range(0), range(6), range(5_000, 5_020)])
def test_every_size_is_readable_and_has_few_shapes(rows, columns):
    run = run_with(lambda _: Dag(full(rows, columns)), columns="round", cells={"a5003": "wrong"})
    assert_readable(run, -1)
    groups = lay_out(run.views_at(-1)["time"]).groups
    assert 10 < sum(len(one.shapes) for one in groups.values()) < 200


def test_a_kept_block_has_its_parents_and_is_only_in_its_latest_row():
    def content_at(t):
        return Dag({"ab"[t % 2]: {t: (t, [t - 1], Cell(t)), "head": (t + 1, [t], Cell("head"))}})

    run = run_with(content_at, keep=GONE)
    assert cells_at(run) == {"a": ["0 gone", "2 gone"], "b": ["1 gone", "3", "head"]}
    assert "A, column 2, 2, gone; parents (1): 1" in names(run)


def test_a_block_that_changes_its_colour_still_leads_to_the_event_that_added_it():
    run = run_with(lambda t: Dag({"a": {"x": (1, [], Cell("x", f"tick {t}"))}}))
    cell = run.views_at(-1)["time"].rows["a"].cells["x"]
    assert (cell.colour, cell.wrote) == ("tick 3", 0)


def test_the_different_blocks_of_a_twin_share_its_row():
    run = run_of(
        COMMIT_GRAPH.replace("for one in everyone for", "for one in everyone[:1] for"),
        "until=13&do=twin:a:b/c@0",
    )
    texts = [one.split()[0] for one in cells_at(run)["a"]]
    assert {"a1", "a3", "a3′"} <= set(texts) and "a1′" not in texts
    assert list(cells_at(run)) == ["a", "b", "c"]
    assert [cells_at(run, view=one)["c"] for one in ("clone:a", "clone:a_b")] == [[], ["c1"]]


def test_a_falsified_block_is_a_lie():
    run = run_of(COMMIT_GRAPH, "until=7&do=traitor:a:silent&do=say:a~b.Push:name=a9")
    assert "a9 lie" in cells_at(run, view="clone:b")["a"]


def test_the_page_and_the_pictures_get_the_edges():
    run = run_of(COMMIT_GRAPH, "until=20")
    changes = changes_of(run)
    assert (
        msgspec.json.decode(msgspec.json.encode(msgspec.convert(changes, list[ViewChange])))
        == changes
    )
    assert stops_of(run) == []
    for draw in (pictures.view_svg, pictures.slide_svg, pictures.storyboard_svg):
        assert re.search(r'<path d="M0[^"]*l-[^"]*M0[^"]*l-[^>]*stroke="#', draw(run))
    assert '<path d="M' in view_thumbnail(run, len(run.events))
