"""Gossip: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

FOUR_CALLS = (
    Caption(1,
        "News must reach everybody in a group, with few messages. Here Persons 0 to 3 each start "
        "with one secret, numbered like its owner, and all must learn all four. Persons 0 and 2 "
        "each call a neighbour.",
        cells=("1/0", "3/2")),
    Caption(2,
        "Each Call gets a Reply, so both people learn every secret that the other knows. After two "
        "calls, one pair knows secrets 0 and 1, and the other pair knows secrets 2 and 3.",
        start=0, cells=("0/1", "2/3")),
    Caption(3,
        "Now the pairs mix. Gossip means passing on what you have heard, too: Person 0 tells "
        "Person 2 secrets 0 and 1. Person 2 thus learns secret 1 without ever talking to Person 1.",
        start=2, cells="2/[01]"),
    Caption(4,
        "The Replies carry secrets 2 and 3 back to Persons 0 and 1. Each of these two calls has "
        "joined two people who knew different halves of the secrets, so everybody now knows all "
        "four.",
        start=2, messages="*.Call *.Reply@3", cells="[01]/[23]"),
    Caption(4,
        "Four calls are the minimum: n people, four or more, need 2n − 4 calls. But these calls "
        "were planned in advance, and one lost call ruins the plan. Real systems keep contacting "
        "random partners instead, which costs more messages."),
)  # fmt: skip

CALL_LOST = (
    Caption(2,
        "Four people each have one secret. In a call, both share all that they know, and a fixed "
        "schedule of four calls should tell everybody everything. But the Call from Person 0 to "
        "Person 1 is dropped.",
        cells=("0/1", "1/0")),
    Caption(3,
        "Nobody repeats the lost call, and the schedule goes on. Person 0 should now pass on "
        "secrets 0 and 1, but knows only secret 0. Person 1 likewise passes on only secret 1.",
        start=2, messages="*.Call", cells=("2/1", "3/0")),
    Caption(4,
        "The Replies bring secrets 2 and 3, and the schedule ends. Persons 0 and 2 never learn "
        "secret 1, and Persons 1 and 3 never learn secret 0: one lost call affects all four "
        "people.",
        start=2, messages="*.Call *.Reply@3", cells=("[02]/1", "[13]/0")),
    Caption(4,
        "A schedule with the fewest calls has no call to spare. To survive losses, gossip needs "
        "redundancy: nodes keep contacting random partners, so that news can arrive by another "
        "path."),
)  # fmt: skip

PUSH_PULL = (
    Caption(1,
        "Only Peer 0 has the news, version 1 (v1), and the network loses half of all messages. In "
        "every round, each informed peer tells a random peer: a Push. The first Push reaches Peer "
        "3.",
        messages="0~3.Push", cells="[03]/holds"),
    Caption(4,
        "Both Pushes of round 2 are lost, and no peer notices. But each uninformed peer also asks "
        "a random peer in every round, which is called pull. Peer 8 asks Peer 0 and gets the news.",
        start=2, messages="*.Push@2 8~0.Ask 0~8.Tell", cells="8/holds"),
    Caption(8,
        "Peer 10 asks in rounds 3 and 4, but both replies are lost. The other peers still spread "
        "the news: the more peers know it, the more Pushes they send, and the likelier an Ask "
        "reaches an informed peer.",
        start=4, messages="10~8.Ask 8~10.Tell 10~6.Ask 6~10.Tell 6~1.Push 9~8.Ask 8~9.Tell",
        cells="10/holds"),
    Caption(12,
        "Every round picks new partners, so Peer 10 gets another chance: a Push from Peer 0 "
        "arrives. By now, most peers know the news, so the last ones, Peers 5 and 11, get it by "
        "asking.",
        start=8, messages="0~10.Push 5~3.Ask 3~5.Tell 11~4.Ask@10 4~11.Tell",
        cells=("5/holds", "1[01]/holds")),
    Caption(12,
        "No peer depends on one particular message. Every round brings new random contacts, so a "
        "lost message only delays the news, and no acknowledgements are needed.",
        messages="8~0.Ask@2 0~8.Tell@3 10~8.Ask@4 8~10.Tell@5 0~10.Push@8", cells="10/holds"),
)  # fmt: skip

CUT_AND_HEALED = (
    Caption(2,
        "Ten peers keep copies of one value. In every round, each compares versions with a random "
        "peer: this is anti-entropy. A partition splits the network in two. Peers 0 and 7 have "
        "each written their own version 1 (v1).",
        messages="1~0.Compare 0~1.Tell 7~6.Compare 0~6.Compare@0",
        cells="[07]/holds", end="0~1.Tell"),
    Caption(11,
        "Messages across the partition are blocked, but each side keeps working. Peer 2 writes "
        "version 2, which reaches Peer 4 but cannot reach Peers 5 to 9. While the partition lasts, "
        "the two sides disagree.",
        start=8, messages="2~*.Compare", cells="[27]/holds"),
    Caption(22,
        "The partition heals. No peer needs to notice: the usual random contacts now get through. "
        "Peer 2 tells Peer 5 of version 2, and Peer 7 gets version 2 as a reply. The higher "
        "version number wins.",
        start=20, messages="2~5.Compare 7~2.Compare 2~7.Tell", cells="[57]/holds", end="*.Tell"),
    Caption(22,
        "Peers keep comparing versions, and all choose the newest by the same rule, so they agree "
        "once they can talk again. The price: the write of Peer 7 is silently replaced.",
        messages="7~6.Compare@0 2~6.Compare@8 2~4.Compare@10 7~2.Compare@20 2~7.Tell@21",
        cells="7/holds", end="*.Tell"),
)  # fmt: skip

ASLEEP = (
    Caption(4,
        "Six peers keep copies of one value. In every round, each compares versions with a random "
        "peer: this is anti-entropy. Version 1 (v1) spreads from Peer 0 to Peers 1 and 2, but Peer "
        "3 crashes and misses it.",
        messages="0~[23].Compare@0-2 1~0.Compare 0~1.Tell", cells="3/holds", end="*.Tell"),
    Caption(15,
        "Peer 5 writes version 2, and its message to the crashed Peer 3 is dropped too. No peer "
        "records what Peer 3 has missed, and no peer will resend these messages.",
        start=10, messages="5~[23].Compare 4~5.Compare 5~4.Tell 4~1.Compare@14",
        cells="[35]/holds"),
    Caption(18,
        "Peer 3 restarts and makes its usual contact: it tells a random peer, Peer 1, that it has "
        "nothing. Peer 1 replies with what Peer 3 lacks, up to version 2, although Peer 1 did "
        "not write that version.",
        start=16, messages="3~1.Compare 1~3.Tell", cells="3/holds", end="*.Tell"),
    Caption(18,
        "Anti-entropy compares what two peers know, instead of sending each update only once. Any "
        "informed peer can therefore bring a restarted peer up to date, with no special recovery "
        "procedure.",
        messages="0~3.Compare@0 5~3.Compare@10 3~1.Compare@16 1~3.Tell@17", cells="3/holds",
        end="*.Tell"),
)  # fmt: skip
