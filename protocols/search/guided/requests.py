"""Random requests among those that a protocol declares."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.scenario.intervention import Args
from protocols.kernel.scenario.validation import choices
from protocols.search.random_walk.random_stream import RandomStream

REQUESTS_MAX: Final = 8
"""requests of one run"""
TRIALS: Final = 6
"""random requests that are tried until one has an effect"""
Requests = Mapping[str, list[tuple[str, dict[str, tuple[str, ...]]]]]
"""for each request: the nodes that take it, each with the choices of its arguments"""


def declared_requests(protocol: Protocol) -> Requests:
    """All requests that can be made."""
    found: dict[str, list[tuple[str, dict[str, tuple[str, ...]]]]] = {}
    for node, place in protocol.places.items():
        for name in place.seat.role.handlers.requests:
            if all((args := choices(place, name)).values()):
                found.setdefault(name, []).append((node, args))
    return found


def random_requests(
    requests: Requests, made: int, stream: RandomStream
) -> Iterator[tuple[str, str, Args]]:
    """Some candidates for the request after `made` others: each a node, a name and arguments."""
    for _ in range(TRIALS):
        name = stream.choice(list(requests))
        node, declared = stream.choice(requests[name])
        yield node, name, _random_arguments(declared, made, stream)


def _random_arguments(
    declared: Mapping[str, tuple[str, ...]], made: int, stream: RandomStream
) -> Args:
    """Mostly the next value: equal ones hide violations."""
    args = []
    for name, values in declared.items():
        is_next = stream.happens(80 if len(values) > REQUESTS_MAX else 40)
        number = made if is_next else stream.below(min(len(values), REQUESTS_MAX))
        args.append((name, values[number % len(values)]))
    return tuple(args)
