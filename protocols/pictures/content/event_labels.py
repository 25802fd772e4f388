"""The words for an event: notes on a lifeline, and captions across all lifelines."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from itertools import takewhile
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.event_kinds import PARTITIONS
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.kernel.common.values import FrozenDict, FrozenList, text
from protocols.kernel.simulation.event import Event, sides_of
from protocols.pictures.content.cut_links import partition_text
from protocols.run import Run
from protocols.story.facts.faults import stops_lying
from protocols.story.words.events import timer_title
from protocols.views.default_view import shows_raw_fields
from protocols.views.layout.parts import Look

Status = dict[str, Any]  # as in Run.beside
# Field names that add nothing to a value such as “aborted”, as in static/js/node-state/chips.js.
GENERIC_FIELDS: Final = ("state", "status", "role", "phase", "mode", "duty", "section", "news")
SIGNS: Final = {"timer-fired": "◷", "request-made": "▷", "coin-tossed": "◇"}
SEPARATOR: Final = " · "
COUNTED_DISPLAYS: Final = ("grid", "history", "ledger", "list")


class Note(NamedTuple):
    """A text on a lifeline, after its `sign`. `kind` is action, down, traitor, side, status,
    field, muted, quorum, bug or remark; or moment or broken for the label of a `cell`, which is a
    dot if it has no text. `plural` is as in a mark of `Run.beside`. `fault` is the number of a bug.
    With `is_fact`, no node knows it, and it stands across the lifelines.
    """

    text: str
    kind: str = "action"
    hue: int | None = None
    cell: Look | None = None
    sign: str = ""
    plural: str = ""
    fault: int = 0
    has_ring: bool = False
    is_fact: bool = False

    @property
    def has_own_row(self) -> bool:
        """Whether it is about more than the node of its event."""
        return self.is_fact or self.kind == "remark"

    @property
    def words(self) -> str:
        """The sign and the text."""
        return f"{self.sign} {self.text}".strip()

    @property
    def numbered(self) -> str:
        """Gives the text for a format that cannot draw the number: “(1) bug acts here”."""
        return f"({self.fault}) {self.text}" if self.fault else self.text


FAULT_NOTES: Final = {
    "node-crashed": Note(FAULT_WORDS["crash"].verb, "down", sign="✕"),
    "node-recovered": Note(FAULT_WORDS["recover"].verb, "status", sign="↻"),
    "node-paused": Note(FAULT_WORDS["pause"].verb, "status"),
    "node-resumed": Note("resumes", "status"),
    "node-turned": Note("traitor", "traitor"),
}
DISK_NOTES: Final = {
    ("node-crashed", "powerloss"): Note(FAULT_WORDS["powerloss"].verb, "down", sign="✕"),
    ("node-crashed", "wipe"): Note("loses its disk", "down", sign="✕"),
    ("node-recovered", "wipe"): Note(FAULT_WORDS["wipe"].verb, "status", sign="↻"),
}


def hardware_note(event: Event) -> Note | None:
    """The note for a fault of a disk or a clock; else None."""
    more = dict(event.more)
    if event.kind == "clock-changed":
        return Note(f"clock at {more['speed']} %", "status", sign="◷")
    return DISK_NOTES.get((event.kind, more.get("fault", "")))


def notes_of(run: Run, number: int) -> Iterator[Note]:
    """What happens to the event's node, and its raw fields. A twin has `Timeline.sides`."""
    event = run.events[number]
    if sides_of(event):
        return
    if stops_lying(event, run.scenario.do):
        yield Note(FAULT_WORDS["truthful"].verb, "status")
    elif note := hardware_note(event) or FAULT_NOTES.get(event.kind) or action_note(run, number):
        yield note
    if fields := SEPARATOR.join(raw_fields(run.scenario.protocol, event)):
        yield Note(fields, "field")


def former_liars(run: Run, stop: int) -> set[str]:
    """The traitors that have stopped lying, after so many events."""
    turns = {one.node or "": one for one in run.events[:stop] if one.kind == "node-turned"}
    return {node for node, last in turns.items() if stops_lying(last, run.scenario.do)}


