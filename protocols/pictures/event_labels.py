"""The words for an event: notes on a lifeline, and captions across all lifelines."""

from __future__ import annotations

import re
from collections.abc import Hashable, Iterator
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.values import FrozenDict, FrozenList, text
from protocols.kernel.reporting.sentences import timer_title
from protocols.kernel.run import Run
from protocols.kernel.simulation.event import Event
from protocols.kernel.views.layout.parts import Look
from protocols.pictures.cut_links import partition_text

Status = dict[str, Any]  # as in Run.beside
# Field names that add nothing to a value such as “aborted”, as in static/js/node-state/chips.js.
GENERIC_FIELDS: Final = ("state", "status", "role", "phase", "mode", "duty", "section", "news")
WORDS: Final = re.compile(r"\w+")
SEPARATOR: Final = " · "
COUNTED_DISPLAYS: Final = ("grid", "history", "ledger", "list")


class Note(NamedTuple):
    """A text on a lifeline. `kind` is action, down, traitor, status, waiting, holding, field or
    muted; or cell, for a `cell` of a state view, and moment or broken for its label.
    """

    text: str
    kind: str = "action"
    hue: int | None = None
    cell: Look | None = None


class Mark(NamedTuple):
    """A cell of a state view on a lifeline: a decisive moment, or part of a violation."""

    cell: Look
    label: str


FAULT_NOTES: Final = {
    "node-crashed": Note("✕ crashes", "down"),
    "node-recovered": Note("↻ restarts", "status"),
    "node-paused": Note("is paused", "status"),
    "node-resumed": Note("resumes", "status"),
    "node-turned": Note("traitor", "traitor"),
}
DISK_NOTES: Final = {
    ("node-crashed", "powerloss"): Note("✕ loses power", "down"),
    ("node-crashed", "wipe"): Note("✕ loses its disk", "down"),
    ("node-recovered", "wipe"): Note("↻ restarts with an empty disk", "status"),
}


def hardware_note(event: Event) -> Note | None:
    """The note for a fault of a disk or a clock, which begins with its sign; else None."""
    more = dict(event.more)
    if event.kind == "clock-changed":
        return Note(f"◷ clock at {more['speed']} %", "status")
    return DISK_NOTES.get((event.kind, more.get("fault", "")))


def notes_of(
    protocol: Protocol, event: Event, before: Status | None, after: Status | None
) -> Iterator[Note]:
    """What happens to the event's node, its status if that changes, and its changed fields."""
    if fault := hardware_note(event) or FAULT_NOTES.get(event.kind):
        yield fault
    elif action := _action(protocol, event):
        yield Note(action)
    said = ""
    if after and (not before or status_note(before)[:2] != status_note(after)[:2]):
        note = status_note(after)
        said = note.text
        yield note
    if event.kind not in ("node-started", "node-crashed") and (
        fields := SEPARATOR.join(_changed_fields(protocol, event, said))
    ):
        yield Note(fields, "field")


def muted(note: Note) -> Note:
    """A traitor's own state, such as its decision, does not count for the properties."""
    return note if note.kind == "action" else Note(note.text, "muted")


def status_note(status: Status) -> Note:
    """Such as “leader · term 2”."""
    words = SEPARATOR.join(filter(None, (status["name"], status["detail"])))
    return Note(words, status["lasts"] or "status", status["hue"])


def marks_of(run: Run, count: int) -> dict[int, dict[str, Mark]]:
    """The cells that the first `count` events put on lifelines, by their event and their text.

    A cell of a violation replaces the decisive moment at which it was written.
    """
    marks: dict[int, dict[str, Mark]] = {}
    for number in range(count):
        for one in run.beside(number).get("marks", ()):
            cell = Look(one["text"], one["hue"], one["state"], broken=one["broken"])
            marks.setdefault(one["seq"], {})[cell.text] = Mark(cell, one["label"])
    return marks


def honest_values(lie: Event) -> str:
    """The values that an honest node would have sent in place of the falsified ones."""
    assert lie.honest is not None
    assert lie.body is not None
    return ", ".join(text(pair[1]) for pair in lie.honest.pairs() if pair not in lie.body.pairs())


def _action(protocol: Protocol, event: Event) -> str:
    more = dict(event.more)
    match event.kind:
        case "timer-fired":
            return f"◷ {timer_title(protocol.places, more['timer'])}"
        case "request-made":
            args = [("to " if key == "to" else "") + text(one) for key, one in more["args"].items()]
            return f"▷ {more['request'].replace('_', ' ')} {', '.join(args)}".rstrip()
        case "coin-tossed":
            return f"random: {more['outcome']}"
        case _:
            return ""


def _changed_fields(protocol: Protocol, event: Event, status: str) -> Iterator[str]:
    """The fields that the role shows on its lifeline, unless the new status already tells them."""
    role = protocol.places[event.node or ""].seat.role
    for name, value in event.state:
        if name not in role.chips:
            continue
        title, shown = name.replace("_", " "), _value(value, role.display.get(name, ""))
        if status and (name in GENERIC_FIELDS or not shown or _repeats(status, title, shown)):
            continue
        if not shown:
            yield f"{title}: none"
        else:
            yield shown if name in GENERIC_FIELDS else f"{title}: {shown}"


def _repeats(status: str, title: str, value: str) -> bool:
    """Whether the status has every word of the value, as “attacks” has “attack”."""
    said = {word.removesuffix("s") for word in WORDS.findall(status.lower())}
    if len(value) == 1 and value.isdigit():  # “term 1” does not repeat “commit: 1”
        return title.removesuffix("s") in status and value in (*said, "1")
    return all(word.removesuffix("s") in said for word in WORDS.findall(value.lower()))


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
        case "network-cut" | "network-held":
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
