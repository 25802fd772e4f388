"""The addresses of a release still answer, and the variables of its environment are still read.

`python -m tests.released.record` wrote addresses.json and variables.json.
"""

from __future__ import annotations

import asyncio
import os
import re
from html import escape
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest
from channels.testing import WebsocketCommunicator
from django.conf import settings
from django.test import Client, override_settings
from django.urls import is_valid_path, resolve

from playground.infrastructure.config import environment
from playground.infrastructure.database.tables import Tables
from playground.urls import sockets, urlpatterns
from tests.released.keeping import Entries, load, lost

ROOT = Path(__file__).parents[2]
ADDRESSES = load("addresses.json")
VARIABLES = load("variables.json")

RAFT = "raft/?n=3&t=12&h=5&logs=empty&seed=2"
CUT = "&do=cut:s1/s2,s3@6"
CHALLENGE = "#goal=split_vote&with=drop.1&locked"
PAGES = {  # at least one for each route, with the scenarios that must stand on the page
    "/": [],
    "/?family=Consensus": [],
    "/?q=crash": [],
    "/healthz": [],
    "/readyz": [],
    "/metrics": [],
    "/favicon.ico": [],
    "/challenges/": ["raft/?n=3&t=12&h=5&logs=empty&seed=1#goal=split_vote"],
    "/privacy/": [],
    "/glossary/": [],
    "/history/": [],
    "/history/check": [],
    "/diagram/": [],
    "/embed/diagram/": [],
    "/web-page/stage.txt": [],
    "/join/": [],
    "/j/no-room": [],
    "/room/no-room/host": [],
    "/room/no-room/screen": [],
    "/raft": [],
    "/raft/": [],
    "/raft/?seed=2&do=cut:s1/s2,s3@6": [RAFT + CUT],
    "/raft/?do=cut%3As1%2Fs2%2Cs3%406&seed=2": [RAFT + CUT],
    "/raft/?n=99&seed=2": [RAFT],
    "/raft/run.svg?seed=2&theme=dark&ticks=0-20&events=30": [RAFT],
    "/raft/preview.png?seed=2": [],
    "/preview.png?page=class": [],
    "/qr.svg?path=/raft/": [],
    "/embed/raft/?seed=2": [RAFT],
    "/J/no-room": [],
    "/Raft/": [],
    "/new/": [],
    "/write/": [],
    "/raft/edit/": [],
    "/source/library/raft.py": [],
    "/exercises/": [],
    "/exercises/own/": [],
    "/exercises/raft-vote/": [],
    "/learn/": [],
    "/learn/own/": [],
    "/learn/own/1": [],
    "/learn/paxos/": [],
    "/learn/paxos/2": [],
    "/learn/paxos.md": [],
    "/room/no-room/lesson": [],
    "/room/no-room/steps": [],
    "/room/results/list": [],
    "/room/results/table": [],
    "/room/results/delete": [],
    "/learn/read": [],
    "/learn/solve": [],
    "/s/": [],
    "/protocols.json": [],
    "/raft/view.svg?seed=2&theme=dark&event=30": [],
    "/raft/storyboard.svg?seed=2&panels=5,10": [RAFT],
    "/raft/slide.svg?seed=2&events=30&theme=dark": [RAFT],
    "/raft/run.svg?seed=2&goal=split_vote&with=drop.1&locked=1": [RAFT + CHALLENGE],
    "/source/library/raft/rules.py": [],
    "/embed/learn/paxos/": [],
    "/embed/learn/paxos/2": [],
    "/embed/learn/own/": [],
    "/embed/learn/own/1": [],
    "/teach/": [],
    "/teach/class/": [],
    "/compare/": [],
    "/compare/table/": [],
    "/compare/table/raft.1.nodes.txt": [],
    "/compare/raft/pbft/?f=1": [],
    "/raft/preview.json?seed=2": [],
    "/raft/run.json?seed=2": [],
    "/raft/run.svg?seed=2&show=all": [RAFT],
    "/raft/parameters/?seed=2": [RAFT],
    "/compare/raft/paxos/?accident=none&seed=2&left.do=cut:s1/s2,s3@6": [RAFT + CUT],
    "/compare/raft/raft/pair/?left.seed=2&left.do=cut:s1/s2,s3@6&right.seed=4": [
        *(RAFT + CUT, "raft/?n=3&t=12&h=5&logs=empty&seed=4"),
    ],
}
# These files change with each release, and test_stored_short_links.py opens short links.
NOT_RECORDED = ("static/", "sandbox/", "write/definitions.json", "^[sS]/")
SOCKETS = ("/ws/", "/ws/lab/", "/ws/room/")
EXAMPLES = (
    *("PARLEY_BASE_URL=https://parley.example", "PARLEY_DEBUG=1", "PARLEY_HOSTS=parley.example"),
    *("PARLEY_LOG=json", "PARLEY_LOG_LEVEL=WARNING", "PARLEY_METRICS_TOKEN=token"),
    *("PARLEY_PROXY=127.0.0.1,10.0.0.0/24", "PARLEY_ROOM_HOURS=48", "PARLEY_SECRET_KEY=key"),
    *("PARLEY_STATIC_ROOT=static", "DATABASE_URL=sqlite:///rooms", "REDIS_URL=redis://localhost"),
    *("PARLEY_LISTEN=0.0.0.0", "PARLEY_PUBLIC=https://parley.example", "PORT=8080"),
    *("PARLEY_HSTS=preload", "PARLEY_STATIC_ARCHIVE=archive"),
    "REDIS_URL=redis://localhost PARLEY_LAB=workers",
)
FILES = ("compose.yaml",)  # reads variables by itself


