"""Flooding consensus: how things stand, and the classic faults."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, quantity, situation, try_this
from protocols.services.shortened_lists import named_or_counted, nodes_with_verb

from .display import result_of
from .rules import Peer, RoundPeer, Values

if TYPE_CHECKING:
    from . import FloodingConsensus


@situation
def how_things_stand(protocol: FloodingConsensus, view: NetworkView) -> str | Problem:
    if view.broken:
        return _broken(protocol, view)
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
    crashed = [one for one in view.each(Peer) if one.decision is None]
    if not crashed:
        return result
    if restarted := [one for one in crashed if one.id not in view.down]:
        return f"{result} {named_or_counted(restarted)} cannot rejoin after a crash."
    return f"{result} {nodes_with_verb(crashed)} crashed."


def _broken(protocol: FloodingConsensus, view: NetworkView) -> Problem:
    """Names the assumption that does not hold. With a deliberate bug, the bug is the cause."""
    split = protocol.disagreement(view)
    if not split or protocol.mutation in protocol.mutations:
        return Problem("Broken")
    crashes = sum(one.decision is None and one.id in view.faulty for one in view.each(Peer))
    if missed := _missed_message(view):
        return Problem("Broken", f"{split} {missed}")
    if crashes < protocol.hops:
        return Problem("Broken", f"{split} A message was late or lost.")
    if protocol.rounds():
        needed = f"{crashes + 1} rounds"
        way_out = WayOut(f"Use {needed}", parameters=f"f={crashes}")
    else:
        ticks = (crashes + 1) * protocol.d
        needed = f"{ticks} ticks"
        way_out = WayOut(f"Decide at tick {ticks}", parameters=f"timeout={ticks}")
    cause = f"With {quantity(crashes, 'crash', 'crashes')}, a value can take {needed}."
    return Problem("Broken", f"{split} {cause}", way_out)


def _missed_message(view: NetworkView) -> str:
    """Names a message of a round that had a new value, between nodes that have not crashed."""
    for sender, receiver, message, _ in (*view.lost(Values), *view.in_flight(Values)):
        is_new = not view.get(receiver, Peer).known.issuperset(message.values)
        if is_new and view.faulty.isdisjoint((sender, receiver)):
            between = f"from {view.name_of(sender)} to {view.name_of(receiver)}"
            return f"A message {between} was late or lost."
    return ""


def _from_the_winner(protocol: FloodingConsensus) -> list[str]:
    """The ids in the order in which the node with the winning proposal sends, that node first."""
    ids = list(protocol.places)
    first = protocol.proposals.index(protocol.ranked(protocol.proposals)[0])
    return ids[first:] + ids[:first]


def _winner_crashes(protocol: FloodingConsensus, sends: int) -> str:
    """The node with the winning proposal crashes after so many messages."""
    ids, kind = _from_the_winner(protocol), "Values" if protocol.rounds() else "Proposal"
    return f"crash:{ids[0]}@{ids[0]}~{ids[sends]}.{kind}"


@try_this(
    "Two nodes crash while they send", "situation=Broken", "situation~can take 3 rounds",
    when="start",
)  # fmt: skip
def two_crashes(protocol: FloodingConsensus, view: NetworkView) -> list[str] | str:
    """Without rounds, the name of the second message depends on the order of arrivals."""
    if reason := _why_no_second_round(protocol):
        return reason
    _, second, third, *_ = _from_the_winner(protocol)
    return [_winner_crashes(protocol, sends=1), f"crash:{second}@{second}~{third}.Values.2"]


@try_this(
    "One node crashes while it sends", "situation=plain", "situation~Node 1 has crashed",
    when="start",
)  # fmt: skip
def one_crash(protocol: FloodingConsensus, view: NetworkView) -> list[str]:
    return [_winner_crashes(protocol, sends=max(1, len(view.nodes) - 2))]


@try_this(
    "One crash and one late message", "situation=Broken",
    "situation~from Node 2 to Node 4 was late", when="start",
)  # fmt: skip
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
