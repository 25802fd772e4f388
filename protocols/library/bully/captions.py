"""Bully election: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

HAPPY = (
    Caption(0,
        "Five computers, Nodes 1 to 5, need one leader to coordinate their work. The rule: the "
        "live node with the highest number leads. The leader, Node 5, has crashed, so the others "
        "must find the highest remaining node.",
        cells="5/down*", end="4", picture="view"),
    Caption(1,
        "Node 2 suspects the crash and becomes a candidate for leader. Only a higher node can beat "
        "Node 2, so it sends each higher node an Election message, which asks “are you alive?”.",
        start=0, messages="2~*.Election", cells="2/candidate*"),
    Caption(3,
        "Nodes 3 and 4 answer Ok: “I am alive and take over”. Node 2 therefore cannot win, and "
        "waits. Nodes 3 and 4 become candidates and ask the nodes above them. Node 3 gets an Ok, "
        "and waits too.",
        start=1, messages="*.Ok [34]~*.Election", cells="[23]/waiting*"),
    Caption(5,
        "Node 4 gets no Ok within 3 ticks. A live node would have answered by then, so Node 4 must "
        "be the highest live node. It announces itself as the leader with Coordinator messages.",
        start=4, messages="4~5.Election@1 *.Coordinator", cells="4/leader*"),
    Caption(5,
        "Every candidate gets an Ok, except the highest live node, so exactly one node wins. "
        "This relies on messages arriving in time: a slow node would look like a crashed one.",
        messages="2~[34].Election@0 [34]~2.Ok@1 3~4.Election@1 4~5.Election@1 4~3.Ok@2 "
        "*.Coordinator@4"),
)  # fmt: skip

OKS_LOST = (
    Caption(1,
        "The live node with the highest number should lead, and the leader, Node 5, has crashed. "
        "Node 2 sends each higher node an Election message: “are you alive?”. Node 2 may lead only "
        "if none answers Ok.",
        messages="2~*.Election", cells="2/candidate*"),
    Caption(3,
        "Nodes 3 and 4 answer Ok, but both Oks are dropped. To Node 2, lost answers look exactly "
        "like crashed nodes. After waiting 3 ticks, Node 2 makes itself the leader.",
        start=1, messages="*~2.Ok", cells="2/leader*"),
    Caption(4,
        "Node 2 announces itself to Node 1 with a Coordinator message. Meanwhile, Node 4 has asked "
        "the crashed Node 5, gets no Ok, and rightly wins. Two nodes now lead at the same time.",
        start=3, messages="4~5.Election@1 2~1.Coordinator", cells="[24]/leader*"),
    Caption(5,
        "Node 2 gives way when the higher Node 4 announces itself. But for one tick, two leaders "
        "could give conflicting orders: the algorithm takes a missing answer for a crash, so it "
        "needs a reliable network.",
        messages="2~[34].Election@0 *~2.Ok@1 4~5.Election@1 *.Coordinator@3-4",
        cells="[24]/leader*"),
)  # fmt: skip
