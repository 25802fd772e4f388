"""Adds to the JSON files beside it what this release offers and has no entry yet.

    python -m tests.released.record

Run it when a release is made. An entry that is there stays as it is, because links, scripts and
stored rooms rely on it: where the code no longer keeps one, nothing is written.

Before you run it:

- Replace the key `unreleased` with the version in the JSON files and in `CORRECTED`, and start an
  empty `UNRELEASED` there.
- Add each new form of link to `TYPED` in test_runs.py, and for each new or changed format a sample
  that the release wrote.
- If links carry code in a new way, add some to edited_code/VERSION/links.json.
- If the release stores rooms in a new way, run record_rooms.py too.
"""

from __future__ import annotations

import os
import sys

import django

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "playground.settings")
django.setup()  # the tests of routes import models

from tests.released import (  # noqa: E402
    test_command_line,
    test_edited_code,
    test_names,
    test_routes,
    test_runs,
    test_shared_protocols,
)
from tests.released.keeping import load, lost, save  # noqa: E402


def main() -> int:
    """The exit status: 1 where something that was released is not kept."""
    found = {
        "identifiers.json": test_names.identifiers(),
        "commands.json": test_command_line.commands(),
        "addresses.json": test_routes.addresses(),
        "variables.json": test_routes.variables(),
    }
    python = test_names.python_names()
    gone = [line for name, entries in found.items() for line in lost(load(name), entries)]
    gone += test_names.lost_python_names(load("python.json"), python)
    if gone:
        print("\n".join(gone), file=sys.stderr)
        return 1
    found["runs.json"] = test_runs.with_new_runs(load("runs.json"))
    found["shared_protocols.json"] = test_shared_protocols.with_new_runs()
    found |= test_edited_code.with_corrections()
    for name, entries in (found | {"python.json": python}).items():
        save(name, entries)
    return 0


if __name__ == "__main__":
    sys.exit(main())
