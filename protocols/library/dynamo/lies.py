"""Dynamo: what a traitor sends."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Lie, Message, View, lie_of

from .messages import Found, Result, Store
from .ring import KEYS
from .rules import Server
from .versions import ITEMS, Version, context_of, counter_of, merged_cart

PUT_TICKS: Final = 8  # until the client has its reply


def _own_keys(me: Server) -> list[str]:
    return [key for key in KEYS if me.id in me.protocol.homes(key)]


def _get_of_filled_cart(me: Server, _view: View) -> list[str]:
    keys = _own_keys(me) or [KEYS[0]]
    if filled := [key for key in keys if merged_cart(me.versions_of(key))]:
        return [f"request:c1:get:key={filled[0]}"]
    return [
        f"request:c1:add:key={keys[0]},item={ITEMS[0]}",
        f"request:c1:get:key={keys[0]}@{PUT_TICKS}",
    ]


@lie_of(Server, Found, Result, Store, when=_own_keys, needs=_get_of_filled_cart)
def emptied_cart(lie: Lie) -> Message:
    """Passes off an empty cart as the newest version."""
    message = lie.message
    assert isinstance(message, Found | Result | Store)
    if not merged_cart(message.versions):
        return message
    me, context = lie.node.id, context_of(message.versions)
    return message.but(versions=(Version(me, counter_of(me, context) + 1, context, ()),))
