"""The search by macro-steps in variants of a scenario, each with a few random requests."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import islice
from typing import Final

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

TURNS_FIRST: Final = 5
"""turns of the first variant; each further one gets one more"""
REQUESTS: Final = (2, 3, 3)
"""how many requests a variant gets"""


def macro_step_turns(
    scenario: Scenario,
    variants: Variants,
    faults: Mapping[AnyFault, int] | None,
    names: tuple[str, ...],
    stream: RandomStream,
) -> Iterator[Found | None]:
    """Endless turns, each with the violation that it found."""
    turns = TURNS_FIRST
    while True:
        protocol = variants.main if turns <= TURNS_FIRST + 1 else variants.draw(stream)
        variant = scenario._replace(protocol=protocol).doing(_requests(protocol, stream))
        bounds = tolerated_faults(protocol) if faults is None else faults
        # Partitions stand in for most crashes, and each kind of fault multiplies the positions.
        kept = tuple(bounds) if turns % 2 else (Fault.DUPLICATE,)
        some = {kind: min(bounds[kind], 1) for kind in kept if kind in bounds}
        for came in islice(search_macro_steps(variant, some, names, shrink_found), turns):
            yield came.found
        yield None
        turns += 1


def _requests(protocol: Protocol, stream: RandomStream) -> Iterator[Request]:
    """Mostly the usual request, for the first two nodes that take it."""
    declared = declared_requests(protocol)
    usual = [one.request for one in usual_requests_of(type(protocol)) if one.request in declared]
    for number in range(stream.choice(REQUESTS) if declared else 0):
        is_usual = number == 0 or stream.happens(60)
        name = [*usual, *declared][0] if is_usual else stream.choice(list(declared))
        takers = declared[name]
        node, choices = (
            takers[min(number, 1) % len(takers)] if number < 2 else stream.choice(takers[:2])
        )
        yield Request(node, name, random_arguments(choices, number, stream), number)
