"""Reads the events of a run as steps of nodes, each with all messages that came before it."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import NamedTuple

from protocols import Run
from protocols.kernel import Message, Quorum, Step
from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.diagram import DeclaredQuorums

STEP_KINDS = frozenset(
    {
        "node-started",
        "message-delivered",
        "timer-fired",
        "request-made",
        "round-started",
        "node-crashed",
        "node-recovered",
    }
)


class Sent(NamedTuple):
    """A message as it was sent, in the event with this `number`.

    `answers` is the message that its sender was handling, if any. So a check can tell which
    request has caused an answer without trusting the numbers in the messages.
    """

    sender: str
    receiver: str
    message: Message
    number: int
    answers: Sent | None


@dataclass
class History:
    """What the nodes have sent and received, also before a crash. Keys are a node and a kind."""

    sent: dict = field(default_factory=lambda: defaultdict(list))
    received: dict = field(default_factory=lambda: defaultdict(list))
    notes: dict = field(default_factory=lambda: defaultdict(dict))
    """for each check, what it wants to remember during this run"""
    traitors: set = field(default_factory=set)
    """the nodes that lie or have lied"""


@dataclass(frozen=True, kw_only=True)
class RunStep(Step):
    """A step in the event with this `kind` and `number`. A crash is a step too.

    `delivery` is the message that it handles, and `sends` has those that it sends. A crash right
    after a send, or before the node's start, cuts the step short. `timers` has the names of the
    node's timers that run after it. `fault` names a crash's hardware fault, such as “powerloss”.
    """

    kind: str
    number: int
    at: int
    fault: str
    has_changed: bool
    delivery: Sent | None
    sends: list[Sent]
    timers: set[str]
    history: History
    is_cut_short: bool = False

    @property
    def node(self) -> str:
        return self.after.id

    @cached_property
    def quorum(self) -> Quorum | None:
        """The quorum that decides this step, as the protocol declares it for the diagram."""
        protocol = self.after.protocol
        if not self.has_changed or self.kind == "node-crashed":
            return None
        declared = declared_in(type(protocol), DeclaredQuorums)
        return declared.quorum_of(protocol, self) if declared else None

    def sending(self, kind: type[Message]) -> list[Sent]:
        """Lists the messages of this kind that the step sends."""
        return [sent for sent in self.sends if sent.message.kind == kind.kind]

    def sent_before(self, kind: type[Message], node: str = "") -> list[Sent]:
        """Lists those that the step's node, or else `node`, has sent in earlier steps."""
        return self.history.sent[node or self.node, kind.kind]

    def received(self, kind: type[Message]) -> list[Sent]:
        """Lists those that the node has received, in this step too."""
        return self.history.received[self.node, kind.kind]


class StepReader:
    """Reads one run without twins, and may go on with a branch that has the same past."""

    def __init__(self):
        self._history, self._states, self._in_flight, self._count = History(), {}, {}, 0
        self._timers = defaultdict(set)

    def new_steps(self, run: Run) -> Iterator[RunStep]:
        """Yields the steps since the last call, except those of nodes that have ever lied."""
        step = None
        for number in range(self._count, len(run.events)):
            event = run.events[number]
            if event.node is None:  # a branch does not have the events that have ended the run
                continue
            self._count = number + 1
            if event.kind == "message-sent":
                sent = Sent(event.sender, event.receiver, event.body, number, step.delivery)
                self._in_flight[event.message] = sent
                step.sends.append(sent)
            elif event.kind == "timer-set":
                self._timers[event.node].add(_timer_of(event))
            elif event.kind == "timer-cancelled":
                self._timers[event.node].discard(_timer_of(event))
            elif event.kind == "node-turned":
                yield from self._finished(step)
                step = None
                self._history.traitors.add(event.node)
            elif event.kind == "node-crashed" and step and step.node == event.node:
                yield from self._finished(replace(step, is_cut_short=True))
                step = self._step(run, event, number)
            elif event.kind in STEP_KINDS:
                yield from self._finished(step)
                step = self._step(run, event, number)
        yield from self._finished(step)

    def _finished(self, step):
        if step is None:
            return
        if step.node not in self._history.traitors:
            yield step
        for sent in step.sends:
            self._history.sent[sent.sender, sent.message.kind].append(sent)

    def _step(self, run, event, number):
        place, more = run.machine.places[event.node], dict(event.more)
        old = self._states.get(event.node) or place.fresh()
        new = list(old)
        for name, value in event.state:
            new[place.seat.role.field_numbers[name]] = value
        self._states[event.node] = tuple(new)
        before = place.thawed(old, None)
        after = place.thawed(self._states[event.node], None) if event.state else before
        timer, delivery = _timer_of(event) if event.kind == "timer-fired" else "", None
        self._timers[event.node].discard(timer)
        if event.kind == "node-crashed":
            self._timers[event.node].clear()
        if event.kind == "message-delivered":
            delivery = self._in_flight[event.message.partition("*")[0]]
            self._history.received[event.node, event.body.kind].append(delivery)
        return RunStep(
            before,
            after,
            message=event.body,
            sender=event.sender or "",
            timer=timer,
            request=more.get("request", ""),
            args=more.get("args", {}),
            kind=event.kind,
            number=number,
            at=event.at,
            fault=more.get("fault", ""),
            has_changed=bool(event.state),
            delivery=delivery,
            sends=[],
            timers=self._timers[event.node],
            history=self._history,
        )


def _timer_of(event):
    return dict(event.more)["timer"].split(".")[1]
