"""The frames of the lab's WebSocket: commands up, results down, one JSON object each."""

from __future__ import annotations

from typing import Annotated, Any, Final

import msgspec
from msgspec import UNSET, Meta, Raw, Struct, UnsetType

from playground.features.lab import lab_limits
from playground.runs.wire.frames import Id, Pong, Refusal, Text, asked_in
from protocols import limits
from protocols.search.jobs import DEFAULT_SECONDS, DEFAULT_SEEDS

Sweep = Annotated[str, Meta(max_length=200)]
Name = Annotated[str, Meta(max_length=40, pattern="^[a-z][a-z0-9_]*$|^$")]
Goal = Annotated[
    str, Meta(max_length=limits.goal_max_chars, pattern="^[a-z0-9][A-Za-z0-9_.,=-]*$|^$")
]
Count = Annotated[int, Meta(ge=0, le=lab_limits.faults_max)]


class Measuring(Struct, forbid_unknown_fields=True, frozen=True):
    """Run this scenario with so many seeds, for each value of a sweep (`n=3..9`).

    `formula`: the number of a formula; the runs are those that it is about.
    """

    scenario: Text
    sweep: Sweep
    seeds: Annotated[int, Meta(ge=1, le=lab_limits.seeds_max)] = DEFAULT_SEEDS
    formula: Annotated[int, Meta(ge=1, le=99)] | UnsetType = UNSET


class Seeking(Struct, forbid_unknown_fields=True, frozen=True):
    """Find a run of this scenario that violates a property (any, if none is named).

    `faults` limits the number of each kind (without it: as many as the protocol claims to
    tolerate), `fewer` that of all together. `unlike` are runs found before, which are not wanted
    again. With `fair`, `property` may be any goal of a challenge. With `widen`, the search may
    add requests, use fewer nodes and vary parameters; `faults` may name `partition` and `pause`.
    """

    scenario: Text
    property: Goal = ""
    faults: Annotated[dict[Name, Count], Meta(max_length=lab_limits.kinds_max)] | UnsetType = UNSET
    seconds: Annotated[int, Meta(ge=1, le=lab_limits.search_seconds_max)] = DEFAULT_SECONDS
    fewer: Count | UnsetType = UNSET
    unlike: Annotated[list[Text], Meta(max_length=lab_limits.known_max)] = msgspec.field(
        default_factory=list
    )
    fair: bool = False
    widen: bool = False


class Shrinking(Struct, forbid_unknown_fields=True, frozen=True):
    """Remove everything from this run that the violation of a property does not need."""

    scenario: Text
    property: Name = ""


class KeepingUndecided(Struct, forbid_unknown_fields=True, frozen=True):
    """Let an adversary keep Paxos undecided, with the parameters and the seed of this scenario."""

    scenario: Text


class LabCommand(Struct, forbid_unknown_fields=True, frozen=True):
    """What a client asks for: an id that it chose, and exactly one of the rest."""

    id: Id
    measure: Measuring | UnsetType = UNSET
    find: Seeking | UnsetType = UNSET
    shrink: Shrinking | UnsetType = UNSET
    undecided: KeepingUndecided | UnsetType = UNSET
    cancel: bool | UnsetType = UNSET
    ping: bool | UnsetType = UNSET


class LabBegun(Struct, frozen=True):
    """The job is accepted; `waiting` jobs come before it."""

    id: str
    waiting: int


class LabDone(Struct, frozen=True):
    """Nothing more comes for this id. `cancelled`: by a command, or by a newer job."""

    id: str
    cancelled: bool = False


class LabDown(Struct, frozen=True):
    """A frame from the server: exactly one of these. `line` is a line of the job's results."""

    begun: LabBegun | UnsetType = UNSET
    line: Raw | UnsetType = UNSET
    done: LabDone | UnsetType = UNSET
    refusal: Refusal | UnsetType = UNSET
    pong: Pong | UnsetType = UNSET


LAB_COMMANDS: Final = ("measure", "find", "shrink", "undecided", "cancel", "ping")
_commands = msgspec.json.Decoder(LabCommand)
_hint = 'One JSON object: {"id": "m1"} with one of ' + ", ".join(LAB_COMMANDS) + "."


def read_command(frame: str | bytes | None) -> LabCommand:
    """The command in a frame. Raises errors.Refused for anything else."""
    return asked_in(frame, _commands, LAB_COMMANDS, _hint)[1]


def write(**frame: Any) -> str:
    """A frame from the server, given by its key."""
    return msgspec.json.encode(LabDown(**frame)).decode()
