"""Finds the addresses at which other devices reach this machine."""

from __future__ import annotations

from ipaddress import ip_address
from pathlib import Path
from typing import Final

import ifaddr

from protocols.operating_system.network import is_local_adapter

EVERYWHERE: Final = ("0.0.0.0", "::")  # noqa: S104 - only where a setting asks for it
ADAPTER_STATES: Final = Path("/sys/class/net")


def own_addresses(*, others: bool = False) -> list[str]:
    """The IPv4 addresses of the adapters that are connected to a local network, or of all others.
    It asks the operating system, and sends nothing.
    """
    try:
        adapters = list(ifaddr.get_adapters())
    except OSError:
        return []
    chosen = [a for a in adapters if _is_local(a.nice_name) != others]
    found = [ip_address(one.ip) for each in chosen for one in each.ips if isinstance(one.ip, str)]
    return [str(one) for one in found if not one.is_loopback and not one.is_link_local]


def _is_local(adapter: str) -> bool:
    """In Linux an adapter without a cable can keep its address, and ifaddr does not tell."""
    try:
        state = (ADAPTER_STATES / adapter.partition(":")[0] / "operstate").read_text("ascii")
    except OSError:
        state = ""
    return is_local_adapter(adapter) and "down" not in state


def is_this_machine(host: str) -> bool:
    """Whether a name or an address works only on this machine."""
    try:
        return ip_address(host.strip("[]")).is_loopback
    except ValueError:
        return host == "localhost"
