"""Generals sign their orders, so that a traitor cannot misreport what another general said.

## The idea

A commander sends an order to his lieutenants, and some of the generals are traitors. All loyal
lieutenants must obey the same order (IC1). If the commander is loyal, every loyal lieutenant must
obey the commander's order (IC2).

In this protocol, every general signs what he sends, and nobody can forge a signature. A traitor
commander can still sign two different orders. A traitor lieutenant can still withhold an order from
the others. No traitor can claim that a loyal commander gave another order.

## The algorithm SM(m)

SM stands for “signed messages”. The number m is the largest number of traitors that SM(m)
tolerates, and SM(m) takes m + 1 rounds.

In round 1, the commander signs an order and sends it to every lieutenant. A lieutenant who receives
a new order adds his own signature and, in the next round, shows the order to every lieutenant who
has not signed it yet.

After the last round, every lieutenant decides. A lieutenant who holds exactly one order obeys the
order. A lieutenant who holds no order, or two different orders, retreats.

## Every message must arrive in time

The algorithm assumes that every message arrives within its round. A lieutenant cannot tell a late
or lost order from a traitor who sends nothing. If messages are late, one loyal lieutenant may miss
an order that the others obey, and signatures do not help.

## Why all loyal lieutenants agree

Every order that one loyal lieutenant receives also reaches all other loyal lieutenants. A loyal
lieutenant who receives an order before the last round still has time to show the order to the
others. An order that arrives in the last round carries m + 1 signatures. At most m generals are
traitors, so one of the m + 1 signatures belongs to a loyal general, who has already shown the order
to the others.

All loyal lieutenants therefore hold the same set of orders and make the same decision. This holds
for any number of generals. Three generals can tolerate one traitor with signatures, but not without
signatures.

## Why lieutenants count the signatures

A lieutenant accepts an order in round 3 only if the order carries three signatures. If lieutenants
did not count the signatures, a traitor could hide an order and show it to only one lieutenant in
the last round. A lieutenant has no time to show the others an order that arrives in the last round.
To delay an order by one round, the traitors need the signature of one more traitor.

## How this model differs from its source

This model follows the algorithm SM(m) of Lamport, Shostak and Pease (1982). In the paper, a
lieutenant relays a new order immediately; here he waits for the next round. The paper allows any
fixed rule for choosing between two different orders; here, a lieutenant retreats. The paper lets
traitors forge each other's signatures. Parley's traitors are weaker: a lieutenant cannot change an
order even if the commander is a traitor too. Parley also lets you delay or drop a loyal general's
message, although the paper's proof assumes that this never happens.

## What to look for

- If the commander signs two different orders, the two signatures prove to every lieutenant that the
  commander is a traitor.
- A traitor lieutenant cannot change an order, and can only refuse to show the order to others.
- With more than m traitors, a hidden order can appear in the last round and make the loyal
  lieutenants disagree.
- If all generals are loyal, n generals send (n - 1)² messages for every m above 0, because no
  lieutenant relays the same order twice.

## Sources

- L. Lamport, R. Shostak, M. Pease: The Byzantine Generals Problem. ACM Transactions on Programming
  Languages and Systems 4(3), 1982. Section 4. https://doi.org/10.1145/357172.357176
- D. Dolev, H. R. Strong: Authenticated Algorithms for Byzantine Agreement. SIAM Journal on
  Computing 12(4), 1983. https://doi.org/10.1137/0212045
"""

from __future__ import annotations

from protocols.kernel import (
    Budget,
    FreePlay,
    Lie,
    Message,
    View,
    choice,
    formula,
    param,
    safety,
    strategy,
    switch,
)

from .._shared.common.shared_accidents import accidents_of
from .._shared.generals import generals
from .._shared.generals.generals import ATTACK, COMMANDER, RETREAT
from .._shared.generals.generals_model import RelayingGenerals, faulty_generals
from . import display, situation
from .narration import PAPER
from .presets import PRESETS
from .rules import Commander, Lieutenant, Signed


@strategy
def confide(lie: Lie) -> Message | None:
    """Shows each order to only one general. That is the first one who has not signed it."""
    assert isinstance(lie.message, Signed)
    fresh = [other for other in lie.node.everyone if other not in lie.message.chain]
    return lie.message if lie.to == fresh[0] else None


def _has_loyal_order(_: object, view: View) -> bool:
    return COMMANDER not in view.traitors and any(one.orders for one in view.correct(Lieutenant))


class SignedGenerals(RelayingGenerals, parts=(display, situation)):
    """The algorithm SM(m) for signed messages: its nodes, parameters, properties and presets."""

    title = "Signed generals"
    family = "Agreement"
    shelf = 12
    links = "reliable; nobody can forge a signature; a missing message is noticed after the round"
    roles = (Commander, Lieutenant)
    messages = (Signed,)
    own_strategies = (confide,)
    compare = ("byzantine-generals",)
    accidents = accidents_of("signed-generals")

    n: int = param(
        4, lo=3, hi=8, label="Generals", help="The number of generals, including the commander."
    )
    m: int = param(
        1, lo=0, hi=4, varied=(2,), label="Rounds of relaying",
        help="After the commander's order, the lieutenants show new orders to each other for this "
        "many rounds (the m of SM(m)).",
    )  # fmt: skip
    order: str = choice(
        ATTACK, RETREAT, label="Order",
        help="A loyal commander sends this order to every lieutenant.",
    )  # fmt: skip
    check_length: bool = switch(
        True, label="Count the signatures",
        help="If this is off, a lieutenant accepts an order in any round, even if it carries too "
        "few signatures.",
    )  # fmt: skip

    def _limit_of_budget(self) -> str:
        return f"{self.m + 1} round{'s' * (self.m > 0)}"

    def tolerates(self) -> Budget:
        """Up to m faulty generals among any number of generals.

        If the lieutenants do not count signatures, at most one. Two traitors can then divide the
        loyal lieutenants: a commander who signs two orders, and a lieutenant who hides one of them.
        """
        return faulty_generals(self.m if self.check_length else min(self.m, 1))

    @formula(
        "messages sent",
        "(n−1)², however large m",
        source=PAPER,
        about="There are n generals, and all of them are loyal",
    )
    def messages_sent(self) -> float:
        """The commander and each lieutenant send the order once; with m = 0 only the commander."""
        return (self.n - 1) ** (2 if self.m else 1)

    ic1 = generals.ic1
    ic2 = generals.ic2
    decided = generals.decided

    @safety(
        "No loyal lieutenant ever holds a proof that a loyal commander is a traitor",
        title="Unforgeability",
        premise=_has_loyal_order,
    )
    def proof(self, view: View) -> str | None:
        """Nobody can forge a second order with the signature of a loyal commander."""
        if COMMANDER in view.traitors:
            return None
        misled = next((one for one in view.correct(Lieutenant) if one.proved_traitor), None)
        held = "holds two different orders signed by the loyal commander"
        return f"{misled.title} {held}." if misled else None

    free_play = FreePlay("net=3", button=False, introduction="two-orders")

    presets = PRESETS
