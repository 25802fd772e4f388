"""`python manage.py runserver`, with no collected files and no database."""

import asyncio
import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from playground.infrastructure.transport.listening import HOST, listen_at
from scripts.local_servers import wait_for
from tests.support.rooms.room_client import new_room
from tests.support.serving import COMPLAINT, ROOT, START_S, environment
from tests.test_install import assert_searches, assert_serves_stage_editor_and_tour, read

pytestmark = pytest.mark.slow

FIRST_START_S = 180  # it compresses all static files


def runserver(arguments: int | str, folder: Path, **variables: str) -> subprocess.Popen[bytes]:
    with (folder / "log").open("w") as log:
        return subprocess.Popen(
            [sys.executable, "manage.py", "runserver", *str(arguments).split()],
            cwd=ROOT,
            env=environment(folder / "static", DATABASE_URL=f"sqlite:///{folder}/db", **variables),
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            start_new_session=True,
            # A shell's background job ignores Ctrl+C, and so would all its children.
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509
        )


def answers(url: str) -> bool:
    try:
        return bool(read(f"{url}readyz"))
    except OSError:
        return False


@pytest.fixture
def url(tmp_path: Path) -> Iterator[str]:
    with listen_at(HOST, 0) as free:
        port = free.getsockname()[1]
    url = f"http://{HOST}:{port}/"
    with runserver(port, tmp_path) as server:
        try:
            wait_for(lambda: answers(url), "runserver", FIRST_START_S)
            yield url
        finally:
            os.killpg(server.pid, signal.SIGINT)  # as Ctrl+C does
    log = (tmp_path / "log").read_text("utf-8")
    assert not COMPLAINT.search(log), log


@pytest.mark.core
@pytest.mark.timeout(2 * FIRST_START_S)
def test_it_serves_pages_runs_pictures_searches_and_classes(url: str):
    assert_serves_stage_editor_and_tour(url)
    assert "<svg" in read(f"{url}bully/run.svg")
    assert_searches(url)
    assert asyncio.run(new_room(url))["code"]


@pytest.mark.soak
def test_a_busy_port_ends_it_with_a_sentence(tmp_path: Path):
    with listen_at(HOST, 0) as busy:
        assert runserver(busy.getsockname()[1], tmp_path, PARLEY_DEBUG="1").wait(START_S) == 1
    last_line = (tmp_path / "log").read_text("utf-8").splitlines()[-1]
    assert last_line.startswith("Parley cannot start: ") and "in use" in last_line


@pytest.mark.soak
@pytest.mark.parametrize(
    ("arguments", "advice"),
    [
        ("127.0.0.2:0", "parley serve --listen 127.0.0.2"),
        ("0 --noasgi", "without --noasgi"),
        ("70000", "from 0 to 65535"),
    ],
)
def test_an_argument_that_cannot_work_is_refused_with_advice(arguments, advice, tmp_path: Path):
    with runserver(f"{arguments} --noreload", tmp_path, PARLEY_DEBUG="1") as server:
        try:
            assert server.wait(START_S) == 1
        finally:
            server.kill()
    (line,) = (tmp_path / "log").read_text("utf-8").splitlines()
    assert advice in line


@pytest.mark.soak
def test_an_allowed_address_is_served_and_ignored_options_are_named(tmp_path: Path):
    ignored = "--nothreading --websocket-max-frame-size"
    arguments = f"127.0.0.2:0 --noreload --skip-checks --nostatic --insecure {ignored} 5"
    variables = {"PARLEY_HOSTS": "127.0.0.2", "PARLEY_DEBUG": "1", "PYTHONUNBUFFERED": "1"}
    log = tmp_path / "log"
    with runserver(arguments, tmp_path, **variables) as server:
        try:
            wait_for(lambda: "Quit the server" in log.read_text("utf-8"), "runserver", START_S)
            said = log.read_text("utf-8")
            assert answers(re.search(r"http://127\.0\.0\.2:\d+/", said)[0])
        finally:
            server.kill()
    assert re.findall(r"Parley ignores (--[\w-]+)", said) == ignored.split()
    assert "System check identified" not in said
