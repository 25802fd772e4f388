"""Network adapters, the firewall, and waiting for many sockets.

On Windows, the server (Twisted) needs asyncio's selector loop, whose `select` takes 512 sockets.
Parley asks for more in batches.
"""

from __future__ import annotations

import re
import select
import socket
import sys
from math import inf
from selectors import EVENT_READ, EVENT_WRITE, SelectorKey, SelectSelector
from time import monotonic
from typing import Final

from protocols.operating_system.shell import is_windows

LOCAL_ADAPTER: Final = re.compile(
    r"wl|wifi|en|eth|usb|bnep|(em|p\d+p|lan|vlan|bond|team|br|u?ap|ra|mlan)\d"
)
"""how the names of adapters for Wi-Fi, cables and tethering begin in Linux, macOS and WSL. VPNs and
virtual machines, which phones rarely reach, choose any name, so no list of those is complete."""
LOCAL_DEVICE: Final = re.compile(
    r"wi-?fi|wireless|wlan|802\.11|ethernet|gbe|gigabit|network connection|ndis|usb|^(eth|en|wl)"
)
"""Windows names the product instead, such as "Intel(R) Wi-Fi 6 AX201"; Wine uses Linux's names"""
VIRTUAL_DEVICE: Final = re.compile(r"virtual|vpn|vmware|tunnel")
HOTSPOT_DEVICE: Final = "wi-fi direct"
FIREWALL_ADVICE: Final = {
    "win32": "If Windows asks, allow Python on private and public networks. "
    "Otherwise its firewall may keep the phones out."
}
OVERLAPPING_HOSTS: Final = ("127.0.0.1", "0.0.0.0")  # noqa: S104 - only bound, to test a port
SELECT_MAX_SOCKETS: Final = 512
"""FD_SETSIZE in CPython's Modules/selectmodule.c; with more, `select` raises ValueError"""
BATCH_WAIT_S: Final = 0.01
"""seconds for which a ready socket can go unnoticed when there are several batches"""


def is_local_adapter(name: str) -> bool:
    """Whether an adapter of this name is for Wi-Fi, a cable or tethering."""
    name = name.lower()
    if not is_windows():
        return bool(LOCAL_ADAPTER.match(name))
    return HOTSPOT_DEVICE in name or bool(
        LOCAL_DEVICE.search(name) and not VIRTUAL_DEVICE.search(name)
    )


def firewall_advice() -> str:
    """For a teacher who lets phones connect. Empty if this system needs none."""
    return FIREWALL_ADVICE.get(sys.platform, "")


def needs_batched_selector() -> bool:
    """Whether asyncio's own selector would fail with a class's sockets."""
    return is_windows()


def check_port_is_free(host: str, port: int) -> None:
    """Raises OSError if listening would share the port with another server.

    Windows lets one server listen at 127.0.0.1 and another at 0.0.0.0, so this machine's browser
    and the phones would reach different ones.
    """
    if is_windows() and host in OVERLAPPING_HOSTS:
        for other in OVERLAPPING_HOSTS:
            with socket.socket() as probe:
                probe.bind((other, port))


class BatchedSelector(SelectSelector):
    """Waits for more sockets than one call of `select` takes on Windows."""

    def select(self, timeout: float | None = None) -> list[tuple[SelectorKey, int]]:
        """Asks for each batch in turn, and waits only on the one with the oldest sockets. That has
        the socket with which other threads wake the event loop.
        """
        size = SELECT_MAX_SOCKETS
        if len(self.get_map()) <= size:
            return super().select(timeout)
        keys = list(self.get_map().values())
        oldest, *others = (keys[start : start + size] for start in range(0, len(keys), size))
        latest = inf if timeout is None else monotonic() + timeout
        while True:
            ready = [one for batch in others for one in _ready(batch, 0)]
            left = max(0, latest - monotonic())
            ready += _ready(oldest, 0 if ready else min(left, BATCH_WAIT_S))
            if ready or not left:
                return ready


def _ready(keys: list[SelectorKey], seconds: float) -> list[tuple[SelectorKey, int]]:
    readers = [key.fd for key in keys if key.events & EVENT_READ]
    writers = [key.fd for key in keys if key.events & EVENT_WRITE]
    # Windows reports a failed attempt to connect in the third list.
    readable, writable, failed = select.select(readers, writers, writers, seconds)
    events = dict.fromkeys(readable, EVENT_READ)
    for descriptor in writable + failed:
        events[descriptor] = events.get(descriptor, 0) | EVENT_WRITE
    return [(key, events[key.fd]) for key in keys if key.fd in events]
