"""Gossip: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from protocols.kernel import (
    Message,
    Node,
    durable,
    on_round,
    recovered,
    request,
    started,
    timeout,
    upon,
)

from . import narration
from .versions import age

if TYPE_CHECKING:
    from . import Gossip

TELEPHONE, ANTI_ENTROPY = "telephone", "anti-entropy"
PUSH, PULL, PUSH_PULL = "push", "pull", "push-pull"
OPTIMAL, CHAIN, RANDOM, BY_HAND = "optimal", "chain", "random", "by-hand"


def fewest_calls(n: int) -> int:
    """The fewest calls after which all n people know every secret."""
    return 2 * n - 4 if n > 3 else 2 * n - 3


class Call(Message, label="Call, knows {amount}", added=("attempt",)):
    """A person calls another person and tells every secret that the caller knows."""

    secrets: frozenset[str]
    amount: int
    attempt: int = 0


class Reply(Message, label="Reply, knows {amount}", added=("attempt",)):
    """The called person answers with every secret that the called person knows."""

    secrets: frozenset[str]
    amount: int
    attempt: int = 0


class Connect(Message, label="Connect to Person {to}"):
    """The operator tells a person whom to call."""

    to: str


class Push(Message):
    """A peer that knows the news tells the news to a random peer."""

    news: frozenset[str]


class Ask(Message, says="Do you know any news?"):
    """A peer that does not know the news asks a random peer for the news."""

    news: frozenset[str]


class Compare(Message):
    """A peer tells a random peer which versions it knows, and asks for the missing versions."""

    news: frozenset[str]


class Tell(Message):
    """A peer answers with the news that the asking peer lacks."""

    news: frozenset[str]


class Person(Node["Gossip"], added=("attempt", "plan")):
    """A person who starts with one secret and shares every known secret in each call."""

    chips = ("known",)
    display = {"known": "grid"}
    known: set[str] = durable(set())
    calls: int = durable(0)
    turn: int = 0
    attempt: int = durable(0)  # how often this person has started over
    plan: str = durable("")  # replaces the parameter `schedule` once this person has started over

    def schedule(self) -> str:
        return self.plan or self.protocol.schedule

    def turns(self) -> list[tuple[int, str]]:
        """The scheduled calls of this person, as (time slot, callee)."""
        return self.protocol.turns.get(self.schedule(), {}).get(self.id, [])

    @started
    def on_start(self) -> None:
        """{self} starts with one secret."""
        self.follow_schedule(0)

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and still knows every secret that {self} has learned."""
        if self.turns():
            self.because(f"{self.title} has lost its timer and makes no more scheduled calls")

    @timeout("call", title="call timer")
    def on_call_timer(self) -> None:
        """{self} makes its next call."""
        slot, callee = self.turns()[self.turn]
        self.narrate(f"{self.title} makes its next scheduled call, to {self.name_of(callee)}.")
        self.follow_schedule(slot)

    def follow_schedule(self, now: int) -> None:
        """Makes the call of time slot `now`, if there is one, and sets the timer for the next.

        `fewest_calls_schedule` in __init__.py makes the schedule with 2n − 4 calls.
        """
        turns = self.turns()
        if self.turn < len(turns) and turns[self.turn][0] == now:
            self.dial(turns[self.turn][1], narration.why_scheduled_call(self))
            self.turn += 1
        if self.turn < len(turns):
            slots = turns[self.turn][0] - now
            self.set_timer(
                "call", slots * 2 * self.protocol.bound, why=narration.why_scheduled_call(self)
            )

    @request("Call …", to=lambda person: person.protocol.people_but(person.id))
    def call(self, to: str) -> None:
        """{self} calls another person."""
        self.narrate(f"{self.title} calls {self.name_of(to)}.")
        self.dial(to, f"you ask {self.title} to call {self.name_of(to)}")

    @upon(Connect)
    def on_connect(self, sender: str, connect: Connect) -> None:
        """{self} calls the person whom the operator has picked."""
        self.narrate(f"{self.title} calls {self.name_of(connect.to)}, as the operator asks.")
        self.dial(connect.to, narration.why_random_call(self, connect.to))

    def dial(self, callee: str, why: str) -> None:
        self.calls += 1
        call = Call(frozenset(self.known), len(self.known), self.attempt)
        self.send(callee, call, why, narration.CALL)

    @upon(Call)
    def on_call(self, sender: str, call: Call) -> None:
        """{self} answers the call of {sender}."""
        if self.is_outdated(call):
            return
        self.learn(sender, call.secrets)
        reply = Reply(frozenset(self.known), len(self.known), call.attempt)
        self.send(sender, reply, narration.why_reply(self, sender))

    @upon(Reply)
    def on_reply(self, sender: str, reply: Reply) -> None:
        """{self} hears the reply of {sender}."""
        if not self.is_outdated(reply):
            self.learn(sender, reply.secrets)

    def is_outdated(self, message: Call | Reply) -> bool:
        """A call that is under way when the people start over must not count for the puzzle."""
        if message.attempt < self.attempt:
            self.narrate(f"{self.title} has started over, and ignores the earlier call.")
        return message.attempt < self.attempt

    def learn(self, sender: str, secrets: frozenset[str]) -> None:
        new = secrets - self.known
        self.known |= new
        self.because(narration.why_learn_secrets(self, sender, new))


