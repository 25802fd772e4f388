"""Finds the key moments that the events of a run show: requests, outcomes and violations.

It reads only events, labels, statuses and properties. `key_moments.py` adds the faults, and chooses
the outcomes to list. playground/infrastructure/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

import re
from copy import copy
from functools import lru_cache
from typing import Any, Final, NamedTuple, Self

from protocols.kernel.authoring.node_status import Lasting
from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.twins import second_copy
from protocols.kernel.common.wording import capitalised
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.simulation.event import Event, sides_of
from protocols.story.readers.situation import ACTIONS, FAULTS
from protocols.story.readers.step_labels import in_plural
from protocols.story.words.events import timer_title
from protocols.story.words.faults import nodes_named
from protocols.views.past import ROUTINE

Json = dict[str, Any]
VALUES: Final = re.compile(r"“.*?”|\S*\d\S*|\b[a-zA-Z]\b")
SAME_OUTCOME_TICKS: Final = 10
"""within which nodes that take the same step share a moment"""
STEM_CHARACTERS: Final = 4
"""“leads” already says “leader”"""
HOLDERS_MAX: Final = 3
"""moments for one status between two changes by the user, because a token may circle for ever"""
USUAL_STEPS_MAX: Final = 3
"""moments for the usual steps after one request, because a status may count up for ever"""
USUAL: Final = "usual step to "


class Outcome(NamedTuple):
    """What these nodes have done since the tick `at`. `words` are those for one node."""

    key: str
    at: int
    nodes: tuple[str, ...]
    words: str
    is_major: bool = False


class Outcomes:
    """Between two changes by the user, steps that differ only in their values make one moment.

    Major outcomes are a new holder of a status, such as a leader, and a liveness property that is
    reached. Minor ones are the steps and timeouts that the run has not had before its first fault.
    While all goes well, what follows a request is only that request's consequence, and so is minor.
    """

    def __init__(self, protocol: Protocol, *, is_live: bool) -> None:
        self._protocol, self._is_live = protocol, is_live
        self._properties = {one.name: one for one in protocol.properties}
        self._has_fault = False
        self._change = Event(0, "")  # the user's latest
        self._traitors = frozenset[str | None]()
        self._usual = frozenset[str]()  # patterns from before the first fault
        self._told: dict[str, Outcome] = {}  # by pattern, since the latest change
        self._timeouts: dict[str, Outcome] = {}  # by title, since the latest fault or repair
        self._latest = ""  # the pattern of the last labelled step
        self._holders = frozenset[str]()
        self._keys: tuple[str, ...] = ()  # of the latest tick that has any, without their numbers

    def copy(self) -> Self:
        """A copy that can read other events."""
        made = copy(self)
        made._told, made._timeouts = dict(self._told), dict(self._timeouts)
        return made

    def read(self, event: Event, news: Json) -> Json | None:
        """The moment that begins or changes with the event. `news` has no marks of state views."""
        kind, node = event.kind, event.node or ""
        if event.by or event.honest or kind not in ROUTINE:
            if kind.startswith("property-"):
                return self._property(event)
            self._note_change(event)
        elif kind != "timer-fired" and ("arrow" in news or not news):
            return None  # nearly every event of a long run
        was_holder = node in self._holders
        if "status" in news:
            holds = (news["status"] or {}).get("lasts") == Lasting.HOLDING
            self._holders = self._holders | {node} if holds else self._holders - {node}
        if kind == "request-made":
            return self._request(event)
        if node in self._traitors or kind in ("coin-tossed", "node-recovered", "node-started"):
            return None
        label = next((mark["label"] for mark in news.get("marks", ())), news.get("note"))
        if was_holder != (node in self._holders):
            return None if was_holder else self._new_holder(event, label or "", news["status"])
        if label:
            return self._step(event, label, news.get("status"))
        return self._timeout(event, "status" in news) if kind == "timer-fired" else None

    @property
    def _is_routine(self) -> bool:
        return self._change.kind == "request-made" and not self._has_fault

    def _note_change(self, event: Event) -> None:
        is_fault = event.kind in FAULTS or event.by == "you"
        self._has_fault |= is_fault or bool(event.by or event.honest)
        if is_fault or event.kind in ACTIONS:
            self._change, self._told, self._latest = event, {}, ""
            if event.kind != "request-made":
                self._timeouts = {}
        if event.kind == "node-turned" and not sides_of(event):  # a twin does what its labels say
            self._traitors |= {event.node, second_copy(event.node or "")}

    def _request(self, event: Event) -> Json:
        details = dict(event.more)
        made = Request(event.node or "", details["request"], (*details["args"].items(),), event.at)
        key = self._new_key(event.at, "r")
        return {"key": key, "sort": "request", "text": "", "changes": [str(made)]}

    def _new_holder(self, event: Event, label: str, status: Json) -> Json | None:
        name = status["name"]
        # “Reserved” may be said of a thing that the node keeps, and not of the node.
        status_words = name if name.partition(" ")[0].endswith("ed") else f"is now {name}"
        words = label if in_plural(label) else status_words
        # A detail that gives the status its colour tells it from others: “term 2”.
        detail = status["detail"] if status["detail"] == status["colour"] else ""
        further = ["" if name[:STEM_CHARACTERS] in words else name, detail]
        if unsaid := [one for one in further if one not in words]:
            words += f" ({', '.join(unsaid)})"
        for number in range(HOLDERS_MAX):
            old = self._told.get(pattern := f"{number} {_pattern(name)}")
            if old is None or (old.words == words and self._holders.issuperset(old.nodes)):
                return self._add(pattern, event, words, is_major=not self._is_routine)
        return None

    def _step(self, event: Event, label: str, status: Json | None) -> Json | None:
        pattern = _pattern(label)
        if pattern in self._usual and pattern not in self._told:
            self._latest = ""
            return self._usual_step(event, label, status["name"]) if status else None
        if not self._has_fault:
            self._usual |= {pattern}
            if self._is_routine and not in_plural(label):  # a remark, such as “already has b”
                return None
        old = self._told.get(pattern)
        # Nodes that do different things in one tick may disagree.
        disagrees = old and old.words != label and old.at == event.at
        return self._add(f"{pattern} {label}" if disagrees else pattern, event, label)

    def _usual_step(self, event: Event, label: str, status: str) -> Json | None:
        """How far a request gets despite a fault: the steps that give nodes a new status."""
        if not (self._has_fault and self._change.kind == "request-made"):
            return None
        steps = [one for one in self._told if one.startswith(USUAL)]
        is_too_many = len(steps) >= USUAL_STEPS_MAX and USUAL + status not in steps
        return None if is_too_many else self._add(USUAL + status, event, label)

    def _add(self, pattern: str, event: Event, words: str, is_major: bool = False) -> Json | None:
        node, old = event.node or "", self._told.get(pattern)
        self._latest = pattern
        if old is None:
            new = Outcome(self._new_key(event.at, "o"), event.at, (node,), words, is_major)
        elif old.words != words or event.at - old.at > SAME_OUTCOME_TICKS:
            self._latest = ""
            return None
        elif node in old.nodes or not in_plural(words):
            return None
        else:
            new = old._replace(nodes=(*old.nodes, node))
        self._told[pattern] = new
        return self._json(new)

    def _timeout(self, event: Event, has_new_status: bool) -> Json | None:
        title = timer_title(self._protocol.places, dict(event.more)["timer"])
        if "timeout" not in title:
            return None
        if not self._has_fault:
            self._usual |= {title}
        if not self._has_fault or (title in self._usual and not has_new_status):
            return None
        node = event.node or ""
        old = self._timeouts.get(title) or Outcome(self._new_key(event.at, "o"), event.at, (), "")
        again = node in old.nodes
        new = (
            old._replace(words=" several times")
            if again
            else old._replace(nodes=(*old.nodes, node))
        )
        self._timeouts[title] = new
        text = f"The {title} of {nodes_named(self._protocol, new.nodes)} expires{new.words}."
        return None if new == old else _outcome_json(new.key, text, is_major=False)

    def _property(self, event: Event) -> Json | None:
        details, now = dict(event.more), event.at
        one, reason = self._properties[details["property"]], str(details.get("reason", ""))
        if event.kind == "property-violated":
            if self._is_live and one.nature is Nature.LIVENESS:
                return None
            text = f"{one.title} is violated: {reason}"
            return {"key": self._new_key(now, "v"), "sort": "violation", "text": text}
        # A crash makes some properties true, because they speak only of running nodes.
        if event.kind == "property-pending" or now == self._change.at or one.nature in self._told:
            return None
        self._told[one.nature] = Outcome("", now, (), "")
        if one.nature is Nature.WITNESS:
            is_news = self._has_fault and not {f"{now}o", f"{now}v"} & {*self._keys}
            return _outcome_json(self._new_key(now, "o"), reason, False) if is_news else None
        if last := self._told.get(self._latest):
            self._told[self._latest] = new = last._replace(is_major=not self._is_routine)
            return self._json(new) if new.is_major and not last.is_major else None
        if self._is_routine:
            return None
        return _outcome_json(self._new_key(now, "o"), "", is_major=True)

    def _json(self, one: Outcome) -> Json:
        who, plural = capitalised(nodes_named(self._protocol, one.nodes)), in_plural(one.words)
        text = (
            f"{who} {plural if one.nodes[1:] else one.words}." if plural else f"{who}: {one.words}."
        )
        return _outcome_json(one.key, text, one.is_major)

    def _new_key(self, tick: int, letter: str) -> str:
        first = f"{tick}{letter}"
        self._keys = (*(one for one in self._keys if one[:-1] == str(tick)), first)
        return first + (str(count) if (count := self._keys.count(first)) > 1 else "")


def _outcome_json(key: str, text: str, is_major: bool) -> Json:
    return {"key": key, "sort": "outcome", "text": text, "major": is_major}


@lru_cache(1_024)
def _pattern(words: str) -> str:
    """The words without their numbers and values."""
    return VALUES.sub("#", words)
