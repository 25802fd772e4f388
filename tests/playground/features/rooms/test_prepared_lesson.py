"""A prepared lesson on real servers: who is sent what, the solutions, and the table of results."""

import asyncio
import csv
import json
import sqlite3
from contextlib import closing
from io import StringIO
from pathlib import Path
from typing import Any

import pytest

from protocols.teaching.lessons.tasks import solution_steps
from tests.support.rooms.room_client import Person, new_room, people, projector_secret, upload
from tests.support.serving import Site

LESSON = (Path(__file__).parent / "prepared_lesson.md").read_bytes()
TOURS = sorted((Path(__file__).parents[4] / "protocols/teaching/lessons/tours").glob("*.md"))
TASK = "two-generals/?r=4"
SOLUTION = f"{TASK}&do=drop:b~a.Ack.2"


class Listener(Person):
    """Keeps the text of all frames, and the most events that it has had."""

    heard = ""
    most = 0

    async def hear(self, wire: Any, frame: dict[str, Any]) -> None:
        self.heard += json.dumps(frame)
        await super().hear(wire, frame)

    async def follow(self, wire: Any, trace: dict[str, Any], size: int) -> None:
        self.heard += json.dumps(trace)
        await super().follow(wire, trace, size)
        self.most = max(self.most, len(self.run.events))


async def change(host: Person, *others: Person, **command: Any) -> int:
    answer = await host.do(**command)
    assert "ack" in answer, answer
    for one in (host, *others):
        await one.at(answer["ack"]["revision"])
    return answer["ack"]["revision"]


async def page(person: Person) -> dict[str, Any]:
    return (await person.do(page=True))["page"]


async def room_at(host_url: str, class_url: str) -> tuple[Listener, Listener, Listener]:
    """A host, a student and a projector, who have not joined yet."""
    room = await new_room(host_url)
    projector = await projector_secret(host_url, room)
    return (
        Listener([host_url], room["code"], secret=room["host"]),
        Listener([class_url], room["code"]),
        Listener([class_url], room["code"], secret=projector),
    )


async def open_lesson(host: Person) -> None:
    await change(host, lesson=(await upload(host, LESSON))["key"])


async def test_the_class_receives_no_notes_answers_or_hidden_events_early(site: Site):
    host, *audience = await room_at(site.url, site.url)
    async with people(host):
        await open_lesson(host)
        async with people(*audience):
            for command in ({"step": 1}, {"playhead": {"count": 4}}, {"step": 2}):
                asked = await change(host, *audience, **command)
                for one in audience:
                    assert (await page(one))["teaching"] is None
            assert "NOTE: let" in (await page(host))["teaching"]["notes"]
            assert "refusal" in await host.do(disclose={"since": asked, "explained": True})
            count = host.state.question.count
            secrets = ("cannot see the loss", "Nobody confirms", '"answer": 1', '"report"')
            for one in audience:
                await one.until(lambda one=one: len(one.run.events) == count)
                assert one.most == count
                assert not [text for text in secrets if text in one.heard]

            await change(host, *audience, phase={"question": asked, "to": "reveal"})
            for one in audience:
                await page(one)
                await one.shown()
                assert all(text in one.heard for text in secrets)
                assert one.state.playhead.count > count

            task = await change(host, *audience, step=3)
            for one in audience:
                assert (await page(one))["task"]["allowed"] == {"drop": 1}
                secrets = ("NOTE", "Which sender", "risk has moved", "Write a handler")
                assert not [text for text in secrets if text in one.heard]
            await change(host, *audience, disclose={"since": task, "hints": 1})
            assert len((await page(audience[0]))["hints"]) == 1


async def test_a_host_who_moves_past_a_later_question_shows_the_whole_run(site: Site):
    host, student, _ = await room_at(site.url, site.url)
    async with people(host, student):
        await open_lesson(host)
        for command in ({"playhead": {"count": 99}}, {"lesson": ""}):
            await change(host, student, step=1)
            assert student.state.curtain
            await change(host, student, **command)
            assert student.state.curtain is None


