"""The database queries for rooms, their changes and their seats.

All functions block and are called on a database thread. Each is one statement or one transaction.
"""

from __future__ import annotations

import json
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from enum import Enum
from functools import reduce
from operator import or_
from typing import Any, Final, Literal, NamedTuple, cast

from django.db import IntegrityError, transaction
from django.db.models import F, OuterRef, Q, Subquery

from playground.features.rooms.model import access_codes, room_limits
from playground.features.rooms.model.commands import Decision
from playground.features.rooms.model.frames import RoomPerson
from playground.features.rooms.model.pseudonyms import pseudonym
from playground.features.rooms.model.refusals import REMOVED, Full, no_room
from playground.features.rooms.model.state import (
    Kind,
    Power,
    RoomChange,
    RoomState,
    Seated,
    removed_by,
)
from playground.features.rooms.storage import votes
from playground.models import Change, Crowd, Lesson, Poll, Room, Seat, Solution, StepList, Vote

LINKS: Final = ("host", "cohost", "screen")
"""The secret links, named by the kind of seat that they give. A person with one of them can learn
the later ones, so these are voided with it."""


class RoomRow(NamedTuple):
    """A row of the table of rooms, without the hashes of its secrets."""

    id: int
    code: str
    epoch: int
    scenario: str
    keeps_results: bool = False


class StoredSeat(NamedTuple):
    """A row of the table of seats."""

    seat: Seated
    name: str
    token_hash: str


class NewRoom(NamedTuple):
    """A new room and its two secrets, of which only hashes are stored."""

    row: RoomRow
    host: str
    cohost: str


class Outcome(Enum):
    """What became of an append."""

    WRITTEN = "written"
    DOUBLE = "double"  # this change id stands in the log already
    TAKEN = "taken"  # another change has this revision
    GONE = "gone"  # there is no such room any more
    RESTORED = "restored"  # the log lacks the revision before this one


class Appended(NamedTuple):
    """The outcome of an append, the revision of the change, and the changes that the caller did not
    know.
    """

    fate: Outcome
    revision: int = 0
    news: tuple[RoomChange, ...] = ()


def create(scenario: str) -> NewRoom:
    """Create a room. If its random code is in use, which hardly ever happens, try another."""
    if Room.objects.count() >= room_limits.rooms_max:
        raise Full("There are too many classes on this server.", "Come back later.")
    host, now = access_codes.new_secret(), int(time.time())
    cohost = access_codes.cohost_secret(access_codes.hashed(host), 0)
    while True:
        about = {
            "code": access_codes.new_code(),
            "epoch": access_codes.new_epoch(),
            "scenario": scenario,
        }
        hashes = {
            "host_hash": access_codes.hashed(host),
            "cohost_hash": access_codes.hashed(cohost),
        }
        hashes["creator_hash"] = hashes["host_hash"]
        try:
            room = Room.objects.create(
                **about, **hashes, created=now, touched=now, keeps_results=True
            )
        except IntegrityError:
            continue
        return NewRoom(_row(room), host, cohost)


def find(code: str) -> RoomRow | None:
    """The room with this code."""
    room = Room.objects.filter(code=code).first()
    return _row(room) if room else None


def insert(room: int, revision: int, change_id: str, actor: int, decided: Decision) -> Appended:
    """Write the change as exactly this revision, or say why that is impossible."""
    at = int(time.time() * 1000)
    about = {"revision": revision, "change_id": change_id, "actor": actor, "at": at}
    try:
        with transaction.atomic():
            if revision > 1 and not Change.objects.filter(pk=(room, revision - 1)).exists():
                return Appended(Outcome.RESTORED if _exists(room) else Outcome.GONE)
            decided = votes.withhold_answer(room, revision, decided)
            if decided.kind == "handover":
                _hand_over(room, to_creator="hosts" in decided.body)
            decided = _revoke(room, decided)
            body = json.dumps(decided.body, separators=(",", ":"), ensure_ascii=False)
            change = Change(room_id=room, kind=decided.kind, body=body, **about)
            change.save(force_insert=True)
    except IntegrityError:
        return _why_not(room, revision, change_id)
    return Appended(
        Outcome.WRITTEN, revision, (RoomChange(revision, decided.kind, actor, at, decided.body),)
    )


