"""Opens the socket that the server listens on.

It is opened before the server starts and handed over. So no other process can take the port in
between, and a browser that comes too early waits instead of being refused.
"""

from __future__ import annotations

import errno
import socket
from typing import Final

from protocols.operating_system.network import check_port_is_free

HOST: Final = "127.0.0.1"
FIRST: Final = 8000
TRIES: Final = 20
BACKLOG: Final = 2_048
"""connections that wait to be accepted: a class arrives together, with several for each browser"""


def listen_at(host: str, port: int) -> socket.socket:
    """A socket that listens at an IPv4 or IPv6 address; `::` takes both kinds. Raises OSError."""
    check_port_is_free(host, port)
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    both = host == "::" and socket.has_dualstack_ipv6()
    return socket.create_server((host, port), family=family, backlog=BACKLOG, dualstack_ipv6=both)


def listen(first: int, tries: int = TRIES, host: str = HOST) -> socket.socket:
    """A listening socket on the first free port. Prints why a port is skipped. Raises SystemExit
    if there is no free port, or no such address on this machine.
    """
    for port in range(first, min(first + tries, 65536)):
        try:
            return listen_at(host, port)
        except OSError as error:
            if error.errno not in (errno.EADDRINUSE, errno.EACCES):
                raise SystemExit(f"Parley cannot listen at {host}: {error.strerror}.") from None
            print(f"Port {port} is {'busy' if error.errno == errno.EADDRINUSE else 'not allowed'}.")
    raise SystemExit(f"No free port from {first} on. Name another.")
