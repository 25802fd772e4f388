"""Who plays which node in a game, and which nodes are traitors."""

from __future__ import annotations

from collections.abc import Collection
from random import Random
from typing import Any

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.game.shapes import RoomCast, RoomPlay
from playground.features.rooms.model.game.state import NO_GAME, GameState, frontier_of, nodes_to_act
from protocols import errors


def hand_out_nodes(
    playable: dict[str, str], wanted: RoomPlay, luck: Random
) -> tuple[dict[str, list[int]], list[str]]:
    """The seats that play each node of a new game, and its traitors. Raises NotEnabled.

    Students who are away may never come back, so they get the last nodes and the last turns; the
    seat that joined first is last of all. The traitors are drawn from all playable nodes.
    """
    nodes = list(playable)
    if other := next((node for node in wanted.who if node not in nodes), None):
        raise errors.NotEnabled(
            f"“{other}” cannot be a traitor.", f"These can: {', '.join(nodes)}."
        )
    away = sorted(set(wanted.away) - set(wanted.seats), reverse=True)
    seats = [*luck.sample(wanted.seats, len(wanted.seats)), *away][: room_limits.players_max]
    cast = {n: seats[i :: len(nodes)] for i, n in enumerate(nodes) if seats[i :: len(nodes)]}
    if not cast:
        raise errors.NotEnabled("Nobody is here to play.", "Wait until somebody has joined.")
    liars = wanted.who or luck.sample(nodes, min(wanted.traitors, len(nodes)))
    return cast, liars


def stand_ins(
    play: GameState, absent: Collection[int], connected: Collection[int]
) -> dict[str, int]:
    """For each node that waits for an absent player: the next of its players who is connected."""
    found = {}
    for node in nodes_to_act(play):
        seats, turn = play.cast[node], play.turn_of(node)
        if turn is not None and turn in absent:
            place = seats.index(turn)
            if others := [one for one in seats[place:] + seats[:place] if one in connected]:
                found[node] = others[0]
    return found


def assign_node(play: GameState | None, wanted: RoomCast) -> tuple[str, dict[str, Any]]:
    """The kind and body of the change that gives this seat a node to play, or none.

    If the computer has played the node, its `moves` so far (ticks) stand. Raises NotEnabled.
    """
    if play is None or play.unmasked:
        raise NO_GAME
    body = {"seat": wanted.seat, "node": wanted.node}
    if not wanted.node or wanted.node in play.cast:
        return "cast", body
    if wanted.node not in play.game.playable:
        known = ", ".join(play.game.playable)
        raise errors.NotEnabled("This game has no such node to play.", f"Its nodes: {known}.")
    front = frontier_of(play.game)
    moves = {event.at for event in front.run.events[: front.shown] if event.node == wanted.node}
    return "takeover", {**body, "moves": sorted(moves)}
