"""The run that a room shows: equal clients get equal frames, and nobody gets hidden events."""

import asyncio
import gc
import json
import re
import weakref
from collections.abc import Coroutine
from functools import cache
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from playground.features.rooms.live.run_cache import RunCache
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.game.masked_run import GAME
from playground.features.rooms.session.run_subscription import RunSubscription
from playground.runs.wire.frames import Opening
from protocols import errors, parse
from protocols.teaching.classroom.masked_run import Sight
from tests.support.reference_client import TraceClient, whole, wire_account, wire_events

FIRST = "bully/?n=5&seed=1"
RUNS = [
    parse(text).text
    for text in (
        FIRST,
        f"{FIRST}&do=crash:5@3",
        f"{FIRST}&do=crash:5@3&do=crash:4@9",
        "bully/?n=4&seed=2",
        "byzantine-generals/?n=4&m=1&seed=1",
        "byzantine-generals/?n=4&m=1&seed=1&do=drop:0~1.Order",
    )
]
LONG = parse("gossip/?n=16&seed=1").text


@cache
def events_of(text: str) -> list[dict[str, Any]]:
    return wire_events(whole(text))


@cache
def account_of(text: str) -> list[dict[str, Any]]:
    return wire_account(whole(text))


class Pupil:
    """A subscription to the run and its client, connected without a network."""

    def __init__(self, run_cache: RunCache, page: TraceClient | None = None) -> None:
        self.page = page or TraceClient()
        self.frames: list[str] = []
        self.woken = asyncio.Event()
        about = self.page.header
        have = Opening(about["text"], len(self.page.events), self.page.digest) if about else None
        self.subscription = RunSubscription(run_cache, have, self.woken.set)

    def take(self, text: str, limit: int | None = None) -> bool:
        """The next frame, if there is one."""
        frame = self.subscription.next(text, limit, 0)
        if frame is None:
            return False
        trace = json.loads(frame)["trace"]
        self.frames.append(frame)
        self.page.fold({**trace, "revision": self.page.revision + ("header" in trace)})
        if "until" in trace:
            header = self.page.header
            header["text"] = re.sub(r"until=\d+", f"until={trace['until']}", header["text"])
        if trace["done"]:
            self.page.former = []  # as the page does
        if limit is not None:
            assert len(self.page.events) <= limit
            assert trace["keep"] <= limit
            assert "report" not in trace and not trace["done"]
        assert self.page.events == events_of(text)[: len(self.page.events)]
        return True

    async def follow(self, text: str, limit: int | None = None) -> None:
        """Until it has all that it may."""
        while not self.subscription.is_complete(text, limit):
            self.woken.clear()
            if self.take(text, limit):
                self.subscription.acknowledge(self.subscription.frames)
            else:
                await asyncio.wait_for(self.woken.wait(), 5)
        seen = events_of(text)[:limit]
        assert self.page.events == seen
        hidden = min((one["at"] for one in events_of(text)[len(seen) :]), default=10**9)
        whole_ticks = min(hidden, seen[-1]["at"] + 1) if seen else 0
        assert self.page.account == [one for one in account_of(text) if one["tick"] < whole_ticks]
        assert self.page.header["text"] == text
        assert self.page.done == (limit is None)


def run(job: Coroutine[Any, Any, None]) -> None:
    asyncio.run(job)


async def together(pupils: list[Pupil], text: str, limit: int | None = None) -> None:
    await asyncio.gather(*(one.follow(text, limit) for one in pupils))


async def test_a_class_is_one_simulation_and_one_text():
    run_cache = RunCache()
    pupils = [Pupil(run_cache) for _ in range(40)]
    for text in (RUNS[0], RUNS[1], RUNS[0], RUNS[2]):
        await together(pupils, text)
    assert len({tuple(map(id, one.frames)) for one in pupils}) == 1
    assert len(run_cache.runs) == 3
    late = Pupil(run_cache)
    await late.follow(RUNS[2])
    assert late.page.events == pupils[0].page.events


