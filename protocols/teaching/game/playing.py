"""The game in which people play nodes of a run: who must act now, what they know, and their
answers.

A game consists of its scenario so far, the played nodes, and the settled moments (node and tick).
The run continues until a played node must act at a moment that is not settled, and waits there
until all players who must act at that tick have answered. An honest player must give the protocol's
answer; a traitor's answer becomes an intervention. So a finished game is an ordinary scenario.

The computer plays the clients and sends the routine messages, in which it repeats a traitor's lies
and silence. The game ends when the protocol has reached its goal or has broken a property, and
after MOVES_MAX ticks with moves.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from protocols.kernel.authoring.message import Message, Sending
from protocols.kernel.authoring.named_lie import roles_without_lie
from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.seat import Place
from protocols.kernel.authoring.strategy import person
from protocols.kernel.common.event_kinds import SENT_OR_WITHHELD as _SENT
from protocols.kernel.common.names import name_parts
from protocols.kernel.common.values import text
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.scenario.intervention import Say, Traitor, Twin
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event
from protocols.run import Run
from protocols.story.words.events import named
from protocols.teaching.game.cards import Turn, Words, read, told, turn_of

NodeAndTick = tuple[str, int]
MOVES_MAX: Final = 12
"""ticks at which players act: eight minutes, at 40 seconds for a move"""
_REPEATED_LIES_MAX: Final = 30
"""a link holds only so many interventions; a game that needs more repetitions is stuck, and ends"""


class Game(NamedTuple):
    """The state of a game. `begin` creates it."""

    scenario: Scenario
    played: frozenset[str]
    settled: frozenset[NodeAndTick] = frozenset()

    @property
    def traitors(self) -> tuple[str, ...]:
        """The nodes that may lie."""
        turns = (change for change in self.scenario.do if isinstance(change, Traitor))
        return tuple(dict.fromkeys(turn.node for turn in turns))

    @property
    def titles(self) -> dict[str, str]:
        """The title of each node, played or not, in the protocol's order."""
        return {node: place.seat.title for node, place in self.scenario.protocol.places.items()}

    @property
    def playable(self) -> dict[str, str]:
        """The titles of the nodes that people can play, and that can be traitors."""
        clients = _clients(self.scenario.protocol)
        return {node: title for node, title in self.titles.items() if node not in clients}


class Frontier(NamedTuple):
    """How far a game has come: the first `shown` events are before tick `at`, the tick of `turns`.

    At the end, `at` is None. The run has been simulated through that tick, to know the right
    answers.
    """

    run: Run
    shown: int
    at: int | None
    turns: dict[str, Turn]
    states: dict[str, int]


class Player(NamedTuple):
    """What a player knows: its state before this tick, and what it noticed, each with its tick."""

    knows: tuple[tuple[str, str], ...]
    heard: tuple[tuple[int, str], ...]


class Acted(NamedTuple):
    """The result of an answer: `right` if it was allowed, and the lies that a traitor told."""

    game: Game
    right: bool
    says: tuple[str, ...] = ()


def begin(scenario: Scenario, played: Collection[str], traitors: Iterable[str]) -> Game:
    """A game with these played nodes. Traitors and lies of the scenario are removed.

    Raises a Refused if the protocol has no traitors or no such node.
    """
    for one in scenario.do:
        if isinstance(one, Traitor | Twin | Say):
            scenario = scenario.remove(str(one))
    for node in traitors:
        scenario = scenario.add(f"traitor:{node}:{person.__name__}")
    return Game(scenario, frozenset(played))


def apart(scenario: Scenario) -> Run:
    """A run with a state machine of its own, so that it can be simulated on another thread."""
    return Run(scenario, StateMachine(scenario.protocol))


def frontier(game: Game) -> Frontier:
    """The first tick at which a player must act, or the end."""
    for front in ticks(game):
        waiting = game.played - {node for node, at in game.settled if at == front.at}
        if turns := {node: turn for node, turn in front.turns.items() if node in waiting}:
            return front._replace(turns=turns)
    return front


def ticks(game: Game, moves_max: int = MOVES_MAX) -> Iterator[Frontier]:
    """Simulates the game tick by tick, with the turns of all playable nodes; at last its end.

    The computer's moves count towards `moves_max`, so the end does not depend on who plays.
    """
    run, protocol, playable = apart(game.scenario), game.scenario.protocol, game.playable
    going, moves = True, 0
    while going:
        count, states = len(run.events), dict(run.world.states)
        going = run.extend(1)
        tick = run.events[count:]
        turns = _turns(protocol, playable, _without_routine(protocol, tick))
        moves += bool(turns)
        if moves > moves_max:
            run = apart(game.scenario)  # without this tick, which nobody plays
            run.extend(count)
            break
        if tick:
            yield Frontier(run, count, tick[0].at, turns, states)
        going = going and not _is_decided(run, tick)
    yield Frontier(run, len(run.events), None, {}, dict(run.world.states))


