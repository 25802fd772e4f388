"""A run as a Mermaid sequence diagram.

Mermaid draws only horizontal arrows. So a message is drawn where it arrives or is dropped, and its
label gives the ticks of both ends.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from textwrap import wrap
from typing import Final

from protocols.kernel.common.event_kinds import (
    ARRIVALS,
    BENIGN_FAULTS,
    PROPERTY_EVENTS,
    REPAIRS,
    SENT_OR_DUPLICATED,
)
from protocols.kernel.common.twins import second_copy
from protocols.kernel.scenario.intervention import Delay, Deliver
from protocols.kernel.simulation.event import Event, sides_of
from protocols.pictures.content.beginning import first_part
from protocols.pictures.content.event_labels import action_note, mark_notes
from protocols.pictures.content.proofs import read_guilt
from protocols.pictures.content.selection import headline, selected_events
from protocols.pictures.content.story import Story, read_story
from protocols.pictures.content.twins import (
    TWIN_STATUS,
    lifelines_until,
    partner_changes,
    side_text,
)
from protocols.pictures.content.walls import find_crosses, wall_gaps
from protocols.pictures.cut_notice import cut_notice
from protocols.pictures.drawn.drawn_exports import drawn_figure, drawn_mermaid
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions
from protocols.run import Run
from protocols.story.words.faults import nodes_named

CHARACTERS_MAX: Final = 50_000  # Mermaid's default `maxTextSize`, in UTF-16 code units
OMISSION_CHARACTERS: Final = 600  # kept free to end the walls, and to say what is left out
NODE_NOTE_COLUMNS: Final = 28
NOTE_COLUMNS_PER_NODE: Final = 22
# Mermaid removes the last semicolon of a line in which a colon and an entity code follow `style` or
# `classDef`, and it uses ﬂ° and ¶ß as its own marks for entity codes.
SYNTAX: Final = re.compile(r"[#;<>&%$`ﬂ¶]|(?<=wrap):|s(?=tyle)|c(?=lassDef)")
WHY_DROPPED: Final = {
    "you": "dropped",
    "partition": "dropped by the partition",
    "crash": "dropped: the receiver is down",
    "loss": "lost",
    "late": "too late for its round",
}
NOTED: Final = BENIGN_FAULTS | REPAIRS | PROPERTY_EVENTS | {"node-turned"}
"""kinds of event whose sentence becomes a note"""


def mermaid(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> str:
    """The text of the diagram. A note says from which tick a run that is too long is left out.

    The theme is ignored: the page that shows the diagram chooses the colours.
    """
    head = ["sequenceDiagram", f"%% {options.link(run.scenario)}"]
    if figure := drawn_figure(run, options):
        return _joined([*head, *drawn_mermaid(run, figure, options, _escaped)]) + "\n"
    part = first_part(run, options)
    selected, story = selected_events(run, part), read_story(run, part)
    writer = _Writer(run, selected, story)
    title = [f"title {_escaped(story.title)}"] if story.title else []
    lines = [*head, *title, *writer.participants()]
    lines += [writer.note(story.excerpt.title)] if story.excerpt else []
    lines += [writer.note(notice)] if (notice := cut_notice(run, options)) else []
    situation = headline(run, part)
    result = situation.text
    ending = (
        [writer.note(result if situation.word else f"Result: {result}")]
        if selected.stop == len(run.events)
        else []
    )
    ending += map(writer.note, writer.guilt.sentences)
    room = CHARACTERS_MAX - OMISSION_CHARACTERS - _length(_joined([*lines, *ending]))
    omitted = None if part is options else run.events[selected.stop].at
    for tick, line in writer.statements():
        room -= _length(_joined(["", line]))
        if room < 0:
            omitted = tick
            break
        lines.append(line)
    if omitted is not None:
        lines.append(writer.note(f"Too long for Mermaid: events from tick {omitted} are omitted."))
    standing = (f"w{gap}" for gap in writer.gaps)
    lines += [
        f"deactivate {wall}"
        for wall in standing
        if lines.count(f"activate {wall}") > lines.count(f"deactivate {wall}")
    ]
    return _joined([*lines, *ending]) + "\n"


def _joined(lines: list[str]) -> str:
    return "\n    ".join(lines)


def _length(text: str) -> int:
    """The length as JavaScript counts it: an emoji counts twice."""
    return len(text.encode("utf-16-le", "surrogatepass")) // 2


def _escaped(words: str) -> str:
    """One line in which Mermaid's entity codes replace what it would read as syntax."""
    return SYNTAX.sub(lambda found: f"#{ord(found.group())};", " ".join(words.split()))


