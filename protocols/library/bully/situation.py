"""Bully election: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Message, NetworkView, Problem, WayOut, situation, try_this
from protocols.services.shortened_lists import named_or_counted, nodes_with_verb

from .rules import Coordinator, Election, Peer

if TYPE_CHECKING:
    from . import Bully


@situation
def how_things_stand(protocol: Bully, view: NetworkView) -> str | Problem:
    up, leaders = view.up(Peer), protocol.live_leaders(view)
    if not up:
        return Problem("Waiting", "All nodes are down.")
    highest = up[-1]
    apart = [one for one in up[:-1] if not view.connected(one, highest)]
    all_follow = all(one.leader == highest.id for one in up)
    if view.broken and leaders[1:]:
        why = "a partition separates them" if apart else "only a new election makes one give way"
        lead = nodes_with_verb(leaders, "leads", "lead")
        return Problem("Broken", f"{lead} at the same time: {why}.", _election(view))
    if apart and (protocol.checks or not all_follow):
        separates = f"A partition separates {highest.title} from {named_or_counted(apart)}"
        return Problem("Waiting", f"{separates}, so they cannot keep one leader.", _election(view))
    if _election_is_running(view):
        if protocol.checks and not (view.faulty or view.requested or view.lost(Message)):
            late = f"{highest.title} is running, but answered a check too late"
            return f"{late}, so an election runs. A longer “Ok timeout” prevents this."
        return "An election is running: a node wins if no node with a higher id answers."
    if all_follow:
        return protocol.result_of(view)
    if crashed := next((one.leader for one in up if one.leader in view.down), None):
        is_down = f"{view.name_of(crashed)} is down"
        if protocol.checks:
            return f"{is_down}. Its followers notice at their next check."
        unnoticed = f"{is_down}, and its followers do not notice until a node starts an election."
        return Problem("Waiting", unnoticed, _election(view))
    if view.idle or protocol.elections_have_ended(view):
        result = protocol.result_of(view)
        return Problem("Broken" if view.broken else "Waiting", result, _election(view))
    return protocol.result_of(view)


def _election_is_running(view: NetworkView) -> bool:
    is_moving = not view.idle and any(view.in_flight(one) for one in (Election, Coordinator))
    return is_moving or any(one.is_electing() for one in view.up(Peer))


def _election(view: NetworkView) -> WayOut:
    """At the highest node that can take a request, because this election is the shortest."""
    starter = max(view.up(Peer), key=lambda one: (one.id not in view.paused, one.index))
    request = f"request:{starter.id}:elect"
    if view.partitioned:
        return WayOut("Heal the network, then elect", ("heal", request))
    return WayOut("Start an election", (request,))


@try_this("The leader crashes", "situation=plain", "situation~next check", "1.leader=4", when="now")
def leader_crashes(protocol: Bully, view: NetworkView) -> list[str] | str:
    leaders = protocol.live_leaders(view)
    return [f"crash:{leaders[-1].id}"] if leaders else "No running node leads."


@try_this("A partition splits the nodes", "situation=Broken", "one_leader=violated", when="now")
def partition(protocol: Bully, view: NetworkView) -> list[str]:
    nodes, half = list(view.nodes), protocol.n // 2
    return [f"cut:{','.join(nodes[:half])}/{','.join(nodes[half:])}"]
