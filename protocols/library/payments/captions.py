"""Payment gateway: the captions that explain its scenarios step by step."""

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
        messages="*.Charge@3-13 *.Query@10 p1~gateway.Result@11"),
)  # fmt: skip

RESPONSE_LOST = (
    Caption(4,
        "A customer must pay exactly once, although any message can get lost. The Client asks "
        "the Gateway, a shop's payment server, for a payment. The Gateway has a provider charge "
        "the card: P1, with P2 as a spare.",
        messages="*.Pay *.Charge@3"),
    Caption(7,
        "The Client has given this payment a unique name, “order 1”: its idempotency key. P1 "
        "charges the card. The Gateway stores the result under that key before it answers, so "
        "that it can recognise the payment later.",
        start=3, messages="*.Charge *.Result", cells=("p1.order-1.0/", "order-1.succeeded/")),
    Caption(8,
        "Normally the answer “succeeded” ends the payment, but here it is dropped. The Client "
        "cannot tell whether the card was charged. Giving up could leave a paid order unserved, "
        "and a new payment could charge twice.",
        start=5, cells="Charged*/"),
    Caption(23,
        "So the Client repeats its request with the same key. The Gateway finds that key in its "
        "records and repeats the stored answer, without calling a provider.",
        start=21, cells=("order-1.succeeded/", "Charged*/")),
    Caption(23,
        "Two requests, one charge. Retrying makes up for lost messages, and the key prevents a "
        "second charge. In free play, the Gateway at first ignores the key: drop its answer "
        "there, and the card is charged twice."),
)  # fmt: skip

NO_KEYS = (
    Caption(7,
        "The Client asks the Gateway for a payment, and Provider P1 charges the card. This "
        "Gateway uses no idempotency keys: IDs by which it could recognise a repeated request.",
        messages="*.Pay *.Charge *.Result", cells="Charged*/"),
    Caption(22,
        "The answer “succeeded” is dropped. To the Client, that looks exactly as if its request "
        "had never arrived, so it times out and sends the request again.",
        start=7, messages="*.Answer *.Pay@21", cells="Charged*/"),
    Caption(25,
        "The Gateway does not use “order 1” as a key, so it cannot tell the retry from a second "
        "purchase. It starts a new payment, and P1 charges the card again.",
        start=21, cells="Charged*/"),
    Caption(25,
        "A missing answer does not mean that nothing happened. With the same idempotency key on "
        "both requests, the Gateway would have repeated its stored answer instead of charging "
        "again.",
        messages="*.Pay@1-21 *.Charge@3-23 *.Result@5 *.Answer@7"),
)  # fmt: skip

DUE_DATES = (
    Caption(8,
        "Two schedulers request each month's rent, in case one fails. Both name the payment after "
        "its month: this name is its idempotency key. The Gateway recognises the second request, "
        "so December is charged only once.",
        cells="Charged*/"),
    Caption(25,
        "Scheduler 1 crashes. Scheduler 2 has only heard “in progress”, and asks again with the "
        "same key. The Gateway repeats the stored result without calling a provider.",
        start=20, cells="Charged*/"),
    Caption(81,
        "Scheduler 2 alone requests January and February, so no rent goes unpaid. Each month has "
        "a new key and is charged once. Scheduler 1 restarts, but its own records end with "
        "December.",
        start=46, messages="*.Pay *.Charge *.Result", cells="Charged*/"),
    Caption(93,
        "Scheduler 1 catches up and requests January's rent, which could now be charged a second "
        "time. But the Gateway recognises January's key and answers “succeeded” from its records.",
        start=90, cells="Charged*/"),
    Caption(116,
        "February's repeat is harmless too: seven requests, three charges. If the key names the "
        "payment, not the sender or the attempt, schedulers can overlap, retry and restart "
        "without coordinating.",
        messages="*.Pay@1-114 *.Charge@3-76"),
)  # fmt: skip
