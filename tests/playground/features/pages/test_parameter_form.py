"""The form with a run's parameters, as htmx sends it."""

from __future__ import annotations

import html
import re
from typing import Any

import pytest
from django.http import HttpResponse
from django.test import Client

from protocols import catalogue, describe, parse
from protocols.frontends.browser.stage_commands import nearest

ORDERS = "byzantine-generals"


def shown(answer: HttpResponse) -> str:
    """The scenario that the form stands for; empty where it stands for none."""
    found = re.search(r'data-scenario="([^"]*)"', answer.content.decode())
    assert found
    return html.unescape(found[1])


def ask(query: str) -> Any:
    client = Client(headers={"host": "localhost"})
    return client.get(f"/{ORDERS}/parameters/?{query}")


def test_a_legal_form_is_a_scenario() -> None:
    answer = ask("n=7&m=2&order=retreat&seed=5&net=2&loss=0.5&fifo=0&until=30")
    assert answer.status_code == 200
    assert (
        shown(answer)
        == parse(f"{ORDERS}/?n=7&m=2&order=retreat&seed=5&net=2&loss=0.5&until=30").text
    )
    assert not answer.context["problem"]


def test_what_a_browser_really_sends() -> None:
    """Blank fields mean the default, of a switch's two values the last counts."""
    answer = ask("n=+5+&m=&order=attack&seed=&net=1+-+3&loss=&fifo=0&fifo=1&until=")
    assert shown(answer) == parse(f"{ORDERS}/?n=5&net=1-3&fifo=1").text
    assert shown(ask("net=2-2")) == parse(f"{ORDERS}/?net=2").text


def test_the_form_switches_a_live_run_on_and_off() -> None:
    assert shown(ask("live=0&live=1&until=60")).endswith("&live=1&until=60")
    assert "live" not in shown(ask("live=0&until=60"))


def test_absent_fields_keep_their_defaults() -> None:
    assert shown(ask("n=5")) == parse(f"{ORDERS}/?n=5").text


@pytest.mark.parametrize(
    ("query", "said"),
    [
        ("n=99", ["“Generals” must be", "99"]),
        ("n=four", ["“Generals” must be a whole number", "four"]),
        ("n=" + "9" * 5_000, ["“Generals” must be"]),
        ("order=maybe", ["“Order” must be one of", "attack", "retreat", "maybe"]),
        ("net=3-1", ["“Delay in ticks” must be", "3-1"]),
        ("net=fast", ["“Delay in ticks” must be", "fast"]),
        ("loss=2", ["“Loss” must be", "2"]),
        ("loss=NaN", ["“Loss” must be", "NaN"]),
        ("loss=1e999", ["“Loss” must be"]),
        ("until=0", ["“Stop at tick” must be", "0"]),
        ("seed=-1", ["“Seed” must be", "-1"]),
    ],
)
def test_a_wrong_field_is_named_with_what_is_allowed_and_what_came(
    query: str, said: list[str]
) -> None:
    answer = ask(query)
    assert answer.status_code == 200
    assert shown(answer) == ""
    errors = [error for field in answer.context["form"].errors.values() for error in field]
    for part in said:
        assert any(part in error for error in errors)


def test_each_wrong_field_has_its_own_error_and_the_others_keep_what_was_typed() -> None:
    form = ask("n=99&m=1&order=maybe&seed=12").context["form"]
    assert set(form.errors) == {"n", "order"}
    assert form["seed"].value() == "12"


def test_what_only_the_scenario_knows_is_an_error_of_the_whole_form() -> None:
    answer = ask("n=4&seed=99999999999999999999999999")
    assert shown(answer) == ""
    assert "seed" in answer.context["form"].non_field_errors()[0]


def test_changes_ride_along_and_those_that_no_longer_fit_are_told() -> None:
    answer = ask("n=4&do=traitor:6:flip&do=traitor:2:flip")
    assert shown(answer).endswith("&do=traitor:2:flip")
    assert answer.context["problem"]["dropped"] == ["do=traitor:6:flip"]
    note = ">1 earlier change was left out, because the run has no such node.</p>"
    assert note in answer.content.decode()
    assert answer.context["form"].changes == ["traitor:2:flip"]


