"""Says what the latest faults did, for the second line below a situation in which all is well."""

from __future__ import annotations

from collections.abc import Sequence
from copy import copy
from functools import lru_cache
from typing import Any, Final, NamedTuple, Self

from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.twins import is_second_copy
from protocols.kernel.common.wording import capitalised, quantity
from protocols.kernel.scenario import intervention as do
from protocols.kernel.simulation.event import Event, channel_of, sides_of
from protocols.kernel.simulation.world_state import Onset
from protocols.story.facts.faults import Incident
from protocols.story.readers.network_views import EFFECTS, Moments
from protocols.story.words.faults import clauses, message_named, nodes_named, sides_named
from protocols.views.past import ROUTINE

FATES: Final = {"you": "was dropped", "loss": "was lost", "late": "arrived after its round"}
ENDED_BY: Final[dict[str, tuple[type, ...]]] = {
    "node-recovered": (do.Crash, do.PowerLoss),
    "node-resumed": (do.Pause,),
    "node-crashed": (do.Pause,),
    "network-healed": (do.Cut, do.Hold),
    "clock-changed": (do.Clock,),
}
FAULTS_NAMED_MAX: Final = 3
LINE_MAX_CHARACTERS: Final = 170
"""a longer line names the faults without their effects"""
_channels = lru_cache(16)(do.channels)  # asked for each message that a partition drops


class SingleEvent(NamedTuple):
    """What happened to one message or property, and the sentence about what followed."""

    clause: str
    sequel: str = ""


