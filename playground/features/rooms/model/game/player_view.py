"""What each member of a room is told of a game: the same for all, and the own node's secrets."""

from __future__ import annotations

from functools import lru_cache

from playground.features.rooms.model.game.shapes import (
    RoomCardAsk,
    RoomGame,
    RoomNoticed,
    RoomOption,
    RoomPart,
    RoomPlayer,
    RoomSuspect,
)
from playground.features.rooms.model.game.state import GameState, frontier_of, nodes_to_act
from playground.features.rooms.model.pseudonyms import pseudonym
from protocols import parse
from protocols.teaching.game import playing
from protocols.teaching.game.cards import Turn
from protocols.teaching.game.playing import Game


def view_of_game(play: GameState, epoch: int, seat: int, *, host: bool) -> RoomGame:
    """The game as this seat may see it."""
    game = play.game
    told = play.unmasked or (host and not play.blind)
    thinking = set(nodes_to_act(play))
    node = play.node_of(seat)
    played = [one for one in game.titles if one in play.cast]
    unplayed = [game.titles[one] for one in game.traitors if one not in play.cast]
    return RoomGame(
        number=play.number,
        timeout=play.timeout,
        ends=play.since + 1_000 * play.timeout if play.timeout and thinking else None,
        over=not thinking,
        unmasked=play.unmasked,
        open=told,
        players=[_player(play, game, one, epoch, one in thinking, told) for one in played],
        you=_part(play, game, node, seat) if node else None,
        suspects=_suspects(play, game) if not thinking else [],
        accusations=len(play.accusations),
        question=play.question,
        votes=play.votes,
        moved_on=play.moved_on,
        computer_traitors=unplayed if told else [],
        clients=_clients(game),
    )


def _clients(game: Game) -> list[str]:
    playable = game.playable
    return [node for node in game.titles if node not in playable]


def _suspects(play: GameState, game: Game) -> list[RoomSuspect]:
    public = play.question or play.unmasked
    reports = playing.first_reports(frontier_of(game)) if public else {}
    accusations = play.accusations if public else {}
    traitors = game.traitors if play.unmasked else ()
    liars = _liars(play.scenario) if play.unmasked else ()
    suspects = game.titles if play.with_clients else game.playable
    # Withheld messages count too, or this would reveal them.
    receivers = {event.receiver for event in frontier_of(game).run.events}
    return [
        RoomSuspect(
            node,
            title,
            reports.get(node, ""),
            accusations.get(node, ""),
            traitor=node in traitors,
            lied=node in traitors and node in liars,
            witness=node in receivers,
        )
        for node, title in suspects.items()
    ]


@lru_cache(maxsize=64)
def _liars(revealed: str) -> frozenset[str | None]:
    events = playing.apart(parse(revealed)).finish().events
    return frozenset(event.node for event in events if event.honest is not None)


def _player(
    play: GameState, game: Game, node: str, epoch: int, thinking: bool, told: bool
) -> RoomPlayer:
    seats, first = play.cast[node], play.turn_of(node)
    ordered = sorted(seats, key=lambda seat: (seat != first, seats.index(seat)))
    return RoomPlayer(
        node=node,
        title=game.scenario.protocol.places[node].seat.title,
        seats=ordered,
        names=[pseudonym(epoch, seat) for seat in ordered],
        thinking=thinking,
        traitor=told and node in game.traitors,
        slips=play.slips.get(node, 0) if told else 0,
    )


def _part(play: GameState, game: Game, node: str, seat: int) -> RoomPart:
    found = frontier_of(game)
    turn = None if play.unmasked else found.turns.get(node)
    mine = playing.player(found, node, clients=_clients(game))
    return RoomPart(
        node=node,
        title=game.scenario.protocol.places[node].seat.title,
        traitor=node in game.traitors,
        knows=[list(pair) for pair in mine.knows],
        heard=[RoomNoticed(*one) for one in mine.heard],
        at=turn.at if turn else None,
        asks=_asks(game, turn) if turn else [],
        mine=play.turn_of(node) == seat,
        tries=play.missed.get(node, 0),
        told=play.told.get(node, []),
        rule=game.scenario.protocol.places[node].seat.role.player_rule,
        accuses=play.accusations.get(node, ""),
        moved=max((at for one, at in play.settled if one == node), default=-1),
    )


def _asks(game: Game, turn: Turn) -> list[RoomCardAsk]:
    titles = game.titles
    return [
        RoomCardAsk(
            title=ask.title,
            to=[titles[node] for node in ask.to],
            options=[RoomOption(*one) for one in ask.options],
            prompt=prompt,
        )
        for ask, prompt in zip(turn.asks, playing.prompts(frontier_of(game), turn), strict=True)
    ]
