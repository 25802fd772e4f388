"""SWIM: its messages, and the fields and handlers of its roles.

member_status.py says which of two membership updates overrides the other.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    durable,
    ghost,
    recovered,
    started,
    timeout,
    upon,
)

from . import narration
from .member_status import ALIVE, DEAD, SUSPECT, MemberStatus

if TYPE_CHECKING:
    from . import Swim

RANDOM, ROUND_ROBIN = "random", "round-robin"


Updates = dict[str, MemberStatus]


class Ping(Message, label="Ping: {news}"):
    """A member asks whether the receiver is alive, for itself or for another member."""

    asker: str
    number: int
    news: Updates


class PingReq(Message, label="PingReq {target}: {news}"):
    """A member that receives no Ack asks a helper to ping the target."""

    target: str
    number: int
    news: Updates


class Ack(Message, label="Ack: {news}"):
    """The pinged member answers that it is alive; a helper forwards this answer."""

    asker: str
    member: str
    number: int
    news: Updates


class Reconnect(Message, says="I have declared you dead. Are you alive?", quiet=True):
    """If members can rejoin, a member tells a dead member which incarnation is declared dead."""

    incarnation: int


class Rejoin(Message, says="I am alive with incarnation {incarnation}"):
    """A member that was declared dead answers with a higher incarnation."""

    incarnation: int


class Member(Node["Swim"]):
    """A member that pings one other member in each period and spreads membership updates."""

    chips = ("view",)
    view: Updates = {}  # without the members that were always alive
    doubts: dict[str, int] = {}  # periods until a suspect is declared dead
    tell: dict[str, int] = {}  # how often each update is still to be sent
    target: str | None = None
    answer: str = ""  # the member and the number of the answered ping
    unasked: list[str] = []
    number: int = durable(0)
    incarnation: int = durable(0)
    buried: set[str] = ghost(set())

    @started
    def on_start(self) -> None:
        """{self} starts and assumes that every member is alive."""
        self.set_timer("period", self.protocol.starts[self.index], why=narration.why_first_period())

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with incarnation {incarnation}."""
        self.incarnation, self.buried = self.incarnation + 1, set()
        self.spread(self.id)
        self.because(
            f"the new incarnation overrides older suspicions of {self.title}", narration.OWN
        )
        self.set_timer("period", 1, why=f"{self.title} begins its first period after the restart")

    # Failure detection (§3.1)

    @timeout("period", title="period timer")
    def on_period_timeout(self) -> None:
        """{self} pings {target}."""
        changes = self.suspect_silent_target() + self.expire_suspicions()
        self.number, self.answer = self.number + 1, ""
        self.target = self.next_target()
        self.because(narration.why_begin_period(self, changes))
        period = self.protocol.period
        self.set_timer("period", period, why=f"a period lasts {period} ticks")
        if self.protocol.rejoin:
            self.reconnect()
        if self.target is None:
            return
        ping = Ping(self.id, self.number, self.piggyback())
        self.send(self.target, ping, narration.why_ping(self, self.target))
        if self.protocol.k:
            self.set_timer(
                "wait", period // 4, why=narration.why_wait(self, self.target, period // 4)
            )

    def next_target(self) -> str | None:
        """A random member, or one that this round has not pinged yet (§4.3)."""
        pool = [one for one in self.others if one not in self.dead()]
        if self.protocol.order == ROUND_ROBIN:
            self.unasked = [one for one in self.unasked if one in pool] or pool
            pool = self.unasked
        target = self.choose("target", pool) if len(pool) > 1 else next(iter(pool), None)
        self.unasked = [one for one in self.unasked if one != target]
        return target

    @upon(Ping)
    def on_ping(self, sender: str, ping: Ping) -> None:
        """{self} answers {sender}."""
        changes = self.merge_updates(ping.news)
        self.because(narration.why_answer_ping(self, sender, changes))
        ack = Ack(ping.asker, self.id, ping.number, self.piggyback())
        self.send(sender, ack, narration.why_ack(self, ping))

    @timeout("wait", title="Ack timeout", countdown=True)
    def on_ack_timeout(self) -> None:
        """{self} receives no Ack and asks up to k other members to ping the target."""
        if self.target is None:  # the period ended early, and all others are declared dead
            self.because(narration.why_no_helper(self))
            return
        pool = [one for one in self.others if one not in {self.target, *self.dead()}]
        self.because(
            narration.why_ask_for_help(self, self.target) if pool else narration.why_no_helper(self)
        )
        for _ in range(min(self.protocol.k, len(pool))):
            helper = self.choose("helper", pool) if len(pool) > 1 else pool[0]
            pool.remove(helper)
            ask = PingReq(self.target, self.number, self.piggyback())
            self.send(helper, ask, narration.why_ping_req(self, helper, ask))

    @upon(PingReq)
    def on_ping_req(self, sender: str, ask: PingReq) -> None:
        """{self} pings for {sender}."""
        changes = self.merge_updates(ask.news)
        self.because(narration.why_help(self, sender, ask, changes))
        ping = Ping(sender, ask.number, self.piggyback())
        self.send(ask.target, ping, narration.why_indirect_ping(self, sender, ask))

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} hears that {member} is alive."""
        is_for_me = ack.asker == self.id
        answers_latest_ping = (ack.member, ack.number) == (self.target, self.number)
        if self.mutated("any-ack"):
            answers_latest_ping = True
        if is_for_me and answers_latest_ping:
            self.answer = f"{ack.member} {ack.number}"
            self.cancel_timer("wait", why=f"{self.name_of(ack.member)} has answered the ping")
        changes = self.merge_updates(ack.news)
        self.because(narration.why_handle_ack(self, ack, changes, is_latest=answers_latest_ping))
        if not is_for_me:
            forwarded = Ack(ack.asker, ack.member, ack.number, self.piggyback())
            self.send(ack.asker, forwarded, narration.why_forward_ack(self, ack))

    # Suspicion (§4.2). One step can change the status of several members, so these methods return
    # an explanation for each change, which the handler passes on to its narration.

    def suspect_silent_target(self) -> list[Explanation]:
        if self.target is None or self.answer:
            return []
        known = self.status_of(self.target)
        update = MemberStatus(SUSPECT, known.incarnation)
        if self.mutated("no-suspicion"):
            update = MemberStatus(DEAD, known.incarnation)
        if not update.overrides(known):
            return []
        why = narration.why_no_answer(self, self.target, update)
        self.set_status(self.target, update)
        return [why]

    def expire_suspicions(self) -> list[Explanation]:
        """Declares the members dead that have been suspected for too long."""
        self.doubts = {member: left - 1 for member, left in self.doubts.items()}
        expired = [member for member, left in self.doubts.items() if left == 0]
        changes = []
        for member in expired:
            update = MemberStatus(DEAD, self.status_of(member).incarnation)
            changes.append(narration.why_declare_dead(self, member, update))
            self.set_status(member, update)
        return changes

    def merge_updates(self, news: Updates) -> list[Explanation]:
        changes = []
        for member, update in dict(news).items():
            changes += self.refute(update) if member == self.id else self.merge(member, update)
        return changes

    def merge(self, member: str, received: MemberStatus) -> list[Explanation]:
        """Adopts an update about another member if it overrides the known status."""
        known, update = self.status_of(member), received
        has_answered = self.answer.startswith(member)
        if self.mutated("others-refute") and received.status == SUSPECT and has_answered:
            update = MemberStatus(ALIVE, received.incarnation + 1)
        overrides = update.is_newer_than(known) if self.protocol.rejoin else update.overrides(known)
        if self.mutated("resurrects"):
            overrides = update.overrides(known) or update.incarnation > known.incarnation
        if not overrides:
            return []
        why = narration.why_adopt_update(self, member, update, received)
        self.set_status(member, update)
        return [why]

    def refute(self, update: MemberStatus) -> list[Explanation]:
        """Only the suspected member itself can refute the suspicion."""
        if update.status == DEAD and not self.protocol.rejoin:
            return [narration.why_cannot_refute(self)]
        is_outdated = update.incarnation < self.incarnation
        if update.status == SUSPECT and is_outdated and self.id not in self.tell:
            # The suspecting member has missed the newer incarnation, or forgotten it in a crash.
            self.spread(self.id)
            return [narration.why_refute(self, update)]
        if update.status == ALIVE or is_outdated:
            return []
        self.incarnation = update.incarnation + 1
        self.spread(self.id)
        return [narration.why_refute(self, update)]

    def set_status(self, member: str, update: MemberStatus) -> None:
        self.view[member] = update
        self.spread(member)
        self.doubts.pop(member, None)
        if update.status == SUSPECT:
            self.doubts[member] = self.protocol.patience + 1  # plus the rest of this period
        if update.status == DEAD:
            self.buried.add(member)
        elif self.protocol.rejoin and not self.mutated("resurrects"):
            self.buried.discard(member)

    def status_of(self, member: str) -> MemberStatus:
        """What this member knows about another member."""
        return self.view.get(member, MemberStatus(ALIVE))

    def dead(self) -> set[str]:
        """The members that this member has declared dead."""
        return {one for one, standing in self.view.items() if standing.status == DEAD}

    # Rejoining, as in memberlist and Serf; the paper has none. It relies on “Own incarnation”: a
    # higher incarnation than the one declared dead can only come from the member itself.

    def reconnect(self) -> None:
        """Contacts one dead member in each period; the dead members take turns."""
        if dead := sorted(self.dead()):
            member = dead[self.number % len(dead)]
            question = Reconnect(self.status_of(member).incarnation)
            self.send(member, question, narration.why_reconnect(self, member))

    @upon(Reconnect)
    def on_reconnect(self, sender: str, question: Reconnect) -> None:
        """{self} tells {sender} that it is alive."""
        changes = self.refute(MemberStatus(DEAD, question.incarnation))
        self.because(narration.why_answer_reconnect(self, sender, changes))
        self.send(sender, Rejoin(self.incarnation), narration.why_rejoin(self, sender))

    @upon(Rejoin)
    def on_rejoin(self, sender: str, rejoin: Rejoin) -> None:
        """{self} hears that {sender} is alive."""
        changes = self.merge(sender, MemberStatus(ALIVE, rejoin.incarnation))
        self.because(narration.why_hear_rejoin(self, sender, changes))

    # Dissemination (§4.1)

    def spread(self, member: str) -> None:
        """The next messages of this member carry the status of `member`."""
        self.tell[member] = self.protocol.times

    def piggyback(self) -> Updates:
        """The updates that the next message carries; each is sent a limited number of times."""
        own = MemberStatus(ALIVE, self.incarnation)
        news = {one: self.view.get(one, own) for one in self.tell}
        self.tell = {one: left - 1 for one, left in self.tell.items() if left > 1}
        return news
