"""Which properties have nothing to judge. This follows from the events, and changes no verdict."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final, Self

from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.property import Nature, Property, View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.simulation.event import Event
from protocols.story.readers.network_views import Moments, ends_step
from protocols.story.words.faults import nodes_named
from protocols.views.watched_nodes import copied_nodes, follows_unread

Unjudged = dict[str, str]
"""the reason, by the name of the property; it counts only while the property's status is “holds”"""
NEVER_MET: Final = "Nothing in this run has tested this property."
NOT_MET: Final = "This property does not apply at the moment."
NOBODY_RUNS: Final = "No honest node is running."


class Premises:
    """Reads each event after the moments have read it.

    It has nodes of its own, so that the fields which a premise reads do not outdate the situation.
    """

    def __init__(self, moments: Moments) -> None:
        self.moments = moments
        self._protocol = moments.past.machine.protocol
        self._claims = [p for p in self._protocol.properties if p.nature is not Nature.WITNESS]
        self._unmet = [p for p in self._claims if p.premise and p.nature is Nature.SAFETY]
        self._nodes: dict[str, Node[Any]] = {}
        self._circumstances: tuple[object, ...] = ()
        self._is_outdated = True
        self.unjudged: Unjudged = {p.name: NEVER_MET for p in self._claims if p.premise}

    def copy(self, moments: Moments) -> Self:
        """A copy that follows a copy of the moments."""
        made = shallow_copy(self)
        made.moments, made._nodes = moments, copied_nodes(self._nodes)
        return made

    def note_moment(self) -> None:
        """To be called when the moments have another view."""
        moments, view = self.moments, self.moments.moment()
        now = (view.down, view.traitors, view.idle, moments.pending, moments.is_starting)
        if now != self._circumstances or moments.past.twins:
            self._circumstances, self._is_outdated = now, True

    def read(self, events: Sequence[Event], number: int) -> bool:
        """Whether `unjudged` belongs beside the event. Raises ProtocolMistake."""
        event, before = events[number], self.unjudged
        node = self._nodes.get(event.node or "") if event.state else None
        if node and not follows_unread(node, event, self.moments.past.states[node.id]):
            del self._nodes[node.id]
            self._is_outdated = True
        if self._is_outdated and ends_step(events, number) and not self.moments.is_starting:
            self._update()
        if self.unjudged and (number == 0 or event.kind == "property-satisfied"):
            return True
        return self.unjudged != before

    def _update(self) -> None:
        past, idle = self.moments.past, self.moments.moment().idle
        self._nodes = {
            node: self._nodes.get(node) or place.thawed(past.states[node], None)
            for node, place in past.machine.places.items()
        }
        view = past.judged_view(self._nodes, idle=idle)
        self._unmet = [one for one in self._unmet if not self._is_met(one, view)]
        self.unjudged = {one.name: why for one in self._claims if (why := self._why(one, view))}
        self._is_outdated = False

    def _why(self, one: Property, view: View) -> str:
        if one.nature is Nature.SAFETY:
            if ids := trusted_traitors(self._protocol, one, sorted(view.traitors)):
                return f"Not judged while {nodes_named(self._protocol, ids[:1])} is a traitor."
            return NEVER_MET if one in self._unmet else ""
        if one.name in self.moments.pending:
            return ""
        twins = self.moments.twin_views()
        views = twins or (view,)
        is_running = any(each.nodes.keys() - each.down - each.traitors for each in views)
        if not one.premise:
            return "" if is_running else NOBODY_RUNS
        met = [each for each in views if self._is_met(one, each)]
        if twins or one.name in self.unjudged:
            # The status may come from another view, or from the tick before the premise was met.
            met = [each for each in met if self._is_reached(one, each)]
        return "" if met else NOT_MET if is_running else NOBODY_RUNS

    def _is_met(self, one: Property, view: View) -> bool:
        assert one.premise
        try:
            return bool(one.premise(self._protocol, view))
        except (Exception, SystemExit) as error:
            context = f"in the premise of the property `{one.name}`"
            raise self.moments.past.machine.mistake(error, context) from error

    def _is_reached(self, one: Property, view: View) -> bool:
        try:
            return one.judge(self._protocol, view) is None
        except Interrupted:
            raise
        except Exception, SystemExit:
            return False  # Authors write properties for the end of a tick.


class PremisesAhead:
    """Follows only the premises through events that have no annotations yet."""

    def __init__(self, premises: Premises, count: int) -> None:
        """`premises` has read so many events, and stays as it is."""
        past = premises.moments.past.copy()
        past.keep_no_messages()
        self._premises, self.count = premises.copy(premises.moments.copy(past)), count

    def unjudged_after(self, events: Sequence[Event], count: int) -> Unjudged:
        """`count` must not be below that of the call before."""
        premises, moments = self._premises, self._premises.moments
        for number in range(self.count, count):
            event = events[number]
            if not moments.past.skip(event):
                moments.past.read(event)
            if not moments.skip(event) and moments.read(events, number):
                premises.note_moment()
            premises.read(events, number)
        self.count = count
        return premises.unjudged


def trusted_traitors(protocol: Protocol, one: Property, traitors: Sequence[str]) -> list[str]:
    """Those of the traitors whose records the property needs."""
    return [node for node in traitors if issubclass(protocol.places[node].seat.role, one.trusts)]
