"""A run that the class plays: its state from the log, and what its commands write into the log.

The log has the secrets of a game: who is a traitor, who was asked what, and the answers.
`public_change` removes them from what everybody is sent. The log also has the result of each
answer, so the state follows without simulating; who must act next is found by simulating, with the
same result in every process.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from random import Random
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import replace

from playground.rooms.model import room_limits
from playground.rooms.model.game_shapes import RoomAct, RoomCast, RoomPlay
from playground.rooms.model.polls import OPEN, WAIT, is_open
from playground.rooms.model.state import RoomChange, RoomState
from protocols import Scenario, errors, masked, parse, playing
from protocols.cards import Words
from protocols.playing import Frontier, Game, Moment

TRIES: Final = 2
"""wrong answers after which the rule acts"""
PUBLIC: Final = frozenset({"curtain", "playhead", "scenario"})
NO_GAME: Final = errors.NotEnabled("Nobody plays just now.", "The host can begin: Room, Play.")
GOES_ON: Final = errors.NotEnabled("A game is on.", "Reveal it, or end it, first.")


class GameState(Struct, frozen=True):
    """A game at a revision. `cast`: the seats that play each node, in turns. `settled`: who has
    acted when. `missed`: wrong answers to what is asked now. `slips`: all wrong answers. `told`:
    what the protocol's rule says, for players who were wrong or late. `since`: the server's time in
    ms at which the game began to wait for tick `at`.
    """

    number: int
    scenario: str
    timeout: int
    blind: bool
    cast: dict[str, list[int]]
    since: int
    at: int | None
    settled: list[Moment] = []
    missed: dict[str, int] = {}
    slips: dict[str, int] = {}
    told: dict[str, list[str]] = {}
    unmasked: bool = False

    @property
    def game(self) -> Game:
        """The game as `protocols` simulates it."""
        return Game(parse(self.scenario), frozenset(self.cast), frozenset(self.settled))

    def node_of(self, seat: int) -> str | None:
        """The node that this seat plays, if any."""
        return next((node for node, seats in self.cast.items() if seat in seats), None)

    def turn_of(self, node: str) -> int | None:
        """The seat whose turn it is at a node."""
        acted = sum(1 for one, _ in self.settled if one == node)
        seats = self.cast[node]
        return seats[acted % len(seats)] if seats else None

    def due(self, now: int) -> bool:
        """Whether the players' time is up."""
        waits = self.timeout > 0 and self.at is not None and not self.unmasked
        return waits and now >= self.since + 1_000 * self.timeout


@lru_cache(maxsize=64)
def frontier_of(game: Game) -> Frontier:
    """How far the game has come, and who must act. Cached."""
    return playing.frontier(game)


def visible_events(game: Game) -> int:
    """How many events everybody may see."""
    found = frontier_of(game)
    return len(masked(game.scenario, found.run.events[: found.shown], found.at))


def fold_game(play: GameState | None, change: RoomChange) -> GameState | None:
    """The game's state after the change."""
    body = change.body
    if change.kind == "play":
        about = (change.revision, body["game"], body["timeout"], body["blind"], body["cast"])
        return GameState(*about, change.at, body["at"])
    if play is None or change.kind == "endgame":
        return None
    step = _steps.get(change.kind)
    return step(play, change) if step else play


def _act(play: GameState, change: RoomChange) -> GameState:
    """Somebody has answered, or the rule has acted; the game may have gone on."""
    body = change.body
    moved = body["at"] != play.at
    told = {} if moved else play.told
    missed = {} if moved else dict(play.missed)
    slips = dict(play.slips)
    if body["slip"]:
        node = body["node"]
        missed[node] = missed.get(node, 0) + 1
        slips[node] = slips.get(node, 0) + 1
    return replace(
        play,
        scenario=body["game"],
        settled=[*play.settled, *((node, at) for node, at in body["settled"])],
        at=body["at"],
        since=change.at if moved else play.since,
        told={**told, **body["told"]},
        missed=missed,
        slips=slips,
    )


def _cast(play: GameState, change: RoomChange) -> GameState:
    seat, node = change.body["seat"], change.body["node"]
    cast = {one: [s for s in seats if s != seat] for one, seats in play.cast.items()}
    return replace(play, cast=cast | ({node: [*cast[node], seat]} if node else {}))


def _unseat(play: GameState, change: RoomChange) -> GameState:
    return _cast(play, replace(change, body={"seat": change.body["seat"], "node": ""}))


def _unmask(play: GameState, _: RoomChange) -> GameState:
    return replace(play, unmasked=True)


