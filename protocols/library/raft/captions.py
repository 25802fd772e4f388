"""Raft: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

FIGURE_8_BROKEN = (
    Caption(17,
        "S1 replaces S3 as the leader, copies entry 2b (term 2, command b) only to S2, and "
        "crashes. Two of five servers are no majority, so 2b is not committed and may still be "
        "replaced.",
        start=12, cells="s[12]/2"),
    Caption(27,
        "S2 refuses to vote for S5, which lacks 2b, but S3 and S4 elect S5. S5 stores 3c and "
        "crashes before any server gets a copy. Two entries now compete for index 2, and 3c has "
        "the later term.",
        start=22, cells="s[125]/2"),
    Caption(40,
        "S1 restarts. The votes of term 3 are already cast, so S1 wins only in term 4. A leader "
        "copies its own log to the others, so the old entry 2b gets a second chance.",
        start=30, messages="*.RequestVote@38 *.VoteReply@39", cells="s1/2"),
    Caption(46,
        "S3 reports that it lacks 2b, and S1 sends it, so three of five servers store 2b. The "
        "bug: S1 commits 2b by counting these copies, although 2b is from an earlier term. Then "
        "S1 crashes.",
        cells="s[123]/2"),
    Caption(57,
        "S5 restarts and, at its second attempt, wins term 5. Even S2 and S3, which store 2b, "
        "vote for S5: voters compare the terms of the last entries, and 3 beats 2. S5 can now "
        "overwrite 2b.",
        start=48, messages="*.RequestVote@55 *.VoteReply@56", cells="s[235]/2"),
    Caption(57,
        "A leader may commit by counting copies only for entries of its own term; earlier entries "
        "are then committed too. S1 would have left 2b uncommitted, so S5 could safely overwrite "
        "it.",
        messages="s1~s2.AppendEntries@16 s1~s3.AppendEntries@42 s3~s1.AppendReply@43 "
        "s[234]~s5.VoteReply@56"),
)  # fmt: skip

CUT_LOG = (
    Caption(8,
        "S1, the leader, sends entry 1a (term 1, command a) to its followers, and commits it. The "
        "network duplicates the message to S2 and delays the copy. The link between S1 and S3 is "
        "then cut.",
        start=6, messages="s1~*.AppendEntries@6 s2~s1.AppendReply@7", cells="s[123]/1"),
    Caption(11,
        "The cut link keeps entry 1b from S3, but S2 stores it. Two of three servers are a "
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
        "term. The late copy conflicts with nothing, so S2 would have kept 1b.",
        messages="s1~s2.AppendEntries@6-9 s2~s1.AppendReply@10 s2~s3.RequestVote@18 "
        "s3~s2.VoteReply@19"),
)  # fmt: skip

LONGEST_LOG = (
    Caption(10,
        "A partition isolates S1, the leader of term 1. S1 appends 1a, 1b and 1c (term 1, "
        "commands a to c), but reaches no majority and cannot commit them. S1 does not notice "
        "that the others elect S2.",
        start=6, messages="s1~s2.AppendEntries@7-9", cells="s1/*"),
    Caption(14,
        "S2 has won term 2 with the vote of S3. Both store entry 2d, and two of three servers are "
        "a majority, so S2 commits 2d. Every later leader must have this entry.",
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
        "ends in term 2 and S1's in term 1, so S3 would have refused its vote.",
        messages="s1~s2.AppendEntries@7-9 s2~s3.AppendEntries@12 s3~s2.AppendReply@13 "
        "s1~s3.RequestVote@25 s3~s1.VoteReply@26"),
)  # fmt: skip