@pytest.mark.parametrize("slug", catalogue())
def test_the_form_of_every_protocol_carries_the_faults_and_requests(slug: str) -> None:
    scenario = max(
        (parse(one["query"]) for one in describe(slug)["presets"]), key=lambda s: len(s.do)
    )
    answer = Client(headers={"host": "localhost"}).get(f"/{slug}/parameters/?{scenario.query}")
    assert shown(answer) == scenario.text


def test_every_change_that_fits_is_kept_among_many_that_do_not() -> None:
    changes = [f"drop:{node}~1.Order.{nth}" for nth in range(2, 102) for node in (2, 6)]
    answer = ask("n=4&do=" + "&do=".join(changes))
    assert set(answer.context["form"].changes) == set(changes[::2])
    assert answer.context["problem"]["dropped"] == [f"do={one}" for one in changes[1::2]]


def test_an_unknown_protocol_has_no_form() -> None:
    answer = Client(headers={"host": "localhost"}).get("/no-such/parameters/")
    assert answer.status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize(
    "query",
    [
        *("n=5", "n=99", "n=-1", "n=x", "n=4.5", "order=retreat", "order=wait", "fifo=1"),
        *("seed=7", "seed=-1", "net=2", "net=1-3", "net=3-1", "net=x", "until=30", "until=0"),
        *("loss=0.5", "loss=1", "loss=1.5", "loss=x"),
    ],
)
def test_the_form_of_an_edited_protocol_accepts_the_same_values(query: str) -> None:
    """That form asks `nearest` in the browser, because the server never sees the edited code."""
    in_browser = nearest(f"{ORDERS}/?{query}")
    assert shown(ask(query)) == ("" if in_browser["problems"] else in_browser["scenario"])


@pytest.mark.parametrize(
    ("query", "value"),
    [
        ("data=g-counter&mutation=remove-wins", "or-set"),
        ("data=or-set&mutation=adds-up", "pn-counter"),
    ],
)
def test_both_forms_offer_the_value_that_a_bug_needs(query: str, value: str) -> None:
    answer = Client(headers={"host": "localhost"}).get(f"/crdt/parameters/?{query}")
    label = f"Set “Data type” to {value}"
    assert shown(answer) == ""
    assert f'data-name="data" data-value="{value}">{label}<' in answer.content.decode()
    assert nearest(f"crdt/?{query}")["offer"] == {"name": "data", "value": value, "label": label}


def ask_raft(query: str) -> Any:
    return Client(headers={"host": "localhost"}).get(f"/raft/parameters/?{query}")


@pytest.mark.parametrize("typed", ["111-11222-1123", "111,+11222,+1123", "+111+11222+1123"])
def test_the_number_of_nodes_follows_a_given_state_and_the_form_says_so(typed: str) -> None:
    answer = ask_raft(f"n=5&logs={typed}")
    assert shown(answer) == parse("raft/?logs=111-11222-1123").text
    assert "This number follows from “Initial logs”" in answer.content.decode()
    assert "follows from" not in ask_raft(f"n=3&logs={typed}").content.decode()


def test_without_a_given_state_the_number_of_nodes_counts() -> None:
    assert shown(ask_raft("n=5&logs=")) == parse("raft/?n=5").text


@pytest.mark.parametrize(
    ("query", "reason"),
    [
        ("logs=21-1", "fall from 2 to 1"),
        ("logs=1-13&term=2", "has an entry of term 3"),
        ("logs=1-1%26seed%3D4", "only letters, digits"),
    ],
)
def test_a_refused_state_stays_in_its_field_with_the_reason(query: str, reason: str) -> None:
    answer = ask_raft(f"n=3&{query}")
    form = answer.context["form"]
    assert shown(answer) == ""
    assert list(form.errors) == ["logs"]
    assert reason in form.errors["logs"][0]
    assert f'value="{html.escape(form.data["logs"])}"' in answer.content.decode()


@pytest.mark.parametrize(("more", "is_live"), [("", True), ("&t=20", True), ("&seed=1", False)])
def test_a_link_with_only_a_given_state_opens_free_play(more: str, is_live: bool) -> None:
    answer = Client(headers={"host": "localhost"}).get(f"/raft/?logs=12-1{more}")
    assert ("live=1" in shown(answer)) == is_live


def test_the_form_of_a_protocol_that_the_server_does_not_know_names_no_host():
    page = Client(headers={"host": "localhost"}).get("/new/").content.decode()
    assert 'id="parameters"' in page and '="//' not in page
