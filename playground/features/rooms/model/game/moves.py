"""The moves of a game: a player answers, or the protocol's rule acts for a player."""

from __future__ import annotations

from typing import Any, Final

from playground.features.rooms.model.game.computer_lies import with_computer_lies
from playground.features.rooms.model.game.shapes import RoomAct
from playground.features.rooms.model.game.state import (
    NO_GAME,
    GameState,
    frontier_of,
    progress_of,
)
from protocols import errors
from protocols.teaching.game import playing
from protocols.teaching.game.cards import Words
from protocols.teaching.game.playing import Game

TRIES: Final = 2
"""wrong answers after which the rule acts"""


def act(play: GameState | None, seat: int, wanted: RoomAct) -> dict[str, Any]:
    """The change for a player's answer. Raises errors.Refused."""
    node = play.node_of(seat) if play else None
    if play is None or play.unmasked or node is None:
        raise NO_GAME
    turn = frontier_of(play.game).turns.get(node)
    if turn is None or turn.at != wanted.at:
        raise errors.NotEnabled("That is over already.", "Look what is asked now.")
    if play.turn_of(node) != seat:
        raise errors.NotEnabled("It is not your turn.", "Somebody who plays it with you is asked.")
    words: Words = tuple(map(tuple, wanted.words))
    found = playing.act(play.game, turn, words)
    about: dict[str, Any] = {"node": node, "slip": not found.right, "settled": [], "told": {}}
    if found.right:
        return {**about, "settled": [(node, turn.at)], **_progress(play, found.game)}
    about["told"] = {node: list(turn.why)}
    if play.missed.get(node, 0) + 1 < TRIES:
        return {**about, **progress_of(found.game)}
    settled = playing.settle(play.game, node, turn.at)
    return {**about, "settled": [(node, turn.at)], **_progress(play, settled)}


def act_by_rule(play: GameState | None, at: int, only: str = "") -> dict[str, Any] | None:
    """The change by which the protocol's rule acts for those who have not acted at this tick, or
    for one node. None if there is nobody.
    """
    if play is None or play.at != at or play.unmasked:
        return None
    game = play.game
    turns = {node: turn for node, turn in frontier_of(game).turns.items() if only in ("", node)}
    if not turns:
        return None
    for node in turns:
        game = playing.settle(game, node, at)
    told = {node: list(turn.why) for node, turn in turns.items()}
    settled = [(node, at) for node in turns]
    return {"slip": False, "told": told, "settled": settled, **_progress(play, game)}


def act_by_rule_now(play: GameState | None, node: str) -> dict[str, Any]:
    """As `act_by_rule`, when the host asks for it. Raises NotEnabled."""
    at = play.at if play else None
    found = act_by_rule(play, at, node) if at is not None else None
    if found is None:
        raise errors.NotEnabled("Nobody has to act there now.", "It went on already.")
    return found


def _progress(play: GameState, game: Game) -> dict[str, Any]:
    return progress_of(with_computer_lies(game, play.luck))
