"""Finds the steps in which a deliberate bug makes a node act differently.

Each node is compared with a copy that has no bug and receives the same messages, timeouts and
requests. A second run without the bug would not do: after the first difference, even a harmless
one, its nodes receive other messages.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from typing import NamedTuple

from protocols.kernel.authoring.fault import Fault, HardwareFault
from protocols.kernel.authoring.handler import (
    Received,
    Recovered,
    Requested,
    Rounded,
    Started,
    Stimulus,
    TimedOut,
)
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.node import Effect, Send
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.twins import identity
from protocols.kernel.common.values import text
from protocols.kernel.common.wording import listed
from protocols.kernel.execution.state_machine import StateMachine, Step
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.live_run import Channels, name_parts
from protocols.run import Run
from protocols.story.words.events import named

Coins = dict[str, list[str]]
"""the outcomes of the random choices of one step, by their names"""


class Deviation(NamedTuple):
    """A step that differs without the bug, and a sentence for what it does there, if there is one.

    `is_visible`: the node sends other messages, or changes its state with another sentence.
    """

    seq: int
    instead: str
    is_visible: bool


def deviations(run: Run, end: int) -> list[Deviation]:
    """Those among the first `end` events, in order."""
    mended = StateMachine(run.scenario.mended().protocol)
    found: list[Deviation] = []
    for node in run.machine.places.keys() & mended.places.keys():
        found += _of_node(run, mended, node, end)
    return sorted(found)


def _of_node(run: Run, mended: StateMachine, node: str, end: int) -> Iterator[Deviation]:
    """After a visible difference the copy takes the node's state, so that the mere consequences of
    a deviation do not count as further ones.
    """
    real, copy = _Replica(run.machine, node), _Replica(mended, node)
    for seq, stimulus, coins in _inputs(run, node, end):
        event = run.events[seq]
        if stimulus is None or "fault" in dict(event.more):
            real.crash(event)
            copy.crash(event)
        if stimulus is None:
            continue
        was_equal = real.agrees_with(copy)
        did = real.step(stimulus, coins)
        try:
            would = copy.step(stimulus, coins)
        except Interrupted:
            raise
        except Exception:  # a correct handler need not cope with an input that only the bug causes
            copy.take_state_of(real)
            continue
        is_equal = real.agrees_with(copy)
        instead = would.text if would.text != did.text else ""
        # What a restart forgets shows only in a later step.
        decides = bool(instead) and not is_equal and not isinstance(stimulus, Started | Recovered)
        if decides or _sends(did) != _sends(would):
            instead = instead or _other_message(run, node, did, would)
            yield Deviation(seq, instead, is_visible=True)
            copy.take_state_of(real)
        elif (was_equal and not is_equal) or _timers(did) != _timers(would):
            yield Deviation(seq, instead, is_visible=False)


def _other_message(run: Run, node: str, did: Step, would: Step) -> str:
    """What the node sends without the bug; nothing if the labels do not show the difference."""
    titles = {one: place.seat.title for one, place in run.machine.places.items()}
    real, correct = (
        [(to, named(message)) for to, message in _sends(step) if to in titles]
        for step in (did, would)
    )
    for verb, these, those in (("sends", correct, real), ("does not send", real, correct)):
        if only := [one for one in these if one not in those]:
            what = only[0][1]
            receivers = listed(dict.fromkeys(titles[to] for to, label in only if label == what))
            return f"{titles[node]} {verb} “{what}” to {receivers} in this step."
    return ""


def _sends(step: Step) -> list[tuple[str, Message]]:
    return [(one.to, one.message) for one in step.effects if isinstance(one, Send)]


def _timers(step: Step) -> list[Effect]:
    return [one._replace(why="") for one in step.effects if not isinstance(one, Send)]


def _inputs(run: Run, node: str, end: int) -> Iterator[tuple[int, Stimulus | None, Coins]]:
    """The node's steps: the event's number, the input (None: a crash) and the random choices."""
    handled = run.machine.places[node].seat.role.handlers.messages
    has_rounds = bool(run.scenario.protocol.rounds())
    order = Channels(run.machine, run.scenario.seed)
    inbox: list[tuple[str, Message]] = []
    coins: Coins = {}
    for seq, event in enumerate(run.events[:end]):
        if event.node != node:
            continue
        more = dict(event.more)
        stimulus = _stimulus(event)
        if event.kind == "coin-tossed":
            coins.setdefault(name_parts(more["coin"])[1], []).append(more["outcome"])
        elif event.kind == "node-crashed":
            yield seq, None, {}
            inbox = []
        elif event.kind == "round-started":
            letters = sorted(inbox, key=lambda letter: order[letter[0], node])
            yield seq, Rounded(more["round"], tuple(letters)), coins
            inbox, coins = [], {}
        elif has_rounds and isinstance(stimulus, Received) and stimulus.message.kind not in handled:
            inbox.append((stimulus.sender, stimulus.message))
        elif stimulus is not None and not _crashes_before_start(event, run.events[seq + 1]):
            yield seq, stimulus, coins
            coins = {}


def _stimulus(event: Event) -> Stimulus | None:
    more = dict(event.more)
    match event.kind:
        case "message-delivered" if event.sender and event.body is not None:
            return Received(identity(event.sender), event.body)
        case "timer-fired":
            return TimedOut(name_parts(more["timer"])[1], more.get("time", 0))
        case "request-made":
            return Requested(more["request"], tuple(more["args"].items()))
        case "node-started":
            return Started()
        case "node-recovered":
            return Recovered()
        case _:
            return None


def _crashes_before_start(event: Event, after: Event) -> bool:
    """Such a node has the event of a start, but its handler does not run."""
    at_once = (after.node, after.at) == (event.node, event.at)
    return at_once and (event.kind, after.kind) == ("node-started", "node-crashed")


class _Replica:
    """The state of one node, outside any run."""

    def __init__(self, machine: StateMachine, node: str) -> None:
        self._machine, self._node, self._state = machine, node, machine.fresh[node]
        self._history = {one.name for one in machine.places[node].seat.role.fields if one.ghost}

    def fields(self) -> tuple[tuple[str, Hashable], ...]:
        return self._machine.fields(self._node, self._state)

    def agrees_with(self, other: _Replica) -> bool:
        """History variables do not count, because no handler reads them."""
        theirs = dict(other.fields())
        mine = (pair for pair in self.fields() if pair[0] not in self._history)
        return all(theirs.get(name, value) == value for name, value in mine)

    def take_state_of(self, other: _Replica) -> None:
        new = dict(other.fields())
        state = tuple(new.get(name, value) for name, value in self.fields())
        self._state = self._machine.number(self._node, state)

    def crash(self, event: Event) -> None:
        named = dict(event.more).get("fault")
        fault = HardwareFault(named) if named else Fault.CRASH
        self._state = self._machine.after_crash(self._node, self._state, fault)

    def step(self, stimulus: Stimulus, coins: Coins) -> Step:
        left = {name: iter(outcomes) for name, outcomes in coins.items()}

        def toss(_: str, name: str, options: tuple[Hashable, ...]) -> Hashable:
            outcome = next(left.get(name, iter(())), None)
            return next((one for one in options if text(one) == outcome), options[0])

        step = self._machine.step(self._node, self._state, stimulus, toss)
        step = step or Step(self._state, (), (), "", "", "")
        self._state = step.state
        return step
