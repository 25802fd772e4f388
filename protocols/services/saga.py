"""An orchestrator: a service that directs sagas step by step and compensates what it cannot finish.

A saga is a sequence of transactions, each in another service. The orchestrator stores the current
step of each saga before it calls a service, so that it can continue after a crash. If a step is
refused or not answered, the orchestrator compensates the steps that have been done or may have been
done. It repeats each compensation until it is acknowledged. The same is true of the steps after the
pivot, which cannot be undone. A circuit breaker for each service prevents calls to a service that
keeps failing.

The protocol has these attributes: `path`: the steps forward, in order; `undoing(done)`: the
compensations for the steps that may have been done; `steadfast`: the steps that are repeated until
they succeed (all compensations, and the steps after the pivot); `compensation`: whether anything is
undone; `key`: whether a call may be repeated, `tries` times, each with `timeout` ticks to answer;
`breaker` (on or off), `threshold` and `rest`. The role declares the timers: one for each saga,
which calls `continue_sagas`, and one for each service, of its name, which calls `cooldown_is_over`.
On recovery it calls `continue_sagas` too.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from protocols.kernel import Lasting, Message, Status, durable, quantity, upon
from protocols.services.idempotence_reason import ONCE
from protocols.services.service_calls import NodeWithBreakers

SAGA: Final = "Richardson 2018, saga: a sequence of local transactions, one in each service"
UNDO: Final = "Richardson 2018, saga: if a step fails, compensating transactions undo earlier steps"
PIVOT: Final = (
    "Richardson 2018, saga: steps after the pivot transaction are retried until they succeed"
)
ENDS: Final = "Richardson 2018, saga: a saga ends when all its steps are done or undone"
BARE: Final = "without compensation, nothing undoes the finished steps of a failed saga"
FUSE: Final = "Nygard 2018, circuit breaker: after a pause, one test call is allowed"

PENDING: Final = "pending"
CONFIRMED: Final = "confirmed"
REJECTED: Final = "rejected"  # ended before any step had to be undone
CANCELLED: Final = "cancelled"  # the steps that were done are undone
FAILED: Final = "failed"  # given up without compensation


class Ok(Message, label="{says}", reply=True):
    """A service tells the orchestrator that a step is done; `number` counts pieces or cents."""

    order: str
    step: str
    says: str
    number: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I have completed ‘{self.step}’ for order {self.order}: {self.says}"


class Refused(Message, label="{says}", reply=True):
    """A service tells the orchestrator that it refuses a step."""

    order: str
    step: str
    says: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I refuse ‘{self.step}’ for order {self.order}: {self.says}"


class Orchestrator(NodeWithBreakers[Any]):
    """Directs every saga step by step, and stores each step before it calls a service."""

    chips = ("status",)
    status: dict[str, str] = durable({})
    step: dict[str, str] = durable({})  # the current step of each saga
    tries: dict[str, int] = durable({})  # calls made for that step
    calling: dict[str, str] = {}  # saga -> the service whose answer it waits for

    @property
    def threshold(self) -> int:
        """The protocol's threshold; 0 if its breakers are off."""
        return self.protocol.threshold if self.protocol.breaker else 0

    def service(self, step: str) -> str:
        """The service that does this step."""
        raise NotImplementedError

    def in_words(self, step: str) -> str:
        """The step as an infinitive, for reasons: `charge the customer`."""
        return f"do “{step}”"

    def message(self, order: str, step: str) -> Message:
        """The request for this step."""
        raise NotImplementedError

    def clock(self, order: str) -> str:
        """The name of the saga's timer; repeated orders `x`, `x.2` share one."""
        return order.partition(".")[0]

    def check_result(self, order: str, answer: Ok) -> str:
        """Stores a result; returns why the saga cannot continue with it, or an empty text."""
        return ""

    def ended(self, order: str, why: str) -> None:
        """The saga has ended; its status says how."""

    def begin(self, order: str) -> None:
        """Starts a new saga."""
        self.status[order] = PENDING
        self._go_to(self.protocol.path[0], order)

    @upon(Ok, Refused)
    def hear(self, sender: str, answer: Ok | Refused) -> None:
        """{self} receives the answer “{says}” for order {order} from {sender}."""
        order = answer.order
        if order not in self.calling or answer.step != self.step[order]:
            step = self.in_words(answer.step)
            self.because(f"order {order} no longer waits for an answer to the request to {step}")
            return
        del self.calling[order]
        self.end_call(sender, well=True)
        no = answer.says if isinstance(answer, Refused) else self.check_result(order, answer)
        if no:
            whom, step = self.name_of(sender), self.in_words(answer.step)
            why = f"{whom} answered “{no}” to the request to {step} for order {order}"
            self._backward(order, why, refused=True)
        else:
            self._forward(order)

    def continue_sagas(self, clock: str = "") -> None:
        """Continues the sagas of this timer, which has fired; without a name, all after a crash."""
        waiting = [one for one, status in self.status.items() if status == PENDING]
        for order in [one for one in waiting if clock in ("", self.clock(one))]:
            self._count_missing_answer(order)
            tries = self.protocol.tries if self.protocol.key else 1
            if self.step[order] in self.protocol.steadfast or self.tries[order] < tries:
                self._call(order)
            else:
                step = self.step[order]
                whom, words = self.name_of(self.service(step)), self.in_words(step)
                why = f"{whom} has not answered the request to {words} for order {order}"
                self._backward(order, why, refused=False)

    def cooldown_is_over(self, whom: str) -> None:
        super().cooldown_is_over(whom)
        self.because(
            f"the breaker for {self.name_of(whom)} has been open for {self.protocol.rest} ticks",
            FUSE,
        )

    def shown_as(self) -> Status:
        """What its unfinished sagas are doing; without any, how many are confirmed."""
        breaker, ends = self.breaker_detail(), list(self.status.values())
        pending = [one for one, status in self.status.items() if status == PENDING]
        if not pending:
            return Status("idle", breaker or (f"{ends.count(CONFIRMED)} confirmed" if ends else ""))
        detail = breaker or quantity(len(pending), "order")
        if any(self.step[one] not in self.protocol.path for one in pending):
            return Status("compensating", detail, Lasting.WAITING, "waits until steps are undone")
        if any(self.tries[one] > 1 for one in pending):
            return Status("retrying", detail, Lasting.WAITING, "a service has not answered")
        return Status("processing", detail)

    def _count_missing_answer(self, order: str) -> None:
        """Counts a failure for a call that was made, not for one that an open breaker prevented."""
        if service := self.calling.pop(order, ""):
            self.end_call(service, well=False)

    def _go_to(self, step: str, order: str) -> None:
        self.step[order], self.tries[order] = step, 0
        self._call(order)

    def _call(self, order: str) -> None:
        """Calls the service for the current step, unless its breaker is open."""
        step, ticks, steadfast = self.step[order], self.protocol.timeout, self.protocol.steadfast
        service, clock = self.service(step), self.clock(order)
        breaker, whom = self.breaker_of(service), self.name_of(service)
        blocked = f"the circuit breaker for {whom} is {breaker.state}"
        if self.threshold:
            self.breakers[service] = breaker
        if self.start_call(service):
            self.calling[order], self.tries[order] = service, self.tries[order] + 1
            why = f"the next step of order {order} is to {self.in_words(step)}"
            rule = SAGA if step in self.protocol.path else UNDO
            if self.tries[order] > 1:
                why = f"{whom} has not answered the request to {self.in_words(step)}"
                rule = PIVOT if step in steadfast and rule == SAGA else ONCE
            self.send(service, self.message(order, step), why, rule)
            self.set_timer(clock, ticks, why=f"{whom} has {ticks} ticks to answer")
        elif step in steadfast:
            self.set_timer(clock, ticks, why=f"{blocked}, so the call must wait")
        else:
            self._backward(order, f"{blocked}, so no call is made", refused=False)

    def _forward(self, order: str) -> None:
        """The step is done: starts the next step or the next compensation, or ends the saga."""
        step, path = self.step[order], self.protocol.path
        way = path if step in path else self.protocol.undoing(path)
        rest = way[way.index(step) + 1 :]
        if rest:
            self._go_to(rest[0], order)
        else:
            status, last = (CONFIRMED, "step") if way is path else (CANCELLED, "compensation")
            self._end(order, status, f"the last {last} of order {order} is done")

    def _backward(self, order: str, why: str, *, refused: bool) -> None:
        """The saga cannot be finished: compensates the steps that may have been done."""
        path, step, undoes = self.protocol.path, self.step[order], self.protocol.compensation
        unsure = self.tries[order] > 0 and not refused  # the step itself may have been done
        undoing = self.protocol.undoing(path[: path.index(step) + unsure])
        self.because(why, UNDO if undoes else BARE)
        if undoes and undoing:
            self._go_to(undoing[0], order)
        else:
            self._end(order, REJECTED if refused or undoes else FAILED, why)

    def _end(self, order: str, status: str, why: str) -> None:
        self.status[order] = status
        self.cancel_timer(self.clock(order), why=f"order {order} is {status}")
        self.ended(order, why)
