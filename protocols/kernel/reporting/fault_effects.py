"""Says what the latest fault did, for the second line below a situation in which all is well."""

from __future__ import annotations

from collections.abc import Sequence
from copy import copy
from functools import lru_cache
from typing import Any, Final, Self

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.wording import capitalised, quantity
from protocols.kernel.reporting.fault_words import clauses, message_named, nodes_named
from protocols.kernel.reporting.moments import EFFECTS, Moments
from protocols.kernel.reporting.run_faults import Incident
from protocols.kernel.scenario import intervention as do
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.world_state import Onset
from protocols.kernel.views.past import ROUTINE

FATES: Final = {"you": "was dropped", "loss": "was lost", "late": "arrived after its round"}
ENDED_BY: Final[dict[str, tuple[type, ...]]] = {
    "node-recovered": (do.Crash, do.PowerLoss),
    "node-resumed": (do.Pause,),
    "node-crashed": (do.Pause,),
    "network-healed": (do.Cut, do.Hold),
    "clock-changed": (do.Clock,),
}
_channels = lru_cache(16)(do.channels)  # asked for each message that a partition drops


class FaultEffects:
    """`line` stays until the next fault or usual request. Then one about a lasting fault remains.

    It is derived from the events alone, so a delay shows when the message arrives.
    """

    def __init__(self, protocol: Protocol, delay_max: int) -> None:
        """`delay_max`: the ticks that a message takes at most without a fault."""
        self.line = ""
        self._protocol, self._delay_max = protocol, delay_max
        self._lasting: dict[Incident, int] = {}  # with the messages that it has dropped or forged
        self._followed: Event | None = None  # a drop or duplication whose effect is still open
        self._deliveries = 0  # of the message that was duplicated
        self._released_at = -1  # the end of the last pause or partition, which delays messages

    def copy(self) -> Self:
        """A copy that can read other events."""
        made = copy(self)
        made._lasting = dict(self._lasting)
        return made

    def replace(self, line: str) -> None:
        """The protocol has said what saved the run."""
        self.line, self._followed = line, None

    def read(self, events: Sequence[Event], number: int, moments: Moments) -> None:
        """Call it before the moments have read the event."""
        event = events[number]
        if event.kind == "message-delivered":
            self._read_delivery(events, number, moments.traffic.flights[event.message])
        elif event.by or event.honest or event.kind not in ROUTINE:
            self._read_rare(event, moments.usual_request)

    def _read_delivery(self, events: Sequence[Event], number: int, sending: Event) -> None:
        event = events[number]
        if self._followed:
            self._follow(self._followed, events, number)
        ticks = event.at - sending.at
        if ticks > self._delay_max and sending.at > self._released_at:
            took = f"{self._named(event)} was delayed and took {ticks} ticks."
            is_ignored = not (event.state or _has_effects(events, number))
            self.replace(f"{took} {self._receiver(event)} ignored it." if is_ignored else took)

    def _read_rare(self, event: Event, usual_request: str) -> None:
        if event.by in FATES:
            self.replace(f"{self._named(event)} {FATES[event.by]}.")
            self._followed = event
        elif event.by or event.honest:
            self._count(event)
        elif event.kind == "message-duplicated":
            self.replace(f"{self._named(event)} was duplicated.")
            self._followed, self._deliveries = event, 0
        elif event.kind == "request-made" and dict(event.more)["request"] == usual_request:
            self.replace(self._about_lasting())
        else:
            self._end(event)
            if (fault := _fault_of(event)) is not None:
                self._lasting[Incident((fault,), Onset(0, event.at), None)] = 0
                self.replace(self._about_lasting())

    def _follow(self, fault: Event, events: Sequence[Event], number: int) -> None:
        event = events[number]
        if (event.sender, event.receiver, event.body) != (fault.sender, fault.receiver, fault.body):
            return
        if fault.by:
            sender = capitalised(nodes_named(self._protocol, [event.sender or ""]))
            self.replace(f"{self.line} {sender} sent it again.")
        elif _original(event) == _original(fault):
            self._deliveries += 1
            if self._deliveries > 1:
                did = "answered the copy, and changed nothing"
                did = did if _has_effects(events, number) else "ignored the copy"
                did = "handled it twice" if event.state else did
                self.replace(f"{self.line} {self._receiver(event)} {did}.")

    def _count(self, event: Event) -> None:
        for fault in self._lasting:
            if _is_due_to(event, fault.parts[0]):
                is_news = not self._lasting[fault] and self.line == self._about_lasting()
                self._lasting[fault] += 1
                self.line = self._about_lasting() if is_news else self.line
                return

    def _end(self, event: Event) -> None:
        kinds = ENDED_BY.get(event.kind, ())
        mine = (one for one in self._lasting if isinstance(one.parts[0], kinds))
        for fault in [one for one in mine if event.node in (None, one.parts[0][0])]:
            count, first = self._lasting.pop(fault), fault.parts[0]
            repair = (do.Clock(event.node or "", do.REAL_SPEED, event.at),)
            parts = (first, *repair) if isinstance(first, do.Clock) else fault.parts
            (clause,) = clauses(self._protocol, [Incident(parts, fault.onset, event.at)])
            ticks = f"from tick {fault.onset.tick} to {event.at}"
            messages = quantity(count, "message") if count else "no message"
            lost = f" {capitalised(messages)} {'were' if count > 1 else 'was'} lost."
            effect = lost if isinstance(first, do.Cut) else ""
            if isinstance(first, (do.Crash, do.PowerLoss)):
                clause = f"{nodes_named(self._protocol, [first.node])} was down"
                effect = f" It missed {messages}."
            elif isinstance(first, (do.Pause, do.Hold)):
                self._released_at, effect = event.at, " Messages had to wait."
            self.replace(f"{capitalised(clause)} {ticks}.{effect}")

    def _about_lasting(self) -> str:
        """The latest lasting fault, with the others of its kind."""
        if not self._lasting:
            return ""
        kind = type(next(reversed(self._lasting)).parts[0])
        alike = [one for one in self._lasting if type(one.parts[0]) is kind]
        clause = capitalised(clauses(self._protocol, alike)[-1])
        has_effect, them = any(map(self._lasting.get, alike)), "them" if alike[1:] else "it"
        if kind is do.Traitor:
            lie = "The others got lies or silence." if has_effect else "No message was changed yet."
            return f"{clause}. {lie}"
        if kind is do.Pause:
            return f"{clause}, so messages to {them} wait."
        if kind is do.Cut:
            return f"{clause}, so messages are lost." if has_effect else f"{clause}."
        return f"{clause}, so messages to {them} are lost." if has_effect else f"{clause}."

    def _named(self, event: Event) -> str:
        return capitalised(message_named(self._protocol, event.message or ""))

    def _receiver(self, event: Event) -> str:
        return capitalised(nodes_named(self._protocol, [event.receiver or ""]))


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


def _is_due_to(event: Event, fault: do.Intervention) -> bool:
    """Whether this fault has dropped the event's message, or made it a lie."""
    match fault:
        case do.Crash(node) | do.PowerLoss(node):
            return event.by == "crash" and event.receiver == node
        case do.Cut(groups, oneway):
            channel = (event.sender, event.receiver)
            return event.by == "partition" and channel in _channels(groups, oneway)
        case do.Traitor(node):
            return event.honest is not None and event.sender == node
        case _:
            return False


def _original(event: Event) -> str:
    return (event.message or "").partition("*")[0]


def _has_effects(events: Sequence[Event], number: int) -> bool:
    return number + 1 < len(events) and events[number + 1].kind in EFFECTS
