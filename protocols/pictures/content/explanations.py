"""The labels that say why a run has its problem: where its bug acts, and who was counted."""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final, NamedTuple

from protocols.kernel.authoring.state_view import FINAL
from protocols.kernel.common.event_kinds import NODE_RETURNS, NODE_STOPS
from protocols.pictures.content.event_labels import Note
from protocols.run import Run
from protocols.story.facts.account import BLOCKED
from protocols.story.short_version.short_version import ShortVersion
from protocols.story.words.labels import BUG_ACTS
from protocols.views.layout.parts import Look

RINGED_DOT: Final = Note("", "moment", cell=Look("", None, FINAL), has_ring=True)


class Explanations(NamedTuple):
    """`steps` has notes by their event, and `awaited` by the node that waits at the end.

    `ringed` are the sides of a conflict that has no violation to mark them.
    """

    steps: Mapping[int, list[Note]] = MappingProxyType({})
    awaited: Mapping[str, Note] = MappingProxyType({})
    ringed: tuple[int, ...] = ()

    def added_to(self, notes: list[Note], number: int) -> list[Note]:
        """Gives the notes of an event with its ring and its labels."""
        ringed = _with_ring(notes) if number in self.ringed else notes
        return [*ringed, *self.steps.get(number, ())]


def read_explanations(run: Run, count: int, word: str, short: ShortVersion | None) -> Explanations:
    """Finds those for the first `count` events, which end in a problem with that `word`."""
    if word in BLOCKED:
        return Explanations(awaited=_awaited_quorums(run, count))
    if short is None:
        return Explanations()
    steps = {step: [Note(run.beside(step)["quorum"]["text"], "quorum")] for step in short.quorums}
    if short.bug is not None:
        fault = next(number for number, seq in short.causes if seq == short.bug)
        steps.setdefault(short.bug, []).append(Note(BUG_ACTS, "bug", fault=fault))
    return Explanations(steps, ringed=() if short.harm[0] == "Broken" else short.sides)


def _awaited_quorums(run: Run, count: int) -> dict[str, Note]:
    """Finds whom each running node has counted. Of equal texts, only the leftmost stays."""
    quorums: dict[str | None, dict[str, str] | None] = {}
    stopped: set[str | None] = set()
    for number, event in enumerate(run.events[:count]):
        if event.kind in NODE_STOPS:
            stopped.add(event.node)
        elif event.kind in NODE_RETURNS:
            stopped.discard(event.node)
        if "waits" in (news := run.beside(number)):
            quorums[event.node] = (news["waits"] or {}).get("quorum")
    first_with: dict[str, str] = {}
    for node in run.scenario.protocol.places:
        if node not in stopped and (quorum := quorums.get(node)):
            first_with.setdefault(quorum["text"], node)
    return {node: Note(text, "quorum") for text, node in first_with.items()}


def _with_ring(notes: list[Note]) -> list[Note]:
    """Rings the last cell, or else adds a dot with a ring."""
    for place in reversed(range(len(notes))):
        if cell := notes[place].cell:
            ringed = notes[place]._replace(has_ring=not cell.broken)
            return [*notes[:place], ringed, *notes[place + 1 :]]
    return [*notes, RINGED_DOT]
