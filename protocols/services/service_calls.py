"""Calls between services: requests that are repeated until they are answered, timeouts, breakers.

A protocol with a `RepeatingClient` or a `NodeWithBreakers` derives from `ServiceCalls`, which
brings the parameters for both; they follow the protocol's own. Their texts use the names of a
payment system: a client asks a gateway, and the gateway calls providers.
"""

from __future__ import annotations

from typing import Final

from protocols.kernel import (
    Explanation,
    Lasting,
    Node,
    Protocol,
    Status,
    durable,
    param,
    quantity,
    recovered,
    request,
    started,
    switch,
    timeout,
)
from protocols.services.circuit_breaker import OPEN, Breaker

GIVEN_UP: Final = "review"  # no answer said how the request ended: a person must check


class ServiceCalls(Protocol):
    """Timeouts and numbers of attempts for requests and calls."""

    tries: int = param(
        4,
        lo=1,
        hi=10,
        label="Client attempts",
        help="The client gives up after this many requests in a row without an answer.",
    )
    patience: int = param(
        20,
        lo=8,
        hi=200,
        label="Client timeout",
        help="The client resends its request after this many ticks without a result.",
    )
    every: int = param(
        20,
        lo=1,
        hi=200,
        label="Time between payments",
        help="Ticks from the end of one payment to the request for the next payment.",
    )
    attempts: int = param(
        4,
        lo=1,
        hi=10,
        label="Attempts per provider",
        help="The gateway sends a charge to one provider at most this many times; 1 means no "
        "retry.",
    )
    timeout: int = param(
        6,
        lo=4,
        hi=60,
        label="Provider timeout",
        help="The gateway waits this many ticks for a provider's answer.",
    )
    base: int = param(
        4,
        lo=1,
        hi=20,
        label="First retry delay",
        help="The gateway waits this many ticks before its first retry.",
    )
    mult: int = param(
        2,
        lo=1,
        hi=4,
        label="Backoff factor",
        help="After each retry, the gateway multiplies the retry delay by this number.",
    )
    cap: int = param(
        40,
        lo=1,
        hi=100,
        label="Longest retry delay",
        help="The gateway never waits more than this many ticks before a retry.",
    )
    jitter: bool = switch(
        False,
        label="Jitter",
        help="Each retry waits a random time between 1 tick and its full delay.",
    )
    breaker: int = param(
        0,
        lo=0,
        hi=10,
        label="Circuit breaker threshold",
        help="The gateway stops sending charges to a provider after this many failures in a row; "
        "0 turns the circuit breaker off.",
    )
    rest: int = param(
        60,
        lo=1,
        hi=200,
        label="Breaker cool-down",
        help="The gateway sends no charge to a provider for this many ticks after the provider's "
        "circuit breaker opens.",
    )

    def pause(self, attempt: int) -> tuple[int, int]:
        """The shortest and the longest wait after attempt number `attempt`, in ticks.

        Brooker 2015: base × mult^(k-1), at most cap; with jitter a random time up to that.
        """
        most = min(self.cap, self.base * self.mult ** (attempt - 1))
        return (1 if self.jitter else most), most


class RepeatingClient[C: ServiceCalls](Node[C]):
    """Makes one request after the other, and repeats each with the same key until it is answered.

    It gives a request up after `tries` attempts. The next one follows `every` ticks after the end
    of the one before.
    """

    chips = ("told",)
    key: str = durable("")
    told: str = durable("")  # the result of the request with this key
    tries: int = durable(0)
    later: list[str] = durable([])  # the keys of the requests that follow

    def ask_for(self, key: str, why: str, *, other: bool = False) -> None:
        """Sends the request; `other`: one with the same key and other parameters."""
        raise NotImplementedError

    @started
    @recovered
    def begin(self) -> None:
        """{self} starts with the stored idempotency key {key}."""
        if not self.told:
            self.set_timer("again", 1, why=f"the request with the key {self.key} is due now")
        elif self.later:
            self.set_timer("due", self.protocol.every, why=_why_wait_for_next_request(self))

    @timeout("due", title="next-request timer")
    def fall_due(self) -> None:
        """The next request of {self} is due now; its key is {key}."""
        self.key, self.told, self.tries = self.later.pop(0), "", 0
        self.begin()

    @timeout("again", title="request timer")
    def ask(self) -> None:
        """{self} sends its request with the key {key}."""
        if self.tries < self.protocol.tries:
            why = _why_ask(self)
            self.tries += 1
            self.ask_for(self.key, why)
            self.set_timer("again", self.protocol.patience, why=_why_wait_for_result(self))
        else:
            self.because(_why_give_up(self))
            self.told = GIVEN_UP
            self.begin()

    @request("Reuse the key")
    def reuse(self) -> None:
        """{self} sends a different request with the same key, {key}."""
        self.ask_for(self.key, f"{self.title} reuses the key {self.key} by mistake", other=True)

    def note_result(self, key: str, how: str, *, busy: str, misuse: str) -> None:
        """Notes the answer `how` to the request with this key.

        `busy` means that it is in progress: ask again later. `misuse` is about a reused key and
        says nothing of the request itself. A result that is known already stays as it is.
        """
        if key != self.key or how == misuse:
            self.because(f"the answer does not say how the request with the key {self.key} ended")
        elif how != busy and self.told in ("", GIVEN_UP):
            self.told = how
            self.cancel_timer("again", why=f"the result for the key {key} is known")
            self.begin()
        elif not self.told:
            self.tries = 0
            self.set_timer("again", self.protocol.patience, why=_why_ask_later(key))

    def shown_as(self) -> Status:
        """The result of its current request."""
        if self.told:
            return Status("in review" if self.told == GIVEN_UP else self.told)
        attempt = f"attempt {self.tries}" if self.tries > 1 else ""
        return Status("waiting", attempt, Lasting.WAITING, "has no result yet")


