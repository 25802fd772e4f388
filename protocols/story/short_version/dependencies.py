"""What each step of a run depends on. A step is one call of a handler.

Steps are given by the number of the event that they handle, and messages by that of their send.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from heapq import heappop, heappush
from typing import Any, Final, NamedTuple, cast

from protocols.kernel.authoring.handler import (
    Received,
    Recovered,
    Requested,
    Rounded,
    Started,
    Stimulus,
    TimedOut,
)
from protocols.kernel.authoring.node import Desk, State, Toss
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.event_kinds import SENDS
from protocols.kernel.common.names import name_parts
from protocols.kernel.common.pauses import pause
from protocols.kernel.common.twins import identity
from protocols.kernel.execution.fields_read import FieldsRead
from protocols.kernel.execution.handler_step import handler_for
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.simulation.event import Event

STEPS_MAX: Final = 500
"""that a search for dependencies visits, the nearest first; each runs its handler again"""
# The distance from a step to one that it depends on.
MESSAGE_COST: Final = 1.0
HEARTBEAT_COST: Final = 3.0
FIELD_COST: Final = 1.5
TIMER_COST: Final = 0.2
REPEATING_TIMER_COST: Final = 2.0


class Window(NamedTuple):
    """A run's events from `start` to before `stop`, and their annotations.

    Of the earlier events, only the last change of each field must be there.
    """

    machine: StateMachine
    events: Sequence[Event]
    beside: Callable[[int], Mapping[str, Any]]
    start: int
    stop: int


class Link(NamedTuple):
    """How far a step is from a goal, and the next step and the message on the way there."""

    distance: float
    step: int | None = None
    message: int | None = None


class Dependencies:
    """Reads a window once, and runs a handler again only if it is asked about that step."""

    def __init__(self, window: Window) -> None:
        self.window, self.events = window, window.events
        self.steps: dict[int, tuple[State, Stimulus]] = {}  # with the state before each
        self.inbox: defaultdict[int, list[int]] = defaultdict(list)
        self.sends: defaultdict[int, list[int]] = defaultdict(list)
        self.sending_step: dict[int, int] = {}
        self.receiving_step: dict[int, int] = {}
        self.messages: dict[str, int] = {}  # by name, in the order of their sends
        self.end: dict[int, int] = {}  # the event that delivers or drops a message
        self.named: dict[str | None, int] = {}  # the steps, by the names of their events
        self.labelled: set[int] = set()  # the events that have a mark
        self.cell_writers: dict[int, int] = {}  # of a violation's cells, by their marked steps
        self.instance_tick = 0  # at which the latest instance of the algorithm began
        self._timer_setter: dict[str | None, int] = {}
        self._writers: defaultdict[tuple[str, str], list[int]] = defaultdict(list)
        self._waiting: defaultdict[str, list[int]] = defaultdict(list)  # for the next round
        self._reads: dict[int, list[int]] = {}
        self._read_all()

    def _read_all(self) -> None:
        places = self.window.machine.places
        states: dict[str, State] = {}
        for seq in range(self.window.stop):
            event = self.events[seq]
            node = event.node
            if seq < self.window.start and not event.state:
                continue
            if node is None:
                marks = self.window.beside(seq).get("marks", ())
                self.cell_writers |= {one["seq"]: one["wrote"] for one in marks if "wrote" in one}
                continue
            pause()
            state = states.get(node) or places[node].fresh()
            if seq >= self.window.start:
                self._read(seq, event, node, state)
            if event.state:
                values = list(state)
                for name, value in event.state:
                    values[places[node].seat.role.field_numbers[name]] = value
                    self._writers[node, name].append(seq)
                states[node] = tuple(values)

    def _read(self, seq: int, event: Event, node: str, state: State) -> None:
        news = self.window.beside(seq)
        self.labelled.update(mark["seq"] for mark in news.get("marks", ()))
        if "instance" in news:
            self.instance_tick = event.at
        if event.kind in SENDS:
            self._read_send(seq, event)
            return
        if event.kind == "timer-set" and event.cause in self.named:
            self._timer_setter[event.name] = self.named[event.cause]
        message = self.messages.get(event.message or "")
        if message is not None:
            self.end[message] = seq
        stimulus = self._stimulus(event, node)
        if stimulus is None:
            return
        handlers = self.window.machine.places[node].seat.role.handlers
        arrived = [] if message is None else [message]
        if isinstance(stimulus, Rounded):
            arrived = self._waiting.pop(node, [])
        elif isinstance(stimulus, Received) and stimulus.message.kind not in handlers.messages:
            self._waiting[node] += arrived
            return
        self.steps[seq], self.named[event.name] = (state, stimulus), seq
        self.inbox[seq] = arrived
        self.receiving_step.update(dict.fromkeys(arrived, seq))

    def _read_send(self, seq: int, event: Event) -> None:
        name = event.message or ""
        self.messages[name] = seq
        step = self.named.get(event.cause)
        if event.kind == "message-duplicated":
            step = self.sending_step.get(self.messages.get(name.partition("*")[0], -1))
        if step is not None:
            self.sending_step[seq] = step
            self.sends[step].append(seq)

    def _stimulus(self, event: Event, node: str) -> Stimulus | None:
        more = dict(event.more)
        match event.kind:
            case "message-delivered" if event.body is not None:
                return Received(identity(event.sender or ""), event.body)
            case "timer-fired":
                return TimedOut(name_parts(more["timer"]).kind, more.get("time", 0))
            case "request-made":
                return Requested(more["request"], tuple(more["args"].items()))
            case "round-started":
                arrivals = [self.events[self.end[message]] for message in self._waiting[node]]
                inbox = [(identity(sent.sender or ""), sent.body) for sent in arrivals]
                return Rounded(more["round"], cast("Any", tuple(inbox)))
            case "node-started":
                return Started()
            case "node-recovered":
                return Recovered()
            case _:
                return None

    def look(self, message: int) -> Mapping[str, Any]:
        """Gives the label and the weight of the message's arrow."""
        return cast("Mapping[str, Any]", self.window.beside(message)["arrow"])

    def is_quiet(self, message: int) -> bool:
        """Tells whether the message is drawn as a heartbeat."""
        return bool(self.look(message)["weight"] == "quiet")

    def last_change(self, node: str, field: str = "") -> int | None:
        """Finds the last event that has changed this field of the node, or any of its fields."""
        keys = [key for key in self._writers if key[0] == node and field in ("", key[1])]
        return max((self._writers[key][-1] for key in keys), default=None)

    def timer_setter(self, step: int) -> int | None:
        """Finds the step that has set the timer of this one, if the diagram hides that timer."""
        if self.events[step].kind != "timer-fired" or self.window.beside(step).get("note") != "":
            return None
        return self._timer_setter.get(self.events[step].cause)

    def last_changes(self, subjects: Iterable[str]) -> set[int]:
        """Finds the steps of the window that last changed these nodes, or these `node.field`."""
        changes = (self.last_change(*subject.split(".", 1)) for subject in subjects)
        return {seq for seq in changes if seq is not None and self.has_acted(seq)}

    def attempts_before(self, step: int) -> Iterator[int]:
        """Lists the messages of the attempts that this timeout ends, and the replies to them.

        An earlier timeout of the same timer counts if the next one reads what it wrote.
        """
        timer, setters = self._timer_of(step), []
        while timer and self._timer_of(step) == timer:
            setter = self._timer_setter.get(self.events[step].cause)
            if setter is None:
                break
            if self._timer_of(setter) == timer and not self._builds_on(step, setter):
                break
            setters.append(step := setter)
        if len(setters) < 2:
            return
        # The first attempt may leave together with messages to other nodes.
        receivers = {self.events[sent].receiver for sent in self.sends[setters[0]]}
        for sent in (sent for setter in setters for sent in self.sends[setter]):
            if self.events[sent].receiver in receivers and not self.is_quiet(sent):
                yield sent
                answers = self.sends.get(self.receiving_step.get(sent, -1), ())
                yield from (one for one in answers if self.question_of(one) == sent)

    def _timer_of(self, step: int) -> str:
        """Gives the name of the timer whose timeout the diagram shows at this step, or ""."""
        stimulus = self.steps[step][1] if step in self.steps else None
        if isinstance(stimulus, TimedOut) and self.window.beside(step).get("note") != "":
            return stimulus[0]
        return ""

    def _builds_on(self, step: int, earlier: int) -> bool:
        return not {name for name, _ in self.events[earlier].state}.isdisjoint(
            self._fields_read(step)
        )

    def last_discard(self, step: int) -> int | None:
        """Finds the last timeout that gives up a value of this step, after failed attempts."""
        if step not in self.steps:
            return None
        known = set(_texts(self.steps[step][0]))
        new = set(_texts(tuple(value for _, value in self.events[step].state))) - known
        for later in reversed(self.steps):
            if later <= step or not new:
                break
            if not self._timer_of(later):
                continue
            event = self.events[later]
            role = self.window.machine.places[event.node or ""].seat.role
            old = tuple(self.steps[later][0][role.field_numbers[name]] for name, _ in event.state)
            before, after = Counter(_texts(old)), Counter(_texts(tuple(v for _, v in event.state)))
            if not new.isdisjoint(before - after) and list(self.attempts_before(later)):
                return later
        return None

    def writers_read(self, step: int) -> list[int]:
        """Finds the steps that last wrote the fields that this one reads."""
        if step not in self._reads:
            found = set()
            for field in self._fields_read(step):
                writers = self._writers.get((self.events[step].node or "", field), [])
                if earlier := bisect_left(writers, step):
                    found.add(writers[earlier - 1])
            self._reads[step] = sorted(seq for seq in found if self.has_acted(seq))
        return self._reads[step]

    def has_acted(self, seq: int | None) -> bool:
        """Tells whether the event is a step in the window, and not just the start of its node."""
        return seq in self.steps and self.events[seq].kind != "node-started"

    def _fields_read(self, step: int) -> list[str]:
        """Runs the handler again, up to its first random choice. History variables do not count."""
        place = self.window.machine.places[self.events[step].node or ""]
        state, stimulus = self.steps[step]
        method, arguments = handler_for(place.seat.role.handlers, stimulus)
        reads = FieldsRead(state)
        desk = Desk((), stimulus.clock if isinstance(stimulus, TimedOut) else 0)
        try:
            if method is not None:
                method(place.thawed(cast("State", reads), desk), *arguments)
        except Interrupted:
            raise
        except Exception, SystemExit, Toss:  # noqa: S110 (the fields read so far still count)
            pass
        fields = place.seat.role.fields
        return [fields[number].name for number in reads if not fields[number].ghost]

    def _parents(self, step: int) -> Iterator[tuple[float, int | None, int | None]]:
        """Lists the cost, the earlier step, and the message between the two."""
        for message in self.inbox[step]:
            is_heartbeat = self.is_quiet(message) and not self.events[step].state
            cost = HEARTBEAT_COST if is_heartbeat else MESSAGE_COST
            yield cost, self.sending_step.get(message), message
        if (setter := self.timer_setter(step)) is not None and self.has_acted(setter):
            repeats = self.events[setter].kind == "timer-fired"
            yield REPEATING_TIMER_COST if repeats else TIMER_COST, setter, None
        for writer in self.writers_read(step):
            yield FIELD_COST, writer, None

    def towards(self, goals: Iterable[int]) -> dict[int, Link]:
        """Finds the steps on which the goals depend, each with its shortest way to one of them."""
        found: dict[int, Link] = {}
        queue = [(0.0, goal, -1, -1) for goal in sorted(goals) if goal in self.steps]
        while queue and len(found) < STEPS_MAX:
            distance, step, child, message = heappop(queue)
            if step in found:
                continue
            pause()
            found[step] = Link(
                distance, child if child >= 0 else None, message if message >= 0 else None
            )
            for cost, parent, between in self._parents(step):
                if parent is not None:
                    entry = (distance + cost, parent, step, -1 if between is None else between)
                    heappush(queue, entry)
        return found

    def chain(self, step: int | None) -> Iterator[int]:
        """Follows what has set off a step back to a request or a timeout: steps and messages."""
        while step is not None and step in self.steps:
            yield step
            event = self.events[step]
            if event.kind == "message-delivered" and self.inbox[step]:
                (message,) = self.inbox[step]
                if self.is_quiet(message) and not event.state:
                    return
                yield message
                step = self.sending_step.get(message)
            elif (setter := self.timer_setter(step)) is not None:
                is_own = self.has_acted(setter) and self.events[setter].kind != "timer-fired"
                step = setter if is_own else max(self.writers_read(step), default=None)
            else:
                return

    def question_of(self, message: int) -> int | None:
        """Finds the message that a reply answers: the latest one from its receiver."""
        if self.look(message)["weight"] != "reply":
            return None
        reply, latest = self.events[message], None
        for earlier in self.messages.values():
            if earlier >= message:
                break
            sent, end = self.events[earlier], self.end.get(earlier, message)
            is_from_receiver = (sent.sender, sent.receiver) == (reply.receiver, reply.sender)
            if not is_from_receiver or end >= message or self.events[end].by:
                continue
            if end == self.sending_step.get(message):
                return earlier
            latest = earlier
        return latest

    def answers_before_window(self, seq: int) -> bool:
        """Tells whether this event sends the reply to a message from before the window."""
        step = self.sending_step.get(seq)
        if step is None or self.look(seq)["weight"] != "reply":
            return False
        return self.events[step].kind == "message-delivered" and not self.inbox[step]

    def counted(self, step: int) -> list[int]:
        """Finds the messages that a step handles, and the equal ones that are counted with it."""
        found = list(self.inbox[step])
        if self.events[step].kind != "message-delivered" or not found:
            return found
        kind, phase = self._kind(found[0]), self.look(found[0]).get("phase")
        quorum = self.window.beside(step).get("quorum")
        senders, pending = {self.events[found[0]].sender}, [step]
        while pending:
            for writer in self.writers_read(pending.pop()):
                for message in self.inbox[writer]:
                    sender = self.events[message].sender
                    is_alike = self._kind(message) == kind and sender not in senders
                    if quorum is None:
                        is_same_phase = self.look(message).get("phase") == phase
                        is_counted = is_same_phase and writer not in self.labelled
                    else:
                        is_counted = sender in quorum["have"]
                    if is_alike and is_counted and not self.is_quiet(message):
                        found.append(message)
                        senders.add(sender)
                        pending.append(writer)
        return found

    def _kind(self, message: int) -> str:
        event = self.events[message]
        body = event.body or event.honest
        return body.kind if body else ""

    def broadcast_of(self, message: int) -> list[int]:
        """Lists the messages of the same kind that leave in the same step, this one included."""
        step = self.sending_step.get(message)
        sends = [message] if step is None else self.sends[step]
        return [other for other in sends if self._kind(other) == self._kind(message)]

    def is_all_to_all(self, message: int) -> bool:
        """Tells whether more than two nodes broadcast this kind of message at about its tick."""
        tick, kind = self.events[message].at, self._kind(message)
        senders = set()
        for other in self.messages.values():
            is_alike = abs(self.events[other].at - tick) <= 1 and self._kind(other) == kind
            if is_alike and len(self.broadcast_of(other)) > 1:
                senders.add(self.events[other].sender)
        return len(senders) > 2


def _texts(value: object) -> Iterator[str]:
    """Lists the strings in a value of a node's state."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, Mapping):
        yield from _texts(tuple(value.items()))
    elif isinstance(value, tuple | frozenset):
        for part in value:
            yield from _texts(part)
