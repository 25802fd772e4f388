"""The entries of runs.json whose events were corrected on purpose, by release and reason."""

UNRELEASED = "unreleased"

# The oldest release comes first.
CORRECTED: dict[str, dict[str, list[str]]] = {
    "5b3d9629": {
        "A split vote is an election that no candidate can win any more, not any with two.": [
            "raft/preset/copied-vote",
            "raft/preset/copied-vote/random-network",
            "raft/preset/forgotten-vote",
            "raft/preset/old-vote/random-network",
            "raft/preset/own-length/random-network",
            "raft/preset/two-halves",
            "raft/preset/two-halves/random-network",
        ],
    },
    "34e0d545": {
        "The run ended before the tail had applied the update that was repeated after the crash.": [
            "chain-replication/preset/carries-out-twice",
        ],
    },
    UNRELEASED: {},
}
