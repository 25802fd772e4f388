"""A run as a text diagram: a column for each node, a row for each event.

A message has one row, at its end; the first column says from when to when it was in transit.
"""

from __future__ import annotations

from textwrap import wrap
from typing import Any, Final

from protocols.kernel.common.event_kinds import ARRIVALS, SENT_OR_DUPLICATED
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.kernel.common.twins import is_second_copy, second_copy
from protocols.kernel.simulation.event import Event, sides_of
from protocols.pictures.content.event_labels import (
    Note,
    action_note,
    hardware_note,
    mark_notes,
    raw_fields,
)
from protocols.pictures.content.proofs import read_guilt
from protocols.pictures.content.selection import headline, is_violation, selected_events
from protocols.pictures.content.story import Story, read_story
from protocols.pictures.content.twins import (
    TWIN_STATUS,
    lifelines_until,
    partner_changes,
    side_text,
)
from protocols.pictures.content.walls import Cross, find_crosses, wall_gaps
from protocols.pictures.cut_notice import cut_notice
from protocols.pictures.drawn.drawn_exports import drawn_figure, drawn_text
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions, sender_notes
from protocols.pictures.plain_text.text_canvas import (
    DOWN,
    HOLDING_WALL,
    LIVING,
    PAUSED,
    TRAITOR,
    WALL,
    Row,
    TextCanvas,
    Words,
)
from protocols.run import Run, substitute_lie, why_unjudged
from protocols.story.facts.faults import stops_lying
from protocols.story.facts.folds import Fold
from protocols.story.words.lies import strategy_title

TEXT_COLUMNS: Final = 100
ROWS_A_HEAD: Final = 40
WALLS: Final = {"network-cut": WALL, "network-held": HOLDING_WALL}
WHY_LOST: Final = {
    "you": "you dropped it",
    "partition": "dropped at the partition",
    "crash": "it is down",
    "loss": "lost",
    "late": "late",
}


