"""The technical terms that the texts use, each explained in one sentence.

    >>> [term.anchor for term in glossary.terms_of("raft") if term.name == "term"]
    ['term']
    >>> glossary.mentions("Two quorums overlap.", glossary.terms_of("raft"))[0].name
    'quorum'

A word that means something else in another protocol has an entry for each meaning: “view” in PBFT
and in HotStuff. An everyday word is a term only in the protocols that are named beside it. Where an
entry for all protocols and one for a few have a word in common, the one for a few counts.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache
from typing import Final, NamedTuple


class Term(NamedTuple):
    """A term and what it means.

    `forms`: other ways in which the texts write it, such as the plural. `protocols`: the slugs of
    those in whose texts it is explained; none means all. `context`: tells two meanings of one word
    apart, and is part of the anchor.
    """

    name: str
    sentence: str
    forms: tuple[str, ...] = ()
    protocols: tuple[str, ...] = ()
    context: str = ""

    @property
    def written(self) -> tuple[str, ...]:
        """Every form in which a text may have it."""
        return (self.name, *self.forms)

    @property
    def anchor(self) -> str:
        """Its place on the glossary's page."""
        words = f"{self.name} {self.context}".lower()
        return re.sub(r"[^a-z0-9]+", "-", words).strip("-")


FINALITY: Final = ("streamlet", "casper-ffg", "mysticeti")
PAXOS: Final = ("paxos", "multi-paxos")
COMMITS: Final = ("two-phase-commit", "three-phase-commit")
GENERALS: Final = ("byzantine-generals", "signed-generals")
TIMESTAMPED: Final = ("lamport-mutex", "ricart-agrawala", "maekawa")
WORKFLOWS: Final = ("durable-execution", "coffee-shop")
RAFTS: Final = ("raft", "raft-kv", "raft-membership")
LOGS: Final = (*RAFTS, "multi-paxos")
SERVICES: Final = (
    *("choreography", "durable-execution", "event-driven"),
    *("payments", "orders", "coffee-shop"),
)

