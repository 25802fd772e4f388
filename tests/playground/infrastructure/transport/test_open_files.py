"""A class gets in under the usual limits of open files."""

import asyncio
import re
import resource
from contextlib import ExitStack, closing
from http.client import HTTPConnection
from pathlib import Path

import pytest

from protocols.operating_system.process_limits import raise_open_files_limit
from tests.support import select_server
from tests.support.rooms.room_client import Person, gathered, new_room, people
from tests.support.serving import Site

CONNECTIONS = 5  # that a browser keeps open, beside its WebSocket


def load_page(site: Site, path: str, kept: ExitStack) -> None:
    """Load a page and some of its files, each over a connection that only the server may close."""

    def get(path: str) -> bytes:
        web = kept.enter_context(closing(HTTPConnection("127.0.0.1", site.port, timeout=30)))
        web.request("GET", path)
        answer = web.getresponse()
        assert answer.status == 200
        return answer.read()

    files = re.findall(r'"(/static/[^"#]+)"', get(path).decode())
    for number in range(CONNECTIONS - 1):
        get(files[number % len(files)])


@pytest.mark.parametrize(
    ("ulimit", "students", "warned"),
    [
        ("-Sn 32", 12, False),
        ("-n 64", 12, True),
        pytest.param("-Sn 1024", 300, False, marks=pytest.mark.long_soak),
        pytest.param("-n 1024", 300, True, marks=pytest.mark.long_soak),
    ],
)
@pytest.mark.soak
async def test_every_student_gets_in(
    ulimit: str, students: int, warned: bool, statics: Path, tmp_path: Path
):
    class LimitedSite(Site):
        launcher = ("sh", "-c", f'ulimit {ulimit} && exec "$@"', "sh")

    raise_open_files_limit()  # this process holds the other end of each connection
    with ExitStack() as kept:
        site = LimitedSite(statics, tmp_path / "site.log")
        kept.callback(site.stop)
        assert ("Raise the hard limit to 4096" in site.complaints()) == warned
        site.forget()
        code = (await new_room(site.url))["code"]
        viewers = [Person([site.url], code) for _ in range(students)]
        await gathered(asyncio.to_thread(load_page, site, f"/j/{code}", kept) for _ in viewers)
        async with people(*viewers):
            await gathered(one.shown() for one in viewers)
            assert all(one.wire and not one.closes for one in viewers)
        assert not site.complaints()


@pytest.mark.soak
async def test_a_class_fits_into_the_select_of_windows_and_more_are_refused(
    statics: Path, tmp_path: Path
):
    class SelectSite(Site):
        module = select_server.__name__

    def connected() -> HTTPConnection:
        web = kept.enter_context(closing(HTTPConnection("127.0.0.1", site.port, timeout=30)))
        web.connect()
        return web

    def answer(web: HTTPConnection) -> tuple[int, str]:
        web.request("GET", "/healthz")
        with web.getresponse() as response:
            return response.status, response.read().decode()

    raise_open_files_limit()
    with ExitStack() as kept:
        site = SelectSite(statics, tmp_path / "site.log")
        kept.callback(site.stop)
        code = (await new_room(site.url))["code"]
        viewers = [Person([site.url], code) for _ in range(100)]
        idle = [connected() for _ in range(5 * len(viewers))]
        async with people(*viewers):
            await gathered(one.shown() for one in viewers)
            assert not site.complaints()
            *_, too_late = [connected() for _ in range(200)]
            status, text = answer(too_late)
            assert status == 503 and f"takes {select_server.CONNECTIONS_MAX} connections" in text
            assert {answer(web)[0] for web in idle[::50]} == {200}
            assert answer(connected())[0] == 200
            assert all(one.wire and not one.closes for one in viewers)
        assert site.log.read_text("utf-8").count("This server is full") == 1


def test_a_system_without_a_hard_limit_may_refuse_a_high_one(monkeypatch: pytest.MonkeyPatch):
    def as_macos(_: int, limits: tuple[int, int]) -> None:
        if not 0 < limits[0] <= 10_240:
            raise ValueError("current limit exceeds maximum limit")

    monkeypatch.setattr(resource, "getrlimit", lambda _: (256, resource.RLIM_INFINITY))
    monkeypatch.setattr(resource, "setrlimit", as_macos)
    assert raise_open_files_limit() == 10_240
