"""A link that other programs have changed gives the same scenario, or an error with the cause."""

from random import Random

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from protocols import Refused, catalogue, get, parse, preset
from protocols.kernel import param, switch
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.scenario.link_text import escape_markup
from tests.support.changed_links import IN_ADDRESSES, IN_PASTED_TEXT, RENDERERS, rendered, wrapped
from tests.support.random_scenarios import random_scenario

SITE = "https://parley.example/"
WITH_COPIES = preset("paxos", "reuses-ballots")
SCENARIOS = st.builds(random_scenario, st.sampled_from(catalogue()), st.integers().map(Random))


@pytest.mark.soak
@given(SCENARIOS, st.sampled_from(["", "#e=5", "#goal=agreement&locked"]), st.integers(20, 80))
@example(WITH_COPIES, "", 72)
@example(parse("token-ring/"), "", 72)
def test_a_changed_link_gives_the_same_scenario(scenario, fragment, width):
    shared = SITE + escape_markup(scenario.text) + fragment
    for link in (shared, SITE + scenario.text + fragment):
        for name, change in (IN_ADDRESSES | IN_PASTED_TEXT).items():
            assert parse(change(link)) == scenario, name
        assert parse(wrapped(link, width)) == scenario
    for name, render in RENDERERS.items():
        assert set(map(parse, rendered(shared, render))) == {scenario}, name


def test_a_line_may_break_anywhere():
    scenario = parse("byzantine-generals/?do=say:0~1.Order:value=attack&do=traitor:0:flip@12")
    link = SITE + escape_markup(scenario.text)
    assert {parse(wrapped(link, width)) for width in range(10, len(link))} == {scenario}


def test_markdown_breaks_a_link_that_is_not_escaped():
    with pytest.raises(Refused, match="Promise2"):
        parse(rendered(SITE + WITH_COPIES.text, RENDERERS["markdown-it"])[0])


@pytest.mark.parametrize(
    "text",
    [
        "Two_Phase_Commit",
        "“two-phase-commit/”.",
        "# Why?\ntwo-phase-commit",
        "two-phase-commit#e=1",
    ],
)
def test_a_protocol_is_found_without_a_query(text):
    assert parse(text) == parse("two-phase-commit/?")


@pytest.mark.parametrize(
    ("query", "cause"),
    [
        ("sed=2&fbclid=x", "“sed” is no key"),
        ("_seed=2", "“_seed” is no key"),
        ("seed=1 2", "contains a space"),
        ("seed=1\n2 nodes crash", "contains a space"),
        ("do=crash:1@2...", "cut off"),
        ("do=crash:1@2%E2%80%A6", "cut off"),
        ("do=traitor:1:flip@", "cannot be read"),
        ("do=copy:0~1.Order&do=drop:0~1.Order%2", "cannot be read"),
        ("n=5\nraft/?seed=3", "n=5raft"),
    ],
)
def test_what_may_mean_another_run_is_refused(query, cause):
    with pytest.raises(Refused, match=cause):
        parse(f"byzantine-generals/?{query}")


@pytest.mark.parametrize("value", "01")
@pytest.mark.parametrize("link", ["crdt/?distinct", "hotstuff/?backoff", "tendermint/?distinct"])
def test_a_retired_key_has_no_effect(link, value):
    assert parse(f"{link}={value}&seed=3").text == parse(f"{link.partition('?')[0]}?seed=3").text


def test_a_key_is_retired_only_for_its_protocol():
    with pytest.raises(Refused, match="is no key of crdt"):
        parse("crdt/?backoff=1")


def test_edited_code_that_declares_a_retired_key_gets_its_value():
    class Crdt(get("crdt")):
        distinct: bool = switch(False)

        @classmethod
        def slug(cls):
            return "crdt"

    assert parse_scenario("crdt/?distinct=1", lambda _: Crdt).protocol.distinct


def test_a_parameter_may_have_the_name_of_a_tracking_key():
    class WithRef(get("bully")):
        ref: int = param(1, lo=1, hi=9)

    assert parse_scenario("bully/?ref=7&fbclid=x", lambda _: WithRef).protocol.ref == 7
