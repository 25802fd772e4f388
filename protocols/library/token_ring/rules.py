"""Token ring: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    durable,
    recovered,
    request,
    started,
    timeout,
    upon,
)

from .._shared.mutex.critical_section import INSIDE, OUTSIDE, WAITING
from . import narration

if TYPE_CHECKING:
    from . import TokenRing


ACCEPTED, REJECTED = "accepted", "rejected"  # what the resource does with a write


class Token(Message, label="Token {generation}.{seq}", tint="generation"):
    """A node passes the token on to the next node in the ring."""

    generation: str
    seq: int


class Ack(Message, says="I have received token {number}", reply=True):
    """A node confirms to the sender that the token has arrived."""

    number: str


class Member(Message, says="I am alive; please pass the token to me again"):
    """A node tells all other nodes that it is alive."""


class Write(Message, label="Write, token {number}"):
    """A node writes the result of its critical section to the resource."""

    number: str


class Written(
    Message,
    label="write {verdict}",
    says="Your write with token number {number} is {verdict}",
    reply=True,
):
    """The resource accepts a write, or rejects the write because its token number is too low."""

    number: str
    verdict: str


@lru_cache(1024)
def number_parts(number: str) -> tuple[int, ...]:
    """A token's number, such as `2.0.14`, as integers: generation, creator and steps.

    Newer tokens have higher numbers, if these tuples are compared.
    """
    return tuple(int(part) for part in number.split("."))


def _origin(number: str) -> tuple[int, ...]:
    """The generation and the creator, which stay the same while a token moves."""
    return number_parts(number)[:2]


def number_after(number: str, steps: int) -> str:
    """The number of the same token after `steps` more steps (fewer, if negative)."""
    generation, _, seq = number.rpartition(".")
    return f"{generation}.{int(seq) + steps}"


class Station(Node["TokenRing"], added=("announced",)):
    """A node in the ring that enters with the token and passes the token on."""

    chips = ("section",)
    display = {"hand": "list", "entries": "history"}
    section: str = OUTSIDE
    hand: list[str] = []  # the numbers of the tokens that this node holds
    seen: str = durable("1.0.0")  # the highest token number so far: generation.creator.steps
    entries: list[str] = []
    unacked: list[tuple[str, str]] = []  # (token number as sent, receiver)
    dead: list[str] = []
    announced: set[str] = set()  # those whose Member arrived while their Ack was missing
    destroyed: int = 0

    # Passing the token and entering with it

    @started
    def on_start(self) -> None:
        """The first node starts with the token, and all other nodes wait for it."""
        if self.index == self.protocol.first % self.protocol.n:
            self.because(narration.why_start_with_token(self))
            self.hand = [self.seen]
            self.use_token()
        else:
            self.because(narration.why_start_without_token(self))
            self.reset_token_timer()

    @request("Request the critical section")
    def want(self) -> None:
        """{self} requests the critical section and waits for the token."""
        if self.section == OUTSIDE:
            self.section = WAITING
            self.because(f"{self.title} may enter only with the token", narration.RING)
        else:
            self.narrate(f"{self.title} has already requested the critical section.")

    @upon(Token)
    def on_token(self, sender: str, token: Token) -> None:
        """{self} enters with the token or passes it on, but destroys an outdated or copied one."""
        number = f"{token.generation}.{token.seq}"
        if self.protocol.ack:
            self.send(sender, Ack(number), f"{self.title} has received the token", narration.ACK)
        if self.protocol.generations and self.is_outdated(number):
            self.because(narration.why_destroy_outdated(self, number))
            self.destroyed += 1
        elif self.protocol.seqs and self.is_duplicate(number):
            self.because(narration.why_destroy_duplicate(self, number))
            self.destroyed += 1
        else:
            self.because(narration.why_accept_token(self))
            self.cancel_timer("silence", why="the token has arrived")
            self.take_token(number)
            self.use_token()

    def is_outdated(self, number: str) -> bool:
        """Whether this node has seen a token of a newer generation."""
        return _origin(number) < _origin(self.seen)

    def is_duplicate(self, number: str) -> bool:
        """Whether this node has seen the same token at this step or at a later one."""
        is_same_token = _origin(number) == _origin(self.seen)
        return is_same_token and number_parts(number) <= number_parts(self.seen)

    def take_token(self, number: str) -> None:
        """Stores the token; if generations are checked, it replaces an older token of this node."""
        if self.protocol.generations:
            self.destroyed += len(self.hand)
            self.hand = []
        self.hand.append(number)
        self.seen = max(self.seen, number, key=number_parts)
        self.unacked = []
        self.cancel_timer("ack", why=f"{self.title} has a token again")

    def use_token(self) -> None:
        """A node that is already inside keeps a further token until it leaves."""
        if self.section == WAITING:
            self.section = INSIDE
            self.entries.append(self.hand[-1])
            self.cancel_timer("silence", why=f"{self.title} is using the token")
            if self.protocol.write_inside:
                self.set_timer("write", 1, why=f"{self.title} writes before it leaves")
            self.set_timer("section", self.protocol.cs, why=narration.why_leave(self))
        elif self.section == OUTSIDE:
            self.pass_tokens_on(f"{self.title} has not requested the critical section")

    @timeout("write", title="write timer")
    def write(self) -> None:
        """{self} writes to the resource."""
        number = self.entries[-1]
        self.send("resource", Write(number), narration.why_write(self, number))

    @timeout("section", title="exit timer")
    def on_exit_timeout(self) -> None:
        """{self} leaves the critical section, writes to the resource and passes the token on."""
        self.because(narration.why_leave(self), narration.RING)
        self.section = OUTSIDE
        if self.protocol.write_inside:
            self.narrate(f"{self.title} leaves the critical section and passes the token on.")
        else:
            self.write()
        self.pass_tokens_on(f"{self.title} has left the critical section")

    def pass_tokens_on(self, why: str) -> None:
        held, self.hand = self.hand, []
        for number in held:
            self.send_token(number, self.successor(self.id), Explanation(why, narration.RING))
        self.reset_token_timer()

    def send_token(self, number: str, target: str, why: Explanation) -> None:
        """`number` is the token's number at this node."""
        if target == self.id:  # every other node is declared dead: all are tried again
            self.dead = []
            self.take_token(number_after(number, self.protocol.n))
            self.use_token()
            return
        sent = number_after(number, self.distance_to(target))
        generation, _, seq = sent.rpartition(".")
        self.send(target, Token(generation, int(seq)), why)
        if self.protocol.ack:
            self.unacked.append((sent, target))
            self.announced.discard(target)
            self.set_timer("ack", self.protocol.t_ack, why=narration.why_wait_for_ack(self, target))

    def successor(self, node: str) -> str:
        """The first node behind `node` that is not declared dead."""
        place = self.everyone.index(node) + 1
        ring = self.everyone[place:-1] + self.everyone[:place]  # the resource stands last
        # A search that starts behind another node ends at this node at the latest.
        return next(one for one in ring if (one == self.id and one != node) or one not in self.dead)

    def distance_to(self, node: str) -> int:
        return (self.everyone.index(node) - self.index) % self.protocol.n

    # Repairing the ring

    @upon(Ack, Member)
    def on_ack_or_member(self, sender: str, message: Ack | Member) -> None:
        """{self} learns that {sender} is alive."""
        # This puts a restarted node back at its old place, because `successor` skips only `dead`.
        self.dead = [one for one in self.dead if one != sender]
        if isinstance(message, Ack):
            self.unacked = [one for one in self.unacked if one != (message.number, sender)]
        elif any(receiver == sender for _, receiver in self.unacked):
            self.announced.add(sender)
        if not self.unacked:
            self.cancel_timer("ack", why=f"{self.title} waits for no other acknowledgement")

    @timeout("ack", title="acknowledgement timeout", countdown=True)
    def on_ack_timeout(self) -> None:
        """{self} receives no acknowledgement in time and skips the silent node."""
        # Invariant: at most one node holds a token. It holds while every Ack arrives in time,
        # because a silent node has then not received the token.
        pending, self.unacked = self.unacked, []
        for sent, silent in pending:
            # A restarted node announces itself only once, so it would stay dead for ever.
            if self.protocol.remember and silent not in self.announced:
                self.dead.append(silent)
            number_before_sending = number_after(sent, -self.distance_to(silent))
            self.send_token(
                number_before_sending, self.successor(silent), narration.why_skip(self, silent)
            )

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and remembers only the newest token number that it has seen."""
        self.rejoin(f"{self.title} has restarted")
        self.reset_token_timer()

    def rejoin(self, cause: str) -> None:
        """Where dead nodes are remembered, tells the other nodes that this node is alive."""
        if self.protocol.ack and self.protocol.remember:
            stations = self.others[:-1]  # the resource stands last
            self.send(stations, Member(), narration.why_rejoin(self, cause))

    # Regenerating a lost token. No monitor is elected: every node has a timeout, which `stagger`
    # makes longer for higher ids, so that usually only one node creates a new token.

    def reset_token_timer(self) -> None:
        if self.protocol.regeneration:
            stagger = self.protocol.stagger * self.index
            ticks = self.protocol.longest + 1 + stagger
            self.set_timer("silence", ticks, why=narration.why_wait_for_token(self, stagger))

    @timeout("silence", title="token timeout", countdown=True)
    def on_token_timeout(self) -> None:
        """{self} has waited too long for the token and creates a new token."""
        # The old token may still exist. Write order relies only on fencing with the higher number.
        generation = number_parts(self.seen)[0] + 1
        number = f"{generation}.{self.id}.0"
        self.because(narration.why_regenerate(self, number))
        self.rejoin("no token has arrived for a long time")
        self.take_token(number)
        self.use_token()


class Resource(Node["TokenRing"]):
    """The shared resource, which records writes and, with fencing, rejects late writes."""

    chips = ("highest",)
    display = {"ledger": "ledger"}
    highest: str = durable("0.0.0")
    ledger: list[tuple[str, str, str]] = durable([])

    @upon(Write)
    def on_write(self, sender: str, write: Write) -> None:
        """{self} accepts the write of {sender}; with fencing, it rejects a late write."""
        is_late = number_parts(write.number) < number_parts(self.highest)
        verdict = REJECTED if self.protocol.fencing and is_late else ACCEPTED
        why = narration.why_accept_or_reject(
            self, sender, write.number, is_rejected=verdict == REJECTED
        )
        self.because(why)
        self.ledger.append((write.number, sender, verdict))
        self.highest = max(self.highest, write.number, key=number_parts)
        self.send(sender, Written(write.number, verdict), why)
