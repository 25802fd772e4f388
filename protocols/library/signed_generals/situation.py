"""Signed generals: how things stand, and the classic faults."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import Message, NetworkView, Problem, as_far_as_fits, situation, try_this

from .._shared.generals.generals import ATTACK, COMMANDER, RETREAT
from .._shared.generals.generals_situation import situation_of_generals
from .._shared.generals.timely_delivery import with_assumption
from .._shared.texts.shortened_lists import named_or_counted
from .rules import Lieutenant

if TYPE_CHECKING:
    from . import SignedGenerals

RELAYS_MAX: Final = 4
"""rounds of relaying that the parameter m allows"""


@situation
def how_things_stand(protocol: SignedGenerals, view: NetworkView) -> str | Problem:
    def generals_for(traitors: int) -> int | None:
        return traitors + 2 if traitors <= RELAYS_MAX and protocol.check_length else None

    is_relaying = protocol.m > 0 and any(one.round > 1 for one in view.each(Lieutenant))
    said = situation_of_generals(protocol, view, is_relaying=is_relaying, generals_for=generals_for)
    if isinstance(said, Problem) and said.way_out and (cause := _late_order(protocol, view)):
        return said._replace(sentence=f"The loyal lieutenants disagree: {cause}.")
    is_safe = view.faulty <= view.traitors - {COMMANDER} and not any(
        map(protocol.mutated, protocol.mutations)
    )
    if isinstance(said, str) and view.traitors and is_safe:
        return as_far_as_fits(said, "No traitor can forge a signed order.")
    return with_assumption(said, view)


def _late_order(protocol: SignedGenerals, view: NetworkView) -> str:
    """How a traitor has divided the loyal lieutenants in the last round; empty if none has."""
    if not protocol.m or view.broken != {"ic1"} or view.faulty != view.traitors:
        return ""
    loyal = view.correct(Lieutenant)
    for value in (RETREAT, ATTACK):
        holders = [one for one in loyal if value in one.orders]
        chains = {one.orders[value] for one in holders}
        if len(chains) != 1 or len(holders) == len(loyal) or view.lost(Message):
            continue
        (chain,) = chains
        if len(chain) == protocol.rounds() and chain[-1] in view.traitors:
            told = [one for one in view.each(Lieutenant) if one.orders.get(value) == chain]
            sent = f"{view.name_of(chain[-1])} sent “{value}” only to {named_or_counted(told)}"
            return f"{sent}, too late to relay"
    return ""


@try_this(
    "The commander and a lieutenant conspire", "situation=Broken",
    "situation~too late to relay", when="start",
)  # fmt: skip
def conspiracy(protocol: SignedGenerals, view: NetworkView) -> list[str] | str:
    """Only the accomplice gets “retreat”, and he shows that order to only one lieutenant."""
    if protocol.n < 4:
        return "This needs at least 4 generals."
    orders = dict.fromkeys(range(1, protocol.n), ATTACK) | {3: RETREAT}
    lies = (
        f"say:{COMMANDER}~{number}.Signed:value={order}"
        for number, order in orders.items()
        if order != protocol.order
    )
    return [f"traitor:{COMMANDER}:person", "traitor:3:confide", *lies]


@try_this(
    "The commander signs two different orders", "situation=plain",
    "situation~although the commander is a traitor", when="start",
    saved="The commander signed two orders. The lieutenants relayed both, so all saw the lie.",
)  # fmt: skip
def two_faced_commander(protocol: SignedGenerals, view: NetworkView) -> list[str]:
    return [f"traitor:{COMMANDER}:split"]