TERMS: Final = (
    # Time, networks and faults
    Term(
        "asynchronous",
        "Without any limit on how long a message may take, so that a slow node cannot be told from"
        " a crashed one.",
    ),
    Term(
        "synchronous",
        "With a known limit on how long a message may take, so that a missing reply proves a"
        " failure.",
    ),
    Term(
        "synchronous",
        "Of a call: the caller waits for the answer before it does anything else.",
        (),
        ("event-driven",),
        "call",
    ),
    Term(
        "partial synchrony",
        "Messages may be late for an unknown time, but eventually all arrive within some limit.",
        ("partially synchronous", "partial-synchrony"),
    ),
    Term(
        "FLP",
        "No consensus protocol without random choices always decides if delays have no limit and "
        "one node may crash.",
    ),
    Term("bivalent", "A state from which each of two values can still be decided."),
    Term(
        "FIFO",
        "First in, first out: messages from one node to another arrive in the order in which they"
        " were sent.",
    ),
    Term("tick", "The unit of time in these simulations.", ("ticks",)),
    Term(
        "seed",
        "A number that fixes all random choices of a run: the same seed gives the same run.",
        ("seeds",),
    ),
    Term(
        "network partition",
        "A failure that splits the network into groups of nodes: messages between the groups do"
        " not arrive.",
        ("network partitions", "partition", "partitions", "partitioned"),
    ),
    Term(
        "timeout",
        "The time that a node waits for a message before it acts without it.",
        ("timeouts", "times out", "time out", "timed out"),
    ),
    Term(
        "heartbeat",
        "A message that a node sends at regular intervals to show that it is alive.",
        ("heartbeats",),
    ),
    Term(
        "persisted",
        "Stored so that a crash does not erase it, usually on a disk.",
        ("persist", "persists"),
    ),
    Term(
        "Byzantine fault",
        "A fault that makes a node do anything at all: lie, stay silent, or tell different nodes"
        " different things.",
        ("Byzantine faults", "Byzantine"),
    ),
    Term(
        "traitor",
        "A node that does not follow the protocol: it may lie or stay silent.",
        ("traitors",),
    ),
    Term(
        "twins",
        "A traitor that runs as two copies with one identity, each of which follows the rules.",
        ("twin",),
    ),
    Term(
        "equivocate",
        "To send different values to different nodes where the protocol asks for one and the same.",
        ("equivocates", "equivocated", "equivocating", "equivocation"),
    ),
    Term(
        "history variable",
        "A value that is recorded only to check the properties; no node reads it.",
        ("history variables",),
    ),
    Term(
        "fault budget",
        "How many faults a protocol tolerates, and how many of them this run has used.",
        ("faults used", "faults tolerated"),
    ),
    Term(
        "signature",
        "Data attached to a message that only its author can make and that everyone can check.",
        ("signatures", "signed"),
        ("signed-generals", "pbft", "hotstuff", "tendermint", "nakamoto", *FINALITY),
    ),
    # What is promised
    Term(
        "safety",
        "A guarantee that something bad never happens, for example that two nodes never decide"
        " differently.",
        ("safety property", "safety properties"),
    ),
    Term(
        "liveness",
        "A guarantee that something good eventually happens, for example that every request gets a"
        " reply.",
        ("liveness property", "liveness properties"),
    ),
    Term(
        "consensus",
        "Agreement of several nodes on one value, which never changes afterwards, although some"
        " nodes may fail.",
    ),
    Term(
        "linearizable",
        "Behaving like a single copy: each operation takes effect at one moment between its call"
        " and its reply.",
        ("linearizability",),
    ),
    Term(
        "eventual consistency",
        "Once no more updates are made and all messages have arrived, every copy has the same"
        " value.",
        ("eventually consistent",),
    ),
    Term(
        "deadlock",
        "A situation in which nodes wait for each other, so that none of them can ever go on.",
        ("deadlocks", "deadlocked"),
    ),
    Term(
        "starvation",
        "What happens to a node that waits for ever while others are served again and again.",
        ("starve", "starves", "starved"),
    ),
    # Groups and their members
    Term(
        "quorum",
        "A group of nodes large enough to decide for all, because any two such groups have a"
        " member in common.",
        ("quorums",),
    ),
    Term(
        "quorum",
        "The number of replicas that must answer before a read or a write counts as finished.",
        ("quorums",),
        ("quorum-store", "dynamo"),
        "quorum store",
    ),
    Term(
        "quorum",
        "Enough acceptors to finish a phase: a majority, unless other sizes are set.",
        ("quorums",),
        ("paxos",),
        "Paxos",
    ),
    Term(
        "preference list",
        "The servers in the order in which they follow a key on the ring.",
        ("preference lists",),
        ("dynamo",),
    ),
    Term(
        "home replica",
        "One of the first N servers of a key's preference list.",
        ("home replicas",),
        ("dynamo",),
    ),
    Term(
        "sloppy quorum",
        "A quorum in which other servers stand in for unreachable home replicas.",
        ("sloppy quorums",),
        ("dynamo",),
    ),
    Term(
        "hinted handoff",
        "A substitute keeps a copy for a home replica and delivers it later.",
        ("handoff",),
        ("dynamo",),
    ),
    Term(
        "sibling",
        "One of several versions of which none supersedes another.",
        ("siblings",),
        ("dynamo",),
    ),
    Term(
        "read repair",
        "After a read, the newest versions are sent to the replicas that lack them.",
        ("read repairs",),
        ("dynamo",),
    ),
    Term(
        "majority",
        "More than half of all nodes, counting those that are down.",
        ("majorities",),
        (*LOGS, "paxos", "ben-or", "abd-register", "bully", "quorum-store", "maekawa"),
    ),
    Term(
        "replica",
        "One of several servers that each hold a copy of the same data.",
        ("replicas",),
    ),
    Term(
        "leader",
        "The one node that coordinates the others, until another one replaces it.",
        ("leaders",),
        (*RAFTS, "multi-paxos", "hotstuff", "bully", "ring-election", "peterson-ring"),
    ),
    Term(
        "state machine",
        "A program whose state depends only on its commands and their order, so that equal logs"
        " give equal states.",
        ("state machines",),
    ),
    # The logs of Raft and Multi-Paxos
    Term(
        "log",
        "The numbered list of commands that every server executes in the same order.",
        ("logs",),
        LOGS,
        "commands",
    ),
    Term(
        "log",
        "The records that a site keeps on its disk, and reads again after a crash.",
        ("logs",),
        COMMITS,
        "records",
    ),
    Term(
        "term",
        "A numbered period with at most one leader; a server that sees a higher number moves on to"
        " it.",
        ("terms",),
        RAFTS,
    ),
    Term(
        "candidate",
        "A server that asks the others for their votes, in order to become the leader.",
        ("candidates",),
        RAFTS,
    ),
    Term(
        "follower",
        "A server that copies the leader's log and answers its messages.",
        ("followers",),
        RAFTS,
    ),
    Term(
        "split vote",
        "An election in which no candidate gets a majority, so that another one must follow.",
        ("split votes", "split the vote", "split the votes"),
        RAFTS,
    ),
    Term(
        "committed",
        "Stored by enough servers that no later leader can lose or replace it.",
        (),
        LOGS,
        "log",
    ),
    Term(
        "learner",
        "A new server that receives the log, but does not vote or count in a majority yet.",
        ("learners",),
        ("raft-membership",),
        "Raft",
    ),
    Term(
        "joint consensus",
        "A step of a membership change that needs majorities of both the old and the new voters.",
        (),
        ("raft-membership",),
    ),
    Term(
        "up to date",
        "Of two logs, the one whose last entry has the higher term, or the longer one if those"
        " terms are equal.",
        ("up-to-date",),
        RAFTS,
    ),
    # Paxos
    Term(
        "proposer",
        "A node that suggests a value and tries to get it chosen.",
        ("proposers",),
        PAXOS,
    ),
    Term(
        "acceptor",
        "A node that votes on the suggested values and remembers its votes.",
        ("acceptors",),
        PAXOS,
    ),
    Term(
        "ballot",
        "One numbered attempt to get a value chosen; a higher number takes precedence over a lower"
        " one.",
        ("ballots",),
        PAXOS,
    ),
    Term(
        "chosen",
        "Accepted in one ballot by a quorum of acceptors, usually a majority, and therefore final.",
        (),
        PAXOS,
    ),
    Term(
        "pre-empt",
        "To make a rival's ballot fail by starting one with a higher number.",
        ("pre-empts", "pre-empted", "pre-empting"),
        PAXOS,
    ),
    Term(
        "slot",
        "A numbered place in the log, for which exactly one command is chosen.",
        ("slots",),
        ("multi-paxos",),
    ),
    # Consensus in spite of traitors
    Term(
        "view",
        "A numbered period in which one particular replica is the primary.",
        ("views",),
        ("pbft", "viewstamped-replication"),
        "PBFT",
    ),
    Term(
        "view",
        "A numbered period in which one particular replica is the leader and proposes a block.",
        ("views",),
        ("hotstuff",),
        "HotStuff",
    ),
    Term(
        "view change",
        "The switch to the next primary, which replicas ask for when requests are not executed in"
        " time.",
        ("view changes",),
        ("pbft",),
    ),
    Term(
        "prepared",
        "Knowing that 2f + 1 replicas, itself included, support the same request under the same"
        " number.",
        (),
        ("pbft",),
    ),
    Term(
        "sequence number",
        "A number that goes up by one with each request, which fixes the order and shows gaps and"
        " repetitions.",
        ("sequence numbers",),
    ),
    Term(
        "block",
        "A batch of commands that names the block before it, so that all blocks form a chain.",
        ("blocks",),
        ("hotstuff",),
        "HotStuff",
    ),
    Term(
        "certificate",
        "The signed votes of more than two thirds of the replicas for one block, as a proof for"
        " everyone.",
        ("certificates", "quorum certificate", "quorum certificates"),
        ("hotstuff",),
    ),
    Term(
        "certified",
        "Supported by the signed votes of more than two thirds of the replicas.",
        (),
        ("hotstuff",),
    ),
    Term(
        "locked",
        "Bound to one value: the node votes for another only if more than two thirds have voted for"
        " that one since.",
        (),
        ("hotstuff", "tendermint"),
    ),
    Term(
        "validator",
        "A node that proposes values and votes on them.",
        ("validators",),
        ("tendermint", *FINALITY),
    ),
    Term(
        "epoch",
        "A fixed period of time with one proposer, which all validators enter together.",
        ("epochs",),
        ("streamlet", "casper-ffg"),
        "Streamlet and Casper FFG",
    ),
    Term(
        "notarised",
        "Supported by the votes of two thirds of the validators, but not necessarily final.",
        ("notarise", "notarises"),
        ("streamlet",),
    ),
    Term(
        "finalised",
        "Part of the chain for ever, as long as the assumptions of the protocol hold.",
        ("finalise", "finalises"),
        ("streamlet", "casper-ffg"),
    ),
    Term(
        "checkpoint",
        "A block together with an epoch; each vote leads from one such pair to a later one.",
        ("checkpoints",),
        ("casper-ffg",),
        "Casper FFG",
    ),
    Term(
        "stake",
        "The money that a validator has deposited, which is the weight of its votes.",
        ("stakes",),
        ("casper-ffg",),
    ),
    Term(
        "justified",
        "Genesis, or a checkpoint that two thirds of the stake have linked to such a checkpoint.",
        ("justifies", "justify"),
        ("casper-ffg",),
    ),
    Term(
        "slashed",
        "Punished with a loss of stake for two votes that no honest validator signs together.",
        ("slashing",),
        ("casper-ffg",),
    ),
    Term(
        "surround vote",
        "A vote with an earlier source and a later target than another vote of the same validator.",
        ("surround votes",),
        ("casper-ffg",),
    ),
    Term(
        "inactivity leak",
        "A rule that lowers the stake of silent validators, until the others have two thirds.",
        (),
        ("casper-ffg",),
    ),
    Term(
        "DAG",
        "A directed acyclic graph; here, blocks that each refer to several older blocks.",
        (),
        ("mysticeti",),
    ),
    Term(
        "slot",
        "The place of one round's leader block, which is committed, skipped or still undecided.",
        ("slots",),
        ("mysticeti",),
        "Mysticeti",
    ),
    Term(
        "certificate",
        "A block whose parents include votes for a leader block from a quorum.",
        ("certificates",),
        ("mysticeti",),
        "Mysticeti",
    ),
    Term(
        "anchor",
        "The first leader block that is at least three rounds later and is not skipped.",
        ("anchors",),
        ("mysticeti",),
    ),
    Term(
        "round",
        "One attempt to decide, in which one validator proposes a value and all vote twice.",
        ("rounds",),
        ("tendermint",),
        "Tendermint",
    ),
    Term(
        "prevote",
        "A validator's first vote in a round: for the proposed value, or for none.",
        ("prevotes",),
        ("tendermint",),
    ),
    Term(
        "precommit",
        "A validator's second vote in a round, for a value that more than two thirds have"
        " prevoted for, or for none.",
        ("precommits",),
        ("tendermint",),
    ),
    Term(
        "round",
        "One pass through the protocol's two exchanges of messages, Report and Proposal.",
        ("rounds",),
        ("ben-or",),
        "Ben-Or",
    ),
    Term(
        "round",
        "One step that all nodes take together: each sends its messages, and all arrive before the"
        " next step.",
        ("rounds",),
        (*GENERALS, "flooding-consensus"),
        "generals",
    ),
    Term(
        "lieutenant",
        "A general who receives the commander's order, and tells the others what it was.",
        ("lieutenants",),
        GENERALS,
    ),
    Term(
        "loyal",
        "Following the protocol, unlike a traitor.",
        (),
        GENERALS,
    ),
    Term(
        "deliver",
        "To pass a received message on to the application, once the protocol's conditions are met.",
        ("delivers",),
        ("reliable-broadcast", "causal-broadcast", "total-order-broadcast"),
    ),
    Term(
        "common knowledge",
        "What everyone knows, and everyone knows that everyone knows, and so on without end.",
        (),
        ("two-generals",),
    ),
    # Nakamoto consensus
    Term(
        "block",
        "A batch of payments that names the block before it, so that all blocks form a chain.",
        ("blocks",),
        ("nakamoto",),
        "Nakamoto",
    ),
    Term(
        "miner",
        "A node that searches for the next block by trying random numbers until one fits.",
        ("miners",),
        ("nakamoto",),
    ),
    Term(
        "fork",
        "Two blocks that name the same block before them, so that the chain has two branches.",
        ("forks", "forked"),
        ("nakamoto",),
    ),
    Term(
        "confirmation",
        "A block on top of the one that holds a payment; each makes it harder to undo the payment.",
        ("confirmations",),
        ("nakamoto",),
    ),
    Term(
        "double spend",
        "Spending the same money twice, by undoing a payment after the goods were handed over.",
        ("double spends", "double-spend", "double spending"),
        ("nakamoto",),
    ),
    Term(
        "reorganisation",
        "A node's switch to another branch of the chain, which undoes the blocks of the branch it"
        " leaves.",
        ("reorganisations", "reorganised", "reorganises"),
        ("nakamoto",),
    ),
    # Elections and mutual exclusion
    Term(
        "critical section",
        "The part of a program that only one node at a time may be in.",
        ("critical sections",),
    ),
    Term(
        "mutual exclusion",
        "The guarantee that at most one node at a time uses a shared resource.",
    ),
    Term(
        "token",
        "A message that exists once and is passed on; only the node that has it may enter the"
        " critical section.",
        ("tokens",),
        ("token-ring", "suzuki-kasami"),
    ),
    Term(
        "fencing token",
        "A number that grows with each lock granted, so that the storage can refuse writes of an"
        " earlier holder.",
        ("fencing tokens",),
    ),
    Term(
        "lease",
        "A lock that expires by itself after a fixed time.",
        ("leases", "leased"),
        ("lease",),
    ),
    Term(
        "timestamp",
        "The value of a node's logical clock when it made a request; the lowest one goes first.",
        ("timestamps",),
        TIMESTAMPED,
        "mutual exclusion",
    ),
    Term(
        "timestamp",
        "A number that grows with each write, so that the newest value can be recognised.",
        ("timestamps",),
        ("abd-register", "quorum-store"),
        "registers",
    ),
    Term(
        "logical clock",
        "A counter that grows with every event and message, so that an effect has a higher number"
        " than its cause.",
        ("logical clocks", "Lamport clock", "Lamport clocks"),
    ),
    Term(
        "vector clock",
        "One counter for each node, which together tell whether one event could have influenced"
        " another.",
        ("vector clocks", "vector"),
        ("causal-broadcast", "crdt"),
    ),
    Term(
        "arbiter",
        "A node whose permission others need, and which gives it to only one of them at a time.",
        ("arbiters",),
        ("maekawa",),
    ),
    # Atomic commit
    Term(
        "coordinator",
        "The node that collects the votes, decides, and tells the others.",
        ("coordinators",),
        COMMITS,
    ),
    Term(
        "participant",
        "A site that does a part of the transaction and votes on whether to commit it.",
        ("participants",),
        COMMITS,
    ),
    Term(
        "transaction",
        "A group of changes of which either all take effect or none does.",
        ("transactions",),
    ),
    Term(
        "commit",
        "To make the changes of a transaction permanent, at every site.",
        ("commits", "committed"),
        COMMITS,
        "transaction",
    ),
    Term(
        "abort",
        "To give up a transaction, so that none of its changes remain.",
        ("aborts", "aborted"),
        COMMITS,
    ),
    Term(
        "blocked",
        "Unable to commit or to abort, because only nodes that are down may know the decision.",
        ("blocks", "blocking", "non-blocking"),
        COMMITS,
    ),
    # Replicated data
    Term(
        "primary",
        "The server that receives all updates and sends them on to its backups.",
        ("primaries",),
        ("primary-backup",),
        "primary-backup",
    ),
    Term(
        "primary",
        "The replica that numbers the requests, and so proposes their order.",
        ("primaries",),
        ("pbft", "viewstamped-replication"),
        "PBFT",
    ),
    Term(
        "backup",
        "A server that keeps a copy, and can take over when the primary crashes.",
        ("backups",),
        ("primary-backup", "viewstamped-replication"),
        "primary-backup",
    ),
    Term(
        "backup",
        "A replica that is not the primary, and checks what the primary proposes.",
        ("backups",),
        ("pbft",),
        "PBFT",
    ),
    Term(
        "in-sync replicas",
        "The leader and the followers that keep up with it; acks=all waits for all of them.",
        ("ISR", "in-sync replica"),
        ("kafka",),
    ),
    Term(
        "high watermark",
        "The offset below which all in-sync replicas have every record; consumers read only those.",
        ("high watermarks",),
        ("kafka",),
    ),
    Term(
        "epoch",
        "A number that grows with each new leader, so that nodes can recognise an outdated one.",
        ("epochs",),
        ("kafka", "zab", "sentinel"),
    ),
    Term(
        "zxid",
        "The id of a transaction: the epoch of its leader, then its number in that epoch.",
        ("zxids",),
        ("zab",),
    ),
    Term(
        "head",
        "The first server of the chain, which receives the updates.",
        (),
        ("chain-replication",),
    ),
    Term(
        "tail",
        "The last server of the chain, which answers the clients.",
        (),
        ("chain-replication",),
    ),
    Term(
        "write-back",
        "A reader's last step: a majority must store the value before the reader returns it.",
        ("write back", "writes back"),
        ("abd-register",),
    ),
    Term(
        "CRDT",
        "Replicated data that every node may change alone, and whose copies can always be merged"
        " without conflict.",
        ("CRDTs",),
    ),
    Term(
        "merge",
        "To combine the states of two copies into one that contains the updates of both.",
        ("merges", "merged", "merging"),
        ("crdt",),
    ),
    Term(
        "tombstone",
        "A mark that something was deleted, so that an older copy does not bring it back.",
        ("tombstones",),
    ),
    # Spreading and detecting
    Term(
        "gossip",
        "Spreading information by having each node repeatedly tell a randomly picked other one.",
        (),
        ("gossip", "swim"),
    ),
    Term(
        "anti-entropy",
        "Comparing all data with another node now and then, so that both end up with the newest"
        " version.",
        (),
        ("gossip",),
    ),
    Term(
        "failure detector",
        "The part of a protocol that decides which nodes have crashed; it may be wrong.",
        ("failure detectors", "failure detection"),
    ),
    Term(
        "suspect",
        "To believe that a member has crashed, and to declare it dead unless it objects in time.",
        ("suspects", "suspected", "suspicion", "suspicions"),
        ("swim",),
    ),
    Term(
        "incarnation number",
        "A number that only the member itself raises, to show that a suspicion of its death is"
        " outdated.",
        ("incarnation numbers", "incarnation", "incarnations"),
        ("swim",),
    ),
    # Time and order
    Term(
        "concurrent",
        "Two events are concurrent if neither can have influenced the other.",
        ("concurrently",),
        (
            *("causal-broadcast", "crdt", "chandy-lamport", "lamport-mutex"),
            *("ricart-agrawala", "abd-register", "quorum-store", "gossip"),
            "total-order-broadcast",
        ),
    ),
    Term(
        "causal past",
        "All events that can have influenced this one, at the same node or through messages.",
    ),
    Term(
        "causal order",
        "If one message may be a reaction to another, every node delivers the other one first.",
        (),
        ("causal-broadcast", "total-order-broadcast"),
    ),
    Term(
        "hold-back queue",
        "The messages that a node has received and may not deliver yet.",
        (),
        ("total-order-broadcast",),
    ),
    Term(
        "sequencer",
        "The one member that numbers all broadcasts, and so decides their order.",
        (),
        ("total-order-broadcast",),
    ),
    Term(
        "agreed priority",
        "The largest priority that any member has proposed for a broadcast, which fixes its place"
        " in the order.",
        ("agreed priorities",),
        ("total-order-broadcast",),
    ),
    Term(
        "deliverable",
        "A broadcast is deliverable once a member knows its final place in the order, and"
        " undeliverable until then.",
        ("undeliverable",),
        ("total-order-broadcast",),
    ),
    Term(
        "commute",
        "Two operations commute if they give the same result in either order.",
        (),
        ("total-order-broadcast",),
    ),
    Term(
        "snapshot",
        "A record of the state of all nodes and of the messages on their way between them.",
        ("snapshots",),
        ("chandy-lamport",),
    ),
    Term(
        "consistent cut",
        "A record of all nodes' states in which each message that was received was also sent.",
        ("consistent cuts", "consistent snapshot"),
        ("chandy-lamport",),
    ),
    Term(
        "marker",
        "A message that tells its receiver to record its state, and separates earlier messages"
        " from later ones.",
        ("markers",),
        ("chandy-lamport",),
    ),
    # Services
    Term(
        "saga",
        "A sequence of transactions in several services; if one fails, the earlier ones are"
        " compensated.",
        ("sagas",),
    ),
    Term(
        "compensate",
        "To undo the effect of a step that has already succeeded, for example by a refund.",
        ("compensates", "compensated", "compensating", "compensation", "compensations"),
        SERVICES,
    ),
    Term(
        "idempotent",
        "Having the same effect whether it is done once or several times.",
        ("idempotence", "idempotency"),
    ),
    Term(
        "idempotency key",
        "A value that is sent with a request and with its retries, so that the request takes"
        " effect once.",
        ("idempotency keys",),
    ),
    Term(
        "at least once",
        "Every message is delivered, but perhaps several times.",
        ("at-least-once",),
        SERVICES,
    ),
    Term(
        "exactly once",
        "Neither lost nor repeated in its effect, although messages may be lost and sent again.",
        ("exactly-once",),
        SERVICES,
    ),
    Term(
        "choreography",
        "Services that react to each other's events, without one that directs them all.",
        ("choreographed",),
        SERVICES,
    ),
    Term(
        "orchestration",
        "One service that tells the others, step by step, what to do.",
        ("orchestrator", "orchestrated", "orchestrates"),
        SERVICES,
    ),
    Term(
        "outbox",
        "A table into which a service writes its events in the same transaction as its data, to"
        " publish them afterwards.",
        ("outboxes",),
        SERVICES,
    ),
    Term(
        "broker",
        "A server that stores messages from their senders until the receivers have handled them.",
        ("brokers",),
        SERVICES,
    ),
    Term(
        "dead-letter queue",
        "The place for messages that could not be processed after several attempts.",
        ("dead-letter queues", "dead letter", "dead letters"),
    ),
    Term(
        "webhook",
        "A request by which a provider reports to another server that something has happened.",
        ("webhooks",),
    ),
    Term(
        "failover",
        "The switch to another server or provider when the first one fails.",
        ("failovers", "fail over", "fails over"),
    ),
    Term(
        "circuit breaker",
        "A guard that stops all calls to a failing service for a while, before it tries one again.",
        ("circuit breakers", "breaker"),
    ),
    Term(
        "backoff",
        "Waiting longer before each further retry.",
        ("back off", "backs off"),
    ),
    Term(
        "workflow",
        "A program whose progress is recorded step by step, so that another worker can continue it"
        " after a crash.",
        ("workflows",),
        WORKFLOWS,
    ),
    Term(
        "activity",
        "One step of a workflow that acts on the outside world, and is retried if it fails.",
        ("activities",),
        WORKFLOWS,
    ),
    Term(
        "worker",
        "A process that executes workflows or their activities.",
        ("workers",),
        WORKFLOWS,
    ),
    Term(
        "replay",
        "To run a workflow's code again from its recorded history, without repeating the finished"
        " activities.",
        ("replays", "replayed", "replaying"),
        WORKFLOWS,
    ),
)