class FaultEffects:
    """`line` names the faults since the latest usual request, and those that last.

    It is derived from the events alone, so a delay shows when the message arrives.
    """

    def __init__(self, protocol: Protocol, delay_max: int) -> None:
        """`delay_max`: the ticks that a message takes at most without a fault."""
        self.line = ""
        self._protocol, self._delay_max = protocol, delay_max
        # The latest last, each with the number of messages that it dropped, forged or held back.
        self._faults: dict[Incident | SingleEvent, int] = {}
        self._followed: tuple[Event, SingleEvent] | None = None  # its sequel is still open
        self._deliveries = 0  # of the message that was duplicated
        self._late_arrival: tuple[object, ...] = ()  # channel and tick of the latest late message
        self._is_replaced = False

    def copy(self) -> Self:
        """A copy that can read other events."""
        made = copy(self)
        made._faults = dict(self._faults)
        return made

    def replace(self, line: str) -> None:
        """The protocol has said what saved the run. That stays until the next fault or request."""
        self.line, self._followed, self._is_replaced = line, None, True

    def read(self, events: Sequence[Event], number: int, moments: Moments) -> None:
        """Call it before the moments have read the event."""
        event = events[number]
        if event.kind == "message-delivered":
            self._read_delivery(events, number, moments.traffic.flights[event.message])
        elif event.by == "late" and self._count(event, moments.traffic.flights[event.message].at):
            return
        elif event.by or event.honest or event.kind not in ROUTINE:
            self._read_rare(event, moments.usual_request)

    def _read_delivery(self, events: Sequence[Event], number: int, sending: Event) -> None:
        event = events[number]
        if self._followed:
            self._follow(*self._followed, events, number)
        ticks = event.at - sending.at
        if ticks > self._delay_max and not self._count(event, sending.at):
            arrival, before = (event.sender, event.receiver, event.at), self._late_arrival
            self._late_arrival = arrival
            if arrival == before:  # on a FIFO channel, it has only waited behind a delayed one
                return
            is_ignored = not (event.state or _has_effects(events, number))
            sequel = "Its arrival changed nothing." if is_ignored else ""
            self._add(
                SingleEvent(f"{self._named(event)} was delayed and took {ticks} ticks", sequel)
            )

    def _read_rare(self, event: Event, usual_request: str) -> None:
        if event.by in FATES or event.kind == "message-duplicated":
            fault = SingleEvent(
                f"{self._named(event)} {FATES.get(event.by or '', 'was duplicated')}"
            )
            self._add(fault)
            self._followed, self._deliveries = (None if event.by == "late" else (event, fault)), 0
        elif event.by or event.honest:
            self._count(event)
        elif event.kind == "property-violated":
            name = dict(event.more)["property"]
            for one in self._protocol.properties:
                if one.name == name and one.nature is Nature.SAFETY:
                    self._add(SingleEvent(f"“{one.title}” was violated at tick {event.at}"))
        elif event.kind == "request-made" and dict(event.more)["request"] == usual_request:
            self._faults = {one: count for one, count in self._faults.items() if _lasts(one)}
            self._followed, self._is_replaced = None, False
            self._write()
        elif sides := sides_of(event):
            self._add_twin(do.Twin(event.node or "", sides, event.at))
        elif not is_second_copy(event.node or ""):
            self._end(event)
            if (begun := _fault_of(event)) is not None:
                self._add(Incident((begun,), Onset(0, event.at), None))

    def _add_twin(self, twin: do.Twin) -> None:
        for old in [one for one in self._faults if isinstance(one, Incident)]:
            if isinstance(old.parts[0], do.Twin) and old.parts[0].node == twin.node:
                del self._faults[old]
        self._add(Incident((twin,), Onset(0, twin.at), None))

    def _add(self, fault: Incident | SingleEvent, count: int = 0) -> None:
        self._faults.pop(fault, None)
        self._faults[fault] = count
        for old in [one for one in self._faults if not _lasts(one)][:-FAULTS_NAMED_MAX]:
            del self._faults[old]
        self._is_replaced = False
        self._write()

    def _follow(self, was: Event, fault: SingleEvent, events: Sequence[Event], at: int) -> None:
        event = events[at]
        if (event.sender, event.receiver, event.body) != (was.sender, was.receiver, was.body):
            return
        has_effects = _has_effects(events, at)
        if was.by:
            # It may be a retry or the next periodic message, so the sentence claims neither.
            sequel = f"A later one arrived at tick {event.at}."
            sequel = sequel if event.state or has_effects else ""
        else:
            self._deliveries += _original(event) == _original(was)
            if self._deliveries < 2:
                return
            did = "handled it twice" if event.state else "reacted to the copy, but kept its state"
            sequel = f"{self._receiver(event)} {did}."
            sequel = sequel if event.state or has_effects else "The copy changed nothing."
        self._followed = None
        if self._faults.pop(fault, None) is not None:
            self._add(fault._replace(sequel=sequel))

    def _count(self, event: Event, sent_at: int = 0) -> bool:
        """Whether a fault explains what happened to the event's message."""
        incidents = [one for one in self._faults if isinstance(one, Incident)]
        # A message that met a partition may be dropped after the partition has healed.
        for fault in sorted(incidents, key=lambda one: (not _lasts(one), -(one.until or 0))):
            if _is_due_to(event, sent_at, fault):
                self._faults[fault] += 1
                if not self._is_replaced and (self._faults[fault] == 1 or not _lasts(fault)):
                    self._write()
                return True
        return False

    def _end(self, event: Event) -> None:
        kinds = ENDED_BY.get(event.kind, ())
        for fault in [one for one in self._faults if isinstance(one, Incident) and _lasts(one)]:
            first = fault.parts[0]
            if isinstance(first, kinds) and event.node in (None, first[0]):
                repair = (do.Clock(event.node or "", do.REAL_SPEED, event.at),)
                parts = (first, *repair) if isinstance(first, do.Clock) else fault.parts
                self._add(Incident(parts, fault.onset, event.at), self._faults.pop(fault))

    def _write(self) -> None:
        """Partitions and pauses that did nothing come last, and only while they last or alone."""
        faults = self._faults
        named = [one for one, count in faults.items() if count or _always_matters(one)]
        idle = [one for one in faults if _lasts(one) and one not in named]
        named += idle[::-1][: max(FAULTS_NAMED_MAX - len(named), 0)]
        groups: dict[object, list[Any]] = {}
        for one in named or [*faults][-1:]:
            is_of_node = isinstance(one, Incident) and _lasts(one) and hasattr(one.parts[0], "node")
            groups.setdefault(type(one[0][0]) if is_of_node else one, []).append(one)
        latest = [*groups.values()]
        while len(latest) > FAULTS_NAMED_MAX:  # a fault that lasts outranks one that is over
            latest.remove(next((group for group in latest if not _lasts(group[0])), latest[0]))
        said = [
            _words(self._protocol, group, sum(map(faults.__getitem__, group))) for group in latest
        ]
        self.line = " ".join(capitalised(clause + effect) for clause, effect in said)
        if len(self.line) > LINE_MAX_CHARACTERS and said[1:]:
            self.line = f"{capitalised('; '.join(clause for clause, _ in said))}."

    def _named(self, event: Event) -> str:
        named = message_named(self._protocol, event.message or "")
        clauses_so_far = (one.clause for one in self._faults if isinstance(one, SingleEvent))
        is_second = any(one.startswith(named) for one in clauses_so_far)
        return f"another {named.removeprefix('the ')}" if is_second else named

    def _receiver(self, event: Event) -> str:
        return capitalised(nodes_named(self._protocol, [event.receiver or ""]))


