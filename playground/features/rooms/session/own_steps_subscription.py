"""Reads the steps that a room's teacher shows, and tells one socket as much as it may know."""

from __future__ import annotations

from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model.frames import write
from playground.features.rooms.model.own_steps import OwnSteps, RoomOwnSteps, key_in_force
from playground.features.rooms.storage import own_steps


async def stored_steps(hub: Hub, room: LiveRoom, key: str) -> OwnSteps | None:
    """The room's steps with this key, read once for all its sockets. Raises Busy."""
    if not key:
        return None
    async with room.reading_steps:
        if key not in room.own_steps:
            room.own_steps = {key: await hub.database.run(own_steps.load, room.row.id, key)}
        return room.own_steps[key]


class OwnStepsSubscription:
    """One socket's copy. Followers get the steps themselves from `next_captions`."""

    def __init__(self) -> None:
        self.key = ""
        self.stored: OwnSteps | None = None
        self.told = ("", False)  # the key, and whether as to a host

    def is_current(self, room: LiveRoom) -> bool:
        """Whether it has the steps that the room's state names."""
        return self.key == (room.state.own_steps.key if room.state.own_steps else "")

    async def catch_up(self, hub: Hub, room: LiveRoom) -> None:
        """Read the steps that the room's state names. Raises Busy."""
        while not self.is_current(room):
            key = room.state.own_steps.key if room.state.own_steps else ""
            self.stored, self.key = await stored_steps(hub, room, key), key

    def next(self, room: LiveRoom, *, is_host: bool) -> str | None:
        """Everything for a host. The title for the others, unless anything is hidden just now."""
        state, stored = room.state, self.stored
        if not stored or not self.is_current(room) or self.told == (self.key, is_host):
            return None
        if not is_host and (not key_in_force(state) or state.curtain is not None or state.game):
            return None
        self.told = (self.key, is_host)
        if is_host:
            return write(own_steps=RoomOwnSteps(self.key, stored.title, stored.steps, stored.words))
        return write(own_steps=RoomOwnSteps(self.key, stored.title))
