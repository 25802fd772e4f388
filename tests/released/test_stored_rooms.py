"""Rooms that a release has stored open in this version, with everything that was in them.

`python -m tests.released.record_rooms` had the release itself write `rooms/`.
"""

from __future__ import annotations

import csv
import json
import shutil
import sqlite3
import time
import urllib.request
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import closing
from functools import cache
from io import StringIO
from pathlib import Path
from typing import Any, Final

import pytest

from tests.released.keeping import HERE, Entries, load, lost
from tests.support.forked_site import ForkedSite
from tests.support.rooms.listener import Listener
from tests.support.rooms.room_client import Person, ask, people
from tests.support.serving import Site, migrate

RELEASES: Final = sorted(path.stem for path in (HERE / "rooms").glob("*.sql"))
WITH_LESSONS: Final = [name for name in RELEASES if "prepared_lesson" in load(f"rooms/{name}.json")]
WITH_FREE_PLAY: Final = [name for name in RELEASES if "free_play" in load(f"rooms/{name}.json")]
WITH_HOLDS: Final = [name for name in RELEASES if "hold" in load(f"rooms/{name}.json")]
WITH_STEPS: Final = [name for name in RELEASES if "own_steps" in load(f"rooms/{name}.json")]
WITH_LONG_GAMES: Final = [name for name in RELEASES if name < "1.3" or "." not in name]
"""before 1.3.0, a game had other rules"""
NOW: Final = int(time.time())
Servers = Callable[[Path, str], str]


def stored(release: str, path: str) -> sqlite3.Connection:
    """The release's database, its rooms used just now: they would expire otherwise."""
    database = sqlite3.connect(path)
    database.executescript((HERE / "rooms" / f"{release}.sql").read_text("utf-8"))
    database.execute("UPDATE playground_room SET touched = ?", [NOW])
    if release in WITH_STEPS:
        database.execute("UPDATE playground_keptresults SET expired = ?", [NOW])
    database.commit()
    return database


