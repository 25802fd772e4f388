"""Whether a class can play a run in ten minutes, and if not, why."""

from __future__ import annotations

from collections import Counter
from typing import Final

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.game.shapes import RoomOffer, RoomOption
from protocols import Fault, Scenario, errors
from protocols.teaching.game import playing
from protocols.teaching.game.playing import MOVES_MAX, Game

QUESTIONS_MAX: Final = 12
"""questions to one player if nobody lies; a move has one for each message that it sends"""
SMALLER: Final = "Choose a run with fewer nodes, rounds or faults."


def offer_of(scenario: Scenario, command_id: str = "") -> RoomOffer:
    """What the host is told about playing this run."""
    game = playing.begin(scenario.with_ending(), (), ())
    try:
        moves = _most_moves(game)
    except errors.Refused as refusal:
        reason = f"{refusal.sentence} {refusal.hint}".strip()
        return RoomOffer(command_id, reason, too_long=isinstance(refusal, errors.LimitReached))
    nodes = [RoomOption(*one) for one in game.playable.items()]
    clients = [title for node, title in game.titles.items() if node not in game.playable]
    return RoomOffer(command_id, "", nodes, clients, moves, MOVES_MAX)


def check_playable(scenario: Scenario) -> None:
    """Raises errors.Refused with the reason of `offer_of`."""
    _most_moves(playing.begin(scenario, (), ()))


def _most_moves(game: Game) -> int:
    """The moves of the busiest player if nobody lies. Raises errors.Refused."""
    _check_rules(game)
    moves, questions, ticks = Counter[str](), Counter[str](), 0
    for front in playing.ticks(game, MOVES_MAX + 1):
        if len(front.run.events) > room_limits.game_events_max:
            raise _too_long(f"it has more than {room_limits.game_events_max} events")
        ticks += bool(front.turns)
        moves.update(front.turns.keys())
        questions.update({node: len(turn.asks) for node, turn in front.turns.items()})
    if not ticks:
        raise errors.NotEnabled("In this run, no player has a move.", "Remove some of its faults.")
    if ticks > MOVES_MAX:
        raise _too_long(f"it takes more than {MOVES_MAX} moves")
    if max(questions.values()) > QUESTIONS_MAX:
        raise _too_long(f"a player would get more than {QUESTIONS_MAX} questions")
    return max(moves.values())


def _check_rules(game: Game) -> None:
    protocol = game.scenario.protocol
    if Fault.TRAITOR not in protocol.faults:
        reason = f"In “{protocol.title}”, a player cannot choose what a traitor sends."
        raise errors.NotEnabled(reason)
    if not all(protocol.places[node].seat.role.player_rule for node in game.playable):
        raise errors.NotEnabled(f"“{protocol.title}” has no rule that tells a player how to act.")


def _too_long(why: str) -> errors.LimitReached:
    return errors.LimitReached(f"This run is too long to be played: {why}.", SMALLER)
