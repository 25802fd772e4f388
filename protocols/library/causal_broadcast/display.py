"""Causal broadcast: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    HELD,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    state_view,
    step_label,
)

from .._shared.texts.shortened_lists import nodes_with_verb
from .lines import author_of, line_of, text_of
from .narration import first_missing, named, quoted, vector_text
from .rules import Peer, Post

if TYPE_CHECKING:
    from . import CausalBroadcast

REQUEST_LABELS = {"write": "broadcasts", "note": "writes a note", "work": "works alone"}
QUOTED_BROADCASTS_MAX = 3  # a result only counts more broadcasts than these


@display_of(Post).in_words
def post_in_words(message: Post, name_of: Callable[[str], str]) -> str:
    return f"{message.text}, vector timestamp {vector_text(message.stamp)}"


@display_of(Post).drawn_as
def post_drawn_as(message: Post, sending: Sending) -> Arrow:
    label = f"{message.text} {vector_text(message.stamp)}"
    return Arrow(label, f"from Node {sending.sender}")


@step_label
def labels(protocol: CausalBroadcast, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if step.request:
        return REQUEST_LABELS[step.request]
    if not isinstance(post := step.message, Post):
        return None
    colour, delivered = f"from Node {step.sender}", me.delivered[len(was.delivered) :]
    if delivered:
        more = f" and {len(delivered) - 1} more" if delivered[1:] else ""
        if len(delivered) == 2:
            more = f", then {quoted(delivered[1])}"
        return Cell("", colour, FINAL, f"delivers “{post.text}”{more}")
    if len(me.buffer) > len(was.buffer):
        missing = first_missing(me, line_of(step.sender, post.text))
        return Cell("", colour, HELD, f"holds back “{post.text}”: lacks {missing}")
    number = post.stamp[me.everyone.index(step.sender)]
    return Cell(note=f"ignores a second no. {number} from {me.name_of(step.sender)}")


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """Its vector says what it has delivered, and so what a broadcast that it holds back lacks."""
    vector = f"vector {vector_text(me.vector)}"
    if not me.buffer:
        return Status(f"{len(me.delivered)} delivered", vector)
    early = any(not me.can_deliver(line) for line in me.buffer)
    reason = "needs an earlier broadcast" if early else "has not checked its buffer"
    colour = f"from Node {author_of(next(iter(me.buffer)))}"
    return Status("holding back", vector, Lasting.WAITING, reason, colour)


@display_of(Peer).waits_for
def peer_waits_for(me: Peer) -> Waits | None:
    """For the broadcast that the first delayed broadcast in the buffer depends on."""
    for line in me.buffer:
        if not me.can_deliver(line):
            return Waits(f"{first_missing(me, line)}, which comes before {named(line)}")
    return None


def _broadcast_cells(peer: Peer) -> dict[int, Cell]:
    """A held broadcast leaves room for the earlier ones that its timestamp counts."""
    delivered = enumerate(peer.delivered, 1)
    cells = {at: Cell(text_of(line), author_of(line), FINAL) for at, line in delivered}
    at = len(cells)
    for earliest, line in sorted((sum(stamp), line) for line, stamp in peer.buffer.items()):
        at = max(at + 1, earliest)
        cells[at] = Cell(text_of(line), author_of(line), HELD)
    return cells


def _why_held(me: Peer, line: str) -> str:
    stamp, vector = vector_text(me.buffer[line]), vector_text(me.vector)
    compared = f"{quoted(line)} has vector {stamp}, and {me.title} has {vector}"
    return f"{compared}: it lacks {first_missing(me, line)}."


def _outside_protocol(view: View) -> str:
    """Who has read or written a note, and who has worked alone; empty if no node has."""
    said = []
    if readers := [one for one in view.each(Peer) if one.has_read_note]:
        said.append(f"{nodes_with_verb(readers)} received a note.")
    elif writers := [one for one in view.each(Peer) if one.has_written_note]:
        said.append(f"{nodes_with_verb(writers)} written a note.")
    if workers := [one for one in view.each(Peer) if one.has_worked]:
        said.append(f"{nodes_with_verb(workers)} worked alone.")
    return " ".join(said)


def result_of(protocol: CausalBroadcast, view: View) -> str:
    """What the live nodes have delivered, and whether in the same order."""
    live = view.up(Peer)
    node = "live node" if view.down else "node"
    lines = {line for one in live for line in one.delivered}
    if not lines:
        restarted = " since its last start" if view.faulty - view.down else ""
        return _outside_protocol(view) or f"No {node} has delivered a broadcast{restarted}."
    if behind := [one for one in live if set(one.delivered) != lines]:
        return f"{nodes_with_verb(behind, 'lacks', 'lack')} a broadcast that another node has."
    said = f"Every {node} has delivered"
    others = (one for one in live if one.delivered != live[0].delivered)
    pairs = (pair for one in others for pair in zip(live[0].delivered, one.delivered, strict=False))
    if swapped := next((pair for pair in pairs if pair[0] != pair[1]), None):
        if view.faulty or protocol.mutated("fifo-only"):
            return f"{said} {len(lines)} broadcasts, but the orders differ."
        return as_far_as_fits(
            f"{said} {len(lines)} broadcasts.",
            f"{' and '.join(map(quoted, swapped))} are concurrent, so either may come first.",
            "Concurrent ones may come in either order.",
        )
    if len(lines) > QUOTED_BROADCASTS_MAX:
        order = "" if protocol.mutated("fifo-only") else " in causal order"
        return f"{said} all {len(lines)} broadcasts{order}."
    return f"{said} {', then '.join(map(quoted, live[0].delivered))}."


@state_view(
    "What is held back?", columns="order", colour="from Node {}", final="delivered",
    held="held back",
)  # fmt: skip
def deliveries(protocol: CausalBroadcast, view: Scene) -> Grid:
    """What each node has delivered, in order, and then its buffer."""
    held = [(one, line) for one in view.each(Peer) for line in one.buffer]
    reasons = (_why_held(one, line) for one, line in held if not one.can_deliver(line))
    caption = next(reasons, "") if held else "No broadcast is held back."
    return Grid(view.by_node(Peer, _broadcast_cells), caption=caption)
