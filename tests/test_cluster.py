"""`./dev cluster` starts everything at one address and leaves no process behind."""

import asyncio
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest
from websockets.asyncio.client import connect

from scripts import local_servers
from tests.support.child_processes import children_of
from tests.support.rooms.room_client import Person, new_room, people
from tests.support.serving import ROOT, environment

pytestmark = pytest.mark.slow


class Cluster:
    """The launcher, and what it says."""

    def __init__(self, statics: Path) -> None:
        for name in ("redis-server", "initdb", "nginx"):
            local_servers.program(name)
        self.folder = local_servers.short_folder()
        self.log = self.folder / "log"
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                [sys.executable, "scripts/cluster.py", "21000", "--folder", str(self.folder / "c")],
                cwd=ROOT,
                env=environment(statics),
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
            )
        local_servers.wait_for(lambda: self.told("Parley: ") or self.ended, "the cluster", 60)
        assert not self.ended, self.log.read_text("utf-8")

    @property
    def ended(self) -> bool:
        return self.process.poll() is not None

    def told(self, pattern: str) -> list[str]:
        return re.findall(pattern, self.log.read_text("utf-8"))

    def addresses(self) -> list[str]:
        return self.told(r"(http://\S+?/)")[:3]

    def descendants(self) -> set[int]:
        """Every process that came of it."""
        found, ahead = set(), {self.process.pid}
        while ahead:
            found |= ahead
            ahead = {child for one in ahead for child in children_of(one)} - found
        return found

    def stop(self) -> None:
        self.process.terminate()
        self.process.wait(20)


@pytest.fixture
def cluster(statics: Path) -> Iterator[Cluster]:
    made = Cluster(statics)
    yield made
    made.stop()
    shutil.rmtree(made.folder, ignore_errors=True)


@pytest.mark.soak
async def test_a_room_outlives_its_workers_and_nothing_outlives_the_cluster(cluster: Cluster):
    front, *workers = cluster.addresses()
    assert all(map(up, workers))
    room = await new_room(front)
    host = Person([front], room["code"], secret=room["host"])
    viewers = [Person([front], room["code"]) for _ in range(4)]
    async with people(host, *viewers):
        for name, url in zip(("worker1", "worker2"), workers, strict=True):
            os.kill(int(cluster.told(rf"{name} +\| process (\d+)")[-1]), signal.SIGKILL)
            revision = (await host.do(lock=name == "worker1"))["ack"]["revision"]
            for one in viewers:
                await one.at(revision)
            await asyncio.to_thread(local_servers.wait_for, lambda url=url: up(url), name)
            assert cluster.told(f"{name} +\\| ended with -9; it is started again")
    assert len({repr(one.state) for one in [host, *viewers]}) == 1
    assert await searched(front) == "none", "by the lab worker: the others are told to leave it"
    wrong = [status(f"{front}j/22222222", number) for number in range(12)]
    assert wrong == [404] * 10 + [429] * 2, "whatever they say of themselves, at either worker"
    await asyncio.to_thread(restores_by_the_manual, cluster, room["code"])
    everything = cluster.descendants()
    assert len(everything) > 8
    cluster.stop()
    assert cluster.process.returncode == 0
    assert not any(alive(everything))  # a zombie has no command line


@pytest.mark.soak
def test_a_killed_nginx_is_replaced_and_ctrl_c_ends_all(cluster: Cluster):
    def masters() -> list[str]:
        return cluster.told(r"nginx +\| process (\d+)")

    front, master = cluster.addresses()[0], int(masters()[0])
    local_servers.wait_for(lambda: up(front), "nginx")
    orphans = set(children_of(master))
    assert orphans
    os.kill(master, signal.SIGKILL)
    try:
        local_servers.wait_for(lambda: len(masters()) > 1 and up(front), "a second nginx")
        assert not any(alive(orphans))
    finally:
        with suppress(ProcessLookupError):
            os.killpg(master, signal.SIGKILL)
    everything = cluster.descendants()
    cluster.process.send_signal(signal.SIGINT)
    assert cluster.process.wait(60) == 0
    assert not any(alive(everything))


def restores_by_the_manual(cluster: Cluster, code: str) -> None:
    manual = (ROOT / "docs/deployment.md").read_text("utf-8")
    back_up, restore = re.findall(r"(?m)^parley (?:backup|restore) .*", manual)
    parley = f'parley() {{ PYTHONPATH="{ROOT}" "{sys.executable}" -m playground "$@"; }}'
    sql = 'psql -At "$DATABASE_URL" -c'
    lose, look = f"{sql} 'truncate playground_room cascade'", f"{sql} 'table playground_room'"
    script = "\n".join([parley, *cluster.told("export .*"), back_up, lose, restore, look])
    assert code in subprocess.check_output(["sh", "-ec", script], cwd=cluster.folder, text=True)


async def searched(front: str) -> str:
    """The verdict of a short search."""
    asked = {"scenario": "two-generals/?r=1", "faults": {}}
    async with connect(front.replace("http", "ws", 1) + "ws/lab/", origin=front[:-1]) as page:
        await page.send(json.dumps({"id": "a1", "find": asked}))
        async for text in page:
            frame = json.loads(text)
            assert "refusal" not in frame, frame
            if "finding" in frame.get("line", {}):
                return str(frame["line"]["finding"]["verdict"])
    raise AssertionError("the socket was closed")


def up(url: str) -> bool:
    try:
        return status(f"{url}readyz") == 200
    except OSError:
        return False


def status(url: str, number: int = 0) -> int:
    """What is answered to somebody who claims to come from elsewhere each time."""
    claim = urllib.request.Request(url, headers={"X-Forwarded-For": f"203.0.113.{number}"})
    try:
        with urllib.request.urlopen(claim, timeout=20) as answer:
            return int(answer.status)
    except urllib.error.HTTPError as error:
        with error:
            return error.code


def alive(pids: set[int]) -> list[str]:
    some = [Path(f"/proc/{pid}/cmdline") for pid in pids]
    return [path.read_text("ascii") for path in some if path.exists()]
