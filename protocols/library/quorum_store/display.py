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
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .rules import IDLE, READING, WRITING, Client, Held, Put, Server, Stored

if TYPE_CHECKING:
    from . import QuorumStore


@display_of(Stored).drawn_as
def stored_drawn_as(message: Stored, sending: Sending) -> Arrow:
    value = sending.cause.value if isinstance(sending.cause, Put) else ""
    return Message.drawn_as(message, sending)._replace(colour=_colour(value))


@display_of(Put).drawn_as
def put_drawn_as(message: Put, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour(message.value))


@display_of(Held).drawn_as
def held_drawn_as(message: Held, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour(message.value))


def _colour(value: str) -> str:
    return f"value {value}" if value else ""


@message_phase
def phases(protocol: QuorumStore, message: Message, sending: Sending) -> Phase:
    name, needed = (
        ("Write", protocol.w) if isinstance(message, Put | Stored) else ("Read", protocol.r)
    )
    return Phase(name, f"needs {needed} of {quantity(protocol.n, 'answer')}")


@step_label
def labels(protocol: QuorumStore, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request:
        return f"wants to write {step.args['value']}" if step.args else "wants to read"
    if isinstance(me, Server):
        is_new = me.version > was.version
        return Cell("", _colour(me.value), FINAL, f"stores {me.value}") if is_new else None
    if len(me.done) == len(was.done):
        return "ignores a slower answer" if _is_newer_than_the_result(step) else None
    what, _, value = me.done[-1]
    return Cell(value, _colour(value), FINAL, f"has {what} {value}")


def _is_newer_than_the_result(step: Step) -> bool:
    """Whether an answer would have changed the read that has ended without it."""
    me, answer = step.after, step.message
    if not (isinstance(answer, Held) and me.phase == IDLE and me.done):
        return False
    what, version, _ = me.done[-1]
    return bool(what == "read" and answer.number == me.number and answer.version > version)


@step_quorum
def quorums(protocol: QuorumStore, step: Step) -> Quorum | None:
    """Finds the servers whose answers end a write or a read."""
    was, me = step.before, step.after
    if not isinstance(me, Client) or len(me.done) <= len(was.done):
        return None
    return _counted(me, was.phase)


def _counted(client: Client, phase: str) -> Quorum:
    if phase == WRITING:
        return Quorum("confirmations", list(client.answers), client.protocol.w)
    return Quorum("answers", list(client.answers), client.protocol.r)


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    """For the answers that the quorum still lacks."""
    needed = {WRITING: me.protocol.w, READING: me.protocol.r}.get(me.phase, 0)
    rest = tuple(one for one in me.protocol.servers if one not in me.answers)
    more = needed - len(me.answers)
    return (
        Waits(f"{more} more of {needed} answers", rest, _counted(me, me.phase)) if needed else None
    )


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
    return Status(
        name, answers, Lasting.WAITING, "waits for a quorum", _colour(me.wish if writes else "")
    )


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    return Status(f"value {me.value}", f"version {me.version}", colour=_colour(me.value))


def _versioned(value: str, version: int) -> str:
    """“a (2)”: the client may write the same value twice."""
    return f"{value} ({version})" if version else value


def result_of(protocol: QuorumStore, view: View) -> str:
    """The last finished request, and how many servers store the newest value."""
    done = view.get("c", Client).done
    said = f"The Client has {done[-1][0]} value {done[-1][2]}." if done else "No request has ended."
    return as_far_as_fits(said, newest_value(protocol, view))


def newest_value(protocol: QuorumStore, view: View) -> str:
    copies = [(one.version, one.value) for one in view.each(Server)]
    newest = max(copies)
    return f"Value {newest[1]} is on {copies.count(newest)} of {protocol.n} servers."


@state_view("Did the read see the last write?", final="finished request")
def history(protocol: QuorumStore, view: Scene) -> Intervals:
    """The requests, each under its position in `done`, above the values of the servers."""
    client = view.get("c", Client)
    write = Cell(f"write {_versioned(client.wish, client.version)}", _colour(client.wish))
    running = {WRITING: write, READING: Cell("read")}.get(client.phase)
    rows = {"c": (len(client.done), running) if running else None}
    for one in view.each(Server):
        rows[one.id] = (one.version, Cell(_versioned(one.value, one.version), _colour(one.value)))
    results = {}
    if client.done:
        what, version, value = client.done[-1]
        text = f"{'read' if what == 'read' else 'write'} {_versioned(value, version)}"
        results["c", len(client.done) - 1] = Cell(text, _colour(value), FINAL)
    sign, verb = (">", "always") if protocol.r + protocol.w > protocol.n else ("≤", "need not")
    sizes = f"R + W {sign} N ({protocol.r} + {protocol.w} {sign} {protocol.n})"
    caption = f"{sizes}: read and write quorums {verb} overlap. Versions are in brackets."
    return Intervals(rows, results, caption=caption)
