"""Raft: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

FIGURE_8_BROKEN = (
    Caption(17,
        "S1 leads term 2, copies entry 2b only to S2, and crashes. Two of five servers are no "
        "majority, so 2b is not committed and may still be replaced.",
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
        "A leader may count copies only to commit an entry of its own term; older entries are "
        "committed with that entry. With an entry of term 4 on three servers, S5 could not have "
        "won."),
)  # fmt: skip
