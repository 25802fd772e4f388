"""Lamport's mutual exclusion: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

TWO_AT_ONCE = (
    Caption(1,
        "Three nodes share a resource that only one may use at a time. Using it is called being "
        "in the critical section. Nodes 0 and 1 both want to enter, and ask all others, because "
        "no node is in charge.",
        messages="*.Request@0"),
    Caption(1,
        "Each message carries a timestamp, a number above all that its sender has seen. Every "
        "node sorts the requests into its own queue: lower timestamp first, and in a tie, as "
        "here, lower node id first. All queues thus agree.",
        start=0, messages="*.Request", cells="*/1", picture="view"),
    Caption(2,
        "Being first is not enough: an earlier request might still be on its way. So Node 0 "
        "enters only after everyone's Ack (acknowledgement), which has a later timestamp. "
        "Messages arrive in order, so no earlier request can follow.",
        start=1, end="0", messages="*~0.Ack", cells="0/1"),
    Caption(6,
        "Node 1 has both Acks too, but is second in its queue and must wait. Node 0 leaves and "
        "sends Release, so every node removes the request of Node 0. Node 1 is now first, and "
        "enters.",
        messages="*~1.Ack@1 *.Release", cells="1/1"),
    Caption(10,
        "All nodes sort requests alike, and a node enters only when it is first and knows every "
        "earlier request. So only one enters at a time. The price: every node must answer every "
        "request.",
        messages="*.Request@0 *~0.Ack@1 *.Release@5"),
)  # fmt: skip
