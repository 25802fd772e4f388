"""A projector can keep a playing live run going, and nothing else."""

from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.commands import Request, decide
from playground.features.rooms.model.frames import RoomCommand, RoomExtend
from playground.features.rooms.model.live_text import live_until
from playground.features.rooms.model.state import Playhead, RoomChange, RoomState, Seated, fold
from protocols import errors, limits, parse
from protocols.frontends.stage import LIVE_EVENTS_MAX

SCREEN = Seated(5, "screen", 0)
LATER_MS = room_limits.extension_interval_ms
EVENTS_SENT = 100


def raft(until: int, rest: str = "") -> str:
    return parse(f"raft/?n=3&seed=1&live=1&until={until}{rest}").text


PLAYING = RoomState(raft(40), playhead=Playhead(50, playing=True))


def extended(state: RoomState, text: str, count: int = 80, now_ms: int = LATER_MS) -> RoomState:
    command = RoomCommand("c", extend=RoomExtend(text, count))
    asked = Request(SCREEN, "extend", command, now_ms=now_ms, events_sent=EVENTS_SENT)
    kind, body = decide(state, asked)
    assert (kind, body["longer"]) == ("show", True)
    return fold(state, RoomChange(state.revision + 1, kind, SCREEN.number, now_ms, body))


def test_only_the_length_and_the_playhead_change():
    playhead = Playhead(80, playing=True, at=LATER_MS, fraction=0.0)
    expected = replace(PLAYING, scenario=raft(60), playhead=playhead, revision=1)
    assert extended(PLAYING, raft(60)) == expected


@pytest.mark.parametrize("change", [{"playhead": Playhead(50)}, {"curtain": 50}])
def test_a_paused_run_or_one_with_a_hidden_future_is_not_extended(change: dict[str, Any]):
    with pytest.raises(errors.NotEnabled, match="playing"):
        extended(replace(PLAYING, **change), raft(60))


@pytest.mark.parametrize(
    "text",
    [
        raft(40),
        raft(20),
        raft(60, "&do=crash:s1@45"),
        raft(60).replace("seed=1", "seed=2"),
        raft(60).replace("&live=1", ""),
        "bully/?n=5&seed=1&live=1&until=60",
        "",
    ],
)
def test_no_other_run_is_shown(text: str):
    with pytest.raises(errors.NotEnabled, match="not the live run of the class"):
        extended(PLAYING, text)


@pytest.mark.parametrize("speed", [0.25, 1, 8])
def test_the_run_cannot_be_moved_far_ahead(speed: float):
    state = replace(PLAYING, playhead=Playhead(50, playing=True, speed=speed))
    state = extended(state, raft(limits.ticks_max), count=limits.events_max)
    assert live_until(state.scenario) == 40 + room_limits.extension_ticks_max * max(speed, 1)
    assert (state.playhead.count, state.playhead.speed) == (EVENTS_SENT, speed)
    with pytest.raises(errors.NotEnabled, match="a moment ago"):
        extended(state, raft(limits.ticks_max), now_ms=2 * LATER_MS - 1)


def test_the_playhead_cannot_be_moved_back():
    assert extended(PLAYING, raft(60), count=0).playhead.count == 50


def test_the_playhead_may_stand_at_the_end_of_the_longest_live_run():
    wanted = {"scenario": raft(14_400), "count": LIVE_EVENTS_MAX + 10}
    assert msgspec.convert(wanted, RoomExtend).count == LIVE_EVENTS_MAX + 10
