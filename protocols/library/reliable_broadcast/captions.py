"""Reliable broadcast: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

SMALL_QUORUM = (
    Caption(1,
        "Honest nodes must never deliver (accept) different values, even if one node lies (f = "
        "1). Here the Sender lies: its first message, Init, gives b to Nodes 1, 3 and 5, but a "
        "to Nodes 2, 4 and 6.",
        messages="0~*.Init"),
    Caption(2,
        "Each node tells all others what it received (Echo). The bug: just three matching "
        "Echoes, its own included, make a node ready to deliver. The Sender echoes both values, "
        "so Node 1 counts three for b, Node 2 for a.",
        start=0, messages="0~[12].Echo 3~1.Echo 4~2.Echo", cells="[12]/"),
    Caption(3,
        "A ready node tells all others (Ready), and delivers once three nodes are ready for the "
        "same value. Three honest nodes are ready for each value, so each group can deliver "
        "without the other.",
        start=2, messages="[35]~1.Ready [46]~2.Ready", cells="[12]/"),
    Caption(3,
        "With seven nodes and one traitor, a node must wait for five matching Echoes. Two groups "
        "of five share an honest node, which echoes only one value. Here, no node would deliver.",
        messages="0~[12].Init@0 3~1.Echo@1 4~2.Echo@1 3~1.Ready@2 4~2.Ready@2"),
)  # fmt: skip
