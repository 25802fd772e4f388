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
    def come_up(self) -> None:
        """{self} starts and assumes that every member is alive."""
        why = "the members begin their periods one after the other"
        self.set_timer("period", self.protocol.starts[self.index], why=why)

    @recovered
    def come_back(self) -> None:
        """{self} restarts with incarnation {incarnation}."""
        self.incarnation, self.buried = self.incarnation + 1, set()
        self.tell[self.id] = self.protocol.times
        self.because(f"the new incarnation overrides older suspicions of {self.title}", OWN)
        self.set_timer("period", 1, why=f"{self.title} begins its first period after the restart")

    @timeout("period", title="period timer")
    def probe(self) -> None:
        """{self} pings {target}."""
        said = self._give_up() + self._declare_dead()
        self.number, self.answer = self.number + 1, ""
        self.target = self._next()
        period = self.protocol.period
        self.set_timer("period", period, why=f"a period lasts {period} ticks")
        if not self.target:
            self.narrate(f"{said}{self.title} pings nobody: all other members are declared dead.")
            return
        name = self.name_of(self.target)
        self.narrate(f"{said}{self.title} pings {name}.")
        why = f"{self.title} has picked {name} for its ping number {self.number}"
        self.send(self.target, Ping(self.id, self.number, self._news()), why, PING)
        if self.protocol.k:
            why = f"{name} should answer within {period // 4} ticks"
            self.set_timer("wait", period // 4, why=why)

    @timeout("wait", title="Ack timeout", countdown=True)
    def ask_helpers(self) -> None:
        """{self} receives no Ack and knows no member that could help."""
        target = self.target or ""
        name = self.name_of(target)
        pool = [one for one in self.others if one not in {target, *self.dead()}]
        for _ in range(min(self.protocol.k, len(pool))):
            helper = self.choose("helper", pool) if len(pool) > 1 else pool[0]
            pool.remove(helper)
            ask = PingReq(target, self.number, self._news())
            why = f"{name} did not answer {self.title}, but may answer {self.name_of(helper)}"
            self.send(helper, ask, why, HELP)
            self.narrate(f"{self.title} receives no Ack from {name} and asks for help.")

    @upon(Ping)
    def answer_ping(self, sender: str, ping: Ping) -> None:
        """{self} answers {sender}."""
        self._learn(ping.news, f"{self.title} answers the ping from {self.name_of(sender)}. ")
        ack = Ack(ping.asker, self.id, ping.number, self._news())
        why = f"{self.name_of(ping.asker)} wants to know whether {self.title} is alive"
        self.send(sender, ack, why, PING)

    @upon(PingReq)
    def help(self, sender: str, ask: PingReq) -> None:
        """{self} pings for {sender}."""
        name, asker = self.name_of(ask.target), self.name_of(sender)
        self._learn(ask.news, f"{self.title} pings {name} for {asker}. ")
        ping = Ping(sender, ask.number, self._news())
        self.send(ask.target, ping, f"{asker} has received no Ack from {name}", HELP)

    @upon(Ack)
    def hear(self, sender: str, ack: Ack) -> None:
        """{self} hears that {member} is alive."""
        name, asker = self.name_of(ack.member), self.name_of(ack.asker)
        if ack.asker != self.id:
            self._learn(ack.news, f"{self.title} forwards the Ack of {name} to {asker}. ")
            on = Ack(ack.asker, ack.member, ack.number, self._news())
            why = f"{name} has answered the ping that {self.title} sent for {asker}"
            self.send(ack.asker, on, why, HELP)
        elif (ack.member, ack.number) == (self.target, self.number) or self.mutated("any-ack"):
            self.answer = f"{ack.member} {ack.number}"
            self.cancel_timer("wait", why=f"{name} has answered the ping")
            self._learn(ack.news, f"{self.title} receives the Ack of {name}. ")
        else:
            self._learn(ack.news, f"{self.title} ignores a late Ack to an earlier ping. ")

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

    def status_of(self, member: str) -> MemberStatus:
        """What this member knows about another member."""
        return self.view.get(member, MemberStatus(ALIVE))

    def dead(self) -> set[str]:
        """The members that this member has declared dead."""
        return {one for one, standing in self.view.items() if standing.status == DEAD}

    def _next(self) -> str | None:
        """The next member to ping: a random one, or one that this round has not pinged yet."""
        pool = [one for one in self.others if one not in self.dead()]
        if self.protocol.order == ROUND_ROBIN:
            self.unasked = [one for one in self.unasked if one in pool] or pool
            pool = self.unasked
        target = self.choose("target", pool) if len(pool) > 1 else next(iter(pool), None)
        self.unasked = [one for one in self.unasked if one != target]
        return target

    def _give_up(self) -> str:
        """Suspects the pinged member if it has not answered; returns the sentence for this."""
        if self.target is None or self.answer:
            return ""
        status = DEAD if self.mutated("no-suspicion") else SUSPECT
        standing = MemberStatus(status, self.status_of(self.target).incarnation)
        missed = f"ping number {self.number} of {self.title}"
        why = f"{self.name_of(self.target)} has not answered {missed} in time"
        return self._take(self.target, standing, why, DOUBT if status == SUSPECT else "")

    def _declare_dead(self) -> str:
        """Declares members dead that have been suspected for too long; returns the sentences."""
        late = {one: self.status_of(one) for one, left in self.doubts.items() if left == 1}
        self.doubts = {one: left - 1 for one, left in self.doubts.items()}
        periods = quantity(self.protocol.patience, "period")
        why = f"the suspicion has lasted for {periods} without a refutation"
        dead = ((one, word._replace(status=DEAD)) for one, word in late.items())
        return "".join(self._take(one, word, why, SUSPICION) for one, word in dead)

    def _take(self, member: str, word: MemberStatus, why: str, rule: str) -> str:
        """Adopts and spreads an update if it overrides the known status; returns the sentence."""
        suspected = word.status == SUSPECT and rule == LATER
        if suspected and self.answer.startswith(member) and self.mutated("others-refute"):
            word = MemberStatus(ALIVE, word.incarnation + 1)
            why, rule = f"{self.title} has just received an Ack of {self.name_of(member)}", ""
        before = self.status_of(member)
        again = self.mutated("resurrects") and word.incarnation > before.incarnation
        if not (word.overrides(before) or again):
            return ""
        if not word.overrides(before):
            why, rule = "a received update has a higher incarnation", ""
        change = f"changes from {before.in_words()} to {word.in_words()}"
        self.because(f"{why}; the status of {self.name_of(member)} {change}", rule)
        self.view[member] = word
        self.tell[member] = self.protocol.times
        self.doubts.pop(member, None)
        if word.status == SUSPECT:
            self.doubts[member] = self.protocol.patience + 1  # plus the rest of this period
        if word.status == DEAD:
            self.buried.add(member)
        return f"{self.title} {VERBS[word.status].format(self.name_of(member))}. "

    def _news(self) -> Updates:
        """The updates that the next message carries; each is sent a limited number of times."""
        own = MemberStatus(ALIVE, self.incarnation)
        news = {one: self.view.get(one, own) for one in self.tell}
        self.tell = {one: left - 1 for one, left in self.tell.items() if left > 1}
        return news

    def _learn(self, news: Updates, said: str) -> None:
        """Adopts every update that overrides the known status; refutes a suspicion of itself."""
        for member, word in dict(news).items():
            if member == self.id:
                said += self._refute(word)
            else:
                why = f"a received update overrides what {self.title} knew"
                said += self._take(member, word, why, LATER)
        self.narrate(said.strip())

    def _refute(self, word: MemberStatus) -> str:
        """Only the suspected member itself can refute the suspicion."""
        if word.status == DEAD:
            return f"{self.title} learns that it has been declared dead and cannot refute this. "
        if word.status == ALIVE or word.incarnation < self.incarnation:
            return ""
        self.incarnation = word.incarnation + 1
        self.tell[self.id] = self.protocol.times
        suspected = f"other members suspect {self.title} with incarnation {word.incarnation}"
        self.because(f"{suspected}, so {self.title} announces incarnation {self.incarnation}", OWN)
        return f"{self.title} refutes the suspicion with incarnation {self.incarnation}. "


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
            if one.answer not in ("", f"{one.target} {one.number}"):
                target = one.name_of(one.target or "")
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
                ("not accuracy", "a.buried~c")),
        ),
        Preset(
            "helper", "An indirect ping prevents a false suspicion",
            "n=3&seed=6&until=13&do=drop:a~c.Ping",
            "The ping from Member A to Member C is dropped. Member A asks Member B for help. "
            "Member B reaches Member C, so no member suspects Member C.",
            "Drop the Ping from Member B to Member C too: Member A then suspects Member C.",
            action=Action("Drop the Ping of the helper too", "&do=drop:b~c.Ping",
                ("suspicion", "a.doubts~c")),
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
                "n=4&k=0&patience=3&seed=11&until=48&do=cut:a,b/c,d@0&do=heal@36", ("accuracy",)),
        ),
        Preset(
            "pause", "False positive: a paused member is declared dead",
            "n=3&patience=1&seed=6&until=40&do=pause:c@2-30",
            "Member C is paused until tick 30, for example by garbage collection. Members A and B "
            "declare Member C dead at ticks 25 and 26.",
            "Set “Suspicion timeout” to 2: Member C then continues early enough to refute the "
            "suspicion.",
            action=Action("Set “Suspicion timeout” to 2",
                "n=3&patience=2&seed=6&until=40&do=pause:c@2-30", ("accuracy", "refutation")),
        ),
        Preset(
            "no-suspicion", "Without suspicion, a live member is declared dead",
            "mutation=no-suspicion&n=3&k=0&seed=6&until=27&do=drop:a~c.Ping",
            "One ping to Member C is dropped. Member A does not wait for a refutation and declares "
            "Member C dead at the end of the period.",
            "Fix the bug: Member C then has time to refute the suspicion.",
            action=Action("Fix the bug", "n=3&k=0&seed=6&until=27&do=drop:a~c.Ping",
                ("accuracy", "refutation")),
        ),
        Preset(
            "others-refute", "Refuting for another member hides its crash",
            "mutation=others-refute&n=3&k=0&seed=28&until=27&do=drop:a~c.Ping&do=crash:c@8",
            "Member C answers a ping from Member B and then crashes. Member A suspects Member C, "
            "but Member B refutes this suspicion, although Member C is dead.",
            "Fix the bug: Member B then suspects Member C too.",
            action=Action("Fix the bug", "n=3&k=0&seed=28&until=27&do=drop:a~c.Ping&do=crash:c@8",
                ("own_incarnation", "b.doubts~c")),
        ),
        Preset(
            "resurrects", "A restarted member flaps between dead and alive",
            "mutation=resurrects&n=3&k=0&patience=1&seed=1&until=42&do=crash:c@2&do=recover:c@28",
            "Members A and B have declared Member C dead. Here a restart makes a dead member "
            "alive again, so Member B considers Member C alive, then dead, then alive again.",
            "Fix the bug: Members A and B then never consider Member C alive again.",
            action=Action("Fix the bug",
                "n=3&k=0&patience=1&seed=1&until=42&do=crash:c@2&do=recover:c@28",
                ("stays_dead", "a.view~dead", "b.view~dead")),
        ),
        Preset(
            "any-ack", "A late Ack hides another member's crash",
            "mutation=any-ack&n=3&k=0&seed=6&until=26&do=delay:c~a.Ack:12&do=crash:b@8",
            "Member A pings Member B, which has crashed. A late Ack from Member C arrives, and "
            "Member A mistakes this Ack for an answer from Member B.",
            "Fix the bug: Member A then suspects Member B at tick 25.",
            action=Action("Fix the bug",
                "n=3&k=0&seed=6&until=26&do=delay:c~a.Ack:12&do=crash:b@8",
                ("answered", "a.doubts~b")),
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
