"""Coffee shop: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

_PAYMENT_FIRST = Caption(6,
    "Temporal runs each order as a workflow: a program whose steps are called activities. The "
    "Server records a history of events, and the Worker replays (rereads) that history to choose "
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
        start=26, cells=("Payment/", "Coffee/")),
    Caption(32,
        "A workflow has no automatic rollback: it undoes only what its code compensates. This "
        "shop chooses not to refund a wasted coffee, so the Customer bears the cost of cancelling "
        "late.",
        messages="server~payment.ActivityTask@3 server~barista.ActivityTask*@13-26 *.Signal@20"),
)  # fmt: skip

NOBODY_COMES = (
    _PAYMENT_FIRST,
    Caption(24,
        "The shop reserves the ingredients, and the Barista brews the coffee. The ingredients are "
        "now used up, whether or not the Customer picks the coffee up.",
        start=8, messages="*.ActivityTask *.ActivityCompleted", cells="Coffee/"),
    Caption(31,
        "The activity “Serve” only calls the Customer to the counter. The workflow must not wait "
        "forever, so it starts a pickup timer of 40 ticks. The timer is durable: the Server "
        "records it, so it would survive a crash.",
        start=26, cells="29/"),
    Caption(74,
        "The Customer never comes, so the timer fires at tick 71. The Server wakes the workflow, "
        "which ends the order as “expired”. Its code has no refund for this case.",
        start=71, cells=("30/", "Payment/")),
    Caption(74,
        "A durable timer ends an order even if the Customer never acts. The workflow's code "
        "decides about the money: this shop keeps the payment for an uncollected coffee.",
        messages="server~payment.ActivityTask@3 *.Ready@27 *.TaskCompleted*@30 "
        "server~worker.WorkflowTask*@71"),
)  # fmt: skip
