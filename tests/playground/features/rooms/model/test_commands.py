"""Every command by every role. The expected table is written by hand, not taken from the code."""

from typing import Any

import pytest
from msgspec.structs import replace

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.commands import CHANGING, GAME, Request, decide
from playground.features.rooms.model.frames import (
    ROOM_COMMANDS,
    PlayheadSet,
    RoomCommand,
    RoomExtend,
    RoomShow,
)
from playground.features.rooms.model.game.shapes import RoomAct, RoomCast, RoomPlay
from playground.features.rooms.model.game.state import GameState
from playground.features.rooms.model.lesson_shapes import LessonPosition, RoomDisclose
from playground.features.rooms.model.lessons import StoredLesson
from playground.features.rooms.model.permissions import ALLOWED, check_powers
from playground.features.rooms.model.poll_shapes import RoomAsk, RoomPhase
from playground.features.rooms.model.refusals import NoRoom, NotAllowed
from playground.features.rooms.model.state import Playhead, RoomChange, RoomState, Seated, fold
from protocols import errors, parse
from protocols.teaching.lessons.reader import read_lesson

STATE = RoomState("bully/?n=5&do=crash:5@3")
LIVE = "raft/?n=3&seed=1&live=1&until="
VIEWER, COHOST, HOST = (
    Seated(1, "viewer", 0),
    Seated(2, "cohost", 0),
    Seated(3, "host", 0, creator=True),
)
DEPUTY = Seated(4, "host", 0)
WHO = {
    "nobody": None,
    "viewer": VIEWER,
    "cohost": COHOST,
    "deputy": DEPUTY,
    "host": HOST,
    "screen": Seated(5, "screen", 0),
}
MAY = {
    "create": "",
    "join": "",
    "seen": "screen viewer cohost host",
    "ping": "screen viewer cohost host",
    "resend": "screen viewer cohost host",
    "explore": "viewer cohost host",
    "follow": "viewer cohost host",
    "people": "screen cohost host",
    "show": "cohost host",
    "extend": "screen cohost host",
    "add": "cohost host",
    "remove": "cohost host",
    "playhead": "cohost host",
    "mode": "cohost host",
    "gather": "cohost host",
    "lock": "cohost host",
    "lobby": "cohost host",
    "rules": "cohost host",
    "future": "cohost host",
    "map": "cohost host",
    "holds": "cohost host",
    "countdown": "cohost host",
    "lost": "viewer",
    "lesson": "cohost host",
    "step": "cohost host",
    "disclose": "cohost host",
    "own_steps": "cohost host",
    "page": "screen viewer cohost host",
    "solve": "viewer",
    "unseat": "cohost host",
    "questions": "cohost host",
    "ask": "cohost host",
    "phase": "cohost host",
    "tally": "cohost host",
    "results": "cohost host",
    "vote": "viewer",
    "ballot": "viewer",
    "handover": "host deputy",
    "takeback": "host",
    "close": "host",
    "delete": "host",
    "relink": "host",
    "revoke": "host",
    "act": "viewer cohost host",
    "play": "cohost host",
    "cast": "cohost host",
    "nudge": "cohost host",
    "offer": "cohost host",
    "accuse": "viewer cohost host",
    "suspects": "cohost host",
    "unmask": "cohost host",
    "endgame": "cohost host",
}
"""A deputy is host by a hand-over; where it does not stand, it may do what a co-host may."""
ASKED: dict[str, Any] = {
    "show": RoomShow("gossip/?n=8", PlayheadSet(count=3)),
    "extend": RoomExtend(parse(f"{LIVE}60").text, 0),
    "add": "crash:4@3",
    "remove": "crash:5@3",
    "playhead": PlayheadSet(count=7, playing=True),
    "mode": "follow",
    "gather": True,
    "lock": True,
    "lobby": True,
    "rules": True,
    "lesson": "",
    "step": 1,
    "disclose": RoomDisclose(since=0),
    "own_steps": "",
    "future": False,
    "map": True,
    "holds": False,
    "countdown": 30,
    "unseat": 9,
    "handover": 9,
    "takeback": True,
    "close": True,
    "ask": RoomAsk(STATE.scenario, 4, "Who leads?", ["1", "2"], 1, "2 leads."),
    "phase": RoomPhase(7, "done"),
    "act": RoomAct(at=6, words=[["value=attack"] * 2]),
    "play": RoomPlay(seats=[1], timeout=20, scenario="byzantine-generals/"),
    "cast": RoomCast(seat=1, node="2"),
    "nudge": "2",
    "accuse": "1",
    "suspects": True,
    "unmask": True,
    "endgame": True,
}

