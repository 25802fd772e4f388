"""The manual promises that a class is deleted 24 hours after its last use."""

import subprocess
import sys

from tests.support.serving import ROOT, copy_blank_database, environment

# A process of its own, because the database's threads need a file.
AFTER_SOME_HOURS = """
import asyncio, time
from playground.features.rooms.storage import expiry, store
from playground.infrastructure.database.database_threads import Database

unused, used = (store.create("bully/?").row for _ in range(2))
now = int(time.time())
store.touch([used.id], now + 10 * 3_600)
for hours in (23, 25, 35):
    asyncio.run(expiry.delete_expired(Database(1), now + hours * 3_600))
    print(hours, *("kept" if store.find(one.code) else "deleted" for one in (unused, used)))
"""


def test_a_class_is_deleted_a_day_after_its_last_use(statics, tmp_path):
    copy_blank_database(statics, tmp_path / "rooms")
    env = environment(statics, DATABASE_URL=f"sqlite:///{tmp_path}/rooms")
    command = [sys.executable, "manage.py", "shell", "-v", "0", "-c", AFTER_SOME_HOURS]
    lines = subprocess.check_output(command, cwd=ROOT, env=env, text=True).splitlines()
    assert lines == ["23 kept kept", "25 deleted kept", "35 deleted deleted"]
