"""The change that each command writes into the log.

Deciding has no side effects: the same state, seat and command give the same change or refusal in
any process. It is repeated when another process was first to write.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, NamedTuple

import msgspec
from msgspec import UNSET

from playground.features.rooms.model import extensions, lessons, own_steps, polls, room_limits
from playground.features.rooms.model.frames import PlayheadSet, RoomCommand
from playground.features.rooms.model.game import commands as game_commands
from playground.features.rooms.model.game import start_and_end
from playground.features.rooms.model.game.state import GameState
from playground.features.rooms.model.live_text import continues
from playground.features.rooms.model.permissions import (
    check_powers,
)
from playground.features.rooms.model.refusals import REMOVED, NotAllowed, no_room
from playground.features.rooms.model.state import SWITCHES, RoomHold, RoomState, Seated
from protocols import errors, parse


class Decision(NamedTuple):
    """What is written into the log."""

    kind: str
    body: dict[str, Any]


UNCHANGED: Final = Decision("", {})
"""The command is acknowledged, and nothing is written."""


class Request(NamedTuple):
    """A command from a seat; `other` is the seat that it names, if there is one. `chance`: random
    bits for commands that need them. `creators`: the seats of the person who created the room, for
    commands that need them. `lesson`: the one that the command opens, else the open one.
    `now_ms`: the server's clock. `events_sent`: how many events the socket has been sent.
    `steps`: the teacher's own that the command shows.
    """

    seat: Seated
    name: str
    command: RoomCommand
    other: Seated | None = None
    chance: int = 0
    creators: tuple[int, ...] = ()
    lesson: lessons.StoredLesson | None = None
    now_ms: int = 0
    events_sent: int = 0
    steps: own_steps.OwnSteps | None = None

    @property
    def wanted(self) -> Any:
        """The command's argument."""
        return getattr(self.command, self.name)


def decide(state: RoomState, asked: Request, play: GameState | None = None) -> Decision:
    """The change that the command makes in this state and game. Raises errors.Refused."""
    check_powers(state.powers_of(asked.seat), asked.name)
    if asked.seat.number in state.removed:
        raise REMOVED
    if state.closed:
        raise no_room()
    if state.revision >= room_limits.changes_max and asked.name != "takeback":
        most = f"A class holds {room_limits.changes_max} changes."
        raise errors.LimitReached(most, "Open another class.")
    start_and_end.forbid_leaving(play, asked.name)
    played = asked.name in GAME
    decided = _of_game(state, asked, play) if played else _deciders[asked.name](state, asked)
    polls.forbid_leaving(state, *decided)
    added = lessons.additions(state, asked.lesson, *decided)
    decided = Decision(decided.kind, decided.body | added)
    if len(msgspec.json.encode(decided.body)) > room_limits.body_max_bytes:
        most = f"At most {room_limits.body_max_bytes} bytes. Undo a change, or clear the faults."
        raise errors.LimitReached("This is too long for a class.", most)
    return decided


def _plain(playhead: PlayheadSet) -> dict[str, Any]:
    body = {"count": playhead.count, "playing": playhead.playing, "speed": playhead.speed}
    optional = {"fraction": playhead.fraction, "whole": playhead.whole, "caption": playhead.caption}
    return body | {key: value for key, value in optional.items() if value}


def _show(state: RoomState, asked: Request) -> Decision:
    body: dict[str, Any] = {"scenario": parse(asked.wanted.scenario).text}
    if asked.wanted.playhead is not UNSET:
        body["playhead"] = _plain(asked.wanted.playhead)
    if asked.wanted.found:
        body["found"] = True
    if asked.wanted.longer:
        return _longer(state, body)
    return Decision("show", body | _hold(state, asked.wanted.held))


def _hold(state: RoomState, held: RoomHold | None) -> dict[str, Any]:
    """What begins, moves or ends a hold. An open question and a lesson keep their own curtain."""
    if polls.is_open(state) or state.lesson:
        return {}
    if held is None:
        return {"visible": None} if state.held else {}
    if held.since > held.count:
        raise errors.Malformed(
            f"This hold begins at event {held.since}.", f"At most its count, {held.count}."
        )
    return {"visible": held.count, "held": msgspec.to_builtins(held)}


def _longer(state: RoomState, body: dict[str, Any]) -> Decision:
    """The page of each host sends this by itself, so it must not undo another's change or pause."""
    if not continues(body["scenario"], state.scenario):
        return UNCHANGED
    if not (state.playhead.playing and body.get("playhead", {}).get("playing")):
        body = {"scenario": body["scenario"]}
    return Decision("show", body | {"longer": True})


