"""Stores rooms as a release writes them, for test_stored_rooms.py.

    python -m tests.released.record_rooms CHECKOUT

CHECKOUT is a folder with the release. Its own migrations and server write the database; the people
in the rooms are clients of that server. `rooms/` then has the database as SQL, and as JSON what the
release told these people. Both are named after the release's version.
"""

from __future__ import annotations

import asyncio
import json
import sqlite3
import subprocess
import sys
import time
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from websockets.asyncio.client import ClientConnection

from protocols.frontends.stage import step_json
from tests.released.keeping import HERE, Entries, save
from tests.support.rooms.captioned_run import FIGURE_8, STEPS
from tests.support.rooms.room_client import Person, ask, gathered, ids, new_room, people, upload
from tests.support.serving import Site, migrate, static_root

GENERALS: Final = "byzantine-generals/?n=4&m=1&order=attack&seed=1"
BRANCH: Final = "bully/?n=4&do=crash:4@3&do=request:1:elect@4"
SOLUTION: Final = "two-generals/?r=4&do=drop:b~a.Ack.2"  # of the task in lesson.md
FREE_PLAY: Final = "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until={}"
FIRST_VOTE: Final = (0, 1, 1, 2)
SECOND_VOTE: Final = (2, 1, 2, 2)
OPEN_VOTE: Final = (1, 0, 1)
"""What each student chooses, in the order of their seats. The fourth is removed before the last."""


class Client(Person):
    """Acknowledges the run without reading it: releases may compute its digest in other ways."""

    async def do(self, **command: Any) -> dict[str, Any]:
        """Under ids of its own: a command with the id of a stored change would not be done."""
        return await self.say(f"recorded{next(ids)}", command)

    async def follow(self, wire: ClientConnection, trace: dict[str, Any], size: int) -> None:
        self.frames += 1
        await self.say_soon(wire, now=True)


class Group:
    """A room with its host and its students."""

    def __init__(self, url: str, room: dict[str, Any], students: int) -> None:
        self.room = room
        self.host = Client([url], room["code"], secret=room["host"])
        self.students = [Client([url], room["code"]) for _ in range(students)]

    async def do(self, by: Person | None = None, **command: Any) -> int:
        """The revision of the change, once everybody has it."""
        answer = await (by or self.host).do(**command)
        assert "ack" in answer, (command, answer)
        revision = int(answer["ack"]["revision"])
        await gathered(one.at(revision) for one in (self.host, *self.students) if one.wire)
        return revision

    async def vote(self, question: int, now: int, choices: tuple[int, ...]) -> None:
        for student, option in zip(self.students, choices, strict=False):
            about = {"question": question, "round": now, "option": option, "at": now}
            assert "ballot" in await student.do(vote=about)

    async def told(self, url: str) -> dict[str, Any]:
        """The room's code and secrets, its state, and everybody who still has a seat."""
        told = {**self.room, "people": []}
        for one in (self.host, *self.students):
            join = {"code": self.room["code"], "token": one.token}
            (answer,), _ = await ask(url, {"id": "back", "join": join})
            if "welcome" in answer:
                told["state"] = answer["welcome"]["state"]
                kept = {key: answer["welcome"][key] for key in ("seat", "name", "role", "token")}
                told["people"].append(kept)
        return told


async def lesson(url: str) -> dict[str, Any]:
    """Changes of the run, a branch, a question with two votes and its answer, and an open vote."""
    group = Group(url, await new_room(url, GENERALS), 4)
    async with people(group.host):
        for student in group.students:  # one after the other: their seats are 2 to 5
            await ask_for_seat(url, student)
        async with people(*group.students):
            await group.do(playhead={"count": 5, "playing": False, "speed": 2.0})
            await group.do(add="crash:2@1")
            await group.do(remove="crash:2@1")
            await group.do(show={"scenario": BRANCH, "playhead": {"count": 4}})
            await group.do(mode="follow")
            about = {"scenario": group.host.state.scenario, "count": 9}
            options = ["Node 1", "Node 2", "Node 3"]
            reason = "Node 4 has crashed, and Node 3’s id is the highest of the others."
            text = {"text": "Who becomes the leader?", "answer": 2, "because": reason}
            first = await group.do(ask={**about, **text, "options": options})
            await group.vote(first, 1, FIRST_VOTE)
            await group.do(phase={"question": first, "to": "discuss"})
            await group.do(phase={"question": first, "to": "vote2"})
            await group.vote(first, 2, SECOND_VOTE)
            await group.do(phase={"question": first, "to": "reveal"})
            await group.do(phase={"question": first, "to": "done"})
            await group.do(unseat=group.students.pop().welcome["seat"])
            reason = "A node that receives an Election from a lower id starts its own."
            text = {"text": "Does Node 2 start an election?", "answer": 1, "because": reason}
            second = await group.do(ask={**about, **text, "options": ["no", "yes"]})
            await group.vote(second, 1, OPEN_VOTE)
            await group.do(lock=True)
            results = (await group.host.do(results=True))["results"]["text"]
        kept = [list(pair) for pair in zip(FIRST_VOTE, SECOND_VOTE, strict=True)][:3]
        chosen = {str(first): kept, str(second): [[option, None] for option in OPEN_VOTE]}
        return {**await group.told(url), "chosen": chosen, "results": results}


