"""The questions that courses ask about a diagram, with their answers and reasons in words."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from math import comb
from typing import Final

from protocols.exams.diagram import cuts
from protocols.exams.diagram.analysis import Analysis
from protocols.exams.diagram.clocks import Vector, concurrent_pairs
from protocols.exams.diagram.events import DrawnMessage
from protocols.exams.diagram.shapes import CutRepair, FigureAnswer, FigureHeadline
from protocols.kernel import listed, quantity

LISTED_PAIRS_MAX: Final = 60
IS_CONSISTENT: Final = "Is the cut consistent?"
TOO_MANY: Final = "Not counted."
WHY_NOT_COUNTED: Final = (
    f"Counting would take more than {cuts.COUNTING_STEPS_MAX:,} steps. "
    "Remove some events or a process."
)


def written(vector: Vector) -> str:
    """A vector as textbooks write it: (1, 2, 0)."""
    return f"({', '.join(map(str, vector))})"


def headline(found: Analysis) -> FigureHeadline:
    """The verdict on the cut, or else what is concurrent. With hidden answers, the question."""
    if not found.diagram.events:
        return _headline("Drag from one lifeline to another to draw a message.", is_hint=True)
    if not found.settings.shows_answers:
        is_plain = found.cut is None and found.selected is None
        first = next(answers(found))["question"]
        return _headline("Which clocks does each event have?" if is_plain else first)
    if found.cut and (orphans := cuts.orphans(found.diagram, found.cut)):
        return _headline(_about_orphan(found, orphans[0]), "Inconsistent")
    if found.cut:
        count = len(cuts.in_transit(found.diagram, found.cut))
        messages = quantity(count, "message") if count else "no message"
        return _headline(f"The cut is consistent, with {messages} in transit.")
    if found.selected is not None:
        others = _named(found, _with_order(found, "concurrent")) or "no other event"
        return _headline(f"Event {found.letters[found.selected]} is concurrent with {others}.")
    return _headline("Select an event to see which events are concurrent with it.", is_hint=True)


def _headline(text: str, word: str = "", *, is_hint: bool = False) -> FigureHeadline:
    return {"word": word, "text": text, "is_hint": is_hint}


def repair(found: Analysis) -> CutRepair | None:
    """For an inconsistent cut: the move to the smallest consistent cut that includes it."""
    if not found.cut or not cuts.orphans(found.diagram, found.cut):
        return None
    cut = cuts.repaired(found.diagram, found.vectors, found.cut)
    last = (
        found.diagram.indexes_at(process)[count - 1]
        for process, count in enumerate(cut)
        if count > found.cut[process]
    )
    return {"label": f"Move the cut below {_named(found, last)}", "cut": list(cut)}


def answers(found: Analysis) -> Iterator[FigureAnswer]:
    """The question about the cut is first, or else the one about the selected event."""
    if not found.diagram.events:
        return
    if found.cut:
        yield _verdict(found, found.cut)
    if found.selected is not None:
        yield _concurrent_events(found, found.selected)
    yield _pair_count(found)
    yield _cut_count(found)
    if found.selected is not None:
        yield _cut_count_with(found, found.selected)
        if found.settings.shows_lamport or found.settings.shows_vector:
            yield _clock_rule(found, found.selected)


def _answer(question: str, answer: str, *reasons: str) -> FigureAnswer:
    return {"question": question, "answer": answer, "reasons": [one for one in reasons if one]}


def _named(found: Analysis, indexes: Iterable[int]) -> str:
    """Such as “a, c and d”; empty if there is no event."""
    names = [found.letters[index] for index in found.by_letter(indexes)]
    return listed(names) if names else ""


def _with_order(found: Analysis, order: str) -> list[int]:
    return [index for index in range(len(found.letters)) if found.order_of(index) == order]


def _verdict(found: Analysis, cut: cuts.Cut) -> FigureAnswer:
    orphans = cuts.orphans(found.diagram, cut)
    moving = [_arrow(found, one) for one in cuts.in_transit(found.diagram, cut)]
    transit = f"In transit: {listed(moving)}." if moving else "No message is in transit."
    if not orphans:
        reason = "For every receipt that the cut includes, it also includes the send."
        return _answer(IS_CONSISTENT, "Yes.", reason, transit)
    reason = " ".join(_about_orphan(found, one) for one in orphans)
    by_vector = _by_vector(found, cut, orphans[0]) if found.settings.shows_vector else ""
    return _answer(IS_CONSISTENT, "No.", reason, by_vector, transit if moving else "")


def _arrow(found: Analysis, message: DrawnMessage) -> str:
    start = found.letters[message.send]
    if message.receipt is None:
        return f"{start} → {found.titles[message.receiver]} (never received)"
    return f"{start} → {found.letters[message.receipt]}"


def _about_orphan(found: Analysis, orphan: DrawnMessage) -> str:
    assert orphan.receipt is not None
    receipt, send = found.letters[orphan.receipt], found.letters[orphan.send]
    return f"The cut includes the receipt {receipt}, but not its send {send}."


def _by_vector(found: Analysis, cut: cuts.Cut, orphan: DrawnMessage) -> str:
    assert orphan.receipt is not None
    sender, vector = found.diagram.events[orphan.send].process, found.clocks[orphan.receipt].vector
    title, included = found.titles[sender], f"only {cut[sender]}" if cut[sender] else "none"
    return (
        f"The vector {written(vector)} of {found.letters[orphan.receipt]} counts "
        f"{quantity(vector[sender], 'event')} of {title}, and the cut includes {included}."
    )


def _concurrent_events(found: Analysis, selected: int) -> FigureAnswer:
    name, concurrent = found.letters[selected], _with_order(found, "concurrent")
    before, after = (_named(found, _with_order(found, one)) for one in ("before", "after"))
    them = "them" if len(concurrent) > 1 else _named(found, concurrent)
    return _answer(
        f"What is concurrent with {name}?",
        f"{_named(found, concurrent) or 'None'}.",
        them and f"No chain of events leads from {name} to {them}, or from {them} to {name}.",
        f"Before {name}: {before or 'no event'}. After {name}: {after or 'no event'}.",
    )


def _clock_rule(found: Analysis, selected: int) -> FigureAnswer:
    """How the clocks follow from those of the process's previous event and of the send."""
    event, own = found.diagram.events[selected], found.clocks[selected]
    name, title = found.letters[selected], found.title_at(selected)
    previous = found.diagram.indexes_at(event.process)[: event.number - 1][-1:]
    sources = previous if event.send is None else [*previous, event.send]
    numbers = [str(found.clocks[index].lamport) for index in sources] or ["0"]
    vectors = [written(found.clocks[index].vector) for index in sources]
    vectors = vectors or [written((0,) * len(found.titles))]
    if event.send is None:
        origin = f"the previous event {found.letters[previous[0]]}" if previous else "0"
    else:
        origin = f"the previous event {found.letters[previous[0]]} and " if previous else ""
        origin += f"the send {found.letters[event.send]}"
    lamport = f"Lamport: {_maximum(numbers)} + 1 = {own.lamport}."
    vector = f"Vector: {_maximum(vectors)}, plus 1 for {title}, is {written(own.vector)}."
    return _answer(
        f"How does {name} get its clocks?",
        f"From {origin}.",
        lamport if found.settings.shows_lamport else "",
        vector if found.settings.shows_vector else "",
    )


