"""The frames of a room's socket: commands from the client, and everything the server sends.

Commands are read as strictly as on the socket of a run (`wire/frames.py`).
"""

from __future__ import annotations

from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import UNSET, Meta, Raw, Struct, UnsetType

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.game.shapes import (
    Node,
    RoomAct,
    RoomCast,
    RoomGame,
    RoomOffer,
    RoomPlay,
)
from playground.features.rooms.model.lesson_shapes import (
    Index,
    LessonKey,
    RoomDisclose,
    RoomPage,
    RoomSolve,
    RoomVerdict,
)
from playground.features.rooms.model.own_steps import RoomOwnSteps, StepsKey
from playground.features.rooms.model.poll_shapes import (
    RoomAsk,
    RoomBallot,
    RoomIdeas,
    RoomPhase,
    RoomPoll,
    RoomResults,
    RoomTally,
    RoomVote,
)
from playground.features.rooms.model.presence import RoomCrowd
from playground.features.rooms.model.state import Kind, Mode, RoomChange, RoomHold, RoomState
from playground.infrastructure.monitoring import metrics
from playground.runs.wire.frames import (
    Ack,
    Count,
    FrameTrace,
    Id,
    Opening,
    Refusal,
    ServerFault,
    Text,
    asked_in,
    encode,
    id_of,
)
from playground.runs.wire.view_shapes import CaptionStep
from protocols import errors

__all__ = ["ROOM_COMMANDS", "RoomCommand", "RoomDown", "id_of"]

Revision = Annotated[int, Meta(ge=0)]
SeatNumber = Annotated[int, Meta(ge=1, le=room_limits.seats_max)]
CountdownSeconds = Annotated[int, Meta(ge=0, le=room_limits.countdown_seconds_max)]
Code = Annotated[str, Meta(max_length=20)]
Secret = Annotated[str, Meta(max_length=64)]
Token = Annotated[str, Meta(max_length=300)]


class RoomJoin(Struct, forbid_unknown_fields=True, frozen=True):
    """Join a room, or come back: with a seat's token, a link's secret, or just the code.

    `epoch` and `revision`: the state that the client has already; 0 is none. `written`: the `at` of
    that revision's change; a restored database may have another change there. `run`: the events
    that it has. `screen`: send only what a projector shows, even to a host's seat. The
    projector's secret implies it; the projector links of earlier releases have a co-host's secret.
    `present`: the server may skip the far past of a live run; see WireEvent. `spare`: the
    browser's other secrets for this room. The one with the most rights counts.
    """

    code: Code
    token: Token = ""
    secret: Secret = ""
    epoch: Revision = 0
    revision: Revision = 0
    written: Revision = 0
    run: Opening | UnsetType = UNSET
    screen: bool = False
    present: bool = False
    spare: Annotated[list[Secret], Meta(max_length=8)] = []


class PlayheadSet(Struct, forbid_unknown_fields=True, frozen=True):
    """The host's playhead: how many events are shown, whether it plays, how fast.

    `fraction`: in a live run, how far it is on the way to the next event. `whole`: the host has
    stepped, scrubbed or asked for everything, so no short version replaces the run. `caption`: the
    number of the step of “Explain step by step” that the host shows; 0 is none.
    """

    count: Count
    playing: bool = False
    speed: Annotated[float, Meta(ge=0.25, le=8)] = 1.0
    fraction: Annotated[float, Meta(ge=0, le=1)] = 0.0
    whole: bool = False
    caption: Count = 0


class RoomShow(Struct, forbid_unknown_fields=True, frozen=True):
    """Show another scenario to everybody, with the playhead there. `found`: a student found it.

    `longer`: the host has done nothing, but its live run has grown. `held`: the class sees it only
    up to the host's faults. Without either of them, a hold ends.
    """

    scenario: Text
    playhead: PlayheadSet | UnsetType = UNSET
    found: bool = False
    longer: bool = False
    held: RoomHold | None = None


class RoomExtend(Struct, forbid_unknown_fields=True, frozen=True):
    """The room's live run with a higher `until`, and how far the projector has played it."""

    scenario: Text
    count: Count
    fraction: Annotated[float, Meta(ge=0, le=1)] = 0.0