@cache
def terms_of(slug: str) -> tuple[Term, ...]:
    """The terms that are explained in the texts of that protocol; its own stand last."""
    everywhere = tuple(term for term in TERMS if not term.protocols)
    return everywhere + tuple(term for term in TERMS if slug in term.protocols)


def mentions(text: str, terms: Iterable[Term]) -> list[Term]:
    """Those of the terms that the text uses, in the order in which it does.

    A term counts where the text has one of its forms as whole words, as written or with a capital
    first letter. Of two that overlap the longer one counts: “view change”, not “view”. Of two terms
    with the same form the later one counts.
    """
    forms = {form: term for term in terms for form in term.written}
    if not forms:
        return []
    found = _pattern(tuple(sorted(forms, key=len, reverse=True))).findall(text)
    known = (forms.get(word) or forms[word[0].lower() + word[1:]] for word in found)
    return list(dict.fromkeys(known))


@cache
def _pattern(forms: tuple[str, ...]) -> re.Pattern[str]:
    """Any of the forms, the first that fits, between characters that belong to no word."""
    either = (f"[{form[0]}{form[0].upper()}]{re.escape(form[1:])}" for form in forms)
    return re.compile(rf"(?<![\w-])(?:{'|'.join(either)})(?![\w-])", re.ASCII)
