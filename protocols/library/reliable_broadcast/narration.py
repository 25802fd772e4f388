"""Reliable broadcast: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, quantity

from .._shared.texts.verb_agreement import quantity_with_verb

if TYPE_CHECKING:
    from .rules import Peer

INIT = "Bracha 1987: the sender sends its value to all nodes"
ECHO = "Bracha 1987: a node echoes the first value that it receives from the sender, once"
QUORUM = "Bracha 1987: a node becomes ready when more than (n + f) / 2 nodes have echoed a value"
JOIN = "Bracha 1987: a node becomes ready when f + 1 nodes are ready, as one of them is honest"
DELIVER = "Bracha 1987: a node delivers a value when 2f + 1 nodes are ready to deliver it"


def why_receive_init(me: Peer, value: str) -> Explanation:
    return Explanation(narration=f"{me.title} receives the value {value} from the sender.")


def why_echo(me: Peer, value: str) -> Explanation:
    return Explanation(f"{me.title} received value {value} from the sender", ECHO)


def why_echo_own_value(value: str) -> Explanation:
    return Explanation(f"the sender echoes its own value {value}", ECHO)


def why_receive_echo(me: Peer, sender: str, value: str) -> Explanation:
    narration = f"{me.title} learns that {me.name_of(sender)} echoes value {value}."
    return Explanation(narration=narration)


def why_count_echoes(me: Peer, value: str) -> Explanation:
    known = f"{me.title} knows {quantity(len(me.echoes[value]), 'node')} that echoed value {value}"
    given = f"n = {me.protocol.n}, f = {me.protocol.f}"
    return Explanation(f"{known}, and needs {me.protocol.quorum} to become ready ({given})", QUORUM)


def why_need_no_echo(me: Peer) -> Explanation:
    return Explanation(f"{me.title} is ready already, and needs no more Echo messages", QUORUM)


def why_receive_ready(me: Peer, sender: str, value: str) -> Explanation:
    narration = f"{me.title} learns that {me.name_of(sender)} is ready to deliver value {value}."
    return Explanation(narration=narration)


def why_join(me: Peer, value: str) -> Explanation:
    why = f"{_knows_ready(me, value)}, and at most {me.protocol.f} of them can lie"
    return Explanation(why, JOIN)


def why_become_ready(me: Peer, cause: Explanation) -> Explanation:
    return cause._replace(narration=f"{me.title} becomes ready to deliver value {me.ready}.")


def why_become_ready_and_deliver(me: Peer) -> Explanation:
    narration = f"{me.title} becomes ready to deliver value {me.ready}, and delivers it."
    return why_count_readies(me, me.ready)._replace(narration=narration)


def why_count_readies(me: Peer, value: str) -> Explanation:
    need = f"needs {me.protocol.deliver} (f = {me.protocol.f})"
    return Explanation(f"{_knows_ready(me, value)}, and {need}", DELIVER)


def why_deliver(me: Peer) -> Explanation:
    narration = f"{me.title} delivers value {me.delivered}."
    return why_count_readies(me, me.delivered)._replace(narration=narration)


def why_deliver_at_once(me: Peer) -> Explanation:
    narration = f"{me.title} receives and delivers value {me.delivered}."
    return Explanation(f"the sender sent value {me.delivered}", INIT, narration)


def _knows_ready(me: Peer, value: str) -> str:
    nodes = quantity_with_verb(len(me.readies[value]), "node", "that is ready", "that are ready")
    return f"{me.title} knows {nodes} to deliver value {value}"
