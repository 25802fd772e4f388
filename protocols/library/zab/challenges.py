"""Challenges for Zab: what an empty disk and a joining follower can cause."""

from protocols.kernel import Challenge, Fault, HardwareFault, Level

CHALLENGES = (
    Challenge(
        "empty-disk",
        "Lose a committed write",
        "start=one-behind",
        "durability",
        {HardwareFault.EMPTY_DISK: 1, Fault.CRASH: 1},
        Level.EASY,
        "Z2 and Z3 have committed transaction 1.1a, but Z1 lacks it. Get a leader without 1.1a, "
        "with one crash and one empty disk.",
    ),
    Challenge(
        "missed-proposal",
        "Make a follower miss a proposal",
        "start=running&mutation=proposes-to-synced-only&do=request:z1:submit:value=a@12",
        "known_commits",
        {Fault.CRASH: 1, Fault.RECOVER: 1},
        Level.MIDDLING,
        "In this run, the leader proposes only to followers that have finished their "
        "synchronisation. Restart a follower at such a moment that it is told to commit a "
        "transaction that it never received.",
    ),
)
