"""Order services: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

FOUR_GONE = (
    Caption(5,
        "Client 1 orders two of item A and one of item B. Order Service checks the customer, and "
        "must then ask Product Service, which has its own database, to take the items from stock.",
        cells="In stock/*"),
    Caption(7,
        "Product Service takes two of item A from stock, but its answer “reserved” is dropped. "
        "Order Service cannot tell whether the request or only the answer went missing.",
        start=5, cells=("Order c1/A", "In stock/A")),
    Caption(12,
        "Order Service times out and reports “failed”, but the two items stay taken. Asking "
        "Product Service again is unsafe: requests carry no idempotency key, an ID by which a "
        "service recognises a repeat.",
        start=10, cells=("Order c1/A", "Order c1/status")),
    Caption(51,
        "Client 1 still wants a confirmation, and retries. Without a key, the repeat counts as a "
        "new order, “copy 2”, so Product Service takes two more of item A: four in all, for a "
        "customer who wanted two.",
        start=41, messages="*.CreateOrder *.Reserve *.Reply", cells="*/A"),
    Caption(51,
        "A timeout does not mean that nothing happened. With an idempotency key, Order Service "
        "could safely ask again: Product Service would recognise the request and repeat its "
        "answer without taking more.",
        messages="*.Reserve*@5-45 product~order.Ok*@6-46 gateway~c1.Reply*@11-50"),
)  # fmt: skip
