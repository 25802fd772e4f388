"""What the page shows about a text: the history and its verdicts in words, or the mistake."""

from __future__ import annotations

from dataclasses import asdict, replace
from itertools import combinations
from typing import Any, Final

from protocols.exams.history.checks import Model, Verdict, check
from protocols.exams.history.initial_values import assumed_keys, initial_line
from protocols.exams.history.notation import Mistake, read_history, text_beside_operations
from protocols.exams.history.operations import History
from protocols.exams.history.reasons import Reason, explain

ADJECTIVES: Final[dict[Model, str]] = {
    "linearizable": "linearizable",
    "sequential": "sequentially consistent",
    "causal": "causally consistent",
}
_EXPLAINED: Final[dict[Model, str]] = {
    "linearizable": "One order of all operations respects real time and explains every result.",
    "sequential": "One order of all operations respects program order and explains every result.",
    "causal": "Each client has an order that respects causality and explains its own results.",
}
_UNDECIDED: Final = "The search reached its limit. Use fewer operations, or fewer equal values."


def answer(text: str) -> dict[str, Any]:
    """As JSON; `static/js/history/types.js` describes it."""
    try:
        history = read_history(text)
    except Mistake as mistake:
        return {"mistake": {"line": mistake.line, "sentence": mistake.sentence}}
    verdicts = check(history) if history.operations else {}
    assumed = {model: assumed_keys(history, model, one) for model, one in verdicts.items()}
    # All keys, because another contradiction may rely on another key's value.
    to_state = history.unstated if any(assumed.values()) else ()
    conditions = _conditions(history, verdicts, assumed)
    other_lines, remarks = text_beside_operations(text, history)
    return {
        "history": {
            "clients": history.clients,
            "operations": [
                asdict(one) | ({"remark": remark} if remark else {})
                for one, remark in zip(history.operations, remarks, strict=True)
            ],
            "otherLines": other_lines,
        },
        "initial": history.initial,
        "assumedLine": initial_line(history, to_state),
        "columnTimes": history.column_times,
        "doubts": [one._asdict() for one in history.doubts],
        "verdicts": [
            _in_words(history, model, one, conditions[model]) for model, one in verdicts.items()
        ],
    }


def _in_words(history: History, model: Model, verdict: Verdict, condition: str) -> dict[str, Any]:
    adjective = ADJECTIVES[model]
    match verdict.outcome:
        case "yes":
            title, reason = adjective.capitalize(), Reason(_EXPLAINED[model])
        case "no":
            title, reason = f"Not {adjective}", explain(history, model, verdict.conflict)
        case "undecided":
            title, reason = f"Undecided whether {adjective}", Reason(_UNDECIDED)
        case "no times":
            title, reason = "Linearizability cannot be judged", Reason(_missing_times(history))
    return {
        "model": model,
        "outcome": verdict.outcome,
        "title": f"{title} {condition}".rstrip(),
        "condition": condition,
        **reason._asdict(),
        "conflict": verdict.conflict,
        "orders": [{"client": one, "order": order} for one, order in verdict.orders.items()],
        "notes": _notes(history, model, verdict),
    }


def _conditions(
    history: History, verdicts: dict[Model, Verdict], assumed: dict[Model, list[str]]
) -> dict[Model, str]:
    """Such as “if x starts as 0 and y as nil”; empty for a verdict that assumes nothing."""
    written = history.as_written
    literal = check(replace(history, operations=written)) if written else verdicts
    conditions = {}
    for model, keys in assumed.items():
        parts = [
            f"{key} {'as' if place else 'starts as'} {history.initial[key]}"
            for place, key in enumerate(keys)
        ]
        outcome = verdicts[model].outcome
        if outcome in ("yes", "no") and literal[model].outcome != outcome:
            parts.append("a read of 0 or nil finds the initial value")
        conditions[model] = f"if {' and '.join(parts)}" if parts else ""
    return conditions


def _missing_times(history: History) -> str:
    missing = [index for index, one in enumerate(history.operations) if one.start is None]
    if len(missing) == len(history.operations):
        return "Linearizability depends on when operations start and end, and no times are given."
    others = f" and {len(missing) - 1} more have" if len(missing) > 1 else " has"
    return f"Every operation needs a start and an end, but {history.name(missing[0])}{others} none."


def _notes_on_failures(history: History, verdict: Verdict) -> list[str]:
    """How the operations count that failed, and those in a contradiction that have no answer."""
    notes = []
    aborted = [history.name(index) for index, one in enumerate(history.operations) if one.aborted]
    if aborted and verdict.outcome in ("yes", "no"):
        notes.append(f"A failed operation has no effect, so it is left out: {', '.join(aborted)}.")
    for index in verdict.conflict:
        if history.operations[index].pending:
            notes.append(
                f"{history.name(index)} never returns, so it may take effect at any time after "
                "its start, or never. Neither explains the results."
            )
        elif history.operations[index].failed:
            notes.append(
                f"{history.name(index)} has found another value than it expected. "
                "If it failed for another reason, write “→ aborted”."
            )
    return notes


def _notes(history: History, model: Model, verdict: Verdict) -> list[str]:
    """The conventions on which a verdict relies."""
    operations, name = history.operations, history.name
    ordered = {index for order in verdict.orders.values() for index in order}
    notes = [
        f"{name(index)} never returns; here it {'takes' if index in ordered else 'has no'} effect."
        for index, one in enumerate(operations)
        if one.pending and one.writes and verdict.orders
    ]
    notes += _notes_on_failures(history, verdict)
    if model == "linearizable":
        notes += [
            f"{name(second)} ends just when {name(first)} starts, which counts as an overlap."
            for order in verdict.orders.values()
            for first, second in combinations(order, 2)
            if operations[second].end == operations[first].start
        ][:1]
    if model == "linearizable" and verdict.outcome == "no" and not history.has_times:
        notes.append("The answer is no, whatever the missing times are.")
    if model == "causal" and any(one.kind == "cas" for one in operations):
        notes.append(
            "In causal memory a compare-and-set is not atomic: other clients see only its write."
        )
    return notes
