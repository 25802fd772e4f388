"""Redis Sentinel: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

# Two scenarios begin with the same split brain.
_CONFIRM_AND_COPY = Caption(5,
    "Redis 1 is the master: it confirms write a, and copies the write to its replicas, Redis 2 "
    "and 3, without waiting for them. Three Sentinels watch the master, to replace it if it "
    "fails.",
    start=3, cells="r?/1")  # fmt: skip
_CUT_OFF_MASTER = Caption(14,
    "A partition separates Client 1, Redis 1 and Sentinel 1 from the rest. Redis 1 waits for no "
    "replica, so it confirms write b although both copies are dropped.",
    start=10, cells="r1/2")  # fmt: skip
_SECOND_MASTER = Caption(25,
    "Sentinels 2 and 3, a majority, cannot reach Redis 1. In an election, numbered epoch 1, they "
    "choose Sentinel 2 to promote Redis 2, which lacks b. Redis 1 hears nothing, so there are two "
    "masters: a split brain.",
    start=20, messages="s2~s3.AskVote s3~s2.Vote *.Promote", cells="r1/2")  # fmt: skip

LOST_WRITE = (
    Caption(5,
        "Redis 1 is the master. It confirms each write first, and copies it to the replicas, "
        "Redis 2 and 3, afterwards. Here Redis 1 confirms write a and crashes before it sends any "
        "copy.",
        start=3, cells="r1/1"),
    Caption(14,
        "Three Sentinels watch the master with Pings. When the Pings go unanswered, they suspect "
        "Redis 1 and ask each other. Sentinel 3 agrees with Sentinel 2, and two suspicions (the "
        "quorum) are enough to count Redis 1 as down.",
        start=10, messages="s2~r1.Ping@10 s2~s3.IsDown s3~s2.DownReply"),
    Caption(17,
        "Only one Sentinel may choose the new master, so they hold an election, numbered by an "
        "epoch. Sentinel 2's own vote and Sentinel 3's are already a majority. The vote only "
        "picks who acts, and protects no data.",
        messages="*.AskVote s3~s2.Vote"),
    Caption(21,
        "Sentinel 2 looks for the replica with the most writes, but neither has write a. It "
        "promotes Redis 2 to master anyway: a failover. Write a is left only on the crashed Redis "
        "1.",
        start=17, messages="*.Info *.InfoReply *.Promote *.Promoted", cells="r1/1"),
    Caption(21,
        "Replication is asynchronous: no client waits for a replica, which makes writes fast. The "
        "price: “OK” means only that the master has the write, so a failover can lose it.",
        messages="*.Write@3 *.Ok@4 *.InfoReply@18 *.Promote@19"),
)  # fmt: skip

SPLIT_BRAIN = (
    _CONFIRM_AND_COPY,
    _CUT_OFF_MASTER,
    _SECOND_MASTER,
    Caption(49,
        "Both masters confirm writes: Redis 1 takes c from Client 1, and Redis 2 takes d from "
        "Client 2. The data diverges, and neither client can tell that there is a second master.",
        start=30, messages="*.Write *.Ok", cells=("r1/[23]", "r2/2")),
    Caption(77,
        "The partition heals. The Sentinels see two masters, wait briefly, and make Redis 1 a "
        "replica of Redis 2. A replica never merges: Redis 1 replaces its data with a full copy, "
        "which deletes b and c.",
        start=60, messages="s2~r1.Follow *.FullCopy", cells="lost/*"),
    Caption(77,
        "A majority chooses the new master, but nothing stops the old one from confirming writes. "
        "The setting min-replicas-to-write limits the loss: a master that no longer hears from "
        "its replicas refuses writes.",
        messages="r1~c1.Ok@13-31 *.Promote@24 *.FullCopy@76"),
)  # fmt: skip

MIN_REPLICAS = (
    Caption(6,
        "The master, Redis 1, confirms write a and copies it to its replicas, Redis 2 and 3. With "
        "min-replicas-to-write set to 1, it accepts writes only if a replica has reported within "
        "the last 8 ticks.",
        start=3, messages="*.Write *.Ok *.Copy *.Offset@5", cells="r?/1"),
    Caption(14,
        "A partition separates Redis 1 from its replicas. Their last reports are still recent, so "
        "Redis 1 confirms write b, although both copies are dropped. One tick later, the reports "
        "are too old.",
        start=10, cells="r1/2"),
    Caption(28,
        "Sentinels replace a failed master. Sentinels 2 and 3, a majority, cannot reach Redis 1. "
        "After an election (epoch 1), Sentinel 2 promotes Redis 2, which lacks b. Redis 2 accepts "
        "writes once Redis 3 reports to it.",
        start=20,
        messages="s2~s3.AskVote s3~s2.Vote *.Promote *.Follow r3~r2.Offset@27",
        cells="r1/2"),
    Caption(49,
        "Redis 1 has no recent report from a replica, so it refuses write c, and Client 1 knows "
        "that c is not stored. Only the new master, Redis 2, still confirms writes, such as d.",
        start=30, messages="*.Write *.Ok *.Refused", cells="r2/2"),
    Caption(77,
        "The partition heals. The Sentinels see two masters, wait briefly, and make Redis 1 a "
        "replica of Redis 2. Redis 1 replaces its data with a full copy, which deletes the "
        "confirmed write b.",
        start=60, messages="s2~r1.Follow *.FullCopy", cells="lost/*"),
    Caption(77,
        "min-replicas-to-write checks that a replica has reported recently, not that it has the "
        "write. An isolated master soon stops confirming, but its first writes can still be lost.",
        messages="r1~c1.Ok@13 *.Promote@24 *.Refused@31 *.FullCopy@76"),
)  # fmt: skip

TWO_HISTORIES = (
    _CONFIRM_AND_COPY,
    _CUT_OFF_MASTER,
    _SECOND_MASTER,
    Caption(49,
        "Redis 1 confirms write c, and Redis 2 confirms write d. Each master now has confirmed "
        "writes that the other lacks, so neither can simply copy the other. GitHub's MySQL "
        "clusters were in such a state in 2018.",
        start=30, messages="*.Write *.Ok", cells=("r1/[23]", "r2/2")),
    Caption(49,
        "An election does not stop the old master. Forbidding promotion across a partition keeps "
        "the data from diverging, but Client 2 then cannot write.",
        messages="r1~c1.Ok@13-31 *.Promote@24 r2~c2.Ok@48"),
)  # fmt: skip

IGNORES_OFFSET = (
    Caption(5,
        "The master, Redis 1, confirms write a, sends copies to its two replicas, and crashes. "
        "The copy for Redis 2 is dropped, so Redis 3 is the only running server with write a.",
        start=3, cells="r3/1"),
    Caption(17,
        "The Sentinels, which watch the master, have agreed that Redis 1 is down. They hold an "
        "election, numbered epoch 1. With its own vote and Sentinel 3's, Sentinel 2 has a "
        "majority and may choose the new master.",
        start=15, messages="*.AskVote s3~s2.Vote"),
    Caption(20,
        "Sentinel 2 asks each replica for its offset, the number of writes it has: Redis 2 has "
        "none, Redis 3 has one. The bug: Sentinel 2 ignores the offsets and promotes Redis 2.",
        start=17, messages="*.Info *.InfoReply *.Promote", cells="r3/1"),
    Caption(24,
        "The other Sentinels adopt Redis 2 as master, and Redis 3 is told to follow it. A replica "
        "replaces its data with its master's, so Redis 3 deletes write a. No running server has "
        "the confirmed write any more.",
        view="writes", messages="*.Follow *.FullCopy"),
    Caption(24,
        "Replicas copy the new master, so the choice decides which writes survive. By default, "
        "the replica with the highest offset is promoted: Redis 3 would have kept write a.",
        messages="r1~*.Copy@4 *.InfoReply@18 *.Promote@19 *.FullCopy@23"),
)  # fmt: skip

IGNORES_EPOCH = (
    Caption(14,
        "Three Sentinels watch the master, Redis 1, to replace it if it fails. A partition "
        "separates Sentinels 2 and 3 from Redis 1 and Sentinel 1. Their Pings go unanswered, so "
        "they agree that Redis 1 is down.",
        start=3, view="support", messages="s2~r1.Ping@10 s2~s3.IsDown s3~s2.DownReply"),
    Caption(20,
        "Sentinel 2 wins an election with two of three votes, and promotes Redis 2. Each election "
        "has a higher number, its epoch: Redis 1 was the master of epoch 0, and Redis 2 is the "
        "master of epoch 1.",
        view="support", messages="s2~s3.AskVote s3~s2.Vote *.Promote"),
    Caption(22,
        "Sentinels tell each other the master and its epoch in Hello messages. The partition "
        "drops the Hello for Sentinel 1, which therefore still believes in Redis 1 and epoch 0.",
        start=20, view="support", messages="s2~s?.Hello@21", cells="s1/"),
    Caption(31,
        "The partition heals, and Hellos cross. Sentinel 1's still names Redis 1 and epoch 0. The "
        "bug: Sentinels 2 and 3 adopt Redis 1 without comparing epochs. Another Hello switches "
        "Sentinel 3 back, but not Sentinel 2.",
        start=22,
        view="support",
        messages="s1~s[23].Hello@30 s3~s1.Hello@30 s2~s3.Hello@30",
        cells="s2/"),
    Caption(31,
        "The latest Hello to arrive need not be the newest. A Sentinel must adopt only a higher "
        "epoch: Sentinel 2 would ignore the old Hello, and all Sentinels would settle on Redis 2.",
        view="support", messages="*.Promote@19 s1~s[23].Hello@30 s2~s3.Hello@30"),
)  # fmt: skip

FAILOVER = (
    Caption(5,
        "A database must stay usable when a server crashes. Redis 1, the master, takes all writes "
        "and copies them to its replicas, Redis 2 and 3. For speed, it confirms write a without "
        "waiting for them.",
        start=3, messages="*.Write *.Ok *.Copy", view="writes", cells="r?/1"),
    Caption(11,
        "Three monitors, the Sentinels, regularly send the master a Ping (“are you there?”), so "
        "that they can replace a failed master automatically: a failover. Redis 1 crashes, and "
        "their Pings get no reply.",
        start=7, messages="*.Ping@10"),
    Caption(19,
        "After 10 ticks without a reply, each Sentinel suspects the master and asks the others. "
        "Its own connection might be at fault, so a Sentinel acts only if a quorum agrees: here "
        "two of the three Sentinels.",
        start=17, messages="s2~*.IsDown *~s2.DownReply", view="support", cells="s2/Suspect*"),
    Caption(22,
        "Only one Sentinel should choose the new master. Sentinel 2 asks for votes in epoch 1, a "
        "numbered election, and wins a majority. Each Sentinel votes once per epoch, so an epoch "
        "cannot have two winners.",
        start=20, messages="*.AskVote *.Vote", view="support", cells="s2/Votes*"),
    Caption(27,
        "To lose as few writes as possible, Sentinel 2 asks which replica has the most. Both have "
        "write a, so either will do. It promotes Redis 2 to master, and tells Redis 3 (Follow) "
        "and the other Sentinels (Hello).",
        start=22, messages="*.Info *.InfoReply *.Promote *.Promoted s2~*.Hello@26 *.Follow",
        view="writes", cells="r[23]/1"),
    Caption(27,
        "One Sentinel, elected by a majority, has replaced the master. Write a survived because "
        "it was copied in time. A master confirms without waiting for its replicas, so a failover "
        "can lose the latest writes.",
        start=3, messages="r1~r[23].Copy@4 s2~s3.AskVote@20 s3~s2.Vote@21 *.Promote@24"),
)  # fmt: skip