LESSON = StoredLesson("0" * 16, read_lesson("# L\n## S\n[Run](/bully/?#e=1)")["lesson"], [""])
HANDED = RoomChange(1, "handover", 3, 0, {"seat": 9})


def asked(seat: Seated, name: str, value: Any = None, other: Any = None) -> Request:
    command = RoomCommand(id="c", **{name: ASKED[name] if value is None else value})
    return Request(
        seat, name, command, other or Seated(9, "viewer", 0), lesson=LESSON, now_ms=60_000
    )


def may(who: str, name: str) -> bool:
    allowed = MAY.get(name, "").split()
    return who in allowed or (who == "deputy" and "cohost" in allowed)


def state_for(name: str) -> RoomState:
    """The role can be taken back while somebody else is host."""
    if name == "extend":
        return RoomState(parse(f"{LIVE}40").text, playhead=Playhead(playing=True))
    if name in ("step", "disclose"):
        return RoomState(STATE.scenario, lesson=LessonPosition(LESSON.key, 1, since=0, step=1))
    return fold(STATE, HANDED) if name == "takeback" else STATE


def play_of(name: str, seat: Seated) -> GameState | None:
    """The game that the command needs: this seat plays node 2, which is asked or has finished."""
    if name in ("accuse", "suspects"):
        return GameState(
            1, "byzantine-generals/", 0, False, {"2": [seat.number]}, 0, None, {}, 0, False
        )
    wanted = name in GAME and name != "play"
    text = "byzantine-generals/"
    return (
        GameState(1, text, 0, False, {"2": [seat.number]}, 0, 6, {}, 0, False) if wanted else None
    )


def test_every_command_and_every_role_stands_in_the_table():
    assert set(ROOM_COMMANDS) == set(MAY)
    assert set(ALLOWED) <= set(MAY)
    assert set(ASKED) == CHANGING


@pytest.mark.parametrize("who", WHO)
@pytest.mark.parametrize("name", [*MAY, "of a later version"])
def test_who_may_do_what(who: str, name: str):
    seat = WHO[who]
    powers = STATE.powers_of(seat) if seat else frozenset()
    if may(who, name):
        check_powers(powers, name)
    else:
        with pytest.raises(NotAllowed):
            check_powers(powers, name)


@pytest.mark.parametrize("who", ["screen", "viewer", "cohost", "deputy", "host"])
@pytest.mark.parametrize("name", sorted(CHANGING))
def test_it_is_judged_again_where_it_is_decided(who: str, name: str):
    seat = WHO[who]
    assert seat
    state = state_for(name)
    after = state.revision + 1
    if may(who, name):
        kind, body = decide(state, asked(seat, name), play_of(name, seat))
        assert fold(state, RoomChange(after, kind, seat.number, 0, body)).revision == after
    else:
        with pytest.raises(NotAllowed):
            decide(state, asked(seat, name), play_of(name, seat))


@pytest.mark.parametrize("name", sorted(CHANGING))
def test_who_was_removed_may_nothing_and_a_closed_room_takes_nothing(name: str):
    removed = RoomState(STATE.scenario, removed=[HOST.number])
    with pytest.raises(NotAllowed, match="removed"):
        decide(removed, asked(HOST, name))
    with pytest.raises(NoRoom):
        decide(RoomState(STATE.scenario, closed=True), asked(HOST, name))


@pytest.mark.parametrize("name", sorted(CHANGING - {"takeback"}))
def test_a_full_log_takes_nothing(name: str):
    full = RoomState(STATE.scenario, revision=room_limits.changes_max)
    with pytest.raises(errors.LimitReached):
        decide(full, asked(HOST, name))
    nearly = replace(state_for(name), revision=room_limits.changes_max - 1)
    decide(nearly, asked(HOST, name), play_of(name, HOST))


