"""Chain replication: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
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
    listed,
    quantity,
    state_view,
    step_label,
)

from .._shared.storage.client_updates import (
    CONFIRMED,
    NAMED_UPDATES_MAX,
    applied_in_words,
    colour_of,
    requested_updates,
    update_in_words,
    value_of,
)
from .._shared.storage.invented_updates import column_for, is_invented, rows_with_invented
from .._shared.texts.verb_agreement import quantity_or_no
from .narration import awaited_in_words, chain_in_words
from .rules import (
    IS_DONE,
    MASTER,
    QUERY,
    Ack,
    Alive,
    Answer,
    Chain,
    Client,
    Extend,
    Heartbeat,
    Master,
    Server,
)

if TYPE_CHECKING:
    from . import ChainReplication


@display_of(Answer).in_words
def answer_in_words(message: Answer, name_of: Callable[[str], str]) -> str:
    """The last update, if there is one."""
    if message.last is None:
        return "There has been no update yet"
    return f"The last update was {update_in_words(message.last, name_of)}"


@display_of(Answer).drawn_as
def answer_drawn_as(message: Answer, sending: Sending) -> Arrow:
    update = colour_of(message.last) if message.last else ""
    return Arrow(f"Answer: {update or 'no update yet'}", update, reply=True)


@display_of(Alive).drawn_as
def alive_drawn_as(message: Alive, sending: Sending) -> Arrow:
    return Arrow("heartbeat", quiet=True)


@display_of(Heartbeat).drawn_as
def heartbeat_drawn_as(message: Heartbeat, sending: Sending) -> Arrow:
    return Arrow("heartbeat", quiet=True)


@display_of(Chain).in_words
def chain_message_in_words(message: Chain, name_of: Callable[[str], str]) -> str:
    """The new chain, from head to tail."""
    return f"The chain is now {chain_in_words(message.servers, name_of)}"


@display_of(Chain).drawn_as
def chain_drawn_as(message: Chain, sending: Sending) -> Arrow:
    return Arrow(f"The chain is {chain_in_words(message.servers, sending.name_of)}")


@display_of(Extend).drawn_as
def extend_drawn_as(message: Extend, sending: Sending) -> Arrow:
    return Arrow("Transfer your state")


@step_label
def labels(protocol: ChainReplication, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request:
        return f"wants update {step.args['value']}" if step.args else "wants to read"
    if isinstance(me, Master):
        removed = [one for one in was.chain if one not in me.chain]
        return f"declares {me.name_of(removed[0])} dead" if removed else None
    if not isinstance(me, Server):
        return None
    if step.timer == "alive":
        return ""
    if step.message and bool(was.chain) != bool(me.chain):
        return "joins the chain" if me.chain else "discards its history"
    if isinstance(step.message, Ack) and len(me.sent) < len(was.sent):
        update = step.message.entry
        return Cell("", colour_of(update), note=f"need not resend {value_of(update)}")
    if applied := me.history[len(was.history) :]:
        again = " again" if applied[-1] in was.history else ""
        return Cell("", colour_of(applied[-1]), FINAL, f"applies {value_of(applied[-1])}{again}")
    return None


@display_of(Master).shown_as
def master_shown_as(me: Master) -> Status:
    return Status("watching", quantity(len(me.chain), "server"))


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    """Its place in the chain that it knows: a removed server still shows its old place."""
    if not me.chain:
        return Status("no history")
    place = _place_in(me.chain, me.id)
    updates = quantity_or_no(len(me.history), "update")
    colour = colour_of(me.history[-1]) if me.history else ""
    return Status(place, updates, colour=colour)


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    """For the tail, also where the request went to the head."""
    return Waits(awaited_in_words(me), (me.chain[-1],)) if me.doing else None


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """Its unanswered request, or the result of the last one."""
    if me.doing:
        update = "" if me.doing == QUERY else colour_of(me.doing)
        return Status("waiting", update or QUERY, Lasting.WAITING, "waits for a reply", update)
    if me.result is None:
        return Status("client", "idle")
    if me.result.endswith(IS_DONE):
        return Status("done", f"update {value_of(me.result)}")
    return Status(f"read {value_of(me.result)}" if me.result in me.seen else "read nothing")


def result_of(protocol: ChainReplication, view: View) -> str:
    """What the live servers have applied, and whom the master has removed."""
    serving = protocol.serving(view)
    if view.up(Server) and not serving:
        return "No server of the chain has a history."
    said = applied_in_words({one.title: one.history for one in serving})
    master = view.get(MASTER, Master)
    if protocol.rejoin:
        return as_far_as_fits(
            said, f"The chain is {chain_in_words(master.latest[1], master.name_of)}."
        )
    if not master.number:
        return said
    removed = (one.title for one in view.each(Server) if one.id not in master.chain)
    return as_far_as_fits(said, f"The Master has removed {listed(removed)}.")


@state_view(
    "How far has each update come?", columns="request", held="applied",
    final="known to a client", missing="missing",
)  # fmt: skip
def updates(protocol: ChainReplication, view: Scene) -> Grid:
    """The servers from head to tail, with their places in the master's latest chain."""
    updates = requested_updates(view, (one.id for one in view.each(Client)))
    logs = {one.id: one.history for one in view.each(Server)}
    confirmed = [entry for one in view.each(Client) for entry in (*one.confirmed, *one.seen)]
    chains = [m.message.servers for m in view.sent(MASTER) if isinstance(m.message, Chain)]
    return Grid(
        rows_with_invented(updates, logs, confirmed),
        _columns_with_invented(updates, logs.values()),
        result=CONFIRMED,
        notes={one: _place_in(chains[-1] if chains else protocol.servers, one) for one in logs},
    )


def _columns_with_invented(
    updates: Sequence[str], logs: Iterable[Sequence[str]]
) -> dict[str, str] | None:
    """The column of the invented updates stands where a server has applied the first one."""
    if len(updates) > NAMED_UPDATES_MAX:  # given columns never fold away
        return None
    for log in logs:
        for place, entry in enumerate(log):
            if is_invented(entry):
                return {one: one for one in map(column_for, (*log[: place + 1], *updates))}
    return None


def _place_in(chain: Sequence[str], server: str) -> str:
    ends = [name for name, end in (("head", chain[0]), ("tail", chain[-1])) if end == server]
    return " and ".join(ends) or ("middle" if server in chain else "removed")
