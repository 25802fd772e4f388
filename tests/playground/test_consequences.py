"""Every fault shows its consequence. The page's own session runs in Node, against the server's."""

import re

import pytest

import protocols
from tests.support.library import lying
from tests.support.stage_in_node import serve
from tests.support.variants import SLUGS, sampled

SAMPLE = ("byzantine-generals", "pbft", "event-driven")
NONE = re.compile("No effect|No message has changed")
REASON = re.compile(r"No message has changed|No effect[^.]*\. (?!This protocol|With these)\w")


def test_the_rule_for_time():
    assert serve("rule-for-time.mjs") == "passed"


@pytest.fixture(scope="module")
def details():
    """Of the rows, by their links. With `-s`, those without an effect are printed."""
    rows: dict[str, str] = {}
    yield rows
    without = [f"{link}: {detail}" for link, detail in rows.items() if NONE.search(detail)]
    print(f"\n{len(without)} of {len(rows)} rows show no effect", *without, sep="\n")


@pytest.mark.parametrize("slug", sampled(SLUGS, SAMPLE))
def test_one_click_gives_a_row_with_an_effect_or_the_reason_for_none(slug: str, details):
    clicks = serve("one-click-faults.mjs", slug)
    assert clicks
    details |= {click["scenario"]: click["lines"][0]["detail"] for click in clicks}
    replaying = [one["name"] for one in protocols.describe(slug).get("lies", ()) if one["replays"]]
    for click in clicks:
        link, (row, *effects) = click["scenario"], click["lines"]
        assert effects or REASON.search(row["detail"]), link
        assert not click["playing"], link
        may_go_back = click["kind"] == "drop" or click["isOver"] or link.endswith((*replaying,))
        assert may_go_back or not click["wentBack"], link


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(lying.with_lies()))
def test_the_switch_shows_the_lie_of_the_table_and_one_undo_takes_all_back(slug: str):
    before = lying.at_rest(slug)
    presses = serve("pressed-switches.mjs", slug, before.scenario.text)
    assert presses.keys() == lying.switches(before).keys()
    for node, press in presses.items():
        expected = lying.pressed(lying.at_rest(slug, tick=max(press["next"] - 1, 1)), node)
        assert {*press["changes"]} == {*map(str, {*expected.scenario.do} - {*before.scenario.do})}
        assert press["hint"].startswith("As a traitor, ")
        assert (press["showsLie"], press["playing"], press["undone"]) == (True, False, []), press