class NodeWithBreakers[C: ServiceCalls](Node[C]):
    """A service with a circuit breaker for each service that it calls.

    The field is volatile, because a crash also cancels the cool-down timer. The role handles one
    timer for each service that it calls, named like that service, and calls `cooldown_is_over`:
    `@timeout("a", "b")`.
    """

    breakers: dict[str, Breaker] = {}

    @property
    def threshold(self) -> int:
        """The number of failures in a row that opens a breaker; 0: none does."""
        return self.protocol.breaker

    def breaker_of(self, whom: str) -> Breaker:
        """The breaker for this service; closed if none has been needed so far."""
        return self.breakers.get(whom, Breaker())

    def may_call(self, whom: str) -> bool:
        """Whether the breaker for this service lets a call pass."""
        return self.breaker_of(whom).allows

    def breaker_detail(self) -> str:
        """The detail of its status while a breaker is open; otherwise empty."""
        return "breaker open" if any(one.state == OPEN for one in self.breakers.values()) else ""

    def start_call(self, whom: str) -> bool:
        """To be called before every call: whether it may be made; if half-open, as the probe."""
        allowed = self.may_call(whom)
        if allowed and whom in self.breakers:
            self.breakers[whom] = self.breakers[whom].called()
        return allowed

    def end_call(self, whom: str, *, well: bool) -> None:
        """To be called once for every call that was made: `well` if it was answered."""
        threshold, one = self.threshold, self.breaker_of(whom)
        if threshold and not well and one.opens(threshold):
            self.set_timer(whom, self.protocol.rest, why=_why_open_breaker(self, whom))
        if threshold:
            self.breakers[whom] = one.succeeded() if well else one.failed(threshold)

    def cooldown_is_over(self, whom: str) -> None:
        """The cool-down of this service's breaker is over: one test call may pass."""
        self.breakers[whom] = self.breakers[whom].cooled_down()


# Narration: the sentences for the steps above. None of them decides anything.


def _why_wait_for_next_request[C: ServiceCalls](me: RepeatingClient[C]) -> str:
    ticks = me.protocol.every
    return f"the next request is due {ticks} ticks after the end of the previous request"


def _why_ask[C: ServiceCalls](me: RepeatingClient[C]) -> str:
    if me.tries:
        return f"{me.title} has received no result for the key {me.key}"
    return f"{me.title} has not sent the request with the key {me.key} yet"


def _why_wait_for_result[C: ServiceCalls](me: RepeatingClient[C]) -> str:
    return f"{me.title} resends the request if no result arrives"


def _why_give_up[C: ServiceCalls](me: RepeatingClient[C]) -> Explanation:
    attempts = quantity(me.tries, "attempt")
    return Explanation(
        narration=f"{me.title} gives up on the request with the key {me.key} after {attempts} "
        "without an answer. A person must check what happened."
    )


def _why_ask_later(key: str) -> str:
    return f"the request with the key {key} is still in progress"


def _why_open_breaker[C: ServiceCalls](me: NodeWithBreakers[C], service: str) -> str:
    breaker = me.breaker_of(service)
    row = "1 call" if breaker.failures == 0 else f"{breaker.failures + 1} calls in a row"
    failed = "the test call" if breaker.probing else row
    return f"{failed} to {me.name_of(service)} failed, so the circuit breaker opens"
