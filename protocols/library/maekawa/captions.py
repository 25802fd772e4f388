"""Maekawa: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

SHARED_LOCK = (
    Caption(0,
        "Seven nodes share a resource that only one may use at a time, in its critical section. "
        "Asking everyone for permission is costly, so each asks a fixed group, its quorum. Node "
        "1's quorum is Nodes 1, 2 and 4.",
        messages="*.Request@0", cells="1/*", picture="map"),
    Caption(2,
        "Each node has one permission to give, its lock, and grants it with “Locked”. Node 1 "
        "takes its own lock and receives those of Nodes 2 and 4. With all locks of its quorum, it "
        "enters the critical section.",
        start=0, end="1", messages="1~*.Request *.Locked", cells="1/*"),
    Caption(4,
        "Node 3 needs the locks of Nodes 3, 4 and 6. The quorums are chosen so that any two share "
        "a node, here Node 4. Its lock is with Node 1, so Node 3 is queued (Q) and cannot enter.",
        messages="3~*.Request *~3.*", cells="[13]/4", picture="view"),
    Caption(4,
        "Waiting nodes could block each other forever, so requests are ranked by their "
        "timestamps. Here both have timestamp 1, and the lower node id ranks first. “Fail” tells "
        "Node 3 that it must wait for a request of higher rank.",
        start=2, messages="1~4.Request@0 3~4.Request *.Fail", cells="[13]/4"),
    Caption(7,
        "Node 1 leaves and returns its locks with “Release”. Node 4 can now grant its lock to the "
        "queued request. Node 3 has all three locks of its quorum, and enters.",
        start=5, cells="3/*"),
    Caption(11,
        "Any two quorums share a lock, and a lock has one holder, so only one node enters at a "
        "time. Yet each node asks only two of the six other nodes.",
        messages="*~4.*@0-10 4~*.*@0-10"),
)  # fmt: skip
