"""Reads from a run what a picture shows, without coordinates. Events are given by their numbers."""

from __future__ import annotations

from bisect import bisect_right
from dataclasses import dataclass, field
from typing import Final

from protocols.kernel.authoring.seat import Place
from protocols.kernel.common.event_kinds import ARRIVALS, SENDS
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.kernel.common.twins import second_copy
from protocols.kernel.scenario.intervention import Delay, Deliver
from protocols.kernel.simulation.event import Event, channel_of, sides_of
from protocols.pictures.content.event_labels import (
    Note,
    Status,
    caption_of,
    mark_notes,
    muted,
    notes_of,
)
from protocols.pictures.content.exchanges import MarginLabel, find_exchanges, margin_label
from protocols.pictures.content.messages import Arrow, ArrowLook
from protocols.pictures.content.phase_bands import Band, find_bands
from protocols.pictures.content.proofs import read_guilt
from protocols.pictures.content.selection import is_violation
from protocols.pictures.content.shared_labels import shared_arrow_labels, with_shared_notes
from protocols.pictures.content.story import Story
from protocols.pictures.content.twins import (
    Partners,
    lifelines_until,
    partner_changes,
    withheld_arrows,
)
from protocols.pictures.content.walls import Cross, find_crosses, separates
from protocols.run import Run
from protocols.story.facts.faults import stops_lying

ARROWS_MAX: Final = 400
NO_STORY: Final = Story()
BAR_KEYS: Final = ("name", "lasts", "colour")  # of a status: a change begins a new bar
BEGINS: Final = {
    "node-crashed": "down",
    "node-paused": "paused",
    "node-turned": "traitor",
    "network-cut": "cut",
    "network-held": "held",
}
ENDS: Final = {
    "node-crashed": ("paused",),
    "node-recovered": ("down",),
    "node-resumed": ("paused",),
    "network-healed": ("cut", "held"),
}


@dataclass(slots=True)
class Period:
    """A time in which a node is down, paused, a traitor, a twin, waiting or holding, or in which
    the network (`node` is None) is cut or held.
    """

    kind: str
    node: str | None
    start: int
    status: Status | None = None
    end: int | None = None


@dataclass(slots=True)
class Timeline:
    """What happens in the events `shown`. Arrows and periods may have begun earlier.

    `initial` has the notes for the faults of each node before them, `statuses` and `waits` the
    state after them. `omitted` counts the earlier messages in flight that exceed ARROWS_MAX.
    `shared` has the labels that replace those of arrows, by `Arrow.sent`. Of a broadcast that a
    wall stops only one arrow is left; `crosses` is by its end. `sides` says whom
    the copies of a twin talk to, by the event that changes it; `withheld` is what they do not send.
    `exchanged` has the messages of all exchanges, and `margin` their labels, by tick.
    """

    run: Run
    shown: range
    story: Story
    lifelines: dict[str, Place]
    sides: dict[int, Partners] = field(default_factory=dict)
    crosses: dict[int, Cross] = field(default_factory=dict)
    arrows: list[Arrow] = field(default_factory=list)
    periods: list[Period] = field(default_factory=list)
    notes: dict[int, list[Note]] = field(default_factory=dict)
    captions: dict[int, str] = field(default_factory=dict)
    initial: dict[str, list[Note]] = field(default_factory=dict)
    statuses: dict[str, Status | None] = field(default_factory=dict)
    waits: dict[str, str] = field(default_factory=dict)
    omitted: int = 0
    bands: list[Band] = field(default_factory=list)
    shared: dict[int, str] = field(default_factory=dict)
    withheld: list[Arrow] = field(default_factory=list)
    exchanged: set[int] = field(default_factory=set)
    margin: dict[int, list[MarginLabel]] = field(default_factory=dict)

    @property
    def drawn(self) -> list[Arrow]:
        """The arrows, and the messages that twins withhold."""
        return self.arrows + self.withheld