async def test_only_a_host_opens_a_lesson_and_mistakes_change_nothing(site: Site):
    host, student, _ = await room_at(site.url, site.url)
    async with people(host, student):
        assert "student may not" in str(await upload(student, LESSON))
        assert "Only a teacher" in str(await upload(host, LESSON, token=""))
        broken = await upload(host, LESSON.replace(b"/bully/", b"/bully/?n=x&"))
        assert [one["line"] for one in broken["errors"]] == [len(LESSON.splitlines())]
        for command in ({"lesson": "0" * 16}, {"step": 1}, {"page": True}):
            assert (await host.do(**command))["refusal"]["code"] == "NotEnabled"
        assert host.revision == 0
        from_notepad = LESSON.decode().replace("\n", "\r\n").encode("utf-16")
        await change(host, lesson=(await upload(host, from_notepad))["key"])
        assert (await host.do(step=6))["refusal"]["hint"] == "Choose one from 1 to 5."


async def test_only_the_host_learns_how_many_are_lost(site: Site):
    host, student, screen = await room_at(site.url, site.url)
    async with people(host, student, screen):
        await student.do(lost=True)
        await student.do(explore="bully/?")
        for one in (host, screen):
            await one.until(lambda one=one: one.crowd.get("exploring") == 1)
        assert (host.crowd["lost"], screen.crowd["lost"], student.crowd) == (1, 0, {})
        assert [len(one.crowd["branches"]) for one in (host, screen)] == [1, 0]
        await student.do(lost=False)
        await host.until(lambda: host.crowd["lost"] == 0)


@pytest.mark.soak
async def test_two_workers_and_a_restart_keep_the_lesson(two_workers: list[Site]):
    first, second = two_workers
    host, student, _ = await room_at(first.url, second.url)
    async with people(host, student):
        await open_lesson(host)
        asked = await change(host, student, step=2)
        await student.do(vote={"question": asked, "round": 1, "option": 1, "at": 1})
        await change(host, phase={"question": asked, "to": "reveal"})
        task = await change(host, student, step=3)
        forbidden = f"{SOLUTION}&do=copy:a~b.Attack"
        for scenario in (TASK, "two-generals/?r=3&do=drop:a~b.Ack", forbidden, SOLUTION, SOLUTION):
            answer = await student.do(solve={"since": task, "scenario": scenario})
            assert answer["verdict"]["solved"] == (scenario == SOLUTION), scenario
        await change(host, countdown=600)
        await host.until(lambda: '"round": 0, "voted": 1' in host.heard)
    second.stop()
    second.start()

    device = Person([second.url], host.code, **host.join)
    returned = Person([second.url], host.code, token=student.token)
    late = Person([second.url], host.code)
    async with people(device, returned, late):
        assert device.state == host.state
        assert [(await page(one))["solved"] for one in (returned, late)] == [True, False]
        found = (await page(device))["teaching"]["found"]
        await change(device, late, disclose={"since": task, "explained": True, "moment": found})
        assert late.state.scenario.endswith("do=drop:b~a.Ack.2")
        assert (late.state.found, late.state.deadline) == (True, 0)
        assert "refusal" in await late.do(solve={"since": task, "scenario": SOLUTION})

        again = await change(device, step=2)  # going back adds no rows
        await change(device, phase={"question": again, "to": "done"})
        for step in (3, 5):
            await change(device, step=step)
        question, solved = (await page(device))["results"]
        assert (question["right"], question["votes"], solved["solved"]) == ([1, 0], [1, 0], 1)
        rows = csv.DictReader(StringIO((await device.do(results=True))["results"]["text"]))
        counts = [(row["option"], row["vote 1"]) for row in rows]
        assert counts == [("Both generals", "0"), ("Only General A", "1"), ("solved", "1")]
        assert "ack" in await device.do(delete=True)


