"""Suzuki-Kasami: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Scene,
    Sending,
    Status,
    Step,
    Waits,
    display_of,
    listed,
    state_view,
    step_label,
)

from .._shared.mutex.critical_section import (
    INSIDE,
    OUTSIDE,
    WAITING,
    WORDS_MAX_NODES,
    ToRequester,
    request_colour,
    section_notes,
    section_status,
    undelivered,
)
from .._shared.mutex.entry_labels import entry_label
from .._shared.texts.shortened_lists import nodes_with_verb
from .rules import Peer, Request, Token

if TYPE_CHECKING:
    from . import SuzukiKasami

HAS = "has"
QUEUE_PLACES = ("1st", "2nd", "3rd", "4th", "5th", "6th", "7th")


@display_of(Token).in_words
def token_in_words(message: Token, name_of: Callable[[str], str]) -> str:
    """Names the nodes that wait behind the receiver."""
    if not message.queue:
        return "You get the token; its queue is empty"
    return f"You get the token; its queue contains {listed([name_of(i) for i in message.queue])}"


@display_of(Token).drawn_as
def token_drawn_as(message: Token, sending: Sending) -> Arrow:
    arrow = ToRequester.drawn_as(message, sending)
    if not message.queue:
        return arrow
    return arrow._replace(label=f"Token, next: {sending.name_of(message.queue[0])}")


@step_label
def labels(protocol: SuzukiKasami, step: Step) -> Cell | str | None:
    if step.timer and step.after.token:
        return Cell("", request_colour(step.after.title), HELD, "leaves and keeps the token")
    if step.timer and (number := _newly_served(step)):
        note = f"leaves and marks no. {number} as served"
        return Cell("", request_colour(step.after.title), HELD, note)
    if step.message and step.before.token and not step.after.token:
        return Cell("", request_colour(step.after.title), HELD, "passes on the unused token")
    return entry_label(step)


def _newly_served(step: Step) -> int:
    """The number of the node's own request if the step marks it as served, else 0."""
    own = step.after.index
    number: int = step.after.served[own]
    return number if number != step.before.served[own] else 0


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """An idle node keeps the token until another node requests it."""
    colour = request_colour(me.title)
    if me.token and me.section == OUTSIDE:
        return Status("token holder", "idle", colour=colour)
    return section_status(me.section, "the token", colour)


@display_of(Peer).waits_for
def peer_waits_for(me: Peer) -> Waits | None:
    """For the token, which any other node may have."""
    return Waits("the token", me.others) if me.section == WAITING else None


def _number_cells(me: Peer, numbers: list[int], served: list[int]) -> dict[str, Cell]:
    """A request number for each node. It is open if it is higher than the served number."""
    text = "{}, open" if me.protocol.n <= WORDS_MAX_NODES else "{}"
    return {
        node: Cell(text.format(number), request_colour(me.name_of(node)))
        if number > last
        else Cell(number, None, MISSING)
        for node, number, last in zip(me.everyone, numbers, served, strict=True)
    }


def _token_state(view: Scene) -> tuple[list[int], dict[str, str], str]:
    """The served numbers, a word for each node that has the token or will get it, and a caption."""
    if holders := [one for one in view.up(Peer) if one.token]:
        first = holders[0]
        queue = [*first.queue, *first.unqueued_requests()] if first.section == INSIDE else []
        places = dict(zip(queue, QUEUE_PLACES, strict=False))
        places |= {one.id: HAS for one in holders}
        if holders[1:]:
            return first.served, places, f"{nodes_with_verb(holders)} a token."
        plan = f"would pass it to {first.name_of(queue[0])}" if queue else "keeps it for now"
        return first.served, places, f"{first.title} has the token and {plan}."
    for node in view.nodes:
        if sent := undelivered(view, node, Token):
            receiver, token = sent
            places = dict(zip([receiver, *token.queue], QUEUE_PLACES, strict=False))
            title = view.nodes[receiver].title
            if any(one.message == token for one in view.dropped(receiver)):
                return token.served, {}, f"The token was lost on its way to {title}."
            return token.served, places, f"The token was sent to {title} and has not arrived."
    served = [_last_served(view, node) for node in view.nodes]
    return served, {}, "No node has the token. Its list of served requests is lost with it."


def _last_served(view: Scene, node: str) -> int:
    """The number of the node's last request that brought it the token, also before a crash."""
    tokens = (one.at for one in reversed(view.received(node)) if isinstance(one.message, Token))
    arrival = next(tokens, 0)
    earlier = (one.message for one in reversed(view.sent(node)) if one.at < arrival)
    return next((one.number for one in earlier if isinstance(one, Request)), 0)


@state_view(
    "Who gets the token next?", columns="request no. of", final="has the token",
    held="open request", missing="no open request",
)  # fmt: skip
def token_and_requests(protocol: SuzukiKasami, view: Scene) -> Grid:
    """Each node's RN, then the token's LN, its place and its queue."""
    served, places, caption = _token_state(view)
    rows = {one.id: _number_cells(one, one.requested, served) for one in view.each(Peer)}
    rows["Served"] = _number_cells(view.get("0", Peer), served, served)
    rows["Token"] = {
        node: Cell(text, request_colour(view.nodes[node].title), FINAL if text == HAS else HELD)
        for node, text in places.items()
    }
    notes = section_notes(view, Peer) | {"Token": "and queue"}
    return Grid(rows, result="Served", notes=notes, caption=caption)
