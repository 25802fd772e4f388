"""What can be done without having joined: creating a room and joining one."""

from __future__ import annotations

from random import randrange
from time import monotonic

from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.live_room import LiveRoom, Waker
from playground.features.rooms.model import access_codes, room_limits
from playground.features.rooms.model.frames import RoomCreated, RoomJoin, RoomLater, write
from playground.features.rooms.model.refusals import NoRoom, no_room
from playground.features.rooms.session.member import Member
from playground.features.rooms.session.rate_limits import TOO_MANY_CODES, TOO_MANY_ROOMS, JoinLimits
from playground.features.rooms.session.rights_on_join import take_seat
from playground.features.rooms.storage import store
from playground.infrastructure.database import database_limits
from protocols import errors, parse


async def create(
    hub: Hub, join_limits: JoinLimits, address: str, command_id: str, scenario: str
) -> str:
    """Create a room; the frame with its code and secrets. Raises errors.Refused."""
    text = parse(scenario).text
    if len(text) > room_limits.body_max_bytes - 100:
        most = f"At most {room_limits.body_max_bytes - 100} characters."
        raise errors.LimitReached("This scenario is too long for a class.", most)
    if not join_limits.new_rooms.take(address, monotonic()):
        raise TOO_MANY_ROOMS
    made = await hub.database.run(store.create, text)
    about = (made.row.code, made.row.epoch, made.host, made.cohost)
    return write(created=RoomCreated(command_id, *about))


def crowded(hub: Hub, join_limits: JoinLimits, command_id: str) -> str | None:
    """When too many join at once: the frame that asks the client to try again at a random moment.
    Else None.
    """
    has_capacity = hub.database.waiting < database_limits.database_queue_max // 4
    if has_capacity and join_limits.joins.take(monotonic()):
        return None
    most = room_limits.retry_ms
    return write(later=RoomLater(command_id, randrange(most // 6, most)))  # noqa: S311


async def join(
    hub: Hub,
    join_limits: JoinLimits,
    address: str,
    asked: RoomJoin,
    waker: Waker,
    *,
    hosts_only: bool,
) -> Member:
    """Join a room. Raises errors.Refused, TOO_MANY_CODES after too many wrong codes, and ServerFull
    for a student if the server takes `hosts_only`.
    """
    try:
        room = await _room(hub, asked, waker)
    except NoRoom:
        if await join_limits.wrong_codes.take(address):
            raise
        raise TOO_MANY_CODES from None
    try:
        if asked.epoch == room.row.epoch and asked.revision > room.state.revision:
            await hub.refresh(room)  # the client knows later changes from another worker
        seat = await take_seat(hub.database, room, asked, hosts_only=hosts_only)
        return Member(hub, room, seat, asked, waker)
    except BaseException:
        hub.leave(room, waker)
        raise


async def _room(hub: Hub, asked: RoomJoin, waker: Waker) -> LiveRoom:
    code = access_codes.normalise(asked.code)
    if not access_codes.is_code(code):
        raise no_room()
    return await hub.enter(code, waker)
