"""No property of the library is left without a run in which it is judged."""

import pytest

from protocols import Run, catalogue, describe, get, parse


@pytest.mark.parametrize("slug", catalogue())
def test_every_premise_is_met_in_some_preset(slug):
    unmet = {one.name for one in get(slug).properties if one.premise}
    for preset in describe(slug)["presets"]:
        if unmet:
            lines = Run(parse(preset["query"])).finish().report()["properties"]
            unmet -= {p["name"] for p in lines if p["status"] == "holds" and "judged" not in p}
    assert not unmet