class RoomCommand(Struct, forbid_unknown_fields=True, frozen=True):
    """What a client asks for: an id that it chose and exactly one of the rest.

    `takeback`: the person who created the room becomes host again, whoever is host now. `nudge`:
    this node acts by the protocol's rule now; if empty, all that the game waits for. `accuse`: my
    node accuses this one. `suspects`: show the accusations and open the vote on the traitor.
    `countdown`: seconds from now; 0 stops it. `lost`: a viewer cannot follow, or can again.
    `lesson`: open the uploaded lesson with this key; if empty, close the open one. `step`: go to
    this step of it. `page`: ask for the texts of the current step. `holds`: whether the run
    halts at the host's faults. `offer`: ask whether the host's run can be played as a game.
    `own_steps`: show the uploaded steps with this key; if empty, show none any more.

    `revoke`: void the links of co-hosts and projectors, and remove the seats that were taken with
    them. `relink` "host": also void the creator's link, remove the creator's other seats, and ask
    for the new secret. `relink` "cohost": ask for the secret of the co-hosts' link.

    `seen` needs no id and gets no answer: it acknowledges the changes up to this revision, and so
    many `frames` of the run. `explore` names the scenario that a viewer looks at alone; `follow`
    ends that. `resend`: send the run again from its first event, whole or as to a newcomer.
    """

    id: Id | Literal[""] = ""
    frames: Revision | UnsetType = UNSET
    create: Text | UnsetType = UNSET
    join: RoomJoin | UnsetType = UNSET
    seen: Revision | UnsetType = UNSET
    ping: bool | UnsetType = UNSET
    resend: Literal["whole", "present"] | UnsetType = UNSET
    explore: Text | UnsetType = UNSET
    follow: bool | UnsetType = UNSET
    people: bool | UnsetType = UNSET
    show: RoomShow | UnsetType = UNSET
    extend: RoomExtend | UnsetType = UNSET
    add: Text | UnsetType = UNSET
    remove: Text | UnsetType = UNSET
    playhead: PlayheadSet | UnsetType = UNSET
    mode: Mode | UnsetType = UNSET
    gather: bool | UnsetType = UNSET
    lock: bool | UnsetType = UNSET
    lobby: bool | UnsetType = UNSET
    rules: bool | UnsetType = UNSET
    future: bool | UnsetType = UNSET
    map: bool | UnsetType = UNSET
    holds: bool | UnsetType = UNSET
    countdown: CountdownSeconds | UnsetType = UNSET
    lost: bool | UnsetType = UNSET
    questions: Count | UnsetType = UNSET
    ask: RoomAsk | UnsetType = UNSET
    phase: RoomPhase | UnsetType = UNSET
    vote: RoomVote | UnsetType = UNSET
    ballot: bool | UnsetType = UNSET
    tally: bool | UnsetType = UNSET
    results: bool | UnsetType = UNSET
    lesson: LessonKey | UnsetType = UNSET
    step: Index | UnsetType = UNSET
    disclose: RoomDisclose | UnsetType = UNSET
    own_steps: StepsKey | UnsetType = UNSET
    page: bool | UnsetType = UNSET
    solve: RoomSolve | UnsetType = UNSET
    unseat: SeatNumber | UnsetType = UNSET
    handover: SeatNumber | UnsetType = UNSET
    takeback: bool | UnsetType = UNSET
    close: bool | UnsetType = UNSET
    delete: bool | UnsetType = UNSET
    relink: Literal["host", "cohost"] | UnsetType = UNSET
    revoke: bool | UnsetType = UNSET
    offer: bool | UnsetType = UNSET
    play: RoomPlay | UnsetType = UNSET
    cast: RoomCast | UnsetType = UNSET
    act: RoomAct | UnsetType = UNSET
    nudge: Node | UnsetType = UNSET
    accuse: Node | UnsetType = UNSET
    suspects: bool | UnsetType = UNSET
    unmask: bool | UnsetType = UNSET
    endgame: bool | UnsetType = UNSET


class RoomCreated(Struct, frozen=True):
    """The room exists. The secrets make whoever has them host or co-host; they belong in the
    fragment of a link.
    """

    id: str
    code: str
    epoch: int
    host: str
    cohost: str


class RoomWelcome(Struct, frozen=True):
    """You have joined. `token` gives you the same seat after a reload. `now` is the server's time
    in ms. `creator`: you created this room, and may take the host's role back at any time.
    `projector`: for hosts, the secret of the projector's link. `host_pass`: with it as `pass` in
    its address, a host's socket for runs or searches gets into a full server.

    Without a `state` you have it already: the changes since your revision follow. `written`: the
    `at` of the change `revision`. `restored`: the room lacks changes that you have, so drop your
    state and the commands that you made in it. `secret`: the valid one of your secrets, if any.
    """

    id: str
    wire: int
    code: str
    epoch: int
    revision: int
    role: Kind
    seat: int
    name: str
    token: str
    now: int
    limits: dict[str, int]
    creator: bool
    written: int
    restored: bool
    secret: str
    projector: str | UnsetType = UNSET
    host_pass: str | UnsetType = UNSET
    state: RoomState | UnsetType = UNSET