def _hand_over(room: int, *, to_creator: bool) -> None:
    """Void the host's link for everybody but the person who created the room. Their secret gives
    the host's rights, or the co-host's while somebody else is host.
    """
    Room.objects.filter(id=room).update(host_hash=F("creator_hash") if to_creator else "")


def _revoke(room: int, decided: Decision) -> Decision:
    """Void the links that this change takes away; the change with these links and their seats.

    Nothing tells which of a link's seats belong to one person, so all of them are removed.
    """
    if decided.kind not in ("unseat", "revoke"):
        return decided
    link = decided.body.get("link") or _link_known_to(room, decided.body["seat"])
    if link is None:
        return decided
    links = LINKS[LINKS.index(link) :]
    # This locks the room's row, so `take_seat` adds no seat until the links are void.
    Room.objects.filter(id=room).update(cohost_hash="" if "cohost" in links else F("cohost_hash"))
    if "host" in links:
        _new_creator_secret(room)
    stay = [decided.body.get("stays", 0), *removed_seats(room)]
    seats = Seat.objects.filter(room_id=room, kind__in=links).exclude(number__in=stay)
    numbers = sorted(seats.values_list("number", flat=True))
    return Decision(decided.kind, decided.body | {"links": list(links), "seats": numbers})


def _link_known_to(room: int, number: int) -> Kind | None:
    """The link that lets the person in this seat return after a removal, if there is one."""
    place = seat(room, number)
    if place is None or place.seat.creator:
        return None
    if place.seat.kind == "viewer":
        return "screen" if number in _promoted_seats(room) else None
    return "screen" if place.seat.kind == "screen" else "cohost"


def _last_revoked(room: int, link: Kind) -> int:
    """The revision that last voided this link; 0 is none."""
    found = _removals(room)
    return max((at for at, body in found if link in body.get("links", [])), default=0)


def _removals(room: int) -> list[tuple[int, dict[str, Any]]]:
    rows = Change.objects.filter(room_id=room, kind__in=("unseat", "revoke"))
    return [(at, json.loads(body)) for at, body in rows.values_list("revision", "body")]


def _promoted_seats(room: int) -> set[int]:
    """The seats that were ever made host."""
    bodies = Change.objects.filter(room_id=room, kind="handover").values_list("body", flat=True)
    return {json.loads(body)["seat"] for body in bodies}


def _handovers(room: int) -> list[tuple[int, bool]]:
    """The revision of each hand-over, in order, and whether it made somebody else than the creator
    the host.
    """
    found = Change.objects.filter(room_id=room, kind="handover").order_by("revision")
    rows = found.values_list("revision", "body")
    return [(revision, "hosts" not in json.loads(body)) for revision, body in rows]


def _deputised(handovers: list[tuple[int, bool]], revision: int) -> bool:
    """Whether somebody else than the creator was host at this revision."""
    return next((deputy for at, deputy in reversed(handovers) if at <= revision), False)


def _why_not(room: int, revision: int, change_id: str) -> Appended:
    earlier = revision_of(room, change_id)
    if earlier:
        return Appended(Outcome.DOUBLE, earlier)
    missed = since({room: revision - 1})[room]
    if missed or _exists(room):
        return Appended(Outcome.TAKEN, news=tuple(missed))
    return Appended(Outcome.GONE)


def _exists(room: int) -> bool:
    return Room.objects.filter(id=room).exists()


def revision_of(room: int, change_id: str) -> int | None:
    """The revision of the change with this id, if it is in the log."""
    found = Change.objects.filter(room_id=room, change_id=change_id)
    return found.values_list("revision", flat=True).first()


def since(revisions: Mapping[int, int]) -> dict[int, list[RoomChange]]:
    """For each room id the changes after this revision, in order."""
    found: dict[int, list[RoomChange]] = {room: [] for room in revisions}
    wanted = reduce(or_, (Q(room_id=r, revision__gt=n) for r, n in revisions.items()))
    columns = ("room_id", "revision", "kind", "actor", "at", "body")
    rows = Change.objects.filter(wanted).order_by("room_id", "revision").values_list(*columns)
    for room, revision, kind, actor, at, body in rows.iterator():
        found[room].append(RoomChange(revision, kind, actor, at, json.loads(body)))
    return found


