"""Connects to Redis in the one way that suits all its uses here.

Only several workers need Redis, so an installed Parley may not have its package. The modules that a
server always imports therefore take `RedisError` from here.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from django.core.exceptions import ImproperlyConfigured

if TYPE_CHECKING:
    from redis.asyncio import Redis
    from redis.exceptions import RedisError
else:
    try:
        from redis.exceptions import RedisError
    except ModuleNotFoundError:

        class RedisError(Exception):
            """Never raised: without the package nothing connects to Redis."""


__all__ = ["RedisError", "checked_redis_url", "redis_client"]


def checked_redis_url(url: str) -> str:
    """REDIS_URL, which may be empty. Raises ImproperlyConfigured if the client cannot read it."""
    if not url:
        return url
    # Not passed on, because their texts may quote the password.
    with suppress(ValueError, TypeError, RedisError):
        # This reads the address and checks the parameters' names, but does not connect yet.
        redis_client(url, 1).connection_pool.make_connection()  # type: ignore[no-untyped-call]
        # The client would read a password such as 12/3 as a port, and ignore the real host.
        _, host, path, query, fragment = urlsplit(url)
        if ":" not in host or "@" not in path + query.partition("=")[0] + fragment:
            return url
    raise ImproperlyConfigured(
        "REDIS_URL must look like redis://:password@host:port/0 or unix:///folder/file, with only "
        "parameters that redis-py knows, and with %2F, %3F, %23, %5B and %5D for /, ?, #, [ and ] "
        "in the password."
    )


def redis_client(url: str, connect_seconds: float, **options: Any) -> Redis:
    """A client that tries once and has no time limit for answers: callers use `asyncio.timeout`.

    The client's own limit would close idle connections.
    """
    from redis.asyncio import Redis  # noqa: PLC0415 - may be missing, see above
    from redis.asyncio.retry import Retry  # noqa: PLC0415
    from redis.backoff import NoBackoff  # noqa: PLC0415

    options |= {"socket_timeout": None, "socket_connect_timeout": connect_seconds}
    return Redis.from_url(url, retry=Retry(NoBackoff(), 0), **options)
