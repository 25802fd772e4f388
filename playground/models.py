"""The database tables: rooms with their changes, seats, votes, lessons and steps; the results of
expired rooms; and short links.

They hold nothing about a person: no address, no chosen name, no time at which somebody came. A
room's changes are the only truth about it; every process derives the room's state from them
(`features/rooms/model/state.py`).
"""

from __future__ import annotations

from django.db import models


class Room(models.Model):
    """One classroom. Who is host is known by hashes of secrets; the secrets stand in links.

    Handing over voids `host_hash`, never `creator_hash`: so who created the room can take the role
    back. Empty: an earlier version has voided it. `cohost_hash` is empty from the removal of the
    co-hosts until the creator asks for their new link.
    """

    code = models.CharField(max_length=8, unique=True)
    epoch = models.BigIntegerField()  # another room, or another past of it, has another
    scenario = models.TextField()  # what it began with
    host_hash = models.CharField(max_length=64)
    cohost_hash = models.CharField(max_length=64)
    creator_hash = models.CharField(max_length=64, db_default="")
    seats = models.PositiveIntegerField(default=0)  # how many were ever given out
    created = models.BigIntegerField()  # seconds since 1970
    touched = models.BigIntegerField(db_index=True)  # last use, to the nearest minutes
    # False in rooms of earlier versions, which promised to delete everything.
    keeps_results = models.BooleanField(db_default=False)


class Change(models.Model):
    """One entry of a room's log. Revisions have no gap; a change's id makes resending safe."""

    pk = models.CompositePrimaryKey("room_id", "revision")
    room = models.ForeignKey(Room, on_delete=models.CASCADE, db_index=False)
    revision = models.PositiveIntegerField()
    change_id = models.CharField(max_length=80)
    actor = models.PositiveIntegerField()  # the number of a seat
    kind = models.CharField(max_length=16)
    body = models.TextField()  # JSON, 4 KiB at most
    at = models.BigIntegerField()  # milliseconds since 1970

    class Meta:
        """The database refuses a change that is sent twice, even if the code does not."""

        constraints = [models.UniqueConstraint(fields=["room", "change_id"], name="one_per_id")]


class Seat(models.Model):
    """A place in a room, kept over reloads by a token that only its browser has.

    Handing over and removing are changes of the log: `kind` is what the seat began as.
    """

    pk = models.CompositePrimaryKey("room_id", "number")
    room = models.ForeignKey(Room, on_delete=models.CASCADE, db_index=False)
    number = models.PositiveIntegerField()
    kind = models.CharField(max_length=8)
    since = models.PositiveIntegerField()  # the room's revision when it was given out
    name = models.CharField(max_length=40)  # given by the server
    token_hash = models.CharField(max_length=64)


class Crowd(models.Model):
    """How many one process has in a room, and which scenarios they look at; not who."""

    pk = models.CompositePrimaryKey("room_id", "worker")
    room = models.ForeignKey(Room, on_delete=models.CASCADE, db_index=False)
    worker = models.CharField(max_length=16)
    at = models.BigIntegerField()  # seconds since 1970
    body = models.TextField()


class Poll(models.Model):
    """A question of a room with what nobody may know yet: its answer. `number` is the revision of
    the change that asked it.
    """

    pk = models.CompositePrimaryKey("room_id", "number")
    room = models.ForeignKey(Room, on_delete=models.CASCADE, db_index=False)
    number = models.PositiveIntegerField()
    round = models.PositiveSmallIntegerField()  # the vote that is open; 0: none
    body = models.TextField()  # JSON


class Vote(models.Model):
    """What a seat has chosen in a vote: one row for each, changeable while the vote is open."""

    pk = models.CompositePrimaryKey("room_id", "number", "round", "seat")
    room = models.ForeignKey(Room, on_delete=models.CASCADE, db_index=False)
    number = models.PositiveIntegerField()  # the question's
    round = models.PositiveSmallIntegerField()
    seat = models.PositiveIntegerField()
    option = models.PositiveSmallIntegerField()
    at = models.BigIntegerField()  # milliseconds by the voter's clock: the later choice counts


class Lesson(models.Model):
    """A lesson that a host has opened, with its answers and notes. A row never changes."""

    pk = models.CompositePrimaryKey("room_id", "key")
    room = models.ForeignKey(Room, on_delete=models.CASCADE, db_index=False)
    key = models.CharField(max_length=16)  # a hash of the body
    body = models.TextField()  # a LessonFile as JSON


class StepList(models.Model):
    """A host's own steps for a run, stored when the host shows them. A row never changes."""

    pk = models.CompositePrimaryKey("room_id", "key")
    room = models.ForeignKey(Room, on_delete=models.CASCADE, db_index=False)
    key = models.CharField(max_length=16)  # a keyed hash of the body
    body = models.TextField()  # OwnSteps as JSON


class Solution(models.Model):
    """A seat's first solution of the task in a lesson's step."""

    pk = models.CompositePrimaryKey("room_id", "lesson", "step", "seat")
    room = models.ForeignKey(Room, on_delete=models.CASCADE, db_index=False)
    lesson = models.CharField(max_length=16)  # its key
    step = models.PositiveIntegerField()
    seat = models.PositiveIntegerField()
    scenario = models.TextField()  # empty for an exercise
    count = models.PositiveIntegerField()  # the events that show the result


class KeptResults(models.Model):
    """The CSV table of a room that has expired, and the hashes of the secrets that open it."""

    code = models.CharField(max_length=8, db_index=True)
    creator_hash = models.CharField(max_length=64)
    cohost_hash = models.CharField(max_length=64)
    created = models.BigIntegerField()  # the room's, in seconds since 1970
    expired = models.BigIntegerField(db_index=True)  # when the room was due for deletion
    title = models.TextField()  # the first question or task
    table = models.TextField()


class ShortLink(models.Model):
    """What `/s/ID` redirects to. A row never changes, and only an operator deletes it."""

    id = models.CharField(primary_key=True, max_length=32)
    target = models.TextField()  # `short_links/target.py` defines the format
