"""The person who created a room can always become host again, and no other host can end
the room.
"""

import shutil
import sqlite3
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from playground.features.rooms.model import access_codes
from tests.support.rooms.room_client import Person, ask, new_room, people
from tests.support.rooms.stored_log import opened
from tests.support.serving import ROOT, Site, environment, migrate, once

TAKE_BACK = {"id": "t", "takeback": True}
CODE = "0123ABCD"


def join(code: str, **rest: Any) -> dict[str, Any]:
    return {"id": "j", "join": {"code": code, **rest}}


async def refusal(url: str, joined: dict[str, Any], **command: Any) -> str | None:
    """The code with which this is refused to who joins so; None where it is done."""
    heard, _ = await ask(url, joined, {"id": "c", **command})
    return heard[1].get("refusal", {}).get("code")


async def handed_over(url: str) -> tuple[dict[str, Any], dict[str, Any], dict[str, Any]]:
    """A room, and how its creator and the student who is its host now join it."""
    room = await new_room(url)
    (student,), _ = await ask(url, join(room["code"]))
    seat = student["welcome"]["seat"]
    link = join(room["code"], secret=room["host"])
    (teacher, _), _ = await ask(url, link, {"id": "h", "handover": seat})
    assert teacher["welcome"]["creator"]
    creator = join(room["code"], token=teacher["welcome"]["token"], secret=room["host"])
    return room, creator, join(room["code"], token=student["welcome"]["token"])


async def role(url: str, joined: dict[str, Any]) -> tuple[str, bool]:
    (heard,), _ = await ask(url, joined)
    return heard["welcome"]["role"], heard["welcome"]["creator"]


async def test_a_student_who_was_made_the_host_can_neither_end_the_room_nor_keep_it(site: Site):
    _, creator, student = await handed_over(site.url)
    assert await role(site.url, student) == ("host", False)
    (heard,), _ = await ask(site.url, creator)
    number = heard["welcome"]["seat"]
    for command in (
        {"delete": True},
        {"close": True},
        {"relink": "host"},
        {"relink": "cohost"},
        {"unseat": number},
        {"takeback": True},
    ):
        assert await refusal(site.url, student, **command) == "NotAllowed", command
    assert await refusal(site.url, student, lock=True) is None
    assert await role(site.url, creator) == ("cohost", True), "after a reload"
    assert await refusal(site.url, creator, takeback=True) is None
    assert await role(site.url, creator) == ("host", True)
    assert await role(site.url, student) == ("viewer", False)
    assert await refusal(site.url, creator, delete=True) is None


async def test_a_new_tab_or_device_of_the_creator_can_take_the_role_back(site: Site):
    room, creator, student = await handed_over(site.url)
    link = join(room["code"], secret=room["host"])
    (heard,), _ = await ask(site.url, link)
    assert (heard["welcome"]["role"], heard["welcome"]["creator"]) == ("cohost", True)
    tablet = join(room["code"], token=heard["welcome"]["token"])
    assert await role(site.url, tablet) == ("cohost", True)
    assert await refusal(site.url, tablet, takeback=True) is None
    for joined in (creator, tablet, link):
        assert await role(site.url, joined) == ("host", True)
    assert await role(site.url, student) == ("viewer", False)


async def test_a_new_link_of_the_creator_voids_the_old_one(site: Site):
    room, creator, _ = await handed_over(site.url)
    heard, _ = await ask(site.url, creator, {"id": "l", "relink": "host"}, TAKE_BACK)
    new = join(room["code"], secret=heard[1]["link"]["secret"])
    assert await role(site.url, new) == ("host", True)
    (heard,), _ = await ask(site.url, join(room["code"], secret=room["host"]))
    assert heard["refusal"]["code"] == "NotAllowed"


async def test_the_role_is_taken_back_at_another_worker(workers: Callable[[int], list[Site]]):
    first, second = workers(2)
    room, creator, student = await handed_over(first.url)
    one = Person([first.url], room["code"], token=student["join"]["token"])
    async with people(one):
        heard, _ = await ask(second.url, creator, TAKE_BACK)
        assert heard[1]["ack"]["revision"] == 2
        await one.at(2)
        assert (await one.do(lock=True))["refusal"]["code"] == "NotAllowed"


def blank_database(path: Path) -> None:
    command = [sys.executable, "manage.py", "migrate", "playground", "0002", "-v", "0"]
    env = environment(path.parent, DATABASE_URL=f"sqlite:///{path}")
    subprocess.run(command, cwd=ROOT, env=env, check=True)


