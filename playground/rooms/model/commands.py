"""Who may give which command, and the change that it writes into the log.

Deciding has no side effects: the same state, seat and command give the same change or refusal in
any process. It is repeated when another process was first to write.
"""

from __future__ import annotations

from collections.abc import Callable
from collections.abc import Set as AbstractSet
from typing import Any, Final, NamedTuple

import msgspec
from msgspec import UNSET

from playground.rooms.model import game_moves, polls, room_limits
from playground.rooms.model.frames import PlayheadSet, RoomCommand
from playground.rooms.model.game_moves import GameState
from playground.rooms.model.refusals import REMOVED, NotAllowed, no_room
from playground.rooms.model.state import Power, RoomState, Seated
from protocols import errors, parse

ALL: Final[frozenset[Power]] = frozenset({"host", "cohost", "viewer"})
HOSTS: Final[frozenset[Power]] = frozenset({"host", "cohost"})
HOST: Final[frozenset[Power]] = frozenset({"host"})
VIEWER: Final[frozenset[Power]] = frozenset({"viewer"})
CREATOR: Final[frozenset[Power]] = frozenset({"creator"})
"""Whoever created the room, also while somebody else is host: what ends the room, what makes or
voids its secret links, and taking the role back."""

ALLOWED: Final[dict[str, frozenset[Power]]] = {
    "seen": ALL,
    "ping": ALL,
    "explore": ALL,
    "follow": ALL,
    "people": HOSTS,
    "show": HOSTS,
    "add": HOSTS,
    "remove": HOSTS,
    "playhead": HOSTS,
    "mode": HOSTS,
    "gather": HOSTS,
    "lock": HOSTS,
    "unseat": HOSTS,
    "questions": HOSTS,
    "ask": HOSTS,
    "phase": HOSTS,
    "tally": HOSTS,
    "results": HOSTS,
    "vote": VIEWER,
    "ballot": VIEWER,
    "handover": HOST,
    "takeback": CREATOR,
    "relink": CREATOR,
    "close": CREATOR,
    "delete": CREATOR,
    "act": ALL,
    "play": HOSTS,
    "cast": HOSTS,
    "nudge": HOSTS,
    "unmask": HOSTS,
    "endgame": HOSTS,
}
"""`join` and `create` are not here: who asks for them has no role yet."""


HOST_MAY: Final = "Only the host of the room can do this."


class Decision(NamedTuple):
    """What is written into the log."""

    kind: str
    body: dict[str, Any]


class Request(NamedTuple):
    """A command from a seat; `other` is the seat that it names, if there is one. `chance`: random
    bits for commands that need them. `creators`: the seats of the person who created the room, for
    commands that need them.
    """

    seat: Seated
    name: str
    command: RoomCommand
    other: Seated | None = None
    chance: int = 0
    creators: tuple[int, ...] = ()

    @property
    def wanted(self) -> Any:
        """The command's argument."""
        return getattr(self.command, self.name)


def check_powers(powers: AbstractSet[Power], name: str) -> None:
    """Raises NotAllowed unless ALLOWED lists the command for one of these powers."""
    allowed = ALLOWED.get(name, frozenset())
    if allowed.isdisjoint(powers):
        who = f"A {min(powers - CREATOR)}" if powers else "Somebody who has not joined"
        may = (
            "Only the person who created the room can do this." if allowed == CREATOR else HOST_MAY
        )
        raise NotAllowed(f"{who} may not do this: {name}.", may)


def decide(state: RoomState, asked: Request, play: GameState | None = None) -> Decision:
    """The change that the command makes in this state and game. Raises errors.Refused."""
    check_powers(state.powers_of(asked.seat), asked.name)
    if asked.seat.number in state.removed:
        raise REMOVED
    if state.closed:
        raise no_room()
    if state.revision >= room_limits.changes_max and asked.name != "takeback":
        most = f"A room holds {room_limits.changes_max} changes."
        raise errors.LimitReached(most, "Open another room.")
    game_moves.forbid_leaving(play, asked.name)
    played = asked.name in GAME
    decided = _of_game(state, asked, play) if played else _deciders[asked.name](state, asked)
    polls.forbid_leaving(state, *decided)
    if len(msgspec.json.encode(decided.body)) > room_limits.body_max_bytes:
        most = f"At most {room_limits.body_max_bytes} bytes."
        raise errors.LimitReached("This is too long for a room.", most)
    return decided


