"""Raft: the captions that explain its scenarios step by step."""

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
        start=41, messages="s1~s2.AppendEntries@16 s1~s3.AppendEntries@42 s3~s1.AppendReply@43 "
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
        start=12, messages="s2~s3.* s3~s2.*", cells="s[23]/1"),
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

ELECTED = (
    Caption(3,
        "Three servers must keep the same list of commands, even if one crashes. In Raft, an "
        "elected leader decides the order, and the followers copy it. S1 hears from no leader, so "
        "it becomes a candidate: it asks for votes.",
        messages="*.RequestVote@2", view="majorities"),
    Caption(4,
        "Each election starts a new term: a numbered period with at most one leader. S1 wins term "
        "1 with a majority: two of three votes, including its own. Each server votes once per "
        "term, so no rival can also win.",
        start=2, end="s3~s1.VoteReply", messages="*.RequestVote s3~s1.VoteReply",
        view="majorities"),
    Caption(7,
        "S1 adds command a to its list, the log, as entry 1a: term 1, command a. One copy could "
        "be lost in a crash, so S1 sends AppendEntries, and both followers store 1a at the same "
        "index (position).",
        start=6, messages="s1~*.AppendEntries@6", view="log_entries", cells="s[123]/1"),
    Caption(8,
        "The first reply tells S1 that two of three servers store 1a. S1 now commits the entry: "
        "it declares 1a final and executes the command. Waiting for only a majority means that "
        "one crashed server cannot stop the others.",
        start=6, end="s3~s1.AppendReply", messages="s1~*.AppendEntries@6 s3~s1.AppendReply@7",
        view="log_entries", cells="s[13]/1"),
    Caption(12,
        "The leader regularly sends heartbeats to show that it is alive; without them, a follower "
        "would start a new election. This heartbeat also says that 1a is committed, so S2 and S3 "
        "execute command a too.",
        start=11, messages="s1~*.AppendEntries@11", view="log_entries", cells="s[23]/1"),
    Caption(12,
        "All three have executed command a. A committed entry survives every change of leader: a "
        "majority stores the entry and refuses to vote for a candidate that lacks it, so that "
        "candidate cannot win.",
        messages="*.RequestVote@2 *.VoteReply@3 s1~*.AppendEntries@6 *.AppendReply@7 "
        "s1~*.AppendEntries@11", view="log_entries"),
)  # fmt: skip

_FIGURE_8_START = (
    Caption(17,
        "Five servers keep the same log of commands. Each election starts a numbered term. S1, "
        "leader of term 2, copies entry 2b (term 2, command b) only to S2, and crashes. Without a "
        "majority, 2b is not committed (final).",
        start=16, messages="s1~s2.AppendEntries@16", cells="s[12]/2"),
    Caption(27,
        "S3 and S4, which never saw 2b, elect S5 for term 3. S5 stores entry 3c and crashes "
        "before any server gets a copy. Two entries now compete for position 2 in the log, and 3c "
        "has the later term.",
        start=22, messages="*.RequestVote *.VoteReply s5~s1.AppendEntries@26", cells="s[125]/2"),
    Caption(44,
        "S1 restarts, wins term 4 and copies 2b to S3. Three of five servers now store 2b, yet S1 "
        "does not commit this entry from an earlier term: S5 could still be elected and overwrite "
        "2b.",
        start=30,
        messages="s1~s[23].RequestVote@38 s[23]~s1.VoteReply@39 s1~s3.AppendEntries@42 "
        "s3~s1.AppendReply@43", cells="s[123]/2"),
)  # fmt: skip

FIGURE_8 = (
    *_FIGURE_8_START,
    Caption(57,
        "S1 crashes again, and S5 restarts and wins term 5. Even S2 and S3, which store 2b, vote "
        "for S5: voters compare the terms of the last log entries, and 3c has a later term than "
        "2b.",
        start=46, messages="*.RequestVote@55 *.VoteReply@56", cells="s[235]/2"),
    Caption(60,
        "A leader makes the other logs match its own, so S2 and S3 replace 2b with 3c. Had S1 "
        "committed 2b, a final command would now be lost. But no server has executed command b.",
        start=58, end="s5~s3.AppendEntries", messages="s5~s[23].AppendEntries@59", cells="s[23]/2"),
    Caption(60,
        "Even an entry on a majority can be overwritten. A leader therefore commits by counting "
        "copies only for entries of its own term. Older entries become final only together with "
        "such an entry.",
        messages="s1~s2.AppendEntries@16 s1~s3.AppendEntries@42 s[23]~s5.VoteReply@56 "
        "s5~s[23].AppendEntries@59"),
)  # fmt: skip

FIGURE_8_KEPT = (
    *_FIGURE_8_START,
    Caption(47,
        "S1 copies a new entry, 4d, to S2 and S3. Entry 4d is from S1's own term, so three copies "
        "commit it, and the earlier entry 2b with it. Three of five logs now end in term 4.",
        start=45, messages="s1~s[23].AppendEntries@45 *.AppendReply@46", cells="s[123]/3"),
    Caption(59,
        "S1 crashes, and S5 restarts and asks for votes. S2 and S3 refuse, because their last "
        "entry, 4d, has a later term than 3c. With only two of five votes, S5 cannot lead and "
        "overwrite 2b.",
        start=49, messages="*.RequestVote@57 *.VoteReply@58", cells=("s[23]/3", "s5/2")),
    Caption(69,
        "S2 becomes leader, and 2b survives. A leader commits old entries only together with an "
        "entry of its own term: once a majority stores that entry, no server without it can win "
        "an election.",
        messages="s1~s2.AppendEntries@16 s1~s3.AppendEntries@42 s1~s[23].AppendEntries@45 "
        "s[23]~s5.VoteReply@58 *~s2.VoteReply@63 s2~s5.AppendEntries@68"),
)  # fmt: skip
