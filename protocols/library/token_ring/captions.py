"""Token ring: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

PARTITION = (
    Caption(5,
        "One token circles the ring. Only its holder may enter the critical section, the code "
        "that uses the shared Resource, so only one node is inside at a time. Each receiver "
        "confirms the token with an Ack."),
    Caption(14,
        "A partition separates Nodes 3 and 4 from the rest. Node 2 gets no Ack from either, so it "
        "skips both and passes the token to Node 0. The token keeps circling on this side.",
        start=7, messages="2~*.Token"),
    Caption(25,
        "Node 1 enters with the original token. Node 3 is waiting too, and cannot tell an "
        "unreachable token from a lost one. After a timeout, it creates token 2.3 (generation 2, "
        "made by Node 3) and also enters.",
        start=22, messages="*.Token", cells=("1/1.0.16*", "3/2.3.0*")),
    Caption(44,
        "After the partition heals, Node 1 receives token 2.3 and then the original token, which "
        "it discards because its generation is older. One token remains, but too late: two nodes "
        "were already inside together.",
        start=40, messages="*.Token*@42-43"),
    Caption(44,
        "Creating a token after a timeout repairs a loss, but gives up mutual exclusion in a "
        "partition. Generation numbers remove the extra token only when the partition heals.",
        messages="2~3.Token*@7 0~1.Token*@23 *~1.Token*@42-43"),
)  # fmt: skip
