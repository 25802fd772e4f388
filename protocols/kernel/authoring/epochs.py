"""Protocols whose timers set the pace, and a role that reads its epoch from synchronised clocks."""

from __future__ import annotations

from typing import Any, cast

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.handler import recovered, started, timeout
from protocols.kernel.authoring.node import Node, SetTimer, durable
from protocols.kernel.authoring.protocol import Protocol


def is_paced(protocol: Protocol) -> bool:
    """Whether timers alone keep it going, and it tolerates any behaviour of the network."""
    by_timers = all(role.handlers.timers and not role.handlers.requests for role in protocol.roles)
    return by_timers and protocol.budget().free >= {Fault.DROP, Fault.DELAY, Fault.PARTITION}


class InEpochs[P](Node[P]):
    """All nodes enter epoch e at tick (e - 1) * `epoch_ticks`, and `on_epoch` runs.

    The protocol has `epoch_ticks`, and may have `last_epoch`. Unlike a synchronous round, an epoch
    is no deadline for messages. A node skips the epochs in which it was down or paused.
    """

    epoch: int = durable(0)

    def on_epoch(self) -> None:
        """What a node does when it has entered `self.epoch`."""
        raise NotImplementedError("a role that derives from InEpochs needs the method `on_epoch`")

    @started
    @timeout("epoch", title="epoch timer")
    def _enter_epoch(self) -> None:
        """{self} enters epoch {epoch}."""
        by_clock = self._desk().clock // cast(Any, self.protocol).epoch_ticks + 1
        self.epoch = max(self.epoch + 1, by_clock)
        if self._is_over():
            self.narrate(f"The last epoch ends for {self.title}.")
        else:
            self.on_epoch()
            self._await_epoch()

    @recovered
    def _await_epoch(self) -> None:
        """{self} restarts with what it has persisted."""
        if not self._is_over():
            ticks = cast(Any, self.protocol).epoch_ticks
            why = "all nodes enter the next epoch at the same time"
            timer = SetTimer("epoch", ticks, ticks, why, at=self.epoch * ticks)
            self._desk().effects.append(timer)

    def _is_over(self) -> bool:
        last: int | None = getattr(self.protocol, "last_epoch", None)
        return last is not None and self.epoch > last
