"""What the browser is told about a run: its header and its events. `protocols.report_shapes` has
the report.

`python manage.py wirejs` generates static/js/wire.js from this module, the others of this folder
and those of `rooms/model/`. A class becomes a type of the same name, with its docstring as comment.
"""

from __future__ import annotations

from typing import Any, Literal, NotRequired, TypedDict

from playground.runs.wire.view_shapes import (
    ArrowLook,
    CellMark,
    Countdown,
    EventMoment,
    Guilt,
    Hue,
    IgnoredRequest,
    Presses,
    RequestButton,
    Situation,
    TryThis,
    ViewChange,
)
from protocols.exams.diagram.shapes import Figure

WIRE_VERSION = 1

Value = Any
"""A value of a field or a parameter: null, boolean, number, text, list, or object of them."""
Body = dict[str, Any]
"""The fields of a message or of a node's state, by name."""

CODES: tuple[str, ...] = ("Malformed", "NotEnabled", "LimitReached", "BadParameter")
"""Every code of a refusal."""


class Quorum(TypedDict):
    """The nodes that a node has counted, how many it needs, and the label that says so."""

    have: list[str]
    needed: int
    text: str


class Waiting(TypedDict):
    """What a node waits for, from whom, and since which tick."""

    what: str
    of: list[str]
    since: int
    quorum: NotRequired[Quorum]


class Status(TypedDict):
    """What a node is since that tick; with `lasts`, a bar on its lifeline shows it."""

    name: str
    detail: str
    lasts: Literal["", "waiting", "holding"]
    reason: str
    colour: str
    hue: Hue
    filled: bool
    office: NotRequired[bool]
    since: int


class WithheldMessage(TypedDict):
    """What the event's node, a twin's copy, did not send because `to` talks to the other copy.

    It is not drawn if that copy sends `to` an arrow of the same label and colour in this tick.
    """

    to: str
    arrow: ArrowLook


WireEvent = TypedDict(
    "WireEvent",
    {
        "at": int,
        "kind": str,
        "node": NotRequired[str | None],
        "message": NotRequired[str],
        "from": NotRequired[str],
        "to": NotRequired[str],
        "body": NotRequired[Body],
        "honest": NotRequired[Body],
        "lie": NotRequired[str],
        "replaces": NotRequired[str],
        "follows": NotRequired[str],
        "by": NotRequired[Literal["you", "partition", "crash", "loss", "late"]],
        "cause": NotRequired[str | None],
        "state": NotRequired[Body],
        "why": NotRequired[str | None],
        "rule": NotRequired[str | None],
        "timer": NotRequired[str],
        "due": NotRequired[int],
        "time": NotRequired[int],
        "round": NotRequired[int],
        "request": NotRequired[str],
        "args": NotRequired[Body],
        "strategy": NotRequired[str],
        "sides": NotRequired[list[list[str]]],
        "copy_of": NotRequired[str],
        "until": NotRequired[int],
        "fault": NotRequired[Literal["powerloss", "wipe"]],
        "speed": NotRequired[int],
        "dues": NotRequired[dict[str, int]],
        "groups": NotRequired[list[list[str]]],
        "oneway": NotRequired[bool],
        "property": NotRequired[str],
        "reason": NotRequired[str],
        "coin": NotRequired[str],
        "options": NotRequired[list[str]],
        "outcome": NotRequired[str],
        "status": NotRequired[Status | None],
        "waits": NotRequired[Waiting | None],
        "recalls": NotRequired[str],
        "between": NotRequired[list[str]],
        "arrow": NotRequired[ArrowLook],
        "withheld": NotRequired[list[WithheldMessage]],
        "honest_label": NotRequired[str],
        "instead": NotRequired[str],
        "quorum": NotRequired[Quorum],
        "could_lie": NotRequired[str],
        "fitting_lie": NotRequired[str],
        "presses": NotRequired[list[Presses]],
        "views": NotRequired[dict[str, ViewChange]],
        "marks": NotRequired[list[CellMark]],
        "note": NotRequired[str],
        "button": NotRequired[RequestButton],
        "further_buttons": NotRequired[list[RequestButton]],
        "ignored": NotRequired[dict[str, IgnoredRequest]],
        "situation": NotRequired[Situation],
        "moment": NotRequired[EventMoment],
        "survived": NotRequired[str],
        "unjudged": NotRequired[dict[str, str]],
        "guilt": NotRequired[Guilt],
        "tries": NotRequired[list[TryThis]],
        "instance": NotRequired[str],
        "countdown": NotRequired[Countdown],
        "quiet": NotRequired[str],
        "loud": NotRequired[int],
        "times": NotRequired[int],
        "whole_from": NotRequired[int],
        "untagged": NotRequired[str],
        "text": str,
    },
)
WireEvent.__doc__ = """One event. Its seq is its place in the list, from 0.

`unjudged` has the reason for each property that has nothing to judge from here on. An event that
satisfies a property repeats it. `untagged`: the `text` of a property's verdict without the tag that
it begins with, such as “Violated:”. Older recordings lack it.

`fault`: what a crash or restart does to the disk; `speed`: of the node's clock from now on, in
percent; `dues`: the new ticks of the timers that this speed moves.

`sides`: the nodes that talk to the first and to the second copy of a twin from now on; `copy_of`:
the node whose state and past a second copy inherits.

`lie`: the named lie that has changed, withheld or added the message. It `replaces` an honest
message of another kind, or `follows` one as a further message; both are that message's name.
`honest_label`: what the honest message's arrow would say. `could_lie`: the lie that would change
this honest message. `fitting_lie`: the lie for the node's status from now on, or empty; a
node that has lies repeats it when it becomes a traitor.

`instead`: the words below the label of any lie, such as “instead of “done””. `quorum`: the one that
decides this step.

`instance`: the name of an instance of the algorithm, beside its first message.

`quiet`: a stretch of quiet ticks begins or goes on, and these are its words so far. `loud`: the
stretch has ended before that tick.

For a newcomer in a class, an entry of the kind `skipped` stands for an event that it cannot see, or
for so many `times`. The first event then has `whole_from`: the first count at which the state is
right. The digest is still that of the real events.

`note`: the words at the lifeline for a request, a random choice or a timer. A timer without a note
has its title. With the empty note, the event has no symbol either.

`status`: what the node is from now on; `waits`: what it waits for, null: for nothing more;
`recalls`: the name of the earlier event that `why` refers to; `arrow`: the look of a message that
is sent, withheld or duplicated; `views`: the changes of state views, by their ids; `marks`: cells
that the diagram shows from now on;
`between`: the names of the events that a violation sets against each other; `text` says it in plain
words. These and `why`, `rule` and `reason` are no part of the digest.
"""


