"""Bully election: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    Message,
    NetworkView,
    Problem,
    SentLie,
    WayOut,
    as_far_as_fits,
    situation,
    try_this,
)

from .._shared.common.subjects import field_of_each
from .._shared.texts.shortened_lists import named_or_counted, nodes_with_verb
from .rules import JOIN_INTERVAL_TICKS, Coordinator, Election, Peer

if TYPE_CHECKING:
    from . import Bully


@situation
def how_things_stand(protocol: Bully, view: NetworkView) -> str | Problem:
    up, leaders = view.up(Peer), protocol.live_leaders(view)
    if not up:
        return "All nodes are down."
    highest = up[-1]
    several = _several_leaders(view, leaders) if leaders[1:] else ""
    if isinstance(several, Problem):
        return several
    running = [one for one in up if one.id not in view.paused]
    astray = [one for one in up if one.leader != highest.id]
    if highest in running and (apart := _apart(protocol, view, running)):
        who, needed = named_or_counted(apart), "an answer" if protocol.checks else "an announcement"
        said = f"{who} cannot get {needed} from {highest.title}, the highest running node."
        said = as_far_as_fits(said, "That starts an election." * protocol.checks)
        return Problem("Waiting", said, _election(view), ("apart", *(one.id for one in apart)))
    misled = several or _false_leader(view, running) or _missing_announcement(view, running)
    progress = misled or _election_progress(protocol, view, running)
    if progress := progress or _not_joined(protocol, view, leaders):
        return misled or _paused_and_astray(view, highest, astray) or progress
    if not astray:
        return protocol.result_of(view)
    if crashed := next((one.leader for one in running if one.leader in view.down), None):
        if protocol.checks:
            said = f"{view.name_of(crashed)} is down. Its followers notice at their next check."
            return _paused_and_astray(view, highest, astray) or said
        gone = f"{view.name_of(crashed)} no longer leads"
        said = f"{gone}, but its followers do not notice until a node starts an election."
        return Problem("Waiting", said, _election(view), "unnoticed")
    result, kind = protocol.result_of(view), ("astray", *(one.id for one in astray))
    if view.paused.issuperset(one.id for one in astray):
        return Problem("Waiting", result, kind=kind)
    if view.idle or protocol.elections_have_ended(view):
        return Problem("Broken" if view.broken else "Waiting", result, _election(view), kind)
    return _paused_and_astray(view, highest, astray) or result


def _not_joined(protocol: Bully, view: NetworkView, leaders: list[Peer]) -> str:
    """Empty once a late node has joined, or a fault has come."""
    late = list(view.each(Peer))[protocol.n - protocol.newcomers :]
    if (
        not (late and leaders)
        or view.faulty
        or any(one.leader or one.is_electing() for one in late)
    ):
        return ""
    return f"{leaders[-1].title} leads. {nodes_with_verb(late, 'is', 'are')} about to join."


def _paused_and_astray(view: NetworkView, highest: Peer, astray: list[Peer]) -> Problem | None:
    """Finds the paused nodes that miss the leader, whatever becomes of the current election."""
    paused = [node for node in astray if node.id in view.paused]
    if not paused:
        return None
    if highest.leader == highest.id:
        said = f"{highest.title} leads, but {nodes_with_verb(paused, 'does', 'do')} not follow it."
    elif highest.id in view.paused:
        return None
    else:
        said = f"{named_or_counted(paused)} cannot learn of a new leader."
    return Problem("Waiting", said, kind=("astray", *(node.id for node in paused)))


def _several_leaders(view: NetworkView, leaders: list[Peer]) -> str | Problem:
    """For a moment after a higher node restarts or joins, two leaders are part of the algorithm."""
    lead, top = f"{nodes_with_verb(leaders, 'leads', 'lead')} at the same time", leaders[-1]
    told = {one.receiver for one in view.in_flight(Coordinator) if one.sender == top.id}
    is_ending = all(one.id in told and view.reaches(top, one) for one in leaders[:-1])
    way_out = None if view.paused.intersection(one.id for one in leaders) else _election(view)
    takes_over = top.id in view.faulty or _replaces_first_leader(view, leaders)
    if is_ending and takes_over and not view.broken:
        return f"{lead}, until the announcement of {top.title} arrives."
    lower = "the lower ones" if leaders[3:] else named_or_counted(leaders[:-1])
    said = f"{lead}: {lower} heard from no higher node in time."
    if any(one.sender == leaders[0].id for one in view.lies(Election)):  # it may have asked no node
        said = as_far_as_fits(f"{lead}.", _followers(view.up(Peer), leaders[0], "."))
    kind = ("leaders", *(one.id for one in leaders[:-1]))
    if view.broken:
        return Problem("Broken", said, way_out, kind)
    sides = field_of_each(leaders, "leader")
    return Problem("Inconsistent", said, None if is_ending else way_out, kind, sides)


def _replaces_first_leader(view: NetworkView, leaders: list[Peer]) -> bool:
    """Whether a node that has joined late takes over from the node that has led until then."""
    first, protocol = leaders[0], leaders[0].protocol
    has_lost = any(first.id in (one.sender, one.receiver) for one in view.lost(Message))
    return int(first.id) == protocol.n - protocol.newcomers and not has_lost


def _followers(nodes: list[Peer], leader: Peer, ending: str) -> str:
    """“Nodes 1 and 2 follow Node 3” with that ending; empty if none of the nodes does."""
    found = [one for one in nodes if one.leader == leader.id != one.id]
    return f"{nodes_with_verb(found, 'follows', 'follow')} {leader.title}{ending}" if found else ""


def _false_leader(view: NetworkView, running: list[Peer]) -> Problem | None:
    """Nodes follow a node that has announced itself without a win, although a higher node runs."""
    claimants = {one.sender for one in view.lies(Coordinator) if one.fate == "delivered"}
    for one in (one for one in running[:-1] if one.id in claimants):
        if said := _followers(running, one, f", although {running[-1].title} is running."):
            sides = field_of_each((node for node in running if node.leader == one.id), "leader")
            return Problem("Inconsistent", said, kind=("leaders", one.id), subjects=sides)
    return None


def _withheld_announcements(view: NetworkView) -> list[SentLie[Coordinator]]:
    return [one for one in view.lies(Coordinator) if one.fate == "withheld" and one.goes_on]


def _missing_announcement(view: NetworkView, running: list[Peer]) -> str | Problem | None:
    """A node that gets an Ok but no announcement never ends its election."""
    withheld = _withheld_announcements(view)
    if not (withheld and running and running[-1].id == running[-1].leader == withheld[0].sender):
        return None
    told = {one.receiver for one in view.in_flight(Coordinator)}
    untold = {one.receiver for one in withheld} - told
    waiting = [one for one in running if one.id in untold and one.is_electing()]
    if not waiting:
        return None
    get = nodes_with_verb(waiting, "gets", "get")
    said = f"{get} an Ok but no announcement from {running[-1].title}, so the election restarts."
    # If an Ok is lost or late, the node wins its election.
    may_miss_ok = view.is_random or 2 * view.delays[1] > running[-1].protocol.t_ok
    return said if may_miss_ok else Problem("Stuck", said, kind="unannounced")


def _apart(protocol: Bully, view: NetworkView, running: list[Peer]) -> list[Peer]:
    """A check needs both directions, and an announcement only one."""
    *lower, highest = running
    if protocol.checks:
        return [one for one in lower if not view.connected(one, highest)]
    return [one for one in lower if one.leader != highest.id and not view.reaches(highest, one)]


def _election_progress(protocol: Bully, view: NetworkView, running: list[Peer]) -> str:
    """Empty if no election runs. A message that waits at a paused node keeps none running."""
    electing = [one for one in running if one.is_electing()]
    messages = (*view.in_flight(Election), *view.in_flight(Coordinator))
    if not electing and not any(view.reaches(*one[:2]) for one in messages):
        return ""
    may_be_late = electing and protocol.checks and not view.lies(Message)
    is_joining = protocol.newcomers and not any(one.is_settled for one in running)
    if may_be_late and not (view.faulty or view.requested or view.lost(Message) or is_joining):
        hold = nodes_with_verb(electing, "holds", "hold")
        return f"{hold} an election, because a leader check got no answer within the “Ok timeout”."
    if may_be_late and running[-1] in protocol.live_leaders(view):
        hold = f"{running[-1].title} leads, but {nodes_with_verb(electing, 'holds', 'hold')}"
        return f"{hold} an election."
    return "An election is running: a node wins if no node with a higher id answers."


def _election(view: NetworkView) -> WayOut | None:
    """At the highest node that can take a request, because this election is the shortest."""
    if _withheld_announcements(view):
        return None  # the winner would withhold its next announcement too
    starter = max(view.up(Peer), key=lambda one: (one.id not in view.paused, one.index))
    request = f"request:{starter.id}:elect"
    if view.partitioned:
        return WayOut("Heal, then elect", ("heal", request))
    return WayOut("Elect a leader", (request,))


@try_this(
    "The leader crashes", "situation=plain", "situation~next check", "all_follow",
    "situation~every other live node follows", when="now",
    saved="The leader crashed. In the next election, the highest running node got no Ok and took "
    "over.",
)  # fmt: skip
def leader_crashes(protocol: Bully, view: NetworkView) -> list[str] | str:
    leaders = protocol.live_leaders(view)
    return [f"crash:{leaders[-1].id}"] if leaders else "No running node leads."


@try_this("A partition splits the nodes", "situation=Broken", "one_leader=violated", when="now")
def partition(protocol: Bully, view: NetworkView) -> list[str]:
    nodes, half = list(view.nodes), protocol.n // 2
    return [f"cut:{','.join(nodes[:half])}/{','.join(nodes[half:])}"]


@try_this(
    "The leader crashes, and Oks are lost", "situation=plain",
    "situation~heard from no higher node", "all_follow", when="start",
    saved="Without an Ok, a low node made itself the leader. It gave way when a higher node "
    "announced itself.",
)  # fmt: skip
def oks_are_lost(protocol: Bully, view: NetworkView) -> list[str] | str:
    """The crash comes after the last node has joined."""
    starter, tick = max(protocol.n - 3, 1), JOIN_INTERVAL_TICKS * (protocol.newcomers + 1)
    drops = [f"drop:{node}~{starter}.Ok" for node in range(starter + 1, protocol.n)]
    return [f"crash:{protocol.n}@{tick}", f"request:{starter}:elect@{tick}", *drops]
