"""Three-phase commit: the two states that two-phase commit lacks, and all states in words."""

from __future__ import annotations

from .._shared.commit.atomic_commitment import ABORTED, COMMITTED, PREPARED, WORKING

PRE, LOST = "pre", "lost"
# What a node in each state “has …”, for sentences.
SITUATION = {
    WORKING: "not voted yet",
    PREPARED: "voted yes",
    PRE: "received PreCommit",
    LOST: "restarted without knowing the outcome",
    COMMITTED: "committed",
    ABORTED: "aborted",
}
