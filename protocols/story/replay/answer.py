"""The sentence about the causes of a problem, and the button that removes them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final, Literal, NamedTuple

from protocols.kernel.authoring.fault import Fault, excess_stake, for_faulty
from protocols.kernel.authoring.network_view import repair_of
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.situation import WayOut
from protocols.kernel.authoring.state_warning import state_warning
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.validation import MENU
from protocols.story.facts.faults import Incident, RunFault, Setting
from protocols.story.readers.situation import Question, way_out_json
from protocols.story.words.faults import clauses, nodes_named
from protocols.story.words.tolerance import traitor_warning

Json = dict[str, Any]
CLAUSES_LISTED_MAX: Final = 4
USUAL_STATE: Final = "Start from the usual state"
NEEDS_NO_FAULT: Final = "This also happens without any fault."
NOUNS: Final = {
    "powerloss": "power loss",
    "wipe": "disk loss",
    "clock": "clock change",
    "deliver": "delay",
    "lag": "link delay",
    "copy": "duplicate",
    "cut": "partition",
    "hold": "partition",
    "traitor": "lies",
    "twin": "traitor",
    "fire": "timeout",
    "choose": "coin toss",
}
"""for the label of the button, where the keyword of the grammar will not do"""


class Finding(NamedTuple):
    """Each of `sets` produces the problem. `tried` says which of the `faults` were left out in
    turn; with "none", the only set has all of them.
    """

    tried: Literal["all", "latest", "none"]
    faults: Sequence[RunFault]
    sets: list[tuple[RunFault, ...]]

    @property
    def causes(self) -> list[RunFault]:
        """In the order of `faults`."""
        return [one for one in self.faults if any(one in each for each in self.sets)]

    def is_removed_with(self, faults: Sequence[RunFault]) -> bool:
        """Whether no set stays whole without these faults."""
        return all(not set(each).isdisjoint(faults) for each in self.sets)


def answer_json(protocol: Protocol, question: Question, finding: Finding) -> Json:
    """See Causes in view_shapes.py."""
    return {
        "asked": question.asked,
        "tried": finding.tried,
        "faults": [_link_parts(one) for one in finding.causes],
        "text": _sentence(protocol, finding, question.problem.word),
        "way_out": next(_ways_out(protocol, question, finding), None),
    }


def _link_parts(fault: RunFault) -> list[str]:
    return [fault.key] if isinstance(fault, Setting) else [str(one) for one in fault.parts]


def _sentence(protocol: Protocol, finding: Finding, word: str) -> str:
    causes = finding.causes
    if not causes:
        return NEEDS_NO_FAULT if finding.faults else ""
    made = [one for one in causes if isinstance(one, Incident)]
    if finding.tried == "none":
        said = [one.clause for one in causes if isinstance(one, Setting)]
        said = [*clauses(protocol, sorted(made, key=lambda one: one.until is None)), *said]
        heading = "Faults so far" if len(said) <= CLAUSES_LISTED_MAX else "Some faults so far"
        return f"{heading}: {'; '.join(said[-CLAUSES_LISTED_MAX:])}."
    # One list of two different sets would read as if all of its faults were needed.
    is_each_enough = len(finding.sets) == len(causes) and not finding.sets[-1][1:]
    are_two = len(finding.sets) == 2 and not is_each_enough
    named = finding.sets[0] if are_two else causes
    if word == "Waiting" and len(finding.sets) == 1 and any(one.until is None for one in made):
        # A repaired crash may have decided who leads, but nobody waits for it any more.
        repaired = [one for one in made if one.until is not None and one.parts[1:]]
        named = [one for one in named if one not in repaired]
    said = _clauses(protocol, named)
    heading = "Cause" if finding.tried == "all" else "Latest cause"
    if said[1:]:
        # One fault alone may violate the property at other nodes than the situation names.
        alone = "for a violation" if word == "Broken" else "alone"
        heading += f"s, each enough {alone}" if is_each_enough else "s"
    sentence = f"{heading}: {'; '.join(said)}."
    if are_two:
        other = _clauses(protocol, finding.sets[1])
        sentence += f" Another cause: {', and '.join(other)}."
    return sentence + _too_many(protocol, made)


def _clauses(protocol: Protocol, faults: Sequence[RunFault]) -> list[str]:
    made = (one for one in faults if isinstance(one, Incident))
    return [*(one.clause for one in faults if isinstance(one, Setting)), *clauses(protocol, made)]


def _too_many(protocol: Protocol, causes: Sequence[Incident]) -> str:
    """Where traitors are among the causes, and more nodes are faulty than the guarantees allow."""
    budget = protocol.budget()
    twins = [one.parts[0].node for one in causes if isinstance(one.parts[0], do.Twin)]
    if twins and Fault.TRAITOR not in budget.counting:
        return f" {traitor_warning(protocol, twins, twins)}".rstrip()
    kinds = ((one.parts[0], MENU.get(do.kind_of(one.parts[0]))) for one in causes)
    counted = [one for one, kind in kinds if kind in budget.counting and hasattr(one, "node")]
    faulty = {str(one[0]) for one in counted} - budget.exempt
    traitors = {one.node for one in counted if isinstance(one, do.Traitor | do.Twin)}
    if traitors and (nothing := protocol.tolerates().nothing):
        return f" {nothing}"
    if not traitors or len(faulty) <= for_faulty(budget, faulty).nodes:
        return ""
    if budget.stakes:
        return f" Faulty nodes have {excess_stake(budget, faulty)}."
    noun = "traitor" if traitors >= faulty else "faulty node"
    most = f"only {budget.nodes} {noun}{'s' * (budget.nodes > 1)}" if budget.nodes else f"no {noun}"
    limit = protocol._limit_of_budget() or f"{budget.of or len(protocol.places)} nodes"
    return f" With {limit}, the protocol tolerates {most}."


def _ways_out(protocol: Protocol, question: Question, finding: Finding) -> Iterator[Json]:
    """The mildest first: a repair, then one change that removes the problem, then all changes."""
    causes, word = finding.causes, question.problem.word
    made = [one for one in causes if isinstance(one, Incident)]
    faulty = [one for one in causes if isinstance(one, Setting)]
    if word == "Waiting" and (repair := _repair(protocol, made, finding)):
        yield way_out_json(repair)
    warning = state_warning(protocol)
    if word == "Broken" and warning and warning.usual and not causes:
        yield way_out_json(WayOut(USUAL_STATE, parameters=warning.usual))
    # Without random delays all ticks change, so the user would not recognise the run.
    options: list[Sequence[RunFault]] = [[one] for one in faulty if one.key != "net"]
    twins = [one for one in made if isinstance(one.parts[0], do.Twin)]
    options += [twins, made, *([one] for one in faulty), causes]
    yield from (_undo(one, finding) for one in options if one and finding.is_removed_with(one))


def _repair(protocol: Protocol, causes: Sequence[Incident], finding: Finding) -> WayOut | None:
    lasting = [one for one in causes if one.until is None]
    down = [one for one in lasting if isinstance(one.parts[0], (do.Crash, do.PowerLoss))]
    down = down if Fault.RECOVER in protocol.faults else []
    partitions = [one for one in lasting if isinstance(one.parts[0], (do.Cut, do.Hold))]
    is_paused = any(isinstance(one.parts[0], do.Pause) for one in lasting)  # no repair ends that
    if is_paused or not finding.is_removed_with([*down, *partitions]):
        return None
    nodes = [str(one.parts[0][0]) for one in down]
    return repair_of(nodes, nodes_named(protocol, nodes) if nodes else "", heal=bool(partitions))


def _undo(removed: Sequence[RunFault], finding: Finding) -> Json:
    first = removed[0]
    if removed[1:]:
        label = f"Undo {len(removed)} faults"
    elif isinstance(first, Setting):
        label = first.undo
    else:
        kind = do.kind_of(first.parts[0])
        label = f"Undo the {NOUNS.get(kind, kind)}"
    parameters = "&".join(f"{one.key}={one.value}" for one in removed if isinstance(one, Setting))
    kept = {text for one in finding.faults if one not in removed for text in _link_parts(one)}
    texts = (text for one in removed if isinstance(one, Incident) for text in _link_parts(one))
    remove = [text for text in dict.fromkeys(texts) if text not in kept]  # a heal may be shared
    return way_out_json(WayOut(label, parameters=parameters)) | {"remove": remove}
