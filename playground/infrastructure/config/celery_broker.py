"""REDIS_URL as Celery's settings.

Celery reads such an address differently from redis-py: it knows other parameters, and with
`rediss://` it verifies no certificate. So redis-py reads the address, and Celery gets the parts.
"""

from __future__ import annotations

from typing import Any, Final, NamedTuple
from urllib.parse import quote, urlencode

from django.core.exceptions import ImproperlyConfigured

TRANSPORT_OPTIONS: Final[tuple[str, ...]] = (
    *("client_name", "health_check_interval", "max_connections", "retry_on_timeout"),
    *("socket_connect_timeout", "socket_keepalive", "socket_timeout"),
)
"""the parameters of redis-py that Celery passes on for every kind of connection"""


class Broker(NamedTuple):
    """Celery's `broker_url`, `broker_use_ssl` and `broker_transport_options`."""

    url: str
    ssl: dict[str, Any]
    options: dict[str, Any]


def celery_broker(redis_url: str) -> Broker:
    """Of an address that `checked_redis_url` has accepted.

    Raises ImproperlyConfigured if it has a parameter that Celery cannot pass on.
    """
    from redis.asyncio.connection import SSLConnection, parse_url  # noqa: PLC0415 - may be missing

    rest: dict[str, Any] = dict(parse_url(redis_url))
    has_tls = rest.pop("connection_class", None) is SSLConnection
    login = ":".join(quote(rest.pop(key, ""), safe="") for key in ("username", "password"))
    database = rest.pop("db", 0)
    options = {key: rest.pop(key) for key in TRANSPORT_OPTIONS if key in rest}
    if path := rest.pop("path", ""):
        # Celery passes on the rest as texts, and redis-py converts only this number.
        _refuse(
            [key for key, one in rest.items() if not isinstance(one, str) and key != "protocol"]
        )
        query = urlencode(rest | {"virtual_host": database}, quote_via=quote)
        return Broker(f"redis+socket://{login}@{quote(path)}?{query}", {}, options)
    place = f"{login}@{_host(rest.pop('host', 'localhost'))}:{rest.pop('port', 6379)}/{database}"
    if has_tls:  # Celery passes on whatever its TLS settings contain
        return Broker(f"rediss://{place}", {"ssl_cert_reqs": "required"} | rest, options)
    _refuse(list(rest))
    return Broker(f"redis://{place}", {}, options)


def _refuse(parameters: list[str]) -> None:
    if parameters:
        raise ImproperlyConfigured(
            f"With lab workers, REDIS_URL cannot have {', '.join(parameters)}, because Celery "
            f"takes only db, username, password, {', '.join(TRANSPORT_OPTIONS)}."
        )


def _host(name: str) -> str:
    return f"[{name}]" if ":" in name else name
