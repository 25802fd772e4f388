"""Suzuki-Kasami: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

SCAN_ORDER = (
    Caption(2,
        "Three nodes share a resource that only one may use at a time, in its critical section. "
        "To enter, a node needs the token, a permit that exists only once. Node 0 has it and "
        "enters. Node 2 must ask.",
        end="2~*.Request", messages="2~*.Request", cells="Token/0"),
    Caption(2,
        "Node 2 cannot know where the token is, so it asks everyone and numbers its request: no. "
        "1. The token lists each node's last served request, 0 for Node 2. Request no. 1 is "
        "therefore open: not served yet.",
        start=1, end="2~*.Request", messages="2~*.Request", cells=("0/2", "Served/2"),
        picture="view"),
    Caption(4,
        "Node 1 asks too. Node 0 leaves and puts the open requests into a queue, in order of node "
        "id. So Node 1 gets the token and enters. The queue travels with the token, and Node 2 is "
        "next.",
        messages="1~0.Request *.Token", cells="Token/[12]"),
    Caption(8,
        "Node 1 leaves and marks its request as served in the token. The others still remember "
        "that request, and would otherwise send Node 1 the token again. The token goes to Node 2, "
        "next in the queue, which enters.",
        start=4, cells=("Served/1", "Token/2")),
    Caption(11,
        "No request is open, so Node 2 keeps the token. There is only one token, so only one node "
        "enters at a time. The price: if the token is lost, no node can enter again."),
)  # fmt: skip