class RoomChanges(Struct, frozen=True):
    """The changes since the frame before, without a gap; the last one is `revision`."""

    revision: int
    changes: list[RoomChange]


class RoomResync(Struct, frozen=True):
    """You have missed too many changes: take this state in place of yours."""

    epoch: int
    now: int
    state: RoomState
    written: int


class RoomRole(Struct, frozen=True):
    """Your role has changed."""

    role: Kind


class RoomLink(Struct, frozen=True):
    """The secret that was asked for. Hosts get the projector's new one unasked, without an id."""

    id: str
    kind: Literal["host", "cohost", "projector"]
    secret: str


class RoomPerson(Struct, frozen=True):
    """A seat, as hosts see it. `has_led`: it was made host, so it knows the projector's link."""

    seat: int
    name: str
    role: Kind
    has_led: bool = False


class RoomPeople(Struct, frozen=True):
    """Every seat that was not removed, in order."""

    id: str
    people: list[RoomPerson]


class RoomPong(Struct, frozen=True):
    """The answer to a ping: the revision that was sent to you, and the server's time in ms."""

    id: str
    revision: int
    now: int


class RoomLater(Struct, frozen=True):
    """Too many people are joining: send the same again after `retry_ms`, on this socket."""

    id: str
    retry_ms: int


class RoomCaptions(Struct, frozen=True):
    """The first steps of a scenario, as far as the class may know them. The run's frames have none.

    `end`: the playhead of the last step, whether or not it is among them. `own`: the key of the
    teacher's own steps; empty for the captions of the scenario's author.
    """

    scenario: str
    steps: list[CaptionStep]
    end: int
    own: str = ""


class RoomDown(Struct, frozen=True):
    """A frame from the server: exactly one of these."""

    created: RoomCreated | UnsetType = UNSET
    welcome: RoomWelcome | UnsetType = UNSET
    changes: RoomChanges | UnsetType = UNSET
    resync: RoomResync | UnsetType = UNSET
    role: RoomRole | UnsetType = UNSET
    crowd: RoomCrowd | UnsetType = UNSET
    people: RoomPeople | UnsetType = UNSET
    ideas: RoomIdeas | UnsetType = UNSET
    poll: RoomPoll | UnsetType = UNSET
    ballot: RoomBallot | UnsetType = UNSET
    tally: RoomTally | UnsetType = UNSET
    results: RoomResults | UnsetType = UNSET
    page: RoomPage | UnsetType = UNSET
    verdict: RoomVerdict | UnsetType = UNSET
    ack: Ack | UnsetType = UNSET
    link: RoomLink | UnsetType = UNSET
    refusal: Refusal | UnsetType = UNSET
    later: RoomLater | UnsetType = UNSET
    pong: RoomPong | UnsetType = UNSET
    offer: RoomOffer | UnsetType = UNSET
    game: RoomGame | UnsetType | None = UNSET
    trace: FrameTrace | UnsetType = UNSET
    captions: RoomCaptions | UnsetType = UNSET
    own_steps: RoomOwnSteps | UnsetType = UNSET
    error: ServerFault | UnsetType = UNSET


ROOM_COMMANDS: Final = RoomCommand.__struct_fields__[2:]

_commands = msgspec.json.Decoder(RoomCommand)
_hint = 'One JSON object: {"id": "c1"} with one command, such as {"join": {"code": "…"}}.'
LIMITS: Final = {
    name: getattr(room_limits, name)
    for name in (
        "body_max_bytes",
        "changes_max",
        "seats_max",
        "window_changes",
        "seen_every",
    )
}


def read_command(frame: str | bytes | None) -> tuple[str, RoomCommand]:
    """The name of what is asked for, and the command. Raises errors.Refused."""
    name, command = asked_in(frame, _commands, ROOM_COMMANDS, _hint)
    if command.frames is not UNSET and name != "seen":
        raise errors.Malformed("Frames are acknowledged together with changes.", _hint)
    if not command.id and name != "seen":
        raise errors.Malformed("A command has an id of its own.", _hint)
    return name, command


def write(**frame: Any) -> str:
    """A frame from the server, given by its key."""
    return encode(RoomDown(**frame)).decode()


def changes_text(lines: list[bytes], revision: int) -> str:
    """A frame of changes that were serialised before."""
    about = {"revision": revision, "changes": [Raw(line) for line in lines]}
    return msgspec.json.encode({"changes": about}).decode()


def refused(command_id: str, why: errors.Refused) -> str:
    """A refusal of the command with this id."""
    metrics.REFUSALS.labels(why.code).inc()
    full = isinstance(why, errors.LinkFull) or UNSET
    told = why.of_action()
    return write(refusal=Refusal(command_id, told.code, told.sentence, told.hint, full))
