"""Decides which sockets this process takes, and keeps places free for the hosts of classes.

A class depends on its teacher and its projector, so they get in when everybody else is refused.
"""

from __future__ import annotations

from collections.abc import Sized
from sys import maxsize
from typing import Any, ClassVar, Final
from urllib.parse import parse_qsl

from django.core import signing

from playground.infrastructure.transport import socket_limits

SALT: Final = "parley.pass"


class Connections:
    """The TCP connections of this process, which the operating system limits."""

    open: ClassVar[Sized] = ()
    most: ClassVar[int] = maxsize

    @classmethod
    def for_visitors(cls) -> int:
        """Beyond so many connections, only hosts get a socket."""
        return cls.most - min(socket_limits.host_connections, cls.most // 4)

    @classmethod
    def for_students(cls) -> int:
        """How many sockets fit even while idle HTTP connections take their whole share."""
        return cls.for_visitors() - int(cls.most * socket_limits.keep_alive_share)


class Admission:
    """The sockets of one kind that have a place."""

    def __init__(self) -> None:
        self._visitors: set[object] = set()
        self._hosts: set[object] = set()

    def admit(self, socket: object, most: int) -> bool:
        """Give the socket one of the `most` places for anybody, if one is free."""
        if len(self._visitors) < most and len(Connections.open) <= Connections.for_visitors():
            self._visitors.add(socket)
        return socket in self._visitors

    def admit_host(self, socket: object) -> bool:
        """Give the socket one of the further places for hosts, if one is free."""
        if len(self._hosts) < socket_limits.host_sockets_max:
            self._hosts.add(socket)
        return socket in self._hosts

    def admit_by_pass(self, socket: object, most: int, scope: dict[str, Any]) -> bool:
        """For a socket that joins no class: a host shows a pass in the socket's address."""
        return self.admit(socket, most) or (has_pass(scope) and self.admit_host(socket))

    def release(self, socket: object) -> None:
        """The socket has closed, with or without a place."""
        self._visitors.discard(socket)
        self._hosts.discard(socket)


def new_pass() -> str:
    """It gives no rights in a class, so it does no harm in the log of a proxy."""
    return signing.TimestampSigner(salt=SALT).sign("host")


def has_pass(scope: dict[str, Any]) -> bool:
    """Whether the address of this socket has a valid pass."""
    shown = dict(parse_qsl(scope["query_string"].decode("latin-1"))).get("pass", "")
    try:
        signing.TimestampSigner(salt=SALT).unsign(shown, max_age=socket_limits.pass_seconds)
    except signing.BadSignature:
        return False
    return True
