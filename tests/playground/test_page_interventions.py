"""The page's JavaScript reads an intervention as Python does."""

import json
import subprocess
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest

import protocols
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention_grammar import GRAMMAR, parse_intervention
from protocols.kernel.simulation.world_state import Onset
from protocols.story.facts.faults import incidents, is_repair, stops_lying
from tests.released.keeping import load

SCRIPT = Path(__file__).parents[1] / "js/parsed-interventions.mjs"
RARE_FORMS = (
    "traitor:1:split traitor:1:silent@5 traitor:1:person@9 traitor:1:split@12 traitor:2:person@3",
    "crash:1@2 wipe:1@4 wipe:1@6 powerloss:2@2~1.Vote.2 wipe:2@9 wipe:3@1",
    "clock:1:25@2 clock:1:50@4 clock:1:100@6 clock:1:200@8",
    "twin:2:/c@0 twin:2:c/@4 say:2_b~c.Vote:a=1,b=x.y-z lag:1,2~3:4:Vote drop:1~2.Vote.3*2",
    "hold:1/2/3@1 heal@3 copy:1~2.Vote:3 choose:3.coin.2:heads fire:2_b.election.running@3",
)
EMPTY_PARTS: dict[str, Any] = {
    **dict.fromkeys(("tick", "until", "ticks", "copies", "speed")),
    **dict.fromkeys(("node", "message", "name", "occurrence", "outcome", "strategy"), ""),
    "messageKind": "",
    "args": [],
    "groups": [],
    "oneway": False,
}
NAMES_ON_PAGE = {
    "at": "tick", "copy": "message", "after": "message", "extra": "copies", "kind": "messageKind",
    "sides": "groups", "fields": "args", "lie": "strategy", "timer": "occurrence",
    "coin": "occurrence",
}  # fmt: skip
AnsweredRun = list[tuple[do.Intervention, dict[str, Any]]]


@pytest.fixture(scope="module")
def runs() -> list[AnsweredRun]:
    """The interventions of each link, with what the page says of them."""
    links = [entry["link"] for entry in load("runs.json").values()]
    for slug in protocols.catalogue():
        links += [preset["query"] for preset in protocols.describe(slug)["presets"]]
    lists = [parse_qs(urlsplit(link).query).get("do", []) for link in dict.fromkeys(links)]
    lists += [forms.split() for forms in RARE_FORMS]
    done = subprocess.run(
        ["node", str(SCRIPT)], check=True, input=json.dumps(lists),
        capture_output=True, text=True,
    )  # fmt: skip
    return [
        list(zip(map(parse_intervention, texts), answers, strict=True))
        for texts, answers in zip(lists, json.loads(done.stdout), strict=True)
    ]


def parts_of(intervention: do.Intervention) -> dict[str, Any]:
    """Writes Python's record with the page's names."""
    text = str(intervention)
    parts = dict(EMPTY_PARTS)
    for field, value in intervention._asdict().items():
        parts[NAMES_ON_PAGE.get(field, field)] = json.loads(json.dumps(value))
    parts |= {"text": text, "kind": do.kind_of(intervention), "withoutTick": text.partition("@")[0]}
    match intervention:
        case do.Crash() | do.PowerLoss() if intervention.after:
            parts["tick"] = None
        case do.Traitor(at=0):
            parts["tick"] = None
        case do.Say(fields=None):
            parts |= {"args": [], "strategy": do.NOTHING}
        case do.Fire() | do.Choose():
            parts["node"], parts["name"] = parts["occurrence"].split(".")[:2]
        case do.FireRunning(node, name):
            parts["occurrence"] = f"{node}.{name}.{do.RUNNING}"
    return parts


def test_the_links_have_every_kind(runs: list[AnsweredRun]) -> None:
    assert {answer["parts"]["kind"] for run in runs for _, answer in run} == set(GRAMMAR)


def test_the_page_finds_the_same_parts(runs: list[AnsweredRun]) -> None:
    for run in runs:
        for intervention, answer in run:
            assert answer["parts"] == parts_of(intervention)


def test_the_page_finds_the_same_requests_faults_and_repairs(runs: list[AnsweredRun]) -> None:
    for run in runs:
        changes = [intervention for intervention, _ in run]
        # A lie in one message has no tick, and comes after its sender has become a traitor.
        ordered = sorted(changes, key=lambda change: getattr(change, "at", float("inf")))
        found = incidents([(Onset(0, getattr(change, "at", 0)), change) for change in ordered], 0)
        # Records of two kinds with equal fields are equal tuples, so their texts are compared.
        first_parts = {str(incident.parts[0]) for incident in found}
        for change, answer in run:
            is_first = str(change) in first_parts
            is_wipe_of_running_node = isinstance(change, do.Wipe) and is_first
            if isinstance(change, do.Request):
                expected = ("request", False)
            elif stops_lying(change, changes) or (
                is_repair(change) and not is_wipe_of_running_node
            ):
                expected = ("repair", False)
            else:
                expected = ("fault", not is_first)
            assert (answer["role"], answer["continues"]) == expected, (str(change), changes)
