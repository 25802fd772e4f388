"""Classes from before 1.3.0 in states that `rooms/` lacks. Each is a recorded room, changed by SQL
before the migrations run.
"""

import csv
import json
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from io import StringIO
from pathlib import Path
from typing import Any, Final

import pytest

from protocols import parse
from tests.released.keeping import load
from tests.released.test_stored_rooms import back, stored, welcomed
from tests.support.forked_site import ForkedSite
from tests.support.rooms.room_client import Person, people
from tests.support.serving import migrate

RELEASE: Final = "5b3d962"
ROOMS: Final = load(f"rooms/{RELEASE}.json")
PBFT: Final = parse("pbft/?seed=1").text
TITLES: Final = ["Client", "Replica 0", "Replica 1", "Replica 2", "Replica 3"]
START: Final = {"count": 0, "playing": False, "speed": 1.0}
VOTE: Final = {"count": 0, "text": "Who is the traitor?", "options": [*TITLES, "Nobody"]}
REVEALED, VOTING = ROOMS["games"], ROOMS["handed_over"]


def write_game(database: sqlite3.Connection, room: dict[str, Any], *, is_revealed: bool) -> None:
    """Replaces the room's log. The client is the traitor, and seat 2 has voted for it."""
    find = "SELECT id FROM playground_room WHERE code = ?"
    (number,) = database.execute(find, [room["code"]]).fetchone()
    game = f"{PBFT}&do=traitor:client:person"
    play = {"timeout": 0, "blind": False, "cast": {"0": [2]}, "scenario": PBFT, "game": game}
    asked = VOTE | {"made": "run"}
    log = {"play": play | {"at": None, "curtain": 0, "playhead": START}, "ask": asked}
    if is_revealed:
        rounds = [[1, 0, 0, 0, 0, 0], [0] * 6]
        log["unmask"] = {"scenario": game, "playhead": START, "question": 2, "rounds": rounds}
    database.execute("DELETE FROM playground_change WHERE room_id = ?", [number])
    database.executemany(
        "INSERT INTO playground_change (room_id, revision, change_id, actor, kind, body, at)"
        " VALUES (?, ?, ?, 1, ?, ?, 1)",
        [(number, n, kind, kind, json.dumps(log[kind])) for n, kind in enumerate(log, 1)],
    )
    database.execute(
        "INSERT INTO playground_poll (room_id, number, round, body) VALUES (?, 2, ?, ?)",
        [number, int(not is_revealed), json.dumps(asked | {"answer": None, "because": ""})],
    )
    database.execute(
        "INSERT INTO playground_vote (room_id, number, round, seat, option, at)"
        " VALUES (?, 2, 1, 2, 0, 1)",
        [number],
    )


@pytest.fixture(scope="module")
def path(statics: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("old") / "rooms.sqlite3"
    with closing(stored(RELEASE, str(path))) as database, database:
        write_game(database, REVEALED, is_revealed=True)
        write_game(database, VOTING, is_revealed=False)
        parameters = "'$.lesson.steps[2].task.parameters', json_object('r', '5')"
        database.execute(f"UPDATE playground_lesson SET body = json_set(body, {parameters})")
        database.execute("UPDATE playground_room SET creator_hash = ''")
    migrate(statics, DATABASE_URL=f"sqlite:///{path}")
    return path


@pytest.fixture(scope="module")
def url(statics: Path, path: Path) -> Iterator[str]:
    site = ForkedSite(statics, path.with_name("site.log"), DATABASE_URL=f"sqlite:///{path}")
    yield site.url
    site.stop()
    assert not site.complaints()


def teacher(url: str, room: dict[str, Any]) -> Person:
    return back(url, room, room["people"][0]["seat"])


async def test_a_revealed_game_keeps_its_suspects_and_their_votes(url: str):
    host, player = teacher(url, REVEALED), back(url, REVEALED, 2)
    async with people(host, player):
        await player.until(lambda: player.game is not None)
        assert player.game
        suspects = zip(player.game["suspects"], player.game["votes"][:-1], strict=True)
        shown = [(one["title"], one["traitor"], votes) for one, votes in suspects]
        assert shown == [("Client", True, 1), *((title, False, 0) for title in TITLES[1:])]
        await host.at((await host.do(endgame=True))["ack"]["revision"])
        assert host.state
        assert (host.state.game, host.state.scenario) == (0, PBFT)


async def test_a_game_ends_during_its_vote_and_the_votes_stay(url: str, path: Path):
    host = teacher(url, VOTING)
    async with people(host):
        assert host.state
        assert (host.state.game, host.state.question, host.state.scenario) == (0, None, PBFT)
        table = (await host.do(results=True))["results"]["text"]
    assert [row["vote 1"] for row in csv.DictReader(StringIO(table))] == [*"100000"]
    with closing(sqlite3.connect(path)) as database:
        rounds = "SELECT round FROM playground_poll WHERE body LIKE '%traitor?%'"
        assert database.execute(rounds).fetchall() == [(0,), (0,)]


async def test_a_task_that_changes_a_parameter_has_a_button(url: str):
    room = ROOMS["prepared_lesson"]
    host = teacher(url, room)
    async with people(host):
        await host.do(phase={"question": room["state"]["question"]["number"], "to": "reveal"})
        await host.do(step=3)
        task = (await host.do(page=True))["page"]["task"]
    assert (task["button"], task["parameters"]) == ("Apply the change", {"r": "5"})


async def test_the_link_of_the_teacher_is_that_of_the_creator(url: str):
    assert (await welcomed(url, ROOMS["lesson"], secret=ROOMS["lesson"]["host"]))["creator"]
