"""The codes with which the server closes a WebSocket; CLOSE_CODES in static/js/wire.js."""

from __future__ import annotations

from enum import IntEnum


class CloseCode(IntEnum):
    """Why a socket was closed, and with it whether and when its client shall reconnect."""

    RESTART = 4012  # this server is stopping: reconnect at once
    FORBIDDEN = 4403  # removed from the room, or the room is locked: do not reconnect
    GONE = 4404  # the room does not exist, is closed or was deleted: do not reconnect
    STALLED = 4408  # the client did not read, or never joined a room: reconnect
    ADDRESS = 4421  # the page's address is not the server's; only long polling can say so
    FLOOD = 4429  # too many commands: reconnect after a while
    BUG = 4500  # an error of the server: reconnect
    FULL = 4503  # the server has no place left: reconnect after a long while
