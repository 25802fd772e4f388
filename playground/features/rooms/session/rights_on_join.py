"""Decides which seat somebody gets who joins, and with which rights."""

from __future__ import annotations

from typing import NamedTuple

from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import access_codes
from playground.features.rooms.model.frames import RoomJoin
from playground.features.rooms.model.refusals import (
    REMOVED,
    Locked,
    NotAllowed,
    ServerFull,
    no_room,
)
from playground.features.rooms.model.state import Power, RoomState, Seated
from playground.features.rooms.storage import store
from playground.features.rooms.storage.store import StoredSeat
from playground.infrastructure.database.database_threads import Database


class TakenSeat(NamedTuple):
    """A seat, and the token with which a browser gets the same seat again."""

    place: StoredSeat
    token: str


async def take_seat(
    database: Database, room: LiveRoom, join: RoomJoin, *, hosts_only: bool
) -> TakenSeat:
    """The seat of the client's token, or a new one. Raises errors.Refused or ServerFull."""
    place = await seat_of_token(database, room, join.token)
    power = await _power(database, room, join.secret, place)
    if hosts_only and not power and not (place and room.state.kind_of(place.seat) != "viewer"):
        raise ServerFull
    if place and _suits(room.state, place.seat, power):
        if place.seat.number in room.state.removed:
            raise REMOVED
        if room.state.closed and room.state.kind_of(place.seat) == "viewer":
            raise no_room()
        return TakenSeat(place, join.token)
    if room.state.closed and not power:
        raise no_room()
    if room.state.locked and not power:
        raise Locked("The teacher has locked this class.", "Ask the teacher to let you in.")
    about = (room.row, power or "viewer", room.state.revision)
    return TakenSeat(*await database.run(store.take_seat, *about))


def _suits(state: RoomState, seat: Seated, power: Power | None) -> bool:
    """Whether the seat has the rights of the secret link that was used. The person who created the
    room is never kept out because somebody removed their seat.
    """
    if power == "creator":
        return seat.creator and seat.number not in state.removed
    return power is None or power == state.kind_of(seat)


async def _power(
    database: Database, room: LiveRoom, secret: str, place: StoredSeat | None
) -> Power | None:
    """The rights that a secret link gives. A wrong secret is refused. An earlier version voided the
    creator's secret at a hand-over; then the seat shows whose secret it is.
    """
    if not secret:
        return None
    projector = access_codes.projector_secret(room.row.id, room.row.epoch)
    if access_codes.matches(secret, access_codes.hashed(projector)):
        return "screen"
    kept = await database.run(store.hashes, room.row.id)
    powers: tuple[Power, ...] = ("creator", "host", "cohost")
    for power in powers:
        if access_codes.matches(secret, kept.get(power, "")):
            return power
    if place and place.seat.creator and not kept.get("creator"):
        await database.run(store.record_creator, room.row.id, secret)
        return "creator"
    raise NotAllowed("This link for teachers is no longer valid.", "Ask for a new one.")


async def seat_of_token(database: Database, room: LiveRoom, token: str) -> StoredSeat | None:
    """The seat of a token; None for a forged token, or one of another room that had the
    same code.
    """
    ticket = access_codes.read_token(token) if token else None
    if ticket is None or (ticket.room, ticket.epoch) != (room.row.id, room.row.epoch):
        return None
    place = await database.run(store.seat, room.row.id, ticket.number)
    return place if place and access_codes.matches(ticket.secret, place.token_hash) else None
