"""Byzantine generals: how things stand, and the classic faults."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import NetworkView, Problem, quantity, situation, try_this
from protocols.services.generals import COMMANDER
from protocols.services.generals_situation import situation_of_generals

from .rules import Lieutenant

if TYPE_CHECKING:
    from . import ByzantineGenerals

TRAITORS_MAX: Final = 2
"""that the way out makes room for; three traitors take ten generals and 3,609 messages"""


@situation
def how_things_stand(protocol: ByzantineGenerals, view: NetworkView) -> str | Problem:
    has_order = [(COMMANDER,) in one.heard for one in view.correct(Lieutenant)]
    said = situation_of_generals(
        protocol,
        view,
        is_relaying=protocol.m > 0 and all(has_order),
        generals_for=lambda traitors: 3 * traitors + 1 if traitors <= TRAITORS_MAX else None,
    )
    if isinstance(said, Problem) and view.broken == {"ic2"}:
        return said._replace(sentence=_outvoted(protocol, view) or said.sentence)
    return said


def _outvoted(protocol: ByzantineGenerals, view: NetworkView) -> str:
    """The votes of the only loyal lieutenant who disobeys the loyal commander; else empty."""
    odd = [one for one in view.correct(Lieutenant) if one.decision not in (None, protocol.order)]
    if len(odd) != 1 or COMMANDER in view.faulty:
        return ""
    votes = odd[0].votes((COMMANDER,))
    count = votes.count(protocol.order)
    tie = ", and a tie means retreat" if 2 * count == len(votes) else ""
    ordered = f"The loyal commander orders {protocol.order}"
    counted = f"{protocol.order} has {count} of {quantity(len(votes), 'vote')}{tie}"
    return f"{ordered}, but {odd[0].title} decides to {odd[0].decision}: {counted}."


@try_this("The commander and a lieutenant lie", "situation=Broken", when="start")
def two_traitors(protocol: ByzantineGenerals, view: NetworkView) -> list[str]:
    return [f"traitor:{node}:split" for node in (COMMANDER, min(3, protocol.n - 1))]


@try_this(
    "The commander gives different orders", "situation=plain",
    "situation~although the commander is a traitor", when="start",
    saved="The commander lied. The lieutenants relayed his orders, so all counted the same votes.",
)  # fmt: skip
def two_faced_commander(protocol: ByzantineGenerals, view: NetworkView) -> list[str]:
    return [f"traitor:{COMMANDER}:mislead"]


@try_this(
    "One lieutenant lies", "situation=plain",
    "situation~as the commander has ordered", when="start",
    saved="Lieutenant 2 lied about the order. The majority of the votes was still for the order.",
)  # fmt: skip
def lying_lieutenant(protocol: ByzantineGenerals, view: NetworkView) -> list[str] | str:
    return ["traitor:2:mislead"] if protocol.m else "The lieutenants relay nothing."
