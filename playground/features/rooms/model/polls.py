"""The rules for questions in a room, and the changes that they write into the log.

Until a question is answered, the right option, the reason, the evidence and all counts are only in
the database (`storage/votes.py`): what is not in the log cannot be sent to anybody.
"""

from __future__ import annotations

from functools import reduce
from typing import Any, Final

from msgspec import to_builtins

from playground.features.rooms.model.live_text import same_run
from playground.features.rooms.model.poll_shapes import ROUNDS, RoomAsk, RoomPhase, RoomVote
from playground.features.rooms.model.state import RoomState
from protocols import Scenario, errors, parse

AFTER: Final[dict[str, frozenset[str]]] = {
    "vote1": frozenset({"discuss", "reveal"}),
    "discuss": frozenset({"vote2", "reveal"}),
    "vote2": frozenset({"reveal"}),
    "reveal": frozenset(),
}
"""Where a question may go from each phase; it may be put away from any."""
OPEN: Final = "A question is open."
WAIT: Final = "Reveal the answer, or withdraw the question."


def is_open(state: RoomState) -> bool:
    """Whether there is a question without an answer."""
    return state.question is not None and state.question.phase != "reveal"


def ask(state: RoomState, wanted: RoomAsk) -> dict[str, Any]:
    """The body of the change that asks a question. Raises errors.Refused."""
    if is_open(state):
        raise errors.NotEnabled(OPEN, WAIT)
    if not same_run(wanted.scenario, state.scenario):
        raise errors.NotEnabled("The class sees another run by now.", "Look at it and ask again.")
    options = [" ".join(one.split()) for one in wanted.options]
    if len(set(options)) < len(options):
        raise errors.Malformed("Two options say the same.", "Make them different.")
    if wanted.answer is not None and wanted.answer >= len(options):
        raise errors.Malformed("The right answer is none of the options.", "Choose one of them.")
    about = {"count": wanted.count, "text": " ".join(wanted.text.split()), "options": options}
    if wanted.adds:
        about["scenario"] = reduce(Scenario.add, wanted.adds, parse(state.scenario)).text
    if wanted.evidence:
        about["evidence"] = to_builtins(wanted.evidence)
    if wanted.premise:
        about["premise"] = " ".join(wanted.premise.split())
    if wanted.verdict:
        about["verdict"] = wanted.verdict
    return about | {"made": wanted.made, "answer": wanted.answer, "because": wanted.because}


def change_phase(state: RoomState, wanted: RoomPhase) -> tuple[str, dict[str, Any]]:
    """The kind and the body of the change to another phase. Raises errors.Refused."""
    question = state.question
    body: dict[str, Any] = {"question": wanted.question}
    if wanted.to == "done":
        return "phase", body | {"to": "done"}
    if question is None or question.number != wanted.question:
        raise errors.NotEnabled("This question is not open any more.", "Ask another one.")
    if wanted.to not in AFTER[question.phase]:
        raise errors.NotEnabled("The question has gone on already.", "Look where it is now.")
    if wanted.to == "reveal":
        return "reveal", body | {"removed": state.removed}
    return "phase", body | {"to": wanted.to}


def forbid_leaving(state: RoomState, kind: str, body: dict[str, Any]) -> None:
    """Raises NotEnabled for a change that would show something else, or events beyond the
    question's.
    """
    if not is_open(state) or kind not in ("show", "playhead"):
        return
    playhead = body if kind == "playhead" else body.get("playhead", {})
    away = not same_run(body.get("scenario", state.scenario), state.scenario)
    count = playhead.get("count", 0)
    if away or playhead.get("playing") or count > (state.curtain or 0):
        raise errors.NotEnabled(OPEN, WAIT)


def check_vote(state: RoomState, vote: RoomVote) -> None:
    """Raises errors.Refused for a vote that does not belong to the open round."""
    question = state.question
    if question is None or question.number != vote.question:
        raise errors.NotEnabled("This question is not open any more.")
    if ROUNDS.get(question.phase) != vote.round:
        raise vote_closed()
    if vote.option >= len(question.options):
        raise errors.Malformed("There is no such option.")


def vote_closed() -> errors.NotEnabled:
    """The refusal of a vote that came too late."""
    return errors.NotEnabled("This vote is closed.", "Your earlier choice counts.")