class Released:
    """A database written by the version before, which did not record who created a room."""

    def __init__(self, folder: Path, statics: Path) -> None:
        self.path = folder / "released.sqlite3"
        self.url = f"sqlite:///{self.path}"
        self.statics = statics
        self.secret = access_codes.new_secret()
        shutil.copy(once(statics.with_name("before-creators.sqlite3"), blank_database), self.path)
        with closing(sqlite3.connect(self.path)) as database, database:
            room = (
                1,
                CODE,
                7,
                "bully/?",
                access_codes.hashed(self.secret),
                access_codes.hashed("co"),
            )
            database.execute(ROOM, room)

    def seat(self, number: int, kind: str, since: int) -> dict[str, Any]:
        """A seat of the room, and how its browser comes back."""
        secret = access_codes.new_secret()
        with closing(opened(self.url)) as database, database:
            database.execute(
                SEAT, (number, kind, since, f"Ann {number}", access_codes.hashed(secret))
            )
        ticket = access_codes.Ticket(1, 7, number, secret)
        return join(CODE, token=access_codes.token(ticket))

    def hand_over(self, revision: int, actor: int, heir: int) -> None:
        with closing(opened(self.url)) as database, database:
            body = f'{{"seat":{heir}}}'
            database.execute(CHANGE, (revision, f"{actor}:h{revision}", actor, body))
            database.execute("UPDATE playground_room SET host_hash = ''")

    def link_anew(self, secret: str) -> None:
        """As whoever is host could."""
        with closing(opened(self.url)) as database, database:
            database.execute(
                "UPDATE playground_room SET host_hash = ?", [access_codes.hashed(secret)]
            )


ROOM = """INSERT INTO playground_room
    (id, code, epoch, scenario, host_hash, cohost_hash, seats, created, touched)
    VALUES (?, ?, ?, ?, ?, ?, 9, unixepoch(), unixepoch())"""
SEAT = """INSERT INTO playground_seat (room_id, number, kind, since, name, token_hash)
    VALUES (1, ?, ?, ?, ?, ?)"""
CHANGE = """INSERT INTO playground_change (room_id, revision, change_id, actor, kind, body, at)
    VALUES (1, ?, ?, ?, 'handover', ?, 0)"""


@pytest.fixture
def released(tmp_path: Path, statics: Path, settings: Any) -> Released:
    settings.SECRET_KEY = environment(statics)["PARLEY_SECRET_KEY"]
    return Released(tmp_path, statics)


@pytest.fixture
def serve(released: Released, tmp_path: Path) -> Iterator[Callable[[], str]]:
    """Brings the database up to date and serves it."""
    sites: list[Site] = []

    def start() -> str:
        migrate(released.statics, DATABASE_URL=released.url)
        log = tmp_path / "site.log"
        sites.append(Site(released.statics, log, DATABASE_URL=released.url))
        return sites[0].url

    yield start
    for site in sites:
        site.stop()
        assert not site.complaints(), site.complaints()


async def test_a_stored_room_knows_its_creator_by_the_link(
    released: Released, serve: Callable[[], str]
):
    teacher, student = released.seat(1, "host", 0), released.seat(2, "viewer", 0)
    url = serve()
    assert await role(url, teacher) == ("host", True)
    released.hand_over(1, 1, 2)  # by a worker of the version before, during the update
    assert await role(url, student) == ("host", False)
    assert await role(url, join(CODE, secret=released.secret)) == ("cohost", True)
    assert await refusal(url, join(CODE, secret=released.secret), takeback=True) is None
    assert await role(url, teacher) == ("host", True)


async def test_a_stored_room_that_was_handed_over_knows_its_first_host(
    released: Released, serve: Callable[[], str]
):
    teacher, student = released.seat(1, "host", 0), released.seat(2, "viewer", 0)
    released.hand_over(1, 1, 2)
    released.link_anew("by the student")
    friend = released.seat(3, "host", 1)
    url = serve()
    assert await role(url, student) == ("host", False)
    assert await role(url, friend) == ("host", False)
    assert await role(url, join(CODE, secret="by the student")) == ("host", False)
    teacher["join"]["secret"] = released.secret  # which that hand-over voided
    assert await role(url, teacher) == ("cohost", True)
    assert await role(url, join(CODE, secret=released.secret)) == ("cohost", True), "a new tab"
    assert await refusal(url, student, delete=True) == "NotAllowed"
    assert await refusal(url, teacher, takeback=True) is None
    roles = [await role(url, one) for one in (teacher, student, friend)]
    assert roles == [("host", True), ("viewer", False), ("cohost", False)]
    (heard,), _ = await ask(url, join(CODE, secret="by the student"))
    assert heard["refusal"]["code"] == "NotAllowed", "the link is void with the role"


async def test_a_room_that_an_earlier_worker_opens_during_the_update_has_a_creator_too(
    released: Released, serve: Callable[[], str]
):
    url = serve()
    secret = access_codes.new_secret()
    with closing(opened(released.url)) as database, database:
        room = (2, "2345ABCD", 8, "bully/?", access_codes.hashed(secret), access_codes.hashed("co"))
        database.execute(ROOM, room)
    link = join("2345ABCD", secret=secret)
    (student,), _ = await ask(url, join("2345ABCD"))
    assert await role(url, link) == ("host", True)
    assert await refusal(url, link, handover=student["welcome"]["seat"]) is None
    assert await role(url, link) == ("cohost", True)