def addresses() -> Entries:
    """What every example answers. Raises ValueError for a route that has none."""
    shown = {resolve(path.partition("?")[0]).route for path in PAGES if path != "/raft"}
    routes = {str(one.pattern) for one in urlpatterns}
    if missing := {one for one in routes - shown if not one.startswith(NOT_RECORDED)}:
        raise ValueError(f"PAGES has no example of {', '.join(missing)}")
    if len(sockets) != len(SOCKETS) + 1:  # the last refuses all other addresses
        raise ValueError("SOCKETS has not every socket")
    pages = {path: page(path, scenarios) for path, scenarios in PAGES.items()}
    return pages | {path: {"accepted": accepted(path)} for path in SOCKETS}


def page(path: str, scenarios: list[str]) -> dict[str, Any]:
    """The kind of an answer, and which of these scenarios stand in it."""
    storages = {**settings.STORAGES, "staticfiles": {"BACKEND": settings.PLAIN}}
    headers = {"host": "localhost", "authorization": "Bearer token"}
    # An address of its own: wrong codes of rooms are counted by address.
    web = Client(headers=headers, REMOTE_ADDR="127.0.0.2")
    has_tables = patch.object(Tables, "seen", new=True)
    with override_settings(METRICS_TOKEN="token", STORAGES=storages), has_tables:
        answer = web.get(path)
    kind, text = answer["Content-Type"].partition(";")[0], answer.content.decode(errors="replace")
    found = {
        "status": answer.status_code,
        "type": kind,
        "routed": bool(is_valid_path(path.partition("?")[0])),
    }
    if answer.has_header("Location"):
        found["to"] = answer["Location"]
    if kind == "application/json":
        found["keys"] = list(answer.json())
    if kind == "text/plain":
        found["figures"] = re.findall(r"^# TYPE (parley_\w+)", text, re.MULTILINE)
    return found | {"scenarios": [one for one in scenarios if escape(one) in text]}


def accepted(path: str) -> bool:
    """Whether a socket from the page itself is let in."""
    from playground.asgi import application  # only now: it looks at the settings

    async def connect() -> bool:
        origin = [(b"host", b"localhost:8000"), (b"origin", b"http://localhost:8000")]
        socket = WebsocketCommunicator(application, path, headers=origin)
        socket.scope["client"] = ["127.0.0.1", 5]
        connected, _ = await socket.connect()
        await socket.disconnect()
        return bool(connected)

    return asyncio.run(connect())


def variables() -> Entries:
    """Whether each example changes what the server reads, and which ones other files name."""
    return {one: changes(one) for one in EXAMPLES} | {name: named(name) for name in FILES}


def changes(example: str) -> bool:
    """Whether the last of the variables makes a difference."""
    *others, last = (one.partition("=")[::2] for one in example.split())
    with patch.dict(os.environ, dict(others), clear=True):
        before = environment.read(), environment.assigned_port(8000)
        os.environ[last[0]] = last[1]
        return (environment.read(), environment.assigned_port(8000)) != before


def named(file: str) -> list[str]:
    text = (ROOT / file).read_text("utf-8")
    return sorted(set(re.findall(r"(?:\$\{|environ\.get\(\")([A-Z_]+)", text)))


@pytest.mark.slow
@pytest.mark.parametrize("path", ADDRESSES)
def test_addresses_answer_as_before(path: str):
    before = ADDRESSES[path]
    if "accepted" in before:
        assert accepted(path)
        return
    gone = lost(before, page(path, before["scenarios"]))
    assert not gone, "\n".join(["", *gone])


@pytest.mark.parametrize("example", VARIABLES)
def test_variables_are_still_read(example: str):
    if "=" in example:
        assert changes(example)
    else:
        assert not lost(VARIABLES[example], named(example))
