"""Brings the classes of releases before 1.3.0 into the form in which 1.3.0 stores them.

Their games had other rules. One that is not revealed yet ends, as if the teacher had ended it; a
revealed one keeps its result. Workers of 1.3.0 may go on writing meanwhile: they can read all that
is written here, and what they write has the new form.
"""

from __future__ import annotations

import json
import time
from typing import Any, Final

from django.apps.registry import Apps
from django.db import migrations
from django.db.models import Exists, F, OuterRef, QuerySet

BUTTON: Final = "Apply the change"
"""for a task that changes parameters; only the protocol could name them"""


def as_json(body: dict[str, Any]) -> str:
    return json.dumps(body, separators=(",", ":"), ensure_ascii=False)


def end_old_games(apps: Apps, schema_editor: object) -> None:
    change, poll = (apps.get_model("playground", name) for name in ("Change", "Poll"))
    for play in list(change.objects.filter(kind="play")):
        body = json.loads(play.body)
        if body.get("short"):
            continue
        start = {"count": 0, "playing": False, "speed": 1.0}
        before = body.get("before") or {"scenario": body["scenario"], "playhead": start}
        body = {"luck": 0, **body, "before": before, "with_clients": True}
        log = change.objects.filter(room_id=play.room_id)
        log.filter(revision=play.revision).update(body=as_json(body))
        # Again if a worker has taken the revision first.
        while ending := ending_of(log, play.revision, before):
            row = change(room_id=play.room_id, **ending)
            change.objects.bulk_create([row], ignore_conflicts=True)
            poll.objects.filter(room_id=play.room_id, number__gt=play.revision).update(round=0)


def ending_of(log: QuerySet[Any], began: int, before: dict[str, Any]) -> dict[str, Any] | None:
    """The columns of the change that ends the game; None if it is revealed or has ended."""
    kinds = dict(log.filter(revision__gte=began).values_list("revision", "kind"))
    if {"unmask", "endgame", "step"} & set(kinds.values()):
        return None
    revision = max(kinds) + 1
    return {
        "revision": revision,
        "change_id": f"migration:{revision}",
        "actor": 0,
        "kind": "endgame",
        "body": as_json(before),
        "at": int(time.time() * 1000),
    }


def complete_lessons(apps: Apps, schema_editor: object) -> None:
    """A lesson keeps its key, by which the log and the solutions name it."""
    lesson = apps.get_model("playground", "Lesson")
    for row in lesson.objects.iterator(chunk_size=20):
        file = json.loads(row.body)
        for step in file["lesson"]["steps"]:
            step.setdefault("view", "")
            if task := step["task"]:
                task.setdefault("button", BUTTON if task["parameters"] else "")
        if file != json.loads(row.body):
            lesson.objects.filter(room_id=row.room_id, key=row.key).update(body=json.dumps(file))


def name_creators(apps: Apps, schema_editor: object) -> None:
    """As 0003 does, for the rooms that older workers created after it."""
    room, change = (apps.get_model("playground", name) for name in ("Room", "Change"))
    handed = change.objects.filter(room_id=OuterRef("id"), kind="handover")
    room.objects.filter(~Exists(handed), creator_hash="").update(creator_hash=F("host_hash"))


class Migration(migrations.Migration):
    dependencies = [
        ("playground", "0007_step_lists"),
    ]

    operations = [
        migrations.RunPython(step, migrations.RunPython.noop)
        for step in (end_old_games, complete_lessons, name_creators)
    ]