def _turns(protocol: Protocol, nodes: Iterable[str], tick: list[Event]) -> dict[str, Turn]:
    acting = {one.node for one in tick}
    found = ((n, turn_of(protocol, n, tick)) for n in nodes if n in acting)
    return {node: turn for node, turn in found if turn}


def _is_decided(run: Run, tick: list[Event]) -> bool:
    """Whether this tick has broken a property, or has reached the last liveness property.

    Rounds are played to the last one, because their goal may ignore the traitors' decisions.
    """
    protocol, kinds = run.scenario.protocol, {one.kind for one in tick}
    if protocol.rounds() or not kinds & {"property-violated", "property-satisfied"}:
        return False
    verdicts = zip(protocol.properties, run.world.verdicts, strict=True)
    goals = [verdict for one, verdict in verdicts if one.nature is Nature.LIVENESS]
    return "property-violated" in kinds or set(goals) == {None}


def _clients(protocol: Protocol) -> frozenset[str]:
    """The nodes that the fault budget does not count, and those whose role declares `NoLie`."""
    honest = tuple(one.role for one in roles_without_lie(type(protocol)))
    places = protocol.places.items()
    return protocol.tolerates().exempt | {n for n, p in places if issubclass(p.seat.role, honest)}


def _without_routine(protocol: Protocol, events: list[Event]) -> list[Event]:
    """Without the sending of quiet messages, and of the answers to them."""
    arrived = {one.name: one for one in events if one.kind == "message-delivered"}

    def is_routine(send: Event) -> bool:
        cause = arrived.get(send.cause)
        return _is_quiet(protocol, send, cause) or bool(cause and _is_quiet(protocol, cause))

    return [one for one in events if not (one.kind in _SENT and is_routine(one))]


def _is_quiet(protocol: Protocol, event: Event, cause: Event | None = None) -> bool:
    message, places = event.honest or event.body, protocol.places
    assert message is not None
    ends = event.sender or "", event.receiver or ""
    sending = Sending(*ends, cause.body if cause else None, lambda node: places[node].seat.title)
    return message.drawn_as(sending).quiet


def act(game: Game, turn: Turn, words: Words) -> Acted:
    """The game after this answer; unchanged if an honest player's answer is wrong.

    Raises a Refused if it does not answer the questions, or if a traitor cannot say it.
    """
    words = read(turn, words)
    if turn.node in game.traitors:
        says = told(turn, words)
        return Acted(settle(game, turn.node, turn.at, says), True, says)
    right = words == turn.right
    return Acted(settle(game, turn.node, turn.at) if right else game, right)


def settle(game: Game, node: str, at: int, says: Iterable[str] = ()) -> Game:
    """The node has acted at this tick, as the protocol says except for these lies."""
    scenario = game.scenario
    for one in says:
        scenario = scenario.add(one)
    game = game._replace(scenario=scenario, settled=game.settled | {(node, at)})
    return _with_lies_repeated(game, at)


def _with_lies_repeated(game: Game, since: int) -> Game:
    """The game in which the computer's routine repeats a traitor's message only as the traitor has
    sent it, or not at all. Ticks before `since` have been seen, and stay as they are.
    """
    while says := {one.message: one for one in game.scenario.do if isinstance(one, Say)}:
        repetitions = _repetitions(frontier(game).run, says)
        due = [
            (one, lie) for one, lie in repetitions if one.at >= since and one.message not in says
        ]
        if not due:
            break
        at, scenario = due[0][0].at, game.scenario
        if len(repetitions) - len(due) >= _REPEATED_LIES_MAX:
            return game._replace(scenario=scenario._replace(until=max(at - 1, since, 1)))
        for event, lie in due:
            if event.at == at:  # it may change what is sent later
                scenario = scenario.add(str(lie._replace(message=event.message or "")))
        game = game._replace(scenario=scenario)
    return game


def _repetitions(run: Run, says: dict[str, Say]) -> list[tuple[Event, Say]]:
    """Each routine sending of a message that a traitor has changed or withheld, with that lie."""
    sends = [one for one in run.events if one.kind in _SENT]
    moves = _without_routine(run.scenario.protocol, run.events)
    played = {one.message for one in moves if one.kind in _SENT}
    latest: dict[tuple[object, ...], Say | None] = {}
    found = []
    for event in sends:
        content = (event.sender, event.receiver, event.honest or event.body)
        if event.message in played:
            latest[content] = says.get(event.message or "")
        elif lie := latest.get(content):
            found.append((event, lie))
    return found


