"""Reliable broadcast: how things stand, and the classic faults."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final, Literal

from protocols.kernel import Message, NetworkView, Problem, WayOut, situation, try_this
from protocols.services.reliable_channels import blocked_by_network
from protocols.services.shortened_lists import named_or_counted

from .display import joiners_in_words, result_of
from .rules import SENDER, A, B, Peer

if TYPE_CHECKING:
    from . import ReliableBroadcast

FAULTS_MAX: Final = 3
"""that the parameter f allows"""


@situation
def how_things_stand(protocol: ReliableBroadcast, view: NetworkView) -> str | Problem | None:
    if view.broken:
        violation = protocol.consistency.judge(protocol, view)
        violation = violation or protocol.integrity.judge(protocol, view)
        return _too_many(protocol, view, "Broken", violation) if violation else Problem("Broken")
    peers = view.correct(Peer)
    behind = [one for one in peers if not one.delivered]
    if peers and not behind:
        return f"{result_of(protocol, view)} {joiners_in_words(protocol, view)}".strip()
    if not view.idle:
        return _progress(protocol, peers)
    if len(behind) == len(peers) and (SENDER in view.faulty or not peers):
        if view.in_flight(Message):
            return "No correct node has delivered a value, and the partition delays messages."
        return result_of(protocol, view)
    is_safe = len(view.faulty) <= protocol.f and not protocol.budget().nothing
    problem = blocked_by_network(view, behind, "deliver", is_within_budget=is_safe)
    if problem and problem.word == "Waiting" and len(behind) < len(peers):
        return problem._replace(sentence=f"{result_of(protocol, view)} {problem.sentence}")
    if problem or view.in_flight(Message):
        return problem
    lack = f"{named_or_counted(behind)} cannot collect enough votes to deliver."
    return _too_many(protocol, view, "Stuck", lack)


def _progress(protocol: ReliableBroadcast, peers: list[Peer]) -> str:
    if any(one.ready for one in peers):
        return f"Each node needs {protocol.deliver} equal Ready messages to deliver."
    if any(one.echoed for one in peers if one.id != SENDER):
        return f"Each node needs {protocol.quorum} equal Echo messages to become ready."
    return "The nodes wait for the sender's value."


def _too_many(
    protocol: ReliableBroadcast, view: NetworkView, word: Literal["Stuck", "Broken"], sentence: str
) -> Problem:
    """Names the faulty nodes as the cause, if they are more than f."""
    faulty = len(view.faulty)
    if faulty <= protocol.f:
        return Problem(word, sentence)
    n = max(protocol.n, 3 * faulty + 1)
    more = WayOut(f"Use {n} nodes and f = {faulty}", parameters=f"n={n}&f={faulty}")
    helps = faulty <= FAULTS_MAX and not (view.partitioned or protocol.budget().nothing)
    cause = f"{faulty} of {protocol.n} nodes {'is' if faulty == 1 else 'are'} faulty"
    return Problem(word, f"{sentence} {cause}, but f is {protocol.f}.", more if helps else None)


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
)  # fmt: skip
def sender_crashes(protocol: ReliableBroadcast, view: NetworkView) -> list[str]:
    return [f"crash:{SENDER}@{SENDER}~1.Init"]
