"""Ricart-Agrawala: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

DEAF_CLOCK = (
    Caption(2,
        "Only one node may be in the critical section, so entering needs everyone's permission (a "
        "Reply). Each request carries a timestamp from its sender's clock, a counter. The bug: "
        "Nodes 1 and 2 do not raise their clocks to it.",
        cells="0/*"),
    Caption(12,
        "Node 0 has left, and requests again. Each own request adds 1 to its clock, so the "
        "timestamp is 2. The other clocks stay at 0, which is dangerous: when two requests "
        "compete, the lower timestamp goes first.",
        start=10),
    Caption(22,
        "Node 0 has left again, and requests with timestamp 3. Node 1 gives its permission, "
        "again without raising its clock. Node 2's Reply is delayed, so Node 0 is still waiting "
        "when Node 1 wants to enter too.",
        start=20, messages="0~*.Request *~0.Reply*@21", cells="0/*"),
    Caption(24,
        "Node 1's clock was still 0, so its request gets timestamp 1. This request looks older "
        "than Node 0's timestamp 3, so Node 0 replies, and Node 1 enters. Each has the other's "
        "permission.",
        start=22, messages="1~*.Request *~1.Reply", cells=("0/1", "1/0")),
    Caption(26,
        "Node 2's delayed Reply arrives. Node 0 now has both permissions and enters, while Node 1 "
        "is still in the critical section. Node 0 has no reason to wait: Node 1 gave its "
        "permission earlier.",
        start=24, messages="2~0.Reply*@21", cells="0/*"),
    Caption(26,
        "A node must raise its clock to every timestamp that it receives. Node 1 would then "
        "request with timestamp 4, and Node 0 would postpone its Reply until it has left the "
        "critical section.",
        messages="0~1.Request*@20 1~0.Reply*@21 2~0.Reply*@21 1~0.Request@22 0~1.Reply@23"),
)  # fmt: skip