def read_timeline(run: Run, shown: range, story: Story = NO_STORY) -> Timeline:
    """Reads no event after `shown`, so the picture cannot reveal one."""
    reader = _Reader(Timeline(run, shown, story, lifelines_until(run, shown.stop)))
    for number in range(shown.start):
        reader.read(number)
    reader.keep_what_continues()
    for number in shown:
        reader.read(number)
    reader.keep_excerpt()
    reader.share_labels()
    reader.mark_proofs()
    _explain(reader.timeline)
    _read_sides(reader.timeline)
    _leave_out_folded(reader.timeline)
    _label_exchanges(reader.timeline)
    _share_crosses(reader.timeline)
    return reader.timeline


def _explain(timeline: Timeline) -> None:
    """Adds the labels of the story's explanations, after equal notes have shared their words."""
    explanations = timeline.story.explanations
    for number in {*explanations.steps, *explanations.ringed}:
        if number in timeline.shown and not timeline.story.omits(number):
            timeline.notes[number] = explanations.added_to(timeline.notes.get(number, []), number)


def _read_sides(timeline: Timeline) -> None:
    """Sides that were set before the first event shown count as set by the event before it."""
    run, shown = timeline.run, timeline.shown
    for number, change in partner_changes(run, shown.stop).items():
        timeline.sides.setdefault(max(number, shown.start - 1), {}).update(change)
    if timeline.sides:
        timeline.withheld = withheld_arrows(run, timeline.story.unfolded(shown))


def _label_exchanges(timeline: Timeline) -> None:
    run, story = timeline.run, timeline.story
    begun = (a for a in timeline.arrows if a.sent in timeline.shown and not story.fold_at(a.sent))
    for group in find_exchanges(begun, run.events):
        timeline.exchanged |= {one.sent for one in group}
        ordinary = [one for one in group if not one.remarks and timeline.shared.get(one.sent) != ""]
        if label := margin_label(run.scenario.protocol, group, ordinary):
            timeline.margin.setdefault(group[0].sent_at, []).append(label)


def _leave_out_folded(timeline: Timeline) -> None:
    """An arrow stays if one of its ends is outside the fold."""
    story, events = timeline.story, timeline.run.events
    if not story.folds:
        return

    def is_folded(arrow: Arrow) -> bool:
        fold = story.fold_at(arrow.sent)
        return fold is not None and (arrow.end is None or arrow.end < fold.stop)

    timeline.arrows = [one for one in timeline.arrows if not is_folded(one)]
    timeline.captions = {n: one for n, one in timeline.captions.items() if not story.fold_at(n)}
    folded = {events[n].at for n in timeline.shown if story.fold_at(n)}
    ticks = sorted({events[n].at for n in timeline.shown} - folded)
    bands = []
    for band in timeline.bands:
        end = ticks[bisect_right(ticks, band.end) - 1] if ticks and band.end in folded else band.end
        if band.start not in folded and band.start < end <= band.end:
            bands.append(band._replace(end=end))
    timeline.bands = bands


def _share_crosses(timeline: Timeline) -> None:
    """A broadcast that a wall stops says so, except in an exchange. Of quiet ones, the first."""
    crosses, arrows = find_crosses(timeline.run, timeline.shown), []
    drawn: set[int] = set()
    for arrow in timeline.arrows:
        if arrow.end is not None and (cross := crosses.get(arrow.end)):
            if cross.drops[0] in drawn:
                continue
            if arrow.sent not in timeline.exchanged and (arrow.label or not drawn):
                timeline.shared[arrow.sent] = f"{arrow.label or arrow.look.label} · blocked"
            drawn.add(cross.drops[0])
            timeline.crosses[arrow.end] = cross
        arrows.append(arrow)
    timeline.arrows = arrows


