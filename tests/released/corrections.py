"""The recorded runs and histories that were corrected on purpose, with the reasons.

A run has its name in runs.json. A link with edited code is named `RELEASE:ENTRY`, after
edited_code/RELEASE/links.json, and a preset in shared_protocols.json is named `FILE:PRESET`.
"""

UNRELEASED = "unreleased"

# The histories whose linearizability 27d0431c left open for want of times. They are not
# sequentially consistent, so no times can make them linearizable.
NEVER_LINEARIZABLE = (
    "every write",
    "example: An answer before its question",
    "example: Each misses the other’s write",
    "example: Two orders of the same writes",
)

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
    "27d0431c": {
        "Durability is violated as soon as no node has a committed write.": [
            "zab/preset/no-fsync",
            "zab/preset/no-fsync/random-network",
            "viewstamped-replication/preset/early-reply",
            "viewstamped-replication/preset/early-reply/random-network",
        ],
        "A leader that a partition had kept from its majority was reported as a working leader.": [
            "raft-kv/preset/rollback/random-network",
        ],
        "The run ended with Progress reached while a removed server kept deposing leaders.": [
            "raft-membership/preset/disruptive-server",
        ],
        "A repeated step also violated Termination and Atomicity, although the order had ended.": [
            "choreography/accident/duplicate-order",
            "choreography/accident/payment-asked-twice",
            "choreography/preset/ack-lost",
            "choreography/preset/ack-lost/random-network",
            "choreography/preset/duplicate",
            "choreography/preset/duplicate/random-network",
            "coffee-shop/preset/lost-payment-result",
            "coffee-shop/preset/lost-payment-result/random-network",
            "durable-execution/preset/lost-result-no-keys",
            "durable-execution/preset/lost-result-no-keys/random-network",
        ],
        "A crash is an unclean shutdown, so the broker is no eligible leader replica any more.": [
            "kafka/preset/kip-101",
            "kafka/preset/kip-101/random-network",
            "kafka/preset/not-enough-replicas",
            "kafka/preset/not-enough-replicas/random-network",
            "kafka/preset/unclean-election",
            "kafka/preset/unclean-election/random-network",
        ],
        "After a failover, a Sentinel's Hello also travels through the Redis servers.": [
            "sentinel/free-play/34e0d545/every-fault",
            "sentinel/preset/failover",
            "sentinel/preset/failover/random-network",
            "sentinel/preset/ignores-epoch",
            "sentinel/preset/ignores-epoch/random-network",
            "sentinel/preset/min-replicas",
            "sentinel/preset/min-replicas/random-network",
            "sentinel/preset/no-majority",
            "sentinel/preset/no-majority/random-network",
            "sentinel/preset/split-brain",
            "sentinel/preset/split-brain/random-network",
            "sentinel/preset/ignores-offset/random-network",
            "sentinel/preset/lost-write/random-network",
            "sentinel/preset/two-histories",
        ],
    },
    "93925c3b": {
        "Progress in HotStuff covers every command, not only the first block.": [
            "hotstuff/free-play/27d0431c/every-fault",
            "hotstuff/free-play/27d0431c/requests",
            "hotstuff/free-play/27d0431c/some-faults",
        ],
    },
    "f84c88df": {
        "With several writers, a client persists its sequence number, so it never reuses one.": [
            "abd-register/preset/forgets-name",
            "abd-register/preset/forgets-name/random-network",
            "abd-register/preset/two-writers",
            "abd-register/preset/two-writers/random-network",
        ],
    },
    "1.1.0": {
        "An elected Sentinel selects again if no replica that it may promote has answered.": [
            "sentinel/preset/min-replicas/random-network",
            "sentinel/preset/no-majority/random-network",
            "sentinel/preset/split-brain/random-network",
        ],
        "Chain replication's state transfer names the incarnation that has asked for it.": [
            "chain-replication/free-play/27d0431c/every-fault",
            "chain-replication/free-play/93925c3b/every-fault",
            "chain-replication/free-play/f84c88df/every-fault",
        ],
        "A stale read of the ABD register violates the added property Linearizability.": [
            "abd-register/preset/half-is-enough",
            "abd-register/preset/no-write-back",
            "abd-register/preset/no-write-back/random-network",
            "abd-register/preset/overwrites",
        ],
        "A Multi-Paxos leader gives up when it learns that a higher ballot has chosen a command.": [
            "multi-paxos/preset/deposed/random-network",
        ],
        "Kafka's controller remembers a shutdown, so that a late message unfences no broker.": [
            "kafka/free-play/27d0431c/every-fault",
            "kafka/free-play/27d0431c/requests",
            "kafka/free-play/27d0431c/some-faults",
            "kafka/free-play/93925c3b/every-fault",
            "kafka/free-play/93925c3b/requests",
            "kafka/free-play/93925c3b/some-faults",
            "kafka/free-play/f84c88df/every-fault",
            "kafka/free-play/f84c88df/requests",
            "kafka/free-play/f84c88df/some-faults",
        ],
        "A forwarded update of chain replication names the chain in which it was sent.": [
            "chain-replication/free-play/27d0431c/every-fault",
            "chain-replication/free-play/27d0431c/some-faults",
            "chain-replication/free-play/93925c3b/every-fault",
            "chain-replication/free-play/93925c3b/some-faults",
            "chain-replication/free-play/f84c88df/every-fault",
            "chain-replication/free-play/f84c88df/some-faults",
        ],
        "A FullCopy names the write that it replaces, so a late one deletes no newer write.": [
            "sentinel/preset/empty-master",
            "sentinel/preset/ignores-offset",
            "sentinel/preset/min-replicas",
            "sentinel/preset/split-brain",
        ],
        "Progress no longer holds while an endless run has stopped finalising blocks.": [
            "casper-ffg/free-play/93925c3b/some-faults",
            "casper-ffg/free-play/f84c88df/some-faults",
            "mysticeti/free-play/93925c3b/every-fault",
            "mysticeti/free-play/f84c88df/every-fault",
            "streamlet/free-play/93925c3b/every-fault",
            "streamlet/free-play/93925c3b/some-faults",
            "streamlet/free-play/f84c88df/every-fault",
            "streamlet/free-play/f84c88df/some-faults",
        ],
        "A producer that repeats records numbers them, so a confirmation counts for only one.": [
            "kafka/free-play/27d0431c",
            "kafka/free-play/27d0431c/every-fault",
            "kafka/free-play/27d0431c/requests",
            "kafka/free-play/27d0431c/some-faults",
            "kafka/free-play/93925c3b",
            "kafka/free-play/93925c3b/every-fault",
            "kafka/free-play/93925c3b/requests",
            "kafka/free-play/93925c3b/some-faults",
            "kafka/free-play/f84c88df",
            "kafka/free-play/f84c88df/every-fault",
            "kafka/free-play/f84c88df/requests",
            "kafka/free-play/f84c88df/some-faults",
        ],
    },
    "1.2.0": {
        "The retry timer of Multi-Paxos belongs to the oldest open slot.": [
            "34e0d545:services/paxos_ballots.py",
            "multi-paxos/free-play/1.1.0/every-fault",
            "multi-paxos/free-play/1.1.0/requests",
            "multi-paxos/free-play/1.1.0/some-faults",
            "multi-paxos/free-play/27d0431c/every-fault",
            "multi-paxos/free-play/27d0431c/requests",
            "multi-paxos/free-play/27d0431c/some-faults",
            "multi-paxos/free-play/34e0d545/every-fault",
            "multi-paxos/free-play/34e0d545/requests",
            "multi-paxos/free-play/34e0d545/some-faults",
            "multi-paxos/free-play/93925c3b/every-fault",
            "multi-paxos/free-play/93925c3b/requests",
            "multi-paxos/free-play/93925c3b/some-faults",
            "multi-paxos/free-play/f84c88df/every-fault",
            "multi-paxos/free-play/f84c88df/requests",
            "multi-paxos/free-play/f84c88df/some-faults",
            "multi-paxos/preset/comes-back/random-network",
            "multi-paxos/preset/deposed/random-network",
            "multi-paxos/preset/forgets-promise/random-network",
            "multi-paxos/preset/hole",
            "multi-paxos/preset/hole/random-network",
            "multi-paxos/preset/out-of-order",
            "multi-paxos/preset/out-of-order/random-network",
            "multi-paxos/preset/skips-holes",
            "multi-paxos/preset/skips-holes/random-network",
            "multi-paxos/preset/skips-promise/random-network",
            "multi-paxos/preset/three-commands/random-network",
        ],
        "A later request does not restart the timer of a Dynamo coordinator.": [
            "dynamo/preset/figure-3/random-network",
            "dynamo/preset/item-returns/random-network",
            "dynamo/preset/no-dots/random-network",
            "dynamo/preset/no-siblings/random-network",
            "dynamo/preset/read-repair/random-network",
            "dynamo/preset/sloppy/random-network",
        ],
        "A later message does not restart the resend timer of an earlier one.": [
            "choreography/preset/ack-lost",
            "choreography/preset/ack-lost/random-network",
            "choreography/preset/lost-event-redelivered/random-network",
        ],
        "A retry that is executed again violates the added property At-most-once execution.": [
            "raft-membership/preset/retry-after-snapshot",
            "raft-membership/preset/retry-after-snapshot/random-network",
        ],
    },
    "1.3.0": {},
    "2.0.0": {
        "The counters start with 10, 20, 40 and so on, so that each sum names its replicas.": [
            "crdt/free-play/27d0431c",
            "crdt/free-play/27d0431c/every-fault",
            "crdt/free-play/27d0431c/requests",
            "crdt/free-play/27d0431c/some-faults",
            "crdt/free-play/34e0d545",
            "crdt/free-play/34e0d545/every-fault",
            "crdt/free-play/34e0d545/requests",
            "crdt/free-play/34e0d545/some-faults",
            "crdt/preset/adds-up",
            "crdt/preset/adds-up/random-network",
            "crdt/preset/all-at-once",
            "crdt/preset/all-at-once/random-network",
            "crdt/preset/three-counters",
            "crdt/preset/three-counters/random-network",
        ],
        "A leader that hears from no majority no longer blocks elections.": [
            "raft-membership/free-play/1.1.0/every-fault",
            "raft-membership/free-play/1.2.0/every-fault",
            "raft-membership/free-play/1.3.0/every-fault",
            "raft-membership/free-play/27d0431c/every-fault",
            "raft-membership/free-play/34e0d545/every-fault",
            "raft-membership/free-play/93925c3b/every-fault",
            "raft-membership/free-play/f84c88df/every-fault",
            "raft-membership/preset/no-learner",
        ],
    },
    UNRELEASED: {},
}
