"""Choreography: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

HAPPY = (
    Caption(3,
        "An online order must be paid, reserved and shipped, but each job belongs to a separate "
        "service, and no service is in charge. Order Service accepts the Customer's order and "
        "only announces that fact. Such an announcement is an event.",
        messages="*.PlaceOrder *.OrderCreated@2", cells="order/"),
    Caption(4,
        "Every event goes to the Broker, which forwards it to the subscriber: the service that "
        "has asked for this kind of event. Payment Service gets “Order created” and charges the "
        "card. Order Service need not know who comes next.",
        start=2, cells="payment/"),
    Caption(10,
        "Each service finishes its job and then announces its own event, which starts the next "
        "job. This chain keeps the jobs in order: goods are reserved only after the payment, and "
        "shipped only after the reservation.",
        start=5, cells=("inventory/", "shipping/")),
    Caption(15,
        "“Order shipped” makes Notification Service email the Customer. The table shows the whole "
        "order, but no service has this view: each one knows only its own job.",
        start=11, cells=("notification/", "customer/")),
    Caption(15,
        "Like dancers without a director, the services have completed the order by reacting to "
        "each other: a choreography. The price: if one event is lost, the chain stops, and no "
        "service notices."),
)  # fmt: skip

LOST_EVENT = (
    Caption(4,
        "No service is in charge of this order. Each one announces its finished job in a message, "
        "an event, which the Broker forwards to the next service. “Order created” makes Payment "
        "Service charge the card.",
        cells="payment/"),
    Caption(6,
        "The event “Payment processed” is dropped. Payment Service expects no answer, so it never "
        "sends the event again. Inventory Service has not heard of the order, so it cannot notice "
        "that an event is missing.",
        start=4, cells=("payment/", "inventory/")),
    Caption(6,
        "No service waits for anything, so none reports an error. A sender must store each event "
        "and repeat it until the receiver confirms it; the order would then go on.",
        messages="*.PlaceOrder@0 *.OrderCreated@2-3 *.PaymentProcessed@5"),
)  # fmt: skip

LOST_EVENT_REDELIVERED = (
    Caption(5,
        "Each service announces its finished job in an event, which the Broker forwards to the "
        "next service. Receivers confirm each message with an Ack. Payment Service gets “Order "
        "created” and charges the card.",
        end="payment~broker.Ack", cells="payment/"),
    Caption(6,
        "“Payment processed” is dropped, which could leave the order paid but never shipped. But "
        "Payment Service has stored the event together with the charge, in its outbox: a table of "
        "messages that have no Ack yet.",
        start=4, messages="*.PaymentProcessed", cells=("payment/", "inventory/")),
    Caption(13,
        "No Ack comes within 6 ticks, so Payment Service resends the event from its outbox. The "
        "Broker sends an Ack, and now stores the event itself until Inventory Service confirms "
        "it. Inventory Service reserves the goods.",
        start=11, cells="inventory/"),
    Caption(22,
        "A sender keeps each event and repeats it until its Ack arrives, so a loss only delays "
        "the order. Receivers must ignore duplicates, because a lost Ack causes a repeat too.",
        messages="*.PaymentProcessed@5-12 broker~payment.Ack@12 "
        "broker~shipping.InventoryReserved@15 *.Mail@20"),
)  # fmt: skip
