"""Checks who may open a WebSocket: our own pages, and programs on this machine.

A browser lets any page open a socket to any address and only sends the page's Origin, so the server
has to check it. Channels' `AllowedHostsOriginValidator` compares only host names: it lets `http://`
pages into an `https://` site, and pages of any other port. Here scheme, host and port must all be
ours; only behind the tunnel of `--public` may the scheme differ, or the Origin be the server's own
loopback address.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Awaitable, Callable
from typing import Any
from urllib.parse import urlsplit

from channels.security.websocket import WebsocketDenier
from django.conf import settings
from django.http.request import split_domain_port, validate_host

from playground.infrastructure.monitoring.address_advice import SET_ADDRESS, advise_once

Scope = dict[str, Any]
Application = Callable[..., Awaitable[Any]]
DEFAULT_PORTS = {"http": 80, "https": 443, "ws": 80, "wss": 443}
SECURE = {"ws": "http", "wss": "https"}
LOOPBACK_HOSTS = ("localhost", "127.0.0.1", "[::1]")
FOREIGN_PAGE = "A page could not connect, because its address is not this server's."


def same_origin(application: Application) -> Application:
    """The application behind the check; a socket that fails it is refused with a 403."""

    async def guarded(scope: Scope, receive: Any, send: Any) -> Any:
        chosen = application if allowed(scope) else WebsocketDenier()
        return await chosen(scope, receive, send)

    return guarded


def allowed(scope: Scope) -> bool:
    """Whether this handshake may go on.

    Without an Origin the client is a program (a test, a script, a notebook), because every browser
    sends one. A program could claim any Origin, so refusing it protects nobody, and there is no
    cookie that it could misuse. Still only programs on this machine are let in, and only if no
    public address is set: behind a proxy every client seems to come from this machine.
    """
    hosts, origins = _values(scope, b"host"), _values(scope, b"origin")
    if len(hosts) != 1 or len(origins) > 1:
        return False  # which of two would count is anybody's guess
    host = hosts[0]
    name, _ = split_domain_port(host)
    if not name or not validate_host(name, settings.ALLOWED_HOSTS):
        return False
    if not origins:
        return not settings.BASE_URL and _from_loopback(scope)
    origin = _parts(origins[0])
    if origin is None:
        return False
    ours = origin in map(_parts, _our_origins(scope, host))
    if not ours:
        advise_once(FOREIGN_PAGE, SET_ADDRESS)
    return ours


def _our_origins(scope: Scope, host: str) -> list[str]:
    if settings.ENVIRONMENT.tunnel:
        # A tunnel may rewrite Host, serve its name with both schemes, and not tell which was used.
        places = [host, urlsplit(settings.BASE_URL).netloc]
        # It may also keep Host, and rewrite Origin to the address to which it forwards.
        if server := scope.get("server"):
            places += [f"{name}:{server[1]}" for name in LOOPBACK_HOSTS]
        return [f"{scheme}://{place}" for scheme in ("http", "https") for place in places]
    scheme = scope.get("scheme", "ws")
    return [settings.BASE_URL or f"{SECURE.get(scheme, scheme)}://{host}"]


def _values(scope: Scope, name: bytes) -> list[str]:
    found = [value for key, value in scope.get("headers", []) if key.lower() == name]
    return [value.decode("latin-1") for value in found]


def _parts(url: str) -> tuple[str, str, int] | None:
    """Scheme, host and port; None if it is not the origin of a web page (`null`, a bad port, a
    path).
    """
    try:
        parts = urlsplit(url)
        port = parts.port or DEFAULT_PORTS.get(parts.scheme)
    except ValueError:
        return None
    if not parts.hostname or port is None or parts.path or parts.query or parts.username:
        return None
    return parts.scheme, parts.hostname, port


def _from_loopback(scope: Scope) -> bool:
    host, _ = scope.get("client") or ("", 0)
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False  # no address at all, such as a socket file's