def action_note(run: Run, number: int) -> Note | None:
    """The note of a timer, a request or a random choice, unless the protocol hides it.

    A timer that sends only quiet messages has none either.
    """
    event = run.events[number]
    if event.kind not in SIGNS or _is_quiet_timer(run, number):
        return None
    words = run.beside(number).get("note")
    if words is None:
        words = timer_title(run.scenario.protocol.places, dict(event.more)["timer"])
    return Note(words, sign=SIGNS[event.kind]) if words else None


def _is_quiet_timer(run: Run, number: int) -> bool:
    events = run.events
    later = range(number + 1, len(events))
    effects = takewhile(lambda n: events[n].cause == events[number].name, later)
    weights = {run.beside(n)["arrow"]["weight"] for n in effects if "arrow" in run.beside(n)}
    return events[number].kind == "timer-fired" and weights == {"quiet"}


def muted(note: Note) -> Note:
    """A traitor's own state, such as its decision, does not count for the properties."""
    if note.kind == "moment" and note.cell and not note.is_fact:
        return Note("", "muted", cell=note.cell._replace(hue=None))
    return Note(note.text, "muted") if note.kind == "field" else note


def mark_notes(run: Run, shown: range) -> dict[int, list[Note]]:
    """The decisive moments and the cells of violations on the lifelines, by their event.

    An event has one mark for each text: that of a violation, or else the first.
    A violation's mark that replaces a fact is a fact too.
    """
    marks: dict[int, dict[str, Note]] = {}
    for one in (one for number in shown for one in run.beside(number).get("marks", ())):
        if one["seq"] in shown:
            cell = Look(one["text"], one["hue"], one["state"], broken=one["broken"])
            kind = "broken" if cell.broken else "moment"
            of_event = marks.setdefault(one["seq"], {})
            key = one["label"] if one.get("is_fact") and not cell.text else cell.text
            earlier = of_event.get(key)
            if earlier and one.get("is_fact"):
                key, earlier = one["label"], None
            if cell.broken or not earlier:
                is_fact = earlier.is_fact if earlier else one.get("is_fact", False)
                note = Note(one["label"], kind, cell.hue, cell, plural=one["plural"])
                of_event[key] = note._replace(is_fact=is_fact)
    return {number: list(notes.values()) for number, notes in marks.items()}


def raw_fields(protocol: Protocol, event: Event) -> Iterator[str]:
    """The `chips` that the event changes, if the protocol shows them."""
    is_change = event.state and event.kind not in ("node-started", "node-crashed")
    if not (is_change and shows_raw_fields(type(protocol))):
        return
    role = protocol.places[event.node or ""].seat.role
    for name, value in event.state:
        if name in role.chips:
            title, shown = name.replace("_", " "), _value(value, role.display.get(name, ""))
            yield shown if shown and name in GENERIC_FIELDS else f"{title}: {shown or 'none'}"


def _value(value: Hashable, display: str) -> str:
    if isinstance(value, FrozenDict | FrozenList | frozenset):
        return (
            str(len(value)) if display in COUNTED_DISPLAYS else text(value)[1:-1].replace(": ", " ")
        )
    return "" if value is None else text(value)


def caption_of(protocol: Protocol, event: Event) -> str:
    """The caption of a round, a change of the network or a violation; otherwise empty."""
    more = dict(event.more)
    match event.kind:
        case "round-started":
            last = protocol.rounds()
            return f"After round {last}" if 0 < last < more["round"] else f"Round {more['round']}"
        case _ if event.kind in PARTITIONS:
            titles = {node: place.seat.title for node, place in protocol.places.items()}
            held = event.kind == "network-held"
            return partition_text(more["groups"], titles, oneway=more["oneway"], held=held)
        case "network-healed":
            return "The network heals"
        case "property-violated":
            broken = next(one for one in protocol.properties if one.name == more["property"])
            return f"Broken: {broken.title}"
        case _:
            return ""
