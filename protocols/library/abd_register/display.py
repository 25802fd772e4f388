"""ABD register: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable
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
    listed,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .narration import stamp_in_words
from .rules import ASKING, IDLE, STORING, Ack, Client, Server, Value, Write
from .timestamps import writer_of

if TYPE_CHECKING:
    from . import AbdRegister


@display_of(Value).in_words
def value_in_words(message: Value, name_of: Callable[[str], str]) -> str:
    """The value and its timestamp."""
    return f"I have value {message.value}, {stamp_in_words(message.stamp)}"


@display_of(Write).in_words
def write_in_words(message: Write, name_of: Callable[[str], str]) -> str:
    """The value and its timestamp."""
    return f"Please store value {message.value}, {stamp_in_words(message.stamp)}"


@display_of(Ack).drawn_as
def ack_drawn_as(message: Ack, sending: Sending) -> Arrow:
    if not isinstance(sending.cause, Write):
        return Message.drawn_as(message, sending)
    return Arrow(f"Ack for {sending.cause.value}", _colour(sending.cause.value), reply=True)


@display_of(Value).drawn_as
def value_drawn_as(message: Value, sending: Sending) -> Arrow:
    """Without the timestamp, the client would seem to choose by majority."""
    label = f"Value: {message.value}, timestamp {message.stamp[0]}"
    return Message.drawn_as(message, sending)._replace(label=label, colour=_colour(message.value))


@display_of(Write).drawn_as
def write_drawn_as(message: Write, sending: Sending) -> Arrow:
    return Arrow(f"Write {message.value}, timestamp {message.stamp[0]}", _colour(message.value))


def _colour(value: str) -> str:
    return f"value {value}"


@message_phase
def phases(protocol: AbdRegister, message: Message, sending: Sending) -> Phase:
    if isinstance(message, Write | Ack):
        return Phase("Propagation", "stores the value")
    return Phase("Query", "finds the newest value")


@step_label
def labels(protocol: AbdRegister, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request:
        return f"wants to write {step.args['value']}" if step.args else "wants to read"
    if isinstance(me, Server):
        is_new = (me.stamp, me.value) != (was.stamp, was.value)
        return Cell("", _colour(me.value), FINAL, f"stores {me.value}") if is_new else None
    if was.doing == "read" and (was.phase, me.phase) == (ASKING, STORING):
        return Cell("", _colour(me.value), note=f"picks {me.value}, the newest")
    if len(me.finished) == len(was.finished):
        return None
    what = "read" if was.doing == "read" else "written"
    return Cell(me.value, _colour(me.value), FINAL, f"has {what} {me.value}")


@step_quorum
def quorums(protocol: AbdRegister, step: Step) -> Quorum | None:
    """Finds the servers whose answers end a phase."""
    was, me = step.before, step.after
    if not (isinstance(me, Client) and step.message) or me.phase == was.phase:
        return None
    return _counted(was, {*was.answers, step.sender})


def _counted(client: Client, servers: Collection[str]) -> Quorum:
    return Quorum("Acks" if client.phase == STORING else "answers", servers, client.protocol.quorum)


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    """For the answers that a majority still lacks."""
    if me.phase == IDLE:
        return None
    silent = tuple(one for one in me.protocol.servers if one not in me.answers)
    quorum = me.protocol.quorum
    missing = f"{quorum - len(me.answers)} more of {quorum} answers"
    return Waits(missing, silent, _counted(me, list(me.answers)))


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """The phase of its running request, or the value of the last one."""
    if me.phase == IDLE:
        return Status("done", f"value {me.result}") if me.result else Status("client", IDLE)
    if me.doing == "read":
        name = "reading" if me.phase == ASKING else "writing back"
    else:
        name = ASKING if me.phase == ASKING else f"writing {me.wish}"
    answers = f"{len(me.answers)} of {quantity(me.protocol.quorum, 'answer')}"
    colour = _colour(me.value) if me.phase == STORING else ""
    return Status(name, answers, Lasting.WAITING, "waits for a quorum", colour)


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    return Status(f"value {me.value}", f"timestamp {me.stamp[0]}", colour=_colour(me.value))


def _stamped(node: Client | Server) -> str:
    """The node's value in a cell: “a (1)”, or “a (1, C2)” if there are several writers."""
    number, writer = node.stamp[0], writer_of(node.stamp)
    name = f", {writer.upper()}" if node.protocol.many and writer else ""
    return f"{node.value} ({number}{name})" if number else node.value


