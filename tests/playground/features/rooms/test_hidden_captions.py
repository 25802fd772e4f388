"""On real servers, a class is sent a caption only when its host has reached it."""

import urllib.request

from tests.support.rooms.captioned_run import FIGURE_8, STEPS
from tests.support.rooms.listener import Listener
from tests.support.rooms.room_client import Person, new_room, people
from tests.support.serving import Site

QUESTION = {"text": "What now?", "options": ["this", "that"], "made": "hand"}


class Student(Listener):
    explaining = True

    async def captions(self, host: Person) -> list[int]:
        """The numbers of the steps in its frames, once it has all that the host has caused."""
        heard = await self.all_after(host)
        return [step.number for step in STEPS if step.text in heard]


def page_at(url: str) -> str:
    with urllib.request.urlopen(url, timeout=10) as answer:
        return answer.read().decode()


def at_step(number: int) -> dict[str, int]:
    return {"count": STEPS[number - 1].count, "caption": number}


async def test_captions_come_as_the_host_reaches_them(two_workers: list[Site]):
    urls = [site.url for site in two_workers]
    room = await new_room(urls[0], FIGURE_8)
    host = Person(urls, room["code"], secret=room["host"])
    student, late = (Student(urls[::-1], room["code"]) for _ in range(2))
    async with people(host, student):
        await host.do(future=False)
        await host.do(playhead={"count": STEPS[-1].count})
        await student.shown()
        assert await student.captions(host) == []
        await host.do(playhead=at_step(2))
        assert await student.captions(host) == [1, 2]
        assert STEPS[4].tick == STEPS[5].tick
        await host.do(playhead=at_step(5))
        async with people(late):
            await late.shown()
            for one in (student, late):
                assert await one.captions(host) == [1, 2, 3, 4, 5]
        assert STEPS[5].text not in page_at(f"{urls[0]}/j/{room['code']}")
        await host.do(future=True)
        assert await student.captions(host) == [1, 2, 3, 4, 5, 6]


async def test_no_caption_comes_in_a_hold_a_question_or_at_another_playhead(
    two_workers: list[Site],
):
    urls = [site.url for site in two_workers]
    room = await new_room(urls[0], FIGURE_8)
    host, student = Person(urls, room["code"], secret=room["host"]), Student(urls, room["code"])
    count = STEPS[1].count
    async with people(host, student):
        await student.shown()
        for playhead in ({"count": 3, "caption": 2}, {"count": count, "caption": 99}):
            await host.do(playhead=playhead)
            assert await student.captions(host) == []
        held = {"count": count, "since": count, "changes": []}
        await host.do(show={"scenario": FIGURE_8, "playhead": at_step(2), "held": held})
        assert await student.captions(host) == []
        await host.do(ask={"scenario": FIGURE_8, "count": count, **QUESTION})
        await host.do(playhead=at_step(2))
        assert host.state.question
        assert await student.captions(host) == []
