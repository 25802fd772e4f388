"""The database queries for the steps that a room's teacher has written."""

from __future__ import annotations

import msgspec
from django.db import IntegrityError
from django.utils.crypto import salted_hmac

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.own_steps import OwnSteps
from playground.features.rooms.model.refusals import no_room
from playground.models import StepList
from protocols import errors


def save(room: int, own: OwnSteps) -> str:
    """Store the steps unless the room has them already; their key. Raises errors.Refused."""
    body = msgspec.json.encode(own).decode()
    # Students get the key, and a plain hash would let them test a guess of the texts.
    key = salted_hmac("parley.steps", f"{room} {body}", algorithm="sha256").hexdigest()[:16]
    others = StepList.objects.filter(room_id=room).exclude(key=key)
    if others.count() >= room_limits.step_lists_max:
        most = f"A class holds {room_limits.step_lists_max} versions of your steps."
        raise errors.LimitReached(most, "Start another class.")
    try:
        row = StepList(room_id=room, key=key, body=body)
        StepList.objects.bulk_create([row], ignore_conflicts=True)
    except IntegrityError:  # the room was deleted meanwhile
        raise no_room() from None
    return key


def load(room: int, key: str) -> OwnSteps | None:
    """The room's steps with this key."""
    row = StepList.objects.filter(room_id=room, key=key).first()
    return msgspec.json.decode(row.body, type=OwnSteps) if row else None
