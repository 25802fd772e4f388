"""The environment variables that the server reads, all in one place.

Their names begin with PARLEY_, except DATABASE_URL, REDIS_URL and PORT, which hosting services set
by themselves.
"""

from __future__ import annotations

import os
from contextlib import suppress
from importlib.util import find_spec
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import NamedTuple
from urllib.parse import urlsplit

from django.core.exceptions import ImproperlyConfigured

from playground.infrastructure.config.host_names import browser_host
from playground.infrastructure.config.local_network import EVERYWHERE
from playground.infrastructure.config.public_address import pasted_origin

Networks = tuple[IPv4Network | IPv6Network, ...]
LOCAL_HOSTS = ("localhost", "127.0.0.1", "[::1]")


class Environment(NamedTuple):
    """The settings of a deployment. The defaults are for one person on their own machine."""

    debug: bool
    """PARLEY_DEBUG=1: tracebacks in the page, static/ served as it is. Never in public."""
    secret_key: str | None
    """PARLEY_SECRET_KEY: else one is generated and kept in the data folder (`folders.py`)."""
    base_url: str
    """PARLEY_BASE_URL=https://parley.example: the one public address, no path."""
    tunnel: bool
    """PARLEY_PUBLIC=ADDRESS, or `parley serve --public`: a tunnel or a proxy on this machine has
    that address. It replaces `base_url`; local names keep working. Its X-Forwarded-For is believed
    only with `proxies`, because some tunnels pass on what a visitor has written there."""
    listen: str
    """PARLEY_LISTEN: the address that `parley serve` listens at. This machine alone by default;
    0.0.0.0 is for the whole network, and :: adds IPv6."""
    class_addresses: list[str]
    """PARLEY_CLASS, which `parley serve --class` sets: this machine's addresses in the local
    network. Links that are made at a local address get the first."""
    class_command: str
    """PARLEY_CLASS_COMMAND, which `parley serve` sets: what starts it again with `--class`."""
    hosts: list[str]
    """PARLEY_HOSTS: comma list of further host names; localhost where no address is given."""
    hsts: str
    """PARLEY_HSTS=subdomains or preload: extends HSTS beyond the host of the public address."""
    proxies: Networks
    """PARLEY_PROXY=127.0.0.1,10.0.0.0/24: the proxies whose X-Forwarded-For and -Proto are
    believed; nobody's where it is not set."""
    static_root: str
    """PARLEY_STATIC_ROOT: where collectstatic writes and the server reads."""
    static_archive: str
    """PARLEY_STATIC_ARCHIVE: where all workers keep the static files of recent releases."""
    log_level: str
    """PARLEY_LOG_LEVEL: DEBUG, INFO, WARNING or ERROR."""
    database_url: str
    """DATABASE_URL: where rooms are kept; a SQLite file in the data folder if none is given."""
    redis_url: str
    """REDIS_URL: wakes other workers at once; without it they look twice a second."""
    lab_workers: bool
    """PARLEY_LAB=workers: long work is left to lab workers, who are reached by REDIS_URL; without
    it each process does its own."""
    log: str
    """PARLEY_LOG=json: a JSON object a line, with a line for every request and every socket."""
    metrics_token: str
    """PARLEY_METRICS_TOKEN: what must be brought to read /metrics; none, and there is none."""
    room_hours: int
    """PARLEY_ROOM_HOURS: a room is deleted so long after its last use; 24 by default."""
    results_days: int
    """PARLEY_RESULTS_DAYS: a room's results are kept so much longer; 180 by default."""

    @property
    def https(self) -> bool:
        """Whether to insist on https, with HSTS and secure cookies. A tunnel decides that itself:
        many do not tell which scheme a request used.
        """
        return self.base_url.startswith("https://") and not self.tunnel


def read() -> Environment:
    """The settings of this process. Raises ImproperlyConfigured for a value that cannot be read."""
    tunnel = bool(_text("PUBLIC"))
    base_url, public_host = _tunnel_address() if tunnel else _public_address()
    redis_url = _server("REDIS_URL", "", "redis")
    listen = _text("LISTEN").strip("[]") or "127.0.0.1"
    own = set() if listen in EVERYWHERE else {_host("LISTEN", listen)}
    local = [*LOCAL_HOSTS, *(own - {*LOCAL_HOSTS})] if tunnel or not base_url else []
    class_addresses = _class_addresses()
    public = [public_host] if base_url else class_addresses
    return Environment(
        debug=_switch("DEBUG"),
        secret_key=_text("SECRET_KEY") or None,
        base_url=base_url,
        tunnel=tunnel,
        listen=listen,
        class_addresses=class_addresses,
        class_command=_text("CLASS_COMMAND"),
        hosts=public + local + [_host("HOSTS", one) for one in _listed("HOSTS")],
        hsts=_hsts(),
        proxies=_networks("PROXY"),
        static_root=_text("STATIC_ROOT"),
        static_archive=_text("STATIC_ARCHIVE"),
        log_level=(_text("LOG_LEVEL") or "INFO").upper(),
        database_url=database_url(),
        redis_url=redis_url,
        lab_workers=_lab_workers(redis_url),
        log=_text("LOG").lower(),
        metrics_token=_text("METRICS_TOKEN"),
        room_hours=_duration("ROOM_HOURS", 24, "hours", 24 * 366),
        results_days=_duration("RESULTS_DAYS", 180, "days", 3_660),
    )


