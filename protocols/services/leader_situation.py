"""Parts of the situation and of “Try this” for protocols in which a leader needs a majority."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from protocols.kernel import NetworkView, Node, Problem, listed
from protocols.services.verb_agreement import with_verb

_NAMED_MAX = 2  # more servers are counted
_SITUATION_MAX_CHARS = 120


def as_far_as_fits(first: str, *remarks: str) -> str:
    """The first sentence, and each remark for which a situation still has room."""
    for remark in filter(None, remarks):
        if len(first) + len(remark) < _SITUATION_MAX_CHARS:
            first = f"{first} {remark}"
    return first


def without_majority(
    view: NetworkView,
    consequence: str,
    leader: Node[Any] | None,
    voters: Sequence[str],
    needed: int,
    plural: str = "servers",
) -> Problem | None:
    """As `view.blocked`, but it counts the crashed voters: “3 of 5 servers are down, so …”."""
    problem = view.blocked(consequence, leader, voters, needed)
    down = sum(one in view.down for one in voters)
    if problem and len(voters) - down < needed <= len(voters):
        count = f"{down} of {len(voters)}" if down < len(voters) else "All"
        verb = "is" if down == 1 < len(voters) else "are"
        return problem._replace(sentence=f"{count} {plural} {verb} down, so {consequence}.")
    return problem


def successors(
    view: NetworkView, voters: Sequence[str], needed: int, loyal: Collection[str] = ()
) -> list[str]:
    """The voters that can replace a leader, because they are connected to `needed` voters.

    The `loyal` ones still get the leader's heartbeats, so they only follow another voter's attempt.
    """
    restless = [one for one in voters if one not in loyal]
    return [
        one
        for one in voters
        if sum(view.connected(one, other) for other in voters) >= needed
        and any(view.reaches(other, one) for other in restless)
    ]


def endless_disruption(
    view: NetworkView, rivals: Sequence[str], able: Sequence[str]
) -> Problem | None:
    """If one of the rivals reaches the `able` voters, but can never hear of a leader among them."""
    for rival in rivals:
        is_heard = any(view.reaches(rival, one) for one in able)
        if is_heard and not any(view.reaches(one, rival) for one in able):
            cause = (
                f"A partition in one direction keeps {view.name_of(rival)} from hearing a leader"
            )
            sentence = f"{cause}, so its attempts to lead depose every leader."
            return Problem("Waiting", sentence, view.repair(heal=True))
    return None


def absent_from(
    view: NetworkView, leader: Node[Any], servers: Sequence[Node[Any]], plural: str = "servers"
) -> str:
    """“S1 is down.”, “A partition separates S4 from S2.”, or nothing if the leader reaches all."""
    absent = [one for one in servers if not view.connected(leader, one)]
    if not absent:
        return ""
    titles = [one.title for one in absent]
    many = f"{len(absent)} {plural}" if len(absent) > _NAMED_MAX else ""
    if all(one.id in view.down for one in absent):
        return f"{many} are down." if many else f"{with_verb(titles, 'is', 'are')} down."
    if any(one.id in view.down for one in absent):
        return f"{leader.title} cannot reach {many or listed(titles)}."
    return f"A partition separates {leader.title} from {many or listed(titles)}."


def partition_around(view: NetworkView, *nodes: str) -> str:
    """The intervention, without its tick, that separates these nodes from all others."""
    return f"cut:{','.join(nodes)}/{','.join(one for one in view.nodes if one not in nodes)}"


def crashes_of_majority(
    view: NetworkView, leader: str, voters: Sequence[str], needed: int, tick: int = 1
) -> list[str] | str:
    """The interventions that leave the leader one voter short, or why none is needed."""
    followers = [one for one in voters if one != leader and one not in view.down]
    count = len(followers) + (leader in voters) - needed + 1
    crashes = [f"crash:{one}@{tick}" for one in followers[: max(0, count)]]
    return crashes or "No further crash is needed for that."
