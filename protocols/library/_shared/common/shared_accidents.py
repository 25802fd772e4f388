"""Accidents that happen to several protocols, so that two runs can be compared under one of them.

Each accident stands here once, with a link's query for each protocol. Protocols that are built from
the same parts have their accidents in those modules: see `atomic_commitment` and
`critical_section`.
"""

from __future__ import annotations

from typing import Final, NamedTuple

from protocols.kernel import Accident


class SharedAccident(NamedTuple):
    """An accident; `happens` gives for each protocol the query that makes it happen there.

    `at` is the tick from which on the comparison is worth watching; 0 leaves that to the page.
    """

    name: str
    title: str
    look: str
    happens: dict[str, str]
    at: int = 0


def accidents_of(slug: str) -> tuple[Accident, ...]:
    """The accidents of this protocol, in the order of the menu."""
    found = []
    for one in SHARED:
        parts = one.happens.get(slug, "").split("&")
        do = tuple(part.removeprefix("do=") for part in parts if part.startswith("do="))
        given = "&".join(part for part in parts if not part.startswith("do="))
        found += [Accident(one.name, one.title, do, one.look, given, one.at)] if do else []
    return tuple(found)


GENERALS: Final = (
    SharedAccident(
        "liar", "A lieutenant tries to reverse the order",
        "Lieutenant 2 is a traitor and tries to pass on the opposite order. Watch which order "
        "Lieutenant 1 obeys.",
        {
            "byzantine-generals": "n=3&m=1&do=traitor:2:flip",
            "signed-generals": "n=3&m=1&do=traitor:2:flip",
        },
    ),
    SharedAccident(
        "two-faced", "The commander gives two different orders",
        "The commander orders Lieutenant 1 to attack and Lieutenant 2 to retreat. Watch whether "
        "the lieutenants can prove that the commander is a traitor.",
        {
            "byzantine-generals": "n=3&m=1&do=traitor:0:person&do=say:0~2.Order:value=retreat",
            "signed-generals": "n=3&m=1&do=traitor:0:person&do=say:0~2.Signed:value=retreat",
        },
    ),
    SharedAccident(
        "silent", "A lieutenant relays nothing",
        "Lieutenant 2 is a traitor and relays no order. Watch whether Lieutenant 1 still obeys "
        "the loyal commander.",
        {
            "byzantine-generals": "n=3&m=1&do=traitor:2:silent",
            "signed-generals": "n=3&m=1&do=traitor:2:silent",
        },
    ),
    SharedAccident(
        "half-lie", "Two of four generals are traitors",
        "Lieutenants 2 and 3 are traitors. Watch whether Lieutenant 1 still obeys the loyal "
        "commander.",
        {
            "byzantine-generals": "n=4&m=2&do=traitor:2:flip&do=traitor:3:flip",
            "signed-generals": "n=4&m=2&do=traitor:2:flip&do=traitor:3:flip",
        },
    ),
)  # fmt: skip
LEADERS: Final = (
    SharedAccident(
        "leader-dies", "The node that proposes a value crashes",
        "Only one other server receives the value before the crash. Watch which node saves the "
        "value: a voter in Raft, the next proposer in Paxos.",
        {
            "raft": "do=fire:s1.election@2&do=request:s1:submit:command=a@6"
            "&do=crash:s1@s1~s2.AppendEntries.2",
            "paxos": "do=request:p1:propose:value=x@4&do=crash:p1@p1~a1.Accept"
            "&do=request:p2:propose:value=y@21",
        },
        at=23,
    ),
    SharedAccident(
        "minority", "A partition isolates a minority of the servers",
        "A node on the minority side still proposes a value. Watch what happens to this value "
        "before and after the partition heals.",
        {
            "raft": "do=fire:s1.election@2&do=cut:s1/s2,s3@6&do=request:s1:submit:command=a@7"
            "&do=request:s2:submit:command=b@25&do=heal@33",
            "paxos": "wait=14&do=cut:a1,p1/a2,a3,p2@6&do=request:p1:propose:value=x@7"
            "&do=request:p2:propose:value=y@25&do=heal@33",
        },
        at=37,
    ),
    SharedAccident(
        "rivals", "Two nodes want to lead at the same time",
        "Two nodes compete for the same votes or promises. Watch which node wins, and how long "
        "the conflict lasts.",
        {
            "raft": "do=crash:s2@0&do=fire:s1.election@2&do=fire:s3.election@2",
            "paxos": "think=3&do=crash:a2@0&do=request:p1:propose:value=x@2"
            "&do=request:p2:propose:value=y@6",
        },
        at=9,
    ),
)  # fmt: skip
HOLDERS: Final = (
    SharedAccident(
        "sleeper", "The holder of the lock or token is paused",
        "The paused node later continues and still believes that it may write. Watch whether the "
        "late write is accepted.",
        {
            "token-ring": "n=3&regeneration=1&do=request:1:want@0&do=request:0:want@1"
            "&do=pause:1@2-16",
            "lease": "do=request:c1:change:value=a@0&do=request:c2:change:value=b@4"
            "&do=pause:c1@3-20",
        },
    ),
    SharedAccident(
        "holder-dies", "The holder of the lock or token crashes",
        "The crashed node can never release the lock or pass on the token. Watch how long the "
        "next node waits.",
        {
            "token-ring": "n=3&ack=1&regeneration=1&do=request:1:want@0&do=request:0:want@1"
            "&do=crash:1@2",
            "lease": "do=request:c1:change:value=a@0&do=request:c2:change:value=b@4&do=crash:c1@3",
        },
    ),
)  # fmt: skip
COPIES: Final = (
    SharedAccident(
        "first-dies", "The server that receives updates crashes",
        "The client gets no reply from the crashed server. Watch how the client finds another "
        "server.",
        {
            "primary-backup": "do=request:c1:update:value=a@0&do=crash:p@1",
            "chain-replication": "do=request:c1:update:value=a@0&do=crash:s1@1",
        },
    ),
    SharedAccident(
        "last-dies", "The last server crashes",
        "The other servers can still store the update. Watch how long the client waits for a "
        "reply.",
        {
            "primary-backup": "do=request:c1:update:value=a@0&do=crash:b@1",
            "chain-replication": "do=request:c1:update:value=a@0&do=crash:s3@1",
        },
    ),
    SharedAccident(
        "late-copy", "A server with an old copy answers first",
        "Two of three servers store the new value, but the third server answers first. Watch "
        "how many answers the client waits for.",
        {
            "quorum-store": "r=1&do=request:c:write:value=a@0&do=request:c:read@4"
            "&do=delay:c~s3.Put:9&do=delay:c~s1.Get:2&do=delay:c~s2.Get:2",
            "abd-register": "do=request:c1:write:value=a@0&do=request:c1:read@4"
            "&do=delay:c1~s3.Write:9&do=delay:c1~s1.Read:2&do=delay:c1~s2.Read:2",
        },
    ),
    SharedAccident(
        "two-replicas-down", "Two of three replicas are down",
        "A write needs two servers, but only one of the three replicas runs. Watch whether other "
        "servers take the write.",
        {
            "quorum-store": "do=crash:s2@0&do=crash:s3@0&do=request:c:write:value=a@0",
            "dynamo": "clients=1&until=12&do=crash:b@0&do=crash:c@0"
            "&do=request:c1:add:key=x,item=milk@0",
        },
    ),
)  # fmt: skip
ORDERS: Final = (
    SharedAccident(
        "payment-result-lost", "The result of the payment is lost",
        "The Payment Service has charged the customer, but the message with the result is dropped. "
        "Watch whether any node notices. The choreography runs without its option “Redelivery”.",
        {
            "choreography": "do=drop:payment~broker.PaymentProcessed",
            "durable-execution": "do=drop:payment~server.ActivityCompleted",
        },
        at=15,
    ),
    SharedAccident(
        "payment-dies", "The Payment Service crashes after charging the customer",
        "The Payment Service crashes before it reports the charge. Watch whether any other node "
        "asks for the result.",
        dict.fromkeys(
            ("choreography", "durable-execution"), "do=crash:payment@5&do=recover:payment@25"
        ),
        at=31,
    ),
    SharedAccident(
        "payment-asked-twice", "The message that starts the payment arrives twice",
        "The network duplicates the message to the Payment Service. Count how often the customer "
        "is charged.",
        {
            "choreography": "do=copy:broker~payment.OrderCreated",
            "durable-execution": "do=copy:server~payment.ActivityTask",
        },
    ),
    SharedAccident(
        "inventory-crashes", "The Inventory Service is down for a while",
        "The Inventory Service restarts at tick 25. Watch whether the goods are still reserved "
        "after the restart.",
        dict.fromkeys(
            ("choreography", "durable-execution"), "do=crash:inventory@0&do=recover:inventory@25"
        ),
        at=31,
    ),
    SharedAccident(
        "out-of-stock", "The goods are sold out",
        "The customer has paid, but the goods cannot be reserved. Watch whether the "
        "customer gets the money back.",
        dict.fromkeys(("choreography", "durable-execution"), "do=request:inventory:refuse@0"),
        at=14,
    ),
    SharedAccident(
        "cannot-ship", "The Shipping Service refuses the order",
        "The customer has paid and the goods are reserved, but the parcel cannot be shipped. "
        "Watch which steps are undone, and in which order.",
        dict.fromkeys(("choreography", "durable-execution"), "do=request:shipping:refuse@0"),
        at=24,
    ),
    SharedAccident(
        "duplicate-order", "The order arrives twice",
        "The customer orders once, but the network duplicates the message. Count how many "
        "parcels are shipped.",
        {
            "choreography": "do=copy:customer~order.PlaceOrder",
            "durable-execution": "do=copy:customer~server.StartWorkflow",
        },
    ),
    SharedAccident(
        "notification-down", "The Notification Service is down for a while",
        "The order is shipped before the Notification Service restarts at tick 40. Watch whether "
        "the customer ever learns that the order has been shipped.",
        dict.fromkeys(
            ("choreography", "durable-execution"),
            "do=crash:notification@0&do=recover:notification@40",
        ),
        at=41,
    ),
)  # fmt: skip
RINGS: Final = (
    SharedAccident(
        "number-overtaken", "One number overtakes another",
        "Node 2 sends two numbers to Node 1, and the second one arrives first. Watch how many "
        "nodes are elected.",
        {
            "ring-election": "n=4&order=falling&do=delay:2~1.Election:2",
            "peterson-ring": "n=4&order=falling&fifo=0&do=delay:2~1.Number:2",
        },
    ),
    SharedAccident(
        "highest-late", "The highest number is late",
        "The number of Node 8 arrives 5 ticks late at Node 7. Watch how many messages each "
        "election takes.",
        {
            "ring-election": "n=8&order=falling&do=delay:8~7.Election:5",
            "peterson-ring": "n=8&order=falling&do=delay:8~7.Number:5",
        },
    ),
)  # fmt: skip
SHARED: Final = (*GENERALS, *LEADERS, *HOLDERS, *COPIES, *ORDERS, *RINGS)