def _maximum(values: list[str]) -> str:
    return f"max({', '.join(values)})" if len(values) > 1 else values[0]


def _pair_count(found: Analysis) -> FigureAnswer:
    pairs = concurrent_pairs(found.diagram, found.vectors)
    total = quantity(comb(len(found.letters), 2), "pair")
    names, with_selected = "", ""
    if 0 < len(pairs) <= LISTED_PAIRS_MAX:
        ordered = found.by_letter(range(len(found.letters)))
        ranks = sorted(sorted(map(ordered.index, pair)) for pair in pairs)
        each = ("∥".join(found.letters[ordered[rank]] for rank in pair) for pair in ranks)
        names = ", ".join(each) + "."
    if pairs and found.selected is not None:
        count = sum(found.selected in pair for pair in pairs)
        with_selected = f"Event {found.letters[found.selected]} is in {count} of these pairs."
    question = "How many pairs are concurrent?"
    return _answer(question, f"{len(pairs):,} of {total} of events.", names, with_selected)


def _cut_count(found: Analysis) -> FigureAnswer:
    question = "How many cuts are consistent?"
    empty, whole = (0,) * len(found.titles), cuts.whole(found.diagram)
    count = cuts.count_consistent(found.diagram, found.vectors, empty, whole)
    if count is None:
        return _answer(question, TOO_MANY, WHY_NOT_COUNTED)
    reason = "This number includes the empty cut and the cut with all events."
    return _answer(question, f"{count:,}.", reason)


def _cut_count_with(found: Analysis, selected: int) -> FigureAnswer:
    name, event = found.letters[selected], found.diagram.events[selected]
    question = f"How many consistent cuts include {name}?"
    least, whole = found.clocks[selected].vector, cuts.whole(found.diagram)
    up_to_event = (*whole[: event.process], event.number, *whole[event.process + 1 :])
    including, ending = (
        cuts.count_consistent(found.diagram, found.vectors, least, most)
        for most in (whole, up_to_event)
    )
    if including is None or ending is None:
        return _answer(question, TOO_MANY, WHY_NOT_COUNTED)
    last = f"the last included event of {found.title_at(selected)}"
    reason = f"In {ending:,} of these cuts, {name} is on the frontier: it is {last}."
    return _answer(question, f"{including:,}.", reason)
