"""Decides which seat somebody gets who joins, and with which rights."""

from __future__ import annotations

from typing import NamedTuple

from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import access_codes
from playground.features.rooms.model.frames import RoomJoin
from playground.features.rooms.model.refusals import (
    REMOVED,
    VOID_LINK,
    Locked,
    ServerFull,
    no_room,
)
from playground.features.rooms.model.state import Power, RoomState, Seated
from playground.features.rooms.storage import store
from playground.features.rooms.storage.store import StoredSeat
from playground.infrastructure.database.database_threads import Database


class TakenSeat(NamedTuple):
    """A seat, and the token with which a browser gets the same seat again. `secret`: the valid
    one of the browser's secrets, if any.
    """

    place: StoredSeat
    token: str
    secret: str = ""


async def take_seat(
    database: Database, room: LiveRoom, join: RoomJoin, *, hosts_only: bool
) -> TakenSeat:
    """The seat of the client's token, or a new one. Raises errors.Refused or ServerFull."""
    place = await seat_of_token(database, room, join.token)
    power, secret = await _power(database, room, join, place)
    if hosts_only and not power and not (place and room.state.kind_of(place.seat) != "viewer"):
        raise ServerFull
    if place and _suits(room.state, place.seat, power):
        if place.seat.number in room.state.removed:
            raise REMOVED
        if room.state.closed and room.state.kind_of(place.seat) == "viewer":
            raise no_room()
        return TakenSeat(place, join.token, secret)
    if room.state.closed and not power:
        raise no_room()
    if room.state.locked and not power:
        raise Locked("The teacher has locked this class.", "Ask the teacher to let you in.")
    about = (room.row, power or "viewer", room.state.revision)
    place, token = await database.run(store.take_seat, *about)
    # A removal since the first look has missed this seat, so nobody may get its token.
    if power and (await _power(database, room, join, None))[0] != power:
        raise VOID_LINK
    return TakenSeat(place, token, secret)


def _suits(state: RoomState, seat: Seated, power: Power | None) -> bool:
    """Whether the seat has the rights of the secret link that was used. A valid link replaces a
    removed seat: a removal has voided the links that it was meant to take away.
    """
    if power is None:
        return True
    if seat.number in state.removed:
        return False
    return seat.creator if power == "creator" else power == state.kind_of(seat)


async def _power(
    database: Database, room: LiveRoom, join: RoomJoin, place: StoredSeat | None
) -> tuple[Power | None, str]:
    """The most rights that one of the secrets gives, and that secret. If all are wrong, only the
    creator's seat gets in: its page may have missed the answer that had its new secret.
    """
    if not join.secret:
        return None, ""
    kept = await database.run(store.hashes, room.row.id)
    for power, hashed in kept.items():
        for secret in (join.secret, *join.spare):
            if access_codes.matches(secret, hashed):
                return power, secret
    if place and place.seat.creator:
        if not kept.get("creator"):  # an earlier version voided the secret at a hand-over
            await database.run(store.record_creator, room.row.id, join.secret)
            return "creator", join.secret
        if place.seat.number not in room.state.removed:
            return None, ""
    raise VOID_LINK


async def seat_of_token(database: Database, room: LiveRoom, token: str) -> StoredSeat | None:
    """The seat of a token; None for a forged token, or one of another room that had the
    same code.
    """
    ticket = access_codes.read_token(token) if token else None
    if ticket is None or (ticket.room, ticket.epoch) != (room.row.id, room.row.epoch):
        return None
    place = await database.run(store.seat, room.row.id, ticket.number)
    return place if place and access_codes.matches(ticket.secret, place.token_hash) else None
