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

Ballot = dict[int, RoomVote]
"""What a seat has chosen in the rounds of one question, by round."""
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


def open_round(state: RoomState) -> int:
    """The round in which the class votes now; 0 is none."""
    return ROUNDS.get(state.question.phase, 0) if state.question else 0


def closes_round(state: RoomState, name: str, wanted: Any) -> bool:
    """Whether the command `name` with the argument `wanted` would end the open round."""
    question = state.question
    if question is None or not open_round(state):
        return False
    if name == "phase":
        return bool(wanted.question == question.number and wanted.to != "vote2")
    return name in ("unmask", "endgame", "close")


def accepts(state: RoomState, vote: RoomVote) -> bool:
    """Whether the vote's round is open. Raises errors.Refused for an impossible vote."""
    question = state.question
    if vote.question > state.revision:
        raise errors.NotEnabled("This question has not been asked.")
    if question is None or (question.number, open_round(state)) != (vote.question, vote.round):
        return False
    if vote.option >= len(question.options):
        raise errors.Malformed("There is no such option.")
    return True


def is_stored(vote: RoomVote, ballot: Ballot) -> bool:
    """Whether the ballot has this vote, or a later one of the same round."""
    return vote.round in ballot and ballot[vote.round].at >= vote.at


def check_stored(vote: RoomVote, ballot: Ballot) -> None:
    """Raises NotEnabled, with what counts instead, if the vote came after its round had closed."""
    if is_stored(vote, ballot):
        return
    if vote.round not in ballot:
        raise errors.NotEnabled("Your vote arrived after the close and does not count.")
    earlier = chr(ord("A") + ballot[vote.round].option)
    raise errors.NotEnabled(
        "Your new choice arrived after the close and does not count.",
        f"Your earlier choice, {earlier}, counts.",
    )
