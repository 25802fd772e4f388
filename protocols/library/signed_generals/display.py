"""Signed generals: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Scene,
    Sending,
    Status,
    Step,
    Waits,
    display_of,
    state_view,
    step_label,
)

from .._shared.generals import generals
from .._shared.generals.generals import ATTACK, COMMANDER, DECISION, RETREAT
from .._shared.generals.generals_situation import decision_mark
from .narration import signers_of
from .rules import Chain, Commander, Lieutenant, Signed

if TYPE_CHECKING:
    from . import SignedGenerals


@display_of(Signed).in_words
def signed_in_words(message: Signed, name_of: Callable[[str], str]) -> str:
    """Such as “This order to attack is signed by the commander and Lieutenant 2”."""
    return f"This order to {message.value} is signed by {signers_of(message.chain, name_of)}"


@display_of(Signed).drawn_as
def signed_drawn_as(message: Signed, sending: Sending) -> Arrow:
    """Relayed orders cross each other, so their labels are short."""
    signers = _initials(message.chain)
    signed = f" ({signers})" if message.chain[1:] else f", signed by {signers}"
    return Arrow(message.value + signed, message.value)


def _initials(chain: Chain) -> str:
    return ", ".join(("C", *(f"L{one}" for one in chain[1:])))


@step_label
def labels(protocol: SignedGenerals, step: Step) -> Cell | str | None:
    if step.request:
        return "shows its orders again"
    was, me = step.before, step.after
    if isinstance(me, Lieutenant) and len(was.orders) < len(me.orders) == 2 and not me.decision:
        when = "in time to relay" if me.round <= protocol.m else "in the last round"
        return f"gets a second order {when}"
    return decision_mark(step)


@display_of(Commander).player_prompt
def commander_player_prompt(me: Commander, message: Signed | None) -> str:
    """In the game, the commander is reminded of his order."""
    question = "What do you sign for the lieutenants?" if message else "What do you do?"
    return f"Your order is: {me.order}. {question}"


@display_of(Commander).shown_as
def commander_shown_as(me: Commander) -> Status:
    """The order, then the decision."""
    return generals.status_of(me.decision, f"orders {me.order}")


@display_of(Commander).waits_for
def commander_waits_for(me: Commander) -> Waits | None:
    """The commander needs no message, and decides when the last round is over."""
    return None if me.decision else Waits("the end of the last round")


@display_of(Lieutenant).player_prompt
def lieutenant_player_prompt(me: Lieutenant, message: Signed | None) -> str:
    """In the game, a lieutenant is reminded of the order that he has to relay."""
    if message is None:
        return "The last round is over. What do you do?"
    signers = signers_of(message.chain[:-1], me.name_of)
    return f"You hold an order to {message.value}, signed by {signers}. What do you pass on?"


@display_of(Lieutenant).shown_as
def lieutenant_shown_as(me: Lieutenant) -> Status:
    """The decision, and how many different signed orders it rests on."""
    held = ("no order", "one order", "two orders")[len(me.orders)]
    return generals.status_of(me.decision, "undecided")._replace(detail=held)


@display_of(Lieutenant).waits_for
def lieutenant_waits_for(me: Lieutenant) -> Waits | None:
    """A first order, and until the last round ends, perhaps a second and different order."""
    if me.decision:
        return None
    if not me.orders:
        return Waits("a signed order", me.others)
    if len(me.orders) == 2:
        return Waits("the end of the last round")
    others = tuple(other for other in me.others if other != COMMANDER)
    return Waits("a possible second order", others)


def _order_cells(one: Lieutenant) -> dict[str, Cell]:
    cells = dict.fromkeys((ATTACK, RETREAT, DECISION), Cell(state=MISSING))
    cells |= {value: Cell(_initials(chain), value) for value, chain in one.orders.items()}
    if one.decision:
        cells[DECISION] = Cell(one.decision, one.decision, FINAL)
    return cells


@state_view("Who holds which signed order?", held="held, with its signers", missing="none")
def signed_orders(protocol: SignedGenerals, view: Scene) -> Grid:
    """Each order with the signatures that it carried when the lieutenant accepted it."""
    columns = {ATTACK: "order to attack", RETREAT: "order to retreat", DECISION: "decision"}
    caption = (
        "C, L1: signed by the Commander, then by Lieutenant 1. "
        "Both orders, or none, lead to a retreat."
    )
    return Grid(view.by_node(Lieutenant, _order_cells), columns, caption=caption)
