"""The state that the page's JavaScript derives from the events is the simulation's own."""

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

from protocols import Run, parse
from protocols.kernel.common.values import plain
from tests.support.kernel.campaign import EVERY, shorter_runs
from tests.support.reference_client import wire_events
from tests.support.variants import sampled
from tests.support.world_states import moments

SCRIPT = Path(__file__).parents[1] / "js/node-states.mjs"
RUNS_PER_PROTOCOL = 8


def trace_of(run: Run) -> str:
    nodes = [{"id": node} for node in run.scenario.protocol.places]
    return json.dumps({"header": {"nodes": nodes}, "events": wire_events(run)})


def with_added_fields(run: Run, node: str, shown: dict[str, Any]) -> dict[str, Any]:
    """Events leave out these fields until they change."""
    fields = run.scenario.protocol.places[node].seat.role.fields
    added = {one.name: plain(one.default) for one in fields if one.added and shown["started"]}
    return shown | {"fields": added | shown["fields"]}


def assert_same_states(runs: list[Run]) -> None:
    traces = "\n".join(map(trace_of, runs))
    output = subprocess.check_output(["node", SCRIPT], input=traces.encode())
    for run, line in zip(runs, output.splitlines(), strict=True):
        scenario = run.scenario
        nodes: dict[str, Any] = {}
        pairs = zip(json.loads(line), moments(scenario), strict=True)
        for count, ((in_flight, changed), expected) in enumerate(pairs, 1):
            nodes |= {node: with_added_fields(run, node, one) for node, one in changed.items()}
            assert nodes == expected.nodes, f"{scenario.text}#e={count}"
            assert set(in_flight) == expected.in_flight, f"{scenario.text}#e={count}"


@pytest.mark.parametrize("slug", sampled(EVERY))
def test_the_page_has_the_simulations_state_at_every_event_of_random_runs(slug: str, scale: int):
    assert_same_states(shorter_runs(slug, RUNS_PER_PROTOCOL, scale))


def test_the_page_has_the_simulations_state_after_rare_combinations_of_faults():
    faults = (
        "crash:s1@0&do=recover:s1@5",
        "pause:s1@0-9",
        "pause:s1@3-30&do=pause:s1@31-40",
        "pause:s1@3-40&do=crash:s1@5&do=recover:s1@7",
        "crash:s2@s2~s1.RequestVote&do=recover:s2@30",
    )
    assert_same_states([Run(parse(f"raft/?n=3&seed=1&do={one}")).finish() for one in faults])
