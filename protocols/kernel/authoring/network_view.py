"""What the situation and “Try this” read: the nodes and the network between two steps."""

from __future__ import annotations

import re
import typing
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final, Literal, NamedTuple, Self

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.handler import written_timer
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.property import View
from protocols.kernel.authoring.seat import name_in_sentence
from protocols.kernel.authoring.situation import Problem, WayOut
from protocols.kernel.common.wording import capitalised, names_or_count, quantity

REPAIR_MAX_CHARS: Final = 24  # of its button
Named = Node[Any] | str
"""a node or its id"""


class Sent[M: Message](NamedTuple):
    """A message. For one that did not arrive, `cause` says why: “arrived while S2 was down”."""

    sender: str
    receiver: str
    message: M
    cause: str = ""


class SentLie[M: Message](NamedTuple):
    """A message that a named lie has made or withheld.

    `goes_on`: its sender is a traitor that has not stopped lying, and not one of single messages.
    """

    sender: str
    receiver: str
    message: M
    fate: Literal["in flight", "delivered", "dropped", "withheld"]
    goes_on: bool


class Traffic(typing.Protocol):
    """The messages, timers and partitions up to the moment."""

    def in_flight(self, kind: type[Message]) -> Iterable[Sent[Any]]: ...
    def lost(self, kind: type[Message]) -> Iterable[Sent[Any]]: ...
    def lies(self, kind: type[Message]) -> Iterable[SentLie[Any]]: ...
    def timers_of(self, node: str) -> Iterable[str]: ...
    @property
    def blocked(self) -> frozenset[tuple[str, str]]: ...
    @property
    def delays(self) -> tuple[int, int]: ...
    @property
    def is_random(self) -> bool: ...
    @property
    def lying(self) -> frozenset[str | None]: ...
    @property
    def former_liars(self) -> frozenset[str | None]: ...
    @property
    def flights(self) -> Mapping[str | None, Any]: ...
    @property
    def timers(self) -> Mapping[tuple[str | None, str], Any]: ...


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

    @property
    def delays(self) -> tuple[int, int]:
        """The network's shortest and longest delay, in ticks."""
        return self._traffic.delays

    @property
    def is_random(self) -> bool:
        """Whether delays vary, a message was lost at random, or a traitor lies at random.

        Attempts that have failed so far may then still succeed, so they are no reason for Stuck.
        """
        return self._traffic.is_random

    @property
    def liars(self) -> frozenset[str]:
        """The ids of the traitors, without those that have stopped lying."""
        return self.traitors - self._traffic.former_liars

    def may_lie(self, node: Named) -> bool:
        """Whether the node lies when it can. Before its first named lie, it is not in `liars`."""
        return _id(node) in self._traffic.lying

    def reaches(self, sender: Named, receiver: Named) -> bool:
        """Whether neither node is down or paused, and no partition stops a message from the first
        to the second.
        """
        channel = (_id(sender), _id(receiver))
        both_run = self.down.isdisjoint(channel) and self.paused.isdisjoint(channel)
        return both_run and channel not in self._traffic.blocked

    def connected(self, one: Named, other: Named) -> bool:
        """Whether each of the two nodes reaches the other."""
        return self.reaches(one, other) and self.reaches(other, one)

    def in_flight[M: Message](self, kind: type[M]) -> list[Sent[M]]:
        """The messages of this class that are on their way or held back, the oldest first."""
        return list(self._traffic.in_flight(kind))

    def lost[M: Message](self, kind: type[M]) -> list[Sent[M]]:
        """For each channel, the latest message of this class that was dropped; the oldest first."""
        return list(self._traffic.lost(kind))

    def lies[M: Message](self, kind: type[M]) -> list[SentLie[M]]:
        """For each channel, the latest named lie with a message of this class; the oldest first."""
        return list(self._traffic.lies(kind))

    def timers(self, node: Named) -> set[str]:
        """The names of the node's timers that are set."""
        timers = self._traffic.timers_of(_id(node))
        return {written_timer(self.nodes[_id(node)].handlers, timer) for timer in timers}

    def name_of(self, node: Named) -> str:
        """The node's title in a sentence: “S1”, but “the Coordinator” if its role has that name."""
        found = self.nodes[_id(node)]
        return name_in_sentence(found.title, type(found))

    def repair(self, nodes: Iterable[Named] = (), *, heal: bool = False) -> WayOut | None:
        """Restarts those of the nodes that are down, and with `heal` ends the partitions.

        None if that changes nothing, or if a node of this protocol cannot restart.
        """
        down = [one for one in map(_id, nodes) if one in self.down]
        heal = heal and self.partitioned
        can_restart = Fault.RECOVER in next(iter(self.nodes.values())).protocol.faults
        if not (down or heal) or (down and not can_restart):
            return None
        names = names_or_count([self.name_of(one) for one in down]) if down else ""
        return repair_of(down, names, heal=heal)

    def blocked(
        self,
        consequence: str,
        node: Named | None,
        others: Iterable[Named],
        needed: int = 0,
        *,
        kind: str | tuple[str, ...] = "",
        plural: str = "",
    ) -> Problem | None:
        """The problem if a node does not run, or is connected to too few of `others`; else None.

        “CONSEQUENCE: 3 of 5 servers are needed.” The node needs `needed` of `others`, by default
        all, and counts itself if it is among them. With `node=None`, any of `others` will do. The
        way out repairs as little as possible. The word is Stuck if no repair would help.
        `plural` names `others`, which are otherwise named after their titles.
        """
        ids, away = [*map(_id, others)], self.down | self.paused
        needed = needed or len(ids)
        if not (away or self.partitioned) and needed <= len(ids):
            return None
        running = [one for one in ids if one not in away]
        me = max(running or ids, key=lambda one: len(self._near(one, running))) if ids else ""
        me = me if node is None else _id(node)
        returns = [me] if me in away else []
        near = self._near(me, [one for one in ids if one not in away or one == me])
        if not returns and len(near) >= needed:
            return None
        absent = sorted((one for one in ids if one in away - {me}), key=self.paused.__contains__)
        missing, heal = needed - len(near), False
        if missing > 0:
            apart = [one for one in running if one not in near]
            heal = len(apart) >= missing or len(self._near(me, absent)) < missing
            returns += absent[: max(missing - len(apart), 0)] if heal else []
            returns += [] if heal else self._near(me, absent)[:missing]
            heal = heal and len(self._near(me, ids)) < len(ids)
        way_out = self.repair(returns, heal=heal) if needed <= len(ids) else None
        can_go_on = way_out or (needed <= len(ids) and self.down.isdisjoint(returns))
        quorum = self._quorum(ids, needed, plural) if missing > 0 else ""
        sentence = f"{capitalised(consequence)}{quorum}."
        return Problem("Waiting" if can_go_on else "Stuck", sentence, way_out, kind)

    def _near(self, node: str, others: Sequence[str]) -> list[str]:
        """Those that no partition separates from the node, whether they run or not."""
        blocked = self._traffic.blocked
        return [one for one in others if (node, one) not in blocked and (one, node) not in blocked]

    def _quorum(self, ids: Sequence[str], needed: int, plural: str) -> str:
        if needed > len(ids):
            return f": {needed} {plural or 'nodes'} are needed, but only {len(ids)} can take part"
        if not 1 < needed < len(ids):
            return ""
        plural = plural or _plural([self.nodes[one] for one in ids])
        return f": {needed} of {len(ids)} {plural} are needed"


def repair_of(down: Sequence[str], names: str, *, heal: bool) -> WayOut:
    """Restarts these nodes, which a sentence calls `names`, and with `heal` ends the partitions."""
    restart = f"Restart {names}" if down else ""
    label = f"{restart} and heal" if down and heal else restart or "Heal the network"
    if len(label) > REPAIR_MAX_CHARS and (heal or down[1:]):
        label = "Restart and heal" if heal else f"Restart {quantity(len(down), 'node')}"
    return WayOut(label, (*(f"recover:{one}" for one in down), *(["heal"] if heal else [])))


def _plural(nodes: Sequence[Node[Any]]) -> str:
    """“replicas” for Replica 0 and Replica 1, and “servers” for S1 and S2 of the role Server."""
    nouns = {
        one.title.partition(" ")[0] if " " in one.title else type(one).__name__ for one in nodes
    }
    noun = nouns.pop()
    return f"{noun.lower()}s" if not nouns and re.fullmatch("[A-Z][a-z]*[^sy]", noun) else "nodes"


def _id(node: Named) -> str:
    return node if isinstance(node, str) else node.id
