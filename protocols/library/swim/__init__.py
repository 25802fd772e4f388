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
  too. A helper can still reach the target if the fault is in the direct link between the member and
  the target.
- Suspect: if no Ack arrives before the end of the period, the member suspects the target.
- Declare dead: if the suspected member does not refute the suspicion within a set number of
  periods, the other members declare the suspected member dead.

## How members spread updates

SWIM sends no extra messages to spread membership updates. Every Ping and every Ack also carries the
latest updates, for example “Member C is suspected”. Updates spread from member to member like
gossip.

A suspected member that hears of the suspicion can refute it. To refute a suspicion, a live member
increments its own incarnation number and announces that it is alive. Only the member itself may
increment its incarnation number.

Incarnation numbers decide between contradictory updates about one member. Of two updates about one
member, the update with the higher incarnation number wins. With equal incarnation numbers,
“suspected” wins over “alive”. The update “dead” always wins and is final.

## How a member rejoins

In the paper, a member that was declared dead stays dead; the paper does not treat restarts. The
library memberlist, which Serf and Consul use, lets dead members return: the update “alive” with a
higher incarnation number wins over “dead”, but a suspicion never does. An update about an older
incarnation is ignored. Serf also tries regularly to reconnect to failed members, so the two sides
of a partition find each other again.

The parameter “Members can rejoin” turns on memberlist's rule for “dead” and Serf's reconnection
attempts. With this parameter on, in each period a member sends a Reconnect message to one member
that it has declared dead. If the receiver of the Reconnect is running, it answers with a higher
incarnation number. When Serf reconnects, the two members exchange their whole membership lists
instead.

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

## How this model differs from its source

This model follows Das, Gupta and Motivala (2002). In the paper, a member also stops suspecting
another member when that member answers a ping. Here only a higher incarnation number ends a
suspicion. The paper limits the number of updates in one message; here a message carries all recent
updates. No member joins or leaves the group. A member persists its incarnation number and
increments it at a restart. If a member hears that it is suspected with an old incarnation number,
it announces its current number again. “Members can rejoin” comes from memberlist and Serf, not from
the paper. Here, a suspicion of a higher incarnation replaces an earlier suspicion and starts its
waiting time again, and “dead” with a higher incarnation replaces “dead”. In both cases, memberlist
keeps the earlier entry.

## What to look for

- Set “Helpers” to 0 and drop one Ping: the pinged member is suspected and refutes the suspicion.
- Set “Helpers” to 1 and drop one Ping: the helper reaches the target, and no suspicion arises.
- Partition the network for a long time: each side declares the other side dead. After the
  partition heals, the two sides find each other again only if “Members can rejoin” is on.

## Sources

- A. Das, I. Gupta, A. Motivala: SWIM: Scalable Weakly-consistent Infection-style Process Group
  Membership Protocol. DSN, 2002. https://doi.org/10.1109/DSN.2002.1028914
