"""Raft: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

FIGURE_8_BROKEN = (
    Caption(17,
        "S1 leads term 2, copies entry 2b (term 2, command b) only to S2, and crashes. Two of "
        "five servers are no majority, so 2b is not committed and may still be replaced.",
        start=12, cells="s[12]/2"),
    Caption(27,
        "S3 and S4, which never saw 2b, elect S5, and S5 stores 3c before it crashes. Two entries "
        "now compete for index 2, and 3c has the later term.",
        start=22, cells="s[125]/2"),
    Caption(40,
        "S1 restarts and, at its second attempt, is elected for term 4. A leader copies its own "
        "log to the others, so the old entry 2b gets a second chance.",
        start=30, messages="*.RequestVote@38 *.VoteReply@39", cells="s1/2"),
    Caption(46,
        "S1 copies 2b to S3, so three of five servers store it. The bug: before it crashes, S1 "
        "commits 2b by counting these copies, although 2b is from an earlier term.",
        cells="s[123]/2"),
    Caption(57,
        "S5 restarts and wins term 5, so 3c will overwrite 2b. Even S2 and S3, which store 2b, "
        "vote for S5: voters compare the terms of the last entries, and term 3 beats term 2.",
        start=48, messages="*.RequestVote@55 *.VoteReply@56", cells="s[235]/2"),
    Caption(57,
        "A leader may count copies only for entries of its own term; older entries are committed "
        "with those. S1 would then have left 2b uncommitted, and S5 could safely overwrite it."),
)  # fmt: skip

CUT_LOG = (
    Caption(8,
        "S1, the leader, sends each new log entry to its followers in an AppendEntries message. "
        "The first entry is 1a: term 1, command a. The network duplicates the message to S2 and "
        "delays the copy.",
        start=6, messages="s1~*.AppendEntries@6 s2~s1.AppendReply@7", cells="s[123]/1"),
    Caption(11,
        "A partition keeps entry 1b from S3, but S2 stores it. Two of three servers are a "
        "majority, so S1 commits 1b: from now on, every leader must have this entry.",
        cells="s[12]/2"),
    Caption(13,
        "S1 crashes, and the delayed copy reaches S2. The copy contains only 1a, because it is "
        "older than 1b. The bug: S2 deletes everything after 1a, so no running server stores 1b.",
        start=6, messages="s1~s2.AppendEntries@6-9", cells=("s1/2", "s2/1")),
    Caption(20,
        "S2 hears from no leader and starts an election. Its log is now the same as the log of "
        "S3, so S3 votes for S2. The new leader lacks the committed entry 1b.",
        start=18, cells="s[23]/1"),
    Caption(20,
        "A follower may delete entries only from the first conflict on: same index, different "
        "term. The late copy conflicts with nothing, so S2 would have kept 1b."),
)  # fmt: skip

LONGEST_LOG = (
    Caption(10,
        "S1 leads term 1, but a partition isolates it. S1 appends 1a, 1b and 1c (term 1, commands "
        "a to c). Its log grows, but S1 can commit only entries that a majority stores.",
        start=6, messages="s1~s2.AppendEntries@7-9", cells="s1/*"),
    Caption(14,
        "Meanwhile, S2 wins term 2 with the vote of S3. Both store entry 2d, and two of three "
        "servers are a majority, so S2 commits 2d. Every later leader must have this entry.",
        start=8, messages="s2~s3.* s3~s2.*", cells="s[23]/1"),
    Caption(21,
        "S2 crashes, and the partition heals. S1 learns of term 2 and steps down. The next leader "
        "will be S1, with the longer log, or S3, with the committed entry.",
        start=16, cells=("s1/*", "s3/1")),
    Caption(27,
        "S1 asks for votes in term 3. The bug: S3 compares the lengths of the logs, and votes for "
        "S1 because three entries are more than one. S1 wins, and will overwrite 2d.",
        start=25, cells=("s1/*", "s3/1")),
    Caption(27,
        "A voter compares the terms of the last entries first; length only breaks a tie. S3's log "
        "ends in term 2 and S1's in term 1, so S3 would have refused its vote."),
)  # fmt: skip
