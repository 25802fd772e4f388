"""Finds the request of a reply and the votes of a decision, and adds them to a picture.

A picture is a set of events. As in `Dependencies`, a message is given by the number of its send.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from collections.abc import Set as AbstractSet
from functools import cache
from typing import Final

from protocols.kernel.common.event_kinds import SENDS
from protocols.kernel.common.twins import identity
from protocols.story.short_version.dependencies import Dependencies

SAME_KIND_WEIGHT: Final = 1.5
"""in equal fields. A proposal of the same block can count as a vote; a vote for another cannot."""


class Causes:
    """What each event of a window needs. It runs no handler, and remembers its answers."""

    def __init__(self, graph: Dependencies) -> None:
        self.graph, self._events = graph, graph.events
        self._received: defaultdict[str, list[int]] = defaultdict(list)  # by their receivers
        for message in graph.receiving_step:
            self._received[self._events[message].receiver or ""].append(message)
        turns = (seq for seq in range(graph.window.stop) if self._events[seq].kind == "node-turned")
        self._turned_at = {self._events[seq].node: seq for seq in reversed(list(turns))}
        self.request_of = cache(self._request_of)
        self.votes_of = cache(self._votes_of)
        self.labels_of = cache(self._labels_of)

    def completed(
        self, events: Iterable[int], earlier: AbstractSet[int] = frozenset()
    ) -> frozenset[int]:
        """Adds the causes that are neither among the events nor in the `earlier` pictures."""
        drawn = self.with_ends(events)
        while True:
            known = drawn | earlier
            requests = {self.request_of(seq) for seq in drawn if self._events[seq].kind in SENDS}
            missing = {seq for seq in requests if seq is not None} - known
            missing = missing or self._next_votes(drawn, known)
            if not missing:
                return drawn
            drawn |= self.with_ends(missing)

    def with_ends(self, events: Iterable[int]) -> frozenset[int]:
        """Adds the event that delivers or drops each message."""
        given = frozenset(events)
        return given | {self.graph.end[seq] for seq in given if seq in self.graph.end}

    def _next_votes(self, drawn: AbstractSet[int], known: AbstractSet[int]) -> set[int]:
        """Takes the decision that lacks the fewest votes, so that it stands for those alike."""
        lacking = [
            (len(missing), step, missing)
            for step in self.decisions(drawn)
            if (missing := set(self.votes_of(step)) - known) and self.example(step, known) is None
        ]
        return min(lacking)[2] if lacking else set()

    def decisions(self, drawn: AbstractSet[int]) -> list[int]:
        """Lists the steps with a quorum that have a mark, or that seem to act on a single vote.

        A traitor needs no votes for what it does.
        """
        graph = self.graph
        return sorted(
            step
            for step in drawn
            if self.votes_of(step)
            and step <= self._turned_at.get(self._events[step].node, step)
            and (
                step in graph.labelled
                or not (drawn.isdisjoint(graph.inbox[step]) or drawn.isdisjoint(graph.sends[step]))
            )
        )

    def has_votes(self, step: int, known: AbstractSet[int]) -> bool:
        """Tells whether all messages that the step has counted are drawn."""
        return all(vote in known for vote in self.votes_of(step))

    def example(self, step: int, known: AbstractSet[int]) -> int | None:
        """Finds a drawn decision of another node that is like this one and has its votes."""
        complete = (one for one in known if self.votes_of(one) and self.has_votes(one, known))
        return min((one for one in complete if self.are_alike(step, one)), default=None)

    def are_alike(self, step: int, other: int) -> bool:
        """Tells whether two nodes decide the same, in one tick or on equal messages."""
        one, two = self._events[step], self._events[other]
        if one.node == two.node or self.labels_of(step) != self.labels_of(other):
            return False
        first, second = (self.graph.window.beside(seq).get("quorum") for seq in (step, other))
        if not (first and second) or first["needed"] != second["needed"]:
            return False
        is_same_message = one.body is not None and one.body == two.body
        return type(one.body) is type(two.body) and (one.at == two.at or is_same_message)

    def _labels_of(self, step: int) -> frozenset[str]:
        marks = self.graph.window.beside(step).get("marks", ())
        return frozenset(mark.get("label") or "" for mark in marks if mark["seq"] == step) - {""}

    def _votes_of(self, step: int) -> tuple[int, ...]:
        """Finds a message for each voter. A vote that others have passed on has none."""
        quorum = step in self.graph.steps and self.graph.window.beside(step).get("quorum")
        if not quorum:
            return ()
        node, votes = self._events[step].node or "", []
        for voter, times in Counter(quorum["have"]).items():
            sent = list(self._received_from(voter, node, step))
            if voter == identity(node):  # its own vote is a message only in some protocols
                kind = type(self._events[step].body)
                sent = [one for one in sent if type(self._events[one].body) is kind]
            votes += sorted(sent, key=lambda one: self._likeness(one, step))[-times:]
        return tuple(votes)

    def _received_from(self, sender: str, node: str, step: int) -> Iterator[int]:
        for message in self._received[node]:
            origin = self._events[message].sender or ""
            if self.graph.receiving_step[message] <= step and sender in (origin, identity(origin)):
                yield message

    def _likeness(self, message: int, step: int) -> tuple[bool, bool, float, int]:
        """A counted message has changed the node's state, and resembles the last one counted."""
        handler = self.graph.receiving_step[message]
        body, last = self._events[message].body, self._events[step].body
        likeness = 0.0
        if body is not None and last is not None:
            equal = len(set(body.pairs()).intersection(last.pairs()))
            likeness = equal + SAME_KIND_WEIGHT * (type(body) is type(last))
        return handler == step, bool(self._events[handler].state), likeness, handler

    def _request_of(self, message: int) -> int | None:
        """A reply may be put off, or go to a third node, as a vote goes to the next leader."""
        graph, reply = self.graph, self._events[message]
        weight, step = graph.look(message)["weight"], graph.sending_step.get(message)
        if weight == "request" or step is None:
            return None
        asked = list(self._received_from(reply.receiver or "", reply.sender or "", step))
        handled = graph.inbox[step] if self._events[step].kind == "message-delivered" else []
        if handled and handled[0] in asked:
            answers_it = weight == "reply" or not is_reply(graph, handled[0])
            return handled[0] if answers_it else None
        if weight == "quiet":
            return None
        requests = [one for one in asked if not is_reply(graph, one)]
        requests = [one for one in requests if not graph.is_quiet(one)] or requests
        if requests and not (handled and self._is_answered(requests[-1], message)):
            return requests[-1]
        passes_on = handled and (requests or not self.votes_of(step))
        return handled[0] if passes_on else None

    def _is_answered(self, request: int, reply: int) -> bool:
        """Tells whether the request's handler has already sent a message of the reply's kind."""
        sent = self.graph.sends[self.graph.receiving_step[request]]
        return any(type(self._events[one].body) is type(self._events[reply].body) for one in sent)


def is_reply(graph: Dependencies, message: int) -> bool:
    """The reply to a heartbeat is drawn as a heartbeat. A broadcast replies to nobody."""
    if not graph.is_quiet(message):
        return bool(graph.look(message)["weight"] == "reply")
    step = graph.sending_step.get(message)
    goes_back = step is not None and graph.events[step].sender == graph.events[message].receiver
    return goes_back and len(graph.broadcast_of(message)) == 1
