"""Payment gateway: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

LATE_REQUEST = (
    Caption(3,
        "The Gateway must charge the Client's card exactly once, through Provider P1 or, if P1 "
        "fails, through Provider P2. It sends the charge to P1, but the network delays this "
        "request.",
        messages="*.Pay gateway~p1.Charge@3"),
    Caption(12,
        "The Gateway times out and asks P1 whether the card was charged. P1 truthfully answers "
        "“no record”. That answer only means “not yet”: the request is still on its way.",
        start=9, messages="gateway~p1.Charge@3 *.Query *.Result"),
    Caption(18,
        "The Gateway takes “no record” as final and switches to P2: a failover. P2 charges the "
        "card, and the Client is told “succeeded”. But nothing has cancelled the request to P1.",
        cells=("p2.order-1.0/", "order-1.succeeded/")),
    Caption(25,
        "The delayed request reaches P1, which charges the card too. A provider ignores repeats "
        "of a payment that it knows, but this payment is new to P1, and P1 cannot see what P2 has "
        "charged.",
        start=24, messages="gateway~p1.Charge@3", cells="p?.order-1.0/"),
    Caption(25,
        "“No record” is not a promise. Before a failover, the Gateway must void (cancel) the "
        "payment at P1. P1 would then refuse the delayed request.",
        messages="*.Charge@3-13 p1~gateway.Result@11"),
)  # fmt: skip
