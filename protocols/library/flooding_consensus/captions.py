"""Flooding consensus: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

ONE_CRASH = (
    Caption(2,
        "Four nodes must agree on one number, even if one of them crashes. Nodes 1 to 4 propose "
        "5, 9, 7 and 8. The plan: every node sends its number to all others, and all pick the "
        "smallest.",
        messages="1~2.Values@0 [234]~[234].Values@0", cells=("1/5", "2/9", "3/7", "4/8")),
    Caption(2,
        "Each exchange is a round, with a deadline that every message meets. But Node 1 crashes "
        "in round 1, after sending 5 only to Node 2. If the nodes decided now, Node 2 would pick "
        "5, and the others 7.",
        start=0, messages="1~2.Values@0", cells=("2/5", "[34]/7")),
    Caption(4,
        "The nodes therefore run a second round, and each sends all numbers that it knows, "
        "written in braces. Node 2 thus forwards 5 to Nodes 3 and 4. No node crashes in this "
        "round, so all learn the same numbers.",
        start=2, end="*.Values", messages="2~[34].Values.2@2", cells="[34]/5"),
    Caption(4,
        "All live nodes decide 5. Any round without a crash gives everyone the same numbers, so "
        "one crash requires two rounds, and two crashes three. This works only if no message is "
        "late.",
        cells="[234]/decision"),
)  # fmt: skip

SAFE_TIMEOUT = (
    Caption(2,
        "Five nodes must agree. Each sends its value to all, relays every new one, and decides the "
        "smallest at a timeout, tick 8. Node 1 has the smallest, 4, but crashes after sending it "
        "only to Node 2.",
        messages="1~2.Proposal@0", cells="[12]/4"),
    Caption(6,
        "Node 2 relays value 4 only to Node 3 and crashes. Node 3 relays it only to Node 4 and "
        "crashes too. A message takes 2 ticks, so each crash hides the value from Node 5 for 2 "
        "more ticks.",
        start=2, messages="2~3.Relay@2 3~4.Relay.4@4", cells="[234]/4"),
    Caption(8,
        "Node 4 stays up, and its relay reaches Node 5 at tick 8, just in time. Both decide 4. "
        "With a timeout of 7 ticks, Node 4 would have decided 4, but Node 5 its own value, 6.",
        start=6, messages="4~5.Relay.4@6", cells="[45]/4"),
    Caption(8,
        "The timeout must cover the longest chain of relays. Among five nodes, that chain has "
        "four messages of 2 ticks each, so 8 ticks are safe for any number of crashes.",
        messages="1~2.Proposal@0 2~3.Relay@2 3~4.Relay.4@4 4~5.Relay.4@6"),
)  # fmt: skip