class HeaderNode(TypedDict):
    """A node; `choices`: the choices of its requests' arguments that depend on the parameters.

    The second copy of a twin follows its node, and has that node's id as `twin_of`.
    """

    id: str
    role: str
    title: str
    twin_of: NotRequired[str]
    choices: NotRequired[dict[str, dict[str, list[str]]]]


class Change(TypedDict):
    """An intervention: its text in the link, as a sentence, and its kind (the word before `:`)."""

    text: str
    sentence: str
    kind: str


class Network(TypedDict):
    """Delays in ticks, the loss as the link writes it, and whether channels keep the order."""

    lo: int
    hi: int
    loss: str
    fifo: bool


class Broken(TypedDict):
    """The implementation mistake that is switched on, and the scenario without it."""

    plate: str
    sentence: str
    mended: str


class ForRequests(TypedDict):
    """A parameter with its value in free play, as a link writes it, and its label."""

    parameters: str
    label: str


class Header(TypedDict):
    """What is known of a run before it runs; `mutation` only if a mistake is switched on.

    `only_crashes`: nodes can lie, but with these parameters the protocol tolerates only crashes.
    `given_state`: the warning that the given initial state is, or may be, unreachable.
    `unreachable`: why no run reaches that state, if the protocol can tell.
    `starts_paused`: free play waits at tick 0, so that the user chooses what happens first.
    `for_requests`: the run has no request button, but would have one with this parameter.
    `figure`: what the page shows of a diagram that the user draws.
    """

    text: str
    slug: str
    parameters: dict[str, Value]
    network: Network
    seed: int
    until: int
    live: NotRequired[bool]
    only_crashes: NotRequired[bool]
    nodes: list[HeaderNode]
    rounds: int
    round_ticks: int
    do: list[Change]
    mutation: NotRequired[Broken]
    given_state: NotRequired[str]
    unreachable: NotRequired[str]
    starts_paused: NotRequired[bool]
    for_requests: NotRequired[ForRequests]
    figure: NotRequired[Figure]