- HashiCorp: memberlist, state.go. https://github.com/hashicorp/memberlist
- HashiCorp: Serf, serf/serf.go. https://github.com/hashicorp/serf
"""

from __future__ import annotations

from collections.abc import Iterator

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    choice,
    faults,
    formula,
    liveness,
    param,
    safety,
    switch,
    witness,
)

from .._shared.texts.shortened_lists import named_or_counted
from . import display, lies, situation
from .member_status import DEAD, MemberStatus
from .narration import PAPER, VERBS
from .presets import PRESETS
from .rules import RANDOM, ROUND_ROBIN, Ack, Member, Ping, PingReq, Reconnect, Rejoin

IDS = "abcdefghijklmnopqrst"
ONE_PERIOD = "period=12&until=12&do=choose:a.target:f"  # A pings F, the others ping A
ONE_PERIOD += "".join(f"&do=choose:{one}.target:a" for one in "bcde")


def _has_pinged_correct_member(_: object, view: View) -> bool:
    return any(one.target and one.target not in view.faulty for one in view.honest(Member))


def _has_update(_: object, view: View) -> bool:
    return any(one.view for one in view.honest(Member))


def _has_final_verdict(protocol: Swim, view: View) -> bool:
    is_final = not protocol.rejoin or protocol.mutated("resurrects")
    return is_final and any(one.buried for one in view.up(Member))


def _has_answer(_: object, view: View) -> bool:
    return any(one.answer for one in view.honest(Member))


def _has_crash_to_detect(_: object, view: View) -> bool:
    return bool(view.down and view.up(Member))


class Swim(Protocol, parts=(display, lies, situation)):
    """SWIM with suspicion; members ping random members or all members in turn."""

    title = "SWIM"
    family = "Dissemination"
    shelf = 62
    timing = Timing.SYNCHRONOUS
    links = "messages may be lost or late, but live members may then be declared dead"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    horizon = 60
    roles = (Member,)
    layout = "clique"
    messages = (Ping, PingReq, Ack, Reconnect, Rejoin)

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
        help="A member picks its next target at random (“random”) or in a fixed order "
             "(“round-robin”).",
    )  # fmt: skip
    rejoin: bool = switch(
        False, label="Members can rejoin", added=True,
        help="A member that was declared dead can return with a higher incarnation number, as in "
             "memberlist and Serf.",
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

    def statuses(self, view: View) -> Iterator[tuple[Member, Member, MemberStatus]]:
        """What each member knows about each other member, as (member, other member, status)."""
        for one in view.honest(Member):
            for who, standing in one.view.items():
                yield one, view.get(who, Member), standing

    @safety(
        "A member that has never crashed is never declared dead",
        title="Accuracy",
        premise=_has_pinged_correct_member,
    )
    def accuracy(self, view: View) -> str | None:
        """No failure detector can guarantee this if messages are lost or late."""
        for one, other, standing in self.statuses(view):
            if standing.status == DEAD and other.id not in view.faulty:
                said = f"{one.title} declares {other.title} dead, but {other.title} never crashed."
                cells = {(one.id, other.id): f"wrongly declares {other.title} dead"}
                return Violation(said, f"{one.id}.view", other.id, cells=cells)
        return None

    @safety(
        "No member increments another member's incarnation number",
        title="Own incarnation",
        premise=_has_update,
    )
    def own_incarnation(self, view: View) -> str | None:
        """No member may know a higher incarnation than the member itself has reached."""
        for one, other, standing in self.statuses(view):
            if other.id not in view.traitors and standing.incarnation > other.incarnation:
                known = f"{one.title} knows incarnation {standing.incarnation} of {other.title}"
                reached = f"{other.title} has only reached incarnation {other.incarnation}"
                said = f"{known}, but {reached}."
                cells = {(one.id, other.id): f"{other.title} never announced this incarnation"}
                return Violation(said, f"{one.id}.view", f"{other.id}.incarnation", cells=cells)
        return None

    @safety(
        "A live member that has declared another member dead never considers it alive again, "
        "unless members can rejoin",
        title="Stability",
        premise=_has_final_verdict,
    )
    def stays_dead(self, view: View) -> str | None:
        """Other parts of a system may already have acted on the declared death."""
        for one, other, standing in self.statuses(view):
            if other.id in one.buried and standing.status != DEAD and one.id not in view.down:
                now = VERBS[standing.status].format(other.title)
                said = f"{one.title} had declared {other.title} dead, but now {now}."
                cells = {(one.id, other.id): f"had declared {other.title} dead"}
                return Violation(said, f"{one.id}.view", cells=cells)
        return None

    @safety(
        "A member accepts only the Ack to its latest ping",
        title="Matching Acks",
        premise=_has_answer,
    )
    def answered(self, view: View) -> str | None:
        """The Ack must come from the pinged member and name the number of the latest ping."""
        for one in view.honest(Member):
            if one.answer and one.target is None:
                said = f"{one.title} waits for no Ack, but accepts the Ack to an earlier ping."
                return Violation(said, f"{one.id}.answer")
            if one.target and one.answer not in ("", f"{one.target} {one.number}"):
                target = one.name_of(one.target)
                said = f"{one.title} has sent ping number {one.number} to {target}"
                said += ", but accepts the Ack to another ping."
                cells = {(one.id, one.target): "accepted the Ack to another ping"}
                answer = f"{one.id}.answer"
                return Violation(said, answer, cells=cells, steps=dict.fromkeys(cells, answer))
        return None

    @liveness(
        "Every live member eventually declares each member dead that has crashed and stays down",
        title="Completeness",
        premise=_has_crash_to_detect,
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

    # A crash is detected in about 30 ticks.
    free_play = FreePlay("period=9&patience=1&rejoin=1", introduction="crash")

    presets = PRESETS


def mean_first_ping(starts: list[int], period: int) -> float:
    """The mean tick at which a crashed member is pinged for the first time (§3.1 of the paper).

    `starts` are the ticks at which the live members begin their first periods, in order. In every
    period, each of them pings one of the other members at random; there are len(starts) others.
    """
    miss = 1 - 1 / len(starts)
    hit = 1 - miss ** len(starts)  # in one period; it takes 1 / hit periods on average
    turn = sum(miss**i / len(starts) * tick for i, tick in enumerate(starts)) / hit
    return turn + period * (1 / hit - 1)
