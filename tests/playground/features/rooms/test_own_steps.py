"""On real servers, a class is sent a teacher's own step only when the teacher has reached it."""

import json
from typing import Any

import pytest

from playground.features.rooms.model import room_limits
from protocols.frontends.stage import step_json
from tests.support.longest_words import LONGEST, PICTURE
from tests.support.rooms.captioned_run import FIGURE_8, STEPS
from tests.support.rooms.listener import Listener
from tests.support.rooms.room_client import Person, new_room, people, projector_secret, upload
from tests.support.serving import Site

LIVE = "raft/?n=3&t=12&h=5&logs=empty&seed=4&live=1&until=30"
QUESTION = {"text": "What now?", "options": ["this", "that"], "made": "hand"}
COUNTS = (5, 5, 9)
TITLE, WORDS = "Secret title", "Secret+words"
TEXTS = [f"Secret {number}" for number in (1, 2, 3)]


def own_step(number: int) -> dict[str, Any]:
    told = {"number": number, "total": 3, "text": TEXTS[number - 1], "count": COUNTS[number - 1]}
    return step_json(STEPS[0]) | told | {"events": [1], "others": [], "quorums": [], "remarks": []}


def steps_for(scenario: str) -> dict[str, Any]:
    steps = [own_step(number) for number in (1, 2, 3)]
    return {"scenario": scenario, "title": TITLE, "steps": steps, "words": WORDS}


def at_step(number: int) -> dict[str, int]:
    return {"count": COUNTS[number - 1], "caption": number}


async def send(person: Person, body: dict[str, Any] | bytes) -> dict[str, Any]:
    data = body if isinstance(body, bytes) else json.dumps(body, ensure_ascii=False).encode()
    return await upload(person, data, kind="steps")


async def secrets(listener: Listener, host: Person) -> list[str]:
    heard = await listener.all_after(host)
    return [text for text in (TITLE, WORDS, *TEXTS) if text in heard]


@pytest.mark.soak
@pytest.mark.parametrize("run", [FIGURE_8, LIVE])
async def test_steps_come_as_the_teacher_reaches_them(two_workers: list[Site], run: str):
    urls = [site.url for site in two_workers]
    room = await new_room(urls[0], run)
    code, shown_on = room["code"], await projector_secret(urls[0], room)
    host = Person(urls, code, secret=room["host"])
    student, late = Listener(urls[::-1], code), Listener(urls, code)
    screen = Listener(urls[::-1], code, secret=shown_on)
    colleague = Listener(urls[::-1], code, secret=room["cohost"])
    async with people(host, student, screen):
        await student.shown()
        await screen.shown()
        key = (await send(host, steps_for(run)))["key"]
        await host.do(playhead=at_step(3))
        assert await secrets(student, host) == []
        await host.do(own_steps=key)
        assert await secrets(student, host) == [TITLE]
        await host.do(playhead=at_step(1))
        assert host.state.future
        for one in (student, screen):
            assert await secrets(one, host) == [TITLE, TEXTS[0]]
        await host.do(show={"scenario": run.replace("until=30", "until=40")})
        await host.do(playhead=at_step(2))
        async with people(late, colleague):
            await late.shown()
            for one in (student, screen, late):
                assert await secrets(one, host) == [TITLE, *TEXTS[:2]]
            assert await secrets(colleague, host) == [TITLE, WORDS, *TEXTS]
        await host.do(own_steps="")
        await host.do(playhead=at_step(3))
        assert await secrets(student, host) == [TITLE, *TEXTS[:2]]


@pytest.mark.parametrize("hindrance", ["hold", "question", "game", "other run"])
async def test_nothing_comes_while_the_class_does_something_else(
    two_workers: list[Site], hindrance: str
):
    urls = [site.url for site in two_workers]
    run = "byzantine-generals/?n=4&m=1&order=attack&seed=1"
    room = await new_room(urls[0], run)
    host, late = Person(urls, room["code"], secret=room["host"]), Listener(urls, room["code"])
    async with people(host, Person(urls, room["code"])):
        await host.do(own_steps=(await send(host, steps_for(run)))["key"])
        commands: dict[str, dict[str, Any]] = {
            "hold": {"show": {"scenario": run, "held": {"count": 9, "since": 9, "changes": []}}},
            "question": {"ask": {"scenario": run, "count": 9, **QUESTION}},
            "game": {"play": {"seats": [2]}},
            "other run": {"show": {"scenario": run.replace("seed=1", "seed=2")}},
        }
        assert "ack" in await host.do(**commands[hindrance])
        await host.do(playhead=at_step(3))
        async with people(late):
            await late.until(lambda: '"keep"' in late.heard)
            assert await secrets(late, host) == []


@pytest.mark.soak
async def test_the_longest_notes_are_shown(two_workers: list[Site]):
    urls = [site.url for site in two_workers]
    room = await new_room(urls[0], LIVE)
    host = Person(urls, room["code"], secret=room["host"])
    colleague = Listener(urls[::-1], room["code"], secret=room["cohost"])
    step = own_step(1) | {"total": 20, "declared": PICTURE._asdict(), "cells": PICTURE.cells}
    texts = enumerate(LONGEST.notes.values(), 1)
    steps = [step | {"number": number, "text": text} for number, text in texts]
    body = {"scenario": LIVE, "title": LONGEST.title, "steps": steps, "words": LONGEST.fields}
    async with people(host, colleague):
        await host.do(own_steps=(await send(host, body))["key"])
        assert LONGEST.fields in await colleague.all_after(host)


async def test_bad_steps_and_those_of_students_are_refused(two_workers: list[Site]):
    urls = [site.url for site in two_workers]
    room = await new_room(urls[0], LIVE)
    host, student = Person(urls, room["code"], secret=room["host"]), Person(urls, room["code"])
    good = steps_for(LIVE)

    def with_first(**fields: object) -> dict[str, Any]:
        return good | {"steps": [good["steps"][0] | fields, *good["steps"][1:]]}

    bad: list[tuple[dict[str, Any] | bytes, str]] = [
        (b"\xff{", "cannot be read"),
        (good | {"title": "x" * 81}, "cannot be read"),
        (good | {"words": "x" * room_limits.own_steps_max_bytes}, "too long"),
        (good | {"scenario": "no-such-protocol/?"}, "no-such-protocol"),
        (with_first(picture="film"), "cannot be read"),
        (with_first(number=2), "another number"),
        (with_first(text="x" * 601), "600 characters"),
        (with_first(events=[-1]), "negative"),
        (with_first(others=[9]), "after the last step"),
    ]
    async with people(host, student):
        for body, said in bad:
            assert said in (await send(host, body))["errors"][0]["sentence"]
        assert "may not" in (await send(student, good))["errors"][0]["sentence"]
        assert "refusal" in await student.do(own_steps=(await send(host, good))["key"])
        assert "refusal" in await host.do(own_steps="0" * 16)
        assert "refusal" in await host.do(own_steps=(await send(host, steps_for(FIGURE_8)))["key"])
        assert host.state.own_steps is None