@pytest.fixture(scope="module", params=RELEASES)
def release(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture
def rooms(release: str) -> Entries:
    """What the release told the people in each room, except that a long game has ended."""
    told = load(f"rooms/{release}.json")
    if release not in WITH_LONG_GAMES:
        return told
    state = told["games"]["state"]
    start = {"count": 0, "playing": False}
    ended = {"revision": state["revision"] + 1, "game": 0, "curtain": None, "playhead": start}
    return told | {"games": told["games"] | {"state": state | ended}}


@pytest.fixture(scope="module")
def migrated(release: str, statics: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The release's database after this version's migrations."""
    path = tmp_path_factory.mktemp(release) / "rooms.sqlite3"
    stored(release, str(path)).close()
    migrate(statics, DATABASE_URL=f"sqlite:///{path}")
    return path


@pytest.fixture(scope="module")
def servers(statics: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Servers]:
    """`servers(database, purpose)`: the address of this version's server on a copy of it."""
    sites: list[Site] = []

    @cache
    def started(database: Path, purpose: str) -> str:
        folder = tmp_path_factory.mktemp(purpose)
        copy = shutil.copy(database, folder / "rooms.sqlite3")
        sites.append(ForkedSite(statics, folder / "site.log", DATABASE_URL=f"sqlite:///{copy}"))
        return sites[-1].url

    yield started
    for site in sites:
        site.stop()
    assert not [site.complaints() for site in sites if site.complaints()]


@pytest.fixture
def url(servers: Servers, migrated: Path) -> str:
    """For the tests that only join rooms."""
    return servers(migrated, "joined")


@pytest.fixture
def changed_url(servers: Servers, migrated: Path) -> str:
    """For the tests that change a room. No two of them may use the same room."""
    return servers(migrated, "changed")


def back(url: str, room: dict[str, Any], seat: int) -> Person:
    """Somebody whose browser has kept the token of this seat."""
    (token,) = [one["token"] for one in room["people"] if one["seat"] == seat]
    return Person([url], room["code"], token=token)


async def welcomed(url: str, room: dict[str, Any], **join: str) -> dict[str, Any]:
    (answer,), _ = await ask(url, {"id": "j", "join": {"code": room["code"], **join}})
    assert "welcome" in answer, answer
    return dict(answer["welcome"])


def lost_rows(table: str, columns: list[str], then: list[Any], now: list[Any]) -> list[Any]:
    """The rows that have changed or are gone. The JSON of a change or lesson may gain keys."""
    if table not in ("playground_change", "playground_lesson"):
        return [*(Counter(then) - Counter(now)), *(Counter(now) - Counter(then))]
    at = columns.index("body")
    old, new = ({(*r[:at], *r[at + 1 :]): json.loads(r[at]) for r in rows} for rows in (then, now))
    return [row for row, body in old.items() if not contains(new.get(row), body)]


def contains(now: Any, then: Any) -> bool:
    if isinstance(then, dict) and isinstance(now, dict):
        return all(key in now and contains(now[key], one) for key, one in then.items())
    if isinstance(then, list) and isinstance(now, list):
        return len(now) == len(then) and all(map(contains, now, then))
    return bool(now == then)


def test_the_migrations_keep_every_row(release: str, migrated: Path):
    with closing(stored(release, ":memory:")) as before, closing(sqlite3.connect(migrated)) as now:
        names = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name LIKE 'playground_%'"
        for (table,) in before.execute(names).fetchall():
            rows = before.execute(f"SELECT * FROM {table}")
            columns = [column[0] for column in rows.description]
            quoted = ", ".join(f"[{column}]" for column in columns)
            kept = now.execute(f"SELECT {quoted} FROM {table}").fetchall()
            assert not lost_rows(table, columns, rows.fetchall(), kept), table


async def test_everybody_returns_to_the_room_as_it_was(url: str, rooms: Entries):
    for name, room in rooms.items():
        for one in room["people"]:
            now = await welcomed(url, room, token=one["token"])
            assert {key: now[key] for key in one} == one, name
            assert not lost({"held": None, "holds": True} | room["state"], now["state"]), name


def test_the_pages_of_each_room_open(url: str, rooms: Entries):
    for room in rooms.values():
        for path in ("j/{}", "room/{}/host", "room/{}/screen"):
            with urllib.request.urlopen(url + path.format(room["code"])) as page:
                assert room["code"] in page.read().decode(), path


async def test_the_secret_links_still_give_their_rights(url: str, rooms: Entries):
    for room in rooms.values():
        cohost = await welcomed(url, room, secret=room["cohost"])
        projector = await welcomed(url, room, secret=cohost["projector"])
        assert (cohost["role"], projector["role"]) == ("cohost", "screen")
    for name in ("lesson", "games"):
        now = await welcomed(url, rooms[name], secret=rooms[name]["host"])
        assert (now["role"], now["creator"]) == ("host", True), name


async def test_the_run_of_each_room_opens(url: str, rooms: Entries):
    for room in rooms.values():
        projector = Person([url], room["code"], secret=room["cohost"], screen=True)
        async with people(projector):
            await run_of(projector, room["state"]["curtain"])
            assert projector.run.header
            assert projector.run.header["text"] == room["state"]["scenario"]


async def run_of(person: Person, curtain: int | None) -> None:
    """Until they have the whole run, or as many events as the open question or game shows."""
    if curtain is None:
        await person.shown()
    else:
        await person.until(lambda: len(person.run.events) == curtain)


def counts(chosen: list[list[int | None]], options: int) -> list[list[int]]:
    """For each round, how many chose each option."""
    return [[[one[now] for one in chosen].count(n) for n in range(options)] for now in (0, 1)]


async def test_the_votes_count_and_the_open_vote_goes_on(changed_url: str, rooms: Entries):
    room = rooms["lesson"]
    host = back(changed_url, room, 1)
    students = [back(changed_url, room, seat) for seat in (2, 3, 4)]
    question = room["state"]["question"]["number"]
    chosen = room["chosen"][str(question)]
    async with people(host, *students):
        table = (await host.do(results=True))["results"]["text"]
        texts = (table, room["results"])  # earlier releases left out a row's last empty cells
        now, then = (list(csv.DictReader(StringIO(text), restval="")) for text in texts)
        assert not [lost(*pair) for pair in zip(then, now, strict=True) if lost(*pair)]
        columns = [[int(row[name]) for row in now] for name in ("vote 1", "vote 2")]
        answered = counts(next(some for some in room["chosen"].values() if some != chosen), 3)
        opened = counts(chosen, 2)
        assert columns == [answered[0] + opened[0], answered[1] + opened[1]]

        ballots = [(await one.do(ballot=True))["ballot"]["chosen"] for one in students]
        assert ballots == chosen
        about = {"question": question, "round": 1, "option": 1, "at": 2}
        assert "ballot" in await students[1].do(vote=about)
        answer = await host.do(phase={"question": question, "to": "reveal"})
        await students[0].at(answer["ack"]["revision"])
        state = students[0].state
        assert state
        assert state.question
        assert (state.question.answer, state.question.rounds[0]) == (1, [0, 3])


@pytest.mark.parametrize("release", WITH_LESSONS, indirect=True)
async def test_a_prepared_lesson_goes_on_with_its_projector(changed_url: str, rooms: Entries):
    room = rooms["prepared_lesson"]
    host, student, _ = (back(changed_url, room, one["seat"]) for one in room["people"])
    join = {"secret": room["projector_link"].partition("=")[2], "screen": True}
    projector = Person([changed_url], room["code"], **join)
    still_open = Person([changed_url], room["code"], **join, token=room["projector_token"])
    async with people(host, student, projector, still_open):
        for name, one in (("host", host), ("student", student), ("projector", projector)):
            assert not lost(room["pages"][name], await one.say("page", {"page": True})), name
        await host.do(phase={"question": room["state"]["question"]["number"], "to": "reveal"})
        await host.do(step=4)
        for one in (projector, still_open):
            solved, question = (await one.do(page=True))["page"]["results"]
            assert (solved["solved"], question["right"], question["votes"]) == (1, [1, 0], [2, 0])
            await one.until(lambda one=one: one.crowd.get("here") == 1)


@pytest.mark.parametrize("release", WITH_FREE_PLAY, indirect=True)
async def test_a_class_in_free_play_goes_on(changed_url: str, rooms: Entries):
    room = rooms["free_play"]
    host, student, _ = (back(changed_url, room, one["seat"]) for one in room["people"])
    longer = room["state"]["scenario"].replace("until=80", "until=100")
    async with people(host, student):
        await student.shown()
        assert student.run.events[-1]["at"] == 80
        await host.do(show={"scenario": longer, "playhead": {"count": 400}, "longer": True})
        await student.until(lambda: student.run.events[-1]["at"] == 100)
        crashes = [one["at"] for one in student.run.events if one["kind"] == "node-crashed"]
        assert crashes == [50]


@pytest.mark.parametrize("release", WITH_HOLDS, indirect=True)
async def test_a_class_halts_at_the_fault_until_the_host_goes_on(changed_url: str, rooms: Entries):
    room = rooms["hold"]
    host, student, _ = (back(changed_url, room, one["seat"]) for one in room["people"])
    async with people(host, student):
        await run_of(student, room["state"]["held"]["count"])
        assert student.run.events[-1]["kind"] == "node-crashed"
        assert "situation" not in student.run.events[-1]
        await host.do(show={"scenario": room["state"]["scenario"], "playhead": {"count": 200}})
        await student.until(lambda: student.run.events[-1]["at"] > 50)


@pytest.mark.parametrize("release", WITH_STEPS, indirect=True)
async def test_a_class_goes_on_to_the_hosts_next_step(changed_url: str, rooms: Entries):
    room = rooms["own_steps"]
    host = back(changed_url, room, room["people"][0]["seat"])
    student = Listener([changed_url], room["code"], token=room["people"][1]["token"])
    first, second = room["steps"]
    async with people(host, student):
        await student.until(lambda: first["text"] in student.heard)
        assert second["text"] not in await student.all_after(host)
        await host.do(playhead={"count": second["count"], "caption": 2})
        await student.until(lambda: second["text"] in student.heard)


@pytest.mark.parametrize("release", WITH_STEPS, indirect=True)
def test_the_results_of_an_expired_class_open(url: str, rooms: Entries):
    expired = rooms["own_steps"]["expired"]
    key = json.dumps({"code": expired["code"], "secret": expired["secret"]}).encode()
    with urllib.request.urlopen(f"{url}room/results/table", key) as answer:
        assert json.load(answer)["text"] == expired["results"]
    with urllib.request.urlopen(f"{url}room/results/list", b"[%s]" % key) as answer:
        (listed,) = json.load(answer)["kept"]
    assert (listed["title"], listed["creator"]) == ("Who becomes the leader?", True)


@pytest.mark.parametrize("release", WITH_LONG_GAMES, indirect=True)
async def test_a_long_game_has_ended_and_the_class_plays_again(changed_url: str, rooms: Entries):
    room = rooms["games"]
    host = back(changed_url, room, room["people"][0]["seat"])
    async with people(host):
        assert "ack" in await host.do(play={"seats": [int(seat) for seat in room["cards"]]})


@pytest.mark.parametrize("release", sorted({*RELEASES} - {*WITH_LONG_GAMES}), indirect=True)
async def test_a_game_goes_on(changed_url: str, rooms: Entries):
    room = rooms["games"]
    host = back(changed_url, room, room["people"][0]["seat"])
    players = {seat: back(changed_url, room, int(seat)) for seat in room["cards"]}
    async with people(host, *players.values()):
        for seat, player in players.items():
            await player.until(lambda player=player: player.game is not None)
            assert player.game
            assert not lost(room["cards"][seat], player.game["you"])
        await host.until(lambda: host.game is not None)
        while host.game and not host.game["over"]:
            answer = await host.do(nudge="")
            assert "ack" in answer or answer["refusal"]["code"] == "NotEnabled", answer
        revealed = (await host.do(unmask=True))["ack"]["revision"]
        await host.at(revealed)
        assert host.state
        assert "traitor:" in host.state.scenario


async def test_the_first_host_takes_the_room_back(changed_url: str, rooms: Entries):
    room = rooms["handed_over"]
    teacher, heir = room["people"][:2]
    join = {"code": room["code"], "token": teacher["token"], "secret": room["host"]}
    (_, answer), _ = await ask(
        changed_url, {"id": "j", "join": join}, {"id": "t", "takeback": True}
    )
    assert "ack" in answer, answer
    roles = [
        (await welcomed(changed_url, room, token=one["token"]))["role"] for one in (teacher, heir)
    ]
    assert roles == ["host", "viewer"]
