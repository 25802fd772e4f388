"""Token ring: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    MISSING,
    Arrow,
    Cell,
    Intervals,
    Message,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    display_of,
    listed,
    quantity,
    state_view,
    step_label,
)

from .._shared.mutex.critical_section import (
    INSIDE,
    WAITING,
    section_notes,
    section_status,
    undelivered,
    unfinished_requests,
)
from .._shared.mutex.entry_labels import entry_label
from .rules import ACCEPTED, Ack, Member, Resource, Station, Token, Write, Written, number_parts

if TYPE_CHECKING:
    from . import TokenRing

NAMED_WRITERS_MAX = 4  # a result names only the last of more writers
_WAITS = (WAITING, Cell("waits", state=MISSING))


def _colour(number: str) -> str:
    """A token keeps its colour at every step. Two nodes may create tokens of one generation."""
    generation, creator, *_ = number_parts(number)
    return "original token" if generation == 1 else f"{_name(number)}, created by Node {creator}"


def _name(number: str) -> str:
    """“token”, and from the second generation on “token 2.0”: generation 2, created by Node 0."""
    generation, creator, *_ = number_parts(number)
    return "token" if generation == 1 else f"token {generation}.{creator}"


def distinct_names(numbers: list[str]) -> list[str]:
    """As in the legend. Copies of one token differ only in their steps, so they keep these."""
    names = ["original token" if number_parts(one)[0] == 1 else _name(one) for one in numbers]
    return names if len({*names}) == len(names) else [f"token {one}" for one in numbers]


def _explained(number: str) -> str:
    """A token number in a sentence: “the token (generation 1, step 3 around the ring)”."""
    generation, _, steps = number_parts(number)
    name = "the token" if generation == 1 else _name(number)
    return f"{name} (generation {generation}, step {steps} around the ring)"


@display_of(Token).in_words
def token_in_words(message: Token, name_of: Callable[[str], str]) -> str:
    return f"You get {_explained(f'{message.generation}.{message.seq}')}"


@display_of(Token).drawn_as
def token_drawn_as(message: Token, sending: Sending) -> Arrow:
    return Arrow(_name(message.generation).capitalize(), _colour(message.generation))


@display_of(Ack).drawn_as
def ack_drawn_as(message: Ack, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour(message.number))


@display_of(Write).in_words
def write_in_words(message: Write, name_of: Callable[[str], str]) -> str:
    return f"Store my result; I have {_explained(message.number)}"


@display_of(Write).drawn_as
def write_drawn_as(message: Write, sending: Sending) -> Arrow:
    is_first = number_parts(message.number)[0] == 1
    label = "Write" if is_first else f"Write with {_name(message.number)}"
    return Arrow(label, _colour(message.number))


@display_of(Written).drawn_as
def written_drawn_as(message: Written, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour(message.number))


@display_of(Member).drawn_as
def member_drawn_as(message: Member, sending: Sending) -> Arrow:
    return Arrow("I am alive")


@step_label
def labels(protocol: TokenRing, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if not isinstance(me, Station):
        return None
    if step.timer == "silence":
        creates = f"creates {_name(me.seen)}"
        enters = ("enters",) if me.section == INSIDE != was.section else ()
        return Cell("", _colour(me.seen), FINAL, listed(("times out", creates, *enters)))
    if step.timer == "write":
        return ""
    if step.timer == "ack" and was.unacked:
        return f"gets no Ack and skips {me.name_of(was.unacked[0][1])}"
    if isinstance(token := step.message, Token) and me.destroyed > was.destroyed:
        if was.hand and not protocol.seqs:
            return Cell(state=GONE, note="has two tokens and keeps one")
        number = f"{token.generation}.{token.seq}"
        if was.is_duplicate(number):
            return Cell(state=GONE, note="discards the copy")
        # A node that holds an older token discards that one.
        old = number if was.is_outdated(number) or not was.hand else was.hand[-1]
        name = "the old token" if number_parts(old)[0] == 1 else f"the older {_name(old)}"
        return Cell(state=GONE, note=f"discards {name}")
    return entry_label(step)


@display_of(Station).shown_as
def station_shown_as(me: Station) -> Status:
    """A node keeps the token only while it is in the critical section."""
    if me.section != INSIDE:
        return section_status(me.section, "the token")
    number = me.entries[-1]
    holds = f"holds {'the token' if number_parts(number)[0] == 1 else _name(number)}"
    return section_status(INSIDE, "the token", _colour(number))._replace(detail=holds)


@display_of(Station).waits_for
def station_waits_for(me: Station) -> Waits | None:
    before = me.everyone[(me.index or -1) - 1]  # the resource stands last
    return Waits("the token", (before,)) if me.section == WAITING else None


@display_of(Resource).shown_as
def resource_shown_as(me: Resource) -> Status:
    """Which node has written last."""
    writers = _writers(me)
    return Status(f"written by {writers[-1]}") if writers else Status("empty")


def _writers(me: Resource) -> list[str]:
    """The title of the writer of each accepted write, in the order of arrival."""
    return [me.name_of(writer) for _, writer, verdict in me.ledger if verdict == ACCEPTED]


def _latest_write(me: Resource) -> tuple[str, Cell] | None:
    """The token number and the cell of the latest accepted write."""
    for number, writer, verdict in reversed(me.ledger):
        if verdict == ACCEPTED:
            return number, Cell(me.name_of(writer), _colour(number))
    return None


def _is_lost(view: Scene, receiver: str, token: Token) -> bool:
    return any(one.message == token for one in reversed(view.dropped(receiver)))


def _token_interval(
    view: Scene, station: Station, sent: tuple[str, Token] | None
) -> tuple[str, Cell] | None:
    """A node without a request passes the token on at once, so only its message shows the token."""
    if station.section == INSIDE:
        number = station.entries[-1]
        return number, Cell("inside", _colour(number), FINAL)
    if sent and not _is_lost(view, *sent):
        receiver, token = sent
        return repr(token), Cell(f"→{receiver}", _colour(token.generation))
    return _WAITS if station.section == WAITING else None


def result_of(protocol: TokenRing, view: View) -> str:
    """Which nodes wait or are inside; if none, the order in which the nodes have written."""
    if unfinished := unfinished_requests(view.up(Station)):
        return unfinished
    resource = view.get("resource", Resource)
    writers = _writers(resource)
    if not writers:
        return "No node waits, and the Resource has received no write."
    many = len(writers) > NAMED_WRITERS_MAX
    order = f"the last from {writers[-1]}" if many else f"from {', then '.join(writers)}"
    said = f"The Resource accepted {quantity(len(writers), 'write')}, {order}"
    rejected = len(resource.ledger) - len(writers)
    return f"{said}, and rejected {rejected}." if rejected else f"{said}."


@state_view("Who holds a token?", final="holds a token")
def tokens(protocol: TokenRing, view: Scene) -> Intervals:
    """Under the nodes stands the latest write that the resource has accepted."""
    sent = {one.id: undelivered(view, one.id, Token) for one in view.each(Station)}
    rows = {one.id: _token_interval(view, one, sent[one.id]) for one in view.each(Station)}
    is_empty = {*rows.values()} <= {None, _WAITS}
    rows |= view.by_node(Resource, _latest_write)
    if "resource" in view.down | view.traitors and (write := rows["resource"]):
        number, cell = write  # the fault takes the place of the row's note
        rows["resource"] = number, cell._replace(text=f"written by {cell.text}")
    caption, facts = "“→2” means that the token is on its way to Node 2.", {}
    if is_empty and any(_is_lost(view, *one) for one in sent.values() if one):
        caption = "No node holds a token, and no token is on its way."
        if not protocol.ack:  # otherwise its sender will resend it
            newest = max((one.seen for one in view.each(Station)), key=number_parts)
            facts[newest] = Cell(state=GONE, note="the token is lost")
    notes = section_notes(view, Station) | {"resource": "written by"}
    return Intervals(rows, notes=notes, caption=caption, facts=facts)
