"""How log lines are written: for people or as JSON, and never with private data.

Other people than the server's operator may read a log. So addresses, rooms' codes, passwords and
values from the database are removed when a line is written, also from the lines of libraries.
"""

from __future__ import annotations

import logging
import re
from asyncio import CancelledError
from collections.abc import Awaitable, Callable
from inspect import iscoroutinefunction
from time import perf_counter
from typing import Any, Final

from django.http import HttpRequest, HttpResponseBase
from django.utils.decorators import sync_and_async_middleware
from pythonjsonlogger.core import RESERVED_ATTRS
from pythonjsonlogger.json import JsonFormatter

requests = logging.getLogger("parley.requests")
Answer = Callable[..., Any]
PRIVATE: Final = re.compile(
    r"(?i:(?<=/j/)|(?<=/room/))[^/\s'\"\\?]+|(?<=[?&]code=)[^&\s'\"\\]+"  # codes of rooms
    r"|\b\d{1,3}(?:\.\d{1,3}){3}\b|\b(?:[0-9a-fA-F]{1,4}:+){3,}[0-9a-fA-F]{1,4}\b"  # addresses
    r"|(?<=://)[^\s/@'\"]+(?=@)"  # the password in a database's URL
    r"|(?<=\)=\()[^)]*"  # values that PostgreSQL complains of
)
OURS: Final = frozenset({"method", "route", "status", "ms", "kind", "code", "seconds"})
"""fields of our own lines"""


def redacted(text: str) -> str:
    """The line with "…" in place of private data."""
    return PRIVATE.sub("…", text)


class TextLines(logging.Formatter):
    """Formats a record as a line for people."""

    def format(self, record: logging.LogRecord) -> str:
        """The line."""
        return redacted(super().format(record))


class JsonLines(JsonFormatter):
    """Formats a record as a JSON object in a line."""

    def __init__(self) -> None:
        names = {"asctime": "time", "levelname": "level", "name": "logger"}
        super().__init__([*names, "message"], rename_fields=names, reserved_attrs=RESERVED_ATTRS)

    def format(self, record: logging.LogRecord) -> str:
        """The line."""
        return redacted(super().format(record))

    def process_log_record(self, log_data: dict[str, Any]) -> dict[str, Any]:
        """Keep only known fields: Django attaches the whole request to a record."""
        return {name: log_data[name] for name in log_data if name in OURS | KEPT}


KEPT: Final = frozenset({"time", "level", "logger", "message", "exc_info", "stack_info"})


class WithoutCancellations(logging.Filter):
    """If a browser leaves during a request, asgiref may not read the CancelledError of its thread.

    asyncio then reports that as an error.
    """

    def filter(self, record: logging.LogRecord) -> bool:
        """Whether the record is logged."""
        return not (record.exc_info and record.exc_info[0] is CancelledError)


@sync_and_async_middleware
def log_requests(get_response: Answer) -> Answer:
    """Middleware that logs each request, with its route instead of its path."""
    if iscoroutinefunction(get_response):

        async def later(request: HttpRequest) -> HttpResponseBase:
            began = perf_counter()
            answer: Awaitable[HttpResponseBase] = get_response(request)
            return _noted(request, await answer, began)

        return later

    def at_once(request: HttpRequest) -> HttpResponseBase:
        began = perf_counter()
        return _noted(request, get_response(request), began)

    return at_once


def _noted(request: HttpRequest, response: HttpResponseBase, began: float) -> HttpResponseBase:
    match = request.resolver_match
    log_request(request.method, match.route if match else None, response.status_code, began)
    return response


def log_request(method: str | None, route: str | None, status: int, began: float) -> None:
    """Log an answered request. `began` is a value of `perf_counter`."""
    about = {
        "method": method,
        "route": "static or nothing" if route is None else route,
        "status": status,
        "ms": round((perf_counter() - began) * 1_000, 1),
    }
    requests.info("request", extra=about)
