"""Chandy-Lamport: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of

from .rules import Bank, Transfer

USUAL_AMOUNT = 10
TRANSFER_TICKS = 4  # more than a message takes in free play


def _payment_and_snapshot(me: Bank, view: View) -> list[str]:
    """A bank without coins is paid first, along the channels from the nearest bank with coins."""
    payers = [me]
    while payers[0].money <= 0 and len(payers) < len(view.nodes):
        previous = (*payers[0].above, *payers[0].below)[-1]
        payers.insert(0, view.get(previous, Bank))
    amount = max(1, min(USUAL_AMOUNT, payers[0].money))
    requests = [f"request:{one.id}:pay:to={_next_bank(one)},amount={amount}" for one in payers]
    return [f"{one}@{n * TRANSFER_TICKS}" for n, one in enumerate([*requests, "next_snapshot"])]


def _next_bank(me: Bank) -> str:
    return (*me.above, *me.below)[0]


@lie_of(Bank, Transfer, needs=_payment_and_snapshot)
def double_amount(lie: Lie) -> Message:
    """Sends twice as many coins as it deducts."""
    message = lie.message
    assert isinstance(message, Transfer)
    return message.but(amount=2 * message.amount)
