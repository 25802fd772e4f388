"""Two generals: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import Explanation, Message, Node, on_round, upon

from . import narration
from .constants import ATTACK, HOLD

if TYPE_CHECKING:
    from . import TwoGenerals


class Attack(Message, label="Attack at dawn", says="Attack at dawn"):
    """General A orders General B to attack. The order is message 1 of the chain."""


class Ack(Message, label="Ack {depth}"):
    """A general tells the other general which message arrived: Ack 2 confirms Ack 1."""

    depth: int


class Level(Message, label="Level {level}, key {key}"):
    """In RandomAttack, a general reports its information level, its wish and the key."""

    level: int
    wish: str
    key: int | None


class General(Node["TwoGenerals"]):
    """A general who decides at dawn. `level` counts the steps of knowledge in `knows`."""

    options: ClassVar[dict[str, tuple[str, ...]]] = {"decision": (ATTACK, HOLD)}
    wish: str = ATTACK
    level: int = 0
    knows: str | None = None
    decision: str | None = None

    def dispatch(self, message: Message, why: Explanation) -> None:
        """Sends k copies of the message, one with each messenger."""
        self.send(self.others * self.protocol.k, message, why)

    def decide(self, decision: str, why: Explanation) -> None:
        self.decision = decision
        self.because(narration.why_act_at_dawn(self, why))

    def raise_level(self, level: int, wish: str) -> None:
        """Enters a higher level; `wish` is that of the general whom the knowledge is about."""
        self.level = level
        names = [self.id.upper(), *(other.upper() for other in self.others)]
        rungs = [f"{names[rung % 2]} knows that" for rung in range(level)]
        self.knows = " ".join([*rungs, f"{names[level % 2]} wants to {wish}"])


class ChainGeneral(General):
    """Answers each message of the chain, and attacks if all messages to this general arrive."""

    @upon(Attack, Ack)
    def on_message(self, sender: str, message: Attack | Ack) -> None:
        """{self} gains one step of knowledge from each new message of the chain."""
        number = message.depth + 1 if isinstance(message, Ack) else 1
        if number <= self.level:
            self.because(narration.why_ignore_copy(self, number))
        else:
            self.raise_level(number, ATTACK)
            self.because(narration.why_learn_from_chain(self, number))

    @on_round()
    def on_round_start(self, number: int, inbox: object) -> None:
        """Sends the order, or acknowledges the previous message if it arrived; at dawn, decides."""
        if number > self.protocol.r:
            self.decide_at_dawn()
        elif self.is_receiver_of(number):
            self.because(narration.why_wait(self))
        elif number == 1 and self.wish == HOLD:
            self.because(narration.why_no_order(self))
        elif number == 1:
            self.dispatch(Attack(), narration.why_order(self))
            self.because(narration.why_begin_chain(self))
        elif self.level == number - 1:  # the previous message has arrived
            self.dispatch(Ack(self.level), narration.why_acknowledge(self))
            self.because(narration.why_continue_chain(self))
        else:
            self.because(narration.why_no_ack(self, number - 1))

    def decide_at_dawn(self) -> None:
        """Attacks if every message of the chain that is addressed to this general has arrived."""
        r = self.protocol.r
        last_to_me = r if self.is_receiver_of(r) else r - 1
        if last_to_me == 0:
            self.decide(self.wish, narration.why_follow_wish(self))
        elif self.level == last_to_me:
            self.decide(ATTACK, narration.why_all_arrived(self))
        else:
            self.decide(HOLD, narration.why_chain_broke(self))

    def is_receiver_of(self, number: int) -> bool:
        """General A sends the odd messages of the chain, and General B the even ones."""
        return number % 2 == self.index


class RandomGeneral(General):
    """Reports its information level every round; attacks if that is at least the key."""

    key: int | None = None
    theirs: str | None = None

    @upon(Level)
    def on_level(self, sender: str, message: Level) -> None:
        """{self} raises its information level above the level that {sender} reports."""
        level = message.level + 1
        if level > self.level:
            self.raise_level(level, self.wish if level % 2 == 0 else message.wish)
            self.because(narration.why_raise_level(self, message))
        else:
            self.because(narration.why_keep_level(self, message))
        self.theirs = message.wish
        self.key = self.key or message.key

    @on_round()
    def on_round_start(self, number: int, inbox: object) -> None:
        """{self} reports its information level."""
        if number > self.protocol.r:
            self.decide_at_dawn()
            return
        if number == 1 and self.index == 0:
            self.key = self.choose("key", range(1, self.protocol.r + 1))
            self.narrate(f"{self.title} reports information level 0 and the key {self.key}.")
        self.dispatch(
            Level(self.level, self.wish, self.key), narration.why_report_level(self, number)
        )

    def decide_at_dawn(self) -> None:
        """Attacks if both generals want to, and the level has reached the key."""
        if self.key is None or self.theirs is None:
            self.decide(HOLD, narration.why_nothing_arrived(self))
        elif HOLD in (self.wish, self.theirs):
            self.decide(HOLD, narration.why_not_both_want(self, self.theirs))
        elif self.level < self.key:
            self.decide(HOLD, narration.why_compare_with_key(self, "below"))
        else:
            self.decide(ATTACK, narration.why_compare_with_key(self, "at least"))
