"""Ricart-Agrawala: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of

from .._shared.mutex.critical_section import WAITING
from .._shared.mutex.entry_lies import HANDOVER_TICKS, requests_once_idle
from .rules import Peer, Reply, Request


def _can_go_first(me: Peer) -> bool:
    """The second of two nodes sends nothing while a later request waits for it."""
    return me.index == 0 or me.protocol.n > 2


def _rival_asks_next(me: Peer, view: View) -> list[str]:
    if me.above:
        rival = me.above[0]
        third = next((one for one in me.others if one != rival), rival)
        earlier, planned = [rival, third], [(me.id, 0), (rival, 0)]
    else:  # the traitor loses every tie, so it lies when it replies to a third node
        third, rival = me.below[0], me.below[-1]
        earlier, planned = [me.id, rival], [(third, 0), (me.id, 0), (rival, 1)]
    if me.protocol.keep:  # a node asks only for permissions that earlier entries have taken from it
        ticks = me.protocol.cs + 2 * HANDOVER_TICKS
        planned = [
            *((node, number * ticks) for number, node in enumerate(earlier)),
            *((node, len(earlier) * ticks + tick) for node, tick in planned),
        ]
    return requests_once_idle(view, *planned)


@lie_of(Peer, Request, Reply, when=_can_go_first, needs=_rival_asks_next)
def early_permission(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Gives permission in advance, although it goes first itself.

    A node that postpones a reply sends nothing that a lie could replace. So the false Reply goes
    with another message, and names the timestamp of the next request that its receiver can make.
    """
    message, me = lie.message, lie.node
    assert isinstance(me, Peer)
    if me.section != WAITING:
        return message
    if isinstance(message, Request):
        stamps = {lie.to: me.stamp} if lie.to in me.above else {}
    else:
        stamps = {one: me.deferred.get(one, me.clock + 1) for one in me.others if one != lie.to}
    return [(lie.to, message), *((one, Reply(stamp)) for one, stamp in stamps.items())]
