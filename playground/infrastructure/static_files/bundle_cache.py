"""Repeats Django's answers for bundled scripts and style sheets from memory.

WhiteNoise is synchronous, so each of its files passes between threads many times. That takes
several milliseconds, and the first diagram of a page waits for five files.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from http import HTTPStatus
from time import perf_counter
from typing import Any, Final

from playground.infrastructure.monitoring.logs import log_request

Message = dict[str, Any]
Application = Callable[..., Awaitable[Any]]
Key = tuple[str, str, bytes]

FOLDER: Final = "/static/bundles/"
ANSWERS_MAX: Final = 64
"""A stage has eight files, and browsers differ in the encodings that they accept."""


class BundleCache:
    """An ASGI application for HTTP that keeps the latest immutable bundles of `pages`."""

    def __init__(self, pages: Application) -> None:
        self._pages = pages
        self._answers: dict[Key, tuple[Message, bytes]] = {}  # the least recently used is first

    async def __call__(self, scope: Message, receive: Any, send: Any) -> None:
        """A repeated answer has all the headers of the first."""
        key = _key(scope)
        if key is None:
            await self._pages(scope, receive, send)
        elif key in self._answers:
            began = perf_counter()
            start, body = self._answers[key] = self._answers.pop(key)
            await send(start)
            await send({"type": "http.response.body", "body": body})
            log_request("GET", None, start["status"], began)
        else:
            await self._pages(scope, receive, self._keeping(key, send))

    def _keeping(self, key: Key, send: Any) -> Callable[[Message], Awaitable[None]]:
        """A `send` that also keeps the answer, once it is complete."""
        messages: list[Message] = []

        async def send_and_keep(message: Message) -> None:
            messages.append(message)
            start, *parts = messages
            if parts and not message.get("more_body") and _is_immutable(start):
                self._answers[key] = start, b"".join(part.get("body", b"") for part in parts)
                if len(self._answers) > ANSWERS_MAX:
                    del self._answers[next(iter(self._answers))]
            await send(message)

        return send_and_keep


def _key(scope: Message) -> Key | None:
    """All that the answer depends on; None unless the request is for a whole bundle."""
    path, headers = scope["path"], scope["headers"]
    if scope["method"] != "GET" or not (path.startswith(FOLDER) and path.endswith((".js", ".css"))):
        return None
    if any(name == b"range" or name.startswith(b"if-") for name, _ in headers):
        return None
    encodings = b",".join(value for name, value in headers if name == b"accept-encoding")
    return path, scope.get("scheme", "http"), encodings  # only https gets the header for HSTS


def _is_immutable(start: Message) -> bool:
    return start["status"] == HTTPStatus.OK and any(
        name.lower() == b"cache-control" and b"immutable" in value
        for name, value in start["headers"]
    )
