"""A stable leader runs phase 1 of Paxos once, so each command needs only phase 2.

## The idea

Several replicas must execute the same commands in the same order, although replicas can crash and
messages can get lost. Multi-Paxos gives each command a numbered slot in a log, and uses one
instance of Paxos for each slot. Both phases of Paxos together take four message delays. Multi-Paxos
lets one leader run phase 1 for all slots together, so that each command takes only the two message
delays of phase 2.

## Becoming the leader

A replica that wants to lead starts a new ballot and sends Prepare for all slots whose commands the
replica does not know yet. Each other replica answers with a Promise, which reports the commands
that the replica has already accepted, with their slots and ballots. A replica with promises from a
majority, its own promise included, becomes the leader.

A new leader first finishes the work of earlier leaders. If the promises report commands for a slot,
the new leader proposes the command that was accepted in the highest ballot. If the promises report
no command for a slot but report one for a later slot, the new leader fills the empty slot with
no-op, a command that does nothing. New commands go into the slots after the last reported slot.

## Why no chosen command is lost

Two majorities always have at least one replica in common. If a command has been chosen in slot 3,
every majority of the replicas therefore includes a replica that has accepted the command. A new
leader needs promises from a majority, so at least one promise reports the chosen command. A promise
may report a different command for slot 3, but only from a ballot before the one that chose the
command. Every later ballot has proposed the chosen command again. The new leader takes the command
of the highest ballot, and thus proposes the chosen command for slot 3 again.

## Choosing and executing commands

The leader sends each new command with its slot number in an Accept message, and the other replicas
answer with Accepted. A command is chosen when a majority of the replicas, the leader included, has
accepted the command in the same ballot. The leader then announces the chosen command in a Commit
message. If Commit messages are turned off, the leader's next Accept message says up to which slot
all commands are chosen.

Commands can be chosen out of order, but every replica executes the commands in the order of the
slots. A replica that does not know the command of one slot waits before it executes the commands of
later slots. The log of a replica in Multi-Paxos may therefore have holes, which are slots without a
known command, while a log in Raft never has holes.

## What Multi-Paxos costs and tolerates

With n replicas, the first command of a leader takes 4(n − 1) messages, because the leader has to
run phase 1 first. Each further command of the same leader takes 2(n − 1) messages, and another n −
1 if the leader sends Commit messages. Multi-Paxos tolerates the crash of a minority of the
replicas: of three replicas, one may crash. Each replica saves its promise, its accepted commands
and its last ballot number to disk.

## Replacing the leader

With a “Leader timeout”, as in free play, the leader sends heartbeats, and a replica that hears from
no leader starts a ballot. Each timeout is random, so that two replicas rarely compete. A heartbeat
also says up to which slot all commands are chosen, and a replica asks for the commands that it has
missed. The leader timeouts affect only progress, not safety.

Without a leader timeout, a replica tries to become the leader only when you choose “Take over” or
submit a command to a replica that knows no leader. With or without a leader timeout, a leader steps
down when it learns of a higher ballot. A leader also steps down when it learns that a slot's chosen
command is not one that it proposed there. Clients then have to submit the leader's unfinished
commands again.

## How this model differs from its source

This model follows Lamport's “Paxos Made Simple” (2001), section 3. The paper leaves open how a
leader is elected and how replicas catch up; the heartbeats, timeouts and Commit messages are
Parley's choice. The set of replicas never changes, and a leader may have any number of unfinished
slots. There are no client nodes, and replicas do not recognise retried commands: a command that you
submit again can be executed twice. A restarted replica has to learn the chosen commands again.

## What to look for

- A new leader fills a hole in the log with no-op, a command that does nothing.
- A command that only one other replica has accepted survives the crash of the leader if that
  replica reports the command to the new leader.
- In the scenarios with a deliberate bug, a replica ignores one rule of Multi-Paxos, and a safety
  property is violated.
- The fields “asked”, “votes” and “learnt” are history variables: only the property checks read
  them.

## Sources

- L. Lamport: Paxos Made Simple. ACM SIGACT News 32(4), 2001. Section 3.
  https://lamport.azurewebsites.net/pubs/paxos-simple.pdf
- R. van Renesse, D. Altinbuken: Paxos Made Moderately Complex. ACM Computing Surveys 47(3), 2015.
  https://doi.org/10.1145/2673577
- T. Chandra, R. Griesemer, J. Redstone: Paxos Made Live: An Engineering Perspective. PODC, 2007.
  https://doi.org/10.1145/1281100.1281103
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from operator import itemgetter
from typing import Final

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    faults,
    formula,
    liveness,
    param,
    safety,
    switch,
    usual_request,
)
from protocols.services import quorums

from .._shared.common.subjects import field_of_each
from .._shared.paxos import paxos_ballots
from .._shared.paxos.paxos_acceptors import Nack
from .._shared.paxos.paxos_ballots import Vote
from . import display, lies, situation
from .display import CHOSEN_ROW
from .narration import commands_in_words
from .presets import PRESETS
from .rules import (
    IDLE,
    LEADING,
    Accept,
    Accepted,
    Commit,
    Heartbeat,
    Missing,
    Prepare,
    Promise,
    Replica,
)

LEADER_TIMEOUT_MIN_TICKS: Final = 4  # a heartbeat must arrive before the timeout that it prevents


def _has_ballot(_: MultiPaxos, view: View) -> bool:
    return any(one.ballot for one in view.each(Replica))


def _has_proposal(_: MultiPaxos, view: View) -> bool:
    return any(one.asked for one in view.honest(Replica))


def _has_choice(protocol: MultiPaxos, view: View) -> bool:
    replicas = view.honest(Replica)
    choices = (_chosen(replicas, slot, protocol.majority) for one in replicas for slot in one.votes)
    return any(one.learnt for one in replicas) or any(choices)


def _has_execution(_: MultiPaxos, view: View) -> bool:
    return any(one.executed for one in view.honest(Replica))


class MultiPaxos(Protocol, parts=(display, lies, situation)):
    """Each replica is proposer, acceptor and learner; a replica sends no messages to itself."""

    title = "Multi-Paxos"
    family = "Consensus"
    shelf = 27
    timing = Timing.PARTIAL_SYNCHRONY
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR))
    horizon = 150
    roles = (Replica,)
    layout = "clique"
    messages = (Prepare, Promise, Accept, Accepted, Commit, Nack, Heartbeat, Missing)

    n: int = param(
        3, lo=2, hi=7, varied=(5,), label="Replicas", help="The number of replicas in the cluster."
    )
    wait: int = param(
        15, lo=4, hi=90, label="Wait for a majority",
        help=
            "A replica sends its request again if no majority of the replicas answers within this"
            " many ticks.",
    )  # fmt: skip
    commits: bool = switch(
        True, label="Commit messages",
        help="The leader announces each chosen command in a Commit message; if this is off, the "
        "leader's next Accept message says what is chosen.",
    )  # fmt: skip
    t: int = param(
        0, lo=0, hi=60, label="Leader timeout", added=True,
        help="A replica starts a ballot when it has heard from no leader for this many ticks, or "
        "for up to twice as many. The value 0 turns this timeout off.",
    )  # fmt: skip

    mutations = {
        **{
            name: paxos_ballots.MISTAKES[name]
            for name in ("ignores-accepted", "skips-promise", "forgets-promise")
        },
        "skips-holes": Mutation(
            "A replica executes chosen commands without waiting for earlier slots",
            "Slots can be chosen out of order, so replicas can execute commands in "
            "different orders.",
            ("same_order",),
        ),
    }
    cost = formula(
        "messages sent", "4(n−1), and n−1 Commits", source="Lamport 2001",
        given="do=request:r1:submit:command=a@0",
        about="One replica becomes the leader and gets one command chosen",
    )(lambda one: (4 + one.commits) * (one.n - 1))  # fmt: skip

    @property
    def majority(self) -> int:
        """More than half of the replicas."""
        return quorums.majority(self.n)

    def seats(self) -> list[Seat]:
        """r1 to rn."""
        return [Seat(f"r{i}", Replica, f"R{i}") for i in range(1, self.n + 1)]

    def tolerates(self) -> Budget:
        """A minority of the replicas may crash; the network may fail in any way."""
        free = self.faults - {Fault.CRASH}
        return Budget(quorums.crashes_tolerated(self.n), faults(Fault.CRASH), free)

    def check(self) -> str | None:
        if 0 < self.t < LEADER_TIMEOUT_MIN_TICKS:
            return f"Leader timeout t={self.t} must be 0 or at least {LEADER_TIMEOUT_MIN_TICKS}."
        return None

    @usual_request("submit", "Send a command", "to {node}")
    def command_takers(self, view: View) -> list[Replica] | str:
        """The proposer with the highest ballot, or else a replica that would become one."""
        if self.t and any(one.ballot for one in view.each(Replica)):
            leader = self.newest_leader(view)  # an isolated replica's ballots are often higher
            return [leader] if leader else "There is no leader."
        running = view.up(Replica)
        if active := [one for one in running if one.phase != IDLE]:
            return [max(active, key=lambda one: one.ballot)]
        willing = [one for one in running if one.leader in (None, one.id)]
        return willing[:1] or "There is no leader."

    @safety(
        "At most one command is chosen in each slot, and no replica learns another command",
        title="Agreement",
        premise=_has_choice,
    )
    def agreement(self, view: View) -> str | None:
        """Chosen means: a majority has accepted the value in one ballot."""
        return _two_values(view.honest(Replica), self.majority)

    @safety(
        "If a command is chosen in a slot, every higher ballot proposes it for that slot",
        title="Stability",
        premise=_has_choice,
    )
    def chosen_stays(self, view: View) -> str | None:
        """Agreement follows from this invariant."""
        return _replaced_choice(view.honest(Replica), self.majority)

    @safety(
        "An honest leader proposes at most one command for each slot in one ballot",
        title="Ballot uniqueness",
        premise=_has_proposal,
    )
    def one_value_a_ballot(self, view: View) -> str | None:
        """The leader of a ballot uses each slot for one command only."""
        return _ballot_with_two_values(view.honest(Replica))

    @safety(
        "No two replicas execute different commands in the same slot",
        title="Total order",
        premise=_has_execution,
    )
    def same_order(self, view: View) -> str | None:
        """Of any two replicas, one may have executed more commands than the other."""
        return _out_of_order(view.honest(Replica))

    @liveness(
        "If a replica starts a ballot, eventually a live replica leads and has executed every "
        "command that it proposes",
        title="Termination",
        premise=_has_ballot,
    )
    def done(self, view: View) -> str | None:
        """The other replicas learn about chosen commands from a Commit or the next Accept."""
        if view.quiet and not any(one.ballot for one in view.each(Replica)):
            return None
        leader = self.newest_leader(view)
        if leader is None:
            return "No live replica is the leader."
        missing = [slot for slot in leader.asking_for if slot > len(leader.executed)]
        if not missing:
            return None
        command = f"command {leader.asking_for[missing[0]]} in slot {missing[0]}"
        return f"{leader.title}, the leader, has proposed {command} but has not executed it yet."

    def newest_leader(self, view: View) -> Replica | None:
        """The live leader with the highest ballot; an older one may not know it is replaced."""
        leading = (one for one in view.up(Replica) if one.phase == LEADING)
        return max(leading, key=lambda one: one.ballot, default=None)

    free_play = FreePlay(
        "t=8&wait=8&do=request:r1:submit:command=a@0", introduction="three-commands"
    )

    presets = PRESETS


# The rules for ballots (`paxos_ballots.py`) hold in each slot, and the properties check all slots.
Replicas = list[Replica]


def _two_values(keepers: Replicas, majority: int) -> str | None:
    """Agreement: at most one value is chosen in each slot, and no replica learns another value."""
    for slot in _slots(keepers):
        found = {
            value: f"was chosen in ballot {b}" for b, value in _chosen(keepers, slot, majority)
        }
        chosen, cells = list(found), dict[tuple[str, int], str]()
        voters = (replica for replica in keepers if slot in replica.votes)
        sides = list(field_of_each(voters, "votes")) if chosen[1:] else []
        for one in keepers:
            if slot in one.learnt and (learnt := one.learnt[slot]) not in found:
                sides.append(f"{one.id}.learnt")
                found[learnt] = f"was learned by {one.title}"
                cells[one.id, slot] = f"learned {learnt} for slot {slot}"
        if len(found) > 1:
            said = " and ".join(f"command {value} {how}" for value, how in sorted(found.items()))
            if len(chosen) > 1:
                cells = {(CHOSEN_ROW, slot): f"Two commands in slot {slot}"}
            elif chosen:
                cells[CHOSEN_ROW, slot] = f"Command {chosen[0]} is chosen"
            return Violation(f"In slot {slot}, {said}.", *sides, cells=cells)
    return None


def _replaced_choice(keepers: Replicas, majority: int) -> str | None:
    """Stability: every ballot after a value is chosen in a slot proposes the same value there."""
    for slot in _slots(keepers):
        if found := paxos_ballots.replaced_choice(
            _chosen(keepers, slot, majority), _asked(keepers, slot)
        ):
            (ballot, value), who, (later, other) = found
            rival = next(one.title for one in keepers if one.id == who)
            said = f"In slot {slot}, command {value} was chosen in ballot {ballot}, "
            said += f"but {rival} proposes command {other} in ballot {later}."
            cells = {(CHOSEN_ROW, slot): "", (who, slot): f"proposed {other}, not {value}"}
            return Violation(said, f"{who}.accepted", cells=cells)
    return None


def _ballot_with_two_values(keepers: Replicas) -> str | None:
    """At most one value is proposed for each slot in one ballot."""
    for slot in _slots(keepers):
        if found := paxos_ballots.ballot_with_two_values(_asked(keepers, slot)):
            return "In slot {}, ballot {} proposes both command {} and command {}.".format(
                slot, *found
            )
    return None


def _out_of_order(keepers: Replicas) -> str | None:
    """Total order: of any two replicas, one has executed all that the other has, in that order."""
    if not keepers:
        return None
    longest = max(keepers, key=lambda one: len(one.executed))
    for one in keepers:
        if one.executed != longest.executed[: len(one.executed)]:
            mine, theirs = (commands_in_words(each.executed) for each in (one, longest))
            said = f"{one.title} has executed {mine}, but {longest.title} has executed {theirs}."
            at = next(i for i, value in enumerate(one.executed) if value != longest.executed[i])
            cells = {
                (each.id, at + 1): f"executed {each.executed[at]} for slot {at + 1}"
                for each in (one, longest)
            }
            return Violation(said, f"{one.id}.executed", f"{longest.id}.executed", cells=cells)
    return None


def _slots(keepers: Replicas) -> list[int]:
    """The slots with more than one value. Only they can violate a rule for ballots."""
    values = {(slot, value) for one in keepers for slot, value in one.learnt.items()}
    for ballots in (each for one in keepers for each in (one.votes, one.asked)):
        values |= {(slot, value) for slot, votes in ballots.items() for _, value in votes}
    counts = Counter(map(itemgetter(0), values))
    known = set[int]().union(*(one.votes.keys() | one.learnt.keys() for one in keepers))
    return sorted(slot for slot, count in counts.items() if count > 1 and slot in known)


def _asked(keepers: Replicas, slot: int) -> Iterator[tuple[str, Vote]]:
    return ((one.id, vote) for one in keepers for vote in one.asked.get(slot, []))


def _chosen(keepers: Replicas, slot: int, majority: int) -> list[Vote]:
    """Every value that a majority has accepted in one ballot, at any time."""
    return paxos_ballots.chosen_votes((one.votes.get(slot, []) for one in keepers), majority)