def _extend(state: RoomState, asked: Request) -> Decision:
    return Decision("show", extensions.extend(state, asked.wanted, asked.now_ms, asked.events_sent))


def _add(state: RoomState, asked: Request) -> Decision:
    return Decision("show", {"scenario": parse(state.scenario).add(asked.wanted).text})


def _remove(state: RoomState, asked: Request) -> Decision:
    return Decision("show", {"scenario": parse(state.scenario).remove(asked.wanted).text})


def _playhead(state: RoomState, asked: Request) -> Decision:
    return Decision("playhead", _plain(asked.wanted))


def _mode(state: RoomState, asked: Request) -> Decision:
    return Decision("mode", {"mode": asked.wanted})


def _gather(state: RoomState, asked: Request) -> Decision:
    return Decision("gather", {})


def _switch(state: RoomState, asked: Request) -> Decision:
    key, _ = SWITCHES[asked.name]
    return Decision(asked.name, {key: asked.wanted})


def _countdown(state: RoomState, asked: Request) -> Decision:
    return Decision("countdown", {"seconds": asked.wanted})


def _unseat(state: RoomState, asked: Request) -> Decision:
    other = _somebody_else(state, asked)
    if state.kind_of(other) == "host":
        raise NotAllowed("A teacher cannot be removed.", "Make somebody else the teacher first.")
    if other.creator and not asked.seat.creator:
        raise NotAllowed("The person who created the class cannot be removed.")
    return Decision("unseat", {"seat": other.number})


def _handover(state: RoomState, asked: Request) -> Decision:
    other = _somebody_else(state, asked)
    if other.kind == "screen":
        raise NotAllowed("A projector cannot become the teacher.", "Name another seat.")
    return Decision("handover", {"seat": other.number})


def _takeback(state: RoomState, asked: Request) -> Decision:
    """A hand-over to all seats of the person who created the room."""
    if state.kind_of(asked.seat) == "host":
        raise errors.NotEnabled("You are the teacher already.")
    number = asked.seat.number
    return Decision("handover", {"seat": number, "hosts": sorted({number, *asked.creators})})


def _close(state: RoomState, asked: Request) -> Decision:
    return Decision("close", {})


def _ask(state: RoomState, asked: Request) -> Decision:
    return Decision("ask", polls.ask(state, asked.wanted))


def _phase(state: RoomState, asked: Request) -> Decision:
    return Decision(*polls.change_phase(state, asked.wanted))


def _of_game(state: RoomState, asked: Request, play: GameState | None) -> Decision:
    command = (asked.seat.number, asked.name, asked.wanted, asked.chance)
    return Decision(*game_commands.decide(state, play, *command))


def _lesson(state: RoomState, asked: Request) -> Decision:
    return Decision("step", lessons.open_lesson(state, asked.lesson, asked.wanted))


def _step(state: RoomState, asked: Request) -> Decision:
    return Decision("step", lessons.go_to_step(state, asked.lesson, asked.wanted))


def _disclose(state: RoomState, asked: Request) -> Decision:
    return Decision("disclose", lessons.disclose(state, asked.lesson, asked.wanted))


def _own_steps(state: RoomState, asked: Request) -> Decision:
    return Decision("own_steps", own_steps.showing(state, asked.wanted, asked.steps))


def _somebody_else(state: RoomState, asked: Request) -> Seated:
    other = asked.other
    if other is None or other.number in state.removed:
        raise errors.NotEnabled(f"Nobody is in seat {asked.wanted}.", "Name another seat.")
    if other.number == asked.seat.number:
        raise errors.NotEnabled("That seat is your own.", "Name another seat.")
    return other


_deciders: Final[dict[str, Callable[[RoomState, Request], Decision]]] = {
    "show": _show,
    "extend": _extend,
    "add": _add,
    "remove": _remove,
    "playhead": _playhead,
    "mode": _mode,
    "gather": _gather,
    **dict.fromkeys(SWITCHES, _switch),
    "countdown": _countdown,
    "unseat": _unseat,
    "handover": _handover,
    "takeback": _takeback,
    "close": _close,
    "ask": _ask,
    "phase": _phase,
    "lesson": _lesson,
    "step": _step,
    "disclose": _disclose,
    "own_steps": _own_steps,
}
GAME: Final = frozenset({"play", "act", "cast", "nudge", "accuse", "suspects", "unmask", "endgame"})
CHANGING: Final = frozenset(_deciders) | GAME
"""Commands that are written into the log."""
ABOUT_A_SEAT: Final = frozenset({"unseat", "handover"})