def _lasts(fault: Incident | SingleEvent) -> bool:
    return isinstance(fault, Incident) and fault.until is None


def _always_matters(fault: Incident | SingleEvent) -> bool:
    if isinstance(fault, SingleEvent):
        return True
    first = fault.parts[0]
    return _lasts(fault) if isinstance(first, (do.Pause, do.Hold)) else type(first) is not do.Cut


def _words(protocol: Protocol, group: Sequence[Any], messages: int) -> tuple[str, str]:
    """The clause for one fault, or for lasting ones of one kind, and the rest of the sentence."""
    fault = group[0]
    if isinstance(fault, SingleEvent):
        return fault.clause, f". {fault.sequel}".rstrip()
    first, clause = fault.parts[0], "; ".join(clauses(protocol, group))
    if isinstance(first, do.Twin):
        sides = sides_named(protocol, first.node, first.sides)
        return clause, ", and each runs as two copies." if group[1:] else f": {sides}."
    if _lasts(fault):
        return clause, _lasting_effect(first, "them" if group[1:] else "it", messages)
    if isinstance(first, (do.Crash, do.PowerLoss)):
        clause = f"{nodes_named(protocol, [first.node])} was down"
    return f"from tick {fault.onset.tick} to {fault.until}, {clause}", _past_effect(first, messages)


def _lasting_effect(fault: do.Intervention, them: str, messages: int) -> str:
    if isinstance(fault, do.Traitor):
        some = "Some messages have" if messages else "No message has"
        return f". {some} been changed or withheld{'' if messages else ' so far'}."
    if not messages:
        return "."
    to = "" if isinstance(fault, do.Cut) else f" to {them}"
    return f", so messages{to} are lost."


def _past_effect(fault: do.Intervention, messages: int) -> str:
    counted = quantity(messages, "message") if messages else "no messages"
    if isinstance(fault, (do.Crash, do.PowerLoss)):
        return f" and missed {counted}."
    if isinstance(fault, do.Cut):
        return (
            f", {'so' if messages else 'but'} {counted} {'was' if messages == 1 else 'were'} lost."
        )
    if isinstance(fault, do.Hold) and not messages:
        return ". No message was affected."
    if not (messages and isinstance(fault, do.Pause)):
        return "."
    # With random delays, a message that has waited briefly cannot be told from a slow one.
    return f", so {'messages' if messages > 1 else 'a message'} had to wait."


def _fault_of(event: Event) -> do.Intervention | None:
    """The lasting fault that begins with this event."""
    node, details = event.node or "", dict(event.more)
    groups: Any = tuple(map(tuple, details.get("groups", ())))
    match event.kind:
        case "node-crashed":
            return (do.PowerLoss if details else do.Crash)(node, event.at, "")
        case "node-paused":
            return do.Pause(node, event.at, details["until"])
        case "node-turned":
            return do.Traitor(node, details["strategy"], event.at)
        case "network-cut" | "network-held":
            partition = do.Cut if event.kind == "network-cut" else do.Hold
            return partition(groups, details["oneway"], event.at)
        case "clock-changed" if details["speed"] != do.REAL_SPEED:
            return do.Clock(node, details["speed"], event.at)
        case _:
            return None


def _is_due_to(event: Event, sent_at: int, fault: Incident) -> bool:
    """Whether this fault has dropped the event's message, made it a lie, or held it back."""
    is_late = event.kind == "message-delivered" or event.by == "late"
    is_released = is_late and fault.until is not None and sent_at <= fault.until <= event.at
    sender, receiver = channel = channel_of(event)
    match fault.parts[0]:
        case do.Crash(node) | do.PowerLoss(node):
            return event.by == "crash" and receiver == node
        case do.Cut(groups, oneway):
            return event.by == "partition" and channel in _channels(groups, oneway)
        case do.Traitor(node):
            return not is_late and event.honest is not None and sender == node
        case do.Pause(node):
            return is_released and receiver == node
        case do.Hold(groups, oneway):
            return is_released and channel in _channels(groups, oneway)
        case _:
            return False


def _original(event: Event) -> str:
    return (event.message or "").partition("*")[0]


def _has_effects(events: Sequence[Event], number: int) -> bool:
    return number + 1 < len(events) and events[number + 1].kind in EFFECTS
