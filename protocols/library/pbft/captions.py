"""PBFT: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

NO_PROOF = (
    Caption(3,
        "Replica 0 is the primary (leader) of view 0, and assigns sequence number 1 to the "
        "client's operation a. The others, its backups, confirm with Prepare messages. Two "
        "Prepares make a replica “prepared”: they prove that a has number 1.",
        messages="*.Request *.PrePrepare *~0.Prepare", view="quorum_votes", cells="0/Prepare*"),
    Caption(6,
        "Each prepared replica sends a Commit, and needs three Commits to execute. Replicas 0 and "
        "1 execute a, but their Commits to Replicas 2 and 3 are dropped. The client accepts the "
        "result, and Replica 0 crashes.",
        start=3, messages="[01]~[23].Commit [23]~1.Commit *.Reply", view="executions",
        cells="1/[01]"),
    Caption(12,
        "Replicas 2 and 3 time out and ask for view 1, with a new primary (ViewChange). Replica "
        "1 joins them and takes over. The bug: all three omit their proof for operation a, so "
        "number 1 counts as free.",
        start=10, messages="[23]~1.ViewChange 1~[23].NewView", view="executions", cells="1/1"),
    Caption(25,
        "Replica 1 assigns number 1 to the client's next operation, b. Replicas 2 and 3 vote for "
        "b and execute it as number 1, although the client already has the result of operation a "
        "with that number.",
        start=21, messages="client~1.Request 1~[23].PrePrepare 1~[23].Commit", view="executions",
        cells="1/[123]"),
    Caption(25,
        "Each ViewChange must prove what its sender has prepared. Execution needs three prepared "
        "replicas, so any three ViewChanges reveal an executed operation. Operation a would have "
        "kept number 1.",
        messages="0~1.PrePrepare@1 0~2.Commit@3 2~1.ViewChange@10 1~2.PrePrepare@22"),
)  # fmt: skip

NO_ORDER = (
    Caption(2,
        "All replicas must execute the client's operations in the same order. Replica 0, the "
        "primary (leader), assigns sequence number 1 to operation a and tells the others, its "
        "backups, in a PrePrepare. The PrePrepare to Replica 3 is dropped."),
    Caption(5,
        "Replicas 0, 1 and 2 vote twice: Prepares make them “prepared”, and three Commits let "
        "them execute a. Replica 3 gets their votes too, but cannot execute a without the "
        "PrePrepare. It has a gap at number 1.",
        start=3, messages="*~3.Commit *.Reply", view="executions", cells="1/[012]"),
    Caption(9,
        "Operation b gets number 2, and this time all four replicas vote. The bug: Replica 3 "
        "executes b immediately, despite the gap. So b takes position 1 at Replica 3, but "
        "position 2 at all other replicas.",
        start=5, messages="*.Request 0~3.PrePrepare *~3.Commit", view="executions",
        cells=("1/3", "2/[012]")),
    Caption(9,
        "Agreeing on sequence numbers is not enough: a replica must also execute them in order, "
        "without gaps. Replica 3 would have waited for number 1. It would be behind, but not "
        "wrong.",
        messages="0~3.PrePrepare@1-6 0~2.PrePrepare@1 1~3.Commit@8"),
)  # fmt: skip