async def test_a_withdrawn_question_never_shows_its_answer(site: Site):
    host, student, projector = await room_at(site.url, site.url)
    async with people(host, student, projector):
        about = {"scenario": host.state.scenario, "count": 1, "options": ["a", "b"], "answer": 1}
        before = await change(host, ask={**about, "text": "Before the tour"})
        await change(host, phase={"question": before, "to": "reveal"})
        await change(host, phase={"question": before, "to": "done"})
        await open_lesson(host)
        asked = await change(host, student, step=2)
        await student.do(vote={"question": asked, "round": 1, "option": 1, "at": 1})
        curtain = student.state.curtain
        await change(host, student, phase={"question": asked, "to": "done"})
        assert student.state.curtain == curtain, "the teacher may go back and ask it again"
        explanation = await host.do(disclose={"since": asked, "explained": True})
        await change(host, projector, step=5)

        (shown,) = (await page(projector))["results"]
        assert (shown["answer"], shown["right"], shown["withdrawn"]) == ("", [], True)
        assert "withdrawn" in explanation["refusal"]["sentence"]
        rows = csv.DictReader(StringIO((await host.do(results=True))["results"]["text"]))
        marks = [(row["right"], row["withdrawn"], row["vote 1"]) for row in rows]
        assert marks == [("", "", "0"), ("yes", "", "0"), ("", "yes", "0"), ("", "yes", "1")]


async def test_no_move_in_a_tour_ends_an_open_question(site: Site):
    host, student, _ = await room_at(site.url, site.url)
    async with people(host, student):
        await open_lesson(host)
        other = (await upload(host, LESSON.replace(b"get lost", b"vanish")))["key"]
        asked = await change(host, student, step=2)
        moves = [{"step": number} for number in (1, 2, 3, 5)] + [{"lesson": ""}, {"lesson": other}]
        for phase in ("discuss", "vote2", "reveal"):
            for move in moves:
                answer = await host.do(**move)
                assert answer.get("refusal", {}).get("sentence") == "A question is open.", move
            await change(host, phase={"question": asked, "to": phase})
        await change(host, step=1)


async def test_a_question_that_an_earlier_release_left_for_a_step_is_withdrawn(site: Site):
    host, student, projector = await room_at(site.url, site.url)
    async with people(host, student, projector):
        await open_lesson(host)
        asked = await change(host, student, step=2)
        await student.do(vote={"question": asked, "round": 1, "option": 1, "at": 1})
        left = await change(host, phase={"question": asked, "to": "done"})
        await change(host, projector, step=5)
        with closing(sqlite3.connect(site.log.with_suffix(".sqlite3"))) as database, database:
            # Release 2.0.0 logged only the step.
            blank = "UPDATE playground_change SET kind = 'gather' WHERE revision = ? AND room_id ="
            room = "(SELECT id FROM playground_room WHERE code = ?)"
            assert database.execute(f"{blank} {room}", (left, host.code)).rowcount == 1

        (shown,) = (await page(projector))["results"]
        assert (shown["answer"], shown["withdrawn"]) == ("", True)


@pytest.mark.soak
@pytest.mark.parametrize("tour", TOURS, ids=lambda path: path.stem)
async def test_a_class_goes_through_each_tour(site: Site, tour: Path):
    file = await asyncio.to_thread(tour.read_bytes)
    host, student, _ = await room_at(site.url, site.url)
    async with people(host, student):
        await change(host, lesson=(await upload(host, file))["key"])
        steps, expected = host.state.lesson.steps, 0
        for step in range(1, steps + 1):
            since = await change(host, student, step=step)
            shown = await page(host)
            if host.state.question:
                option = host.state.question.options.index(shown["teaching"]["answer"])
                await student.do(vote={"question": since, "round": 1, "option": option, "at": 1})
                await change(host, phase={"question": since, "to": "reveal"})
            elif shown["task"]:
                solution = solution_steps(shown["teaching"]["task_link"])[-1]["moment"]
                await student.do(solve={"since": since, "scenario": solution["scenario"]})
            elif shown["exercise"]:
                await student.do(solve={"since": since})
            else:
                continue
            expected += 1
        await change(host, step=steps + 1)
        results = (await page(host))["results"]
        assert [one["solved"] or sum(one["right"]) for one in results] == [1] * expected
