"""On real servers, the events that a host hides are in no frame and on no page of a viewer."""

import asyncio
import json
import urllib.request
from collections.abc import Iterator
from typing import Any

import pytest

from tests.support.reference_client import BESIDE, TraceClient, whole, wire_events
from tests.support.rooms.room_client import Person, ask, gathered, new_room, people
from tests.support.serving import Site
from tests.support.stage_in_node import serve

RUN = "byzantine-generals/?n=4&m=1&order=attack&seed=1"
EDIT = "drop:0~2.Order"
QUESTION = {"text": "What now?", "options": ["this", "that"], "made": "hand"}
OBSERVED = {"text", "status", "waits", "recalls", "why", "rule", "reason", "withheld", "arrow"}
OBSERVED |= {"views", "marks", "countdown", "instance", "note", "moment", "quiet", "loud"}
OBSERVED |= {"fitting_lie", "could_lie", "honest_label", "instead", "quorum"}
"""the annotations that only describe their event"""


class Witness(Person):
    """Keeps every frame as it came."""

    def __init__(self, *args: Any, **join: Any) -> None:
        super().__init__(*args, **join)
        self.heard: list[dict[str, Any]] = []
        self.others: list[dict[str, Any]] = []

    async def hear(self, wire: Any, frame: dict[str, Any]) -> None:
        self.others.append(frame)
        await super().hear(wire, frame)

    async def follow(self, wire: Any, trace: dict[str, Any], size: int) -> None:
        self.heard.append(trace)
        await super().follow(wire, trace, size)

    async def has(self, text: str, count: int) -> None:
        """Until it has so much of this run."""

        def here() -> bool:
            header = self.run.header
            return bool(header and header["text"] == text) and len(self.run.events) == count

        await self.until(here)


def told(traces: list[dict[str, Any]]) -> Iterator[str]:
    """The sentences of all events in these frames: as good as the events."""
    for trace in traces:
        yield from (event["text"] for event in trace["events"] if isinstance(event, dict))


def seen(site: Site, path: str) -> str:
    with urllib.request.urlopen(site.url + path, timeout=10) as answer:
        return answer.read().decode()


def nothing_told(pupils: list[Witness], text: str, count: int, pages: list[str]) -> None:
    events = [event["text"] for event in wire_events(whole(text))]
    hidden = set(events[count:]) - set(events[:count])
    assert hidden
    for one in pupils:
        assert not hidden & set(told(one.heard))
        assert not any(trace["done"] or "report" in trace for trace in one.heard)
        assert all(trace["keep"] <= count for trace in one.heard)
    assert not any(sentence in page for page in pages for sentence in hidden)


async def all_of_it(pupils: list[Witness], text: str) -> None:
    await gathered(one.until(lambda one=one: one.state.scenario == text) for one in pupils)
    await gathered(one.shown() for one in pupils)
    assert all(one.run.events == wire_events(whole(text)) for one in pupils)


async def test_nothing_behind_the_curtain_is_sent_to_the_class(two_workers: list[Site]):
    """Asked at the ninth event; joined, left, shown and edited at two workers."""
    first, second = two_workers
    urls = [first.url, second.url]
    room = await new_room(urls[0], RUN)
    code, look = room["code"], {"secret": room["cohost"], "screen": True}
    host = Person(urls, code, secret=room["host"])
    pupils = [Witness(urls, code), Witness(urls[::-1], code), Witness(urls[::-1], code, **look)]
    late = Witness(urls, code)
    async with people(host):
        text = host.state.scenario
        asked = await host.do(ask={"scenario": text, "count": 9, **QUESTION})
        async with people(*pupils):
            await gathered(one.has(text, 9) for one in pupils)
            assert (await pupils[0].do(explore=text))["refusal"]["code"] == "NotEnabled"
            second.kill()
            second.start()
            async with people(late):
                await late.has(text, 9)
                await asyncio.sleep(0.3)
                pages = [seen(first, path) for path in (f"j/{code}", f"room/{code}/screen")]
                nothing_told([*pupils, late], text, 9, pages)
                await host.do(phase={"question": asked["ack"]["revision"], "to": "done"})
                await all_of_it([*pupils, late], text)
                await host.do(add=EDIT)
                await host.until(lambda: EDIT in host.state.scenario)
                await all_of_it([*pupils, late], host.state.scenario)
    assert not host.run.header, "who leads has a socket for that"


