"""The run of a game as viewers may see it, without the secrets.

The cache of runs finds a run by its scenario's text. A game's run has a name in its place, which
contains all that the visible events depend on. The name contains the secrets too, so it is never
sent.
"""

from __future__ import annotations

import json
from typing import Final

from playground.features.rooms.model.game.state import GameState, masked_events
from protocols import Run, parse
from protocols.teaching.classroom.masked_run import Sight
from protocols.teaching.game.playing import Game

GAME: Final = "game:"


def masked_name(play: GameState, known: str) -> str:
    """The name of a game's visible run; `known`: the scenario that everybody may know."""
    about = [known, play.scenario, sorted(play.cast), sorted(play.settled)]
    return GAME + json.dumps(about)


def public_scenario(name: str) -> str:
    """The scenario that may be shown for this name, or for the text of a scenario."""
    if not name.startswith(GAME):
        return name
    return str(json.loads(name.removeprefix(GAME))[0])


def masked_run(name: str) -> Run | None:
    """The run with this name; None for the text of a scenario."""
    if not name.startswith(GAME):
        return None
    known, scenario, cast, settled = json.loads(name.removeprefix(GAME))
    moments = frozenset((node, at) for node, at in settled)
    game = Game(parse(scenario), frozenset(cast), moments)
    return Sight(parse(known), masked_events(game))
