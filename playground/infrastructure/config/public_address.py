"""Reads the address of `parley serve --public`, as people paste it from a tunnel or a browser."""

from __future__ import annotations

import re
from ipaddress import ip_address
from typing import Final
from urllib.parse import urlsplit

from playground.infrastructure.config.host_names import browser_host

DEFAULT_PORTS: Final = {"http": 80, "https": 443}
HOST_NAME: Final = re.compile(r"([\w-]+\.)*[a-z][\w-]*")
FORM: Final = "an address such as https://parley.example or http://192.0.2.20:8000"


def pasted_origin(text: str) -> str:
    """Scheme, host and port as browsers write them. Without a scheme, a name gets https and an IP
    address http. Raises ValueError with the end of a sentence that begins with the setting's name.
    """
    try:
        return _origin(text.strip().strip("<>\"'"))
    except ValueError as wrong:
        raise ValueError(f"{wrong}; got {text[:80]!r}") from None


def _origin(text: str) -> str:
    try:
        parts = urlsplit(text if "://" in text else f"//{text}")
        host, port = browser_host((parts.hostname or "").removesuffix(".")), parts.port
    except ValueError:
        raise ValueError(f"must be {FORM}") from None
    if host.startswith(("*", ".")):
        raise ValueError("must be one whole name: start the tunnel first, and copy its address")
    numeric = _is_ip_address(host)
    scheme = parts.scheme or ("http" if numeric else "https")
    named = numeric or HOST_NAME.fullmatch(host)
    if scheme not in DEFAULT_PORTS or not named or port == 0 or "@" in parts.netloc:
        raise ValueError(f"must be {FORM}")
    if host in ("0.0.0.0", "[::]"):  # noqa: S104 - refused
        raise ValueError("must be the address that others open; this one is for --listen")
    origin = f"{scheme}://{host}" + ("" if port in (None, DEFAULT_PORTS[scheme]) else f":{port}")
    if parts.path.strip("/") or parts.query or parts.fragment:
        raise ValueError(f"must have no path, because Parley's server needs the whole of {origin}")
    return origin


def _is_ip_address(host: str) -> bool:
    try:
        ip_address(host.strip("[]"))
    except ValueError:
        return False
    return True
