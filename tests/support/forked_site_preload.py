"""Loads the slow parts of a server's start, in the process from which `ForkedSite` forks.

Nothing here may read a setting or import Twisted's reactor, whose event loop cannot be shared.
"""

import gc
import sys
from importlib import import_module

from protocols import catalogue

MODULES = (
    *("autobahn.twisted.websocket", "twisted.internet.endpoints", "twisted.web.http"),
    *("django.core.handlers.asgi", "django.core.management", "django.db.models"),
    *("markdown_it", "prometheus_client", "redis.asyncio", "sqlparse"),
    *("protocols.frontends.stage", "protocols.pictures", "protocols.search.jobs"),
    "protocols.teaching.lessons.reader",
)

gc.disable()  # as the server does while it starts
for name in MODULES:
    import_module(name)
catalogue()
gc.freeze()
gc.enable()
assert "twisted.internet.reactor" not in sys.modules
