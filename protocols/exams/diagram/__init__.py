"""Draw events, and see their clocks, what is concurrent, and which cuts are consistent.

## Events

An event is a send, a receipt or a local event. One event happened before another event if a chain
leads from the first event to the second event, down the lifelines and along the messages. Two
events are concurrent if neither event happened before the other event.

A crash and a restart count as local events, and the clocks survive them. Between them, the process
has no events, and a message that reaches it is lost.

## Clocks

All clocks start at 0. At each event, a process adds 1 to its Lamport clock and to its own entry of
its vector clock. At a receipt, the process first takes the maximum of its own clock and the clock
of the send. A multicast is one event.

## Cuts

A cut includes the first events of each process. A cut is consistent if it includes the send of
every receipt that it includes. A message is in transit if the cut includes its send, but no
receipt.

## Sources

- L. Lamport: Time, Clocks, and the Ordering of Events in a Distributed System. Communications of
  the ACM 21(7), 1978. https://doi.org/10.1145/359545.359563
"""

from __future__ import annotations

from functools import lru_cache
from typing import Final

from protocols.exams.diagram.analysis import analyse
from protocols.exams.diagram.events import read_diagram
from protocols.exams.diagram.figure import figure
from protocols.exams.diagram.names import slot
from protocols.exams.diagram.rules import Note, Process
from protocols.exams.diagram.settings import (
    PROCESS_IDS,
    Settings,
    parse_cut,
    parse_selection,
    text_or_none,
)
from protocols.exams.diagram.shapes import Figure
from protocols.kernel import (
    Budget,
    Fault,
    NetworkView,
    Preset,
    Protocol,
    Seat,
    View,
    choice,
    faults,
    param,
    situation,
    switch,
)
from protocols.kernel.authoring.drawn import Drawn
from protocols.kernel.common.limits import ticks_max
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.simulation import simulate

FIGURES_KEPT: Final = 32
"""A page, its socket and each student of a class ask for the same figure."""
SUMMARY: Final = "A diagram of sends, receipts and local events."
EVENTS: Final = (
    "n=3&do=request:a:send:to=b@1&do=deliver:a~b.Note@2&do=request:c:local@1"
    "&do=request:b:send:to=c@3&do=deliver:b~c.Note@4&do=request:a:local@3"
    "&do=request:a:send:to=b@5&do=deliver:a~b.Note.2@6&do=request:c:send:to=b@5"
    "&do=deliver:c~b.Note@8&do=request:b:send:to=a@9&do=deliver:b~a.Note@10"
)
EXAMPLE: Final = f"{EVENTS}&cut=2-3-3&select=c2"


@lru_cache(FIGURES_KEPT)
def figure_of(scenario: Scenario) -> Figure:
    """The diagram of a scenario of OwnDiagram, with its answers. The caller must not change it.

    Its sentences have slots for the names, which `names.named` fills.
    """
    protocol = scenario.protocol
    assert isinstance(protocol, OwnDiagram)
    diagram = read_diagram(list(protocol.places), simulate(scenario))
    titles = list(map(slot, protocol.places))
    return figure(analyse(diagram, titles, protocol.settings()))


class OwnDiagram(Protocol):
    """A diagram that the user draws. It is a tool, so the catalogue of protocols leaves it out."""

    title = "Your own diagram"
    family = "Time and order"
    links = "a message arrives when you say, or never; messages may overtake each other"
    faults = faults(Fault.CRASH, Fault.RECOVER, Fault.DROP, Fault.DELAY)
    horizon = ticks_max
    roles = (Process,)
    messages = (Note,)
    drawn = Drawn(figure_of)
    presets = (
        Preset("clocks", "Example with clocks", EVENTS, "Three processes exchange five messages."),
        Preset("empty", "Empty diagram", "n=3", "Three processes have no events yet."),
        Preset("example", "Example", EXAMPLE, "The cut includes a receipt, but not its send."),
    )

    n: int = param(
        3, lo=2, hi=len(PROCESS_IDS), label="Processes", help="The diagram has this many lifelines."
    )
    cut: str = text_or_none("Cut", "The cut includes this many events of each process: 2-0-3.")
    select: str = text_or_none("Selected event", "The second event of process B is b2.")
    answers: bool = switch(
        True, label="Answers", added=True,
        help="If this is off, the page and the exports show only the diagram and the questions.",
    )  # fmt: skip
    lamport: bool = switch(
        True, label="Lamport clocks", added=True, help="Each event shows its Lamport clock."
    )
    vector: bool = switch(
        True, label="Vector clocks", added=True, help="Each event shows its vector clock."
    )
    letters: str = choice(
        "time", "process", label="Letters", added=True,
        help="The events get their letters from top to bottom, or process by process.",
    )  # fmt: skip

    def seats(self) -> list[Seat]:
        """The processes A, B, C and so on."""
        return [Seat(one, Process, one.upper()) for one in PROCESS_IDS[: self.n]]

    def tolerates(self) -> Budget:
        """Every crash, delay and loss, because nothing is guaranteed."""
        return Budget(free=self.faults)

    def check(self) -> None:
        """Raises BadParameter unless the cut and the selection fit the processes."""
        self.settings()

    def settings(self) -> Settings:
        """The parameters as values."""
        return Settings(
            cut=parse_cut(self.cut, self.n),
            selected=parse_selection(self.select, self.n),
            shows_answers=self.answers,
            shows_lamport=self.lamport,
            shows_vector=self.vector,
            letters_by_process=self.letters == "process",
        )

    def result_of(self, view: View) -> str:  # noqa: ARG002
        """A link preview shows this sentence, so it has no answer."""
        return SUMMARY

    @situation
    def summary(self, view: NetworkView) -> str:  # noqa: ARG002
        """The figure has the sentence that the page shows."""
        return SUMMARY
