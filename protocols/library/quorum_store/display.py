"""Quorum store: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    Arrow,
    Cell,
    Intervals,
    Lasting,
    Message,
    Scene,
    Sending,
    Status,
    View,
    Waits,
    display_of,
    quantity,
    state_view,
)

from .rules import IDLE, READING, WRITING, Client, Put, Server, Stored

if TYPE_CHECKING:
    from . import QuorumStore


@display_of(Stored).drawn_as
def stored_drawn_as(message: Stored, sending: Sending) -> Arrow:
    value = sending.cause.value if isinstance(sending.cause, Put) else ""
    return Message.drawn_as(message, sending)._replace(colour=value)


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    """For the answers that the quorum still lacks."""
    needed = {WRITING: me.protocol.w, READING: me.protocol.r}.get(me.phase, 0)
    rest = tuple(one for one in me.protocol.servers if one not in me.answers)
    more = needed - len(me.answers)
    return Waits(f"{more} more of {needed} answers", rest) if needed else None


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """The answers to its running request, or the result of the last one."""
    if me.phase == IDLE:
        if me.result is None:
            return Status(IDLE)
        return Status(f"{'read' if me.done[-1][0] == 'read' else 'wrote'} {me.result}")
    writes = me.phase == WRITING
    name, needed = (f"writing {me.wish}", me.protocol.w) if writes else (READING, me.protocol.r)
    answers = f"{len(me.answers)} of {quantity(needed, 'answer')}"
    return Status(name, answers, Lasting.WAITING, "waits for a quorum", me.wish if writes else "")


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    return Status(f"value {me.value}", f"version {me.version}", colour=me.value)


def _versioned(value: str, version: int) -> str:
    """“a (2)”: the client may write the same value twice."""
    return f"{value} ({version})" if version else value


def result_of(protocol: QuorumStore, view: View) -> str:
    """The last finished request, and how many servers store the newest value."""
    done = view.get("c", Client).done
    said = f"The client has {done[-1][0]} value {done[-1][2]}." if done else "No request has ended."
    copies = [(one.version, one.value) for one in view.each(Server)]
    newest = max(copies)
    return f"{said} Value {newest[1]} is on {copies.count(newest)} of {protocol.n} servers."


@state_view("Did the read see the last write?", final="finished request")
def history(protocol: QuorumStore, view: Scene) -> Intervals:
    """The requests, each under its position in `done`, above the values of the servers."""
    client = view.get("c", Client)
    write = Cell(f"write {_versioned(client.wish, client.version)}", client.wish)
    running = {WRITING: write, READING: Cell("read")}.get(client.phase)
    rows = {"c": (len(client.done), running) if running else None}
    for one in view.each(Server):
        rows[one.id] = (one.version, Cell(_versioned(one.value, one.version), one.value))
    results = {}
    if client.done:
        what, version, value = client.done[-1]
        text = f"{'read' if what == 'read' else 'write'} {_versioned(value, version)}"
        results["c", len(client.done) - 1] = Cell(text, value, FINAL)
    sign, verb = (">", "always") if protocol.r + protocol.w > protocol.n else ("≤", "need not")
    sizes = f"R + W {sign} N ({protocol.r} + {protocol.w} {sign} {protocol.n})"
    caption = f"{sizes}: read and write quorums {verb} overlap. Versions are in brackets."
    return Intervals(rows, results, caption=caption)
