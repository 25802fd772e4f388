"""Members ping each other, find crashed members and spread the result with their messages.

## The idea

The members of a large group must know which other members are alive. If every member sends a
heartbeat to all others, n members send n(n − 1) messages in each period. A large group would spend
most of its messages on heartbeats.

SWIM divides the work among the members. In each period, every member pings only one other member,
and the pinged member answers with an Ack. Without failures, n members therefore send only 2n
messages in each period.

## How SWIM detects a crash

- Ping: a member sends a Ping to one other member, the target, and waits for an Ack.
- Ask helpers: if no Ack arrives, the member asks k other members, the helpers, to ping the target
  too. A helper can reach the target if only the direct connection is broken.
- Suspect: if no Ack arrives before the end of the period, the member suspects the target.
- Declare dead: if the suspected member does not refute the suspicion within some periods, the other
  members declare the suspected member dead.

## How members spread updates

SWIM sends no extra messages to spread membership updates. Every Ping and every Ack also carries the
latest updates, for example “Member C is suspected”. Updates spread from member to member like
gossip.

A suspected member that hears of the suspicion can refute it. To refute a suspicion, a live member
increments its own incarnation number and announces that it is alive. Only the member itself may
increment its incarnation number.

Incarnation numbers decide between contradictory updates about one member. An update with a higher
incarnation number wins. With equal incarnation numbers, “suspected” wins over “alive”. The update
“dead” always wins and is never taken back.

## What SWIM costs, and where it fails

A ping to a crashed member costs 1 + 2k messages, because k helpers also try to reach the crashed
member. If only the first Ping is lost and all helpers succeed, the ping costs 1 + 4k messages. In a
large group, a crashed member is pinged for the first time after 1.6 periods on average.

SWIM is complete: every live member eventually learns of every crash, even if some messages are
lost. SWIM is not always accurate: a member can declare a live member dead if messages are lost or
late. No failure detector can distinguish a crashed member from a very slow member with certainty.

Helpers and the suspicion phase make false alarms rare. If each message arrives with probability q
and a member asks k helpers, a ping to a live member causes a suspicion with probability (1 − q²)(1
− q⁴)ᵏ. If 90 percent of all messages arrive and a member asks three helpers, fewer than 1 percent
of all pings to live members cause a suspicion.

## What to look for

- Set “Helpers” to 0 and drop one Ping: the pinged member is suspected and refutes the suspicion.
- Set “Helpers” to 1 and drop one Ping: the helper reaches the target, and no suspicion arises.
- Partition the network for a long time: each side declares the other side dead, and the two sides
  do not find each other again after the partition heals.

## Sources

- A. Das, I. Gupta, A. Motivala: SWIM: Scalable Weakly-consistent Infection-style Process Group
  Membership Protocol. DSN, 2002. https://doi.org/10.1109/DSN.2002.1028914
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Final, NamedTuple

from protocols.kernel import (
    FINAL,
    HELD,
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Message,
    Mutation,
    Network,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    Timing,
    View,
    Violation,
    Waits,
    choice,
    durable,
    faults,
    formula,
    ghost,
    liveness,
    param,
    quantity,
    recovered,
    safety,
    started,
    state_view,
    timeout,
    upon,
    witness,
)
from protocols.services.shortened_lists import named_or_counted

ALIVE, SUSPECT, DEAD = "alive", "suspect", "dead"
VERBS: Final = {
    ALIVE: "considers {} alive",
    SUSPECT: "suspects {}",
    DEAD: "declares {} dead",
}
SIGNS: Final = {ALIVE: "✓", SUSPECT: "?", DEAD: "×"}
WORDED_MEMBERS_MAX = 4  # the view of a larger group has room only for signs
RANDOM, ROUND_ROBIN = "random", "round-robin"
IDS = "abcdefghijklmnopqrst"
ONE_PERIOD = "period=12&until=12&do=choose:a.target:f"  # A pings F, the others ping A
ONE_PERIOD += "".join(f"&do=choose:{one}.target:a" for one in "bcde")
LISTED = 4  # a sentence only counts the updates of a message if there are more


class MemberStatus(NamedTuple):
    """The status of a member, and the incarnation of the member to which the status belongs."""

    status: str
    incarnation: int = 0

    def overrides(self, other: MemberStatus) -> bool:
        """Whether this update overrides the other one (§4.2 of the paper).

        Dead always wins; otherwise the higher incarnation wins; with equal incarnations, suspect
        wins over alive.
        """
        if DEAD in (self.status, other.status):
            return other.status != DEAD
        mine, theirs = ((one.incarnation, one.status == SUSPECT) for one in (self, other))
        return mine > theirs

    def __str__(self) -> str:
        return f"{self.status} {self.incarnation}"

    def in_words(self) -> str:
        """For a sentence: “suspected (incarnation 0)”."""
        if self.status == DEAD:
            return "dead"
        return (
            f"{'suspected' if self.status == SUSPECT else 'alive'} (incarnation {self.incarnation})"
        )

    def cell(self, *, short: bool) -> Cell:
        """“alive”, or “alive (1)” from incarnation 1 on; if `short`, “✓” or “✓1”."""
        text = SIGNS[self.status] if short else self.status
        if self.incarnation:
            text += str(self.incarnation) if short else f" ({self.incarnation})"
        return Cell(text, self.status, HELD if self.status == ALIVE else FINAL)

    def body(self) -> str:
        """The form that JSON output shows."""
        return str(self)


Updates = dict[str, MemberStatus]


class Ping(Message, label="Ping: {news}"):
    """A member asks whether the receiver is alive, for itself or for another member."""

    asker: str
    number: int
    news: Updates

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"{_updates(self.news, name_of)}Are you alive?"

    def drawn_as(self, sending: Sending) -> Arrow:
        return _with_updates(Arrow("Ping"), dict(self.news))


class PingReq(Message, label="PingReq {target}: {news}"):
    """A member that receives no Ack asks a helper to ping the target."""

    target: str
    number: int
    news: Updates

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"{_updates(self.news, name_of)}Can you ping {name_of(self.target)} for me?"

    def drawn_as(self, sending: Sending) -> Arrow:
        return _with_updates(Arrow(f"PingReq for {self.target.upper()}"), dict(self.news))


class Ack(Message, label="Ack: {news}"):
    """The pinged member answers that it is alive; a helper forwards this answer."""

    asker: str
    member: str
    number: int
    news: Updates

    def in_words(self, name_of: Callable[[str], str]) -> str:
        updates = _updates(self.news, name_of)
        own = dict(self.news).get(self.member)
        if own and own.status == ALIVE and len(self.news) <= LISTED:
            return updates.rstrip(" .")
        return f"{updates}{name_of(self.member)} is alive"

    def drawn_as(self, sending: Sending) -> Arrow:
        label = "Ack" if self.member == sending.sender else f"Ack from {self.member.upper()}"
        return _with_updates(Arrow(label, ALIVE, reply=True), dict(self.news))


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
        self.set_timer("period", self.protocol.starts[self.index], why=why_first_period())

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with incarnation {incarnation}."""
        self.incarnation, self.buried = self.incarnation + 1, set()
        self.spread(self.id)
        self.because(f"the new incarnation overrides older suspicions of {self.title}", OWN)
        self.set_timer("period", 1, why=f"{self.title} begins its first period after the restart")

    # Failure detection (§3.1)

    @timeout("period", title="period timer")
    def on_period_timeout(self) -> None:
        """{self} pings {target}."""
        changes = self.suspect_silent_target() + self.expire_suspicions()
        self.number, self.answer = self.number + 1, ""
        self.target = self.next_target()
        self.because(why_begin_period(self, changes))
        period = self.protocol.period
        self.set_timer("period", period, why=f"a period lasts {period} ticks")
        if self.target is None:
            return
        ping = Ping(self.id, self.number, self.piggyback())
        self.send(self.target, ping, why_ping(self, self.target))
        if self.protocol.k:
            self.set_timer("wait", period // 4, why=why_wait(self, self.target, period // 4))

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
        self.because(why_answer_ping(self, sender, changes))
        ack = Ack(ping.asker, self.id, ping.number, self.piggyback())
        self.send(sender, ack, why_ack(self, ping))

    @timeout("wait", title="Ack timeout", countdown=True)
    def on_ack_timeout(self) -> None:
        """{self} receives no Ack and knows no member that could help."""
        if self.target is None:  # the period ended early, and all others are declared dead
            return
        pool = [one for one in self.others if one not in {self.target, *self.dead()}]
        if pool:
            self.because(why_ask_for_help(self, self.target))
        for _ in range(min(self.protocol.k, len(pool))):
            helper = self.choose("helper", pool) if len(pool) > 1 else pool[0]
            pool.remove(helper)
            ask = PingReq(self.target, self.number, self.piggyback())
            self.send(helper, ask, why_ping_req(self, helper, ask))

    @upon(PingReq)
    def on_ping_req(self, sender: str, ask: PingReq) -> None:
        """{self} pings for {sender}."""
        changes = self.merge_updates(ask.news)
        self.because(why_help(self, sender, ask, changes))
        ping = Ping(sender, ask.number, self.piggyback())
        self.send(ask.target, ping, why_indirect_ping(self, sender, ask))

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
        self.because(why_handle_ack(self, ack, changes, is_latest=answers_latest_ping))
        if not is_for_me:
            forwarded = Ack(ack.asker, ack.member, ack.number, self.piggyback())
            self.send(ack.asker, forwarded, why_forward_ack(self, ack))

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
        why = why_no_answer(self, self.target, update)
        self.set_status(self.target, update)
        return [why]

    def expire_suspicions(self) -> list[Explanation]:
        """Declares the members dead that have been suspected for too long."""
        self.doubts = {member: left - 1 for member, left in self.doubts.items()}
        expired = [member for member, left in self.doubts.items() if left == 0]
        changes = []
        for member in expired:
            update = MemberStatus(DEAD, self.status_of(member).incarnation)
            changes.append(why_declare_dead(self, member, update))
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
        overrides = update.overrides(known)
        if self.mutated("resurrects") and update.incarnation > known.incarnation:
            overrides = True
        if not overrides:
            return []
        why = why_adopt_update(self, member, update, received)
        self.set_status(member, update)
        return [why]

    def refute(self, update: MemberStatus) -> list[Explanation]:
        """Only the suspected member itself can refute the suspicion."""
        if update.status == DEAD:
            return [why_cannot_refute(self)]
        if update.status == ALIVE or update.incarnation < self.incarnation:
            return []
        self.incarnation = update.incarnation + 1
        self.spread(self.id)
        return [why_refute(self, update)]

    def set_status(self, member: str, update: MemberStatus) -> None:
        self.view[member] = update
        self.spread(member)
        self.doubts.pop(member, None)
        if update.status == SUSPECT:
            self.doubts[member] = self.protocol.patience + 1  # plus the rest of this period
        if update.status == DEAD:
            self.buried.add(member)

    def status_of(self, member: str) -> MemberStatus:
        """What this member knows about another member."""
        return self.view.get(member, MemberStatus(ALIVE))

    def dead(self) -> set[str]:
        """The members that this member has declared dead."""
        return {one for one, standing in self.view.items() if standing.status == DEAD}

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

    # What the page shows of a member

    def shown_as(self) -> Status:
        """Whom the member suspects, otherwise whom it has declared dead."""
        missing = [self.name_of(one) for one in self.doubts or self.dead()]
        if not missing:
            detail = f"incarnation {self.incarnation}" if self.incarnation else ""
            return Status("no suspects", detail)
        whom = f"{len(missing)} members" if missing[1:] else missing[0]
        if self.doubts:
            return Status("suspecting", whom, Lasting.WAITING, "waits for a refutation", SUSPECT)
        return Status(f"sees {len(missing)} dead", "" if missing[1:] else whom)

    def waits_for(self) -> Waits | None:
        """For the Ack to the latest ping."""
        if self.answer or self.target is None:
            return None
        return Waits(f"an Ack to ping number {self.number}", (self.target,))


# Narration: the sentences for the steps above. None of them decides anything.

PAPER = "Das, Gupta & Motivala 2002"
PING = f"{PAPER}, §3.1: in each period, a member pings one other member"
HELP = f"{PAPER}, §3.1: k other members ping the target, in case only the direct path has failed"
DOUBT = f"{PAPER}, §4.2: a member that does not answer is suspected before it is declared dead"
SUSPICION = f"{PAPER}, §4.2: a suspect that does not refute the suspicion in time is declared dead"
LATER = (
    f"{PAPER}, §4.2: the update with the higher incarnation number wins; with equal numbers, "
    "suspected wins over alive; dead always wins"
)
OWN = f"{PAPER}, §4.2: only a member itself increments its incarnation number"


def why_first_period() -> str:
    return "the members begin their periods one after the other"


def why_begin_period(me: Member, changes: list[Explanation]) -> Explanation:
    whom = me.name_of(me.target) if me.target else "nobody: all other members are declared dead"
    return _step_with_changes(changes, closing=f"{me.title} pings {whom}.")


def why_ping(me: Member, target: str) -> Explanation:
    why = f"{me.title} has picked {me.name_of(target)} for its ping number {me.number}"
    return Explanation(why, PING)


def why_wait(me: Member, target: str, ticks: int) -> str:
    return f"{me.name_of(target)} should answer within {ticks} ticks"


def why_answer_ping(me: Member, sender: str, changes: list[Explanation]) -> Explanation:
    return _step_with_changes(changes, f"{me.title} answers the ping from {me.name_of(sender)}.")


def why_ack(me: Member, ping: Ping) -> Explanation:
    why = f"{me.name_of(ping.asker)} wants to know whether {me.title} is alive"
    return Explanation(why, PING)


def why_ask_for_help(me: Member, target: str) -> Explanation:
    asks = f"{me.title} receives no Ack from {me.name_of(target)} and asks for help."
    return Explanation(narration=asks)


def why_ping_req(me: Member, helper: str, ask: PingReq) -> Explanation:
    why = f"{me.name_of(ask.target)} did not answer {me.title}, but may answer {me.name_of(helper)}"
    return Explanation(why, HELP)


def why_help(me: Member, asker: str, ask: PingReq, changes: list[Explanation]) -> Explanation:
    pings = f"{me.title} pings {me.name_of(ask.target)} for {me.name_of(asker)}."
    return _step_with_changes(changes, pings)


def why_indirect_ping(me: Member, asker: str, ask: PingReq) -> Explanation:
    why = f"{me.name_of(asker)} has received no Ack from {me.name_of(ask.target)}"
    return Explanation(why, HELP)


def why_handle_ack(
    me: Member, ack: Ack, changes: list[Explanation], *, is_latest: bool
) -> Explanation:
    name = me.name_of(ack.member)
    if ack.asker != me.id:
        action = f"forwards the Ack of {name} to {me.name_of(ack.asker)}"
    elif is_latest:
        action = f"receives the Ack of {name}"
    else:
        action = "ignores a late Ack to an earlier ping"
    return _step_with_changes(changes, f"{me.title} {action}.")


def why_forward_ack(me: Member, ack: Ack) -> Explanation:
    name, asker = me.name_of(ack.member), me.name_of(ack.asker)
    return Explanation(f"{name} has answered the ping that {me.title} sent for {asker}", HELP)


def why_no_answer(me: Member, target: str, update: MemberStatus) -> Explanation:
    why = f"{me.name_of(target)} has not answered ping number {me.number} of {me.title} in time"
    return _status_change(me, target, update, why, DOUBT if update.status == SUSPECT else "")


def why_declare_dead(me: Member, member: str, update: MemberStatus) -> Explanation:
    periods = quantity(me.protocol.patience, "period")
    why = f"the suspicion has lasted for {periods} without a refutation"
    return _status_change(me, member, update, why, SUSPICION)


def why_adopt_update(
    me: Member, member: str, update: MemberStatus, received: MemberStatus
) -> Explanation:
    """The first two reasons belong to the deliberate bugs."""
    if update != received:
        why, rule = f"{me.title} has just received an Ack of {me.name_of(member)}", ""
    elif not update.overrides(me.status_of(member)):
        why, rule = "a received update has a higher incarnation", ""
    else:
        why, rule = f"a received update overrides what {me.title} knew", LATER
    return _status_change(me, member, update, why, rule)


def why_cannot_refute(me: Member) -> Explanation:
    learns = f"{me.title} learns that it has been declared dead and cannot refute this."
    return Explanation(narration=learns)


def why_refute(me: Member, suspicion: MemberStatus) -> Explanation:
    suspected = f"other members suspect {me.title} with incarnation {suspicion.incarnation}"
    why = f"{suspected}, so {me.title} announces incarnation {me.incarnation}"
    refutes = f"{me.title} refutes the suspicion with incarnation {me.incarnation}."
    return Explanation(why, OWN, refutes)


def _status_change(
    me: Member, member: str, update: MemberStatus, why: str, rule: str
) -> Explanation:
    """Call it before the change, because it names the old status."""
    name = me.name_of(member)
    change = f"changes from {me.status_of(member).in_words()} to {update.in_words()}"
    narration = f"{me.title} {VERBS[update.status].format(name)}."
    return Explanation(f"{why}; the status of {name} {change}", rule, narration)


def _step_with_changes(
    changes: list[Explanation], opening: str = "", closing: str = ""
) -> Explanation:
    """Narrates every change of a step; the last reason among them is the reason of the step."""
    why = rule = ""
    sentences = [opening]
    for change in changes:
        sentences.append(change.narration)
        if change.why:
            why, rule = change.why, change.rule
    return Explanation(why, rule, " ".join([*sentences, closing]).strip())


def _words(view: View) -> Iterator[tuple[Member, Member, MemberStatus]]:
    """What each member knows about each other member, as (member, other member, status)."""
    for one in view.each(Member):
        yield from ((one, view.get(who, Member), standing) for who, standing in one.view.items())


def _with_status(view: View, status: str, participle: str) -> str:
    """Which members have this status at live members, as a sentence; empty if none has."""
    pairs = [(one, other) for one, other, standing in _words(view) if standing.status == status]
    if not pairs:
        return ""
    members = [one for one in view.each(Member) if any(one is other for _, other in pairs)]
    if members[1:]:
        return f"{named_or_counted(members, 'members')} are {participle} by other members."
    by = named_or_counted([one for one, _ in pairs], "members")
    return f"{members[0].title} is {participle} by {by}."


def _updates(news: Mapping[str, MemberStatus], name_of: Callable[[str], str]) -> str:
    """The membership updates that a message carries, as sentences; many are only counted."""
    if len(news) > LISTED:
        return f"I send you {len(news)} membership updates. "
    return "".join(f"{name_of(one)} is {word.in_words()}. " for one, word in dict(news).items())


def _with_updates(arrow: Arrow, news: Updates) -> Arrow:
    """Adds the updates that a message carries; the worst status gives the colour."""
    if not news:
        return arrow
    member, worst = max(news.items(), key=lambda one: (ALIVE, SUSPECT, DEAD).index(one[1].status))
    label = f"{arrow.label}: {member.upper()} {worst.status}"
    if len(news) > 1:
        label += f", {quantity(len(news) - 1, 'more update')}"
    elif worst.incarnation:
        label += f", incarnation {worst.incarnation}"
    return arrow._replace(label=label, colour=worst.status)


def _member_cells(member: Member) -> dict[str, Cell]:
    short = member.protocol.n > WORDED_MEMBERS_MAX
    return {other: member.status_of(other).cell(short=short) for other in member.others}


class Swim(Protocol):
    """SWIM with suspicion; members ping random members or all members in turn."""

    title = "SWIM"
    family = "Dissemination"
    shelf = 62
    timing = Timing.PARTIAL_SYNCHRONY
    links = "messages may be lost or late, but live members may then be declared dead"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    network = Network(1, 1)
    horizon = 60
    roles = (Member,)
    layout = "clique"
    messages = (Ping, PingReq, Ack)

    n: int = param(4, lo=3, hi=20, label="Members", help="The number of members, n.")
    k: int = param(
        1, lo=0, hi=4, label="Helpers",
        help="A member that receives no Ack asks this many other members to ping the target.",
    )  # fmt: skip
    period: int = param(
        12, lo=8, hi=60, label="Ping period",
        help="Every member pings one other member once in this many ticks.",
    )  # fmt: skip
    patience: int = param(
        2, lo=1, hi=9, label="Suspicion timeout",
        help="A member that does not refute a suspicion is declared dead after this many periods.",
    )  # fmt: skip
    order: str = choice(
        RANDOM, ROUND_ROBIN, label="Ping order",
        help="A member pings the other members at random (“random”) or one after the other "
             "(“round-robin”).",
    )  # fmt: skip

    @property
    def times(self) -> int:
        """How often a member sends each update: proportional to log n."""
        return 2 * self.n.bit_length()

    @property
    def starts(self) -> list[int]:
        """When the first period of each member begins."""
        return [1 + i * (self.period - 4) // self.n for i in range(self.n)]

    def seats(self) -> list[Seat]:
        """Members A, B, C and so on."""
        return [Seat(one, Member, f"Member {one.upper()}") for one in IDS[: self.n]]

    def result_of(self, view: View) -> str:
        """Whom the live members have declared dead; otherwise whom they suspect."""
        if not view.up(Member):
            return "All members are down."
        said = _with_status(view, DEAD, "declared dead") or _with_status(view, SUSPECT, "suspected")
        if said:
            return said
        if refuting := [one for one in view.correct(Member) if one.incarnation]:
            who = named_or_counted(refuting, "members")
            return f"{who} refuted a suspicion, and no member is suspected any more."
        return "No member is suspected or declared dead."

    def tolerates(self) -> Budget:
        """Any crashes; accuracy also needs every answer to arrive within the period."""
        free = faults(Fault.DUPLICATE, Fault.RECOVER, Fault.OVERTAKE)
        return Budget(self.n, faults(Fault.CRASH), free, delay=self.period // 2)

    @formula("messages sent", "2n in each of 5 periods", source=PAPER, given="period=12&until=60")
    def usual(self) -> float:
        """One Ping and one Ack for each member in each period."""
        return 5 * 2 * self.n

    @formula(
        "messages sent", "1 + 2k for a dead member, 8 for four others", source=PAPER, over="k",
        about="One of six members has crashed", given=f"n=6&do=crash:f@0&{ONE_PERIOD}",
    )  # fmt: skip
    def for_a_dead(self) -> float:
        """One Ping, k requests to helpers and k Pings of helpers."""
        return 1 + 2 * self.k + 2 * 4

    @formula(
        "messages sent", "1 + 4k where the ping is lost, 10 for five others", source=PAPER,
        about="One ping is lost", over="k", given=f"n=6&do=drop:a~f.Ping&{ONE_PERIOD}",
    )  # fmt: skip
    def for_one_who_is_well(self) -> float:
        """One Ping; then for each helper a request, a Ping, an Ack and the forwarded Ack."""
        return 1 + 4 * self.k + 2 * 5

    @formula(
        "suspicion", "1/(1 − (1 − 1/(n−1))ⁿ⁻¹) periods", unit="tick of", exact=False,
        source="Das, Gupta, Motivala 2002", about="One member has crashed",
        given="k=0&order=random&period=12&until=72&do=crash:a@0",
    )  # fmt: skip
    def detection(self) -> float:
        """The mean tick of the first suspicion: the first ping, then one unanswered period."""
        return mean_first_ping(self.starts[1:], self.period) + self.period

    @state_view("Who suspects whom?", columns="about")
    def membership(self, view: Scene) -> Grid:
        """A member that is down has no membership list."""
        rows = view.by_node(Member, _member_cells) | {one: {} for one in view.down}
        caption = "Each row is what one member believes. A number is an incarnation."
        return Grid(rows, {one: one.upper() for one in rows}, caption=caption)

    @safety("A member that has never crashed is never declared dead", title="Accuracy")
    def accuracy(self, view: View) -> str | None:
        """No failure detector can guarantee this if messages are lost or late."""
        for one, other, standing in _words(view):
            if standing.status == DEAD and other.id not in view.faulty:
                said = f"{one.title} declares {other.title} dead, but {other.title} never crashed."
                cells = {(one.id, other.id): f"{other.title} never crashed"}
                return Violation(said, f"{one.id}.view", other.id, cells=cells)
        return None

    @safety("Only a member itself increments its incarnation number", title="Own incarnation")
    def own_incarnation(self, view: View) -> str | None:
        """No member may know a higher incarnation than the member itself has reached."""
        for one, other, standing in _words(view):
            if standing.incarnation > other.incarnation:
                known = f"{one.title} knows incarnation {standing.incarnation} of {other.title}"
                reached = f"{other.title} has only reached incarnation {other.incarnation}"
                said = f"{known}, but {reached}."
                cells = {(one.id, other.id): f"{other.title} never announced this incarnation"}
                return Violation(said, f"{one.id}.view", f"{other.id}.incarnation", cells=cells)
        return None

    @safety(
        "A live member that has declared another member dead never takes that back",
        title="Stability",
    )
    def stays_dead(self, view: View) -> str | None:
        """Other parts of a system may already have acted on the declared death."""
        for one, other, standing in _words(view):
            if other.id in one.buried and standing.status != DEAD and one.id not in view.down:
                now = VERBS[standing.status].format(other.title)
                said = f"{one.title} had declared {other.title} dead, but now {now}."
                cells = {(one.id, other.id): f"had declared {other.title} dead"}
                return Violation(said, f"{one.id}.view", cells=cells)
        return None

    @safety("A member accepts only the Ack to its latest ping", title="Matching Acks")
    def answered(self, view: View) -> str | None:
        """The Ack must come from the pinged member and name the number of the latest ping."""
        for one in view.each(Member):
            if one.answer and one.target is None:
                said = f"{one.title} waits for no Ack, but accepts the Ack to an earlier ping."
                return Violation(said, f"{one.id}.answer")
            if one.target and one.answer not in ("", f"{one.target} {one.number}"):
                target = one.name_of(one.target)
                said = f"{one.title} has sent ping number {one.number} to {target}"
                said += ", but accepts the Ack to another ping."
                cells = {(one.id, one.target): "accepted the Ack to another ping"}
                return Violation(said, f"{one.id}.answer", cells=cells)
        return None

    @liveness(
        "Every live member eventually declares each member dead that has crashed and stays down",
        title="Completeness",
    )
    def completeness(self, view: View) -> str | None:
        """The strong completeness of the literature on failure detectors."""
        blind = [one for one in view.up(Member) if not view.down <= one.dead()]
        if not blind:
            return None
        who = f"{named_or_counted(blind, 'members')} {'have' if blind[1:] else 'has'}"
        return Violation(f"{who} not declared every crashed member dead.", *(x.id for x in blind))

    @witness(
        "A situation to look for: a member suspects that another member has crashed",
        title="Suspicion",
    )
    def suspicion(self, view: View) -> str | None:
        """The suspicion may be right or wrong."""
        found = ((one, suspect) for one in view.each(Member) for suspect in one.doubts)
        return next((f"{one.title} suspects {one.name_of(who)}." for one, who in found), None)

    @witness(
        "A situation to look for: a suspected member is alive and refutes the suspicion",
        title="Refutation",
    )
    def refutation(self, view: View) -> str | None:
        """Only a refutation increments the incarnation of a member that has never crashed."""
        found = next((one for one in view.correct(Member) if one.incarnation), None)
        if not found:
            return None
        return f"{found.title} refutes the suspicion with incarnation {found.incarnation}."

    mutations = {
        "others-refute": Mutation(
            "A member refutes a suspicion on behalf of another member",
            "The suspected member may have crashed since its last answer.",
            ("own_incarnation",),
        ),
        "resurrects": Mutation(
            "A higher incarnation number makes a dead member alive again",
            "Some members consider the restarted member alive, but others still declare it dead.",
            ("stays_dead",),
        ),
        "any-ack": Mutation(
            "A member accepts any Ack as the answer to its latest ping",
            "A late Ack from one member hides the crash of another member.",
            ("answered",),
            small="n=3&k=0",
            faults=(Fault.TIMER,),
        ),
        "no-suspicion": Mutation(
            "A member that does not answer is declared dead without a suspicion phase",
            "One lost message is enough to declare a live member dead.",
            ("accuracy",),
        ),
    }

    free_play = FreePlay()
    presets = (
        Preset(
            "rumour", "A suspected member refutes the suspicion",
            "n=3&k=0&seed=6&until=27&do=drop:a~c.Ping",
            "The ping from Member A to Member C is dropped, so Members A and B suspect Member C. "
            "Member C hears of the suspicion and refutes it with incarnation 1.",
            "Set “Suspicion timeout” to 1: Member A then declares Member C dead before the "
            "refutation arrives.",
            action=Action("Set “Suspicion timeout” to 1", "&patience=1",
                ("accuracy=violated", "a.buried~c")),
        ),
        Preset(
            "helper", "An indirect ping prevents a false suspicion",
            "n=3&seed=6&until=13&do=drop:a~c.Ping",
            "The ping from Member A to Member C is dropped. Member A asks Member B for help. "
            "Member B reaches Member C, so no member suspects Member C.",
            "Drop the Ping from Member B to Member C too: Member A then suspects Member C.",
            action=Action("Drop the Ping of the helper too", "&do=drop:b~c.Ping",
                ("suspicion=holds", "a.doubts~c")),
        ),
        Preset(
            "crash", "A crashed member is detected and declared dead",
            "n=4&patience=1&seed=30&until=27&do=crash:d@0",
            "Member D has crashed and answers neither Member A nor a helper. At tick 27, all live "
            "members have declared Member D dead.",
            "Restart Member D at tick 20: the other members then consider Member D alive again.",
            action=Action("Restart Member D", "&do=recover:d@20",
                ("a.view~alive 1", "b.view~alive 1", "c.view~alive 1")),
        ),
        Preset(
            "partition", "Partition: each side declares the other dead",
            "n=4&k=0&patience=1&seed=11&until=48&do=cut:a,b/c,d@0&do=heal@36",
            "All members are alive, but a network partition makes each side declare the other side "
            "dead. After the partition heals, no member pings a member that was declared dead.",
            "Set “Suspicion timeout” to 3: no member is then declared dead before the partition "
            "heals.",
            action=Action("Set “Suspicion timeout” to 3",
                "n=4&k=0&patience=3&seed=11&until=48&do=cut:a,b/c,d@0&do=heal@36",
                ("accuracy=holds",)),
        ),
        Preset(
            "pause", "False positive: a paused member is declared dead",
            "n=3&patience=1&seed=6&until=40&do=pause:c@2-30",
            "Member C is paused until tick 30, for example by garbage collection. Members A and B "
            "declare Member C dead at ticks 25 and 26.",
            "Set “Suspicion timeout” to 2: Member C then continues early enough to refute the "
            "suspicion.",
            action=Action("Set “Suspicion timeout” to 2",
                "n=3&patience=2&seed=6&until=40&do=pause:c@2-30",
                ("accuracy=holds", "refutation=holds")),
        ),
        Preset(
            "no-suspicion", "Without suspicion, a live member is declared dead",
            "mutation=no-suspicion&n=3&k=0&seed=6&until=27&do=drop:a~c.Ping",
            "One ping to Member C is dropped. Member A does not wait for a refutation and declares "
            "Member C dead at the end of the period.",
            "Fix the bug: Member C then has time to refute the suspicion.",
            action=Action("Fix the bug", "n=3&k=0&seed=6&until=27&do=drop:a~c.Ping",
                ("accuracy=holds", "refutation=holds")),
        ),
        Preset(
            "others-refute", "Refuting for another member hides its crash",
            "mutation=others-refute&n=3&k=0&seed=28&until=27&do=drop:a~c.Ping&do=crash:c@8",
            "Member C answers a ping from Member B and then crashes. Member A suspects Member C, "
            "but Member B refutes this suspicion, although Member C is dead.",
            "Fix the bug: Member B then suspects Member C too.",
            action=Action("Fix the bug", "n=3&k=0&seed=28&until=27&do=drop:a~c.Ping&do=crash:c@8",
                ("own_incarnation=holds", "b.doubts~c")),
        ),
        Preset(
            "resurrects", "A restarted member flaps between dead and alive",
            "mutation=resurrects&n=3&k=0&patience=1&seed=1&until=42&do=crash:c@2&do=recover:c@28",
            "Members A and B have declared Member C dead. Here a restart makes a dead member "
            "alive again, so Member B considers Member C alive, then dead, then alive again.",
            "Fix the bug: Members A and B then never consider Member C alive again.",
            action=Action("Fix the bug",
                "n=3&k=0&patience=1&seed=1&until=42&do=crash:c@2&do=recover:c@28",
                ("stays_dead=holds", "a.view~dead", "b.view~dead")),
        ),
        Preset(
            "any-ack", "A late Ack hides another member's crash",
            "mutation=any-ack&n=3&k=0&seed=6&until=26&do=delay:c~a.Ack:12&do=crash:b@8",
            "Member A pings Member B, which has crashed. A late Ack from Member C arrives, and "
            "Member A mistakes this Ack for an answer from Member B.",
            "Fix the bug: Member A then suspects Member B at tick 25.",
            action=Action("Fix the bug",
                "n=3&k=0&seed=6&until=26&do=delay:c~a.Ack:12&do=crash:b@8",
                ("answered=holds", "a.doubts~b")),
        ),
    )  # fmt: skip


def mean_first_ping(starts: list[int], period: int) -> float:
    """The mean tick at which a crashed member is pinged for the first time (§3.1 of the paper).

    `starts` are the ticks at which the live members begin their first periods, in order. In every
    period, each of them pings one of the other members at random; there are len(starts) others.
    """
    miss = 1 - 1 / len(starts)
    hit = 1 - miss ** len(starts)  # in one period; it takes 1 / hit periods on average
    turn = sum(miss**i / len(starts) * tick for i, tick in enumerate(starts)) / hit
    return turn + period * (1 / hit - 1)