class PuzzlePerson(Person):
    """A person who can start over, for the puzzle or for its solution."""

    @request("Start over", plan=(BY_HAND, OPTIMAL))
    def start_over(self, plan: str) -> None:
        """{self} starts over with one secret."""
        self.known, self.calls, self.turn = {self.id}, 0, 0
        self.attempt, self.plan = self.attempt + 1, plan
        self.cancel_timer("call", why=f"{self.title} starts over")
        self.follow_schedule(0)


class Operator(Node["Gossip"]):
    """The operator repeatedly picks two people at random and lets them talk."""

    @started
    @recovered
    @timeout("draw", title="call timer")
    def draw(self) -> None:
        """{self} picks two people at random for the next call."""
        caller = self.choose("caller", self.protocol.people)
        callee = self.choose("callee", self.protocol.people_but(caller))
        self.send(caller, Connect(callee), narration.why_connect(self, caller, callee))
        ticks = 3 * self.protocol.bound
        self.set_timer("draw", ticks, why=narration.why_wait_for_call(ticks))


class Peer(Node["Gossip"]):
    """A peer that contacts one random other peer in a round, to tell news or to ask for news."""

    chips = ("holds",)
    display = {"known": "grid"}
    known: set[str] = durable(set())
    holds: str | None = durable(None)
    at_start: set[str] = set()  # `known` at the start of the round; answers contain only this

    @on_round()
    def on_round_start(self, number: int, inbox: object) -> None:
        """{self} contacts a random peer to push the news, to pull it, or to compare versions."""
        self.at_start = set(self.known)
        mode = self.protocol.mode
        # In push-pull, an informed peer pushes and an uninformed peer pulls.
        if mode == ANTI_ENTROPY:
            self.contact_random_peer(Compare(frozenset(self.known)))
        elif self.known and mode in (PUSH, PUSH_PULL):
            self.contact_random_peer(Push(frozenset(self.known)))
        elif not self.known and mode in (PULL, PUSH_PULL):
            self.contact_random_peer(Ask(frozenset()))
        else:
            self.because(narration.why_no_contact(self))

    def contact_random_peer(self, message: Push | Ask | Compare) -> None:
        peer = self.choose("peer", self.others)
        self.because(narration.why_contact(self, peer, message))
        self.send(peer, message, narration.why_this_peer(self, peer))

    @upon(Ask, Compare)
    def on_ask_or_compare(self, sender: str, message: Ask | Compare) -> None:
        """{self} answers {sender} with the news."""
        # Pull and anti-entropy: the answer contains what the sender lacks.
        lacking = self.at_start - message.news
        if lacking:
            why = narration.why_tell(self, sender, lacking)
            self.because(why)
            self.send(sender, Tell(frozenset(lacking)), why)
        else:
            self.because(narration.why_nothing_to_tell(self, sender))
        # Anti-entropy works in both directions: a Compare also brings the sender's versions.
        if message.news - self.known:
            self.learn(sender, message.news)

    @upon(Push, Tell)
    def on_news(self, sender: str, message: Push | Tell) -> None:
        """{self} learns the news from {sender}, and uses the newest version."""
        self.learn(sender, message.news)

    def learn(self, sender: str, news: frozenset[str]) -> None:
        new = news - self.known
        self.merge(new)
        self.because(narration.why_learn_news(self, sender, new))

    def merge(self, versions: Iterable[str]) -> None:
        """Keeps every version, and uses the newest."""
        self.known |= set(versions)
        self.holds = max(self.known, key=age, default=None)

    @request("Write a new version")
    def write(self) -> None:
        """{self} writes a new version with the name {holds}."""
        number = age(self.holds)[0] + 1 if self.holds else 1
        self.because(narration.why_write(self, number))
        self.merge({f"v{number}-{self.id}"})