class Drawing:
    """The rows of one run."""

    def __init__(self, run: Run, width: int, story: Story, selected: range) -> None:
        """`selected` has the numbers of the events to draw."""
        self.run = run
        self.story = story
        self.selected = selected
        self.crosses = find_crosses(run, selected)
        self.places = lifelines_until(run, selected.stop)
        self.partners = partner_changes(run, selected.stop)
        self.proofs = read_guilt(run, selected.stop).marks
        end = run.events[selected.stop - 1].at if selected.stop else 0
        self.canvas = TextCanvas(tuple(self.places), max(6, 2 * len(str(end)) + 1) + 2, width)
        self.canvas.lines |= dict.fromkeys(filter(is_second_copy, self.places), DOWN)
        self.sent: dict[str, Event] = {}
        self.looks: dict[str | None, dict[str, Any]] = {}
        self.insteads: dict[str | None, str] = {}
        self.sent_at: dict[str | None, int] = {}
        self.traitors: set[str] = set()
        self.statuses: dict[str, str] = {}
        self.round = 0
        self.rows: list[Row] = []
        self.since_head = 0

    def draw(self) -> list[Row]:
        """The rows of the selected events, starting with the names of the nodes."""
        selected = self.selected
        self.rows = self.canvas.heads({node: one.seat.title for node, one in self.places.items()})
        if self.story.excerpt:
            self.rows += self.canvas.across("", "┄", self.story.excerpt.title, "faint")
        marks = mark_notes(self.run, selected)
        for number, event in enumerate(self.run.events[: selected.stop]):
            rows = self._rows(number, event)  # earlier events also change the lifelines
            if instance := self.run.beside(number).get("instance"):
                rows = self.canvas.across(str(event.at), "─", instance, "head") + rows
            if number not in selected:
                continue
            for mark in marks.get(number, ()):
                rows += self._cell(mark, event)
            rows += self._explanations(number, event)
            if self.story.omits(number) and event.kind != "run-ended":
                rows = []
            elif fold := self.story.fold_at(number):
                band = self.canvas.across("", "┄", fold.text, "faint")
                rows = band * (number == fold.start) + rows * self._ends_loud(event, fold)
            rows += self._moments(number) + self._guilt(number)
            if self.since_head >= ROWS_A_HEAD and rows and event.kind != "run-ended":
                self.rows.append(self.canvas.ids())
                self.since_head = 0
            self.rows.extend(rows)
            self.since_head += len(rows)
        if 0 < selected.stop < len(self.run.events):
            self.rows.extend(self._in_transit(self.run.events[selected.stop - 1].at))
        return self.rows + self._awaited()

    def _cell(self, mark: Note, event: Event) -> list[Row]:
        sign, tone = ("!", "bad") if mark.kind == "broken" else ("◆", "head")
        if mark.is_fact:
            return self.canvas.across(str(event.at), "┄", f"{sign} {mark.text}", tone)
        return [self.canvas.mark(str(event.at), event.node or "", sign, mark.text, tone)]

    def _explanations(self, number: int, event: Event) -> list[Row]:
        rows = []
        for label in self.story.explanations.steps.get(number, ()):
            sign, tone = ("!", "bad") if label.kind == "bug" else ("◆", "")
            rows.append(
                self.canvas.mark(str(event.at), event.node or "", sign, label.numbered, tone)
            )
        return rows

    def _awaited(self) -> list[Row]:
        return [
            self.canvas.mark("", node, "…", label.text, "warn")
            for node, label in self.story.explanations.awaited.items()
        ]

    def _ends_loud(self, event: Event, fold: Fold) -> bool:
        """Whether a folded event ends the run, or a labelled message from before the fold."""
        if event.kind in ARRIVALS:
            is_earlier = self.sent_at[event.message] < fold.first_tick
            return is_earlier and self.looks[event.message]["weight"] != "quiet"
        return event.kind == "run-ended"

    def _moments(self, number: int) -> list[Row]:
        """The number of each fault stands in the column of the ticks."""
        rows = []
        for one in self.story.stops:
            if one.seq == number:
                if one.number:
                    rows += self.canvas.across(f"({one.number})", "", one.text, "head")
                elif one.sort == "timing":
                    rows += self.canvas.across("", "", one.text, "head")
                rows += self.canvas.across("", "", f"Note: {one.note}") if one.note else []
        return rows

    def _guilt(self, number: int) -> list[Row]:
        if not (guilt := self.run.beside(number).get("guilt")):
            return []
        proofs = (f"{one['text']} ({', '.join(one['messages'])})" for one in guilt["proofs"])
        lines = (f"Who is guilty? {guilt['text']}", *proofs)
        return [row for line in lines for row in self.canvas.across("", "", line, "warn")]

    def _rows(self, number: int, event: Event) -> list[Row]:
        if look := self.run.beside(number).get("arrow"):
            self.looks[event.message], self.sent_at[event.message] = look, event.at
            self.insteads[event.message] = self.run.beside(number).get("instead", "")
        match event.kind.partition("-")[0]:
            case "message":
                return self._message(number, event) + self._state(number, event)
            case "network":
                self._change_walls(event)
                return self.canvas.across(str(event.at), "┄", self.run.tell(number), "warn")
            case "property":
                return self._property(number, event)
            case "run":
                return self._end(number, event)
            case "node" if sides_of(event):
                return self._twin(number, event)
            case "round":
                return self._round(event) + self._state(number, event)
            case _:
                return self._mark(number, event) + self._state(number, event)

    def _twin(self, number: int, event: Event) -> list[Row]:
        node, tick, lines = event.node or "", str(event.at), self.canvas.lines
        rows = []
        if second_copy(node) not in self.traitors:
            self.traitors |= {node, second_copy(node)}
            lines[node] = lines[second_copy(node)] = self._line(node, event.kind, lines[node])
            rows.append(self.canvas.mark(tick, node, "⚑", TWIN_STATUS, "warn"))
        for copy, partners in self.partners.get(number, {}).items():
            rows += self.canvas.across(tick, "", f"{side_text(self.run, copy, partners)}.", "warn")
        return rows

    def _change_walls(self, event: Event) -> None:
        if event.kind == "network-healed":
            self.canvas.walls.clear()
        elif event.kind in WALLS:
            self.canvas.walls |= dict.fromkeys(wall_gaps(event, self.places), WALLS[event.kind])

    def _message(self, number: int, event: Event) -> list[Row]:
        name = event.message or ""
        # The short version may have a step without the message that it handles.
        if self.story.omits(number) or (event.kind in ARRIVALS and name not in self.sent):
            return []
        match event.kind:
            case _ if event.kind in SENT_OR_DUPLICATED:
                self.sent[name] = event
                return []
            case "message-delivered":
                return self._arrow(event, self.sent.pop(name))
            case "message-dropped":
                sent = self.sent.pop(name)
                note = f"({WHY_LOST.get(event.by or '', 'lost')})"
                lost = {"right": "✕", "left": "✕", "tone": "warn" if event.by == "you" else "faint"}
                if not (cross := self.crosses.get(number)):
                    return self._arrow(event, sent, note, **lost)
                receivers = ", ".join(self.run.events[n].receiver or "" for n in cross.drops)
                note = f"(to {receivers})"
                first = next(seq for seq in cross.drops if not self.story.omits(seq))
                return self._arrow(event, sent, note, cross, **lost) * (number == first)
            case _:
                silence = {"stroke": "┄", "right": "▷", "left": "◁", "tone": "warn"}
                return self._arrow(event, None, "(withheld)", **silence)

    def _arrow(
        self,
        event: Event,
        sent: Event | None,
        note: str = "",
        cross: Cross | None = None,
        /,
        **signs: str,
    ) -> list[Row]:
        """The rows of a message's end."""
        look, copy = self.looks[event.message], (event.message or "").partition("*")[2]
        said = look["label"]
        if look["weight"] == "quiet":
            signs = {"tone": "faint", **signs}
        shown = f"{said} (copy {copy})" if copy else said
        if sent is not None and sent.honest is not None:
            signs = {"stroke": "═", "tone": "warn", **signs}
            note = note or f"({self.insteads[sent.message] or 'lie'})"
        if event.message in self.proofs:
            signs, note = signs | {"tone": "warn"}, f"{note} (proof: {event.message})".lstrip()
        tick = f"{event.at}" if sent is None else f"{sent.at}→{event.at}"
        ends = (event.sender or "", event.receiver or "")
        return self.canvas.arrow(
            tick, ends, Words(shown, note, **signs), cross.gap if cross else None
        )

    def _mark(self, number: int, event: Event) -> list[Row]:  # noqa: C901
        node, tick, more = event.node or "", str(event.at), dict(event.more)
        if action := action_note(self.run, number):
            return [self.canvas.mark(tick, node, action.sign, action.text, "")]
        line, sign, words, tone = LIVING, "", "", ""
        match event.kind:
            case "node-crashed":
                line, sign, words, tone = DOWN, "†", FAULT_WORDS["crash"].verb, "head"
            case "node-recovered":
                sign, words, tone = "↻", FAULT_WORDS["recover"].verb, "good"
            case "node-paused":
                line, sign, words, tone = PAUSED, "┊", f"pauses until {more['until']}", "warn"
            case "node-resumed":
                sign, words = "↻", "continues"
            case "node-turned" if stops_lying(event, self.run.scenario.do):
                line, sign, words = TRAITOR, "⚑", FAULT_WORDS["truthful"].verb
            case "node-turned":
                line, sign, words, tone = TRAITOR, "⚑", self._traitor(number), "warn"
            case "clock-changed":
                sign, tone = "◷", "warn"
            case _:
                return []
        if note := hardware_note(event):
            words = note.text
        if event.kind.startswith("node"):
            self.canvas.lines[node] = self._line(node, event.kind, line)
        return [self.canvas.mark(tick, node, sign, words, tone)]

    def _traitor(self, number: int) -> str:
        protocol, lie = self.run.scenario.protocol, substitute_lie(self.run, number)
        if lie is None:
            chosen = dict(self.run.events[number].more)["strategy"]
            return f"traitor: {strategy_title(protocol, chosen)}"
        return f"traitor, for now: {strategy_title(protocol, lie) if lie else 'no lie'}"

    def _line(self, node: str, kind: str, line: str) -> str:
        """A traitor remains one after a restart."""
        if kind == "node-turned":
            self.traitors.add(node)
        return TRAITOR if line == LIVING and node in self.traitors else line

    def _round(self, event: Event) -> list[Row]:
        number = dict(event.more)["round"]
        if number == self.round:
            return []
        self.round = number
        over = number > self.run.scenario.protocol.rounds()
        words = "after the last round" if over else f"round {number}"
        return self.canvas.across(str(event.at), "─", words, "faint")

    def _state(self, number: int, event: Event) -> list[Row]:
        """The node's status if its name changes, and the raw fields that change."""
        beside = self.run.beside(number)
        if event.node is None or not (event.state or "status" in beside):
            return []
        said = ""
        if "status" in beside:
            name = beside["status"]["name"] if beside["status"] else ""
            if name and name != self.statuses.get(event.node):
                said = ", ".join(filter(None, (name, beside["status"]["detail"])))
            self.statuses[event.node] = name
        if event.kind in ("node-started", "node-crashed"):
            return []
        shown = filter(None, (said, *raw_fields(self.run.scenario.protocol, event)))
        return [self.canvas.mark(str(event.at), event.node, "◆", one, "good") for one in shown]

    def _property(self, number: int, event: Event) -> list[Row]:
        sign, stroke, tone = "✓", "─", "good"
        if is_violation(self.run, event):
            sign, stroke, tone = "✗", "━", "bad"
        elif event.kind != "property-satisfied":
            sign, tone = "…", "warn"
        elif why_unjudged(self.run, number):
            sign, tone = "…", "faint"
        return self.canvas.across(str(event.at), stroke, f"{sign} {self.run.tell(number)}", tone)

    def _end(self, number: int, event: Event) -> list[Row]:
        ending = self.canvas.across(str(event.at), "─", self.run.tell(number), "faint")
        return [*self._in_transit(event.at), *ending]

    def _in_transit(self, tick: int) -> list[Row]:
        signs = {"right": "┄", "left": "┄", "tone": "faint"}
        return [
            row
            for one in self.sent.values()
            if not any(fold.first_tick <= one.at <= fold.last_tick for fold in self.story.folds)
            for row in self._arrow(one._replace(at=tick), None, f"since {one.at}", **signs)
        ]


def draw(run: Run, width: int, options: PictureOptions) -> list[Row]:
    """The rows of the diagram, within `width` columns if its nodes fit."""
    return Drawing(run, width, read_story(run, options), selected_events(run, options)).draw()


def title_rows(options: PictureOptions, width: int) -> list[Row]:
    """The sender's title; no row without one."""
    return [Row(line, "head") for line in wrap(sender_notes(options).title, width)]


def text(run: Run, options: PictureOptions = DEFAULT_OPTIONS, width: int = TEXT_COLUMNS) -> str:
    """Headline, diagram and link as plain text, for a font of fixed width."""
    if figure := drawn_figure(run, options):
        whole = drawn_text(run, figure, options)
        lines = (row for line in whole for row in wrap(line, width) or [""])
        return "\n".join([*lines, "", options.link(run.scenario), ""])
    heading = [row.text for row in title_rows(options, width)]
    heading += wrap(headline(run, options).text, width)
    heading += wrap(cut_notice(run, options), width)
    rows = [row.text for row in draw(run, width, options)]
    link = options.link(run.scenario)
    return "\n".join([*heading, "", *rows, "", link, ""])
