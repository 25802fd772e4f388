"""Follows a run from step to step, and gives the NetworkView after each step that can matter."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final, Self

from protocols.kernel.authoring.network_view import NetworkView
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.strategy import person
from protocols.kernel.common.event_kinds import EFFECTS, MESSAGE_EVENTS, TIMER_EVENTS
from protocols.kernel.common.twins import identity, second_copy
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.execution.twin_verdicts import TwinViews
from protocols.kernel.simulation.event import Event, copied_node
from protocols.story.facts.traffic import Traffic
from protocols.story.facts.twin_activity import TwinActivity
from protocols.story.readers.request_button import usual_request_of
from protocols.views.past import Past
from protocols.views.watched_nodes import copied_nodes, follows_unread

ROUTINE: Final = MESSAGE_EVENTS | TIMER_EVENTS | {"coin-tossed"}
HEARTBEAT: Final = frozenset({"message-sent", "message-delivered", "timer-set"})


class Moments:
    """Reads each event after the past has read it.

    `pending` has the names of the liveness properties that the last check did not find reached.
    `delays` has the network's shortest and longest delay.
    """

    def __init__(self, past: Past, delays: tuple[int, int] = (1, 1)) -> None:
        protocol = past.machine.protocol
        usual = usual_request_of(protocol)
        self.past = past
        self.traffic = Traffic(past.titles, delays)
        self.twin_activity = TwinActivity()
        self.now = 0
        self.usual_request = usual.request if usual else ""
        self.requested = ""
        self.strategies: dict[str, str] = {}  # of the traitors
        self.pending = frozenset(p.name for p in protocol.properties if p.nature is Nature.LIVENESS)
        self._rounds = protocol.rounds()
        self._in_rounds = frozenset(past.states if self._rounds else ())  # before their last step
        self._nodes = {one: self._thawed(one) for one in past.states}
        self._outdated = True
        self._was_idle = self._was_at_rest = self._is_settled = False

    def copy(self, past: Past) -> Self:
        """A copy that follows a copy of the past."""
        made = shallow_copy(self)
        made.past, made.traffic = past, self.traffic.copy()
        made._nodes = copied_nodes(self._nodes)
        return made

    def skip(self, event: Event) -> bool:
        """Reads the event if it changes nothing that the protocol has read; else returns False."""
        traffic = self.traffic
        if (
            not self._is_settled
            or event.state
            or event.kind not in HEARTBEAT
            or traffic.is_read(event)
        ):
            return False
        traffic.read(event)
        if self.past.twins:
            self._follow_twins(event)
        return True

    def read(self, events: Sequence[Event], number: int) -> bool:
        """Whether the event ends a step after which the protocol may see another NetworkView.

        Within a step a token is neither held nor sent, for example, so only whole steps count.
        """
        event, traffic = events[number], self.traffic
        traffic.read(event)
        if event.kind not in ROUTINE:
            self._read_rare(event)
        if self.past.twins:
            self._follow_twins(event)
        if event.state or (event.withheld and event.kind == "timer-fired"):
            self._refresh(event)
        self._outdated = self._outdated or traffic.is_read(event)
        self._is_settled = bool(traffic.timers) and not (self._outdated or self._was_at_rest)
        if self._is_settled or not ends_step(events, number):
            return False
        is_at_rest = self._is_at_rest()
        changed = self._outdated or is_at_rest != self._was_at_rest
        self.now, self._outdated, self._was_at_rest = event.at, False, is_at_rest
        self._was_idle = is_at_rest and not self.past.paused
        return changed

    def outdate(self) -> None:
        """The step that is being read counts as a change."""
        self._outdated = True

    def moment(self, broken: frozenset[str] = frozenset()) -> NetworkView:
        """The nodes and the network after the last step."""
        past, idle = self.past, self._was_idle
        view = past.judged_view(self._nodes, idle=idle)
        return NetworkView(view, self.traffic, past.paused, broken, self.requested)

    def resumed(self) -> Self:
        """These moments as they would be if all pauses ended now. They must not read events."""
        made = shallow_copy(self)
        made.past, made._was_idle = shallow_copy(self.past), self._was_at_rest
        made.past.paused = frozenset()
        return made

    def with_one_copy(self, *, second: bool) -> NetworkView:
        """As `moment`, for code that expects no traitor: one copy of each twin is the node."""
        past, nodes = self.past, self._nodes
        if not past.twins:
            return self.moment()
        if second:
            places, states = past.machine.places, past.states
            nodes = nodes | {n: places[n].thawed(states[second_copy(n)], None) for n in past.twins}
        view = past.view_of(nodes)._replace(quiet=self._was_idle, idle=self._was_idle)
        return NetworkView(view, self.traffic, past.paused, frozenset(), self.requested)

    def twin_views(self) -> TwinViews | None:
        """None unless the run has a twin, and the protocol expects no traitor."""
        if self.past.expects_traitors or not self.past.twins:
            return None
        return TwinViews(self.moment(), *(self.with_one_copy(second=s) for s in (False, True)))

    @property
    def is_starting(self) -> bool:
        """Whether a node that runs has not handled its start yet."""
        return bool(self.past.unstarted - self.past.paused)

    def _is_at_rest(self) -> bool:
        """Whether the nodes are idle, or would be if no node were paused."""
        past = self.past
        busy = past.unstarted or self._in_rounds - past.down
        return not busy and self.traffic.is_at_rest()

    def _read_rare(self, event: Event) -> None:
        self._outdated, details = True, dict(event.more)
        match event.kind:
            case "request-made" if details["request"] == self.usual_request:
                self.requested = identity(event.node or "")
                self.twin_activity = self.twin_activity.at_request()
            case "node-turned" if "sides" in details:
                self.twin_activity = TwinActivity(used=self.twin_activity.used)
                self.strategies = {event.node or "": person.__name__} | self.strategies
            case "node-turned":
                self.strategies = self.strategies | {event.node or "": details["strategy"]}
            case "property-pending":
                self.pending |= {details["property"]}
            case "property-satisfied":
                self.pending -= {details["property"]}
            case "round-started" if details["round"] > self._rounds:
                self._in_rounds -= {event.node}
            case "run-ended" if details["reason"] == "quiescence":
                self._in_rounds = frozenset()

    def _follow_twins(self, event: Event) -> None:
        if identity(event.node or "") in self.past.twins:
            self.twin_activity = self.twin_activity.after(event)

    def _refresh(self, event: Event) -> None:
        node = event.node or ""
        if self.past.twins:  # the fields that are read of a twin's copies are not followed
            self._outdated = True
            if node not in self._nodes:
                return
        if not follows_unread(self._nodes[node], event, self.past.states[node]):
            self._nodes[node], self._outdated = self._thawed(node), True

    def _thawed(self, node: str) -> Node[Any]:
        return self.past.machine.places[node].thawed(self.past.states[node], None)


def ends_step(events: Sequence[Event], number: int) -> bool:
    """A run has whole ticks. A crash right after a send is a part of the sender's step.

    A node becomes a twin in one step with the start of its second copy.
    """
    event = events[number]
    if number + 1 == len(events):
        return True
    after = events[number + 1]
    crash_in_step = after.kind == "node-crashed" and after.at == event.at and event.kind in EFFECTS
    goes_on = after.kind in EFFECTS or crash_in_step or copied_node(after)
    return not (goes_on or event.kind == "coin-tossed")
