"""The one hub of this process, with the jobs that run beside it."""

from __future__ import annotations

import asyncio
from weakref import WeakKeyDictionary

from playground.features.rooms.live.game_clock import keep_time
from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.presence_counter import PresenceCounter
from playground.features.rooms.live.vote_counter import keep_counting
from playground.features.rooms.live.wake_ups import wake_ups
from playground.infrastructure.database.database_threads import the_database

_hubs: WeakKeyDictionary[asyncio.AbstractEventLoop, Hub] = WeakKeyDictionary()


def the_hub() -> Hub:
    """The hub of the running event loop, started on first use. A server has one loop; each test has
    its own, and so its own hub.
    """
    loop = asyncio.get_running_loop()
    if loop not in _hubs:
        hub = _hubs[loop] = Hub(the_database(), wake_ups())
        hub.start(PresenceCounter(hub).keep(), keep_counting(hub), keep_time(hub))
    return _hubs[loop]