@pytest.mark.slow
async def test_an_edit_sends_what_is_new():
    run_cache, text = RunCache(), LONG
    late = max(one["at"] for one in events_of(text)) - 1
    edit = parse(f"{LONG}&do=crash:3@{late}").text
    pupil = Pupil(run_cache)
    await pupil.follow(text)
    whole_size, before = sum(map(len, pupil.frames)), len(pupil.frames)
    await pupil.follow(edit)
    assert sum(map(len, pupil.frames[before:])) < whole_size / 4
    await pupil.follow(text)


async def test_who_comes_back_gets_nothing_that_it_has():
    run_cache, text = RunCache(), parse("gossip/?n=16&seed=2").text  # nobody has it yet
    pupil = Pupil(run_cache)
    assert not pupil.take(text)
    await pupil.woken.wait()
    assert pupil.take(text)
    part = len(pupil.page.events)
    assert 0 < part < len(events_of(text))
    for there in (run_cache, RunCache()):  # here, or at another worker
        again = Pupil(there, pupil.page)
        await again.follow(text)
        assert json.loads(again.frames[0])["trace"]["keep"] == part
        part = len(again.page.events)
        pupil = again
    stranger = TraceClient()
    stranger.header, stranger.events = {"text": text}, [{"at": 0}]
    liar = Pupil(run_cache, stranger)
    await liar.follow(text)


async def test_without_a_word_from_the_client_no_more_than_a_window_is_sent(
    monkeypatch: pytest.MonkeyPatch,
):
    monkeypatch.setattr(room_limits, "run_window_bytes", 2_000)
    run_cache, text = RunCache(), parse("gossip/?n=16&seed=3").text
    pupil = Pupil(run_cache)
    assert not pupil.take(text)
    await pupil.woken.wait()
    assert pupil.take(text)
    assert not pupil.take(text)
    assert pupil.subscription.stalled(room_limits.stalled_seconds + 1)
    assert not run_cache.runs[text].waiting, "nobody simulates for who does not read"
    with pytest.raises(errors.Malformed):
        pupil.subscription.acknowledge(2)
    pupil.subscription.acknowledge(1)
    assert not pupil.subscription.stalled(1_000)
    await pupil.follow(text)