def _phase_cells(client: Client) -> dict[str, Cell]:
    """How each kind of phase is shown once its value is known."""
    return {
        "ask": Cell("ask"),
        "write": Cell(f"write {_stamped(client)}", _colour(client.value)),
        "read": Cell(f"read {_stamped(client)}", _colour(client.value)),
        "write back": Cell("write back", _colour(client.value)),
    }


def _phase_kinds(client: Client) -> tuple[str, str]:
    return ("read", "write back") if client.doing == "read" else ("ask", "write")


def _running_phase(client: Client) -> tuple[Hashable, Cell] | None:
    """The key of a phase is its number and its kind."""
    first, second = _phase_kinds(client)
    if client.phase == STORING:
        return (client.number, second), _phase_cells(client)[second]
    return ((client.number, first), Cell(first)) if client.phase == ASKING else None


def _finished_phase(client: Client) -> dict[tuple[int, str], Cell]:
    """An idle client has forgotten the kind of its last phase, so this lists every kind."""
    cells = {kind: cell._replace(state=FINAL) for kind, cell in _phase_cells(client).items()}
    if client.phase == STORING:
        first, _ = _phase_kinds(client)
        return {(client.number - 1, first): cells[first]}
    return {(client.number, kind): cell for kind, cell in cells.items() if client.result}


def _last_action(client: Client) -> str:
    """An idle client remembers only the value of its last write, and its last result."""
    return f"has {'written' if client.result == client.wish else 'read'} {client.result}"


def result_of(protocol: AbdRegister, view: View) -> str:
    """The value of each client's last request, and how many servers store the newest value."""
    # In the order of the timestamps, or an earlier read would seem to be stale.
    clients = sorted(view.up(Client), key=lambda one: (bool(one.doing), one.stamp))
    ends = [
        f"{one.title} still waits" if one.doing else f"{one.title} {_last_action(one)}"
        for one in clients
        if one.doing or one.result
    ]
    stored = newest_value(protocol, view)
    return as_far_as_fits(f"{listed(ends)}.", stored) if ends else stored


def newest_value(protocol: AbdRegister, view: View) -> str:
    copies = [(one.stamp, one.value) for one in view.each(Server)]
    stamp, value = newest = max(copies)
    servers = f"{copies.count(newest)} of {quantity(protocol.n, 'server')}"
    return f"Value {value} (timestamp {stamp[0]}) is on {servers}."


@state_view("Can a read return an old value?", final="a quorum has answered")
def history(protocol: AbdRegister, view: Scene) -> Intervals:
    """The phases of each request above the values of the servers."""
    rows = view.by_node(Client, _running_phase)
    for one in view.each(Server):
        rows[one.id] = ((one.stamp, one.value), Cell(_stamped(one), _colour(one.value)))
    finished = view.by_node(Client, _finished_phase)
    results = {(one, key): cell for one in finished for key, cell in finished[one].items()}
    servers = sorted(view.each(Server), key=lambda one: (one.stamp, one.value))
    oldest, newest = _stamped(servers[protocol.quorum - 1]), _stamped(servers[-1])
    caption = f"Every quorum now includes a server with value {newest}."
    if oldest != newest:
        caption = (
            f"A quorum of {protocol.quorum} can still miss value {newest} and return {oldest}."
        )
    return Intervals(rows, results, caption=f"{caption} Timestamps are in brackets.")
