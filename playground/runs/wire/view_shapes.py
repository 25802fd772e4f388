"""What the browser is told about state views, the looks of arrows and marks, and live controls.

Lengths are in px. A hue is the number of a token `--hue-N`; null is grey.
"""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

Token = Literal[
    "", "none", "panel", "raised", "hover", "line", "lane", "edge", "muted", "text", "accent",
    "bad", "traitor", "hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5",
    "wash-0", "wash-1", "wash-2", "wash-3", "wash-4", "wash-5",
]  # fmt: skip
Dashes = Literal["", "2 2", "4 2"]
Anchor = Literal["start", "middle", "end"]
Hue = Literal[0, 1, 2, 3, 4, 5] | None


class ViewShapes(TypedDict):
    """Shapes, drawn in this order, with the fields of protocols/views/graphics/shapes.py."""

    boxes: NotRequired[
        list[tuple[float, float, float, float, Token, Token, float, float, float, Dashes]]
    ]
    lines: NotRequired[list[tuple[float, float, float, float, Token, float, Dashes]]]
    paths: NotRequired[list[tuple[float, float, str, Token, Token, float, float]]]
    texts: NotRequired[list[tuple[float, float, str, Token, bool, Anchor, float, float]]]


class ViewGroup(TypedDict):
    """Shapes with their origin `at` a point; without `shapes`, the group has only moved.

    A group with a spoken `name` can be selected within its `size`: it is a cell, or else a fold.
    `cell` has a text for comparing runs, and the numbers of the events that wrote the cell and made
    it final. Cells lie above other groups.

    A block of a Dag has `related`: a line of text and the keys of groups, for each set of blocks
    that pointing shows. Its edges have `ends`: its own key, then a parent's for each subpath.
    """

    at: tuple[float, float]
    shapes: NotRequired[ViewShapes]
    name: NotRequired[str]
    size: NotRequired[tuple[float, float]]
    cell: NotRequired[tuple[str, int | None, int | None]]
    related: NotRequired[list[tuple[str, list[str]]]]
    ends: NotRequired[list[str]]


class ViewStop(TypedDict):
    """Why a view or the button has stopped: its author's mistake, or a limit, which has no file."""

    sentence: str
    file: str
    line: int


class ViewChange(TypedDict):
    """What an event changes in a view. A null group is removed, and a view of size 0 is hidden.

    `written`: a cell came, went, or changed its text or state. `omitted`: the change is not sent,
    so the view is unknown until it comes `whole`. `stopped` holds until the next change.

    Screen readers get a table, and then the `notes`. `rows` and `columns` are its keys in order;
    those of the headers are empty. `cells` has what changes, by row and column; null removes it.
    Each entry of a cell has words, and the key of the group that shows them if there is one.
    A number stands for the entry that the cell had at that index.
    """

    question: NotRequired[str]
    size: NotRequired[tuple[int, int]]
    groups: NotRequired[dict[str, ViewGroup | None]]
    rows: NotRequired[list[str]]
    columns: NotRequired[list[str]]
    cells: NotRequired[dict[str, dict[str, list[tuple[str, str] | int] | None] | None]]
    notes: NotRequired[list[str]]
    written: NotRequired[bool]
    stopped: NotRequired[ViewStop]
    omitted: NotRequired[bool]
    whole: NotRequired[bool]


class LaterViews(TypedDict):
    """Replaces the `views` of the events from the number `start` on, one item for each."""

    start: int
    changes: list[dict[str, ViewChange]]


class Phase(TypedDict):
    """A message's phase. With `replaces_label`, equal arrows in a band of it have no label."""

    name: str
    detail: str
    hue: Hue
    replaces_label: bool


class ArrowLook(TypedDict):
    """How a message is drawn. `colour` is what its hue stands for, such as "term 2"."""

    label: str
    colour: str
    hue: Hue
    weight: Literal["request", "reply", "quiet"]
    phase: NotRequired[Phase]


class CellMark(TypedDict):
    """A cell on a lifeline, at the event `seq`: a decisive moment, or part of a violation.

    A decisive moment without `text` is a dot. `plural` is the label after “all 4”, or empty if the
    label does not begin with a verb. `wrote` is the step that wrote a violation's cell, if a later
    step has made it final. `is_fact`: no node knows it, so it is drawn across the lifelines.
    """

    seq: int
    wrote: NotRequired[int]
    is_fact: NotRequired[bool]
    text: str
    hue: Hue
    state: Literal["held", "final", "missing", "gone"]
    label: str
    plural: str
    broken: bool


