"""No property of the library is left without a run in which it is judged."""

import pytest

from protocols import Run, catalogue, describe, get, parse

FURTHER_RUNS = {
    "dynamo": ["dynamo/?sloppy=0&do=request:c1:get:key=x@0"],
    "payments": [
        "payments/?failover=naive&attempts=1&do=drop:gateway~p1.Charge&do=drop:gateway~p2.Charge"
    ],
}
"""No preset has a read with strict quorums, or a payment that fails."""


@pytest.mark.parametrize("slug", catalogue())
def test_every_premise_is_met_in_some_preset(slug):
    unmet = {one.name for one in get(slug).properties if one.premise}
    presets = [one["query"] for one in describe(slug)["presets"]]
    for link in presets + FURTHER_RUNS.get(slug, []):
        if unmet:
            lines = Run(parse(link)).finish().report()["properties"]
            unmet -= {p["name"] for p in lines if p["status"] == "holds" and "judged" not in p}
    assert not unmet


@pytest.mark.parametrize(
    "link",
    [
        "lease/?live=1&do=crash:lock@0&do=recover:lock@2&do=request:c1:change:value=a@0",
        "tendermint/?live=1&do=crash:0@0&do=crash:1@0&do=crash:2@0&do=crash:3@0",
    ],
)
def test_termination_is_not_judged_where_it_requires_nothing(link):
    lines = Run(parse(link)).finish().report()["properties"]
    (line,) = (one for one in lines if one["title"] == "Termination")
    assert (line["status"], line.get("judged")) == ("holds", False)
