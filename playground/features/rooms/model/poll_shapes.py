"""The shapes of questions and votes in the frames of a room's socket.

A question is voted on, discussed, voted on again, and then answered.
"""

from __future__ import annotations

from typing import Annotated, Final, Literal

from msgspec import UNSET, Meta, Struct, UnsetType

from playground.features.rooms.model import room_limits
from playground.runs.wire.frames import Count, Text
from protocols import limits

Phase = Literal["vote1", "discuss", "vote2", "reveal"]
Made = Literal["run", "hand", "lesson"]
Said = Annotated[str, Meta(min_length=1, max_length=room_limits.question_chars, pattern=r"\S")]
Option = Annotated[str, Meta(min_length=1, max_length=room_limits.option_chars, pattern=r"\S")]
Options = Annotated[list[Option], Meta(min_length=2, max_length=room_limits.options_max)]
Place = Annotated[int, Meta(ge=0, lt=room_limits.options_max)]
Reason = Annotated[str, Meta(max_length=room_limits.reason_chars)]

ROUNDS: Final[dict[str, int]] = {"vote1": 1, "vote2": 2}
"""The phases in which there is a vote, and which round it is."""


class RoomEvidence(Struct, forbid_unknown_fields=True, frozen=True):
    """Where the run shows an answer: after `count` events, which end with the deciding event's
    `tick`. `node`: where that event happens; empty if at no node.
    """

    count: Count
    tick: Annotated[int, Meta(ge=0, le=limits.ticks_max)]
    node: Annotated[str, Meta(max_length=room_limits.option_chars)] = ""


class RoomQuestion(Struct, frozen=True):
    """The open question, as everybody sees it. `number` is the revision that asked it.

    `answer`, `because` and `rounds` (for each round, how many chose each option) are empty until
    the phase is `reveal`. Only then may it have `evidence`, and a `verdict`: the account's word
    before the reason, such as Waiting. `premise`: the beginning of `text` that names the faults.
    """

    number: int
    count: int
    text: str
    options: list[str]
    made: Made = "hand"
    phase: Phase = "vote1"
    answer: int | None = None
    because: str = ""
    rounds: list[list[int]] = []
    evidence: RoomEvidence | UnsetType = UNSET
    premise: str | UnsetType = UNSET
    verdict: str | UnsetType = UNSET


class RoomAsk(Struct, forbid_unknown_fields=True, frozen=True):
    """A question about what follows the first `count` events of this scenario's run.

    The run gets the interventions in `adds` with the question.
    """

    scenario: Text
    count: Count
    text: Said
    options: Options
    answer: Place | None = None
    because: Reason = ""
    made: Made = "hand"
    evidence: RoomEvidence | UnsetType = UNSET
    adds: Annotated[list[Text], Meta(max_length=limits.nodes_max)] = []
    premise: Annotated[str, Meta(max_length=room_limits.question_chars)] = ""
    verdict: Annotated[str, Meta(max_length=room_limits.option_chars)] = ""


class RoomPhase(Struct, forbid_unknown_fields=True, frozen=True):
    """Move the question on to this phase; `done` removes it."""

    question: Annotated[int, Meta(ge=1)]
    to: Literal["discuss", "vote2", "reveal", "done"]


class RoomVote(Struct, forbid_unknown_fields=True, frozen=True):
    """My choice in this round. Of two choices the later one counts (`at`, ms)."""

    question: Annotated[int, Meta(ge=1)]
    round: Annotated[int, Meta(ge=1, le=2)]
    option: Annotated[int, Meta(ge=0)]  # a game has one for each node; `polls.accepts` bounds it
    at: Annotated[int, Meta(ge=0, lt=2**53)]


class RoomIdea(Struct, frozen=True):
    """A question that a teacher could ask, with its answer, the reason and the evidence."""

    text: str
    options: list[str]
    answer: int
    because: str
    evidence: RoomEvidence
    adds: list[str]
    premise: str = ""
    verdict: str = ""


class RoomIdeas(Struct, frozen=True):
    """Questions about what follows the first `count` events of this scenario's run."""

    id: str
    scenario: str
    count: int
    ideas: list[RoomIdea]


class RoomBallot(Struct, frozen=True):
    """What you have chosen in both rounds; null: nothing."""

    id: str
    question: int
    chosen: list[int | None]


class RoomTally(Struct, frozen=True):
    """The votes so far, for hosts only: for each round, how many chose each option."""

    id: str
    question: int
    rounds: list[list[int]]
    answer: int | None


class RoomPoll(Struct, frozen=True):
    """How many have voted in this round, but not what. Round 0: how many have solved the task of
    the lesson's step that began at the revision `question`. During the accusations of a game,
    `question` is its number, and nodes are counted. `away`: in a game, how many of those are not
    connected. `closing`: a host at this worker has ended the round, and the last votes are awaited.
    """

    question: int
    round: int
    voted: int
    away: int = 0
    closing: bool = False


class RoomResults(Struct, frozen=True):
    """The questions and votes of the room as a CSV file."""

    id: str
    file: str
    text: str
