"""The frames of the sockets: commands from the client, answers and runs from the server, as JSON.

Anybody may send a command, so reading is strict: the size is checked before parsing, unknown keys
are refused, and whatever is wrong raises `Refused`, never another exception.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated, Any, Final, Literal, cast

import msgspec
from msgspec import UNSET, Meta, Raw, Struct, UnsetType

from playground.infrastructure.monitoring import metrics
from playground.infrastructure.transport import socket_limits
from playground.runs.wire.run_shapes import WIRE_VERSION, Header, WireEvent
from playground.runs.wire.view_shapes import AccountPart, LaterShort, LaterViews, NoteSteps
from protocols import errors, limits, report_shapes
from protocols.frontends.stage import LIVE_EVENTS_MAX, Frame
from protocols.teaching.link_fragment import CELLS_MAX, DECLARED_MAX_CHARS, NOTES_MAX

__all__ = [
    "COMMANDS",
    "FRAMES",
    "WIRE_VERSION",
    "Command",
    "Count",
    "Down",
    "Opening",
    "asked_in",
    "id_of",
    "read_command",
    "trace_frame",
    "write",
]

Id = Annotated[
    str, Meta(min_length=1, max_length=socket_limits.id_max_chars, pattern=r"^[A-Za-z0-9_.:-]+$")
]
Text = Annotated[str, Meta(max_length=limits.text_max_chars)]
HexDigest = Annotated[str, Meta(pattern=r"^([0-9a-f]{64})?$")]
COUNT_MAX: Final = LIVE_EVENTS_MAX + limits.events_max
"""A run that reaches the limit still completes its step, so it has some more events."""
Count = Annotated[int, Meta(ge=0, le=COUNT_MAX)]
Reference = tuple[int, int]
Patterns = Annotated[str, Meta(max_length=DECLARED_MAX_CHARS)]


class Opening(Struct, forbid_unknown_fields=True, frozen=True):
    """Open this scenario. I have its first `have` events, whose digest is `digest`.

    `tick`: my playhead stays there in a live run, so later events can wait for the second frame.
    """

    scenario: Text
    have: Count = 0
    digest: HexDigest = ""
    tick: int | None = None


class AskedNote(Struct, forbid_unknown_fields=True, frozen=True):
    """A note of a link without its text: its key, and what it declares. See DeclaredPicture."""

    key: Annotated[str, Meta(pattern=r"^[0-9]{1,9}([a-z][a-z0-9]{0,7})?$")]
    start: Annotated[int, Meta(ge=0)] | None
    messages: Patterns
    cells: Annotated[list[Patterns], Meta(max_length=CELLS_MAX)]
    view: Patterns
    end: Patterns
    picture: Literal["diagram", "view", "map"]
    whole: bool
    fields: bool


class AskedSteps(Struct, forbid_unknown_fields=True, frozen=True):
    """Make the steps of these notes for the run as I have it. The answer repeats `asked`."""

    asked: int
    notes: Annotated[list[AskedNote], Meta(max_length=NOTES_MAX)]


class Command(Struct, forbid_unknown_fields=True, frozen=True):
    """What a client asks for: an id that it chose, and exactly one of the rest but `near`.

    `near` goes with `open`, `add` and `remove`: the playhead, in events. The client then gets only
    what it shows there. It asks for later events with `move`, for omitted views with `views`, and
    for an omitted short version with `short`, which is its tick.
    """

    id: Id
    open: Opening | UnsetType = UNSET
    add: Text | UnsetType = UNSET
    remove: Text | UnsetType = UNSET
    extend: Annotated[int, Meta(ge=1)] | UnsetType = UNSET
    move: Count | UnsetType = UNSET
    views: Count | UnsetType = UNSET
    short: Annotated[int, Meta(ge=0, le=limits.ticks_max)] | UnsetType = UNSET
    steps: AskedSteps | UnsetType = UNSET
    ping: bool | UnsetType = UNSET
    near: Count | None = None


class _OnlyId(Struct, frozen=True):
    """The id of a frame in which something else may be wrong."""

    id: Id


class Hello(Struct, frozen=True):
    """The first frame: the version of the wire, and every limit by name."""

    wire: int
    limits: dict[str, int]


class FrameTrace(Struct, frozen=True):
    """Keep your first `keep` events, then append these.

    A pair [from, count] among them stands for events of your list as the revision before left it.
    `digest` is that of the whole list so far. The first frame of a revision has a header. The last
    one is `done` and has a report. Each frame of a live run has its `until`; after `extend`, more
    frames of the same revision follow. The `account` follows its events, mostly in further frames
    without a report. It begins at tick 0 in each revision, unless the first frame has a part that
    begins later: then the earlier ticks stay. `explaining`: more of it is to come. `partial`: the
    run is `done` only as far as the playhead needs it. A frame with `steps` has nothing else new.
    """

    revision: int
    keep: int
    events: list[WireEvent | Reference]
    digest: str
    done: bool
    header: Header | UnsetType = UNSET
    report: report_shapes.Report | UnsetType = UNSET
    until: int | UnsetType = UNSET
    account: AccountPart | UnsetType = UNSET
    explaining: bool | UnsetType = UNSET
    partial: bool | UnsetType = UNSET
    views: LaterViews | UnsetType = UNSET
    steps: NoteSteps | UnsetType = UNSET
    short: LaterShort | UnsetType = UNSET


def trace_frame(frame: Frame) -> FrameTrace:
    """The frame as it is sent; its events are JSON already."""
    return FrameTrace(
        revision=frame.revision,
        keep=frame.keep,
        events=cast(Any, [Raw(one) if isinstance(one, bytes) else one for one in frame.events]),
        digest=frame.digest,
        done=frame.done,
        header=UNSET if frame.header is None else cast(Header, frame.header),
        report=UNSET if frame.report is None else cast(report_shapes.Report, frame.report),
        until=frame.until or UNSET,
        account=cast(Any, frame.account or UNSET),
        explaining=frame.explaining or UNSET,
        partial=frame.partial or UNSET,
        views=cast(Any, frame.views or UNSET),
        steps=cast(Any, frame.steps or UNSET),
        short=cast(Any, frame.short or UNSET),
    )


class Ack(Struct, frozen=True):
    """The command is accepted; its effect is in this revision."""

    id: str
    revision: int


class Refusal(Struct, frozen=True):
    """The command changed nothing. The id is empty if it could not be read.

    `full`: the link has reached one of its limits.
    """

    id: str
    code: str
    sentence: str
    hint: str
    full: bool | UnsetType = UNSET


class Pong(Struct, frozen=True):
    """The answer to a ping."""

    id: str


class ServerFault(Struct, frozen=True):
    """A bug of ours, found while simulating this scenario; the socket stays open."""

    revision: int
    sentence: str
    scenario: str


class Down(Struct, frozen=True):
    """A frame from the server: exactly one of these."""

    hello: Hello | UnsetType = UNSET
    trace: FrameTrace | UnsetType = UNSET
    ack: Ack | UnsetType = UNSET
    refusal: Refusal | UnsetType = UNSET
    pong: Pong | UnsetType = UNSET
    error: ServerFault | UnsetType = UNSET


COMMANDS: Final = ("open", "add", "remove", "extend", "move", "views", "short", "steps", "ping")
FRAMES: Final = tuple(Down.__struct_fields__)

_commands = msgspec.json.Decoder(Command)
_ids = msgspec.json.Decoder(_OnlyId)
_hint = 'One JSON object: {"id": "c1"} with one of ' + ", ".join(COMMANDS) + "."


def read_command(frame: str | bytes | None) -> Command:
    """The command in a frame. Raises errors.Refused for anything else."""
    name, command = asked_in(frame, _commands, COMMANDS, _hint)
    if name == "ping" and command.ping is False:
        raise errors.Malformed("A frame holds one command; this one has 0.", _hint)
    return command


def asked_in[S: Struct](
    frame: str | bytes | None, decoder: msgspec.json.Decoder[S], names: Sequence[str], hint: str
) -> tuple[str, S]:
    """The command in a frame of any of our sockets, and which one of `names` it asks for.

    Raises errors.Refused for anything else.
    """
    text = sized(frame)
    try:
        command = decoder.decode(text)
    except (msgspec.MsgspecError, UnicodeError, RecursionError) as broken:
        raise errors.Malformed(f"This frame is no command: {_said(broken)}.", hint) from None
    asked = [name for name in names if getattr(command, name) is not UNSET]
    if len(asked) != 1:
        raise errors.Malformed(f"A frame holds one command; this one has {len(asked)}.", hint)
    return asked[0], command


def id_of(frame: str | bytes | None) -> str:
    """The id in a frame, also if the rest is wrong, so that its sender knows which command was
    refused.
    """
    try:
        return str(_ids.decode(sized(frame)).id)
    except errors.Refused, msgspec.MsgspecError, UnicodeError, RecursionError:
        return ""


def encode(value: object) -> bytes:
    """JSON. A protocol's text may be of a subclass of str, which msgspec alone refuses."""
    return msgspec.json.encode(value, enc_hook=str.__str__)


