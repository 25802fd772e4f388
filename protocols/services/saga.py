"""An orchestrator: a service that directs sagas step by step and compensates what it cannot finish.

A saga is a sequence of transactions, each in another service. The orchestrator stores the current
step of each saga before it calls a service, so that it can continue after a crash. If a step is
refused or not answered, the orchestrator compensates the steps that have been done or may have been
done. It repeats each compensation until it is answered. The same is true of the steps that cannot
be undone; if a service refuses such a step, the earlier steps are compensated. A circuit breaker
for each service prevents calls to a service that keeps failing.

The protocol has these attributes: `path`: the steps forward, in order; `undoing(done)`: the
compensations for the steps that may have been done; `steadfast`: the steps that are repeated until
they are answered (all compensations, and the steps that cannot be undone); `compensation`: whether
anything is undone; `key`: whether a call may be repeated, `tries` times, each with `timeout` ticks
to answer; `breaker` (on or off), `threshold` and `rest`. The role declares the timers: one for each
saga, which calls `continue_sagas`, and one for each service, of its name, which calls
`cooldown_is_over`. On recovery it calls `continue_sagas` too.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from protocols.kernel import Explanation, Lasting, Message, Status, durable, quantity, upon
from protocols.services.idempotence_reason import ONCE
from protocols.services.service_calls import NodeWithBreakers

SAGA: Final = "Richardson 2018, saga: a sequence of local transactions, one in each service"
UNDO: Final = "Richardson 2018, saga: if a step fails, compensating transactions undo earlier steps"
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

    def saga_name(self, order: str) -> str:
        """The saga in a sentence."""
        return f"order {order}"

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
        """{self} receives the answer “{says}” from {sender}."""
        order = answer.order
        if order not in self.calling or answer.step != self.step[order]:
            self.because(_why_ignore_answer(self, answer))
            return
        del self.calling[order]
        self.end_call(sender, well=True)
        refusal = answer.says if isinstance(answer, Refused) else self.check_result(order, answer)
        if refusal:
            self._backward(order, _why_refused(self, sender, answer, refusal), refused=True)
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
                self._backward(order, _why_unanswered(self, order), refused=False)

    def cooldown_is_over(self, whom: str) -> None:
        super().cooldown_is_over(whom)
        self.because(_why_half_open(self, whom))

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
        step, ticks = self.step[order], self.protocol.timeout
        service, clock = self.service(step), self.clock(order)
        if self.threshold:
            self.breakers[service] = self.breaker_of(service)
        if self.start_call(service):
            self.calling[order], self.tries[order] = service, self.tries[order] + 1
            why = _why_call(self, order, service)
            self.send(service, self.message(order, step), why)
            self.set_timer(clock, ticks, why=f"{self.name_of(service)} has {ticks} ticks to answer")
        elif step in self.protocol.steadfast:
            self.set_timer(clock, ticks, why=_why_postpone_call(self, service))
        else:
            self._backward(order, _why_not_call(self, service), refused=False)

    def _forward(self, order: str) -> None:
        """The step is done: starts the next step or the next compensation, or ends the saga."""
        step, path = self.step[order], self.protocol.path
        way = path if step in path else self.protocol.undoing(path)
        rest = way[way.index(step) + 1 :]
        if rest:
            self._go_to(rest[0], order)
        elif way is path:
            self._end(order, CONFIRMED, f"the last step of {self.saga_name(order)} is done")
        else:
            self._end(order, CANCELLED, f"the last compensation of {self.saga_name(order)} is done")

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
        self.cancel_timer(self.clock(order), why=f"{self.saga_name(order)} is {status}")
        self.ended(order, why)


# Narration: the sentences for the steps above. None of them decides anything.


def _why_ignore_answer(me: Orchestrator, answer: Ok | Refused) -> str:
    step = me.in_words(answer.step)
    return f"{me.saga_name(answer.order)} no longer waits for an answer to the request to {step}"


def _why_refused(me: Orchestrator, sender: str, answer: Ok | Refused, refusal: str) -> str:
    request = f"the request to {me.in_words(answer.step)} for {me.saga_name(answer.order)}"
    return f"{me.name_of(sender)} answered “{refusal}” to {request}"


def _why_unanswered(me: Orchestrator, order: str) -> str:
    step = me.step[order]
    request = f"the request to {me.in_words(step)} for {me.saga_name(order)}"
    return f"{me.name_of(me.service(step))} has not answered {request}"


def _why_half_open(me: Orchestrator, service: str) -> Explanation:
    why = f"the breaker for {me.name_of(service)} has been open for {me.protocol.rest} ticks"
    return Explanation(why, FUSE)


def _why_call(me: Orchestrator, order: str, service: str) -> Explanation:
    step = me.step[order]
    if me.tries[order] > 1:
        why = f"{me.name_of(service)} has not answered the request to {me.in_words(step)}"
        return Explanation(why, ONCE)
    why = f"the next step of {me.saga_name(order)} is to {me.in_words(step)}"
    return Explanation(why, SAGA if step in me.protocol.path else UNDO)


def _why_postpone_call(me: Orchestrator, service: str) -> str:
    return f"{_breaker_in_words(me, service)}, so the call must wait"


def _why_not_call(me: Orchestrator, service: str) -> str:
    return f"{_breaker_in_words(me, service)}, so no call is made"


def _breaker_in_words(me: Orchestrator, service: str) -> str:
    return f"the circuit breaker for {me.name_of(service)} is {me.breaker_of(service).state}"
