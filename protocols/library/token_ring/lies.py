"""Token ring: what a traitor sends."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Lie, Message, View, lie_of

from .._shared.mutex.critical_section import INSIDE, OUTSIDE
from .rules import Station, Token, number_after, number_parts

REQUEST_DELAY_TICKS: Final = 2  # from the state that `needs` reads to its first request


def _ticks_until_entry(me: Station, view: View) -> int:
    """Counted from the first request. A node that is inside counts as if it had just entered."""
    if me.section == INSIDE:
        return 0
    ring = list(view.each(Station))
    latest = max(ring, key=lambda one: number_parts(one.seen))
    steps = latest.distance_to(me.id) or len(ring)
    busy = [one for one in ring if one is not me and one.section != OUTSIDE]
    on_the_way = [one for one in busy if latest.distance_to(one.id) < steps]
    ticks = steps + len(on_the_way) * me.protocol.cs - REQUEST_DELAY_TICKS
    if ticks <= 0 and me.section == OUTSIDE:  # the token passes before the request
        ticks += len(ring) + len(busy) * me.protocol.cs
    return max(ticks, 0)


def _next_two_wait(me: Station, view: View) -> list[str]:
    """They ask when the traitor enters; an earlier request could be served before its own."""
    first = me.successor(me.id)
    tick = _ticks_until_entry(me, view)
    own = [f"request:{me.id}:want"] if me.section == OUTSIDE else []
    return own + [f"request:{one}:want@{tick}" for one in (first, me.successor(first))]


@lie_of(Station, Token, needs=_next_two_wait)
def two_tokens(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Forges a second token when it leaves the critical section.

    The forged token has the next generation, so every check prefers it to the real one.
    """
    token, me = lie.message, lie.node
    assert isinstance(token, Token)
    assert isinstance(me, Station)
    held = number_after(f"{token.generation}.{token.seq}", -me.distance_to(lie.to))
    second = me.successor(lie.to)
    # An unused token passes in every round, and a lie each time would fill the diagram.
    if second == me.id or not (lie.is_single or held in me.entries[-1:]):
        return token
    generation = f"{number_parts(me.seen)[0] + 1}.{me.id}"
    return [(lie.to, token), (second, Token(generation, me.distance_to(second)))]
