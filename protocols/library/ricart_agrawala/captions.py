"""Ricart-Agrawala: the captions that explain its scenarios step by step."""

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

PUT_OFF = (
    Caption(2,
        "Three nodes share a resource that only one may use at a time. Using it is called being "
        "in the critical section. To enter, a node needs everyone's permission, a Reply. Node 0 "
        "asks, gets both Replies and enters.",
        cells="0/*"),
    Caption(4,
        "Node 2 asks too. Node 1 is still idle when the request arrives, so it replies "
        "immediately. Node 0 is in the critical section, so it queues the request and postpones "
        "its Reply. That missing Reply keeps Node 2 out.",
        start=3, end="2~*.Request", messages="2~*.Request 1~2.Reply@4", cells="2/0"),
    Caption(5,
        "Node 1 asks as well. Each request has a timestamp, a number above all that its sender "
        "has seen, and the lower one goes first. Node 2 has 2 against 3, so it postpones its "
        "Reply to Node 1.",
        end="1~2.Request", messages="2~1.Request@3 1~*.Request", cells="1/2"),
    Caption(10,
        "A node sends its postponed Replies when it leaves. Node 0 leaves, so Node 2 has both "
        "permissions and enters. Node 1 still lacks the Reply of Node 2, and enters only after "
        "Node 2 has left.",
        messages="0~*.Reply 2~1.Reply", cells="1/*"),
    Caption(13,
        "Of two competing nodes, the one with the lower timestamp (in a tie, the lower id) "
        "withholds its Reply until it leaves, so they never enter together. The price: one "
        "crashed node blocks all others.",
        messages="0~*.Request@0 2~0.Request@3 1~2.Request@4 *.Reply*@1-9"),
)  # fmt: skip
