"""Begins, reveals and ends a game, and keeps the room on its run in between."""

from __future__ import annotations

from random import Random
from typing import Any, Final

from msgspec import to_builtins

from playground.features.rooms.model.game.computer_lies import with_computer_lies
from playground.features.rooms.model.game.node_assignment import hand_out_nodes
from playground.features.rooms.model.game.offer import check_playable
from playground.features.rooms.model.game.shapes import RoomPlay
from playground.features.rooms.model.game.state import (
    NO_GAME,
    GameState,
    frontier_of,
    paused_at,
    progress_of,
)
from playground.features.rooms.model.game.traitor_vote import close_vote, right_answer
from playground.features.rooms.model.polls import OPEN, WAIT, is_open
from playground.features.rooms.model.state import RoomState
from protocols import Scenario, errors, parse
from protocols.teaching.game import playing
from protocols.teaching.game.playing import Game

GOES_ON: Final = errors.NotEnabled("A game is on.", "Reveal it, or end it, first.")
LEAVING: Final = frozenset(
    {"show", "extend", "add", "remove", "playhead", "ask", "phase", "lesson", "step", "disclose"}
)
"""commands that would show something else than the game"""
FOR_PREVIOUS_RELEASE: Final = {"short": True, "scored": True}
"""without these, a worker of 1.3.0 would play the game by other rules during a rolling update"""


def forbid_leaving(play: GameState | None, kind: str) -> None:
    """Raises NotEnabled for a command that would show something else during a game."""
    if play and not play.unmasked and kind in LEAVING:
        raise GOES_ON


def begin_game(
    state: RoomState, play: GameState | None, wanted: RoomPlay, chance: int
) -> dict[str, Any]:
    """The change that begins a game. Raises errors.Refused."""
    if play and not play.unmasked:
        raise GOES_ON
    if is_open(state):
        raise errors.NotEnabled(OPEN, WAIT)
    base = (parse(wanted.scenario) if wanted.scenario else run_to_play(state, play)).with_ending()
    check_playable(base)
    plain = playing.begin(base, (), ())
    luck = Random(chance)  # noqa: S311 - `chance` is the system's own randomness
    cast, liars = hand_out_nodes(plain.playable, wanted, luck)
    game = with_computer_lies(playing.begin(base, cast, liars), chance)
    about = {"timeout": wanted.timeout, "blind": wanted.blind, "cast": cast}
    runs = {"before": _before(state, play), "scenario": plain.scenario.text}
    return {**about, **runs, **FOR_PREVIOUS_RELEASE, "luck": chance, **progress_of(game)}


def run_to_play(state: RoomState, play: GameState | None) -> Scenario:
    """The host's own run, which a game plays unless it names another."""
    own, shown = parse(_before(state, play)["scenario"]), parse(state.scenario)
    return own if own.slug == shown.slug else shown  # the previous game had another protocol


def _before(state: RoomState, play: GameState | None) -> dict[str, Any]:
    if play and play.scenario == state.scenario:
        return play.before  # the room still shows the result of the previous game
    return {
        "scenario": state.scenario,
        "playhead": paused_at(state.playhead.count),
        "visible": state.curtain,  # a lesson or a hold may hide the future
        "held": to_builtins(state.held),
    }


def reveal_game(state: RoomState, play: GameState | None) -> dict[str, Any]:
    """The change that ends a game and shows its run to all. Raises NotEnabled."""
    if play is None or play.unmasked:
        raise NO_GAME
    scenario = _until_its_end(play.game)
    count = len(playing.apart(scenario).finish().events)
    shown = {"scenario": scenario.text, "playhead": paused_at(count)}
    return {**shown, **close_vote(state, play), **right_answer(play)}


def _until_its_end(game: Game) -> Scenario:
    """The game's run, without what would happen after the game has ended."""
    run = frontier_of(game._replace(played=frozenset())).run
    return game.scenario if run.done else game.scenario._replace(until=max(run.world.now, 1))


def end_game(state: RoomState, play: GameState | None) -> dict[str, Any]:
    """The change that removes a game, revealed or not, and brings back the host's run from before
    it. Raises NotEnabled.
    """
    if play is None:
        raise NO_GAME
    if play.unmasked and is_open(state):
        raise errors.NotEnabled(OPEN, WAIT)
    return {**play.before, **close_vote(state, play)}
