"""Raft: constants that several of its files use."""

FOLLOWER, CANDIDATE, LEADER = "follower", "candidate", "leader"
# Figure 7: the terms of the log entries, of the leader of term 8 and of its followers.
FIGURE_7 = ("1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444",
            "11122233333")  # fmt: skip
# The initial logs: the current term, and the terms of the entries of s1, s2 and so on.
LOGS = {"empty": (0, ()), "figure-7": (7, FIGURE_7), "left-over": (1, ("1",))}
