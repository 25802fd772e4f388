"""A run that the class plays: its state from the log.

The log has the secrets of a game: who is a traitor, who was asked what, and the answers.
`public_change` removes them from what everybody is sent. The log also has the result of each
answer, so the state follows without simulating; who must act next is found by simulating, with the
same result in every process.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import replace

from playground.features.rooms.model.state import RoomChange
from protocols import Event, errors, parse
from protocols.teaching.classroom.masked_run import masked, masked_before_moves
from protocols.teaching.game import playing
from protocols.teaching.game.playing import Frontier, Game, NodeAndTick

PUBLIC: Final = frozenset({"curtain", "held", "playhead", "scenario", "visible"})
NO_GAME: Final = errors.NotEnabled("Nobody plays just now.", "The teacher can begin a game.")


class GameState(Struct, frozen=True):
    """A game at a revision. `cast`: the seats that play each node, in turns. `settled`: who has
    acted when. `missed`: wrong answers to what is asked now. `slips`: all wrong answers. `told`:
    what the protocol's rule says, for players who were wrong or late. `since`: the server's time in
    ms at which the game began to wait for tick `at`.

    `before`: the fields of a change that restore the host's run. `luck`: chooses the computer's
    lies. `accusations`: whom each node accuses. `question`: the number of the vote on the traitor;
    0 before it opens. `votes`: its count for each option, once the game is revealed. `events`: the
    length of the revealed run. `moved_on`: since the reveal, the host has shown something else than
    the result. `with_clients`: the clients are suspects too, in a result that migration 0008 keeps.
    """

    number: int
    scenario: str
    timeout: int
    blind: bool
    cast: dict[str, list[int]]
    since: int
    at: int | None
    before: dict[str, Any]
    luck: int
    with_clients: bool
    settled: list[NodeAndTick] = []
    missed: dict[str, int] = {}
    slips: dict[str, int] = {}
    told: dict[str, list[str]] = {}
    unmasked: bool = False
    accusations: dict[str, str] = {}
    question: int = 0
    votes: list[int] = []
    events: int = 0
    moved_on: bool = False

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


def masked_events(game: Game) -> list[Event]:
    """The events that everybody may see."""
    found = frontier_of(game)
    if found.at is None and not found.run.done:  # withheld messages must seem to arrive until now
        return masked(game.scenario, found.run.events, found.run.world.now + 1)
    return masked_before_moves(game.scenario, found.run.events, found.at)


def visible_events(game: Game) -> int:
    """How many events everybody may see."""
    return len(masked_events(game))


def fold_game(play: GameState | None, change: RoomChange) -> GameState | None:
    """The game's state after the change."""
    body = change.body
    if change.kind == "play":
        about = (change.revision, body["game"], body["timeout"], body["blind"], body["cast"])
        with_clients = "with_clients" in body
        return GameState(*about, change.at, body["at"], body["before"], body["luck"], with_clients)
    if play is None or change.kind in ("endgame", "step"):
        return None
    if play.unmasked and change.kind in ("show", "playhead", "ask"):
        return play if _repeats_result(play, change) else replace(play, moved_on=True)
    step = _steps.get(change.kind)
    return step(play, change) if step else play


def _repeats_result(play: GameState, change: RoomChange) -> bool:
    """Whether the change shows the end of the game's run, as a host's page may by itself."""
    body = change.body
    at_end = body.get("playhead", body).get("count") == play.events
    return at_end and change.kind != "ask" and body.get("scenario", play.scenario) == play.scenario


def _act(play: GameState, change: RoomChange) -> GameState:
    """Somebody has answered, or the rule has acted; the game may have gone on."""
    body = change.body
    moved = body["at"] != play.at
    acted = {node for node, _ in body["settled"]}
    told = {} if moved else {node: why for node, why in play.told.items() if node not in acted}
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


def _stand_in(play: GameState, change: RoomChange) -> GameState:
    """Each seat swaps turns with its node's absent player, and gets the full time and all tries."""
    seats, cast = change.body["seats"], dict(play.cast)
    for node, seat in seats.items():
        absent = play.turn_of(node)
        swapped = {absent: seat, seat: absent}
        cast[node] = [swapped.get(one, one) for one in cast[node]]
    missed = {node: count for node, count in play.missed.items() if node not in seats}
    told = {node: why for node, why in play.told.items() if node not in seats}
    return replace(play, cast=cast, since=change.at, missed=missed, told=told)


def _cast(play: GameState, change: RoomChange) -> GameState:
    seat, node = change.body["seat"], change.body["node"]
    cast = {one: [s for s in seats if s != seat] for one, seats in play.cast.items()}
    return replace(play, cast=cast | ({node: [*cast[node], seat]} if node else {}))


def _take_over(play: GameState, change: RoomChange) -> GameState:
    """A seat gets a node that the computer has played so far."""
    node = change.body["node"]
    settled = [*play.settled, *((node, at) for at in change.body["moves"])]
    return _cast(replace(play, cast=play.cast | {node: []}, settled=settled), change)


def _unseat(play: GameState, change: RoomChange) -> GameState:
    return _cast(play, replace(change, body={"seat": change.body["seat"], "node": ""}))


def _accuse(play: GameState, change: RoomChange) -> GameState:
    accusation = {change.body["node"]: change.body["accused"]}
    return replace(play, accusations=play.accusations | accusation)


def _ask(play: GameState, change: RoomChange) -> GameState:
    """The only question that can be asked during a game is the vote on the traitor."""
    return replace(play, question=change.revision)


def _unmask(play: GameState, change: RoomChange) -> GameState:
    rounds, events = change.body.get("rounds"), change.body["playhead"]["count"]
    scenario, votes = change.body["scenario"], rounds[0] if rounds else []
    return replace(play, unmasked=True, scenario=scenario, events=events, votes=votes)


_steps: Final = {
    "act": _act,
    "late": _act,
    "standin": _stand_in,
    "cast": _cast,
    "takeover": _take_over,
    "unseat": _unseat,
    "accuse": _accuse,
    "ask": _ask,
    "unmask": _unmask,
}
SECRET: Final = frozenset(
    {"play", "act", "late", "standin", "cast", "takeover", "accuse", "endgame"}
)


def public_change(change: RoomChange) -> RoomChange:
    """The change without what is secret, and without who acted: the order of answers could tell who
    is a traitor.
    """
    if change.kind not in SECRET:
        return change
    body = {key: said for key, said in change.body.items() if key in PUBLIC}
    return replace(change, actor=0, body=body)


def progress_of(game: Game) -> dict[str, Any]:
    """The fields of a change that say how far the game has come."""
    count = visible_events(game)
    about = {"at": frontier_of(game).at, "curtain": count, "playhead": paused_at(count)}
    return {"game": game.scenario.text, **about}


def paused_at(count: int) -> dict[str, Any]:
    """A playhead that is paused after this many events."""
    return {"count": count, "playing": False, "speed": 1.0}


def nodes_to_act(play: GameState) -> Iterable[str]:
    """The nodes that the game waits for."""
    return () if play.unmasked else frontier_of(play.game).turns
