"""The commands of a release are still there: options, exit statuses, and the keys of their JSON.

`python -m tests.released.record` wrote commands.json: one entry for each command and each example.
"""

from __future__ import annotations

import csv
import json
import re
import shlex
import subprocess
import sys
from contextlib import redirect_stderr, redirect_stdout
from importlib.util import find_spec
from io import StringIO
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest
from django.core.management import get_commands

from protocols.__main__ import main
from protocols.frontends.cli import arguments
from protocols.search.analysis import search
from tests.released.keeping import Entries, keys_of, load, lost

ROOT = Path(__file__).parents[2]
COMMANDS = load("commands.json")
PROTOCOLS = "python -m protocols "

EXAMPLES = (
    "list --format json",
    "show byzantine-generals --format json",
    "show raft --format json",
    "show diagram --format json",
    "run byzantine-generals --preset one-liar --format json",
    "run byzantine-generals --preset one-liar --format url",
    "run byzantine-generals --preset one-liar --width 80",
    "run byzantine-generals --preset mere-drop --format json",
    "run raft n=5 --seed 3 --net 1-3 --loss 0.1 --fifo 1 --do crash:s1@9 --until 60 --format url",
    "run raft n=99",
    "run raft logs=12-22-0 --until 10 --format json",
    "run diagram cut=0-1-0 select=b1 --do request:a:send:to=b@1 --format json",
    "measure raft --preset elected --seeds 2 --format json",
    "measure raft --seeds 2 --format csv",
    "measure raft --sweep n=3..4 --seeds 2 --formula 1 --format json",
    "measure raft --sweep n=3..4 --seeds 2 --format csv",
    "measure raft --sweep n=3..4 --seeds 2 --format lines",
    "measure raft --sweep n=3..4 --seeds 2 --format svg --of 'messages sent'",
    "find two-phase-commit n=2 mutation=doubt-aborts --format json",
    "find two-phase-commit n=2 mutation=doubt-aborts --format lines",
    "find two-phase-commit n=2 mutation=doubt-aborts --property agreement --first --fair",
    "find two-phase-commit n=1 --faults none --smaller-than 3 --format json",
    "find two-phase-commit n=3 mutation=doubt-aborts --widen --first --format json",
    "find raft --within 1ms --format json",
    "shrink byzantine-generals --preset scripted-split --property ic1 --within 10s --format json",
)
WITH_OPTIONS = (
    *("python -m playground serve", "python -m playground publish"),
    "python -m playground.server",
)
OTHERS = (
    "python -m playground.lab.worker",
    *("./dev run", "./dev cluster", "manage.py check"),
    *("manage.py collectstatic", "manage.py migrate", "manage.py runserver", "manage.py wirejs"),
)


def commands() -> Entries:
    """Every command and every example with what `look` finds."""
    own = (f"{PROTOCOLS}{one}" for one in (*arguments.COMMANDS, *EXAMPLES))
    return {command: look(command) for command in (*own, *WITH_OPTIONS, *OTHERS)}


def look(command: str) -> dict[str, Any]:
    """What a user relies on: the options of a command, the form of an example's answer."""
    if command.startswith(PROTOCOLS):
        line = command.removeprefix(PROTOCOLS)
        return answer(line) if " " in line else {"options": listed(said(f"{line} --help")[1])}
    if command in WITH_OPTIONS:
        return {"options": listed(printed(sys.executable, *command.split()[1:], "--help"))}
    program, name = command.rsplit(" ", 1)
    if program == "manage.py":
        return {"known": name in get_commands()}
    if program == "./dev":
        return {"known": f"{command} " in printed("./dev", "help")}
    return {"known": can_be_run(name)}


def said(line: str) -> tuple[int, str]:
    """The exit status of `python -m protocols LINE`, and what it prints."""
    out = StringIO()
    always_reporting = patch.object(search, "EVERY", 1e-9)  # else a fast search has no `progress`
    with redirect_stdout(out), redirect_stderr(StringIO()), always_reporting:
        status = main(shlex.split(line))
    return status, out.getvalue()


def printed(*words: str) -> str:
    return subprocess.run(words, cwd=ROOT, capture_output=True, text=True, check=True).stdout


def listed(text: str) -> dict[str, list[str]]:
    """The options in argparse's help, each with the words that it allows where it names them."""
    rows = re.findall(r"^  (?:-\w.*, )?(--[\w-]+)(?: \{(.*?)\})?", text, re.MULTILINE)
    return {name: allowed.split(",") if allowed else [] for name, allowed in rows}


def can_be_run(module: str) -> bool:
    """Whether `python -m` does something. It is not started: a lab worker looks for Redis."""
    found = find_spec(module)
    return bool(found and found.origin and '"__main__"' in Path(found.origin).read_text("utf-8"))


def answer(line: str) -> dict[str, Any]:
    """The exit status of an example, and the keys, the columns or the link that it prints."""
    status, out = said(line)
    found: dict[str, Any] = {"status": status}
    if "--format json" in line or "--format lines" in line:
        found["keys"] = keys_of([json.loads(row) for row in out.splitlines()])
    elif "--format csv" in line:
        found["columns"] = next(csv.reader(out.splitlines()), [])
    elif line.startswith("run") and "--format url" in line:
        found["link"] = out
    return found


@pytest.mark.slow
@pytest.mark.parametrize("command", COMMANDS)
def test_commands_are_there_and_answer_in_the_same_form(command: str):
    gone = lost(COMMANDS[command], look(command))
    assert not gone, "\n".join(["", *gone])