async def test_what_is_kept_is_bounded(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(room_limits, "runs_kept", 2)
    monkeypatch.setattr(room_limits, "frames_kept_bytes", 20_000)
    run_cache = RunCache()
    pupils = [Pupil(run_cache) for _ in range(3)]
    for text in RUNS * 2:
        await together(pupils, text)
        assert len(run_cache.runs) <= 2
        assert all(one.written < 200_000 for one in run_cache.runs.values())
    monkeypatch.setattr(room_limits, "runs_kept_bytes", 0)
    await together(pupils, RUNS[0])
    assert len(run_cache.runs) == 1


async def test_a_run_that_somebody_plays_stands_still_and_costs_nothing(
    monkeypatch: pytest.MonkeyPatch,
):
    given = whole(RUNS[0]).events
    turns = []
    for count in (0, 3):
        sight = Sight(parse(RUNS[0]), given[:count])
        monkeypatch.setattr(
            "playground.features.rooms.live.run_cache.masked_run", lambda _, sight=sight: sight
        )
        run_cache = RunCache()
        pupil = Pupil(run_cache)
        for limit in (None, 2, None):
            while not pupil.subscription.is_complete(GAME, limit):
                turns.append(pupil.woken.clear())
                frame = pupil.subscription.next(GAME, limit, 0)
                if frame is None:
                    await asyncio.wait_for(pupil.woken.wait(), 5)
            assert pupil.subscription.has == (count if limit is None else min(count, limit))
    assert len(turns) < 30


async def test_a_run_that_breaks_is_told_once(monkeypatch: pytest.MonkeyPatch):
    run_cache = RunCache()
    pupil = Pupil(run_cache)
    monkeypatch.setattr("playground.features.rooms.live.run_cache.Run.extend", lambda *_: 1 / 0)
    assert pupil.subscription.next(RUNS[3], None, 0) is None
    await pupil.woken.wait()
    told = json.loads(pupil.subscription.next(RUNS[3], None, 0) or "")
    assert told["error"]["scenario"] == RUNS[3]
    assert pupil.subscription.next(RUNS[3], None, 0) is None
    monkeypatch.undo()
    assert pupil.subscription.next(RUNS[0], None, 0) is None


async def test_a_run_follows_one_whose_protocol_is_gone():
    run_cache, woken = RunCache(), asyncio.Event()
    gone = run_cache.get("no-longer-served/")
    after = run_cache.get(RUNS[0], near=gone)
    for one in (gone, after):
        woken.clear()
        one.digest(1, woken.set)
        await woken.wait()
    assert gone.broken
    assert not after.broken


CURTAINS = st.none() | st.integers(0, 60)
SCENES = st.lists(
    st.tuples(st.integers(0, len(RUNS) - 1), CURTAINS, st.booleans(), st.integers(0, 3)), max_size=8
)


@pytest.mark.soak
@given(SCENES)
@settings(max_examples=60)
def test_whatever_is_shown_hidden_edited_or_lost_nobody_sees_past_the_curtain(
    scenes: list[tuple[int, int | None, bool, int]],
) -> None:
    """`Pupil.take` looks at each frame; here it is about what comes when."""

    async def lesson() -> None:
        run_cache = RunCache()
        pupils = [Pupil(run_cache) for _ in range(3)]
        for which, limit, lost, takes in scenes:
            if lost:
                run_cache = RunCache() if takes % 2 else run_cache
                pupils = [Pupil(run_cache, one.page) for one in pupils]
            for one in pupils[1:]:
                for _ in range(takes):
                    one.take(RUNS[which], limit)
                    await asyncio.sleep(0.001)
            if takes != 1:
                await together(pupils[: takes + 1], RUNS[which], limit)
        await together(pupils, RUNS[0])

    run(lesson())


def live(until: int, changes: str = "") -> str:
    return parse(f"raft/?n=3&seed=1&live=1&until={until}{changes}").text


async def test_a_live_run_grows_in_place_and_only_its_new_events_are_sent():
    run_cache = RunCache()
    pupils = [Pupil(run_cache) for _ in range(3)]
    for changes, ticks in (("", (40, 41, 60)), ("&do=crash:s3@30", (60, 80, 100))):
        for until in ticks:
            await together(pupils, live(until, changes))
    assert len(run_cache.runs) == 2
    assert sum("header" in json.loads(frame)["trace"] for frame in pupils[0].frames) == 2
    assert len({tuple(map(id, one.frames)) for one in pupils}) == 1


async def test_two_rooms_show_the_same_live_run_at_different_lengths():
    run_cache = RunCache()
    first, second = Pupil(run_cache), Pupil(run_cache)
    for one, other in ((40, 40), (80, 40), (80, 60), (100, 100), (40, 120)):
        await asyncio.gather(first.follow(live(one)), second.follow(live(other)))
    await first.follow(live(60), 9)
    await first.follow(live(80))


async def test_a_live_run_is_lengthened_while_it_is_simulated():
    pupil = Pupil(RunCache())
    await pupil.follow(live(40))
    assert not pupil.take(live(45))
    await asyncio.sleep(0)  # the turn begins
    await pupil.follow(live(80))


async def test_live_runs_that_do_not_fit_together_grow_in_place(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(room_limits, "runs_kept_bytes", 0)
    run_cache = RunCache()
    rooms = {changes: Pupil(run_cache) for changes in ("", "&do=crash:s3@30")}
    for until in (40, 60, 80):
        for changes, pupil in rooms.items():
            await pupil.follow(live(until, changes))
    for pupil in rooms.values():
        assert sum("header" in json.loads(frame)["trace"] for frame in pupil.frames) == 1


@pytest.mark.soak
async def test_the_runs_before_many_actions_are_freed(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(room_limits, "runs_kept_bytes", 0)
    pupil, shown = Pupil(RunCache()), weakref.WeakSet[object]()
    for tick in range(20, 26):
        await pupil.follow(live(40, f"&do=crash:s3@{tick}"))
        shown.add(pupil.subscription.run)
    gc.collect()
    assert len(shown) <= 2
