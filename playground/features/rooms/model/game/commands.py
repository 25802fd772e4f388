"""The change that each command of a game writes into the log."""

from __future__ import annotations

from typing import Any

from playground.features.rooms.model.game import moves as game_moves
from playground.features.rooms.model.game import node_assignment, start_and_end, traitor_vote
from playground.features.rooms.model.game.state import GameState
from playground.features.rooms.model.state import RoomState


def decide(
    state: RoomState, play: GameState | None, seat: int, name: str, wanted: Any, chance: int
) -> tuple[str, dict[str, Any]]:
    """The kind and body of the change for the command `name` with the argument `wanted`.

    `chance`: random bits. Raises errors.Refused.
    """
    match name:
        case "play":
            return "play", start_and_end.begin_game(state, play, wanted, chance)
        case "act":
            return "act", game_moves.act(play, seat, wanted)
        case "cast":
            return node_assignment.assign_node(play, wanted)
        case "nudge":
            return "late", game_moves.act_by_rule_now(play, wanted)
        case "accuse":
            return "accuse", traitor_vote.accuse(play, seat, wanted)
        case "suspects":
            return "ask", traitor_vote.open_vote(state, play)
        case "unmask":
            return "unmask", start_and_end.reveal_game(state, play)
        case _:
            return "endgame", start_and_end.end_game(state, play)
