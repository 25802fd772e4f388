"""The person who created a room can always become host again, and no other host can end
the room.
"""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from django.test import override_settings

from playground.features.rooms.model import access_codes
from tests.support.forked_site import ForkedSite
from tests.support.rooms.room_client import Person, ask, new_room, people
from tests.support.rooms.stored_log import opened
from tests.support.serving import ROOT, Site, environment, migrate

TAKE_BACK = {"id": "t", "takeback": True}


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


async def test_the_role_is_taken_back_at_another_worker(two_workers: list[Site]):
    first, second = two_workers
    room, creator, student = await handed_over(first.url)
    one = Person([first.url], room["code"], token=student["join"]["token"])
    async with people(one):
        heard, _ = await ask(second.url, creator, TAKE_BACK)
        assert heard[1]["ack"]["revision"] == 2
        await one.at(2)
        assert (await one.do(lock=True))["refusal"]["code"] == "NotAllowed"


class StoredRoom:
    """A room written by the version before, which did not record who created it."""

    def __init__(self, database: str, number: int) -> None:
        self.database, self.number, self.code = database, number, f"{number}123ABCD"
        self.secret = access_codes.new_secret()
        self.link = join(self.code, secret=self.secret)
        self.write(ROOM, self.code, access_codes.hashed(self.secret), access_codes.hashed("co"))

    def write(self, statement: str, *values: object) -> None:
        """The room's id is the last value of each statement."""
        with closing(opened(self.database)) as database, database:
            database.execute(statement, (*values, self.number))

    def seat(self, number: int, kind: str, since: int) -> dict[str, Any]:
        """A seat of the room, and how its browser comes back."""
        secret = access_codes.new_secret()
        self.write(SEAT, number, kind, since, f"Ann {number}", access_codes.hashed(secret))
        ticket = access_codes.Ticket(self.number, 7, number, secret)
        with override_settings(SECRET_KEY=environment(ROOT)["PARLEY_SECRET_KEY"]):
            return join(self.code, token=access_codes.token(ticket))

    def hand_over(self, revision: int, actor: int, heir: int) -> None:
        self.write(CHANGE, revision, f"{actor}:h{revision}", actor, f'{{"seat":{heir}}}')
        self.write(LINK, "")

    def link_anew(self, secret: str) -> None:
        """As whoever is host could."""
        self.write(LINK, access_codes.hashed(secret))


ROOM = """INSERT INTO playground_room
    (code, host_hash, cohost_hash, id, epoch, scenario, seats, created, touched)
    VALUES (?, ?, ?, ?, 7, 'bully/?', 9, unixepoch(), unixepoch())"""
SEAT = """INSERT INTO playground_seat (number, kind, since, name, token_hash, room_id)
    VALUES (?, ?, ?, ?, ?, ?)"""
CHANGE = """INSERT INTO playground_change (revision, change_id, actor, body, room_id, kind, at)
    VALUES (?, ?, ?, ?, ?, 'handover', 0)"""
LINK = "UPDATE playground_room SET host_hash = ? WHERE id = ?"


class Update(NamedTuple):
    """A server after the migrations, and two rooms from before them, each with its seats."""

    url: str
    kept: tuple[StoredRoom, list[dict[str, Any]]]
    handed_over: tuple[StoredRoom, list[dict[str, Any]]]


@pytest.fixture(scope="module")
def update(statics: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Update]:
    folder = tmp_path_factory.mktemp("update")
    database = f"sqlite:///{folder}/released.sqlite3"
    command = [sys.executable, "manage.py", "migrate", "playground", "0002", "--skip-checks"]
    subprocess.run(command, cwd=ROOT, env=environment(statics, DATABASE_URL=database), check=True)
    kept, handed = StoredRoom(database, 1), StoredRoom(database, 2)
    seats = [[room.seat(1, "host", 0), room.seat(2, "viewer", 0)] for room in (kept, handed)]
    handed.hand_over(1, 1, 2)
    handed.link_anew("by the student")
    seats[1].append(handed.seat(3, "host", 1))
    migrate(statics, DATABASE_URL=database)
    site = ForkedSite(statics, folder / "site.log", DATABASE_URL=database)
    yield Update(site.url, (kept, seats[0]), (handed, seats[1]))
    site.stop()
    assert not site.complaints(), site.complaints()


@pytest.mark.slow
async def test_a_stored_room_knows_its_creator_by_the_link(update: Update):
    url, (room, (teacher, student)) = update.url, update.kept
    assert await role(url, teacher) == ("host", True)
    room.hand_over(1, 1, 2)  # by a worker of the version before, during the update
    assert await role(url, student) == ("host", False)
    assert await role(url, room.link) == ("cohost", True)
    assert await refusal(url, room.link, takeback=True) is None
    assert await role(url, teacher) == ("host", True)


@pytest.mark.slow
async def test_a_stored_room_that_was_handed_over_knows_its_first_host(update: Update):
    url, (room, (teacher, student, friend)) = update.url, update.handed_over
    assert await role(url, student) == ("host", False)
    assert await role(url, friend) == ("host", False)
    assert await role(url, join(room.code, secret="by the student")) == ("host", False)
    teacher["join"]["secret"] = room.secret  # which that hand-over voided
    assert await role(url, teacher) == ("cohost", True)
    assert await role(url, room.link) == ("cohost", True), "a new tab"
    assert await refusal(url, student, delete=True) == "NotAllowed"
    assert await refusal(url, teacher, takeback=True) is None
    roles = [await role(url, one) for one in (teacher, student, friend)]
    assert roles == [("host", True), ("viewer", False), ("cohost", False)]
    (heard,), _ = await ask(url, join(room.code, secret="by the student"))
    assert heard["refusal"]["code"] == "NotAllowed", "the link is void with the role"
