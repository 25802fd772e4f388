"""The steps of one node in an asynchronous run: deliveries, timeouts, crashes and requests.

A message that never arrives needs no step of its own. Only where a timer waits for it, dropping it
is a step. A delivery that changes nothing is none either.
"""

from __future__ import annotations

from collections.abc import Iterator

from protocols.kernel.authoring.fault import HardwareFault
from protocols.kernel.authoring.handler import Recovered, Started
from protocols.search.exhaustive.configuration import Local, Move
from protocols.search.exhaustive.fault_count import (
    COPY,
    DROP,
    FREE,
    POWER_LOSS,
    RECOVER,
    TIMER,
    WIPE,
)
from protocols.search.exhaustive.mailboxes import LEFT, TAKEN
from protocols.search.exhaustive.transitions import Transition, Transitions


def arrivals(space: Transitions, local: Local, envelope: int, blocks: bool) -> Iterator[Transition]:
    """The message is delivered, delivered with a copy left in transit, or dropped.

    `blocks`: another message waits behind it on a FIFO channel, so it matters even if it changes
    nothing.
    """
    if not local.up:
        return  # it may as well never arrive
    useful, endless = blocks, space.fault_counts.endless
    for reading in space.table.readings(envelope):
        for branch in space.branches(local, reading):
            if branch.idle and not blocks:
                continue
            useful = True
            move = Move("deliver", local.node, envelope, reading, branch)
            if not endless or space.boxes.fifo:
                yield from space.outcomes(move, FREE, local, branch, TAKEN)
            if endless or space.fault_counts.allows(COPY):
                price = FREE if endless else COPY
                yield from space.outcomes(move._replace(kind="copy"), price, local, branch, LEFT)
    if useful and space.fault_counts.allows(DROP):
        yield Move("drop", local.node, envelope), DROP, space.number(local), TAKEN, ()


def starts(space: Transitions, local: Local) -> Iterator[Transition]:
    """The node starts."""
    for branch in space.branches(local, space.table.stimulus(Started())):
        move = Move("start", local.node, branch=branch)
        yield from space.outcomes(move, FREE, local, branch, LEFT)


def alone(space: Transitions, local: Local) -> Iterator[Transition]:
    """The steps of a node without a message."""
    if not space.rounds:
        yield from () if space.patient else late(space, local)
        yield from crashes(space, local)
    yield from requests(space, local)


def early(space: Transitions, local: Local) -> Iterator[Transition]:
    """A timer fires although a message that matters is still in transit: a fault."""
    return timeouts(space, local, TIMER | space.fault_counts.timeout)


def late(space: Transitions, local: Local) -> Iterator[Transition]:
    """A timer fires when it may."""
    return timeouts(space, local, space.fault_counts.timeout)


def timeouts(space: Transitions, local: Local, price: int) -> Iterator[Transition]:
    """Each timer that is set fires, at this price."""
    for timer in local.timers:
        fired = local._replace(timers=tuple(one for one in local.timers if one != timer))
        for branch in space.branches(local, space.table.timeout(timer)):
            move = Move("fire", local.node, timer, branch=branch)
            yield from space.outcomes(move, price, fired, branch, LEFT)


def requests(space: Transitions, local: Local) -> Iterator[Transition]:
    """The next of the scenario's requests to this node, at any moment."""
    if not local.up or local.asked == len(space.requests[local.node]):
        return
    place, stimulus = space.requests[local.node][local.asked]
    asked = local._replace(asked=local.asked + 1)
    for branch in space.branches(local, stimulus):
        move = Move("request", local.node, place, branch=branch)
        yield from space.outcomes(move, FREE, asked, branch, LEFT)


def crashes(space: Transitions, local: Local) -> Iterator[Transition]:
    """A running node crashes or loses power, a crashed one restarts, and any loses its disk."""
    for stop in space.stops if local.up else ():
        move = Move("crash", local.node, power=stop == POWER_LOSS)
        yield move, stop, *space.crashed(local, LEFT, stop), ()
    if not local.up and space.fault_counts.allows(RECOVER):
        yield from _restarts(space, local, "recover", RECOVER)
    if space.fault_counts.allows(WIPE):
        yield from _restarts(space, space.down(local, HardwareFault.EMPTY_DISK), "wipe", WIPE)


def _restarts(space: Transitions, local: Local, kind: str, price: int) -> Iterator[Transition]:
    up = local._replace(up=True)
    for branch in space.branches(up, space.table.stimulus(Recovered())):
        yield from space.outcomes(Move(kind, local.node, branch=branch), price, up, branch, LEFT)
