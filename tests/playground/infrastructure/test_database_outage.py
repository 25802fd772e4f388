"""The log has the cause of a database's failures once for each outage."""

import subprocess
import sys
from pathlib import Path

from tests.support.serving import ROOT, environment

# A process of its own, because the tests in this one may not use a database.
TWO_OUTAGES = """
import asyncio, contextlib, django
django.setup()
from django.db import connection
from playground.infrastructure.database import database_threads
from playground.infrastructure.database.refusals import Busy

database_threads.MOMENT_S = 0
database = database_threads.Database(threads=1)

def execute(sql, is_writable):
    connection.ensure_connection()
    connection.connection.execute(f"PRAGMA query_only = {not is_writable}")
    connection.cursor().execute(sql)

async def main():
    await database.run(execute, "CREATE TABLE notes (text)", True)
    for _outage in range(2):
        for _attempt in range(3):
            with contextlib.suppress(Busy):
                await database.run(execute, "INSERT INTO notes VALUES (1)", False)
            await database.run(execute, "SELECT * FROM notes", False)
            await database.run(execute, "DELETE FROM notes WHERE text = 2", True)
        await database.run(execute, "INSERT INTO notes VALUES (1)", True)

asyncio.run(main())
"""


def test_only_a_write_ends_an_outage_of_writes(tmp_path: Path):
    env = environment(tmp_path, DATABASE_URL=f"sqlite:///{tmp_path}/db")
    command = [sys.executable, "-c", TWO_OUTAGES]
    log = subprocess.run(command, cwd=ROOT, env=env, capture_output=True, text=True, check=True)
    lines = [line.partition("parley.database: ")[2] for line in log.stderr.splitlines()]
    outage = [
        "The database fails, so classes cannot save: attempt to write a readonly database",
        "The database works again.",
    ]
    assert lines == outage * 2
