"""A newcomer gets the present of a long run, and the page's own code shows the same screen."""

import asyncio
import json
import subprocess
from bisect import bisect_right
from contextlib import suppress

import pytest

import protocols
from playground.features.rooms.live.run_cache import RunCache
from playground.features.rooms.session.run_subscription import RunSubscription
from protocols import Refused, Run
from protocols.run import short_version_at
from tests.support.library.long_play import after_each_press, free_play
from tests.support.rooms.late_loss import LATE_LOSS, LATE_LOSS_TICKS
from tests.support.seeds import seeded
from tests.support.stage_in_node import SCRIPTS

UNLIKE = ["raft", "pbft", "streamlet", "swim", "kafka"]
EVENTS = 2_500
REQUEST_TICKS = 70
REQUESTS_MAX = 100


def lecture(slug, rng):
    """Requests, and overlapping faults of which the last may still last."""
    scenario = free_play(slug)
    presses = after_each_press(slug, 0, REQUEST_TICKS)
    for _ in range(REQUESTS_MAX):
        scenario = next(presses, None) or scenario.extended(scenario.until + REQUEST_TICKS)
        if scenario.until % 3 == 0 and len(Run(scenario).finish().events) > EVENTS:
            break
    nodes, end = list(scenario.protocol.places), scenario.until
    for start in (end // 5, end // 5 + 9, end - rng.randint(60, 150), end - rng.randint(25, 60)):
        node, stop = rng.choice(nodes), start + rng.randint(10, 80)
        others = ",".join(one for one in nodes if one != node)
        fault = rng.choice(
            [
                (f"crash:{node}@{start}", f"recover:{node}@{stop}"),
                (f"cut:{node}/{others}@{start}", f"heal@{stop}"),
                (f"traitor:{node}:silent@{start}",) if start > end // 2 else (),
            ]
        )
        with suppress(Refused):
            for part in fault:
                scenario = scenario.add(part)
    return scenario


async def frames(cache, text, playhead, *, skips, limit=None):
    woken, found = asyncio.Event(), []
    subscription = RunSubscription(cache, None, woken.set, skips=skips)
    while not subscription.is_complete(text, limit):
        if frame := subscription.next(text, limit, 0, limit and playhead, playhead):
            found.append(json.loads(frame)["trace"])
            subscription.acknowledge(len(found))
        else:
            await woken.wait()
            woken.clear()
    return found


def skipped(found):
    return sum(one.get("times", 0) for frame in found for one in frame["events"])


def screens(slug, **given):
    """Pairs what two phones show, for each count."""
    given["description"] = protocols.describe(slug)
    command = ["node", SCRIPTS / "screens.mjs"]
    shown = subprocess.run(
        command, input=json.dumps(given), capture_output=True, text=True, check=False
    )
    assert not shown.stderr
    return list(zip(*json.loads(shown.stdout), strict=True))


def compare_screens(slug, seed):
    """How many events were skipped, and how many faults took effect."""
    rng = seeded(f"{slug} {seed}")
    scenario = lecture(slug, rng)
    run = Run(scenario).finish()
    ticks = (scenario.until - back for back in (rng.randint(8, 30), 0))
    counts = [bisect_right(run.events, tick, key=lambda one: one.at) for tick in ticks]

    async def both():
        cache = RunCache()
        return [await frames(cache, scenario.text, counts[0], skips=one) for one in (True, False)]

    short, whole = lists = asyncio.run(both())
    for late, early in screens(slug, lists=lists, counts=counts):
        for part in early:
            assert late[part] == early[part], f"{part} in {scenario.text}"
    assert short[-1]["digest"] == whole[-1]["digest"]
    assert skipped(whole) == 0
    return skipped(short), sum(not one.startswith("request:") for one in run.world.effective)


@pytest.mark.soak
@pytest.mark.parametrize("name", UNLIKE)
def test_the_screen_is_that_of_a_phone_with_all_events(name):
    assert all(compare_screens(name, 1))


@pytest.mark.long_soak
@pytest.mark.parametrize("seed", [2, 3])
@pytest.mark.parametrize("name", protocols.catalogue())
def test_the_screen_is_the_same_in_every_protocol(name, seed):
    compare_screens(name, seed)


@pytest.mark.soak
@pytest.mark.parametrize("ticks_after_harm", [0, 120])
def test_a_newcomer_draws_the_same_short_version_without_the_past(ticks_after_harm):
    scenario = protocols.parse(LATE_LOSS).extended(LATE_LOSS_TICKS + ticks_after_harm)
    run = Run(scenario).finish()
    harm = short_version_at(run, len(run.events))
    tick = run.events[harm.seq].at + ticks_after_harm
    count = bisect_right(run.events, tick, key=lambda event: event.at)

    async def both():
        cache = RunCache()
        return [await frames(cache, scenario.text, count, skips=skips) for skips in (True, False)]

    lists = asyncio.run(both())
    [(late, early)] = screens("sentinel", lists=lists, counts=[count], withShortVersion=True)
    assert early["shortVersion"]
    assert late["shortVersion"] == early["shortVersion"]
    assert late == early
    assert skipped(lists[0]) > count / 5


def test_a_newcomer_gets_nothing_beyond_a_hold():
    scenario = free_play("raft").extended(500).add("crash:s5@400")
    events = Run(scenario).finish().events
    since = next(seq for seq, one in enumerate(events) if one.kind == "node-crashed")
    found = asyncio.run(frames(RunCache(), scenario.text, since, skips=True, limit=since + 1))
    entries = [one for frame in found for one in frame["events"]]
    assert skipped(found) > since / 2
    assert sum(one.get("times", 1) for one in entries) == since + 1
    assert entries[-1]["kind"] == "node-crashed"
    assert not any("situation" in one for one in entries[-1:])
    assert not any("report" in frame for frame in found)
