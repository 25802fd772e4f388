"""Token ring: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from itertools import pairwise
from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this

from .._shared.mutex.critical_section import WAITING, unfinished_requests
from .._shared.texts.shortened_lists import named_or_counted, nodes_with_verb
from .display import result_of
from .rules import Ack, Member, Station, Token, number_parts

if TYPE_CHECKING:
    from . import TokenRing

REGENERATE = WayOut("Regenerate the token", parameters="regeneration=1")
CHECK_DUPLICATES = WayOut("Check for duplicates", parameters="seqs=1")
STAGGER_MAX_TICKS = 99  # the highest value of the parameter
NO_ROUND = "The token cannot complete a round."


@situation
def how_things_stand(protocol: TokenRing, view: NetworkView) -> str | Problem:
    if view.broken:
        return Problem("Broken", way_out=_missing_precaution(protocol, view))
    return _state_of_the_ring(protocol, view)


def _missing_precaution(protocol: TokenRing, view: NetworkView) -> WayOut | None:
    if "in_order" in view.broken and not protocol.fencing:
        return WayOut("Fence the resource", parameters="fencing=1")
    if protocol.regeneration and not protocol.generations:
        return WayOut("Check generations", parameters="generations=1")
    return None if protocol.seqs else CHECK_DUPLICATES


def _state_of_the_ring(protocol: TokenRing, view: NetworkView) -> str | Problem:
    """A token exists while a node holds it, it is on its way, or its sender would send it again."""
    live = view.up(Station)
    if not live and (protocol.regeneration or view.in_flight(Token)):
        return Problem("Waiting", NO_ROUND, kind="gap")
    places = [one.id for one in live if one.hand or one.unacked]
    places += [one.receiver for one in view.in_flight(Token)]
    if not places and not protocol.regeneration:
        said = "The token is lost, and no node can create a new one."
        return Problem("Stuck", said, _with_regeneration(protocol, view), "token lost")
    has_other_cause = protocol.ack or protocol.regeneration or view.lies(Token)
    if places[1:] and not (protocol.seqs or has_other_cause):
        said = f"{len(places)} tokens exist, because the nodes do not check for duplicates."
        holders = [station.id for station in live if station.hand]
        holders += [token.sender for token in view.in_flight(Token)]
        sides = tuple(f"{node}.hand" for node in dict.fromkeys(holders))
        return Problem("Inconsistent", said, CHECK_DUPLICATES, subjects=sides)
    if skipped := _skipped_for_ever(protocol, view, places):
        dead = f"{nodes_with_verb(skipped, 'was', 'were')} wrongly declared dead"
        return Problem(
            "Stuck", f"{dead}, so the token never arrives there again.", REGENERATE, dead
        )
    if _may_be_dropped(protocol, view):
        return "The token is on its way into a network partition."
    has_fault = view.down or view.paused or view.partitioned
    if has_fault and (gap := _gap_in_the_ring(protocol, view)):
        return gap.sentence if _moves_towards_partition(protocol, view) else gap
    if not places:
        return "The token is lost. The first node that times out will create a new one."
    progress = _forged_token(view) or _rival_tokens(view) or _progress(protocol, view, places)
    return as_far_as_fits(progress, _resource_out_of_reach(view) if has_fault else "")


def _rival_tokens(view: NetworkView) -> str:
    """Empty unless a node has created a token while another one existed."""
    numbers = [number for one in view.up(Station) for number in one.hand]
    numbers += [one.message.generation for one in view.in_flight(Token)]
    origins = {number_parts(one)[:2] for one in numbers}
    if len(origins) < 2:
        return ""
    creator = view.name_of(str(max(origins)[1]))
    return f"{len(origins)} tokens exist: {creator} timed out before an older token reached it."


def _forged_token(view: NetworkView) -> str:
    """After a lie, until a node destroys the older token."""
    if not view.lies(Token):
        return ""
    count = sum(len(one.hand) for one in view.up(Station)) + len(view.in_flight(Token))
    if count < 2:
        return ""
    return as_far_as_fits(f"{count} tokens exist.", unfinished_requests(view.up(Station)))


def _progress(protocol: TokenRing, view: NetworkView, places: list[str]) -> str:
    if unfinished_requests(view.up(Station)):
        return result_of(protocol, view)
    if view.paused.intersection(places):
        return "The token waits at a paused node."
    may_circulate = not view.partitioned and view.up(Station)[1:]
    result = result_of(protocol, view)
    return as_far_as_fits("The token circulates.", result) if may_circulate else result


def _with_regeneration(protocol: TokenRing, view: NetworkView) -> WayOut:
    """Each node waits a round longer than the one before it, so only one creates a token.

    A new token would be lost at the same gap in the ring, so this closes the gap too.
    """
    stagger = min(max(protocol.stagger, protocol.longest + 1), STAGGER_MAX_TICKS)
    way_out = REGENERATE._replace(parameters=f"{REGENERATE.parameters}&stagger={stagger}")
    if repair := view.repair(view.nodes, heal=True):
        return way_out._replace(label="Repair and regenerate", do=repair.do)
    return way_out


def _skipped_for_ever(protocol: TokenRing, view: NetworkView, places: list[str]) -> list[Station]:
    """The waiting nodes outside the token's route. Only a restart or a token timeout rejoins."""
    may_change = view.down or view.paused or view.partitioned
    # Each further Ack that is lost or late changes the route.
    may_miss_ack = view.is_random or 2 * view.delays[1] > protocol.t_ack
    if not protocol.ack or protocol.regeneration or may_change or may_miss_ack:
        return []
    route = {one.sender for kind in (Member, Ack) for one in view.in_flight(kind)}
    for place in places:
        node = place
        for _ in range(protocol.n):
            route.add(node)
            node, before = view.get(node, Station).successor(node), node
            if node == before:  # this node tries all others again
                return []
    return [one for one in view.up(Station) if one.section == WAITING and one.id not in route]


