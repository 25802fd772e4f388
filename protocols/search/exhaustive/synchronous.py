"""The steps of one node in synchronous rounds: it begins the round, then its messages arrive."""

from __future__ import annotations

from collections.abc import Iterator

from protocols.search.exhaustive.configuration import Local, Move
from protocols.search.exhaustive.fault_count import DROP, FREE, POWER_LOSS
from protocols.search.exhaustive.mailboxes import LEFT, TAKEN
from protocols.search.exhaustive.transitions import Transition, Transitions


def acts(space: Transitions, local: Local, number: int) -> Iterator[Transition]:
    """The node begins the round. A crash makes a difference only here and between its sends."""
    ready = local._replace(letters=())
    if not local.up:
        yield Move("skip", local.node, number), FREE, space.number(ready), LEFT, ()
        return
    for branch in space.branches(local, space.table.round(number, local.letters)):
        move = Move("act", local.node, number, -1, branch)
        yield from space.outcomes(move, FREE, ready, branch, LEFT)
    for stop in space.stops:
        move = Move("crash", local.node, number, power=stop == POWER_LOSS)
        yield move, stop, *space.crashed(ready, LEFT, stop), ()


def arrivals(space: Transitions, local: Local, envelope: int) -> Iterator[Transition]:
    """The message is read when the next round begins, unless the node has a handler for it."""
    same = space.number(local)
    if not local.up:
        yield Move("lose", local.node, envelope), FREE, same, TAKEN, ()
        return
    if space.table.envelopes[envelope].lying:
        yield Move("withhold", local.node, envelope), FREE, same, TAKEN, ()
    if space.fault_counts.allows(DROP):
        yield Move("drop", local.node, envelope), DROP, same, TAKEN, ()
    for reading in space.table.readings(envelope):
        move = Move("deliver", local.node, envelope, reading)
        if not answers(space, envelope):
            read = local._replace(letters=tuple(sorted((*local.letters, reading))))
            yield move, FREE, space.number(read), TAKEN, ()
            continue
        for branch in space.branches(local, reading):
            done = move._replace(branch=branch)
            yield from space.outcomes(done, FREE, local, branch, TAKEN)


def answers(space: Transitions, envelope: int) -> bool:
    """Whether the receiver handles this message immediately, not in the next round."""
    held = space.table.envelopes[envelope]
    role = space.machine.places[space.table.nodes[held.receiver]].seat.role
    return held.message.kind in role.handlers.messages