class ViewDescription(TypedDict):
    """A state view. With `per`, each node of that role has one, with the id `name:node`.

    `wide`: the protocol's views get more room, as a chain needs.
    """

    name: str
    question: str
    per: str
    wide: bool


class RequestButton(TypedDict):
    """The button for a usual request, from this event on.

    `do`: the interventions of the next clicks, without their ticks. If it is empty, `why_not` says
    why the request is not possible now. `stopped`: its author's mistake, which ends the button.
    `title`: the label with its recipient and arguments.
    """

    label: str
    do: list[str]
    why_not: str
    title: NotRequired[str]
    stopped: NotRequired[ViewStop]


class Presses(TypedDict):
    """The requests that the lie of this traitor needs in a live run, and the sentence about them.

    Unless it needs them `always`, the page makes them only if the node would not lie otherwise.
    """

    node: str
    do: list[str]
    note: str
    always: bool


class IgnoredRequest(TypedDict):
    """A request that the node would ignore with the first choice of each argument.

    `instead` has arguments with which the node acts. If there are none, `why_not` is a sentence.
    An event's `ignored` has all such requests of its node from that event on, in a live run.
    """

    why_not: str
    instead: dict[str, str]


class WayOut(TypedDict):
    """The button beside a situation. It adds `do`, which have no tick, at the playhead, removes the
    interventions in `remove`, and sets `parameters`, which are written as in a link.
    """

    label: str
    do: list[str]
    remove: list[str]
    parameters: str


class Situation(TypedDict):
    """How things stand from this event on. `stopped`: a mistake in the protocol's own method.

    A problem has its `kind`, the `broken` properties, and in `asked` the key of its Causes.
    `subjects` are the nodes, or `node.field`, that it sets against each other.
    Where traitors have done no harm, `collusion` has interventions with which they do.
    `prompt` is the action at a node that the sentence asks for: "fire:" and the name of a timer, or
    "request:" and the name of a request.
    """

    word: Literal["", "Waiting", "Stuck", "Lost", "Inconsistent", "Broken"]
    text: str
    way_out: WayOut | None
    kind: NotRequired[list[str]]
    broken: NotRequired[list[str]]
    asked: NotRequired[int]
    subjects: NotRequired[list[str]]
    collusion: NotRequired[list[str]]
    prompt: NotRequired[str]
    stopped: NotRequired[ViewStop]


class ProofOfGuilt(TypedDict):
    """The names of two messages of the node, and why no honest node sends both."""

    node: str
    messages: list[str]
    text: str


class Guilt(TypedDict):
    """Who is guilty from this event on. Without `proofs`, the messages prove nobody guilty."""

    text: str
    proofs: list[ProofOfGuilt]
    stopped: NotRequired[ViewStop]


class Causes(TypedDict):
    """The causes of the problem after the event with the seq `asked`.

    Each of the `faults` is a list of interventions, or has only a key of the link such as `loss`.
    `tried` says which faults the replays have left out in turn; with "none", `faults` has all and
    claims nothing. `way_out` is null where the situation's own is the one to offer.
    `text` names the faults in full. `parts` is the short line, in which each number is a fault's.
    """

    asked: int
    tried: Literal["all", "latest", "bug", "none"]
    faults: list[list[str]]
    text: str
    parts: list[str | int]
    way_out: WayOut | None


class Repair(TypedDict):
    """The button that ends a lasting fault. It adds `do`, which have no tick, at the playhead."""

    label: str
    do: list[str]


class AccountLine(TypedDict):
    """A fault, or something that the faults above it have led to. It begins with the event `seq`.

    Only a fault has a `number` (else 0). A timing is a moved timer or a chosen coin, and is shown
    only if it is new or has a note. Both have `changes`, which are their interventions and repairs,
    and a `key` that a sender's note can name. `word`, such as “Waiting now”, stands before the
    `text`, and `detail` after it; each may be empty. A verdict is no stop of Watch.
    `warning` is the end of `detail`, where that says what the protocol does not tolerate.
    `parts` is a `detail` that names faults, with their numbers as numbers.
    `find_harm`: the protocol does not tolerate this traitor, but no property shows that yet.
    `is_over`: the situation no longer shows this problem. `is_unexpected`: the row of the first
    traitor with a named lie, in a protocol that assumes none.
    """

    key: str
    sort: Literal["fault", "timing", "outcome", "problem", "violation", "verdict"]
    number: int
    word: str
    text: str
    detail: str
    tick: int
    seq: int
    changes: list[str]
    repair: Repair | None
    find_harm: bool
    is_over: NotRequired[bool]
    is_unexpected: NotRequired[bool]
    warning: NotRequired[str]
    parts: NotRequired[list[str | int]]


