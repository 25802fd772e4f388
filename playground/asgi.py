"""The ASGI application: HTTP and WebSocket. It is tested with Daphne."""

from __future__ import annotations

import os

from channels.routing import ProtocolTypeRouter, URLRouter
from django.core.asgi import get_asgi_application

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "playground.settings")
pages = get_asgi_application()  # sets Django up, which the imports below need

from django.conf import settings  # noqa: E402

from playground.infrastructure.long_polling.endpoint import LongPolling  # noqa: E402
from playground.infrastructure.security.origin import same_origin  # noqa: E402
from playground.infrastructure.security.proxy import behind_proxies  # noqa: E402
from playground.infrastructure.static_files.bundle_cache import BundleCache  # noqa: E402
from playground.urls import sockets  # noqa: E402

consumers = URLRouter(sockets)
long_polling = LongPolling(consumers, BundleCache(pages))
router = ProtocolTypeRouter({"http": long_polling, "websocket": same_origin(consumers)})
application = behind_proxies(settings.ENVIRONMENT.proxies, router)
