"""Daphne's server and Twisted's reactor. Import them from here, before any other part of Daphne:
its import fixes the event loop.
"""

import asyncio
from typing import Any

from twisted.internet import asyncioreactor

from protocols.operating_system.network import BatchedSelector, needs_batched_selector

if needs_batched_selector():
    asyncioreactor.install(asyncio.SelectorEventLoop(BatchedSelector()))  # type: ignore[no-untyped-call]

from daphne.server import Server
from twisted.internet import reactor as _reactor

__all__ = ["Server", "reactor"]
reactor: Any = _reactor
