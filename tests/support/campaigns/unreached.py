"""The branches that no run with tolerated faults reaches, and the lines that their entries name.

A protocol's own branches are in its file in tests/protocol_facts/. Those of shared code are here.
"""

import inspect
from collections.abc import Iterable

import protocols
from tests.support.library.branches import Method, rules_of
from tests.support.protocol_facts import Unreached

IN_SHARED_CODE = (
    Unreached(
        "Finaliser.finalise",
        "self.reverted = self.reverted or [held[0], block]",
        "Final blocks do not conflict, as each protocol's safety says.",
    ),
    Unreached(
        "Site.record",
        "if state != self.state:",
        "A repeated state in two-phase commit. Only PreCommit repeats one.",
    ),
    Unreached(
        "RingMember.send_on",
        "if self.after == self.id:",
        "Skipping all nodes needs crashes, or lost or late messages.",
    ),
    Unreached(
        "RingMember.accepts",
        "if sender != self.heard_from:",
        "Another sender, because no node is skipped without a crash or a late Ack.",
    ),
    Unreached(
        "RingMember.on_ack",
        "if sender == self.after:",
        "An Ack of a skipped node, as every Ack arrives in time.",
    ),
    Unreached(
        "RingMember.on_ack_timeout",
        "if self.after == self.id:",
        "This timeout needs a crash, or a lost or late message.",
    ),
    Unreached(
        "RingMember.on_ack_timeout",
        "for kind, number in messages:",
        "This timeout needs a crash, or a lost or late message.",
    ),
    Unreached(
        "Acceptor.promise",
        'if self.protocol.mutation == "forgets-promise" and not self.promised:',
        "These words are for a deliberate bug.",
    ),
    Unreached(
        "Worker.run",
        "if found.problem:",
        "A failed replay in the coffee shop, whose code never changes.",
    ),
    Unreached(
        "Server.take",
        "if workflow_history.task_open(self.history):",
        "In a workflow without signals, no event arrives during a task.",
    ),
    Unreached(
        "Server.block",
        "if not self._is_open(failed.task):",
        "A failed replay in the coffee shop, whose code never changes.",
    ),
    Unreached(
        "Server.signal",
        "if self.history and not self.result:",
        "A signal in durable execution, whose customer sends none.",
    ),
    Unreached(
        "Server._perform",
        "case Kind.TIMER_CANCELED:",
        "In a workflow without signals, no timer is cancelled.",
    ),
    Unreached(
        "Server._perform",
        "case _ if workflow_history.result(self.history):",
        "In a workflow without signals, no end is rejected.",
    ),
    Unreached(
        "Server._record",
        "if not busy:",
        "In a workflow without signals, no event arrives during a task.",
    ),
    Unreached("Broker.append", "if keeps:", "A broker that keeps no events guarantees nothing."),
    Unreached(
        "Broker.expire",
        "if self.protocol.dead_letters:",
        "Without dead letters, nothing is guaranteed.",
    ),
    Unreached("Publisher.relay", "if forget:", "A broker that keeps no events guarantees nothing."),
    Unreached(
        "Publisher.answered",
        "if self.at_work == [ack.event] and self.calls[:1] == [sender]:",
        "A late answer, as synchronous calls tolerate no delay or duplicate.",
    ),
    Unreached(
        "Publisher._refused",
        "if self.at_work == [nack.event]:",
        "A late answer, as synchronous calls tolerate no delay or duplicate.",
    ),
    Unreached(
        "Consumer.take", "if mode != FORGET:", "A broker that keeps no events guarantees nothing."
    ),
    Unreached(
        "RaftServer.start_election",
        "self.because(why_win(self))",
        "In the key-value store, which has at least two voters.",
    ),
    Unreached(
        "RaftServer.append_command",
        "self.advance_commit_index()",
        "In the key-value store, which has at least two voters.",
    ),
    Unreached(
        "RaftServer.send_entries",
        "self.send_snapshot(follower, why)",
        "In the key-value store, which takes no snapshots.",
    ),
    Unreached(
        "RaftServer.on_append_entries",
        "success, at = True, self.commit",
        "In the key-value store, which takes no snapshots.",
    ),
    Unreached(
        "RaftServer.advance_commit_index",
        "self.because(why_not_commit_old_term(self, index))",
        "In the key-value store, each copy includes the no-op entry.",
    ),
)


def methods_of(slug: str) -> set[Method]:
    return {rule for role in protocols.get(slug).roles for rule in rules_of(role)}


def places_of(entry: Unreached, methods: Iterable[Method]) -> set[tuple[str, int]]:
    """The file and the number of each line that fits the entry."""
    found = set()
    for method in methods:
        if method.__qualname__ == entry.method:
            lines, first = inspect.getsourcelines(method)
            found |= {
                (inspect.getfile(method), number)
                for number, line in enumerate(lines, first)
                if line.partition("  #")[0].strip() == entry.line
            }
    return found