class _Reader:
    """Fills a timeline, one event after the other."""

    def __init__(self, timeline: Timeline) -> None:
        scenario = timeline.run.scenario
        self.timeline = timeline
        self._protocol = scenario.protocol
        self._delayed = {one.copy for one in scenario.do if isinstance(one, Delay)}
        self._moved = {one.copy for one in scenario.do if isinstance(one, Deliver)}
        self._arrows: dict[str, Arrow] = {}
        self._open: dict[str | None, list[Period]] = {}
        self._holds: list[Period] = []
        self._round: int | None = None  # the first event of the current round
        self._headings: set[int] = set()  # the ticks at which an instance begins

    def read(self, number: int) -> None:
        event = self.timeline.run.events[number]
        self._read_message(number, event)
        if event.kind in ENDS:
            self._end(event.node, ENDS[event.kind], number)
        if sides_of(event):
            self._begin_twin(event.node or "", number)
        elif event.kind in BEGINS:
            self._begin(event.node, BEGINS[event.kind], number)
        if event.node is not None and event.kind not in SENDS:
            self._read_node(number, event, event.node)
        if event.kind in SENDS and (instance := self.timeline.run.beside(number).get("instance")):
            self.timeline.captions[self._start_of_step(number)] = instance
            self._headings.add(event.at)
        if event.kind == "property-violated" and not is_violation(self.timeline.run, event):
            return
        if caption := caption_of(self._protocol, event):
            if event.kind == "round-started":
                if self._round is not None and self.timeline.captions[self._round] == caption:
                    return
                self._round = number
            self.timeline.captions[number] = caption

    def _start_of_step(self, number: int) -> int:
        events = self.timeline.run.events
        return next(
            (n for n in range(number, -1, -1) if events[n].name == events[number].cause), number
        )

    def keep_what_continues(self) -> None:
        """Forgets what has ended before the first event shown."""
        timeline = self.timeline
        in_flight = [one for one in timeline.arrows if one.end is None]
        timeline.arrows = in_flight[:ARROWS_MAX]
        timeline.omitted = len(in_flight[ARROWS_MAX:])
        timeline.periods = [one for one in timeline.periods if one.end is None]
        lasting = {self._round, *(one.start for one in timeline.periods if one.node is None)}
        timeline.captions = {n: text for n, text in timeline.captions.items() if n in lasting}
        for one in timeline.periods:
            if one.node is not None and one.kind in ("traitor", "down"):
                notes = timeline.initial.setdefault(one.node, [])
                notes[:] = [note for note in notes if note.kind != one.kind]
                is_over = stops_lying(timeline.run.events[one.start], timeline.run.scenario.do)
                notes.append(Note(FAULT_WORDS["truthful"].past if is_over else one.kind, one.kind))

    def keep_excerpt(self) -> None:
        """Forgets what the excerpt leaves out, so that no shared label speaks of it.

        The bars of the nodes stay, and so do the headings of the ticks that are drawn.
        """
        timeline, story, events = self.timeline, self.timeline.story, self.timeline.run.events
        if story.excerpt is None:
            return
        timeline.arrows = [arrow for arrow in timeline.arrows if not story.omits(arrow.sent)]
        timeline.omitted = 0
        timeline.notes = {n: notes for n, notes in timeline.notes.items() if not story.omits(n)}
        timeline.periods = [
            period for period in timeline.periods if period.node or not story.omits(period.start)
        ]
        self._headings &= {events[number].at for number in story.excerpt.events}
        for number in list(filter(story.omits, timeline.captions)):
            if events[number].kind.startswith(("network", "property")):
                del timeline.captions[number]

    def share_labels(self) -> None:
        """Adds the marks and the bands, once all events are read, and removes repeated words."""
        timeline, shown = self.timeline, self.timeline.shown
        run, events = timeline.run, timeline.run.events
        if not shown:
            return
        for number, marks in mark_notes(run, shown).items():
            if not timeline.story.omits(number):
                timeline.notes.setdefault(number, []).extend(marks)
        # The steps of a traitor with a named lie are true, so they keep their words.
        traitors = (one for one in timeline.periods if one.kind == "traitor")
        turns = {
            one.node: one.start for one in traitors if not run.machine.lies.get(one.node or "")
        }
        for number, notes in timeline.notes.items():
            if number >= turns.get(events[number].node, shown.stop):
                notes[:] = map(muted, notes)
        twins = {one.node: one.start for one in timeline.periods if one.kind == "twin"}
        timeline.notes = with_shared_notes(run, timeline.notes, twins)
        first, now = events[shown.start].at, events[shown.stop - 1].at
        arrows = [arrow for arrow in self._arrows.values() if not timeline.story.omits(arrow.sent)]
        bands = find_bands(arrows, self._headings, now)
        timeline.shared = shared_arrow_labels(self._protocol, arrows, bands, now)
        timeline.bands = [one for one in bands if one.end >= first]
        for number in [n for n in timeline.captions if events[n].kind == "round-started"]:
            if any(one.start <= events[number].at < one.end for one in bands):
                del timeline.captions[number]

    def mark_proofs(self) -> None:
        for name, mark in read_guilt(self.timeline.run, self.timeline.shown.stop).marks.items():
            self._arrows[name or ""].proof = mark

    def _read_message(self, number: int, event: Event) -> None:
        name = event.message or ""
        if event.kind in ARRIVALS:
            arrow = self._arrows[name]
            arrow.end, arrow.end_at, arrow.delayed = number, event.at, name in self._delayed
            if arrow.look.weight != "quiet" and self._was_held(arrow, event):
                arrow.delayed = True
            arrow.rescheduled = name in self._moved
            arrow.fate = "delivered" if event.kind == "message-delivered" else event.by or "loss"
        elif event.kind in SENDS:
            copy = event.kind == "message-duplicated"
            lie = self._arrows[name.partition("*")[0]].lie if copy else event.honest is not None
            news = self.timeline.run.beside(number)
            look = ArrowLook(**news["arrow"])
            ends = (event.sender or "", event.receiver or "")
            arrow = Arrow(*ends, look, number, event.at, lie, copy, instead=news.get("instead", ""))
            if event.kind == "message-withheld":
                arrow.end, arrow.end_at = number, event.at
                arrow.fate, arrow.lie = "withheld", False
            self._arrows[name] = arrow
            self.timeline.arrows.append(arrow)

    def _was_held(self, arrow: Arrow, arrival: Event) -> bool:
        events = self.timeline.run.events
        holds = (events[one.start] for one in self._holds if arrow.sent < (one.end or 0))
        return any(separates(one, *channel_of(arrival)) for one in holds)

    def _read_node(self, number: int, event: Event, node: str) -> None:
        timeline = self.timeline
        news = timeline.run.beside(number) if event.state or event.kind.startswith("node") else {}
        before = timeline.statuses.get(node)
        after = timeline.statuses[node] = news.get("status", before)
        if "waits" in news:
            timeline.waits[node] = news["waits"]["what"] if news["waits"] else ""
        if not (before and after and all(before[key] == after[key] for key in BAR_KEYS)):
            self._end(node, ("waiting", "holding"), number)
            if after and after["lasts"]:
                self._begin(node, after["lasts"], number, after)
        if number in timeline.shown:
            timeline.notes[number] = list(notes_of(timeline.run, number))

    def _begin(
        self, node: str | None, kind: str, number: int, status: Status | None = None
    ) -> None:
        period = Period(kind, node, number, status)
        self.timeline.periods.append(period)
        if kind == "held":
            self._holds.append(period)
        self._open.setdefault(node, []).append(period)

    def _begin_twin(self, node: str, number: int) -> None:
        if second_copy(node) not in self._open:
            self._begin(node, "twin", number)
            self._begin(second_copy(node), "twin", number)

    def _end(self, node: str | None, kinds: tuple[str, ...], number: int) -> None:
        for period in [one for one in self._open.get(node, ()) if one.kind in kinds]:
            period.end = number
            self._open[node].remove(period)
