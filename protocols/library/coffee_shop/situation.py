"""Coffee shop: how things stand, and the classic faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, situation, try_this
from protocols.services.workflow_situation import order_situation

if TYPE_CHECKING:
    from . import CoffeeShop


@situation
def how_things_stand(protocol: CoffeeShop, view: NetworkView) -> str | Problem:
    """How far the current order is, or which node it waits for."""
    return order_situation(view, "The coffee of order {order} is ready for pickup.")


@try_this("Worker crashes after the payment", "situation=Waiting", "situation~cannot continue")
def worker_crashes(protocol: CoffeeShop, view: NetworkView) -> list[str]:
    """The result of the payment arrives at tick 6. The restarted worker replays the history."""
    return ["crash:worker@6"]


@try_this(
    "The result of the payment is dropped",
    "situation~retries “Take payment”", "situation~“Take payment” took", "payment.charged=1",
    saved="The result was dropped. The retry had the same key, so the card was charged once.",
)  # fmt: skip
def result_is_dropped(protocol: CoffeeShop, view: NetworkView) -> list[str]:
    """The idempotency key prevents a second charge."""
    return ["drop:payment~server.ActivityCompleted"]


@try_this("Barista crashes while brewing", "situation=Waiting", "situation~“Brew” of order")
def barista_crashes(protocol: CoffeeShop, view: NetworkView) -> list[str] | str:
    """The next attempt continues after the part that the last heartbeat has reported."""
    if protocol.pieces == 1:
        return "Brewing has only one part."
    return [f"crash:barista@barista~server.Heartbeat{'.2' * (protocol.pieces > 2)}"]
