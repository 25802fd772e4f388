"""What an export tells besides the events: the sender's title, the key moments, and the folds."""

from __future__ import annotations

from bisect import bisect_right
from typing import NamedTuple

from protocols.pictures.options import PictureOptions, sender_notes
from protocols.pictures.selection import selected_events
from protocols.run import Run
from protocols.story.facts.folds import Fold, folds
from protocols.story.report.key_moments import key_moments


class Moment(NamedTuple):
    """A key moment with the number that it has on the stage, and the sender's note or ""."""

    number: int
    sort: str
    text: str
    tick: int
    seq: int
    note: str

    @property
    def is_intervention(self) -> bool:
        """Whether the user did this; its number is then dark and its sentence bold."""
        return self.sort in ("fault", "repair", "request")

    @property
    def words(self) -> str:
        """The number, the sentence and the note as plain text."""
        return f"({self.number}) {self.text}" + (f" Note: {self.note}" if self.note else "")


class Story(NamedTuple):
    """The moments and the folds are in the order of their events."""

    title: str = ""
    moments: tuple[Moment, ...] = ()
    folds: tuple[Fold, ...] = ()

    def fold_at(self, number: int) -> Fold | None:
        """The fold that hides an event."""
        place = bisect_right(self.folds, number, key=lambda one: one.start) - 1
        return self.folds[place] if place >= 0 and number < self.folds[place].stop else None

    def unfolded(self, numbers: range) -> list[int]:
        """Those of these events that no fold hides."""
        return [number for number in numbers if not self.fold_at(number)]


def read_story(run: Run, options: PictureOptions) -> Story:
    """That of the selected events. It reveals nothing later, not even a note."""
    selected, sent = selected_events(run, options), sender_notes(options)
    moments = tuple(
        Moment(number, one.sort, one.text, one.tick, one.seq, sent.notes.get(one.key, ""))
        for number, one in enumerate(key_moments(run, selected.stop, sent.notes), 1)
        if one.seq in selected
    )
    shows_all = options.show_all or options.ticks is not None
    quiet = () if shows_all else folds(run.events, run.beside, selected.stop)
    return Story(sent.title, moments, tuple(quiet))
