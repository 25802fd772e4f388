"""How far one socket has been sent its room's changes, and how far its client acknowledged them.

The server cannot see whether a client reads: the network takes what it is given. So only so many
changes are unacknowledged at a time, and the client's acknowledgements bring more.
"""

from __future__ import annotations

import time

from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.frames import RoomResync, write
from protocols import errors


class ChangeSubscription:
    """One socket's place in the room's log, as revisions."""

    def __init__(self, revision: int, now: float) -> None:
        self.sent = revision
        self.acknowledged = revision
        self.since = now  # when the oldest unacknowledged change was sent, or later

    def next(self, room: LiveRoom, now: float) -> str | None:
        """The next frame; None if there is nothing new, or nothing may be sent yet."""
        credit = room_limits.window_changes - (self.sent - self.acknowledged)
        if self.sent == room.state.revision or credit <= 0:
            return None
        if self.sent == self.acknowledged:
            self.since = now
        if room.follows(self.sent):
            text, self.sent = room.after(self.sent, credit)
            return text
        self.sent = room.state.revision
        self.acknowledged = self.sent - 1  # one thing is unacknowledged: the state
        stamp = int(time.time() * 1000)
        return write(resync=RoomResync(room.row.epoch, stamp, room.state, room.written[-1]))

    def acknowledge(self, revision: int, now: float) -> None:
        """The client has everything up to here. Raises Malformed for what it was never sent."""
        if revision > self.sent:
            raise errors.Malformed("That was never sent to you.")
        if revision > self.acknowledged:
            self.acknowledged, self.since = revision, now

    def stalled(self, now: float) -> bool:
        """Whether a change has been unacknowledged for too long."""
        late = now - self.since > room_limits.stalled_seconds
        return self.acknowledged < self.sent and late
