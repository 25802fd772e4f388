"""Loyal generals agree on one order although some generals are traitors who lie.

## The idea

Several generals surround a city. The loyal generals must either all attack or all retreat. One
general, the commander, gives the order. The other generals are called lieutenants. The generals can
communicate only by messenger. A traitor may tell one general to attack and another general to
retreat.

The generals stand for computers that must agree on one value. A traitor stands for a computer with
a Byzantine fault: because of a defect or an attack, the computer sends wrong or contradictory
messages.

A solution must meet two conditions. Agreement (IC1) means that all loyal lieutenants obey the same
order. Validity (IC2) means that every loyal lieutenant obeys the commander's order if the commander
is loyal.

## The algorithm OM(m)

OM stands for “oral messages”. Oral messages carry no signatures, so a traitor can misreport what
another general said. The number m says how many traitors the algorithm OM(m) should tolerate.

In round 1, the commander sends his order to every lieutenant. In round 2, every lieutenant reports
the commander's order to all other lieutenants. In each round after round 2, the lieutenants relay
the reports of the previous round.

To tolerate m traitors, the generals need m + 1 rounds. After the last round, every lieutenant
follows the majority of the orders that were reported to him. A lieutenant retreats if the votes are
tied. A missing message counts as a vote for retreat.

With m = 1, a lieutenant counts one vote from the commander and one vote from each other lieutenant.
With m = 2, the lieutenants also relay each other's votes: Lieutenant 3 tells Lieutenant 1 what
Lieutenant 2 said. Lieutenant 1 then takes the majority of all reports about Lieutenant 2 as the
vote of Lieutenant 2. The final decision is therefore a majority of majorities.

## Every message must arrive in time

The algorithm assumes that every message arrives within its round. A lieutenant cannot tell a late
or lost message from a traitor who sends nothing, and counts the missing message as “retreat”. One
late or lost message and one traitor together can therefore make the algorithm fail with four
generals.

## Why four generals tolerate one traitor

Suppose that one of three lieutenants lies and the commander is loyal. Each loyal lieutenant then
has two true votes: the commander's order and the report of the other loyal lieutenant. Two true
votes outnumber the one false report.

If the commander is the only traitor, all three lieutenants are loyal and report truthfully which
order the commander gave them. The three lieutenants count the same three votes, and therefore make
the same decision.

## Why three generals do not tolerate one traitor

Suppose that the commander tells Lieutenant 1 to attack, and Lieutenant 2 reports that the commander
said “retreat”. Lieutenant 1 cannot find out whether Lieutenant 2 lies or the commander gave two
different orders. Lieutenant 1 receives the same messages in both cases, and therefore makes the
same decision in both cases.

Lieutenant 1 must obey the order to attack, because the commander may be loyal. Lieutenant 2 must
obey an order to retreat, because the commander may be loyal. A traitor commander who tells one
lieutenant to attack and the other to retreat therefore makes the two loyal lieutenants disagree.

No algorithm without signatures can meet both conditions, IC1 and IC2, if one of three generals is a
traitor. In general, m traitors can be tolerated only among more than 3m generals: four generals for
one traitor, seven for two, ten for three.

## What the agreement costs

The number of messages grows exponentially with m. OM(1) sends 9 messages among four generals, OM(2)
sends 156 messages among seven, and OM(3) sends 3,609 messages among ten. Signed orders need fewer
generals and fewer messages, as the protocol “Signed generals” shows.

## How this model differs from its source

This model follows the algorithm OM(m) of Lamport, Shostak and Pease (1982). The paper defines OM(m)
by recursion; Parley runs all recursive calls of the same depth in one round. Parley also lets you
delay or drop a loyal general's message, which the paper's proof excludes. A message that misses its
round is discarded. Every general can reach every other general: the paper's variant for missing
links is left out.

## What to look for

- Three loyal generals outvote one traitor, but not if a report between two loyal lieutenants is
  lost as well.
- A traitor commander cannot divide three loyal lieutenants. The traitor commander only chooses
  whether all three lieutenants attack or all three retreat.
- Seven generals need two rounds of relaying to tolerate two traitors. With only one round of
  relaying, two traitors can divide the loyal lieutenants.

## Sources

- L. Lamport, R. Shostak, M. Pease: The Byzantine Generals Problem. ACM Transactions on Programming
  Languages and Systems 4(3), 1982. https://doi.org/10.1145/357172.357176
- M. Pease, R. Shostak, L. Lamport: Reaching Agreement in the Presence of Faults. Journal of the ACM
  27(2), 1980. https://doi.org/10.1145/322186.322188
"""