class _Writer:
    """Reads the events of one run in order and writes Mermaid's statements."""

    def __init__(self, run: Run, selected: range, story: Story) -> None:
        self.run, self.selected, self.story = run, selected, story
        self.protocol = run.scenario.protocol
        self.crosses = find_crosses(run, selected)
        cuts = (one for one in run.events[: selected.stop] if one.kind == "network-cut")
        self.gaps = sorted({gap for one in cuts for gap in wall_gaps(one, self.protocol.places)})
        self.walls: list[int] = []  # the gaps in which one stands now
        # A node's own id may be a keyword of Mermaid, such as `end` or `note`.
        self.ids = {node: f"n{n}" for n, node in enumerate(lifelines_until(run, selected.stop))}
        self.partners = partner_changes(run, selected.stop)
        self.guilt = read_guilt(run, selected.stop)
        self.timing = {
            one.copy: "delayed" if isinstance(one, Delay) else "rescheduled"
            for one in run.scenario.do
            if isinstance(one, Delay | Deliver)
        }
        self.in_transit: dict[str | None, Event] = {}
        self.labels: dict[str | None, str] = {}
        self.insteads: dict[str | None, str] = {}
        self.statuses: dict[str | None, str] = {}
        self.round = 0

    def participants(self) -> Iterator[str]:
        """A wall is a participant too, which is active while the partition lasts."""
        for gap, node in enumerate(self.protocol.places):
            for copy in (one for one in (node, second_copy(node)) if one in self.ids):
                title = self.protocol.places[copy].seat.title
                yield f"participant {self.ids[copy]} as {_escaped(title)}"
            if gap in self.gaps:
                yield f"participant w{gap} as Partition"

    def statements(self) -> Iterator[tuple[int, str]]:
        """Each statement with its tick. Earlier faults of nodes and of the network are included,
        because they may still last.
        """
        selected = self.selected
        events = self.run.events[: selected.stop]
        sent_at: dict[str | None, int] = {}
        marks = mark_notes(self.run, selected)
        for number, event in enumerate(events):
            is_omitted = self.story.omits(number)
            lines = [*(self._change_walls(event) if is_omitted else self._event(number, event))]
            status = [*self._status(number, event)]
            status += [
                self.note(one.text, None if one.is_fact else event.node)
                for one in marks.get(number, ())
            ]
            labels = self.story.explanations.steps.get(number, ())
            status += [self.note(label.numbered, event.node) for label in labels]
            sent = sent_at.setdefault(event.message, event.at)
            if is_omitted:
                status = []
            elif fold := self.story.fold_at(number):
                is_earlier = event.message and sent < fold.first_tick
                lines = [self.note(fold.text)] * (number == fold.start) + (
                    lines if is_earlier else []
                )
                status = []
            stops = (one for one in self.story.stops if one.seq == number)
            status += [self.note(one.words) for one in stops if one.number or one.note]
            if number == self.selected[-1]:
                told = (one for one in self.story.moments if one.sort != "added")
                status += [self.note(one._replace(note="").words) for one in told]
            if number in selected:
                yield from ((event.at, line) for line in (*lines, *status))
            elif event.kind.startswith(("node", "clock", "network")):
                yield from ((event.at, line) for line in lines)
        yield from self._last_statements(events)

    def _last_statements(self, events: list[Event]) -> Iterator[tuple[int, str]]:
        """Writes the messages in transit, the quorums that nodes wait for, and the run's end."""
        for one in self.in_transit.values():
            if not any(fold.first_tick <= one.at <= fold.last_tick for fold in self.story.folds):
                yield events[-1].at, self._arrow(one, "--)", f"in transit since tick {one.at}")
        for node, label in self.story.explanations.awaited.items():
            yield events[-1].at, self.note(label.text, node)
        if events and events[-1].kind == "run-ended":
            yield events[-1].at, self.note(self.run.tell(len(events) - 1))

    def note(self, words: str, node: str | None = None) -> str:
        """A note over one node, or over all of them."""
        if node is None:
            over, columns = f"n0,n{len(self.ids) - 1}", NOTE_COLUMNS_PER_NODE * len(self.ids)
        else:
            over, columns = self.ids[node], NODE_NOTE_COLUMNS
        return f"Note over {over}: {'<br/>'.join(map(_escaped, wrap(words, columns)))}"

    def _event(self, number: int, event: Event) -> Iterator[str]:
        if look := self.run.beside(number).get("arrow"):
            self.labels[event.message] = look["label"]
            self.insteads[event.message] = self.run.beside(number).get("instead", "")
        if instance := self.run.beside(number).get("instance"):
            yield self.note(instance)
        if event.kind in SENT_OR_DUPLICATED:
            self.in_transit[event.message] = event
        elif event.kind == "message-withheld":
            yield self._arrow(event, "--x", f"tick {event.at}, withheld")
        elif event.kind in ARRIVALS:
            yield from self._ended(self.in_transit.pop(event.message, None), number)
        elif action := action_note(self.run, number):
            yield self.note(f"Tick {event.at}: {action.text}", event.node)
        elif sides_of(event):
            yield from self._sides(number, event)
        elif event.kind in NOTED:
            yield self.note(f"Tick {event.at}: {self.run.tell(number)}", event.node)
            yield from self._change_walls(event)
        elif event.kind == "round-started" and dict(event.more)["round"] != self.round:
            self.round = dict(event.more)["round"]
            over = self.round > self.protocol.rounds()
            yield self.note("After the last round" if over else f"Round {self.round}")

    def _sides(self, number: int, event: Event) -> Iterator[str]:
        """A note joins the copies, because the edges of Mermaid's `box` look like lifelines."""
        node = event.node or ""
        yield f"Note over {self.ids[node]},{self.ids[second_copy(node)]}: {TWIN_STATUS}"
        for copy, partners in self.partners.get(number, {}).items():
            yield self.note(f"Tick {event.at}: {side_text(self.run, copy, partners)}.", copy)

    def _change_walls(self, event: Event) -> Iterator[str]:
        if event.kind == "network-cut":
            new = [gap for gap in wall_gaps(event, self.ids) if gap not in self.walls]
            self.walls += new
            yield from (f"activate w{gap}" for gap in new)
        elif event.kind == "network-healed":
            yield from (f"deactivate w{gap}" for gap in self.walls)
            self.walls = []

    def _ended(self, sent: Event | None, number: int) -> Iterator[str]:
        """Of a broadcast that a wall stops, only the first message has an arrow."""
        if sent is None:  # the short version has this step without its message
            return
        end, cross = self.run.events[number], self.crosses.get(number)
        remark = f"ticks {sent.at}→{end.at}"
        if sent.message in self.timing:
            remark += f", {self.timing[sent.message]}"
        if end.kind == "message-delivered":
            yield self._arrow(sent, "->>" if sent.honest is None else "-->>", remark)
        elif cross is None:
            yield self._arrow(sent, "-x", f"{remark}, {WHY_DROPPED[end.by or 'loss']}")
        elif number == next(seq for seq in cross.drops if not self.story.omits(seq)):
            receivers = (self.run.events[n].receiver or "" for n in cross.drops)
            remark += f", to {nodes_named(self.protocol, receivers)}, {WHY_DROPPED['partition']}"
            yield self._arrow(sent, "-x", remark, f"w{cross.gap}")

    def _arrow(self, sent: Event, arrow: str, remark: str, wall: str = "") -> str:
        if sent.kind == "message-duplicated":
            remark += ", duplicate"
        if sent.body is not None and sent.honest is not None:
            instead = self.insteads[sent.message]
            remark += f", lie: {instead}" if instead else ", lie"
        if proof := self.guilt.marks.get(sent.message):
            remark += f", {proof}"
        ends = f"{self.ids[sent.sender or '']}{arrow}{wall or self.ids[sent.receiver or '']}"
        return f"{ends}: {_escaped(self.labels[sent.message])}<br/>({_escaped(remark)})"

    def _status(self, number: int, event: Event) -> Iterator[str]:
        """A note when a node changes its role or decides."""
        beside = self.run.beside(number)
        if "status" not in beside:
            return
        name = beside["status"]["name"] if beside["status"] else ""
        if name and name != self.statuses.get(event.node) and event.kind != "node-started":
            yield self.note(", ".join(filter(None, (name, beside["status"]["detail"]))), event.node)
        self.statuses[event.node] = name
