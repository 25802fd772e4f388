"""Teachers and projectors get into a full server and a full class, and students are refused."""

import asyncio
import json
from contextlib import AsyncExitStack
from urllib.parse import quote
from urllib.request import urlopen

import pytest
from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed

from playground.infrastructure.transport.close_codes import CloseCode
from tests.support.rooms.nearly_full_server import CLASS_SOCKETS, STUDENTS, NearlyFullSite
from tests.support.rooms.room_client import Person, ask, new_room, people, projector_secret
from tests.support.serving import Site

pytestmark = pytest.mark.slow


class SiteWithFewFiles(Site):
    launcher = ("sh", "-c", 'ulimit -n 96 && exec "$@"', "sh")


@pytest.fixture
def site(request, statics, tmp_path):
    site = getattr(request, "param", NearlyFullSite)(statics, tmp_path / "site.log")
    site.forget()
    yield site
    site.stop()
    assert not site.complaints()


def join(room, **rest):
    return {"id": "j", "join": {"code": room["code"], **rest}}


async def opens_run_socket(site, kept, query=""):
    wire = await kept.enter_async_context(connect(site.socket_url + query))
    try:
        return "hello" in json.loads(await wire.recv())
    except ConnectionClosed:
        assert wire.close_code == CloseCode.FULL
        return False


def page_of_host(site, room):
    with urlopen(f"{site.url}room/{room['code']}/host") as answer:
        return answer.read().decode()


@pytest.mark.parametrize(
    "site", [NearlyFullSite, pytest.param(SiteWithFewFiles, marks=pytest.mark.soak)], indirect=True
)
async def test_hosts_get_into_a_full_server_with_their_run(site):
    room = await new_room(site.url)
    screen = await projector_secret(site.url, room)
    students = [Person([site.url], room["code"]) for _ in range(CLASS_SOCKETS)]
    async with people(*students), AsyncExitStack() as kept:
        while await opens_run_socket(site, kept):
            pass
        for known in ({}, {"token": students[0].token}):
            assert await ask(site.url, join(room, **known)) == ([], CloseCode.FULL)

        page = await asyncio.to_thread(page_of_host, site, room)
        assert ("limit of open files allows about" in page) == isinstance(site, SiteWithFewFiles)
        hosts = [
            Person([site.url], room["code"], secret=secret)
            for secret in (room["host"], room["cohost"], screen)
        ]
        await kept.enter_async_context(people(*hosts))
        assert [one.welcome["role"] for one in hosts] == ["host", "cohost", "screen"]
        await hosts[2].shown()
        host_pass = hosts[0].welcome["host_pass"]
        assert await opens_run_socket(site, kept, f"?pass={quote(host_pass)}")
        assert not await opens_run_socket(site, kept, f"?pass={quote(host_pass[:-1])}")
        assert "host_pass" not in students[0].welcome
        assert len((await hosts[0].do(people=True))["people"]["people"]) == CLASS_SOCKETS + 4

        await hosts[0].do(handover=students[0].welcome["seat"])
        (promoted,), _ = await ask(site.url, join(room, token=students[0].token))
        assert promoted["welcome"]["role"] == "host"


async def test_a_class_holds_its_students_besides_its_hosts(site):
    async def newcomer(**rest):
        (answer,), _ = await ask(site.url, join(room, **rest))
        return answer

    room = await new_room(site.url)
    screen = await projector_secret(site.url, room)
    host = Person([site.url], room["code"], secret=room["host"])
    async with people(host):
        seats = [(await newcomer())["welcome"]["seat"] for _ in range(STUDENTS)]
        refusal = (await newcomer())["refusal"]
        assert refusal["sentence"] == f"This class is full: it has {STUDENTS} students."
        for secret in (room["cohost"], screen):
            assert "welcome" in await newcomer(secret=secret)
        await host.do(unseat=seats[0])
        assert "welcome" in await newcomer()
        assert "refusal" in await newcomer()
