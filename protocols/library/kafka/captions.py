"""Kafka replication: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

UNCLEAN_ELECTION = (
    Caption(6,
        "Three brokers copy one log. With acks=all, the leader B1 confirms record a only when all "
        "in-sync replicas (ISR) store it. They show this by fetching the next offset (log "
        "position). Each leader has its own epoch.",
        start=2, messages="*.Produce *.Fetched@3 *.Fetch@4 *.Produced", cells="*/0"),
    Caption(21,
        "A network partition drops the fetches with which B2 asks B1 for new records. B1 "
        "asks the Controller to remove B2 from the ISR, so that new records need not wait for B2.",
        start=8, messages="b2~b1.Fetch@11-16 *.AlterIsr c~*.Metadata"),
    Caption(25,
        "B1 confirms record b, because the whole ISR, now B1 and B3, stores it. B2 lacks b, which "
        "is safe if only in-sync replicas can become leader. B3 crashes before it learns that b "
        "is committed (final).",
        start=21,
        messages="*.Produce@21 *.Produced b1~*.Fetched@22 b3~b1.Fetch@23",
        cells=("b1/1", "p/1")),
    Caption(39,
        "B1 crashes too, so no broker with record b is running. “Unclean election” is on: instead "
        "of waiting, the Controller elects B2, although B2 is out of sync.",
        start=28, messages="c~*.Metadata@38", cells=("b2/1", "p/1")),
    Caption(48,
        "B3 restarts and still has record b, at offset 1. But a follower must match its leader's "
        "log. B2 answers that its log ends before offset 1, so B3 deletes the confirmed record.",
        start=44, messages="b3~b2.Fetch@46 *.Diverged", cells="p/1"),
    Caption(48,
        "An unclean election risks confirmed records to get a leader sooner. With the setting "
        "off, no broker would lead until B1 returns, but record b would survive.",
        messages="b1~b3.Fetched@22 b1~p.Produced@24 c~b2.Metadata@38 *.Diverged@47"),
)  # fmt: skip

ONLY_COPY = (
    Caption(11,
        "The brokers B2 and B3 copy the log of B1, the leader of epoch (term) 1, by fetching from "
        "it. Brokers that keep up are the in-sync replicas (ISR). A network partition now "
        "drops all fetches.",
        start=2, messages="*.Fetch@5-10"),
    Caption(17,
        "B1 asks the Controller to remove B2, then B3, from the ISR. With min.insync.replicas=1, "
        "an ISR of one broker is large enough, so B1 may keep accepting records.",
        start=13, messages="*.AlterIsr c~b1.Metadata"),
    Caption(20,
        "The Producer sends record a with acks=all: “confirm when the whole ISR stores it”. The "
        "ISR is only B1, so B1 confirms immediately. The network drops both copies, so B1 has the "
        "only one.",
        messages="*.Produce *.Produced b1~*.Fetched@19", cells=("b1/0", "p/0")),
    Caption(22,
        "B1 loses power, and record a was only in its memory. Brokers do not wait for the disk "
        "before they confirm: they rely on the copies of other brokers, and here there are none.",
        start=19, messages="*.Produced", cells="p/0"),
    Caption(22,
        "acks=all means all in-sync replicas, which may be just one. With min.insync.replicas=2, "
        "B1 would refuse record a instead of confirming a single copy.",
        messages="c~b1.Metadata@16 *.Produce@18 *.Produced@19"),
)  # fmt: skip

KIP_279 = (
    Caption(10,
        "B1, the leader of epoch 1, appends record b as “1b” at offset (log position) 1. A network "
        "partition keeps 1b from B2, so 1b is not committed: that needs both copies. An operator "
        "has the Controller elect B2.",
        start=8, view="logs", messages="*.Produce *.Fetched"),
    Caption(13,
        "Each election starts a new epoch. B2 leads epoch 2 and appends record 2c at the same "
        "offset 1. The two logs now conflict, which is harmless as long as neither record is "
        "committed.",
        start=10, messages="c~b?.Metadata p~b2.Produce", cells="b?/1"),
    Caption(17,
        "The leadership returns to B1, which appends 3d after 1b. B2 is a follower again and must "
        "match B1's log, so B2 has to delete 2c before it copies anything.",
        messages="c~b?.Metadata p~b1.Produce", cells=("b1/[12]", "b2/1")),
    Caption(22,
        "The network heals, and B2 fetches after 2c. B1 has nothing from epoch 2 and answers: "
        "“epoch 1 ends before offset 2”. The bug: B2 ignores the epoch, deletes only from offset "
        "2 on, and keeps 2c.",
        start=17, messages="b2~b1.Fetch@20 *.Diverged", cells="b2/1"),
    Caption(24,
        "B2 fetches from offset 2, which B1 takes as proof that B2 stores 1b, so B1 commits "
        "offset 1. B2 appends 3d after 2c, and no later fetch will look at offset 1 again.",
        start=22, messages="b2~b1.Fetch@22 *.Fetched", cells="b?/1"),
    Caption(24,
        "An offset alone does not identify a record. With the fix KIP-279, B2 also checks where "
        "epoch 1 ends in its own log: before 2c. B2 would delete 2c and fetch 1b.",
        messages="b1~b2.Fetched@9 p~b2.Produce@12 b2~b1.Fetch@20 *.Diverged@21 b1~b2.Fetched@23"),
)  # fmt: skip

KIP_966 = (
    Caption(6,
        "Three brokers copy one log. With acks=all, the leader B1 confirms record a only when all "
        "in-sync replicas (ISR) store it. They show this by fetching the next offset (log "
        "position). Each leader has its own epoch.",
        start=2, messages="*.Produce *.Fetched@3 *.Fetch@4 *.Produced", cells="*/0"),
    Caption(20,
        "A network partition drops the fetches with which B2 asks B1 for new records. The "
        "Controller removes B2 from the ISR. The two remaining members are the minimum for "
        "confirming records (min.insync.replicas=2).",
        start=8, messages="b2~b1.Fetch@11-16 *.AlterIsr"),
    Caption(31,
        "B3 loses its link to B1 and leaves the ISR too. B1 alone can confirm nothing, so B3 "
        "still has every confirmed record. The bug: the Controller does not keep B3 as a possible "
        "leader, and trusts only B1.",
        start=21, messages="b3~b1.Fetch@21-26 *.AlterIsr c~b1.Metadata@30", cells="b3/0"),
    Caption(37,
        "B1 loses power, and with it record a, which was only in memory. B1 restarts and reports "
        "an “unclean shutdown”: it may have lost records. As the last ISR member, B1 is still "
        "elected, with an empty log.",
        start=33, messages="*.Register c~b?.Metadata", cells="b[23]/0"),
    Caption(39,
        "Followers must match their leader's log. B2 and B3 fetch from B1, learn that no record "
        "matches, and delete record a. One power loss has destroyed all three copies.",
        start=37, messages="*.Fetch@37 *.Diverged", cells="p/0"),
    Caption(39,
        "With the fix KIP-966, B3 stays a possible leader, because nothing can be confirmed after "
        "it leaves the ISR. The Controller would distrust B1 after the unclean shutdown and elect "
        "B3, with record a.",
        messages="b1~p.Produced@5 c~b1.Metadata@30-36 *.Diverged@38"),
)  # fmt: skip

REPLICATED = (
    Caption(3,
        "Kafka must keep a log, a list of records, even if a server crashes. Three servers, the "
        "brokers B1 to B3, each store a copy, and the Controller monitors them. The Producer, a "
        "client, sends record a to B1.",
        start=2, messages="*.Produce", cells="b1/0"),
    Caption(4,
        "B1 is the leader: it alone orders the records, so that all copies agree. The followers "
        "B2 and B3 have asked for new records (Fetch). They receive “1a”: record a, appended "
        "under the first leader (epoch 1).",
        start=0, messages="*.Fetch@0 *.Fetched@3", cells="b[23]/0"),
    Caption(5,
        "An offset is a position in the log, and record a is at offset 0. Each follower now "
        "fetches at offset 1. That request also tells the leader that the follower stores "
        "everything before offset 1.",
        start=4, end="b3~b1.Fetch", messages="*.Fetch@4", cells="b[23]/0"),
    Caption(6,
        "The brokers that keep up, here all three, are the in-sync replicas (ISR). They all store "
        "record a, so it is committed, and B1 confirms it (acks=all). “High watermark 1” tells "
        "the followers that everything before offset 1 is committed.",
        start=5, messages="*.Fetch@4 *.Produced *.Fetched@5", cells="*/0"),
    Caption(6,
        "Every broker in the ISR stores every confirmed record, so the Controller can make any of "
        "them the leader if B1 crashes. A lagging follower must leave the ISR, or it would block "
        "new records.",
        start=2, messages="*.Produce *.Fetched@3 *.Fetch@4 *.Produced"),
)  # fmt: skip
