"""The database queries for the results that outlive their rooms."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from playground.features.rooms.model import access_codes, room_limits
from playground.features.rooms.storage import store
from playground.features.rooms.storage.lessons import TaskResult
from playground.features.rooms.storage.results import all_results
from playground.features.rooms.storage.votes_csv import csv_table
from playground.models import KeptResults, Room

Key = tuple[str, str]
"""a room's code, and the secret of its creator or of its co-hosts"""


class Listed(NamedTuple):
    """Kept results without their table. `creator`: the secret may also delete them."""

    id: int
    code: str
    secret: str
    creator: bool
    title: str
    created: int
    expired: int


def keep(room: Room, expired: int) -> None:
    """Store the room's results, if it has any."""
    results = all_results(room.id, store.removed_seats(room.id))
    if not results:
        return
    first = results[0]
    KeptResults.objects.create(
        code=room.code,
        creator_hash=room.creator_hash,
        cohost_hash=room.cohost_hash,
        created=room.created,
        expired=expired,
        title=first.label if isinstance(first, TaskResult) else first.body["text"],
        table=csv_table(results),
    )


def opened_by(keys: Sequence[Key]) -> list[Listed]:
    """The results that these keys open, each once, the newest first."""
    secrets = {(code, access_codes.hashed(secret)): secret for code, secret in keys}
    rows = KeptResults.objects.filter(code__in=[code for code, _ in keys]).defer("table")
    found = []
    for row in rows.order_by("-created", "-id"):
        as_creator = secrets.get((row.code, row.creator_hash))
        if secret := as_creator or secrets.get((row.code, row.cohost_hash)):
            about = (row.title, row.created, row.expired)
            found.append(Listed(row.id, row.code, secret, bool(as_creator), *about))
    return found


def open_rooms(keys: Sequence[Key]) -> list[str]:
    """The codes of the rooms that still exist and that these keys open."""
    hashes = {(code, access_codes.hashed(secret)) for code, secret in keys}
    rooms = Room.objects.filter(code__in=[code for code, _ in keys])
    rows = rooms.values_list("code", "creator_hash", "cohost_hash")
    return [code for code, *kept in rows if any((code, one) in hashes for one in kept)]


def table(key: Key) -> str | None:
    """The CSV table that this key opens."""
    rows = KeptResults.objects.filter(id__in=[one.id for one in opened_by([key])])
    return rows.values_list("table", flat=True).first()


def delete(key: Key) -> bool:
    """Delete the results if the key is their creator's; whether it was."""
    own = [one.id for one in opened_by([key]) if one.creator]
    KeptResults.objects.filter(id__in=own).delete()
    return bool(own)


def delete_old(expired_before: int) -> bool:
    """Delete the results of rooms that expired before this time, and those beyond the limit;
    whether there were any.
    """
    old, _ = KeptResults.objects.filter(expired__lt=expired_before).delete()
    newest_first = KeptResults.objects.order_by("-expired", "-id").values("id")
    excess, _ = KeptResults.objects.filter(
        id__in=newest_first[room_limits.kept_results_max :]
    ).delete()
    return old + excess > 0
