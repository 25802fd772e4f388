"""Reliable broadcast: how things stand, and the classic faults."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    Message,
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    situation,
    try_this,
)

from .._shared.common.reliable_channels import blocked_by_network
from .._shared.texts.shortened_lists import named_or_counted, nodes_with_verb
from .display import article_of, joiners_in_words, no_delivery_in_words, result_of
from .rules import SENDER, A, B, Peer

if TYPE_CHECKING:
    from . import ReliableBroadcast

FAULTS_MAX: Final = 3
"""that the parameter f allows"""


@situation
def how_things_stand(protocol: ReliableBroadcast, view: NetworkView) -> str | Problem | None:
    if view.broken:
        return Problem("Broken", _deliveries(view), _enough_nodes(protocol, view))
    peers = view.correct(Peer)
    behind = [one for one in peers if not one.delivered]
    if peers and not behind:
        if forgetful := [one for one in view.honest(Peer) if not one.delivered]:
            exempt = f"{_subject(forgetful, 'counts', 'count')} as faulty after a crash."
            return as_far_as_fits(_result(protocol, view), exempt)
        return as_far_as_fits(_result(protocol, view), joiners_in_words(protocol, view))
    if not view.idle:
        if len(behind) < len(peers):
            return f"{_result(protocol, view)} {_subject(behind)} not delivered yet."
        return _progress(protocol, peers)
    if len(behind) == len(peers) and (SENDER in view.faulty or not peers):
        if view.in_flight(Message):
            return "No correct node has delivered a value. Some messages are still delayed."
        return as_far_as_fits(_result(protocol, view), _missing_quorum(protocol, peers))
    return _why_behind(protocol, view, behind)


def _why_behind(
    protocol: ReliableBroadcast, view: NetworkView, behind: list[Peer]
) -> Problem | None:
    """Why these correct nodes of an idle system have not delivered."""
    is_safe = len(view.faulty) <= protocol.f and not protocol.budget().nothing
    problem = blocked_by_network(view, behind, "deliver", is_within_budget=is_safe)
    if problem:
        problem = problem._replace(sentence=article_of(behind) + problem.sentence)
    if problem and problem.word == "Waiting" and len(behind) < len(view.correct(Peer)):
        return problem._replace(sentence=f"{_result(protocol, view)} {problem.sentence}")
    if problem or view.in_flight(Message):
        return problem
    lack = f"{article_of(behind)}{named_or_counted(behind)} cannot collect enough votes to deliver."
    return Problem("Stuck", lack, _enough_nodes(protocol, view))


def _subject(nodes: list[Peer], singular: str = "has", plural: str = "have") -> str:
    return article_of(nodes) + nodes_with_verb(nodes, singular, plural)


def _result(protocol: ReliableBroadcast, view: NetworkView) -> str:
    delivered = [one for one in view.honest(Peer) if one.delivered]
    if not delivered:
        return no_delivery_in_words(view, "the Sender")
    article = article_of(delivered) if len(delivered) < protocol.n else ""
    return article + result_of(protocol, view)


def _missing_quorum(protocol: ReliableBroadcast, peers: list[Peer]) -> str:
    if any(one.ready for one in peers):
        return f"None gets {protocol.deliver} equal Readies."
    return f"None gets {protocol.quorum} equal Echoes." if peers else ""


def _deliveries(view: NetworkView) -> str:
    """Which honest nodes deliver which value; empty if they agree."""
    done = [one for one in view.honest(Peer) if one.delivered]
    sides = {one.delivered: [x for x in done if x.delivered == one.delivered] for one in done}
    said = [f"{_subject(x, 'delivers', 'deliver')} value {v}" for v, x in sides.items()]
    return f"{', but '.join(said)}." if said[1:] else ""


def _progress(protocol: ReliableBroadcast, peers: list[Peer]) -> str:
    if any(one.ready for one in peers):
        return f"Each node needs {protocol.deliver} equal Ready messages to deliver."
    if any(one.echoed for one in peers if one.id != SENDER):
        return f"Each node needs {protocol.quorum} equal Echo messages to become ready."
    return "The nodes wait for the Sender's value."


def _enough_nodes(protocol: ReliableBroadcast, view: NetworkView) -> WayOut | None:
    """The parameters that tolerate the faulty nodes, where those can help."""
    faulty = len(view.faulty)
    if not protocol.f < faulty <= FAULTS_MAX or view.partitioned or protocol.budget().nothing:
        return None
    n = max(protocol.n, 3 * faulty + 1)
    return WayOut(f"Use {n} nodes and f = {faulty}", parameters=f"n={n}&f={faulty}")


@try_this("The sender lies to one isolated node", "situation=Waiting", when="start")
def misled_node(protocol: ReliableBroadcast, view: NetworkView) -> list[str]:
    """The node gets too few equal Echo messages, so only the rule of f + 1 Readies helps it."""
    *others, last = view.nodes
    other_value = B if protocol.value == A else A
    lies = (f"say:{SENDER}~{last}.{kind}:value={other_value}" for kind in ("Init", "Echo"))
    return [f"traitor:{SENDER}:person", *lies, f"hold:{','.join(others)}/{last}@3"]


@try_this("The sender and another node lie", "situation=Broken", when="start")
def two_traitors(protocol: ReliableBroadcast, view: NetworkView) -> list[str]:
    return [f"traitor:{SENDER}:split", "traitor:3:split"]


@try_this(
    "The sender crashes after its first Init", "situation=plain",
    "situation~No honest node delivers", when="start",
    saved="The sender crashed after one Init. Too few nodes echoed, so no node delivers alone.",
)  # fmt: skip
def sender_crashes(protocol: ReliableBroadcast, view: NetworkView) -> list[str]:
    return [f"crash:{SENDER}@{SENDER}~1.Init"]
