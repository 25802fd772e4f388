"""Reliable broadcast: the captions that explain its scenarios step by step."""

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

HONEST = (
    Caption(1,
        "A sender gives a value to three other nodes. Any one of the four may lie, yet the honest "
        "nodes must all accept the same value, or all accept none. The Sender begins by sending "
        "value a to everyone (Init).",
        messages="*.Init"),
    Caption(2,
        "The Sender might lie, so each node tells everyone what it received (Echo). Node 1 counts "
        "three Echoes for a, including its own. No other value can get three: only the fourth "
        "node and one liar could echo it.",
        start=0, end="3~1.Echo", messages="0~[13].Init@0 [03]~1.Echo@0-1", cells="1/Echo*"),
    Caption(3,
        "Accepting now could leave others behind: a liar may withhold its Echo from them. After "
        "three Echoes, a node therefore only announces that it is ready (Ready). After three "
        "Readies, including its own, it delivers (finally accepts) the value.",
        start=2, messages="[23]~1.Ready", cells="1/Ready*"),
    Caption(3,
        "Node 1 has three Readies, so at least two come from honest nodes. Honest nodes send "
        "their Ready to everyone, as Nodes 2 and 3 do here. So every node gets at least two "
        "Readies.",
        start=2, messages="[23]~*.Ready", cells="1/Ready*"),
    Caption(3,
        "Echoes let only one value through. Readies leave no honest node behind: had a node "
        "missed the Echoes, two Readies would make it ready too. This works while fewer than a "
        "third lie.",
        messages="*.Init *.Echo *.Ready", cells="?/"),
)  # fmt: skip

SEVEN = (
    Caption(1,
        "Five honest nodes must all deliver (accept) the same value, or none. The Sender and Node "
        "6 are traitors. The Sender's first message, Init, gives b to Nodes 1, 3 and 5, but a to "
        "the others.",
        messages="0~*.Init"),
    Caption(2,
        "Each node tells everyone what it received (Echo). Five equal Echoes make a node ready to "
        "deliver. Helped by traitors, Nodes 1, 3 and 5 count five for b. Value a cannot reach "
        "five: only two honest nodes echo it.",
        start=0, messages="[0356]~1.Echo@0-1", cells="1/Echo*"),
    Caption(3,
        "Nodes 2 and 4 count only four Echoes for b, and could be left behind. But Nodes 1, 3 and "
        "5 announce “Ready b”. Three nodes cannot all be traitors, so Nodes 2 and 4 become ready "
        "too.",
        start=2, messages="[135]~2.Ready", cells="2/Ready*"),
    Caption(4,
        "A node delivers once five nodes are ready for the same value. The five honest nodes are "
        "enough, and all deliver b. Both traitors tell Node 2 “Ready a”, but two Readies are too "
        "few to convince it.",
        start=3, messages="[046]~2.Ready", cells="2/Ready*"),
    Caption(4,
        "Any two groups of five Echoes share an honest node, so only one value gets through. Five "
        "Readies include three honest ones, which make every honest node ready, so none is left "
        "behind.",
        messages="0~[12].Init@0 3~1.Echo@1 [135]~2.Ready@2 4~2.Ready@3"),
)  # fmt: skip
