"""Flooding consensus: how things stand, and the classic faults."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from protocols.kernel import Message, NetworkView, Problem, WayOut, situation, try_this

from .._shared.generals.timely_delivery import with_assumption
from .._shared.texts.shortened_lists import named_or_counted, nodes_with_verb
from .display import result_of
from .rules import Peer, RoundPeer, Values

if TYPE_CHECKING:
    from . import FloodingConsensus


@situation
def how_things_stand(protocol: FloodingConsensus, view: NetworkView) -> str | Problem:
    if view.broken:
        said = Problem("Broken", protocol.disagreement(view) or "", _more_time(protocol, view))
        return with_assumption(said, view) if protocol.rounds() else said
    if active := [one for one in view.up(Peer) if one.takes_part]:
        return _progress(protocol, view, active)
    if any(one.decision is None for one in view.correct(Peer)):
        return "The nodes start with their own proposals."
    return _outcome(protocol, view)


def _progress(protocol: FloodingConsensus, view: NetworkView, active: list[Peer]) -> str:
    """Which nodes know the value that would win."""
    if protocol.decided_nodes(view):
        return f"The nodes decide: each takes the {protocol.decide} of the values that it knows."
    when = f"The nodes decide at tick {protocol.timeout}."
    if protocol.rounds():
        number = max(one.round for one in view.each(RoundPeer))
        when = f"Round {max(number, 1)} of {protocol.rounds()}."
    best = protocol.ranked(one.winner for one in active)[0]
    informed = [one for one in active if best in one.known]
    if len(informed) == len(view.up(Peer)):
        return f"{when} Every running node knows value {best}, and would decide it now."
    known = f"value {best}, the {protocol.decide} among the running nodes"
    return f"{when} Only {nodes_with_verb(informed, 'knows', 'know')} {known}."


def _outcome(protocol: FloodingConsensus, view: NetworkView) -> str:
    result = result_of(protocol, view)
    undecided = [one for one in view.up(Peer) if one.decision is None]
    if undecided:
        return f"{result} {named_or_counted(undecided)} cannot rejoin after a crash."
    crashed = [one for one in view.each(Peer) if one.decision is None]
    return f"{result} {nodes_with_verb(crashed)} crashed." if crashed else result


def _more_time(protocol: FloodingConsensus, view: NetworkView) -> WayOut | None:
    """The rounds or the timeout that tolerate the crashes; they do not replace a lost message."""
    crashes = sum(one.decision is None and one.id in view.faulty for one in view.each(Peer))
    missed: list[Any] = [*view.lost(Message), *view.in_flight(Values)]
    if (
        crashes < protocol.hops
        or protocol.mutation in protocol.mutations
        or any(view.faulty.isdisjoint((one.sender, one.receiver)) for one in missed)
    ):
        return None
    if protocol.rounds():
        return WayOut(f"Use {crashes + 1} rounds", parameters=f"f={crashes}")
    ticks = (crashes + 1) * protocol.d
    return WayOut(f"Decide at tick {ticks}", parameters=f"timeout={ticks}", extends_timeout=True)


def _from_the_winner(protocol: FloodingConsensus) -> list[str]:
    """The ids in the order in which the node with the winning proposal sends, that node first."""
    ids = list(protocol.places)
    first = protocol.proposals.index(protocol.ranked(protocol.proposals)[0])
    return ids[first:] + ids[:first]


def _winner_crashes(protocol: FloodingConsensus, sends: int) -> str:
    """The node with the winning proposal crashes after so many messages."""
    ids, kind = _from_the_winner(protocol), "Values" if protocol.rounds() else "Proposal"
    return f"crash:{ids[0]}@{ids[0]}~{ids[sends]}.{kind}"


@try_this("Two nodes crash while they send", "situation=Broken", when="start")
def two_crashes(protocol: FloodingConsensus, view: NetworkView) -> list[str] | str:
    """Without rounds, the name of the second message depends on the order of arrivals."""
    if reason := _why_no_second_round(protocol):
        return reason
    _, second, third, *_ = _from_the_winner(protocol)
    return [_winner_crashes(protocol, sends=1), f"crash:{second}@{second}~{third}.Values.2"]


@try_this(
    "One node crashes while it sends", "situation=plain", "situation~has crashed",
    when="start",
    saved="A node crashed while it sent its value. The nodes that got it relayed it in time.",
)  # fmt: skip
def one_crash(protocol: FloodingConsensus, view: NetworkView) -> list[str]:
    return [_winner_crashes(protocol, sends=max(1, len(view.nodes) - 2))]


@try_this("One crash and one late message", "situation=Broken", when="start")
def late_message(protocol: FloodingConsensus, view: NetworkView) -> list[str] | str:
    if reason := _why_no_second_round(protocol):
        return reason
    _, second, *_, last = _from_the_winner(protocol)
    return [_winner_crashes(protocol, sends=1), f"delay:{second}~{last}.Values.2:2"]


def _why_no_second_round(protocol: FloodingConsensus) -> str:
    """Why no node can be hit while it relays a value in round 2; empty if one can."""
    if protocol.rounds() < 2:
        return "This fault needs at least 2 rounds."
    return "This fault needs at least 3 nodes." if len(protocol.places) < 3 else ""