def test_the_log_holds_what_became_of_it():
    assert decide(STATE, asked(HOST, "add")).body == {
        "scenario": "bully/?n=5&t_ok=3&t_coord=6&tell_all=0&seed=1&do=crash:4@3&do=crash:5@3"
    }
    assert "crash" not in decide(STATE, asked(HOST, "remove")).body["scenario"]
    with pytest.raises(errors.Refused):
        decide(STATE, asked(HOST, "add", "crash:77@3"))


def test_a_scenario_that_is_too_long_for_a_change_is_refused():
    delays = (f"do=delay:{n}~1.Election.{k}:{k}" for n in range(2, 6) for k in range(100, 150))
    many = "&".join(list(delays)[:180])
    with pytest.raises(errors.LimitReached, match="too long"):
        decide(STATE, asked(HOST, "show", RoomShow(f"bully/?n=5&{many}")))


@pytest.mark.parametrize("name", ["unseat", "handover"])
def test_seats_that_are_not_there_or_are_ones_own(name: str):
    for other in (Seated(3, "host", 0), None):
        with pytest.raises(errors.NotEnabled):
            decide(STATE, Request(HOST, name, RoomCommand(id="c", **{name: 3}), other))
    with pytest.raises(NotAllowed, match="teacher"):
        decide(STATE, asked(COHOST, "unseat", 3, HOST))


def test_nobody_can_remove_the_person_who_created_the_room():
    handed = fold(STATE, HANDED)
    assert handed.kind_of(HOST) == "cohost"
    for seat in (DEPUTY, COHOST, Seated(9, "viewer", 0)):
        with pytest.raises(NotAllowed):
            decide(handed, asked(seat, "unseat", 3, HOST))


def test_the_role_can_be_taken_back_when_the_log_is_full():
    """Else whoever was made the host by mistake could fill it, and stay."""
    full = RoomState(
        STATE.scenario, revision=room_limits.changes_max, handed=7, kinds={"9": "host"}
    )
    assert decide(full, asked(HOST, "takeback")).body == {"seat": 3, "hosts": [3]}


def test_taking_back_makes_everybody_what_they_began_as():
    state, tablet = fold(STATE, HANDED), Seated(5, "host", 0, creator=True)
    command = RoomCommand(id="c", takeback=True)
    kind, body = decide(state, Request(HOST, "takeback", command, creators=(3, 5)))
    state = fold(state, RoomChange(2, kind, 3, 0, body))
    heir = Seated(9, "viewer", 0)
    kinds = [state.kind_of(one) for one in (HOST, tablet, heir, COHOST, DEPUTY)]
    assert kinds == ["host", "host", "viewer", "cohost", "cohost"]
    with pytest.raises(errors.NotEnabled, match="already"):
        decide(state, asked(HOST, "takeback"))


def test_a_live_run_that_grows_does_not_undo_the_change_or_pause_of_another_host():
    run = "raft/?n=3&seed=1&live=1&until="
    longer = parse(f"{run}60").text
    command = RoomCommand("c", show=RoomShow(longer, PlayheadSet(9, playing=True), longer=True))

    def after(text: str, *, playing: bool) -> tuple[str, int]:
        state = RoomState(parse(text).text, playhead=Playhead(5, playing))
        kind, body = decide(state, Request(COHOST, "show", command))
        state = fold(state, RoomChange(1, kind, COHOST.number, 0, body))
        return state.scenario, state.playhead.count

    assert after(f"{run}40", playing=True) == (longer, 9)
    assert after(f"{run}40", playing=False) == (longer, 5)
    for kept in (f"{run}80", f"{run}40&do=crash:s1@9"):
        assert after(kept, playing=True) == (parse(kept).text, 5)


def test_the_room_keeps_whether_the_host_shows_the_whole_run_until_the_playhead_is_set_again():
    def after(state: RoomState, playhead: PlayheadSet) -> RoomState:
        command = RoomCommand("c", playhead=playhead)
        kind, body = decide(state, Request(COHOST, "playhead", command))
        return fold(state, RoomChange(state.revision + 1, kind, COHOST.number, 0, body))

    stepped = after(STATE, PlayheadSet(9, whole=True))
    assert stepped.playhead == Playhead(9, whole=True)
    assert after(stepped, PlayheadSet(9)).playhead == Playhead(9)
    question = {"count": 9, "text": "What now?", "options": ["this", "that"], "made": "hand"}
    asking = RoomChange(stepped.revision + 1, "ask", COHOST.number, 0, question)
    assert fold(stepped, asking).playhead == Playhead(9)
