"""Ring election: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

FALLING = (
    Caption(0,
        "Five nodes must agree on one leader: the node with the highest number. They form a ring: "
        "each sends only to the next node, and Node 1 to Node 5. Each starts as a candidate and "
        "sends its own number.",
        messages="*.Election@0", picture="map"),
    Caption(2,
        "A node that receives a number higher than its own is defeated, and forwards that number. "
        "A number lower than its own cannot win, so Node 5 discards numbers 1 and 2. Only Node 5 "
        "is still a candidate.",
        start=0, cells="5/candidate*"),
    Caption(5,
        "Node 5 discards numbers 3 and 4 too. Number 5 is the only one that travels round the "
        "whole ring. When it returns, Node 5 knows that no node has a higher number, and becomes "
        "the leader.",
        start=2, messages="*.Election@2-4", cells="5/leader*"),
    Caption(10,
        "The other nodes have seen number 5 pass, but cannot know whether a later node discarded "
        "it. Node 5 therefore sends “Elected” round the ring, and every node learns the leader.",
        start=5, messages="*.Elected"),
    Caption(10,
        "A number returns only if every other node forwards it, so only the highest number wins. "
        "This is the algorithm of Chang and Roberts. One crashed node would interrupt the ring "
        "and stop it.",
        messages="5~4.Election*@0 4~3.Election*@1 3~2.Election*@2 2~1.Election*@3 "
        "1~5.Election*@4 *.Elected@5-9"),
)  # fmt: skip
