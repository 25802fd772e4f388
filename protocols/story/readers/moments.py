"""The annotations `moment` and `survived`. They need no replay, so they claim no cause."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.event_kinds import FAULTS
from protocols.kernel.common.wording import capitalised
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.world_state import Onset
from protocols.story.facts.account import Step, Weight
from protocols.story.facts.faults import incidents
from protocols.story.facts.violations import is_only_pending
from protocols.story.readers.situation import ACTIONS
from protocols.story.words.account import step_clause
from protocols.story.words.faults import clauses

Json = dict[str, Any]


class EventMoments:
    """Requests, violations, and the first decisive step of each kind after the user has acted.

    Its fields are immutable, so `copy.copy` gives a reader for other events.
    """

    def __init__(self, protocol: Protocol, *, is_live: bool) -> None:
        self._protocol, self._is_live = protocol, is_live
        self._kinds = frozenset[str]()
        self._keys: tuple[str, ...] = ()  # of the latest tick that has any, without their numbers

    def read(self, event: Event, step: Step | None) -> Json | None:
        """See EventMoment in playground/runs/wire/view_shapes.py."""
        protocol, details = self._protocol, dict(event.more)
        if is_by_user(event):
            self._kinds = frozenset()
        if event.kind == "request-made":
            args = (*details["args"].items(),)
            made = do.Request(event.node or "", details["request"], args, event.at)
            return self._moment(event, "request", "") | {"changes": [str(made)]}
        if event.kind == "property-violated":
            if is_only_pending(protocol, event, is_live=self._is_live):
                return None
            title = next(p.title for p in protocol.properties if p.name == details["property"])
            return self._moment(
                event, "violation", f"{title} is violated: {details.get('reason', '')}"
            )
        if not (step and step.is_honest) or step.weight < Weight.DECISIVE:
            return None
        if step.kind[0] in self._kinds:
            return None
        self._kinds |= {step.kind[0]}
        text = f"{step_clause(protocol, step)}."
        return self._moment(event, "outcome", text) | {"major": step.weight is Weight.HOLDER}

    def _moment(self, event: Event, sort: str, text: str) -> Json:
        first = f"{event.at}{sort[0]}"
        self._keys = (*(one for one in self._keys if one[:-1] == first[:-1]), first)
        count = self._keys.count(first)
        return {"key": f"{first}{count if count > 1 else ''}", "sort": sort, "text": text}


def is_by_user(event: Event) -> bool:
    """Whether the event shows a fault, its end or a request."""
    kind = event.kind
    return kind in FAULTS or kind in ACTIONS or kind == "node-resumed" or event.by == "you"


def present_faults(protocol: Protocol, effective: Mapping[str, Onset], now: Onset) -> str:
    """A sentence with the faults that last at this event, or end in its tick."""
    # A client keeps equal events with their annotations, so what no event shows must not count.
    unseen = ("request:", "delay:", "deliver:", "lag:", "fire:", "choose:", "say:")
    known = [
        (onset, parse_intervention(text))
        for text, onset in effective.items()
        if onset.event <= now.event and not text.startswith(unseen)
    ]
    present = [one for one in incidents(known, now.tick) if one.until in (None, now.tick)]
    return f"{capitalised('; '.join(clauses(protocol, present)))}." if present else ""
