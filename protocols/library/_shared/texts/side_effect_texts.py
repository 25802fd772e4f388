"""How often a service has charged, reserved or shipped, as a status, a cell and a sentence."""

from __future__ import annotations

from protocols.kernel import FINAL, MISSING, Cell, Status, quantity


def how_often(count: int) -> str:
    """“once”, “twice”, “3 times”."""
    return {1: "once", 2: "twice"}.get(count, f"{count} times")


def effect_status(participle: str, count: int) -> Status:
    """For an effect that should happen once: “not shipped”, “shipped”, “shipped twice”."""
    if count < 1:
        return Status(f"not {participle}")
    return Status(participle if count == 1 else f"{participle} {how_often(count)}", filled=True)


def effect_cell(effect: Status, colour: str) -> Cell:
    """Filled while the effect lasts, and dotted otherwise."""
    if effect.filled:
        return Cell(effect.name, colour, FINAL, effect.detail)
    return Cell(effect.name, state=MISSING)


def payment_status(charged: int, refunded: int) -> Status:
    """The charges for one order, and their refunds."""
    if charged == refunded == 1:
        return Status("refunded")
    refunds = quantity(refunded, "refund") if refunded else ""
    return effect_status("charged", charged)._replace(detail=refunds, filled=charged > refunded)


def payment_in_words(charged: int, refunded: int) -> str:
    """The charges for one order and their refunds, as a sentence."""
    if not charged:
        return "The customer has paid nothing for this order."
    if refunded == charged:
        return "The customer has received a refund."
    refunds = f" and received {quantity(refunded, 'refund')}" if refunded else ""
    return f"The customer has paid {how_often(charged)} for this order{refunds}."


def repeated_effect(charged: int, made: int, noun: str) -> str:
    """The effect that an order has had more than once; `made` counts its parcels or coffees.

    The other effect is left out: it may still follow, and this sentence stays the run's headline.
    """
    effect = quantity(charged, "charge") if charged > 1 else quantity(made, noun)
    return f"One order has led to {effect}."
