"""After the last move of a game: the players accuse each other, and the class votes on the traitor.

The vote is an ordinary question of the room, so `storage/votes.py` stores and counts it. Its
options are the playable nodes, in the protocol's order, and then NOBODY. It is stored without an
answer, because hosts can read stored answers, and a host may play without knowing the traitors.
"""

from __future__ import annotations

from typing import Any, Final

from playground.features.rooms.model.game.state import NO_GAME, GameState
from playground.features.rooms.model.state import RoomState
from protocols import errors

QUESTION: Final = "Who is the traitor?"
NOBODY: Final = "Nobody"


def accuse(play: GameState | None, seat: int, accused: str) -> dict[str, Any]:
    """The change by which this seat's node accuses another node. Raises errors.Refused.

    Of the seats that share a node the first decides, so that nobody waits for an absent player.
    """
    play = _before_the_vote(play)
    node = play.node_of(seat)
    if node is None:
        raise errors.NotEnabled("Only players can accuse.", "You can vote after the accusations.")
    titles = play.game.playable
    if node in play.accusations:
        done = f"{titles[node]} has already accused {titles[play.accusations[node]]}."
        raise errors.NotEnabled(done, "You can choose somebody else in the vote.")
    others = [other for other in titles if other != node]
    if accused not in others:
        allowed = f"Choose one of the other nodes: {', '.join(others)}."
        raise errors.Malformed(f"{titles[node]} cannot accuse “{accused}”.", allowed)
    return {"node": node, "accused": accused}


def open_vote(state: RoomState, play: GameState | None) -> dict[str, Any]:
    """The change that shows the accusations and asks the class. Raises NotEnabled."""
    options = [*_before_the_vote(play).game.playable.values(), NOBODY]
    question = {"count": state.playhead.count, "text": QUESTION, "options": options, "made": "run"}
    return {**question, "answer": None, "because": ""}


def close_vote(state: RoomState, play: GameState) -> dict[str, Any]:
    """The fields of a change that make the storage close and count the vote, if it is open."""
    is_open = play.question and not play.unmasked
    return {"question": play.question, "removed": state.removed} if is_open else {}


def right_answer(play: GameState) -> dict[str, Any]:
    """The fields `answer` and `because` of the vote. Several traitors have no single option."""
    titles, traitors = play.game.playable, play.game.traitors
    if len(traitors) > 1:
        names = ", ".join(titles[node] for node in traitors)
        return {"answer": None, "because": f"The traitors were {names}."}
    return {"answer": list(titles).index(traitors[0]) if traitors else len(titles), "because": ""}


def _before_the_vote(play: GameState | None) -> GameState:
    """The game, if it is between its last move and the vote. Raises NotEnabled otherwise."""
    if play is None or play.unmasked:
        raise NO_GAME
    if play.at is not None:
        raise errors.NotEnabled("The players have not finished.", "Wait for the last move.")
    if play.question:
        raise errors.NotEnabled("The vote on the traitor has already begun.")
    return play