def write(frame: Down) -> str:
    """The text of a frame."""
    return encode(frame).decode()


def hello() -> Down:
    """The first frame on every socket."""
    bounds = {row.name: row.value for row in limits.table()}
    return Down(
        hello=Hello(WIRE_VERSION, bounds | {"frame_max_bytes": socket_limits.frame_max_bytes})
    )


def refusal(command_id: str, refused: errors.Refused) -> Down:
    """A refusal of the command with this id."""
    metrics.REFUSALS.labels(refused.code).inc()
    full = isinstance(refused, errors.LinkFull) or UNSET
    told = refused.of_action()
    return Down(refusal=Refusal(command_id, told.code, told.sentence, told.hint, full))


def sized(frame: str | bytes | None) -> bytes:
    """The bytes of a frame that is not too large to be parsed. Raises errors.Refused."""
    if not isinstance(frame, str):
        raise errors.Malformed("A binary frame.", "Frames are JSON text.")
    if len(frame) <= socket_limits.frame_max_bytes:
        text = frame.encode("utf-8", "replace")
        if len(text) <= socket_limits.frame_max_bytes:
            return text
    raise errors.LimitReached(
        "The frame is too large.", f"At most {socket_limits.frame_max_bytes} bytes."
    )


def _said(broken: Exception) -> str:
    """The parser's message; for a frame nested too deeply, our own."""
    return "it is nested too deeply" if isinstance(broken, RecursionError) else str(broken)[:200]