def _plain(playhead: PlayheadSet) -> dict[str, Any]:
    return {"count": playhead.count, "playing": playhead.playing, "speed": playhead.speed}


def _show(state: RoomState, asked: Request) -> Decision:
    body: dict[str, Any] = {"scenario": parse(asked.wanted.scenario).text}
    if asked.wanted.playhead is not UNSET:
        body["playhead"] = _plain(asked.wanted.playhead)
    return Decision("show", body)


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


def _lock(state: RoomState, asked: Request) -> Decision:
    return Decision("lock", {"locked": asked.wanted})


def _unseat(state: RoomState, asked: Request) -> Decision:
    other = _somebody_else(state, asked)
    if state.kind_of(other) == "host":
        raise NotAllowed("A host cannot be removed.", "Make somebody else the host first.")
    if other.creator and not asked.seat.creator:
        raise NotAllowed("The person who created the room cannot be removed.")
    return Decision("unseat", {"seat": other.number})


def _handover(state: RoomState, asked: Request) -> Decision:
    return Decision("handover", {"seat": _somebody_else(state, asked).number})


def _takeback(state: RoomState, asked: Request) -> Decision:
    """Written as a hand-over, which workers of an earlier version understand."""
    if state.kind_of(asked.seat) == "host":
        raise errors.NotEnabled("You are the host already.")
    number = asked.seat.number
    return Decision("handover", {"seat": number, "hosts": sorted({number, *asked.creators})})


def _close(state: RoomState, asked: Request) -> Decision:
    return Decision("close", {})


def _ask(state: RoomState, asked: Request) -> Decision:
    return Decision("ask", polls.ask(state, asked.wanted))


def _phase(state: RoomState, asked: Request) -> Decision:
    return Decision(*polls.change_phase(state, asked.wanted))


def _of_game(state: RoomState, asked: Request, play: GameState | None) -> Decision:
    match asked.name:
        case "play":
            return Decision("play", game_moves.begin_game(state, play, asked.wanted, asked.chance))
        case "act":
            return Decision("act", game_moves.act(play, asked.seat.number, asked.wanted))
        case "cast":
            return Decision("cast", game_moves.assign_node(play, asked.wanted))
        case "nudge":
            return Decision("late", game_moves.act_by_rule_now(play, asked.wanted))
        case "unmask":
            return Decision("unmask", game_moves.reveal_game(play))
        case _:
            return Decision("endgame", game_moves.end_game(play))


def _somebody_else(state: RoomState, asked: Request) -> Seated:
    other = asked.other
    if other is None or other.number in state.removed:
        raise errors.NotEnabled(f"Nobody is in seat {asked.wanted}.", "Name another seat.")
    if other.number == asked.seat.number:
        raise errors.NotEnabled("That seat is your own.", "Name another seat.")
    return other


_deciders: Final[dict[str, Callable[[RoomState, Request], Decision]]] = {
    "show": _show,
    "add": _add,
    "remove": _remove,
    "playhead": _playhead,
    "mode": _mode,
    "gather": _gather,
    "lock": _lock,
    "unseat": _unseat,
    "handover": _handover,
    "takeback": _takeback,
    "close": _close,
    "ask": _ask,
    "phase": _phase,
}
GAME: Final = frozenset({"play", "act", "cast", "nudge", "unmask", "endgame"})
CHANGING: Final = frozenset(_deciders) | GAME
"""Commands that are written into the log."""
ABOUT_A_SEAT: Final = frozenset({"unseat", "handover"})