def _moves_towards_partition(protocol: TokenRing, view: NetworkView) -> bool:
    """Whether the only token has yet to be dropped or held back. A held token is idle."""
    is_only_token = not (protocol.ack or protocol.regeneration)
    return is_only_token and view.partitioned and not (view.idle or view.paused)


def _may_be_dropped(protocol: TokenRing, view: NetworkView) -> bool:
    """Whether healing may come too late for the only token."""
    if not _moves_towards_partition(protocol, view):
        return False
    channels = (one[:2] for one in view.in_flight(Token))
    return any(view.down.isdisjoint(one) and not view.reaches(*one) for one in channels)


def _gap_in_the_ring(protocol: TokenRing, view: NetworkView) -> Problem | None:
    """With acknowledgements, the nodes close a gap themselves."""
    ring = list(view.each(Station))
    if protocol.ack or all(view.reaches(*pair) for pair in pairwise([*ring, ring[0]])):
        return None
    return Problem(
        "Waiting", f"{NO_ROUND} Without acknowledgements, no node is skipped.", kind="gap"
    )


def _resource_out_of_reach(view: NetworkView) -> str:
    """No node waits for the Resource, so this is only a remark."""
    running = [one for one in view.up(Station) if one.id not in view.paused]
    apart = [one for one in running if not view.reaches(one, "resource")]
    if not apart:
        return ""
    whose = "" if apart == running else f" from {named_or_counted(apart)}"
    return f"New writes{whose} do not get through."


def _token_to_requester(protocol: TokenRing, view: NetworkView) -> str:
    node = int(view.requested or 1)
    return f"{(node - 1) % protocol.n}~{node}.Token"


@try_this("The token is lost", "situation=Stuck", "situation~token is lost")
def token_is_lost(protocol: TokenRing, view: NetworkView) -> list[str]:
    return [f"drop:{_token_to_requester(protocol, view)}"]


@try_this("A node crashes with the token", "situation=Stuck", "situation~token is lost")
def holder_crashes(protocol: TokenRing, view: NetworkView) -> list[str] | str:
    if not (node := view.requested):
        return "Request entry first."
    return [f"crash:{node}@{node}~resource.Write"]


@try_this(
    "The network duplicates the token", "destroyed", "situation=plain",
    saved="The token was duplicated. A node that had already seen the token destroyed the copy.",
)  # fmt: skip
def token_is_duplicated(protocol: TokenRing, view: NetworkView) -> list[str]:
    """The copy arrives after the node has passed the token on, so only its number reveals it."""
    token = _token_to_requester(protocol, view)
    return [f"copy:{token}", f"delay:{token}*2:{protocol.cs + 2}"]
