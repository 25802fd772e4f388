"""A scenario opens where its text can be seen."""

import protocols
from tests.support.library.shown import cells_at


def opening_logs(name: str) -> list[list[str]]:
    preset = next(one for one in protocols.describe("raft")["presets"] if one["name"] == name)
    run = protocols.Run(protocols.parse(preset["query"])).finish()
    return list(cells_at(run, preset["at"] or None).values())


def test_figure_7_opens_before_the_logs_are_repaired():
    assert len({tuple(log) for log in opening_logs("figure-7")}) == 6


def test_figure_8_opens_with_an_uncommitted_entry_on_a_majority():
    assert sum("2b" in log for log in opening_logs("figure-8")) == 3
