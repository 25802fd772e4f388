"""Chain replication: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

FALSE_ALARM = (
    Caption(4,
        "Updates pass along a chain of servers, from the head S1 to the tail S3. Only the tail "
        "replies, so client C1 knows that every server has applied update a. The tail also "
        "answers all reads.",
        messages="*.Update *.Reply"),
    Caption(19,
        "The Master removes a server whose heartbeats stop. The heartbeat of S3 is only delayed, "
        "but the Master times out, removes S3 and makes S2 the tail. S3 keeps running and still "
        "acts as a tail too.",
        start=10, messages="s3~m.Alive@10 m~s2.Chain"),
    Caption(29,
        "C2 reads a from S2, just before update b arrives. A server must keep each in-process "
        "update until the next server has it, but S2 now acts as the tail: it confirms b and never "
        "forwards b to S3.",
        start=26, messages="*.Update *.Query *.Answer *.Reply", cells="s3/C1*2"),
    Caption(29,
        "A client that still asked S3 would miss the confirmed update b. Chain replication assumes "
        "that the Master removes only crashed servers, but a timeout cannot tell a crash from a "
        "late heartbeat.",
        messages="s3~m.Alive@10 m~s2.Chain@14 s1~s2.Update@27 s2~c1.Reply@28"),
)  # fmt: skip

CARRIES_OUT_TWICE = (
    Caption(7,
        "Updates pass along a chain from the head S1 to the tail S4. Each server applies update a, "
        "forwards it, and keeps it for resending until an Ack comes back. S2 crashes right after "
        "forwarding, and loses its copy.",
        start=4),
    Caption(10,
        "The tail applies update a and replies to client C1. Its Ack travels back up the chain, "
        "but is dropped at the crashed S2. S1 therefore cannot know whether the update got past "
        "S2.",
        messages="*.Update *.Reply *.Ack"),
    Caption(15,
        "The Master, which monitors the servers, gets no heartbeat from S2 and removes it from the "
        "chain. S3 now follows S1. S1 has no Ack for update a, so it must resend the update, in "
        "case S2 never forwarded it.",
        start=10, messages="m~s[13].Chain s[134]~m.Alive@10"),
    Caption(16,
        "S3 receives update a for the second time. The bug: S3 does not check whether it already "
        "has the update, and applies it again. If the update were a payment, the client would pay "
        "twice.",
        start=14, messages="m~s1.Chain s1~s3.Update", cells="s3/*"),
    Caption(16,
        "Resending prevents lost updates, but creates duplicates. Each update therefore carries "
        "its client's name and a number: S3 must recognise update a, skip it, and only send an "
        "Ack.",
        messages="s1~s2.Update@5 s2~s3.Update@6 s3~s2.Ack@9 s1~s3.Update@15"),
)  # fmt: skip

UPDATE_AND_QUERY = (
    Caption(1,
        "A service must not lose data, even if all but one of its servers crash. Servers S1 to S3 "
        "form a chain, which the Master monitors. The client C1 sends each update to the first "
        "server: the head.",
        messages="c1~s1.Update", cells="s1/*"),
    Caption(4,
        "Each server applies update a and forwards it, so all apply updates in the head's order. "
        "Only the last server, the tail, replies to C1. When the tail has an update, every server "
        "has it.",
        start=1, end="*.Reply", messages="s?~*.Update *.Reply", cells="s?/*"),
    Caption(5,
        "An Ack (acknowledgement) travels back along the chain. Until the Ack arrives, each "
        "server keeps the update ready to resend, in case the next server crashes before passing "
        "it on.",
        start=3, messages="*.Ack"),
    Caption(8,
        "To read, C1 sends a query to the tail alone. The head might show an update that a crash "
        "could still destroy. The tail shows only updates that every server has applied.",
        start=6, cells="s3/*"),
    Caption(8,
        "Every confirmed update is on all servers, so one survivor is enough. The Master would "
        "remove a crashed server and link its neighbours. The price: each extra server makes "
        "updates slower.",
        start=0, messages="*.Update *.Reply *.Ack *.Query *.Answer"),
)  # fmt: skip