from __future__ import annotations

from math import perm

from protocols.kernel import (
    Budget,
    FreePlay,
    Lie,
    Message,
    View,
    choice,
    formula,
    param,
    strategy,
)

from .._shared.common.shared_accidents import accidents_of
from .._shared.generals import generals
from .._shared.generals.generals import ATTACK, RETREAT
from .._shared.generals.generals_model import RelayingGenerals, faulty_generals
from . import display, situation
from .narration import PAPER
from .presets import PRESETS
from .rules import Commander, Lieutenant, Order


@strategy
def always_attack(lie: Lie) -> Message | None:
    """Says attack in every message."""
    return lie.message.but(value=ATTACK)


@strategy
def always_retreat(lie: Lie) -> Message | None:
    """Says retreat in every message."""
    return lie.message.but(value=RETREAT)


@strategy
def mislead(lie: Lie) -> Message | None:
    """Tells the opposite order. A commander tells it only to lieutenants with odd numbers."""
    assert isinstance(lie.message, Order)
    # A commander who told everyone the same lie would act like a loyal one with the other order.
    if len(lie.message.path) == 1 and int(lie.to) % 2 == 0:
        return lie.message
    return lie.message.but(value=RETREAT if lie.message.value == ATTACK else ATTACK)


class ByzantineGenerals(RelayingGenerals, parts=(display, situation)):
    """The algorithm OM(m) for oral messages: its nodes, parameters, properties and presets."""

    title = "Byzantine generals"
    family = "Agreement"
    shelf = 10
    links = "reliable; the receiver knows the sender and notices a missing message after the round"
    roles = (Commander, Lieutenant)
    messages = (Order,)
    own_strategies = (always_attack, always_retreat, mislead)
    accidents = accidents_of("byzantine-generals")

    n: int = param(
        4, lo=3, hi=10, label="Generals", help="The number of generals, including the commander."
    )
    m: int = param(
        1, lo=0, hi=3, label="Rounds of relaying",
        help="After the commander's order, the lieutenants relay reports for this many rounds "
        "(the m of OM(m)).",
    )  # fmt: skip
    order: str = choice(
        ATTACK, RETREAT, label="Order",
        help="A loyal commander sends this order to every lieutenant.",
    )  # fmt: skip

    def tolerates(self) -> Budget:
        """The largest number k of faulty generals with k ≤ m and n > 2k + m (the paper's Lemma 1).

        For n > 3m this is m. With fewer generals, a larger m tolerates fewer traitors: in each
        further round, fewer lieutenants are left who can confirm a report.
        """
        return faulty_generals(max(0, min(self.m, (self.n - self.m - 1) // 2)))

    def _collusion(self, view: View) -> list[str]:
        return situation.collusion(self, view)

    @formula(
        "messages sent", "Σ (n−1)(n−2)…(n−k), k = 1 … m+1", source=PAPER,
        about="There are n generals and m rounds of relaying, and all generals are loyal",
    )  # fmt: skip
    def messages_sent(self) -> float:
        """One message for each sequence of 1 to m + 1 different lieutenants: relayers, receiver."""
        return sum(perm(self.n - 1, k) for k in range(1, self.m + 2))

    ic1 = generals.ic1
    ic2 = generals.ic2
    decided = generals.decided

    free_play = FreePlay("net=3", strategy="mislead", introduction="one-liar")

    presets = PRESETS
