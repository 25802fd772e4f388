"""Answers the POST requests under /poll/.

/poll/, /poll/room/ and /poll/lab/ carry the frames of the three WebSockets, with the same origin
check and limits. The query argument `c` is the connection's random id. Each answer is
`{"frames": […], "closed": CODE or null}`, as gzip if it is long and the client accepts that.

- `action=open` opens the connection, and `action=close` or a long silence closes it.
- `action=send&count=N`: the body has one frame on each line; N frames were sent before.
- `action=receive&count=N&wait=S` acknowledges N frames, and waits up to S seconds for the next.

A wrong origin gets 403 with a close code. The page then names the missing setting, which a refused
WebSocket cannot tell it.
"""

from __future__ import annotations

import asyncio
from http import HTTPStatus
from typing import Annotated, Any, Final, Literal
from urllib.parse import parse_qsl

import msgspec
from django.middleware.gzip import re_accepts_gzip

from playground.infrastructure.long_polling.answer_body import (
    gzipped_body,
    is_worth_compressing,
    plain_body,
)
from playground.infrastructure.long_polling.connection import (
    ABNORMAL_CLOSURE,
    NORMAL_CLOSURE,
    Answer,
    Connection,
)
from playground.infrastructure.monitoring.health import Readiness
from playground.infrastructure.security.origin import Application, Scope, allowed
from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.close_codes import CloseCode

PREFIX: Final = "/poll/"
HEADERS: Final = (
    (b"content-type", b"application/json"),
    (b"cache-control", b"no-store"),
    (b"x-content-type-options", b"nosniff"),
)


class Query(msgspec.Struct, frozen=True, rename={"id": "c"}):
    """The query string of a request. `count` frames were sent, or received, before it."""

    id: Annotated[str, msgspec.Meta(min_length=16, max_length=64)]
    action: Literal["open", "send", "receive", "close"]
    count: Annotated[int, msgspec.Meta(ge=0)] = 0
    wait: Annotated[int, msgspec.Meta(ge=0, le=socket_limits.polling_wait_max_seconds)] = 0


class LongPolling:
    """An ASGI application that connects /poll/… to `sockets` and leaves the rest to `pages`."""

    def __init__(self, sockets: Application, pages: Application) -> None:
        self._sockets = sockets
        self._pages = pages
        self._connections: dict[str, Connection] = {}
        self._expiries: dict[str, asyncio.TimerHandle] = {}

    async def __call__(self, scope: Scope, receive: Any, send: Any) -> None:
        """Only POST is used: browsers send their Origin with it, and proxies do not cache it."""
        if scope["method"] != "POST" or not scope["path"].startswith(PREFIX):
            await self._pages(scope, receive, send)
            return
        status, answer = await self._respond(_as_websocket(scope), receive)
        headers: list[tuple[bytes, bytes]] = [*HEADERS]
        if is_worth_compressing(answer) and _accepts_gzip(scope):
            body = await gzipped_body(answer)
            headers.append((b"content-encoding", b"gzip"))
        else:
            body = plain_body(answer)
        headers.append((b"content-length", b"%d" % len(body)))
        await send({"type": "http.response.start", "status": int(status), "headers": headers})
        await send({"type": "http.response.body", "body": body})

    def count_open(self, kind: str) -> int:
        """How many connections of this kind are open."""
        return sum(one.kind == kind and not one.closed for one in self._connections.values())

    def close_all(self, code: CloseCode) -> None:
        """Close every connection, which answers all waiting requests."""
        for connection in self._connections.values():
            connection.close(code)

    async def _respond(self, scope: Scope, receive: Any) -> tuple[HTTPStatus, Answer]:
        if not allowed(scope):
            return HTTPStatus.FORBIDDEN, Answer(closed=CloseCode.ADDRESS)
        try:
            arguments = dict(parse_qsl(scope["query_string"].decode()))
            query = msgspec.convert(arguments, Query, strict=False)
            body = await _read_body(receive)
        except ValueError, msgspec.ValidationError:
            return HTTPStatus.BAD_REQUEST, Answer(closed=ABNORMAL_CLOSURE)
        watcher = asyncio.create_task(self._remove_on_disconnect(query.id, receive))
        try:
            return HTTPStatus.OK, await self._perform(query, scope, body)
        finally:
            watcher.cancel()

    async def _remove_on_disconnect(self, connection_id: str, receive: Any) -> None:
        """A client that abandons a waiting request has left. No other event follows the body."""
        await receive()
        if connection_id in self._connections:
            self._remove(connection_id, ABNORMAL_CLOSURE)

    async def _perform(self, query: Query, scope: Scope, body: str) -> Answer:
        connection = self._connections.get(query.id)
        if connection is None:
            opening = query.action == "open"
            return self._open(query.id, scope) if opening else Answer(closed=ABNORMAL_CLOSURE)
        if not connection.closed:
            self._expiries[query.id].cancel()
            self._expire_later(query.id)
        match query.action:
            case "receive":
                return await connection.frames_after(query.count, query.wait)
            case "send":
                connection.deliver(query.count, body.split("\n"))
            case "close":
                self._remove(query.id, NORMAL_CLOSURE)
        return Answer()

    def _open(self, connection_id: str, scope: Scope) -> Answer:
        if Readiness.stopping:
            return Answer(closed=CloseCode.RESTART)
        if len(self._connections) >= socket_limits.polling_connections_max:
            return Answer(closed=CloseCode.FULL)
        self._connections[connection_id] = Connection(self._sockets, scope)
        self._expire_later(connection_id)
        return Answer()

    def _expire_later(self, connection_id: str) -> None:
        self._expiries[connection_id] = asyncio.get_running_loop().call_later(
            socket_limits.polling_idle_seconds, self._remove, connection_id, CloseCode.STALLED
        )

    def _remove(self, connection_id: str, code: int) -> None:
        self._expiries.pop(connection_id).cancel()
        self._connections.pop(connection_id).close(code)


def _accepts_gzip(scope: Scope) -> bool:
    accepted = b",".join(value for name, value in scope["headers"] if name == b"accept-encoding")
    return bool(re_accepts_gzip.search(accepted.decode("latin-1")))


def _as_websocket(scope: Scope) -> Scope:
    """The scope that the same client would have on the WebSocket."""
    return scope | {
        "type": "websocket",
        "scheme": "wss" if scope.get("scheme") == "https" else "ws",
        "path": "/ws/" + scope["path"].removeprefix(PREFIX),
    }


async def _read_body(receive: Any) -> str:
    """Raises ValueError if the body is incomplete, too long or not UTF-8."""
    body = b""
    while True:
        event = await receive()
        body += event.get("body", b"")
        if event["type"] != "http.request" or len(body) > socket_limits.polling_body_max_bytes:
            raise ValueError("the body is incomplete or too long")
        if not event.get("more_body"):
            return body.decode()
