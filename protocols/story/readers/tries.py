"""The faults under “Try this” after each step of a live run, with their ticks and names.

playground/runs/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any, Final, NamedTuple, Self

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.try_this import TRIES_MAX, TryThis, tries_of
from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import ProtocolMistake, Refused
from protocols.kernel.common.names import name_parts, numbered
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.common.wording import quoted
from protocols.kernel.scenario.intervention import Intervention, Request
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.scenario.validation import legal
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.world_state import Onset
from protocols.story.readers.display_mistakes import is_too_early, raised_in, stop_json
from protocols.story.readers.network_views import Moments
from protocols.story.readers.request_button import STARTING, STOPPED
from protocols.story.readers.try_outcome import Outcome

Json = dict[str, Any]
NAMES: Final = ("copy", "message", "after", "timer", "coin")
"""the fields of interventions that name a message, a timer or a random choice"""
PARSED_MAX: Final = 256
"""interventions in the cache; each request offers the same ones again"""
AT_REQUEST: Final = "Not possible at the latest request. "


class Origin(NamedTuple):
    """From where the ticks and the numbers of a fault count; `counts` as in Traffic."""

    tick: int
    counts: Mapping[str, int]
    is_request: bool


START: Final = Origin(0, {}, is_request=False)


class Tries:
    """A mistake in a method disables its button; the run goes on."""

    def __init__(self, moments: Moments) -> None:
        self._moments = moments
        self._declared = tries_of(type(moments.past.machine.protocol))[:TRIES_MAX]
        self._origin = START
        self._faults: list[Json] = [{} for _ in self._declared]
        self._due = frozenset(range(len(self._declared)))  # the replays to compute again
        self._outcomes = [Outcome() for _ in self._declared]
        self._shown: tuple[object, ...] = ()
        self._canonical: dict[str, str] = {}  # of faults that act now; copies share this cache

    def copy(self, moments: Moments) -> Self:
        """A copy that follows a copy of the moments."""
        made = shallow_copy(self)
        made._moments, made._faults = moments, list(self._faults)
        made._outcomes = list(self._outcomes)
        return made

    def note(self, request: Event) -> None:
        """Reads a request, before its messages. One that belongs to a fault is no origin."""
        details = dict(request.more)
        args = tuple(details["args"].items())
        text = str(Request(request.node or "", details["request"], args, request.at))
        is_of_a_fault = any(text in fault.get("do", ()) for fault in self._faults)
        if details["request"] == self._moments.usual_request and not is_of_a_fault:
            self._origin = Origin(request.at, self._moments.traffic.counts(), is_request=True)
            self._due |= {at for at, one in enumerate(self._declared) if one.when == "request"}
            for at, one in enumerate(self._declared):
                if one.when == "request" or (one.when == "now" and self._outcomes[at].has_occurred):
                    self._outcomes[at] = Outcome()

    def follow(self, effective: Mapping[str, Onset], number: int, situation: Json) -> str:
        """Reads the step that ends with this event, before `read`. If a tolerated fault has just
        had its outcome, and no other fault or repair has come since, returns what saved the run.
        """

        def is_made(text: str) -> bool:
            return text in effective and effective[text].event <= number

        saved = ""
        for at, one in enumerate(self._declared):
            outcome, offered = self._outcomes[at], tuple(self._faults[at].get("do", ()))
            if one.when == "now":
                offered = tuple(f"{text}@{self._moments.now}" for text in offered)
            if not outcome.do and effective.keys().isdisjoint(offered):
                continue
            # A fault that acts now is offered anew at once, perhaps for other nodes.
            is_running = one.when == "now" and outcome.is_open(is_made)
            if not is_running and offered != outcome.do and any(map(is_made, offered)):
                outcome = Outcome(offered)
            if outcome.do and not outcome.has_occurred:
                is_whole = all(map(is_made, outcome.do))
                outcome = outcome.after_step(one.leads_to, self._moments, situation, is_whole)
                if outcome.has_occurred and _is_alone(outcome.do, effective, number):
                    saved = saved or one.saved
            self._outcomes[at] = outcome
        return saved

    def read(self, instance: str) -> list[Json] | None:
        """The list, if it has changed. `instance` names the latest one: “Transaction 2”."""
        for at, one in enumerate(self._declared):
            if (at in self._due or one.when == "now") and "stopped" not in self._faults[at]:
                self._faults[at] = self._fault(one)
        if self._due and not self._moments.is_starting:
            self._due = frozenset()
        occurred = [one.has_occurred for one in self._outcomes]
        before, self._shown = self._shown, (list(self._faults), instance, occurred)
        if before == self._shown:
            return None
        request = instance.lower() or ("the latest request" if self._origin.is_request else "")
        return [
            fault
            | {"replays": {"now": "", "request": request or "the run"}.get(one.when, "the run")}
            | {"occurred": has_occurred}
            for one, fault, has_occurred in zip(self._declared, self._faults, occurred, strict=True)
        ]

    def _fault(self, one: TryThis) -> Json:
        origin = {"now": None, "request": self._origin, "start": START}[one.when]
        shown: Json = {"label": one.label, "do": [], "why_not": "", "at": None, "undo_since": None}
        if origin:
            # A fault in the tick of a request comes before the request, so it stays in force.
            shown |= {"at": origin.tick, "undo_since": origin.tick + origin.is_request}
        if one.given:
            shown["parameters"] = one.given
        past = self._moments.past
        try:
            found = one.interventions(
                past.machine.protocol, self._moments.with_one_copy(second=False)
            )
            if isinstance(found, str):
                # The reason stays on the page while the run goes on, and may no longer be true.
                when = AT_REQUEST if origin and origin.is_request else ""
                return shown | {"why_not": when + found}
            return shown | {"do": self._interventions(found, origin)}
        except (Exception, SystemExit) as error:
            if is_too_early(error, past):
                return shown | {"why_not": STARTING}
            what = f"the fault `{one.interventions.__name__}`"
            raised = raised_in(one.interventions, error, f"in {what}", past)
            said = f"Parley cannot offer {what}: {str(error).rstrip('.')}."
            mistake = raised or ProtocolMistake(said, *first_line(one.interventions))
            return shown | {"why_not": STOPPED, "stopped": stop_json(mistake)}

    def _interventions(self, found: object, origin: Origin | None) -> list[str]:
        """Raises TypeError or ValueError."""
        if not (isinstance(found, (list, tuple)) and found):
            raise TypeError(f"it returned {quoted(found)}. Return a list of interventions")
        protocol = self._moments.past.machine.protocol
        if origin is not None:
            return [str(_counted_from(origin, _parsed(protocol, text))) for text in found]
        for text in found:
            if text not in self._canonical:
                self._canonical[text] = str(_parsed(protocol, f"{text}@0")).removesuffix("@0")
        return [self._canonical[text] for text in found]


@lru_cache(PARSED_MAX)
def _parsed(protocol: Protocol, text: str) -> Intervention:
    try:
        return legal(protocol, parse_intervention(text))
    except Refused as refused:
        raise ValueError(str(refused)) from None


def _is_alone(fault: Sequence[str], effective: Mapping[str, Onset], number: int) -> bool:
    """Whether only requests have taken effect beside the fault, from its onset to this event."""
    first = min((effective[text].event for text in fault if text in effective), default=number)
    since = (text for text, onset in effective.items() if first <= onset.event <= number)
    return all(text in fault or text.startswith("request:") for text in since)


def _counted_from(origin: Origin, one: Intervention) -> Intervention:
    fields: dict[str, Any] = one._asdict()
    for key, value in fields.items():
        if key in NAMES and value:
            owner, kind, number = name_parts(value)
            base = f"{owner}.{kind}"
            which_copy = "".join(value.partition("*")[1:])
            fields[key] = numbered(base, origin.counts.get(base, 0) + number) + which_copy
        elif key in ("at", "until") and not fields.get("after"):
            fields[key] = origin.tick + value
    return one._replace(**fields)