def player(front: Frontier, node: str, clients: Collection[str] = ()) -> Player:
    """What this node knows, including what arrives at this very tick, but nothing routine.

    At the end, it also learns what the `clients` have received, or nobody would see a lie to them.
    """
    machine = front.run.machine
    held = machine.fields(node, front.states[node])
    knows = tuple((name, text(value)) for name, value in held if value not in (None, (), 0, False))
    last = len(front.run.events) if front.at is not None else front.shown
    events, protocol = front.run.events[:last], machine.protocol
    mine = _notable(protocol, [one for one in events if one.node == node])
    told = [(one.at, _noticed(one, protocol, front.at)) for one in mine]
    if front.at is None:
        theirs = _notable(protocol, [one for one in events if one.node in clients])
        told += [(one.at, _overheard(one, protocol.places)) for one in theirs]
        told.sort(key=lambda one: one[0])
    return Player(knows, tuple((at, said) for at, said in told if said))


def _notable(protocol: Protocol, events: Sequence[Event]) -> list[Event]:
    """Without the quiet messages that arrive, and without the timers that send only such ones."""
    fired = {one.name for one in events if one.kind == "timer-fired"}
    sends = [one for one in events if one.kind in _SENT and one.cause in fired]
    quiet = {(one.at, one.cause) for one in sends if _is_quiet(protocol, one)}
    quiet -= {(one.at, one.cause) for one in sends if not _is_quiet(protocol, one)}

    def is_routine(event: Event) -> bool:
        if event.kind == "timer-fired":
            return (event.at, event.name) in quiet
        return event.kind == "message-delivered" and _is_quiet(protocol, event)

    return [one for one in events if not is_routine(one)]


def _overheard(event: Event, places: dict[str, Place]) -> str:
    if event.kind != "message-delivered" or event.body is None:
        return ""
    sender, receiver = (places[one or ""].seat.title for one in (event.sender, event.receiver))
    return f"{sender} to {receiver}: “{_in_words(event.body, places)}”"


def prompts(front: Frontier, turn: Turn) -> list[str]:
    """The role's own words for each question of this turn; empty where it has none."""
    machine = front.run.machine
    state = dict(machine.fields(turn.node, front.states[turn.node]))
    for event in front.run.events[front.shown :]:
        if event.node == turn.node and event.kind == "message-delivered":
            state.update(event.state)
    node = machine.places[turn.node].thawed(tuple(state.values()), None)
    found = []
    for sends, *_ in turn.messages:
        message = (sends[0].honest or sends[0].body) if sends else None
        found.append(node.player_prompt(message))
    return found


def first_reports(front: Frontier) -> dict[str, str]:
    """Each node's first message that is not routine, in words, whether it was true or a lie. Empty
    if it was withheld.

    Only one for each node, because two messages that contradict each other would prove who lies.
    """
    reports: dict[str, str] = {}
    protocol = front.run.machine.protocol
    for event in _without_routine(protocol, front.run.events[: front.shown]):
        if event.kind in _SENT and event.sender and event.sender not in reports:
            said = event.body if event.kind == "message-sent" else None
            reports[event.sender] = "" if said is None else _in_words(said, protocol.places)
    return reports


def _in_words(message: Message, places: dict[str, Place]) -> str:
    return message.in_words(lambda node: places[node].seat.title) or named(message)


def _noticed(event: Event, protocol: Protocol, now: int | None) -> str:
    """What the node notices of this event, but not how it reacts."""
    more, places = dict(event.more), protocol.places
    match event.kind:
        case "message-delivered":
            assert event.body is not None
            return f"{places[event.sender or ''].seat.title}: “{_in_words(event.body, places)}”"
        case "timer-fired":
            return f"Your timer “{name_parts(more['timer']).kind}” fires."
        case "request-made":
            requests = places[event.node or ""].seat.role.handlers.requests
            return f"You receive the request: {requests[more['request']].label}."
        case "round-started" if event.at == now:
            is_over = more["round"] > protocol.rounds()  # the step in which the nodes decide
            return "The last round is over." if is_over else f"Round {more['round']} begins."
        case "coin-tossed":
            return f"Your random choice “{name_parts(more['coin']).kind}” is {more['outcome']}."
        case "node-crashed":
            return "You crash and lose everything that was not persisted."
        case "node-recovered":
            return "You restart."
        case _:
            return ""
