"""PBFT: the captions that explain its scenarios step by step."""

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
        start=21, messages="client~[123].Request 1~[23].PrePrepare 1~[23].Commit",
        view="executions", cells="1/[123]"),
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

NORMAL = (
    Caption(1,
        "A client needs correct results, even if one server lies. Four servers, the replicas, must "
        "execute the same operations in the same order. The client sends operation a to Replica 0, "
        "the primary (leader) for the current period, “view 0”.",
        messages="*.Request"),
    Caption(2,
        "The primary fixes the order: it assigns sequence number 1 to operation a, and tells the "
        "other replicas, its backups (PrePrepare). They cannot trust this message: a lying "
        "primary could give number 1 to a different operation at each replica.",
        start=1, messages="*.PrePrepare"),
    Caption(3,
        "The backups therefore tell everyone what they received (Prepare). A replica is "
        "“prepared” once the primary and two backups agree. Any two groups of three (quorums) "
        "share an honest replica, so only one operation gets a quorum for number 1.",
        start=2, messages="[23]~1.Prepare", view="quorum_votes", cells="1/Prepare*"),
    Caption(4,
        "A new primary might not know this order. Each prepared replica therefore tells everyone "
        "(Commit), and executes only after three Commits. A new primary must ask three replicas, "
        "and at least one honest replica among them is then prepared.",
        start=3, messages="*~1.Commit", view="quorum_votes", cells="1/Commit*"),
    Caption(5,
        "Each replica sends its result. One reply could be a lie, so the client waits for two "
        "equal replies: at least one is honest. Here the result is 1, and all four replicas have "
        "executed a.",
        start=4, messages="*.Reply", view="executions", cells="1/*"),
    Caption(5,
        "Prepares stop a primary from ordering operations differently at different replicas; "
        "Commits preserve the order if the primary is replaced. No step waits for all four "
        "replicas. The cost: 29 messages for one operation.",
        messages="*.Request@0 *.PrePrepare@1 [23]~1.Prepare@2 *~1.Commit@3 *.Reply@4"),
)  # fmt: skip

DEAD_PRIMARY = (
    Caption(1,
        "Four replicas must execute a client's operations in the same order. Only the primary "
        "(leader), Replica 0, may assign that order, but it has crashed. The request for "
        "operation a is dropped, and the service could be stuck for ever.",
        view="executions"),
    Caption(17,
        "The client times out and resends its request to all replicas. Replicas 1, 2 and 3 now "
        "know that an operation is waiting. Each starts a timer, which limits how long the primary "
        "can hold up the operation.",
        start=16, view="executions"),
    Caption(27,
        "The timers expire, and each replica asks for view 1, a period with the next primary "
        "(ViewChange). Three ViewChanges are needed, so one liar cannot depose a working primary. "
        "Replica 1 gets three, including its own, and takes over (NewView).",
        start=25, messages="[23]~1.ViewChange 1~[23].NewView", view="executions"),
    Caption(30,
        "Replica 1 assigns number 1 to operation a (PrePrepare). Two rounds of votes, Prepare and "
        "Commit, confirm this order. Three replicas suffice for both, so they execute the "
        "operation without Replica 0 and reply to the client.",
        start=26, messages="1~[23].PrePrepare [23]~1.Prepare [23]~1.Commit [23]~client.Reply",
        view="executions", cells="1/[123]"),
    Caption(30,
        "If a request is not executed in time, three of four replicas replace the primary with "
        "the next one in turn. A crashed primary therefore costs only time.",
        messages=("client~[01].Request@0-16 [23]~1.ViewChange@25 1~2.NewView@26",
            "[23]~client.Reply@29")),
)  # fmt: skip

SKIPPED_NUMBER = (
    Caption(2,
        "Four replicas must execute operations in the order of their sequence numbers. The "
        "primary (leader), Replica 0, assigns these numbers in PrePrepare messages. It is a "
        "traitor: it assigns number 2 to operation a, and skips number 1.",
        messages="*.Request *.PrePrepare"),
    Caption(4,
        "Two rounds of votes, Prepare and Commit, make number 2 final. But no replica may execute "
        "operation a yet: another operation could still get number 1, and must then come first. "
        "The gap could block the service for ever.",
        start=2, messages="[23]~1.Prepare [23]~1.Commit", view="executions", cells="2/[123]"),
    Caption(12,
        "The honest replicas time out and ask for view 1, a period with the next primary "
        "(ViewChange). Each includes the votes that prove that operation a has number 2. Replica 1 "
        "collects three ViewChanges and takes over (NewView).",
        start=10, messages="[23]~1.ViewChange 1~[23].NewView", view="executions", cells="2/[123]"),
    Caption(15,
        "Nobody has a proof for number 1, so Replica 1 fills the gap with a null request, which "
        "does nothing. The replicas vote on both numbers, execute them in order, and reply. The "
        "result, 2, is operation a's position.",
        start=13, messages="[23]~1.Commit [23]~client.Reply", view="executions", cells="[12]/1"),
    Caption(15,
        "A primary that stalls execution is replaced. The new primary keeps every proven number "
        "and fills the gaps with null requests. That is safe: an executed operation would have "
        "appeared in the proofs.",
        messages="0~3.PrePrepare@1 2~1.Commit@3 2~1.ViewChange@10 1~2.NewView@11 2~client.Reply@14",
        view="executions", cells="1/[123]"),
)  # fmt: skip