async def prepared_lesson(url: str) -> dict[str, Any]:
    """A class with a projector. One student has solved the task, and a question is open."""
    room = await new_room(url)
    group = Group(url, room, 2)
    async with people(group.host):
        secret = group.host.welcome.get("projector", room["cohost"])
    projector = Client([url], room["code"], secret=secret, screen=True)
    async with people(group.host, projector, *group.students):
        await group.do(lesson=(await upload(group.host, (HERE / "lesson.md").read_bytes()))["key"])
        task = await group.do(step=3)
        await group.students[0].do(solve={"since": task, "scenario": SOLUTION})
        await group.vote(await group.do(step=1), 1, (2, 0))
        readers = {"host": group.host, "student": group.students[0], "projector": projector}
        pages = {name: (await one.say("page", {"page": True})) for name, one in readers.items()}
    field = "c" if secret == room["cohost"] else "p"  # as the host's page writes it
    link = f"room/{room['code']}/screen#{field}={secret}"
    stored = {"pages": pages, "projector_link": link, "projector_token": projector.token}
    return {**await group.told(url), **stored}


async def ask_for_seat(url: str, student: Person) -> None:
    (answer,), _ = await ask(url, {"id": "seat", "join": {"code": student.code}})
    student.token = answer["welcome"]["token"]


async def games(url: str) -> dict[str, Any]:
    """A game that was played to its end and revealed, and another that has begun."""
    group = Group(url, await new_room(url, GENERALS), 4)
    async with people(group.host, *group.students):
        seats = [one.welcome["seat"] for one in group.students]
        for ends in (True, False):
            began = await group.do(play={"seats": seats, "traitors": 1})
            await gathered(in_game(one, began) for one in group.students)
            asked = next(one for one in group.students if one.game["you"]["at"] is not None)
            await group.do(asked, act=first_answer(asked.game["you"]))
            while ends and not group.host.game["over"]:
                await group.do(nudge="")
                await asyncio.sleep(0.1)  # the frame of the game follows that of the change
            if ends:
                await group.do(unmask=True)
                await group.do(endgame=True)
        await asyncio.sleep(0.1)
        cards = {one.welcome["seat"]: one.game["you"] for one in group.students}
        kept = ("node", "traitor", "at", "mine", "tries")
        told = {str(seat): {key: you[key] for key in kept} for seat, you in cards.items()}
        return {**await group.told(url), "cards": told}


async def in_game(one: Person, number: int) -> None:
    """Until this player has been told their part in the game."""
    await one.until(lambda: bool(one.game and one.game["number"] == number and one.game["you"]))


def first_answer(you: dict[str, Any]) -> dict[str, Any]:
    """The first option of each question, for each receiver."""
    words = [[one["options"][0]["value"]] * max(1, len(one["to"])) for one in you["asks"]]
    return {"at": you["at"], "words": words}


async def handed_over(url: str) -> dict[str, Any]:
    """The host has made a student the host, who has shown something since."""
    group = Group(url, await new_room(url), 2)
    async with people(group.host, *group.students):
        heir = group.students[0]
        await group.do(handover=heir.welcome["seat"])
        await group.do(heir, playhead={"count": 3, "whole": True})
        return await group.told(url)


