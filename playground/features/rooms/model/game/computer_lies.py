"""The lies of a traitor that the computer plays.

Any node may be the traitor, or a class with few players could name the traitor without playing. The
computer has a player's options, so its lies are hidden as a player's are. It lies in one move only,
because the whole scenario must fit into a change of the log.
"""

from __future__ import annotations

from contextlib import suppress
from random import Random

from playground.features.rooms.model.game.state import frontier_of
from protocols import errors
from protocols.teaching.game import playing
from protocols.teaching.game.cards import NOTHING, Turn, told
from protocols.teaching.game.playing import Game


def with_computer_lies(game: Game, luck: int) -> Game:
    """The game with the computer's lies before the next tick at which a player must act.

    That tick is left open, because a latecomer may still take the node over. `luck` chooses the
    lies.
    """
    liars = _yet_to_lie(game)
    if not liars:
        return game
    ahead = game._replace(played=game.played | liars)
    while (turns := playing.frontier(ahead).turns) and game.played.isdisjoint(turns):
        for node, turn in turns.items():
            says = _lies(turn, Random(f"{luck}:{node}"))  # noqa: S311 - `luck` is secret
            ahead = playing.settle(ahead, node, turn.at, says)
            if says:
                ahead = ahead._replace(played=ahead.played - {node})
    return game._replace(scenario=ahead.scenario)


def _yet_to_lie(game: Game) -> frozenset[str]:
    unplayed = frozenset(game.traitors) - game.played
    if not unplayed:
        return unplayed
    events = frontier_of(game).run.events
    return unplayed - {event.sender for event in events if event.honest is not None}


def _lies(turn: Turn, luck: Random) -> tuple[str, ...]:
    """The interventions by which some receivers of the turn's first message get a false value, or
    nothing if no false value can be sent. Empty if the node sends nothing.
    """
    ask, truth = turn.asks[0], turn.right[0]
    if not ask.to:
        return ()
    deceived = luck.sample(ask.to, luck.randint(1, len(ask.to)))
    values = [option.value for option in ask.options if option.value != NOTHING]

    def saying(value: str) -> tuple[str, ...]:
        pairs = zip(ask.to, truth, strict=True)
        row = tuple(value if node in deceived else honest for node, honest in pairs)
        return told(turn, (row, *turn.right[1:]))

    for value in luck.sample(values, len(values)):
        with suppress(errors.NotEnabled):  # the value needs another node's signature
            if says := saying(value):
                return says
    return saying(NOTHING)