async def no_verdict_told(one: Witness, show: dict[str, Any]) -> None:
    """Reads every frame since the last call, once the faults' rows have come."""
    text, count, since = show["scenario"], show["held"]["count"], show["held"]["since"]
    await one.has(text, count)
    await one.until(lambda: bool(one.heard) and "account" in one.heard[-1])
    for trace in one.heard:
        assert not (trace["done"] or {"report", "views"} & {*trace}), text
        for seq, event in enumerate(trace["events"], trace["keep"]):
            assert seq < count, text
            assert seq < since or {*event} & BESIDE <= OBSERVED, text
        for change in trace.get("account", {}).get("changes", ()):
            assert not (change["title"] or change["causes"]), text
            for row in change["lines"]:
                assert (row["sort"], row["word"], row["detail"]) == ("fault", "", ""), text
    for frame in one.others:
        assert {*frame} <= {"welcome", "changes", "crowd", "poll", "refusal"}
        assert "The reason" not in json.dumps(frame)
    one.heard.clear()


@pytest.mark.soak
async def test_no_frame_of_a_hold_has_a_verdict_a_title_or_a_later_event(own_site: Site):
    """The teacher's page, in Node, says where each run halts."""
    urls = [own_site.url]
    for number, (start, *holds, end) in enumerate(serve("held-faults.mjs")):
        room = await new_room(own_site.url, start["scenario"])
        code, held = room["code"], holds[-1]
        host = Person(urls, code, secret=room["host"])
        phone, late = Witness(urls, code), Witness(urls, code)
        screen = Witness(urls, code, secret=room["cohost"], screen=True)
        async with people(host, phone, screen):
            for one in (phone, screen):
                await one.until(
                    lambda one=one: one.run.done and not one.heard[-1].get("explaining")
                )
                one.heard.clear()
            for show in holds:
                await host.do(show=show)
                await gathered(no_verdict_told(one, show) for one in (phone, screen))
            if number == 0:
                own_site.kill()
                phone.run = TraceClient()  # a reload
                own_site.start()
                await gathered(no_verdict_told(one, held) for one in (phone, screen))
            await host.do(playhead={"count": 10_000, "playing": True})
            assert "refusal" in await phone.do(explore=held["scenario"])
            longer = held["scenario"].replace("until=", "until=1")
            assert "refusal" in await screen.do(extend={"scenario": longer, "count": 10_000})
            about = {"scenario": held["scenario"], "count": held["held"]["count"], **QUESTION}
            asked = await host.do(ask=about | {"answer": 0, "because": "The reason"})
            question = asked["ack"]["revision"]
            await host.do(show={"scenario": held["scenario"]})
            is_withdrawn = number % 2
            if is_withdrawn:
                await host.do(phase={"question": question, "to": "done"})
            async with people(late):
                await no_verdict_told(late, held)
                assert not phone.heard + screen.heard
                if is_withdrawn:
                    await host.do(show=end)
                else:
                    await host.do(phase={"question": question, "to": "reveal"})
                pupils, text = [phone, screen, late], (end if is_withdrawn else held)["scenario"]
                await all_of_it(pupils, text)


async def test_who_was_away_is_sent_only_what_it_lacks(own_site: Site):
    room = await new_room(own_site.url, RUN)
    one = Witness([own_site.url], room["code"])
    async with people(one):
        await one.shown()
        before = len(one.heard)
        own_site.kill()
        own_site.start()
        await one.until(lambda: len(one.heard) > before)
    (again,) = one.heard[before:]
    assert again["keep"] == len(one.run.events) and not again["events"] and again["done"]


async def test_frames_are_acknowledged_only_with_changes(site: Site):
    room = await new_room(site.url)
    for wrong in ({"id": "a", "ping": True, "frames": 1}, {"seen": 0, "frames": 9}):
        join = {"id": "j", "join": {"code": room["code"]}}
        heard, _ = await ask(site.url, join, wrong)
        assert heard[1]["refusal"]["code"] == "Malformed", json.dumps(wrong)