_steps: Final = {"act": _act, "late": _act, "cast": _cast, "unseat": _unseat, "unmask": _unmask}
SECRET: Final = frozenset({"play", "act", "late", "cast", "endgame"})


def public_change(change: RoomChange) -> RoomChange:
    """The change without what is secret, and without who acted: the order of answers could tell who
    is a traitor.
    """
    if change.kind not in SECRET:
        return change
    body = {key: said for key, said in change.body.items() if key in PUBLIC}
    return replace(change, actor=0, body=body)


def forbid_leaving(play: GameState | None, kind: str) -> None:
    """Raises NotEnabled for a command that would show something else during a game."""
    if play and not play.unmasked and kind in ("show", "add", "remove", "playhead", "ask"):
        raise GOES_ON


def begin_game(
    state: RoomState, play: GameState | None, wanted: RoomPlay, chance: int
) -> dict[str, Any]:
    """The change that begins a game. Raises errors.Refused."""
    if play and not play.unmasked:
        raise GOES_ON
    if is_open(state):
        raise errors.NotEnabled(OPEN, WAIT)
    base = parse(state.scenario)
    _playable(base)
    luck = Random(chance)  # noqa: S311 - `chance` is the system's own randomness
    nodes = list(base.protocol.places)
    seats = luck.sample(wanted.seats, len(wanted.seats))
    cast = {n: seats[i :: len(nodes)] for i, n in enumerate(nodes) if seats[i :: len(nodes)]}
    if not cast:
        raise errors.NotEnabled("Nobody is here to play.", "Wait until somebody has joined.")
    liars = wanted.who or luck.sample(list(cast), min(wanted.traitors, len(cast)))
    game = playing.begin(base, cast, liars)
    about = {"timeout": wanted.timeout, "blind": wanted.blind, "cast": cast}
    known = playing.begin(base, cast, ()).scenario.text
    return {**about, "scenario": known, **_come_to(game)}


def _playable(scenario: Scenario) -> None:
    run = playing.apart(scenario)
    run.extend(room_limits.game_events_max)
    if not run.done:
        most = f"At most {room_limits.game_events_max} events can be played by hand."
        raise errors.LimitReached("This run is too long to be played.", most)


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
        return {**about, "settled": [(node, turn.at)], **_come_to(found.game)}
    about["told"] = {node: list(turn.why)}
    if play.missed.get(node, 0) + 1 < TRIES:
        return {**about, **_come_to(found.game)}
    settled = playing.settle(play.game, node, turn.at)
    return {**about, "settled": [(node, turn.at)], **_come_to(settled)}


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
    return {"slip": False, "told": told, "settled": settled, **_come_to(game)}


def act_by_rule_now(play: GameState | None, node: str) -> dict[str, Any]:
    """As `act_by_rule`, when the host asks for it. Raises NotEnabled."""
    at = play.at if play else None
    found = act_by_rule(play, at, node) if at is not None else None
    if found is None:
        raise errors.NotEnabled("Nobody has to act there now.", "It went on already.")
    return found


def assign_node(play: GameState | None, wanted: RoomCast) -> dict[str, Any]:
    """The change that gives this seat a node to play, or none. Raises NotEnabled."""
    if play is None or play.unmasked:
        raise NO_GAME
    if wanted.node and wanted.node not in play.cast:
        known = ", ".join(play.cast)
        raise errors.NotEnabled("Nobody plays that node in this game.", f"Played: {known}.")
    return {"seat": wanted.seat, "node": wanted.node}


def reveal_game(play: GameState | None) -> dict[str, Any]:
    """The change that ends a game and shows its run to all. Raises NotEnabled."""
    if play is None or play.unmasked:
        raise NO_GAME
    count = len(playing.apart(parse(play.scenario)).finish().events)
    return {"scenario": play.scenario, "playhead": _standing(count)}


def _come_to(game: Game) -> dict[str, Any]:
    count = visible_events(game)
    about = {"at": frontier_of(game).at, "curtain": count, "playhead": _standing(count)}
    return {"game": game.scenario.text, **about}


def _standing(count: int) -> dict[str, Any]:
    return {"count": count, "playing": False, "speed": 1.0}


def end_game(play: GameState | None) -> dict[str, Any]:
    """The change that ends a game without showing its run. Raises NotEnabled if there is none."""
    if play is None:
        raise NO_GAME
    return {}


def nodes_to_act(play: GameState) -> Iterable[str]:
    """The nodes that the game waits for."""
    return () if play.unmasked else frontier_of(play.game).turns
