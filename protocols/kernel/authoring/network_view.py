"""What the situation and “Try this” read: the nodes and the network between two steps."""

from __future__ import annotations

import typing
from collections.abc import Iterable, Sequence
from typing import Any, Generic, NamedTuple, Self, TypeVar

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.property import View
from protocols.kernel.authoring.situation import Problem, WayOut
from protocols.kernel.common.wording import capitalised, names_or_count

M = TypeVar("M", bound=Message)
Named = Node[Any] | str
"""a node or its id"""


class Sent(NamedTuple, Generic[M]):
    """A message. For one that did not arrive, `cause` says why: “arrived while S2 was down”."""

    sender: str
    receiver: str
    message: M
    cause: str = ""


class Traffic(typing.Protocol):
    """The messages, timers and partitions up to the moment."""

    def sent(self, *, lost: bool) -> Iterable[Sent[Any]]: ...
    def timers_of(self, node: str) -> Iterable[str]: ...
    @property
    def blocked(self) -> frozenset[tuple[str, str]]: ...


class NetworkView(View):
    """A View that also knows the network. It knows nothing that is planned, so `quiet` is `idle`.

    `paused` has the ids of the paused nodes, which resume by themselves. `broken` has the names of
    the safety properties that the page shows as violated. `requested` is the id of the node that
    got the latest usual request, or empty.
    """

    paused: frozenset[str]
    broken: frozenset[str]
    requested: str
    _traffic: Traffic

    def __new__(
        cls,
        view: View,
        traffic: Traffic,
        paused: frozenset[str],
        broken: frozenset[str],
        requested: str,
    ) -> Self:
        """Only the kernel creates a NetworkView."""
        made = super().__new__(cls, *view)
        made._traffic, made.paused, made.broken, made.requested = traffic, paused, broken, requested
        return made

    @property
    def partitioned(self) -> bool:
        """Whether a partition drops or holds messages anywhere."""
        return bool(self._traffic.blocked)

    def reaches(self, sender: Named, receiver: Named) -> bool:
        """Whether both nodes run, and no partition stops a message from the first to the second."""
        channel = (_id(sender), _id(receiver))
        return self.down.isdisjoint(channel) and channel not in self._traffic.blocked

    def connected(self, one: Named, other: Named) -> bool:
        """Whether each of the two nodes reaches the other."""
        return self.reaches(one, other) and self.reaches(other, one)

    def in_flight(self, kind: type[M]) -> list[Sent[M]]:
        """The messages of this class that are on their way or held back, the oldest first."""
        return [one for one in self._traffic.sent(lost=False) if isinstance(one.message, kind)]

    def lost(self, kind: type[M]) -> list[Sent[M]]:
        """For each channel, the latest message of this class that was dropped; the oldest first."""
        return [one for one in self._traffic.sent(lost=True) if isinstance(one.message, kind)]

    def timers(self, node: Named) -> set[str]:
        """The names of the node's timers that are set."""
        return set(self._traffic.timers_of(_id(node)))

    def name_of(self, node: Named) -> str:
        """The node's title in a sentence: “S1”, but “the Coordinator” if its role has that name."""
        found = self.nodes[_id(node)]
        is_a_role = found.title.replace(" ", "") == type(found).__name__
        return f"the {found.title}" if is_a_role else found.title

    def repair(self, nodes: Iterable[Named] = (), *, heal: bool = False) -> WayOut | None:
        """Restarts those of the nodes that are down, and with `heal` ends the partitions.

        None if that changes nothing, or if a node of this protocol cannot restart.
        """
        down = [one for one in map(_id, nodes) if one in self.down]
        heal = heal and self.partitioned
        can_restart = Fault.RECOVER in next(iter(self.nodes.values())).protocol.faults
        if not (down or heal) or (down and not can_restart):
            return None
        restart = f"Restart {self._names(down)}" if down else ""
        label = f"{restart} and heal" if down and heal else restart or "Heal the network"
        return WayOut(label, (*(f"recover:{one}" for one in down), *(["heal"] if heal else [])))

    def blocked(
        self, consequence: str, node: Named | None, others: Iterable[Named], needed: int = 0
    ) -> Problem | None:
        """The problem if a node is down, or is connected to too few of `others`; otherwise None.

        “S2 and S3 are down, so CONSEQUENCE.” The node needs `needed` of `others`, by default all,
        and counts itself if it is among them. With `node=None`, any of `others` will do. The way
        out repairs as little as possible; if there is none, the word is Stuck.
        """
        ids = [*map(_id, others)]
        needed = needed or len(ids)
        if not (self.down or self.partitioned) and needed <= len(ids):
            return None
        running = [one for one in ids if one not in self.down]
        me = max(running or ids, key=lambda one: len(self._near(one, running))) if ids else ""
        me = me if node is None else _id(node)
        restarts = [me] if me in self.down else []
        near = self._near(me, [one for one in ids if one not in self.down or one == me])
        if not restarts and len(near) >= needed:
            return None
        down = [one for one in ids if one in self.down and one != me]
        apart, missing = [one for one in running if one not in near], needed - len(near)
        if missing <= 0:
            down, apart = [], []
        elif len(apart) >= missing:
            down = []
        elif len(self._near(me, down)) >= missing:
            restarts, apart = restarts + self._near(me, down)[:missing], []
        else:
            restarts += down[: missing - len(apart)]
            apart = [one for one in ids if one not in self._near(me, ids)]
        way_out = self.repair(restarts, heal=bool(apart)) if needed <= len(ids) else None
        crashed = [one for one in self.nodes if one in down or (one == me and me in self.down)]
        cause = self._cause(crashed, me, apart) or f"only {len(ids)} nodes can take part"
        sentence = f"{capitalised(cause)}, so {consequence}."
        return Problem("Waiting" if way_out else "Stuck", sentence, way_out)

    def _near(self, node: str, others: Sequence[str]) -> list[str]:
        """Those that no partition separates from the node, whether they run or not."""
        blocked = self._traffic.blocked
        return [one for one in others if (node, one) not in blocked and (one, node) not in blocked]

    def _cause(self, down: Sequence[str], node: str, apart: Sequence[str]) -> str:
        causes = [f"{self._names(down)} {'is' if len(down) == 1 else 'are'} down"] if down else []
        if apart:
            causes.append(f"a partition separates {self.name_of(node)} from {self._names(apart)}")
        return " and ".join(causes)

    def _names(self, ids: Sequence[str]) -> str:
        return names_or_count([self.name_of(one) for one in ids])


def _id(node: Named) -> str:
    return node if isinstance(node, str) else node.id
