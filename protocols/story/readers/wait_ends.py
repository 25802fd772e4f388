"""Finds the tick at which a wait is over, which is often long after the repair."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.world_state import Pair
from protocols.story.facts.account import BLOCKED
from protocols.story.readers.journal import Served
from protocols.story.readers.moments import is_by_user
from protocols.story.readers.network_views import Moments
from protocols.story.readers.situation import ProblemKey
from protocols.story.readers.steps import held_by


class WaitEnds:
    """Follows a run from the tick at which its situation stops being Waiting or Stuck.

    The wait is over when the nodes that a fault has hindered no longer wait for the nodes that were
    out of reach. The rest of their work is not part of the wait. If no node was hindered and there
    is no client, it is over at once.

    A client is a node that has declared a wait ever since it got a request. At the latest, the wait
    is over when the clients of that tick are served. Without a client, that is when no liveness
    property is pending, and in a protocol without such properties, when no node waits.
    """

    def __init__(self, *, has_liveness: bool) -> None:
        """Reads nothing yet. A shallow copy is independent."""
        self._has_liveness = has_liveness
        self._waiting: Mapping[str, frozenset[str]] = {}  # for whom each node waits
        self._away = frozenset[str]()  # down or paused during the wait
        self._cut = frozenset[Pair]()  # the channels that were blocked at its last moment
        self._hindered: Mapping[str, frozenset[str]] | None = None  # None if one has given up
        self._clients = frozenset[str]()
        self._holders = frozenset[str]()
        self._was_blocked = False
        self._unblocked_at: int | None = None  # None unless it looks for the end of a wait
        self._awaited = frozenset[str]()  # the clients of that tick that still wait
        self._served_at: int | None = None  # the latest tick at which such a client was served

    def read(
        self,
        event: Event,
        seq: int,
        news: Mapping[str, Any],
        problem: ProblemKey | None,
        moments: Moments,
    ) -> Served | None:
        """Gives the journal's entry if the wait ends here. `problem` is shown after the event."""
        if event.node and ("waits" in news or "status" in news or event.kind == "request-made"):
            self._read_node(event, event.node, news, moments)
        is_blocked = problem is not None and problem.word in BLOCKED
        if is_blocked:
            self._unblocked_at, self._hindered = None, None
            earlier = self._away if self._was_blocked else frozenset[str]()
            self._away = earlier | moments.past.down | moments.past.paused
            self._cut = moments.traffic.blocked
        elif self._was_blocked:
            self._unblocked_at, self._awaited = event.at, self._clients
            hindered = self._find_hindered()
            self._hindered = hindered if hindered or not self._clients else None
        self._was_blocked = is_blocked
        unblocked_at, goes_on = self._unblocked_at, self._hindered == {}
        if unblocked_at is None or (self._awaited and not goes_on):
            return None
        is_busy = moments.pending if self._has_liveness else self._waiting
        if goes_on or self._served_at == event.at or not is_busy:
            self._unblocked_at = None
            return Served(seq, event.at, unblocked_at)
        if event.at > unblocked_at and is_by_user(event):
            self._unblocked_at = None  # what is pending from now on may be the user's doing
        return None

    def _find_hindered(self) -> dict[str, frozenset[str]]:
        """For each waiting node, the nodes that a fault has kept it from."""
        returned = self._away.intersection(self._waiting)
        found = {node: self._waiting[node] for node in returned}
        for node, others in self._waiting.items():
            # A node that has returned says itself what it lacks, so a wait for it adds nothing.
            if node not in returned and not others <= returned:
                apart = (one for one in others if {(node, one), (one, node)} & self._cut)
                found[node] = (others & self._away).union(apart)
        return {node: others for node, others in found.items() if others}

    def _read_node(
        self, event: Event, node: str, news: Mapping[str, Any], moments: Moments
    ) -> None:
        if "waits" in news:
            waits = {node: frozenset(news["waits"]["of"])} if news["waits"] else {}
            self._waiting = _without(self._waiting, node) | waits
        if event.kind == "request-made" and node in self._waiting:
            self._clients |= {node}
        holds = bool(held_by(moments.past, node).name)
        # A leader that steps down no longer waits for its command, but has not been served.
        has_given_up = event.kind == "node-crashed" or (node in self._holders and not holds)
        self._holders = self._holders | {node} if holds else self._holders - {node}
        if self._hindered and node in self._hindered:
            if has_given_up:
                self._hindered = None
            elif self._hindered[node].isdisjoint(self._waiting.get(node, ())):
                self._hindered = _without(self._hindered, node)
        if node in self._clients and (has_given_up or node not in self._waiting):
            if not has_given_up and (self._was_blocked or node in self._awaited):
                self._served_at = event.at
            self._clients -= {node}
            self._awaited -= {node}


def _without(waits: Mapping[str, frozenset[str]], node: str) -> dict[str, frozenset[str]]:
    return {one: others for one, others in waits.items() if one != node}
