"""The value that the parameter form offers for a bug that is refused or has no effect."""

import pytest

import protocols
from protocols.kernel import Mutation, Protocol, param, switch
from protocols.search.bug_parameters import needed_values, offer_for_bug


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
def test_every_bug_of_the_library_can_be_reached(slug: str) -> None:
    about = protocols.describe(slug)
    start = protocols.parse(about["free_play"]).protocol
    assert all(needed_values(start, bug) is not None for bug in start.mutations)
    for preset in about["presets"]:
        protocol = protocols.parse(preset["query"]).protocol
        if (bug := getattr(protocol, "mutation", "")) in protocol.mutations:
            assert needed_values(protocol, bug) == {}, preset["query"]


@pytest.mark.parametrize(
    ("text", "label"),
    [
        ("raft/?n=5&mutation=half-is-enough", "Set “Servers” to 4"),
        ("payments/?keys=0&mutation=short-lived-keys", "Turn on “Idempotency keys”"),
        ("nakamoto/?attack=none&mutation=counts-blocks", "Set “Attack” to double-spend"),
        ("nakamoto/?attack=double-spend&mutation=counts-blocks", "Turn on “Easy blocks”"),
    ],
)
def test_a_bug_without_effect_comes_with_an_offer(text: str, label: str) -> None:
    assert offer_for_bug(text)["label"] == label


@pytest.mark.parametrize(
    "query",
    ["", "n=99", "mutation=unknown", "mutation=adds-up", "n=99&mutation=remove-wins"],
)
def test_nothing_is_offered_unless_the_bug_alone_is_refused(query: str) -> None:
    assert offer_for_bug(f"crdt/?{query}") is None
