"""The change that each command of a game writes into the log."""

from __future__ import annotations

from typing import Any

from playground.rooms.model import (
    game_moves,
    game_node_assignment,
    game_start_and_end,
    game_traitor_vote,
)
from playground.rooms.model.game_state import GameState
from playground.rooms.model.state import RoomState


def decide(
    state: RoomState, play: GameState | None, seat: int, name: str, wanted: Any, chance: int
) -> tuple[str, dict[str, Any]]:
    """The kind and body of the change for the command `name` with the argument `wanted`.

    `chance`: random bits. Raises errors.Refused.
    """
    match name:
        case "play":
            return "play", game_start_and_end.begin_game(state, play, wanted, chance)
        case "act":
            return "act", game_moves.act(play, seat, wanted)
        case "cast":
            return "cast", game_node_assignment.assign_node(play, wanted)
        case "nudge":
            return "late", game_moves.act_by_rule_now(play, wanted)
        case "accuse":
            return "accuse", game_traitor_vote.accuse(play, seat, wanted)
        case "suspects":
            return "ask", game_traitor_vote.open_vote(state, play)
        case "unmask":
            return "unmask", game_start_and_end.reveal_game(state, play)
        case _:
            return "endgame", game_start_and_end.end_game(state, play)