def heads(rooms: Iterable[int]) -> dict[int, tuple[int, int]]:
    """The epoch and last revision of those rooms that still exist."""
    last = Change.objects.filter(room_id=OuterRef("id")).order_by("-revision").values("revision")
    found = Room.objects.filter(id__in=list(rooms)).annotate(head=Subquery(last[:1]))
    rows = found.values_list("id", "epoch", "head")
    return {room: (epoch, head or 0) for room, epoch, head in rows}


def take_seat(row: RoomRow, power: Power, revision: int) -> tuple[StoredSeat, str]:
    """Store a new seat; the seat and its token. The creator's seat begins as host. While somebody
    else is host it is dated back to the beginning, which makes it co-host with the right to take
    the role back.
    """
    secret, creator = access_codes.new_secret(), power == "creator"
    kind: Kind = "host" if power == "creator" else power
    if creator and _deputised(_handovers(row.id), revision):
        revision = 0
    with transaction.atomic():
        if not Room.objects.filter(id=row.id).update(seats=F("seats") + 1):
            raise no_room()
        number = Room.objects.values_list("seats", flat=True).get(id=row.id)
        if not creator:
            _check_free_seat(row.id, kind, number)
        name = pseudonym(row.epoch, number)
        kept = Seat(room_id=row.id, number=number, kind=kind, since=revision, name=name)
        kept.token_hash = access_codes.hashed(secret)
        kept.save(force_insert=True)
    ticket = access_codes.Ticket(row.id, row.epoch, number, secret)
    seated = Seated(number, kind, revision, creator)
    return StoredSeat(seated, name, kept.token_hash), access_codes.token(ticket)


def _check_free_seat(room: int, kind: Kind, number: int) -> None:
    """Raises Full. Hosts and projectors take no student's seat, and removed students keep none."""
    if kind == "viewer" and number > room_limits.students_max:
        students = Seat.objects.filter(room_id=room, kind="viewer")
        if students.exclude(number__in=removed_seats(room)).count() >= room_limits.students_max:
            most = f"This class is full: it has {room_limits.students_max:,} students."
            raise Full(most, "Ask its teacher.")
    if number > room_limits.seats_max:
        most = f"This class has been joined {room_limits.seats_max:,} times, which is the limit."
        raise Full(most, "Its teacher can start another class.")


def seat(room: int, number: int) -> StoredSeat | None:
    """The seat with this number."""
    found = Seat.objects.filter(room_id=room, number=number).first()
    if not found:
        return None
    creator = found.kind == "host" and not _deputised(_handovers(room), found.since)
    seated = Seated(number, cast(Kind, found.kind), found.since, creator)
    return StoredSeat(seated, found.name, found.token_hash)


def seats_after(numbers: Mapping[int, int]) -> dict[int, list[Seated]]:
    """For each room id the seats after this number, in order. `creator` is not looked up."""
    found: dict[int, list[Seated]] = {room: [] for room in numbers}
    wanted = reduce(or_, (Q(room_id=r, number__gt=n) for r, n in numbers.items()))
    rows = Seat.objects.filter(wanted).order_by("room_id", "number")
    for room, number, kind, taken in rows.values_list("room_id", "number", "kind", "since"):
        found[room].append(Seated(number, cast(Kind, kind), taken))
    return found


def creators(room: int) -> tuple[int, ...]:
    """The seats of the person who created the room: those taken with the host's link while nobody
    else was host.
    """
    handovers = _handovers(room)
    rows = Seat.objects.filter(room_id=room, kind="host").order_by("number")
    found = rows.values_list("number", "since")
    return tuple(number for number, since in found if not _deputised(handovers, since))


def removed_seats(room: int) -> list[int]:
    """The numbers of the seats that a host has removed."""
    return [number for _, body in _removals(room) for number in removed_by(body)]


