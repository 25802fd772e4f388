"""The causes of a problem: by their numbers, and by name where no account is shown."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from math import comb
from typing import Final

from protocols.kernel.authoring.fault import Fault, excess_stake, for_faulty
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.kernel.common.wording import listed
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.scenario.validation import MENU
from protocols.story.facts.account import FaultSet, Finding, united
from protocols.story.facts.faults import Incident, RunFault, Setting, kind_of_fault
from protocols.story.words.faults import clauses, nodes_named, setting_clause
from protocols.story.words.title import counted_by_kind
from protocols.story.words.tolerance import timing_warning

TIMINGS_NAMED_MAX: Final = 2
HARMS: Final = {
    "Waiting": "a wait",
    "Stuck": "a standstill",
    "Inconsistent": "an inconsistency",
    "Lost": "a loss",
    "Broken": "a violation",
}
NEEDS_NO_FAULT: Final = "A replay without faults has the same problem."
CAUSE_LINE_MAX_CHARS: Final = 55
NUMBER_MARK: Final = "\0"
"""stands before the number of a fault until a sentence is split into its parts"""
Parts = tuple[str | int, ...]
"""a text in which each number is that of a fault"""


def plain(parts: Parts) -> str:
    """With the numbers as digits."""
    return "".join(map(str, parts))


def causes_by_number(protocol: Protocol, finding: Finding, word: str = "") -> Parts:
    """“Cause: 2 and 3 together.” Empty if no cause is known."""
    said = _main_causes(finding) + _further(finding, word, _numbers) + _timings(protocol, finding)
    return _parts(said.lstrip()) if said else ()


def cause_line(protocol: Protocol, finding: Finding, word: str) -> Parts:
    """“Cause: 2 the partition and 3 the crash of S4.” It says as much as fits on one line."""
    if finding.timings and not finding.causes:
        return (f"Cause: {counted_by_kind(protocol, finding.timings)}.",)
    if not finding.faults or finding.tried == "none":
        return ()
    if finding.involved and not finding.causes:
        (bug,) = finding.involved
        return _parts(f"Involved: {_numbers([bug])} {_name(protocol, finding.faults[bug])}.")
    options = [_main_causes(finding)]
    if finding.causes and not finding.sets[1:]:
        named = (f"{_numbers([n])} {_name(protocol, finding.faults[n])}" for n in finding.causes)
        kinds = counted_by_kind(protocol, (finding.faults[n] for n in finding.causes))
        namings = listed(named), f"{_numbers(finding.causes)} ({kinds})"
        options[:0] = [f"{_heading(finding)}: {one}{_given(finding)}." for one in namings]
    if obstacles := finding.in_the_way(word):
        options[:0] = [f"{one} Also in the way: {_numbers(obstacles)}." for one in options]
    elif finding.involved:  # the situation's sentence may name one of them
        options[:0] = [f"{one} Also involved: {_numbers(finding.involved)}." for one in options]
    everything = [*finding.causes, *(finding.needed or ())]
    fitting = (one for one in map(_parts, options) if len(plain(one)) <= CAUSE_LINE_MAX_CHARS)
    return next(fitting, None) or _parts(f"Involved: {_numbers(everything)}.")


def _parts(marked: str) -> Parts:
    pieces = enumerate(re.split(rf"{NUMBER_MARK}(\d+)", marked))
    return tuple(int(one) if place % 2 else one for place, one in pieces)


def _name(protocol: Protocol, fault: RunFault) -> str:
    noun = FAULT_WORDS[kind_of_fault(protocol, fault)].noun
    match fault.parts:
        case [do.Traitor(node) | do.Twin(node), *_]:
            return f"{nodes_named(protocol, [node])} as a {noun}"
        case [do.Crash(node) | do.PowerLoss(node) | do.Pause(node) | do.Clock(node), *_]:
            return f"the {noun} of {nodes_named(protocol, [node])}"
        case _:
            return f"the {noun}"


def _main_causes(finding: Finding) -> str:
    if not finding.causes:
        needs_none = finding.faults and finding.sets and not finding.timings
        return NEEDS_NO_FAULT if needs_none else ""
    if finding.is_shared:
        return f"{_heading(finding)}: {_numbers(finding.causes)}, each in part{_given(finding)}."
    return f"{_heading(finding)}: {_sets(finding.sets)}{_given(finding)}."


def _given(finding: Finding) -> str:
    """Names the earlier faults that only set the stage, for example by moving the leader."""
    return f", given {_numbers(finding.needed)}" if finding.needed else ""


def causes_by_name(scenario: Scenario, finding: Finding, word: str) -> str:
    """“Cause: S2 and S3 are down.”"""
    faults, sets, causes = finding.faults, finding.sets, finding.causes

    def named(numbers: Iterable[int]) -> list[str]:
        some = [faults[one] for one in numbers]
        made = (one for one in some if isinstance(one, Incident))
        said = (setting_clause(scenario, one.key) for one in some if isinstance(one, Setting))
        return [*said, *clauses(scenario.protocol, made)]

    if finding.involved and not causes:
        return f"Involved: {'; '.join(named(finding.involved))}."
    if not causes:
        return _main_causes(finding) or _timings(scenario.protocol, finding).lstrip()
    # One list of two different sets would read as if all of its faults were needed.
    is_each_enough = all(len(one) == 1 for one in sets)
    are_two = len(sets) == 2 and not is_each_enough
    said, heading = named(sorted(sets[0]) if are_two else causes), _heading(finding)
    if said[1:]:
        # One fault alone may violate the property at other nodes than the situation names.
        alone = "for a violation" if word == "Broken" else "alone"
        heading += f"s, each enough {alone}" if is_each_enough and not finding.is_shared else "s"
    sentence = f"{heading}: {'; '.join(said)}."
    if are_two:
        sentence += f" Another cause: {', and '.join(named(sorted(sets[1])))}."
    if finding.needed:
        sentence += f" Given: {'; '.join(named(finding.needed))}."
    sentence += _further(finding, word, lambda some: "; ".join(named(some)))
    sentence += _timings(scenario.protocol, finding)
    return sentence + _too_many(scenario.protocol, [p for n in causes for p in faults[n].parts[:1]])


def _timings(protocol: Protocol, finding: Finding) -> str:
    if not (timings := finding.timings):
        return ""
    are_many = len(timings) > TIMINGS_NAMED_MAX
    said = counted_by_kind(protocol, timings) if are_many else "; ".join(clauses(protocol, timings))
    heading = "Also needed" if finding.causes else "Cause"
    return f" {heading}: {said}. {timing_warning(protocol, timings)}".rstrip()


def _heading(finding: Finding) -> str:
    return "Latest cause" if finding.tried == "latest" or finding.may_need_kept else "Cause"


def _further(finding: Finding, word: str, named: Callable[[Sequence[int]], str]) -> str:
    heading = "Also involved" if finding.causes else "Involved"
    said = f" {heading}: {named(finding.involved)}." if finding.involved else ""
    if finding.in_the_way(word):
        return f"{said} Also in the way: {named(finding.further)}."
    if finding.further:
        harm = HARMS[finding.remaining]
        without = "Without the cause" if said and finding.causes else "Without that"
        if named is _numbers:
            return f"{said} {without}, {named(finding.further)} would cause {harm}."
        others = "other faults" if finding.further[1:] else "another fault"
        return f"{said} {without}, {others} ({named(finding.further)}) would lead to {harm}."
    return said


def _sets(sets: Sequence[FaultSet]) -> str:
    if sets[1:] and all(len(one) == 1 for one in sets):
        return f"{_numbers(united(sets), 'or')}; each alone is enough"
    if (
        sets[2:]
        and len(sets) == comb(len(united(sets)), len(sets[0]))
        and len(sets[-1]) == len(sets[0])
    ):
        return f"any {len(sets[0])} of the faults {_numbers(united(sets))}"
    alone = " alone" if sets[1:] else ""
    return ", or ".join(_numbers(one) + (" together" if len(one) > 1 else alone) for one in sets)


def _numbers(faults: Iterable[int], word: str = "and") -> str:
    return listed((f"{NUMBER_MARK}{one + 1}" for one in sorted(faults)), word)


def _too_many(protocol: Protocol, causes: Sequence[do.Intervention]) -> str:
    """Where traitors are among the causes, and more nodes are faulty than the guarantees allow."""
    budget = protocol.budget()
    if Fault.TRAITOR not in budget.counting:
        return ""
    kinds = ((one, MENU.get(do.kind_of(one))) for one in causes)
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
