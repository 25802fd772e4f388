"""What the small pictures of runs show."""

from __future__ import annotations

import re

from playground.features.pages.thumbnails import thumbnail, view_thumbnail
from protocols import preset

GENERALS = "byzantine-generals/?n=4&m=1&order=attack&seed=1&net=3"


def heads(svg: str) -> int:
    return "".join(re.findall(r' d="([^"]*)"', svg)).count("z")


def test_each_message_between_the_ticks_is_an_arrow() -> None:
    assert heads(thumbnail(GENERALS)) == 3 + 6
    assert heads(thumbnail(GENERALS, last_tick=3)) == 3
    assert heads(thumbnail(GENERALS, first_tick=1)) == 6


def test_drops_and_lies_are_marked() -> None:
    assert not re.search("--bad|--traitor|dasharray", thumbnail(GENERALS))
    assert "var(--bad)" in thumbnail(preset("two-phase-commit", "blocked").text)
    lies = thumbnail(preset("byzantine-generals", "one-liar").text)
    dashed = re.findall(r"var\(--(\w+)[^>]*dasharray", lies)
    assert dashed == ["traitor", "hue"]


def test_a_state_view_shows_its_cells_at_the_tick() -> None:
    run = preset("nakamoto", "twice-spent").text
    assert ">x3<" in view_thumbnail(run)
    assert ">x3<" not in view_thumbnail(run, last_tick=1)


def test_a_text_is_whole_or_left_out() -> None:
    assert ">promise<" in view_thumbnail(preset("paxos", "three-ballots").text, last_tick=20)
    crowded = [view_thumbnail("paxos/?acceptors=4&net=1", last_tick=tick) for tick in (1, 2)]
    assert all(one and "…" not in one for one in crowded)


def test_a_link_that_describes_no_run_has_no_thumbnail() -> None:
    assert thumbnail("removed/?seed=1") == view_thumbnail("raft/?n=1000") == ""
