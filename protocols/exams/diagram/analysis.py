"""A diagram together with all that its sentences are made from."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from protocols.exams.diagram import cuts
from protocols.exams.diagram.clocks import Clocks, Vector, clocks_of, happened_before
from protocols.exams.diagram.events import Diagram, letters
from protocols.exams.diagram.settings import Settings
from protocols.exams.diagram.shapes import Order


@dataclass(frozen=True, slots=True)
class Analysis:
    """`letters` and `clocks` go with the diagram's events, and `selected` is an index of these."""

    diagram: Diagram
    titles: Sequence[str]
    settings: Settings
    letters: Sequence[str]
    clocks: Sequence[Clocks]
    cut: cuts.Cut | None
    selected: int | None

    @property
    def vectors(self) -> list[Vector]:
        """The vector clock of each event."""
        return [one.vector for one in self.clocks]

    def title_at(self, index: int) -> str:
        """The title of the process of an event."""
        return self.titles[self.diagram.events[index].process]

    def by_letter(self, indexes: Iterable[int]) -> list[int]:
        """The events in the order of their letters."""
        return sorted(indexes, key=lambda index: (len(self.letters[index]), self.letters[index]))

    def order_of(self, index: int) -> Order:
        """How an event is related to the selected one."""
        if self.selected is None:
            return ""
        if index == self.selected:
            return "selected"
        own, selected = self.clocks[index].vector, self.clocks[self.selected].vector
        if happened_before(own, selected):
            return "before"
        return "after" if happened_before(selected, own) else "concurrent"


def analyse(diagram: Diagram, titles: Sequence[str], settings: Settings) -> Analysis:
    """A cut ends at a process's last event at the latest. A missing event is not selected."""
    places = [(one.process, one.number) for one in diagram.events]
    return Analysis(
        diagram,
        titles,
        settings,
        letters(diagram, by_process=settings.letters_by_process),
        clocks_of(diagram),
        settings.cut and tuple(map(min, settings.cut, cuts.whole(diagram))),
        places.index(settings.selected) if settings.selected in places else None,
    )
