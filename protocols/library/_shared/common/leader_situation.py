"""Parts of the situation and of “Try this” for protocols in which a leader needs a majority."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from protocols.kernel import NetworkView, Node, Problem, listed

_NAMED_MAX = 2  # more servers are counted


def without_majority(
    view: NetworkView,
    consequence: str,
    leader: Node[Any] | None,
    voters: Sequence[str],
    needed: int,
    plural: str = "servers",
) -> Problem | None:
    """“…: 2 of 3 servers are needed.”"""
    return view.blocked(consequence, leader, voters, needed, plural=plural)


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
            attempts = "so it keeps trying to lead, which can depose a working leader"
            sentence = f"{view.name_of(rival)} cannot hear a leader, {attempts}."
            return Problem("Waiting", sentence, kind=f"disruption {rival}")
    return None


def absent_from(
    view: NetworkView, leader: Node[Any], servers: Sequence[Node[Any]], plural: str = "servers"
) -> str:
    """“S1 is down; S4 cannot reach S2.”, or nothing if the leader is connected to all."""
    if leader.id in view.paused:
        return f"{leader.title} is paused."

    def named(titles: list[str]) -> str:
        return f"{len(titles)} {plural}" if len(titles) > _NAMED_MAX else listed(titles)

    away = view.down | view.paused
    running = [one for one in servers if one.id not in away]
    said = [
        f"{named(titles)} {'are' if titles[1:] else 'is'} {state}"
        for ids, state in ((view.down, "down"), (view.paused, "paused"))
        if (titles := [one.title for one in servers if one.id in ids])
    ]
    if unreached := [one.title for one in running if not view.reaches(leader, one)]:
        said.append(f"{leader.title} cannot reach {named(unreached)}")
    reached = (one for one in running if view.reaches(leader, one))
    if unheard := [one.title for one in reached if not view.reaches(one, leader)]:
        said.append(f"{named(unheard)} cannot reach {leader.title}")
    return f"{'; '.join(said)}." if said else ""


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
