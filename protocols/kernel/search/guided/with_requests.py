"""The search by macro-steps in variants of a scenario, each with a few random requests."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import count, islice
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault
from protocols.kernel.authoring.free_play import usual_requests_of
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.search.counterexample.counterexample import Found
from protocols.kernel.search.counterexample.fault_bounds import tolerated_faults
from protocols.kernel.search.counterexample.shrink import shrink_found
from protocols.kernel.search.guided.disturbances import declared_requests, random_arguments
from protocols.kernel.search.guided.variants import Variants
from protocols.kernel.search.macro_steps.to_scenario import search_macro_steps
from protocols.kernel.search.random_walk.random_stream import RandomStream

DUPLICATE: Final = Fault.DUPLICATE
DEEP_TURNS: Final = 14
"""enough for violations that need four elections among three nodes"""


class Attempt(NamedTuple):
    """One search by macro-steps. Each request and each kind of fault multiplies its positions.

    Without `has_crashes` the only fault is a duplicate: partitions stand in for most crashes.
    """

    protocol: Protocol
    requests: int
    has_crashes: bool
    turns: int


def macro_step_turns(
    scenario: Scenario,
    variants: Variants,
    faults: Mapping[AnyFault, int] | None,
    names: tuple[str, ...],
    stream: RandomStream,
) -> Iterator[Found | None]:
    """Endless turns, each with the violation that it found."""
    for protocol, requests, has_crashes, turns in _attempts(variants, stream):
        variant = scenario._replace(protocol=protocol).doing(_requests(protocol, requests, stream))
        bounds = tolerated_faults(protocol) if faults is None else faults
        some = {kind: 1 for kind in bounds if bounds[kind] and (has_crashes or kind is DUPLICATE)}
        for came in islice(search_macro_steps(variant, some, names, shrink_found), turns):
            yield came.found
        yield None


def _attempts(variants: Variants, stream: RandomStream) -> Iterator[Attempt]:
    """Short ones without requests, a deep one in the main variant, then longer and longer ones."""
    yield Attempt(variants.main, requests=0, has_crashes=True, turns=1)
    yield Attempt(variants.given, requests=0, has_crashes=True, turns=1)
    yield Attempt(variants.main, requests=3, has_crashes=False, turns=DEEP_TURNS)
    for turns in count(4):
        yield Attempt(variants.draw(stream), stream.choice((2, 3)), stream.happens(30), turns)


def _requests(protocol: Protocol, wanted: int, stream: RandomStream) -> Iterator[Request]:
    """Mostly the usual request, in turn for the first two nodes that take it."""
    declared = declared_requests(protocol)
    usual = [one.request for one in usual_requests_of(type(protocol)) if one.request in declared]
    for number in range(wanted if declared else 0):
        is_usual = number == 0 or stream.happens(60)
        name = [*usual, *declared][0] if is_usual else stream.choice(list(declared))
        takers = declared[name][:2]
        node, choices = takers[number % len(takers)]
        yield Request(node, name, random_arguments(choices, number, stream), number)