async def free_play(url: str) -> dict[str, Any]:
    """A live run that the host has extended, changed and extended again, and that still plays."""
    group = Group(url, await new_room(url, FREE_PLAY.format(40)), 2)

    async def extend(text: str, count: int) -> None:
        playhead = {"count": count, "playing": True, "fraction": 0.5}
        await group.do(show={"scenario": text, "playhead": playhead, "longer": True})

    async with people(group.host, *group.students):
        await group.do(playhead={"count": 0, "playing": True})
        await extend(FREE_PLAY.format(60), 150)
        await group.do(add="request:s4:submit:command=a@35")
        await group.do(add="crash:s4@50")
        await extend(group.host.state.scenario.replace("until=60", "until=80"), 300)
        return await group.told(url)


async def offered_question(url: str) -> dict[str, Any]:
    """A question that Parley offered is revealed with its evidence. A game's rules are shown."""
    group = Group(url, await new_room(url, FREE_PLAY.format(5)), 2)
    async with people(group.host, *group.students):
        found = (await group.host.do(questions=0))["ideas"]
        about = {"scenario": found["scenario"], "count": found["count"]}
        question = await group.do(ask=about | found["ideas"][0])
        await group.vote(question, 1, (0, 1))
        await group.do(phase={"question": question, "to": "reveal"})
        await group.do(rules=True)
        return await group.told(url)


async def hold(url: str) -> dict[str, Any]:
    """The host has crashed the leader, and the class sees the run only up to that crash."""
    group = Group(url, await new_room(url, FREE_PLAY.format(60)), 2)
    held = {"count": 122, "since": 121, "changes": ["crash:s4@20"]}
    async with people(group.host, *group.students):
        changed = f"{FREE_PLAY.format(60)}&do=crash:s4@20"
        await group.do(show={"scenario": changed, "playhead": {"count": 122}, "held": held})
        return await group.told(url)


async def own_steps(url: str) -> dict[str, Any]:
    """The host has shown the first of two own steps."""
    group = Group(url, await new_room(url, FIGURE_8), 1)
    steps = [
        step_json(step) | {"total": 2, "text": text}
        for step, text in zip(STEPS, ("My first step", "My second step"), strict=False)
    ]
    body = {"scenario": FIGURE_8, "title": "My story", "steps": steps, "words": "title=My+story"}
    async with people(group.host, *group.students):
        sent = await upload(group.host, json.dumps(body).encode(), kind="steps")
        await group.do(own_steps=sent["key"])
        await group.do(playhead={"count": steps[0]["count"], "caption": 1})
        told = [{key: one[key] for key in ("text", "count")} for one in steps]
        return {**await group.told(url), "steps": told}


async def rooms(url: str) -> Entries:
    kinds = (lesson, prepared_lesson, games, handed_over, free_play, offered_question, hold)
    return {make.__name__: await make(url) for make in (*kinds, own_steps)}


def expired_class(site: Site, database: Path) -> dict[str, str]:
    """A class that the server has deleted, except for its results."""
    room = asyncio.run(lesson(site.url))
    site.stop()
    with closing(sqlite3.connect(database, isolation_level=None)) as rows:
        aged = int(time.time()) - 25 * 3600
        rows.execute("UPDATE playground_room SET touched = ? WHERE code = ?", [aged, room["code"]])
        site.start()
        while rows.execute("SELECT 1 FROM playground_room WHERE touched = ?", [aged]).fetchall():
            time.sleep(0.05)
    return {"code": room["code"], "secret": room["host"], "results": room["results"]}


def main() -> None:
    root = Path(sys.argv[1]).resolve()
    command = [sys.executable, "-c", "import protocols; print(protocols.__version__)"]
    name = subprocess.run(command, cwd=root, check=True, capture_output=True, text=True)
    target = HERE / "rooms" / f"{name.stdout.strip()}.sql"
    target.parent.mkdir(exist_ok=True)
    with TemporaryDirectory() as temporary:
        folder = Path(temporary)
        url = f"sqlite:///{folder / 'rooms.sqlite3'}"
        statics = static_root(folder / "static", root)
        migrate(statics, root, DATABASE_URL=url)
        site = Site(statics, folder / "log", root, DATABASE_URL=url)
        try:
            entries = asyncio.run(rooms(site.url))
            entries["own_steps"]["expired"] = expired_class(site, folder / "rooms.sqlite3")
        finally:
            site.stop()
        with closing(sqlite3.connect(folder / "rooms.sqlite3")) as database:
            dump = "\n".join(database.iterdump()) + "\n"
    # A CSV table has carriage returns, which reading the file as text would lose.
    target.write_text(dump.replace("\r", "' || char(13) || '"), "utf-8")
    save(f"rooms/{target.stem}.json", entries)


if __name__ == "__main__":
    main()