def people_of(room: int, state: RoomState) -> list[RoomPerson]:
    """All seats that were not removed, with their names and roles."""
    columns = ("number", "name", "kind", "since")
    rows = Seat.objects.filter(room_id=room).order_by("number").values_list(*columns)
    promoted = _promoted_seats(room)
    return [
        RoomPerson(
            number, name, state.kind_of(Seated(number, cast(Kind, kind), since)), number in promoted
        )
        for number, name, kind, since in rows
        if number not in state.removed
    ]


def hashes(room: int) -> dict[Power, str]:
    """The hash of each link's secret, the most rights first; empty for a secret that is void."""
    found = Room.objects.filter(id=room).first()
    if not found:
        return {}
    projector = access_codes.projector_secret(room, found.epoch, _last_revoked(room, "screen"))
    return {
        "creator": found.creator_hash,
        "host": found.host_hash,
        "cohost": found.cohost_hash,
        "screen": access_codes.hashed(projector),
    }


def record_creator(room: int, secret: str) -> None:
    """Store the hash of the creator's secret, if an earlier version has voided it."""
    Room.objects.filter(id=room, creator_hash="").update(creator_hash=access_codes.hashed(secret))


def relink(room: int, kind: Literal["host", "cohost"], actor: int) -> str:
    """A new secret for the creator (`host`), or the present one for co-hosts. Raises
    errors.Refused, also if another worker has just removed the seat `actor`.
    """
    with transaction.atomic():
        found = Room.objects.select_for_update(no_key=True).filter(id=room).first()
        if not found:
            raise no_room()
        if actor in removed_seats(room):
            raise REMOVED
        if kind == "host":
            return _new_creator_secret(room)
        secret = access_codes.cohost_secret(found.creator_hash, _last_revoked(room, "cohost"))
        Room.objects.filter(id=room).update(cohost_hash=access_codes.hashed(secret))
    return secret


def _new_creator_secret(room: int) -> str:
    secret, rooms = access_codes.new_secret(), Room.objects.filter(id=room)
    rooms.update(creator_hash=access_codes.hashed(secret))
    rooms.exclude(host_hash="").update(host_hash=F("creator_hash"))
    return secret


def put_crowd(room: int, worker: str, at: int, body: str) -> None:
    """Store how many viewers this process has in the room."""
    crowd = Crowd(room_id=room, worker=worker, at=at, body=body)
    with suppress(IntegrityError):  # the room was deleted meanwhile
        Crowd.objects.bulk_create(
            [crowd],
            update_conflicts=True,
            update_fields=["at", "body"],
            unique_fields=["room_id", "worker"],
        )


def drop_crowd(room: int, worker: str) -> None:
    """This process has no viewers in the room any more."""
    Crowd.objects.filter(room_id=room, worker=worker).delete()


def crowds(rooms: Iterable[int], oldest: int) -> dict[int, list[str]]:
    """What living processes have stored with `put_crowd`, for each of these rooms."""
    found: dict[int, list[str]] = {}
    rows = Crowd.objects.filter(room_id__in=list(rooms), at__gte=oldest)
    for room, body in rows.order_by("worker").values_list("room_id", "body"):
        found.setdefault(room, []).append(body)
    return found


def touch(rooms: Iterable[int], now: int) -> None:
    """Note that these rooms are in use."""
    Room.objects.filter(id__in=list(rooms)).update(touched=now)


def delete(room: int) -> None:
    """Delete the room with everything that belongs to it."""
    with transaction.atomic():
        # The room's row cannot go first: a vote locks its poll and then the room, which would
        # deadlock. So others can add rows until it has gone, and a second pass deletes those.
        _delete_contents(room)
        Room.objects.filter(id=room)._raw_delete(Room.objects.db)
        _delete_contents(room)


def _delete_contents(room: int) -> None:
    for table in (Change, Seat, Crowd, Poll, Vote, Lesson, Solution, StepList):
        table.objects.filter(room_id=room)._raw_delete(table.objects.db)


def _row(room: Room) -> RoomRow:
    return RoomRow(room.id, room.code, room.epoch, room.scenario, room.keeps_results)
