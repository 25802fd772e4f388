"""The shapes of a game in the frames of a room's socket."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from playground.features.rooms.model import room_limits
from playground.runs.wire.frames import Text

Node = Annotated[str, Meta(max_length=20)]
Seat = Annotated[int, Meta(ge=1, le=room_limits.seats_max)]
Word = Annotated[str, Meta(max_length=120)]
Row = Annotated[list[Word], Meta(max_length=64)]


class RoomPlay(Struct, forbid_unknown_fields=True, frozen=True):
    """Let these seats play the run, with so many random traitors, or with those in `who`.

    `timeout`: seconds after which a node acts by the protocol's rule; 0 is never. `blind`: the host
    does not see the traitors either. `scenario`: a run to play instead of the room's. `away`:
    seats that play too, but are not connected just now.
    """

    seats: Annotated[list[Seat], Meta(max_length=room_limits.students_max)]
    timeout: Annotated[int, Meta(ge=0, le=room_limits.move_seconds_max)] = 0
    traitors: Annotated[int, Meta(ge=0, le=64)] = 0
    who: Annotated[list[Node], Meta(max_length=64)] = []
    blind: bool = False
    scenario: Text = ""
    away: Annotated[list[Seat], Meta(max_length=room_limits.students_max)] = []


class RoomAct(Struct, forbid_unknown_fields=True, frozen=True):
    """The answer to what the node is asked at tick `at`: for each question, for each receiver."""

    at: Annotated[int, Meta(ge=0)]
    words: Annotated[list[Row], Meta(max_length=64)]


class RoomCast(Struct, forbid_unknown_fields=True, frozen=True):
    """Let this seat play this node from now on; none if it is empty."""

    seat: Seat
    node: Node = ""


class RoomOption(Struct, frozen=True):
    """A possible answer and its text."""

    value: str
    label: str


class RoomOffer(Struct, frozen=True):
    """Whether the host's run can be played. `reason`: why not; empty if it can.

    `nodes`: those that people play. `clients`: the titles of the others. `moves`: of the busiest
    player if nobody lies. `moves_max`: after so many moves, any game ends. `too_long`: that is the
    reason, so other parameters may help.
    """

    id: str
    reason: str
    nodes: list[RoomOption] = []
    clients: list[str] = []
    moves: int = 0
    moves_max: int = 0
    too_long: bool = False


class RoomCardAsk(Struct, frozen=True):
    """A question, once for each of `to` (titles of nodes); without any it is about the node itself.
    `prompt`: the question in the protocol's own words, if it has any.
    """

    title: str
    to: list[str]
    options: list[RoomOption]
    prompt: str


class RoomNoticed(Struct, frozen=True):
    """Something that the node has received or noticed, and the tick."""

    at: int
    said: str


class RoomPart(Struct, frozen=True):
    """What only this player is told: the node, whether it is a traitor, what it knows, and what it
    is asked at tick `at`. `mine`: it is this seat's turn. `told`: what the protocol's rule says.
    `rule`: how to play the node. `accuses`: the node that it has accused, if any. `moved`: the tick
    of its last move; -1 before the first.
    """

    node: str
    title: str
    traitor: bool
    knows: list[list[str]]
    heard: list[RoomNoticed]
    at: int | None
    asks: list[RoomCardAsk]
    mine: bool
    tries: int
    told: list[str]
    rule: str
    accuses: str
    moved: int


class RoomPlayer(Struct, frozen=True):
    """A node and the names of those who play it, the one whose turn it is first. `thinking`: the
    game waits for it. The rest is for hosts who see the traitors, and for all once the game is
    revealed.
    """

    node: str
    title: str
    seats: list[int]
    names: list[str]
    thinking: bool
    traitor: bool = False
    slips: int = 0


class RoomSuspect(Struct, frozen=True):
    """A node that may be a traitor, whether somebody plays it or not.

    `report` (its first message; empty if it was silent) and `accuses` (a node) are empty until the
    vote opens.
    `traitor` and `lied` (it has changed or withheld a message) are false until
    the game is revealed. Only a `witness` is asked to accuse: the public run has a message to it.
    """

    node: str
    title: str
    report: str
    accuses: str
    traitor: bool
    lied: bool
    witness: bool


class RoomGame(Struct, frozen=True):
    """The game as this member may see it. `ends`: the server's time in ms at which the time is up.

    `open`: traitors and wrong answers are shown. `over`: nobody has to act any more.

    `suspects`: the playable nodes, once the game is over. `accusations`: how many have accused.
    `question`: the number of the vote on the traitor; 0 before it opens. `votes`: after the reveal,
    the count for each suspect and then for "Nobody"; empty without a vote. `moved_on`: since the
    reveal, the host has shown something else than the result. `computer_traitors`: the titles of
    the traitors that the computer plays, if the game is `open`. `clients`: the nodes that only the
    computer can play.

    Only pages of 1.3.0, which stay open during an update, read `lies` and `scored`.
    """

    number: int
    timeout: int
    ends: int | None
    over: bool
    unmasked: bool
    open: bool
    players: list[RoomPlayer]
    you: RoomPart | None
    suspects: list[RoomSuspect]
    accusations: int
    question: int
    votes: list[int]
    moved_on: bool
    computer_traitors: list[str]
    clients: list[str]
    lies: bool = True
    scored: bool = True
