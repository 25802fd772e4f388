"""CRDTs: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from functools import reduce
from itertools import combinations
from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, quantity, situation, try_this

from .._shared.common.subjects import field_of_each
from .._shared.texts.shortened_lists import nodes_with_verb
from .display import result_of
from .rules import Replica, Seen, larger

if TYPE_CHECKING:
    from . import Crdt

VALUES_MAX_CHARS = 55  # that a situation has left for what the replicas show


@situation
def how_things_stand(protocol: Crdt, view: NetworkView) -> str | Problem:
    live = view.up(Replica)
    if not live:
        return result_of(protocol, view)
    known = _all_updates(live)
    is_split = view.partitioned and not view.paused
    if is_split and any(_lacks(_all_updates(_sources(view, one)), known) for one in live):
        pairs = combinations(live, 2)
        differing = (
            f"{one.id} {other.id}" for one, other in pairs if _stay_apart(view, one, other)
        )
        said, values = "Some updates cannot reach every replica.", _values(live)
        said += f" {values}" if 0 < len(values) <= VALUES_MAX_CHARS else ""
        kind, sides = ("out of reach", *differing), field_of_each(live, "seen")
        return Problem("Inconsistent", said, view.repair(heal=True), kind, sides)
    if any(one.seen != known for one in live):
        return _not_converged(protocol, view, live)
    if ahead := [one for one in view.each(Replica) if _lacks(known, one.seen)]:
        alone = f"{_updates(known, _all_updates(ahead))} that no live replica has"
        return (
            f"{result_of(protocol, view)} {nodes_with_verb(ahead, 'is', 'are')} down with {alone}."
        )
    return result_of(protocol, view)


def _stay_apart(view: NetworkView, one: Replica, other: Replica) -> bool:
    return _all_updates(_sources(view, one)) != _all_updates(_sources(view, other))


def _values(live: list[Replica]) -> str:
    """“Replica A shows 11; Replicas B and C show 70.” Empty if all show the same."""
    showing: dict[str, list[Replica]] = {}
    for one in live:
        showing.setdefault(str(one.value), []).append(one)
    parts = [f"{nodes_with_verb(some, 'shows', 'show')} {value}" for value, some in showing.items()]
    return f"{'; '.join(parts)}." if parts[1:] else ""


def _not_converged(protocol: Crdt, view: NetworkView, live: list[Replica]) -> str | Problem:
    if protocol.every or not view.idle:
        said = "Some updates have not reached every replica yet."
        if paused := [one for one in live if one.id in view.paused]:
            return f"{said} {nodes_with_verb(paused, 'is', 'are')} paused."
        return f"{said} They spread with the next states."
    send = WayOut("Send all states", tuple(f"request:{one.id}:gossip" for one in live))
    said = "The replicas have seen different updates, and they send their states only on request."
    return Problem("Inconsistent", said, send, subjects=field_of_each(live, "seen"))


def _sources(view: NetworkView, me: Replica) -> list[Replica]:
    """The replicas whose updates can reach it, also through other replicas."""
    found = [me]
    for one in found:
        found += [o for o in view.up(Replica) if o not in found and view.reaches(o, one)]
    return found


def _all_updates(replicas: list[Replica]) -> Seen:
    return reduce(larger, (one.seen for one in replicas))


def _lacks(mine: Seen, theirs: Seen) -> int:
    """How many of their updates are not among mine."""
    return sum(larger(mine, theirs).values()) - sum(mine.values())


def _updates(mine: Seen, theirs: Seen) -> str:
    return quantity(_lacks(mine, theirs), "update")


@try_this("A partition isolates the updated replica", "situation=Inconsistent")
def replica_is_cut_off(protocol: Crdt, view: NetworkView) -> list[str]:
    node = view.requested or "a"
    return [f"cut:{node}/{','.join(one for one in view.nodes if one != node)}@1"]


@try_this(
    "A replica crashes right after its update",
    "situation~that no live replica has",
    saved="The replica crashed before it had sent its update. The update is on its disk, and "
    "can spread after a restart.",
)
def replica_crashes(protocol: Crdt, view: NetworkView) -> list[str]:
    return [f"crash:{view.requested or 'a'}@1"]
