"""The commands of the image, read from the Dockerfile and run without Docker."""

import json
import re
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from types import SimpleNamespace

import pytest

from scripts import local_servers
from tests.support.forked_site import ForkedSite
from tests.support.local_servers import PostgresServer
from tests.support.serving import ROOT, environment, migrate
from tests.support.short_link_client import request, shorten, target_of
from tests.support.tunnel import free_port

pytestmark = pytest.mark.slow

DOCKERFILE = (ROOT / "Dockerfile").read_text("utf-8").replace("\\\n", "")
RUN = "/bully/?n=3"
START_S = 120


def command(instruction: str) -> list[str]:
    (found,) = re.findall(rf"^{instruction} .*?(\[.*\])$", DOCKERFILE, re.MULTILINE)
    python, *words = json.loads(found)
    assert python == "python"
    return [sys.executable, *words]


@contextmanager
def container(statics: Path, folder: Path = ROOT, **settings: str) -> Iterator[SimpleNamespace]:
    port = free_port()
    env = environment(statics, PORT=str(port), **settings)
    with subprocess.Popen(command("CMD"), cwd=folder, env=env) as process:

        def healthy() -> bool:
            assert process.poll() is None, "the container has ended"
            with socket.socket() as probe:  # each check starts a Python, so none begins in vain
                if probe.connect_ex(("127.0.0.1", port)):
                    return False
            check = subprocess.run(
                command("HEALTHCHECK"), env=env, capture_output=True, check=False
            )
            return check.returncode == 0

        try:
            yield SimpleNamespace(port=port, url=f"http://127.0.0.1:{port}/", healthy=healthy)
        finally:
            process.kill()


def test_one_container_needs_no_setting(statics: Path, tmp_path: Path):
    for name in re.findall(r"^COPY (?!--)(\S+) \S+$", DOCKERFILE, re.MULTILINE):
        (shutil.copytree if (ROOT / name).is_dir() else shutil.copy)(ROOT / name, tmp_path / name)
    copied = set(tmp_path.iterdir())
    with container(statics, tmp_path, PARLEY_SECRET_KEY="") as one:
        local_servers.wait_for(one.healthy, "the container", START_S)
        assert target_of(one, shorten(one, RUN)).startswith(RUN)
        for path in ("/healthz", "/readyz"):
            assert request(one, path, Host="10.1.2.3:8000").status == 200
    (written,) = set(tmp_path.iterdir()) - copied
    assert re.search(
        rf"install -d -o 10001 .* /srv/parley/{written.name}$", DOCKERFILE, re.MULTILINE
    )


@pytest.mark.soak
def test_the_health_check_uses_no_proxy(statics: Path, tmp_path: Path):
    url, proxy = f"sqlite:///{tmp_path}/rooms", f"http://127.0.0.1:{free_port()}"
    with container(statics, DATABASE_URL=url, http_proxy=proxy, no_proxy="127.0.0.0/8") as one:
        local_servers.wait_for(one.healthy, "the container", START_S)


@pytest.mark.soak
def test_containers_that_start_together_share_the_tables(statics: Path):
    with ExitStack() as stack:
        postgres = PostgresServer()
        stack.callback(postgres.stop)
        url = postgres.database()
        several = [stack.enter_context(container(statics, DATABASE_URL=url)) for _ in range(3)]
        for one in several:
            local_servers.wait_for(one.healthy, "a container", START_S)
        assert target_of(several[0], shorten(several[1], RUN)).startswith(RUN)
        postgres.halt()
        assert request(several[2], "/readyz").status == 200  # runs need no database
        postgres.start()


@pytest.mark.soak
def test_a_server_is_not_ready_without_its_tables(statics: Path, tmp_path: Path):
    url = f"sqlite:///{tmp_path}/empty.sqlite3"
    site = ForkedSite(statics, tmp_path / "log", DATABASE_URL=url)
    try:
        answer = request(site, "/readyz")
        assert answer.status == 503
        assert "no tables" in answer.text
        site.stop()
        migrate(statics, DATABASE_URL=url)
        site.start()
        assert request(site, "/readyz").status == 200
    finally:
        site.stop()


@pytest.mark.soak
def test_a_wrong_port_gets_a_sentence(statics: Path, tmp_path: Path):
    env = environment(statics, PORT="http", DATABASE_URL=f"sqlite:///{tmp_path}/none")
    tried = subprocess.run(
        command("CMD"), cwd=ROOT, env=env, capture_output=True, text=True, check=False, timeout=60
    )
    sentence = "Parley cannot start: PORT must be a number from 1 to 65535; got 'http'.\n"
    assert (tried.returncode, tried.stderr) == (1, sentence)
