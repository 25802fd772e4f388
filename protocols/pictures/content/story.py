"""What an export tells besides the events: the sender's title, the account, and the folds."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Container, Iterator, Sequence
from typing import NamedTuple

from protocols.kernel.authoring.protocol import is_own
from protocols.kernel.authoring.state_warning import state_warning
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.scenario.link_notes import tick_of_key
from protocols.pictures.content.excerpt import Excerpt, read_excerpt
from protocols.pictures.content.explanations import Explanations, read_explanations
from protocols.pictures.content.selection import headline, selected_events
from protocols.pictures.content.story_ticks import decisive_folds, fits_a_page
from protocols.pictures.options import DecisiveOptions, PictureOptions, sender_notes
from protocols.run import Run, account_of, count_after_tick, short_version_at
from protocols.story.facts.fault_moments import FaultMoment
from protocols.story.facts.folds import Fold, folds
from protocols.story.report.account import NOTHING, Told
from protocols.story.words.account import Line
from protocols.story.words.onsets import onset_clause


class StoryLine(NamedTuple):
    """A line of the story, with the sender's note or "". Only a fault has a number above 0."""

    number: int
    sort: str
    text: str
    tick: int
    seq: int
    note: str

    @property
    def is_intervention(self) -> bool:
        """Whether the user did this; its sentence is then bold."""
        return self.sort in ("fault", "timing", "request")

    @property
    def words(self) -> str:
        """The number, the sentence and the note as plain text."""
        number = f"({self.number}) " if self.number else ""
        return number + self.text + (f" Note: {self.note}" if self.note else "")


class Story(NamedTuple):
    """`moments` are the lines of the account and the notes. `title` is the sender's.

    `stops` are in the order of their events: the same without details and verdicts, the requests
    and violations, and in a run without faults the decisive steps. `warned` has the numbers of the
    faults that exceed what the protocol tolerates. With an `excerpt`, only its events are drawn.
    """

    title: str = ""
    account_title: str = ""
    moments: tuple[StoryLine, ...] = ()
    stops: tuple[StoryLine, ...] = ()
    folds: tuple[Fold, ...] = ()
    warned: frozenset[int] = frozenset()
    explanations: Explanations = Explanations()
    excerpt: Excerpt | None = None

    def fold_at(self, number: int) -> Fold | None:
        """The fold that hides an event."""
        place = bisect_right(self.folds, number, key=lambda one: one.start) - 1
        return self.folds[place] if place >= 0 and number < self.folds[place].stop else None

    def unfolded(self, numbers: range) -> list[int]:
        """Those of these events that neither a fold nor the excerpt hides."""
        return [number for number in numbers if not (self.omits(number) or self.fold_at(number))]

    def omits(self, number: int) -> bool:
        """Tells whether the excerpt leaves out an event."""
        return self.excerpt is not None and number not in self.excerpt.events

    def narrowed(self, selected: range) -> range:
        """Leaves out the ticks before the excerpt."""
        return range(self.excerpt.start, selected.stop) if self.excerpt else selected

    @property
    def numbered(self) -> list[StoryLine]:
        """Lists the faults whose numbers stand at a drawn event.

        In an excerpt, a cause stands at each event where it acts instead of where it begins.
        """
        causes = self.excerpt.causes if self.excerpt else ()
        placed = []
        for moment in self.moments:
            acts = [seq for number, seq in causes if number == moment.number] or [moment.seq]
            placed += [moment._replace(seq=seq) for seq in acts if not self.omits(seq)]
        faults = [moment for moment in placed if moment.number]
        return sorted(faults, key=lambda moment: moment.seq) if self.excerpt else faults


def read_story(run: Run, options: PictureOptions) -> Story:
    """That of the selected events. It reveals nothing later, not even a note."""
    selected, sent = selected_events(run, options), sender_notes(options)
    notes = {key: " ".join(text.split()) for key, text in sent.notes.items()}
    told = account_after(run, selected.stop, notes)
    stated = headline(run, options, with_causes=False)
    warning = state_warning(run.scenario.protocol)
    repeated = f" {warning.headline}" if warning and warning.headline in stated.sentence else ""
    moments, stops = [], []
    for line in told.lines:
        note = notes.pop(line.key, "")
        sentence = line.sentence.replace(repeated, "")
        moments.append(StoryLine(line.number, line.sort, sentence, line.tick, line.seq, note))
        if line.sort not in ("verdict", "violation"):
            stops.append(moments[-1]._replace(text=_at_its_tick(run, line)))
    has_faults = any(one.number for one in moments)
    stops += [o for o in event_moments(run, selected) if o.sort != "outcome" or not has_faults]
    added = []
    for key, note in sorted(notes.items(), key=lambda one: tick_of_key(one[0])):
        tick = tick_of_key(key)
        is_present = selected.stop > 0 and run.events[selected.stop - 1].at == tick
        if (seq := (selected.stop if is_present else count_after_tick(run, tick)) - 1) in selected:
            added.append(StoryLine(0, "added", f"Tick {tick}.", tick, seq, note))
    stops = [one for one in (*stops, *added) if one.seq in selected]
    stops.sort(key=lambda one: one.seq)
    shows_all = options.show_all or options.ticks is not None
    quiet: Sequence[Fold] = () if shows_all else folds(run.events, run.beside, selected.stop)
    short = short_version_at(run, selected.stop)
    explanations = read_explanations(run, selected.stop, stated.word, short)
    title, excerpt = sent.title, None
    if isinstance(options, DecisiveOptions):
        title = title or told.title
        is_trusted = not is_own(type(run.scenario.protocol))
        if is_trusted and short and short.events and short.events[0] in selected:
            excerpt = read_excerpt(run.events[: selected.stop], short)
            quiet = excerpt.gaps
        elif is_trusted or not fits_a_page(run, selected.stop, quiet):
            ticks = [one.tick for one in (*(moments if has_faults else stops), *added)]
            quiet = decisive_folds(run, selected.stop, ticks, quiet)
    warned = frozenset(one.number for one in told.lines if one.number and one.warning)
    moments += added
    return Story(
        title, told.title, tuple(moments), tuple(stops), tuple(quiet), warned, explanations, excerpt
    )


def _at_its_tick(run: Run, line: Line) -> str:
    """The line without what is known only later: “S5 crashes.”"""
    if line.is_over:
        now = headline(run, PictureOptions(events=line.seq + 1), with_causes=False)
        return Line(
            line.sort, line.seq, line.tick, now.sentence, f"{now.word} at tick {line.tick}"
        ).sentence
    if not line.changes:
        return line._replace(detail="").sentence
    begun = FaultMoment(line.seq, line.tick, [parse_intervention(line.changes[0])])
    return f"{onset_clause(run.scenario, begun)}."


def account_after(run: Run, count: int, noted: Container[str] = ()) -> Told:
    """The account of the first `count` events, with only those timings whose keys are `noted`."""
    told = account_of(run, count).at(run.events[count - 1].at) if count else NOTHING
    shown = [one for one in told.lines if one.sort != "timing" or one.key in noted]
    lines = [one for one in shown if one.seq < count]
    return told._replace(title=told.title if lines == shown else "", lines=lines)


def event_moments(run: Run, numbers: range) -> Iterator[StoryLine]:
    """The requests, decisive steps and violations among these events."""
    for seq in numbers:
        if one := run.beside(seq).get("moment"):
            yield StoryLine(
                0, one["sort"], one["text"] or run.tell(seq), run.events[seq].at, seq, ""
            )
