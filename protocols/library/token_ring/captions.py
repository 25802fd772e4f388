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
    Caption(24,
        "Nodes 1 and 3 both request entry to the critical section. The token reaches Node 1, "
        "which enters. Node 3 keeps waiting, because the token cannot cross the partition.",
        start=20, messages="*.Token", cells="1/1.0.16*"),
    Caption(25,
        "Node 3 cannot tell an unreachable token from a lost one. It times out, creates a "
        "replacement, token 2.3 (generation 2, made by Node 3), and enters while Node 1 is still "
        "inside.",
        start=23, messages="0~1.Token", cells=("1/1.0.16*", "3/2.3.0*")),
    Caption(25,
        "Creating a token after a timeout repairs a lost token, but gives up mutual exclusion in "
        "a partition: the original token may still exist on the other side.",
        messages="2~3.Token*@7 2~0.Token*@13 0~1.Token*@23"),
)  # fmt: skip
