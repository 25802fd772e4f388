"""Byzantine generals: how things stand, and the classic faults."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import NetworkView, Problem, View, situation, try_this

from .._shared.generals.generals import ATTACK, COMMANDER, RETREAT
from .._shared.generals.generals_situation import situation_of_generals
from .._shared.generals.timely_delivery import with_assumption
from .narration import values_and_majority
from .rules import Lieutenant, Order

if TYPE_CHECKING:
    from . import ByzantineGenerals

TRAITORS_MAX: Final = 2
"""that the way out makes room for; three traitors take ten generals and 3,609 messages"""

VIOLATION_MAX_CHARS = 102  # leaves room for “Broken: ”


@situation
def how_things_stand(protocol: ByzantineGenerals, view: NetworkView) -> str | Problem:
    said = situation_of_generals(
        protocol,
        view,
        is_relaying=_is_relaying(view),
        generals_for=lambda traitors: 3 * traitors + 1 if traitors <= TRAITORS_MAX else None,
        lacks_order=lambda one: not one.decision and (COMMANDER,) not in one.heard,
    )
    if (untimely := with_assumption(said, view)) != said:
        return untimely
    if isinstance(said, Problem) and view.broken == {"ic2"}:
        return said._replace(sentence=_outvoted(protocol, view) or said.sentence)
    return said


def _is_relaying(view: NetworkView) -> bool:
    if any(len(path) > 1 for one in view.each(Lieutenant) for path in one.heard):
        return True
    return any(len(one.message.path) > 1 for one in view.in_flight(Order))


def _outvoted(protocol: ByzantineGenerals, view: NetworkView) -> str:
    """The votes of the only loyal lieutenant who disobeys the loyal commander; else empty."""
    odd = [one for one in view.correct(Lieutenant) if one.decision not in (None, protocol.order)]
    if len(odd) != 1 or COMMANDER in view.faulty:
        return ""
    counted = values_and_majority(odd[0].votes((COMMANDER,)), str(odd[0].decision))
    said = f"{odd[0].title} disobeys a loyal commander: {counted}."
    return said if len(said) <= VIOLATION_MAX_CHARS else ""


def collusion(protocol: ByzantineGenerals, view: View) -> list[str]:
    """How two or more traitors break OM(1), if they can. Each lieutenant counts n - 1 votes."""
    traitors = sorted(view.traitors)
    loyal = [str(one) for one in range(1, protocol.n) if str(one) not in traitors]
    if protocol.m != 1 or len(traitors) < 2 or not loyal:
        return []
    if COMMANDER not in traitors:
        # The traitors can only outvote the loyal lieutenants. A tie means retreat.
        lie = RETREAT if protocol.order == ATTACK else ATTACK
        is_enough = len(traitors) >= len(loyal) + (lie == ATTACK)
        return [f"traitor:{one}:always_{lie}" for one in traitors] if is_enough else []
    if len(loyal) < 2:
        return []
    # The commander leaves attack short of a majority. The other traitors add their votes for
    # attack at only one lieutenant.
    attacks = [(COMMANDER, one) for one in loyal[: (protocol.n - 1) // 2]]
    attacks += [(one, loyal[0]) for one in traitors if one != COMMANDER]
    return [
        *(f"traitor:{one}:always_retreat" for one in traitors),
        *(f"say:{sender}~{receiver}.Order:value={ATTACK}" for sender, receiver in attacks),
    ]


@try_this("One of only three generals lies", "situation=Broken", when="start", given="n=3&m=1")
def three_generals(protocol: ByzantineGenerals, view: NetworkView) -> list[str]:
    return ["traitor:2:flip"]


@try_this(
    "The commander gives different orders", "situation=plain",
    "situation~although the commander is a traitor", when="start",
    saved="The commander lied. The lieutenants relayed his orders, so all had the same values.",
)  # fmt: skip
def two_faced_commander(protocol: ByzantineGenerals, view: NetworkView) -> list[str]:
    return [f"traitor:{COMMANDER}:mislead"]


@try_this(
    "One lieutenant lies", "situation=plain",
    "situation~as the commander has ordered", when="start",
    saved="Lieutenant 2 lied about the order. The majority of the values was still for the order.",
)  # fmt: skip
def lying_lieutenant(protocol: ByzantineGenerals, view: NetworkView) -> list[str] | str:
    return ["traitor:2:mislead"] if protocol.m else "The lieutenants relay nothing."
