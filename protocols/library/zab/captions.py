"""Zab (ZooKeeper): the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

_FIRST_COMMIT = Caption(4,
    "Three servers keep a history of writes. Z1 leads epoch 1, a term of leadership, and "
    "proposes value a as write 1.1a; its id (zxid) 1.1 means epoch 1, first write. Z1 and Z2 "
    "commit it without the partitioned Z3.",
    start=1, view="histories", cells="z[12]/1")  # fmt: skip

EMPTY_DISK = (
    _FIRST_COMMIT,
    Caption(7,
        "Z1 crashes, and Z2 restarts with an empty disk. Z2 has forgotten 1.1a, yet it looks for a "
        "leader and votes like any other server, first for itself. The only copy of 1.1a is on the "
        "crashed Z1.",
        start=5, view="histories", cells="z1/1"),
    Caption(12,
        "Z2 and Z3 elect a new leader. Voters prefer the higher current epoch, then the newer "
        "last write. With its disk, Z2 would have won; now it is back at epoch 0, and votes for "
        "Z3.",
        start=10, messages="z[23]~z[23].Vote", view="candidates", cells="z[23]/current"),
    Caption(22,
        "Z3 picks epoch 2 and sends NEWLEADER to make Z2's history equal to its own. Both are "
        "empty, so nothing changes. Z2 confirms with ACK-LD, and a majority now agrees on a "
        "history without 1.1a.",
        start=14, messages="*.NewEpoch *.NewLeader *.AckLeader", view="histories", cells="z1/1"),
    Caption(22,
        "Zab tolerates crashes, but not lost disks. The majority that commits a write and the "
        "majority that elects a leader share a server, here Z2. That server must still have the "
        "write.",
        messages="z1~z2.Propose@1 z2~z1.Ack@2 z2~z3.Vote@11 *.NewLeader@16 *.AckLeader@21"),
)  # fmt: skip

ZOOKEEPER_4643 = (
    _FIRST_COMMIT,
    Caption(22,
        "Z2 crashes, so Z1 steps down. The partition heals, and Z1 is elected again, for epoch 2. "
        "Its NEWLEADER message brings Z3 the missing 1.1a. Z3 must now write two things to disk: "
        "this history and the new epoch.",
        start=5, messages="z3~z1.Vote@16 *.NewLeader", view="candidates", cells="z3/*"),
    Caption(26,
        "The bug: Z3 writes the epoch first. It crashes before writing 1.1a. Its current epoch 2 "
        "now claims that it has the history of that epoch's leader, but its history is empty. Z1 "
        "crashes too.",
        start=21, messages="*.NewLeader", view="candidates", cells="z3/*"),
    Caption(29,
        "Z2 and Z3 restart, and each votes for itself. Votes compare current epochs first, and the "
        "last zxid only in a tie. Epoch 2 beats epoch 1, so Z2 switches to Z3, although Z3 lacks "
        "1.1a.",
        start=27, messages="z[23]~z[23].Vote", view="candidates", cells="z[23]/current"),
    Caption(39,
        "A new leader makes every follower's history equal to its own. Z3 therefore tells Z2 to "
        "truncate its history. Z2 deletes the committed write 1.1a and confirms with ACK-LD. Only "
        "the crashed Z1 still has the write.",
        start=33, messages="*.NewLeader *.AckLeader", view="histories", cells="z1/1"),
    Caption(39,
        "A follower must store the history first, and only then the epoch that claims this "
        "history. Z3 would then have had 1.1a after its crash, so either election winner would "
        "have kept the write.",
        messages=("z1~z2.Propose@1 z2~z1.Ack@2 z1~z3.NewLeader@21 z2~z3.Vote@28",
            "z3~z2.NewLeader@33")),
)  # fmt: skip

ZOOKEEPER_4646 = (
    Caption(2,
        "Three servers keep a history of writes. Only Z1 has the uncommitted write 1.1a (epoch 1, "
        "write 1, value a); an epoch is a term of leadership. Z2 is down. Z3 switches its vote to "
        "Z1, whose history is newer.",
        messages="z[13]~z[13].Vote", view="histories", cells="z1/1"),
    Caption(7,
        "Z1 starts epoch 2. Before committing anything, it needs its history on a majority of the "
        "disks, so it sends 1.1a to Z3 in NEWLEADER. The bug: Z3 confirms with ACK-LD before it "
        "has written 1.1a to disk.",
        start=4, messages="*.NewEpoch *.NewLeader *.AckLeader@7", view="histories", cells="z3/1"),
    Caption(11,
        "Z3 crashes and loses the unwritten 1.1a. Z1 trusts the confirmation, commits 1.1a, and "
        "lets the Reader read value a. The committed write is on only one of three disks.",
        start=7, messages="*.AckLeader *.Read *.Value", view="histories", cells="z1/1"),
    Caption(15,
        "Z1 crashes, and Z2 and Z3 restart. They are a majority, so they can elect a leader "
        "without Z1. Each first votes for itself. Both histories are empty, so the higher server "
        "id wins, and Z2 switches to Z3.",
        start=12, messages="z[23]~z[23].Vote", view="histories"),
    Caption(21,
        "Z3 starts epoch 3 from its own empty history, and Z2 confirms that history. Neither "
        "server has 1.1a, although the Reader has already seen its value.",
        start=17, messages="*.NewEpoch *.NewLeader *.AckLeader", view="histories", cells="z1/1"),
    Caption(21,
        "A follower may confirm only what is on its disk. Z3 would then have crashed without "
        "confirming, so Z1 would neither have committed 1.1a nor shown it to the Reader.",
        messages=("z1~z3.NewLeader@6 z3~z1.AckLeader@7 *.Value@10 z2~z3.Vote@14",
            "z3~z2.NewLeader@19")),
)  # fmt: skip

MISSED_PROPOSAL = (
    Caption(4,
        "Three servers keep the same history of writes. Z1 leads epoch 1, a term of leadership. Z3 "
        "restarts and votes for itself, but Z1 answers that it already leads. Z3 must now "
        "synchronise its history with Z1's.",
        start=1),
    Caption(8,
        "Z1 announces its epoch, then sends NEWLEADER, which lists the writes that Z3 lacks: none "
        "so far. Every later write must reach Z3 as a proposal. Z3 may answer only after updating "
        "its disk, which takes four ticks.",
        start=5, messages="*.NewEpoch *.NewLeader"),
    Caption(11,
        "Meanwhile, Z1 proposes write 1.1a: value a with the id (zxid) 1.1. The bug: Z1 leaves "
        "out Z3, because Z3 has not answered yet. Z1 and Z2 are a majority, so Z1 commits 1.1a.",
        start=9, messages="*.Propose *.Ack", view="histories", cells="z[12]/1"),
    Caption(14,
        "Z3 answers (ACK-LD), and Z1 tells it to commit up to 1.1 (COMMIT-LD). But 1.1a came too "
        "late for NEWLEADER, and was never proposed to Z3. Z3 cannot commit an unknown write, so "
        "it looks for a leader again.",
        start=12, messages="*.AckLeader *.CommitLeader", view="histories", cells="z[12]/1"),
    Caption(14,
        "A leader must send a follower every proposal from the moment it sends NEWLEADER, without "
        "waiting for the answer. Each write is then either in NEWLEADER or proposed afterwards, "
        "so none is missed.",
        messages="*.NewLeader@7 *.Propose@9 z2~z1.Ack@10 *.AckLeader@12 *.CommitLeader@13"),
)  # fmt: skip

ELECTED = (
    Caption(4,
        "Servers Z1 to Z3 must keep the same list of writes, their history, despite a crash. "
        "Reader is a client. The servers elect a leader to order writes: the newest history wins. "
        "All are empty, so the highest id wins: Z3.",
        view="candidates", messages="z3~*.Vote@0 z1~z3.Vote.3@1 z2~z3.Vote.2@1", cells="z3/*"),
    Caption(6,
        "Each period of leadership has a number, its epoch. Z3's followers, Z1 and Z2, report "
        "their last epoch (CEPOCH), and Z3 picks a higher one (NEWEPOCH). The followers promise to "
        "reject lower epochs (ACK-E), so no earlier leader can interfere.",
        start=3, messages="*.CEpoch *.NewEpoch *.AckEpoch"),
    Caption(12,
        "Crashes can leave histories different, so Z3 tells its followers how to match its own "
        "(NEWLEADER); here nothing changes. They persist it (save it to disk) and confirm "
        "(ACK-LD). Once two servers, a majority, share its history, Z3 accepts writes.",
        start=6, view="candidates", messages="*.NewLeader *.AckLeader", cells="z?/current"),
    Caption(17,
        "Z3 proposes write 1.1a: epoch 1, write 1, value a. Its id, 1.1, is called a zxid. "
        "Followers store it and acknowledge (ACK). One crash cannot lose two copies, so Z3 then "
        "commits the write: it is final.",
        start=14, messages="*.Propose *.Ack *.Commit", view="histories", cells="z[123]/1"),
    Caption(17,
        "All three histories agree. Any two majorities share a server, so every later election "
        "includes a server with each committed write. The newest history (latest epoch, then "
        "highest zxid) wins, so the next leader has that write too.",
        messages=("z1~z3.Vote.3@1 z3~z1.NewEpoch@4 z3~z1.NewLeader@6 z1~z3.AckLeader@11",
            "z3~z1.Propose@14 z1~z3.Ack@15 z3~z1.Commit@16")),
)  # fmt: skip

PROPOSAL_DELETED = (
    Caption(3,
        "Five servers must keep the same history of writes. The leader Z1 proposes write 1.1a "
        "(value a; its id, or zxid, is 1.1) only to Z2, and both crash. Two copies are no "
        "majority, so 1.1a is not committed (final).",
        start=1, view="histories", cells="z[12]/1"),
    Caption(13,
        "Z3, Z4 and Z5 time out and vote. Three of five servers are a majority, enough to elect a "
        "leader. None of them has heard of 1.1a, so their histories are equal, and the highest id "
        "wins: Z5.",
        start=10, messages="z5~z[34].Vote@10 z[34]~z5.Vote.2@11", view="histories",
        cells="z[12]/1"),
    Caption(23,
        "Z5 starts epoch 2, a new term of leadership. It makes its followers' histories equal to "
        "its own (NEWLEADER), and they confirm (ACK-LD). A majority now agrees on a history "
        "without 1.1a.",
        start=15, messages="*.NewLeader *.AckLeader", view="histories", cells="z[12]/1"),
    Caption(30,
        "Z2 restarts with 1.1a on its disk. If Z2 kept that write, its history would differ from "
        "the others for ever. Z2 reports its last write (ACK-E), and Z5 answers “truncate”: Z2 "
        "must delete 1.1a.",
        start=24, messages="*.Leading z2~z5.AckEpoch z5~z2.NewLeader", view="histories"),
    Caption(36,
        "Deleting 1.1a is safe. A committed write is on a majority, so one of the three voters "
        "would have had it. The newest history wins the election, so the leader has every "
        "committed write.",
        messages="z1~z2.Propose@1 z5~z3.NewLeader@17 z2~z5.AckEpoch@28 z5~z2.NewLeader@29"),
)  # fmt: skip

ISOLATED_LEADER = (
    Caption(2,
        "Three servers must keep the same history of writes. A network partition isolates the "
        "leader Z1 and drops its proposals of write 1.1a (value a; its id, or zxid, is 1.1). "
        "Committing (finalising) a write requires a majority.",
        start=1, view="histories", cells="z1/1"),
    Caption(15,
        "Z2 and Z3 time out and elect Z3, which starts epoch 2, a new term of leadership. Z1 "
        "still considers itself the leader, but alone it can commit nothing. At tick 15, Z1 times "
        "out and gives up.",
        start=10, messages="z3~z2.Vote@10 z2~z3.Vote.2@11 *.NewEpoch"),
    Caption(26,
        "Z2 and Z3 are a majority, so Z3 commits write 2.1b (epoch 2, write 1, value b). Z1 has "
        "1.1a at the same position. Had Z1 committed alone, two final histories would now "
        "contradict each other.",
        start=22, messages="*.Propose *.Ack *.Commit", view="histories", cells="z[123]/1"),
    Caption(33,
        "The partition has healed, and Z1 learns that Z3 leads. Z3 tells Z1 how to match its "
        "history (NEWLEADER): delete 1.1a and add 2.1b. Write 1.1a was never committed, so no "
        "promise is broken.",
        start=26, messages="*.Leading *.AckEpoch *.NewLeader", view="histories", cells="z1/1"),
    Caption(37,
        "A leader needs a majority both to be elected and to commit a write. At most one side of "
        "a partition has a majority, so the two sides can never commit conflicting writes.",
        messages="z1~z2.Propose@1 z3~z2.Propose@23 z2~z3.Ack@24 z3~z1.NewLeader@30"),
)  # fmt: skip

LATE_JOINER = (
    Caption(4,
        "Three servers must keep the same history of writes. Z1 leads epoch 1, a term of "
        "leadership. Z3 crashes, restarts and votes for itself, but Z1 answers that it leads. Z3 "
        "must catch up while Z1 goes on accepting writes.",
        start=1, view="histories"),
    Caption(8,
        "Z3 reports its history (ACK-E). Z1 answers with NEWLEADER, which lists the writes that Z3 "
        "lacks: none so far. Z3 needs four ticks to update its disk before it may confirm. Z3 "
        "could miss a write that comes meanwhile.",
        start=6, messages="*.AckEpoch *.NewLeader", view="histories"),
    Caption(11,
        "Such a write comes: 1.1a, value a with the id (zxid) 1.1. Z1 proposes it to Z3 too, "
        "although Z3 has not confirmed yet. Z1 and Z2 are a majority, so Z1 commits (finalises) "
        "the write without waiting for Z3.",
        start=9, messages="*.Propose *.Ack", view="histories", cells="z3/1"),
    Caption(14,
        "Z3 has finished writing, and its confirmation (ACK-LD) covers 1.1a too. Z1 tells Z3 to "
        "commit everything up to 1.1 (COMMIT-LD). Z3 can do so only because it received the "
        "proposal.",
        start=12, messages="*.AckLeader *.CommitLeader", view="histories", cells="z3/1"),
    Caption(14,
        "From the moment it sends NEWLEADER, a leader sends that follower every proposal. Each "
        "write is therefore either in NEWLEADER or proposed afterwards, and a joining follower "
        "misses none.",
        messages="*.NewLeader@7 *.Propose@9 z2~z1.Ack@10 *.AckLeader@12 *.CommitLeader@13"),
)  # fmt: skip
