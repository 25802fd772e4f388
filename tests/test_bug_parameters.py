"""The value that the parameter form offers for a bug which the protocol refuses."""

import pytest

import protocols
from protocols.bug_parameters import needed_values, offer_for_bug
from protocols.kernel import Mutation, Protocol, param, switch


class Picky(Protocol):
    n: int = param(3, lo=2, hi=9)
    cached: bool = switch(default=False)
    mutations = {name: Mutation(name, "", ()) for name in ("any", "many", "stale", "both")}  # noqa: RUF012

    def check(self) -> str | None:
        too_few = self.mutation in ("many", "both") and self.n < 5
        uncached = self.mutation in ("stale", "both") and not self.cached
        return "The bug cannot happen." if too_few or uncached else None


def test_the_nearest_single_value_is_found() -> None:
    needed = {bug: needed_values(Picky(), bug) for bug in Picky.mutations}
    assert needed == {"any": {}, "many": {"n": 5}, "stale": {"cached": True}, "both": None}


@pytest.mark.parametrize("slug", protocols.catalogue())
def test_every_bug_of_the_library_is_at_most_one_value_away(slug: str) -> None:
    for preset in protocols.describe(slug)["presets"]:
        protocol = protocols.parse(preset["query"]).protocol
        assert all(needed_values(protocol, bug) is not None for bug in protocol.mutations)


@pytest.mark.parametrize(
    "query",
    ["", "n=99", "mutation=unknown", "mutation=adds-up", "n=99&mutation=remove-wins"],
)
def test_nothing_is_offered_unless_the_bug_alone_is_refused(query: str) -> None:
    assert offer_for_bug(f"crdt/?{query}") is None
