"""Coffee shop: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

_PAYMENT_FIRST = Caption(6,
    "Temporal runs each order as a workflow: a program whose steps are called activities. The "
    "Server records a history of events, and the Worker reads that history to choose "
    "the next activity. The first activity charges the Customer.",
    cells="Payment/")  # fmt: skip

CANCEL_LATE = (
    _PAYMENT_FIRST,
    Caption(17,
        "The shop reserves the ingredients, and the Barista starts brewing and reports progress "
        "in heartbeats. From here on a cancellation has a cost, because used ingredients cannot "
        "go back into stock.",
        start=8, messages="*inventory* *barista*", cells=("17/", "Ingredients/")),
    Caption(24,
        "The Customer cancels during brewing. The Server records this signal, but the workflow "
        "waits for the running activity (“next: nothing”), so the Barista finishes a coffee that "
        "nobody wants.",
        start=20, messages="*.Signal *.WorkflowTask@21 *.TaskCompleted@22 *.ActivityCompleted",
        cells=("18/", "Coffee/")),
    Caption(32,
        "The workflow now compensates: it runs extra activities to undo earlier ones. The Barista "
        "discards the coffee. But this shop gives no refund after brewing, so the workflow ends "
        "with the card still charged.",
        start=26, messages="*barista* *.WorkflowTask *.TaskCompleted@30 *.WorkflowClosed",
        cells=("Payment/", "Coffee/")),
    Caption(32,
        "A workflow has no automatic rollback: it undoes only what its code compensates. This "
        "shop chooses not to refund a wasted coffee, so the Customer bears the cost of cancelling "
        "late.",
        messages="server~payment.ActivityTask@3 server~barista.ActivityTask*@13-26 *.Signal@20 "
        "*.WorkflowClosed"),
)  # fmt: skip

NOBODY_COMES = (
    _PAYMENT_FIRST,
    Caption(24,
        "The shop reserves the ingredients, and the Barista brews the coffee. The ingredients are "
        "now used up, whether or not the Customer picks the coffee up.",
        start=8, messages="*.ActivityTask *.ActivityCompleted", cells=("Ingredients/", "Coffee/")),
    Caption(31,
        "The activity “Serve” only calls the Customer to the counter. The workflow must not wait "
        "forever, so it starts a pickup timer of 40 ticks. The timer is durable: the Server "
        "records it, so it would survive a crash.",
        start=26, messages="*notifier* *.WorkflowTask *.TaskCompleted@30", cells="29/"),
    Caption(74,
        "The Customer never comes, so the timer fires at tick 71. The Server wakes the workflow, "
        "which ends the order as “expired”. Its code has no refund for this case.",
        start=71, cells=("30/", "Payment/")),
    Caption(74,
        "A durable timer ends an order even if the Customer never acts. The workflow's code "
        "decides about the money: this shop keeps the payment for an uncollected coffee.",
        messages="*.ActivityTask@3-26 *.Ready@27 *.WorkflowTask@29-71 *.TaskCompleted@30-72 "
        "*.WorkflowClosed"),
)  # fmt: skip

HAPPY = (
    Caption(3,
        "A paid coffee order must not be forgotten, even if a computer crashes. So the Server, "
        "modelled on the system Temporal, stores the order's progress: its history. The Worker "
        "runs the order's program, the workflow, which chooses each step.",
        messages="*.StartWorkflow *.WorkflowTask *.TaskCompleted", cells="1/"),
    Caption(8,
        "Services do the actual work: Payment Service charges the card. The Server records "
        "“completed”, then sends the history to the Worker (“Task”). The Worker needs no memory "
        "of its own: the history shows that the payment is done.",
        start=3, messages="*payment* *.WorkflowTask *.TaskCompleted@7", cells=("7/", "Payment/")),
    Caption(24,
        "Inventory Service reserves the ingredients, and the Barista brews. Brewing takes long, "
        "so the Barista sends progress reports, called heartbeats. Without them, the Server could "
        "not tell slow work from a crash.",
        start=8, messages="*inventory* *barista*", cells="Coffee/"),
    Caption(33,
        "In the step “Serve”, the Notifier calls the Customer. An order must not stay open "
        "forever, so the Server starts a pickup timer. The Customer comes in time and reports "
        "that in a signal: a message to a running workflow.",
        start=26, messages="server~notifier.* *.Ready *.TaskCompleted@30 *.Signal",
        cells=("29/", "30/")),
    Caption(36,
        "The coffee is served. The Server stored every result before the next step began. After "
        "a crash, the order would therefore continue from its history, and repeat no step whose "
        "result is stored.",
        messages="*.ActivityTask@3-13 *.ActivityCompleted@5-23 *.WorkflowClosed@35"),
)  # fmt: skip

MACHINE_BROKEN = (
    Caption(11,
        "A coffee order takes several steps: the Worker chooses each step, and the Server has a "
        "service run it. The card is charged and the ingredients are reserved before anyone knows "
        "that the coffee machine is broken.",
        messages="*.StartWorkflow *.TaskCompleted@2 *.ActivityTask *.ActivityCompleted",
        cells=("Payment/", "Ingredients/")),
    Caption(25,
        "Brewing fails. Many faults are brief, so the Server retries, and waits longer each time. "
        "After the third failure, the limit here, it gives up. The Customer has now paid for a "
        "coffee that will never come.",
        start=13, messages="*barista*", cells=("Payment/", "Coffee/")),
    Caption(40,
        "Nothing undoes the earlier steps automatically. So the Worker compensates: it chooses "
        "new steps that undo them, last one first. There is no drink to discard, but the "
        "ingredients return to stock and the payment is refunded.",
        start=26,
        messages="*.WorkflowTask@25 *.TaskCompleted@26 *.ActivityTask *.ActivityCompleted",
        cells=("Payment/", "Ingredients/")),
    Caption(43,
        "Retry a step that may still succeed. If it fails for good, compensate every earlier "
        "step. The Customer gets no coffee, but loses no money.",
        messages="*.ActivityTask@3-8 *.ActivityFailed@24 *.ActivityTask@32-37"),
)  # fmt: skip