class ShortVersion(TypedDict):
    """What leads to the harm that begins after the event `seq`. All events are given by their seq.

    If the harm's sentence names further subjects later, that tick has a new one with a later `seq`.
    `harm` is the situation's word, then its first `broken` property or else its `kind`.
    `events` are those to draw, with the send and the end of each message; a run with a twin has
    none, nor has a harm whose story does not fit.
    `causes` has the number of each fault that causes the harm, with an event at which it
    acts. `sides` are the steps in conflict. `bug` is the step at which the deliberate bug acts, if
    that is certain, and `without_bug` says what the correct handler does there. The steps in
    `quorums` get the label of their quorum.
    """

    seq: int
    harm: list[str]
    events: list[int]
    causes: list[tuple[int, int]]
    sides: list[int]
    bug: int | None
    quorums: list[int]
    without_bug: NotRequired[str]


class StepRemark(TypedDict):
    """A sentence that a step's picture shows near the height of the event `seq`."""

    seq: int
    text: str


class DeclaredPicture(TypedDict):
    """What a caption or a note declares of its step: see Declared in link_notes.py."""

    start: int | None
    messages: str
    cells: list[str]
    view: str
    end: str
    picture: Literal["diagram", "view", "map"]
    whole: bool
    fields: bool


class CaptionStep(TypedDict):
    """The step `number` of the `total` in which somebody explains a run.

    It shows the ticks from `start` to `tick`, with the playhead at `count`. `events` are those to
    draw, with the send and the end of each message. `others` are the sends of the messages that the
    author has left out, without heartbeats. The steps in `quorums` get the label of their quorum.
    `view` is the id of the state view, or empty for the page's own choice, and `cells` are the keys
    of its groups to ring. `picture` is the main one. `remarks` tell of what is not drawn. A
    `whole` step shows the whole story. The step of a note has its `key` and no text, and `misfit`
    says why it does not fit the run, if it does not.
    """

    number: int
    total: int
    text: str
    start: int
    tick: int
    count: int
    events: list[int]
    others: list[int]
    quorums: list[int]
    view: str
    cells: list[str]
    picture: Literal["diagram", "view", "map"]
    remarks: list[StepRemark]
    whole: bool
    declared: DeclaredPicture
    key: str
    misfit: str


class NoteSteps(TypedDict):
    """The answer to the command `steps` with the number `asked`."""

    asked: int
    steps: list[CaptionStep]


class AccountChange(TypedDict):
    """The account from this tick on: the first `keep` lines of the one before, and then `lines`.

    Each of the `causes` holds until a later change has another one with the same `asked`.
    `short` comes in the tick in which a harm begins, and holds while that harm is shown.
    Before the playhead, `omits_short` may stand in its place.
    `captions` are the steps that end with this tick; only an unchanged preset has them.
    """

    tick: int
    title: str
    keep: int
    lines: list[AccountLine]
    causes: list[Causes]
    short: NotRequired[ShortVersion]
    omits_short: NotRequired[bool]
    captions: NotRequired[list[CaptionStep]]


class LaterShort(TypedDict):
    """The answer to the command `short`: what the account's change of this tick has left out."""

    tick: int
    short: NotRequired[ShortVersion]


class AccountPart(TypedDict):
    """All changes of the account from the tick `first` to the tick `last`."""

    first: int
    last: int
    changes: list[AccountChange]


class TryThis(TypedDict):
    """A classic fault, from this event on. If `do` is empty, `why_not` says why.

    It `replays` something, such as “transaction 2”, from the tick `at`: `do` then replaces the
    other faults of the list, and all faults and repairs from the tick `undo_since` on. Otherwise
    `do` has no ticks, and happens at the playhead. `occurred`: it was made, and had its outcome.
    `parameters` are those that the replay sets, as a link writes them.
    """

    label: str
    do: list[str]
    why_not: str
    replays: str
    at: int | None
    undo_since: int | None
    occurred: bool
    parameters: NotRequired[str]
    stopped: NotRequired[ViewStop]


class EventMoment(TypedDict):
    """A request, a decisive step or a violation: a stop of a run without faults.

    A request has the event's sentence, and in `changes` itself as the link writes it.
    `major`: the node has a new status that others may want.
    """

    key: str
    sort: Literal["request", "outcome", "violation"]
    text: str
    changes: NotRequired[list[str]]
    major: NotRequired[bool]


class Countdown(TypedDict):
    """A timer's own `deadline`, whatever an intervention plans, and its `longest` time in ticks."""

    deadline: int
    longest: int