def database_url() -> str:
    """The variable DATABASE_URL. Raises ImproperlyConfigured if its driver is not installed."""
    return _server("DATABASE_URL", "postgres", "psycopg")


def assigned_port(default: int) -> int:
    """The variable PORT. Raises ImproperlyConfigured if it is no port."""
    text = os.environ.get("PORT", "").strip() or str(default)
    if not text.isdecimal() or not 0 < int(text) < 65536:
        raise ImproperlyConfigured(f"PORT must be a number from 1 to 65535; got {text[:40]!r}.")
    return int(text)


def _text(name: str) -> str:
    return os.environ.get(f"PARLEY_{name}", "").strip()


def _switch(name: str) -> bool:
    return _text(name).lower() in {"1", "true", "yes", "on"}


def _listed(name: str) -> list[str]:
    return [one.strip() for one in _text(name).split(",") if one.strip()]


def _networks(name: str) -> Networks:
    try:
        return tuple(ip_network(one) for one in _listed(name))
    except ValueError as wrong:
        raise ImproperlyConfigured(
            f"PARLEY_{name} must be addresses or networks: {wrong}."
        ) from None


def _duration(name: str, default: int, unit: str, most: int) -> int:
    text = _text(name) or str(default)
    if not text.isdecimal() or not 0 < int(text) <= most:
        raise ImproperlyConfigured(f"PARLEY_{name} must be {unit} from 1 to {most}; got {text!r}.")
    return int(text)


def _server(name: str, scheme: str, package: str) -> str:
    """The address of a server in this variable. Raises ImproperlyConfigured if it begins with
    `scheme` and the package that talks to such servers is not installed.
    """
    url = os.environ.get(name, "").strip()
    if url and url.lower().startswith(scheme) and not find_spec(package):
        raise ImproperlyConfigured(
            f"{name} needs the package {package}: pip install 'parley[cluster]' installs it."
        )
    return url


def _lab_workers(redis_url: str) -> bool:
    text = _text("LAB")
    if text and (text != "workers" or not redis_url):
        raise ImproperlyConfigured(f"PARLEY_LAB may be workers, beside REDIS_URL; got {text!r}.")
    return bool(text)


def _hsts() -> str:
    text = _text("HSTS").lower()
    if text not in {"", "subdomains", "preload"}:
        raise ImproperlyConfigured(f"PARLEY_HSTS may be subdomains or preload; got {text!r}.")
    return text


def _public_address() -> tuple[str, str]:
    """PARLEY_BASE_URL and its host, as browsers write them. Both are empty if it is not set."""
    text = _text("BASE_URL").rstrip("/")
    if not text:
        return "", ""
    with suppress(ValueError):  # from a port that is no number, or an unclosed bracket
        parts = urlsplit(text)
        if parts.scheme in {"http", "https"} and parts.hostname and not parts.path:
            host, port = _host("BASE_URL", parts.hostname), f":{parts.port}" if parts.port else ""
            return f"{parts.scheme}://{host}{port}", host
    raise ImproperlyConfigured(
        "PARLEY_BASE_URL must look like https://host, http://host:port or http://[fd00::20]:port; "
        f"got {text!r}."
    )


def _tunnel_address() -> tuple[str, str]:
    """PARLEY_PUBLIC and its host, as browsers write them."""
    if _switch("DEBUG"):
        raise ImproperlyConfigured(
            "PARLEY_DEBUG would show the server's settings to everybody. Unset it to use --public."
        )
    try:
        origin = pasted_origin(_text("PUBLIC"))
    except ValueError as wrong:
        raise ImproperlyConfigured(f"PARLEY_PUBLIC {wrong}.") from None
    return origin, _host("PUBLIC", urlsplit(origin).hostname or "")


def _class_addresses() -> list[str]:
    if _listed("CLASS") and _switch("DEBUG"):
        raise ImproperlyConfigured(
            "PARLEY_DEBUG would show the server's settings to everybody. Unset it to use --class."
        )
    return [_host("CLASS", one) for one in _listed("CLASS")]


def _host(name: str, text: str) -> str:
    try:
        return browser_host(text)
    except ValueError:
        raise ImproperlyConfigured(f"PARLEY_{name} has an invalid host: {text!r}.") from None
