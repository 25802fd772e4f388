"""The manual promises that a class is deleted after a day, and its results 180 days later."""

import asyncio
import json
import sqlite3
import subprocess
import sys
from contextlib import closing
from urllib.error import HTTPError
from urllib.request import urlopen

from tests.support.forked_site import ForkedSite
from tests.support.rooms.room_client import Person, new_room, people, projector_secret
from tests.support.serving import ROOT, copy_blank_database, environment

# A process of its own, because the database's threads need a file.
AFTER_SOME_HOURS = """
import asyncio, time
from playground.features.rooms.model.own_steps import OwnSteps
from playground.features.rooms.storage import expiry, own_steps, store
from playground.infrastructure.database.database_threads import Database

unused, used = (store.create("bully/?").row for _ in range(2))
key = own_steps.save(unused.id, OwnSteps("bully/?", "Title", [], ""))
now = int(time.time())
store.touch([used.id], now + 10 * 3_600)
for hours in (23, 25, 35):
    asyncio.run(expiry.delete_expired(Database(1), now + hours * 3_600))
    print(hours, *("kept" if store.find(one.code) else "deleted" for one in (unused, used)))
    assert bool(own_steps.load(unused.id, key)) == bool(store.find(unused.code))
"""


AFTER_SOME_DAYS = """
import asyncio, time
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.commands import Decision
from playground.features.rooms.storage import expiry, kept_results, store
from playground.infrastructure.database.database_threads import Database
from playground.models import Room

now, keys = int(time.time()), []
room_limits.kept_results_max = 2
for day, text in enumerate(["first", "second", "third", "of 1.3.0"]):
    room = store.create("bully/?")
    asked = {"count": 1, "text": text, "options": ["a", "b"], "made": "hand", "answer": 0}
    store.insert(room.row.id, 1, "1:c", 1, Decision("ask", asked))
    store.touch([room.row.id], now + day * 86_400)
    keys.append((room.row.code, room.host))
Room.objects.filter(id=room.row.id).update(keeps_results=False)
for days in (5, 181.9, 182.1, 183.1):
    asyncio.run(expiry.delete_expired(Database(1), int(now + days * 86_400)))
    print(days, *(one.title for one in kept_results.opened_by(keys)))
"""


def lines_of(script, statics, database_url):
    env = environment(statics, DATABASE_URL=database_url)
    command = [sys.executable, "manage.py", "shell", "-v", "0", "-c", script]
    return subprocess.check_output(command, cwd=ROOT, env=env, text=True).splitlines()


def test_a_class_is_deleted_a_day_after_its_last_use(statics, tmp_path):
    copy_blank_database(statics, tmp_path / "rooms")
    lines = lines_of(AFTER_SOME_HOURS, statics, f"sqlite:///{tmp_path}/rooms")
    assert lines == ["23 kept kept", "25 deleted kept", "35 deleted deleted"]


def test_the_newest_results_of_new_classes_stay_for_180_days(statics, postgres):
    lines = lines_of(AFTER_SOME_DAYS, statics, postgres)
    assert lines == ["5 third second", "181.9 third second", "182.1 third", "183.1"]


def post(site, action, body):
    try:
        with urlopen(f"{site.url}room/results/{action}", json.dumps(body).encode()) as answer:
            return json.load(answer)
    except HTTPError as refusal:
        with refusal:
            return refusal.code


async def test_only_teachers_open_the_results_and_only_the_creator_deletes(statics, tmp_path):
    site = ForkedSite(statics, tmp_path / "site.log")
    try:
        room = await new_room(site.url)
        room["projector"] = await projector_secret(site.url, room)
        host = Person([site.url], room["code"], secret=room["host"])
        students = [Person([site.url], room["code"]) for _ in range(2)]
        async with people(host, *students):
            about = {"scenario": host.state.scenario, "count": 1, "options": ["a", "b"]}
            asked = (await host.do(ask={**about, "text": "Who?"}))["ack"]["revision"]
            for one in students:
                await one.do(vote={"question": asked, "round": 1, "option": 1, "at": 1})
            await host.do(unseat=students[0].welcome["seat"])
            saved = (await host.do(results=True))["results"]
        site.stop()
        with closing(sqlite3.connect(tmp_path / "site.sqlite3", isolation_level=None)) as rows:
            rows.execute("UPDATE playground_room SET touched = touched - 25 * 3600")
            site.start()
            async with asyncio.timeout(20):
                while rows.execute("SELECT * FROM playground_vote").fetchall():  # noqa: ASYNC110
                    await asyncio.sleep(0.05)

        names = ("host", "cohost", "projector")
        own, cohost, projector = ({"code": room["code"], "secret": room[name]} for name in names)
        for key in (own, cohost):
            assert post(site, "table", key) == {"file": saved["file"], "text": saved["text"]}
        for key in (projector, {**own, "secret": ""}):
            assert (post(site, "list", [key])["kept"], post(site, "table", key)) == ([], 404)
        assert [post(site, "list", wrong) for wrong in (own, [own] * 1_001)] == [400, 400]
        assert [post(site, "delete", key) for key in (cohost, own)] == [404, {}]
        assert post(site, "table", own) == 404
    finally:
        site.stop()
    assert not site.complaints()
