"""What the retries, restarts and next orders of the shops and the payment gateway rely on."""

from protocols.library._shared.workflow.repeated_orders import for_each_order


def first_signal_decides(protocol, view):
    """A coffee is served only if the first signal of its order was “picked_up”."""
    server = view.nodes["server"]
    signals = [one.name for one in server.history if one.kind == "WorkflowExecutionSignaled"]
    if server.result == "served" and signals[:1] != ["picked_up"]:
        return f"The coffee is served after the signals {signals}."
    return None


@for_each_order
def email_matches_records(protocol, view):
    """A shipped order has one payment, reservation and parcel, and a cancelled order has none."""
    news, payment = view.nodes["customer"].news, view.nodes["payment"]
    paid = payment.charged - payment.refunded
    records = (paid, view.nodes["inventory"].reserved, view.nodes["shipping"].shipped)
    if news and set(records) != {int(news == "shipped")}:
        return f"The customer was told “{news}”, but the records are {records}."
    return None


def commands_run_once(protocol, view):
    """No service commits the same event twice."""
    for owner in (view.nodes["users"], view.nodes["notes"]):
        if len(set(owner.committed)) < len(owner.committed):
            return f"{owner.title} has committed {owner.committed}."
    return None


def sold_orders_are_complete(protocol, view):
    """An order whose items are sold has each item once, and has paid its price once."""
    product, prices = view.nodes["product"], view.nodes["order"].cents
    for order in sorted(product.sold):
        if {sku: product.gone.get((order, sku)) for sku in protocol.items} != protocol.items:
            return f"Order {order} is sold with the wrong items."
        if protocol.payment and view.nodes["payment"].taken.get(order) != prices[order]:
            return f"Order {order} is sold, but has not paid its price."
    return None


def only_recorded_provider_charges(protocol, view):
    """While the gateway's records name a provider for a payment, the other has not charged it."""
    for key, status in view.nodes["gateway"].book.items():
        other = {"at p1": "p2", "at p2": "p1"}.get(status)
        if other and key in view.nodes[other].taken:
            return f"The payment {key} is recorded {status}, but {other} has charged it."
    return None


INVARIANTS = {
    "coffee-shop": (first_signal_decides,),
    "choreography": (email_matches_records,),
    "event-driven": (commands_run_once,),
    "orders": (sold_orders_are_complete,),
    "payments": (only_recorded_provider_charges,),
}
