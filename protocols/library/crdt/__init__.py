"""Replicas accept every update immediately, and their merged states always become equal.

## The idea

Several replicas keep copies of one object, such as a counter or a shopping list. Each replica
updates its own copy immediately and asks no other replica, even during a network partition. From
time to time, each replica sends its whole state to the other replicas. A replica that receives a
state merges the received state with its own state.

A data type whose states can always be merged is called a CRDT: a conflict-free replicated data
type. Replicas of a CRDT show the same value as soon as they have seen the same updates.

## Why the merge always works

States may arrive late, twice or in any order, but the replicas must end with the same value. Each
state is therefore a list of entries whose values only ever increase. To merge two states, a replica
compares the two values of each entry and keeps the larger value.

- The order of the merges does not matter: the larger of two values is the same in both orders.
- Duplicates do not matter: a second merge with the same state changes nothing.
- Lost messages do not matter as long as later ones arrive: the next state that a replica sends
  contains all its earlier updates too.

## The counters

A G-Counter (grow-only counter) has one entry for each replica. Each replica increases only its own
entry. The value of the counter is the sum of all entries.

A PN-Counter (positive-negative counter) can also count down. Each replica of a PN-Counter has a
second entry for the total that it has subtracted. The value of a PN-Counter is the sum of all
additions minus the sum of all subtractions.

## The set

An OR-Set (observed-remove set) gives every added item a new tag (a unique ID). The set contains an
item as long as at least one tag of the item is not removed. To remove an item, a replica removes
only those tags of the item that it has seen. A removed tag stays in the state as a tombstone, so no
merge can add the tag again.

Suppose that Replica A removes milk while Replica B adds milk. Replica A has not seen the new tag of
Replica B and removes only the old tags. The new tag keeps milk in the set: an add wins over a
concurrent remove.

## What it costs

CRDTs need no leader, no votes and no synchronised clocks. A replica does not wait for updates that
it has not seen, so these CRDTs cannot guarantee a global rule, such as “the counter is never
negative”. Tombstones also take up memory: a replica may delete a tombstone only when every replica
has seen the tombstone.

## How this model differs from its source

This model follows the report of Shapiro et al. (2011), and shows only its state-based CRDTs. The
report also has operation-based CRDTs, which send single updates and need reliable delivery, usually
in causal order. The report specifies its OR-Set as an operation-based CRDT without tombstones;
Parley's OR-Set is a state-based version. A replica here persists every update before it sends its
state. A replica that forgot its count or its tags in a crash could lose later updates.

## What to look for

- Remove an item on one replica while another replica adds it: the item stays on all replicas.
- Drop, delay or duplicate messages, or crash replicas: no replica ever shows a wrong value.
- Open a run with a deliberate bug, and compare it with the run after “Fix the bug”.

## Sources

- M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: A Comprehensive Study of Convergent and
  Commutative Replicated Data Types. INRIA research report 7506, 2011.
  https://inria.hal.science/inria-00555588
- M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: Conflict-free Replicated Data Types. SSS, 2011.
  https://doi.org/10.1007/978-3-642-24550-3_29
"""

from __future__ import annotations

from itertools import combinations
from typing import Any

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Network,
    Protocol,
    Seat,
    View,
    Violation,
    choice,
    faults,
    formula,
    liveness,
    param,
    safety,
    usual_request,
)

from .._shared.texts.shortened_lists import nodes_with_verb
from .._shared.texts.verb_agreement import quantity_with_verb
from . import display, lies, situation
from .constants import G_COUNTER, IN, NO_REPLICA, OR_SET, PN_COUNTER
from .narration import PAPER
from .presets import PRESETS
from .rules import ITEMS, NOTHING, Entries, GCounter, ORSet, PNCounter, Replica, Seen, State, larger

APART, ALIKE, EMPTY = "apart", "alike", "empty"
IDS = "abcde"
# What A, B, C, … have counted before the run. No two groups of replicas have the same sum.
AMOUNTS = (10, 20, 40, 80, 160)
ROLES: dict[str, type[Replica]] = {G_COUNTER: GCounter, PN_COUNTER: PNCounter, OR_SET: ORSet}


def _has_update(_protocol: Crdt, view: View) -> bool:
    return any(one.seen for one in view.up(Replica))


def _have_same_updates(_protocol: Crdt, view: View) -> bool:
    pairs = combinations(view.honest(Replica), 2)
    return any(one.seen and one.seen == other.seen for one, other in pairs)


def _wrong_value(view: View, one: Replica, owed: int | str) -> Violation:
    """An invented update spreads, so the sentence names all replicas that it has misled alike."""
    wrong = [one]
    said = f"{one.title} shows {one.value}, but the correct value after the updates "
    said += f"that it has seen is {owed}."
    if NO_REPLICA in one.seen:
        wrong = [r for r in view.honest(Replica) if (r.seen, r.value) == (one.seen, one.value)]
        said = f"{nodes_with_verb(wrong, 'shows', 'show')} {one.value}, but should show {owed}."
    cells = {(r.id, "value"): f"should show {owed}" for r in wrong}
    return Violation(said, *(f"{r.id}.value" for r in wrong), cells=cells)


class Crdt(Protocol, parts=(display, lies, situation)):
    """State-based CRDTs: replicas send and merge their whole states."""

    title = "CRDTs"
    family = "Replication"
    shelf = 59
    links = "may lose, duplicate, reorder and delay messages"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    network = Network(1, 3)
    horizon = 150
    roles = (GCounter, PNCounter, ORSet)
    layout = "clique"
    messages = (State,)

    data: str = choice(G_COUNTER, PN_COUNTER, OR_SET, label="Data type",
        help="The g-counter only counts up, the pn-counter also counts down, and the or-set is a "
        "set of items.", varied=(PN_COUNTER, OR_SET),
    )  # fmt: skip
    n: int = param(3, lo=2, hi=5, label="Replicas", help="The number of replicas.")
    start: str = choice(
        APART, ALIKE, EMPTY, label="Initial state",
        help="With “apart”, each replica starts with an update of its own; with “alike”, all start "
        "with the same update; with “empty”, all start without updates.",
    )  # fmt: skip
    every: int = param(20, lo=0, hi=90, label="Gossip interval",
        help="Each replica sends its state again after this many ticks; 0 turns the timer off."
    )  # fmt: skip

    def seats(self) -> list[Seat]:
        """Replicas A, B, C, … with their initial states."""
        role, ids = ROLES[self.data], IDS[: self.n]
        return [Seat(a, role, f"Replica {a.upper()}", self._first(i)) for i, a in enumerate(ids)]

    def _first(self, place: int) -> dict[str, Any]:
        """The fields after one update of its own, after one update of A, or after none."""
        by = {APART: place, ALIKE: 0}.get(self.start)
        if by is None:
            return {"value": NOTHING} if self.data == OR_SET else {}
        own, seen = int(by == place), {IDS[by]: 1}
        if self.data == OR_SET:
            held: Entries = {f"{ITEMS[by]} {IDS[by]}1": IN}
            first: dict[str, Any] = {"made": [(IN, ITEMS[by], {})] * own, "number": own}
            return {"entries": held, "value": ITEMS[by], "seen": seen, **first}
        count = AMOUNTS[by]
        return {"entries": {IDS[by]: count}, "value": count, "seen": seen, "made": [count] * own}

    def tolerates(self) -> Budget:
        """All replicas may crash, and the network may do anything to messages."""
        return Budget(self.n, faults(Fault.CRASH), self.faults - {Fault.CRASH})

    def check(self) -> str | None:
        """Each mutation belongs to the counters or to the set."""
        of_counters = self.mutation == "adds-up"
        if self.mutation not in self.mutations or of_counters != (self.data == OR_SET):
            return None
        fits = "data=g-counter or data=pn-counter" if of_counters else "data=or-set"
        return f"mutation={self.mutation} needs {fits}; data={self.data}."

    @formula("messages sent", "n(n−1)", source=PAPER)
    def messages_sent(self) -> float | None:
        """Each replica sends its state to every other replica once."""
        once = self.start == APART and self.every // self.n > self.network.hi
        return self.n * (self.n - 1) if once else None

    @usual_request("increment", "Count up", by=("1",))
    def counter_replicas(self, view: View) -> list[GCounter]:
        return list(view.each(GCounter))

    @usual_request("add", "Add an item")
    def set_replicas(self, view: View) -> list[ORSet]:
        return list(view.each(ORSet))

    @usual_request("decrement", "Count down", by=("1",))
    def pn_counter_replicas(self, view: View) -> list[PNCounter]:
        return list(view.each(PNCounter))

    @safety("Replicas that have seen the same updates show the same value",
        title="Strong convergence", premise=_have_same_updates)  # fmt: skip
    def same_value(self, view: View) -> str | None:
        """Compares every two replicas."""
        for one, other in combinations(view.honest(Replica), 2):
            if one.seen == other.seen and one.value != other.value:
                said = f"{one.title} and {other.title} have seen the same updates, but "
                said += f"one shows {one.value}, the other {other.value}."
                cells = {(r.id, "value"): f"shows {r.value}" for r in (one, other)}
                return Violation(said, f"{one.id}.value", f"{other.id}.value", cells=cells)
        return None

    @safety("Each replica shows the correct result of the updates that it has seen",
        title="Correct value", premise=_has_update)  # fmt: skip
    def right_value(self, view: View) -> str | None:
        """Computes the result from the updates themselves, not from the states that were sent."""
        made = {one.id: one.made for one in view.each(Replica)}
        made[NO_REPLICA] = []
        for one in view.honest(Replica):
            if any(one.seen.get(traitor) for traitor in view.traitors):
                continue  # which updates a traitor has made is unknown
            if one.value != (owed := one.expected_value(made)):
                return _wrong_value(view, one, owed)
        return None

    @liveness("All live replicas eventually see the same updates", title="Eventual delivery",
        ends=True, premise=_has_update)  # fmt: skip
    def converged(self, view: View) -> str | None:
        """Of the updates that at least one live replica has seen."""
        real = {
            one: {maker: count for maker, count in one.seen.items() if maker != NO_REPLICA}
            for one in view.up(Replica)
        }
        most: Seen = {}
        for seen in real.values():
            most = larger(most, seen)
        total = sum(most.values())
        lacking = {one: total - sum(seen.values()) for one, seen in real.items() if seen != most}
        said = " and ".join(
            f"{quantity_with_verb(left, 'update')} not reached {one.title} yet"
            for one, left in lacking.items()
        )
        return Violation(f"{said}.", *(one.id for one in lacking)) if lacking else None

    mutations = {
        "adds-up": Mutation("The merge adds the two values of an entry instead of keeping the "
                            "larger value",
            "A replica counts its own updates again when another replica sends them back.",
            ("right_value", "same_value")),
        "remove-wins": Mutation("A replica removes all tags of an item, seen or unseen",
            "A removal also deletes an item that another replica adds at the same time.",
            ("right_value",)),
        "reuses-tags": Mutation("A replica does not store the number of its last tag on disk",
            "After a crash, an add can get a tag that another replica has already removed.",
            ("right_value",)),
        "forgets-tombstones": Mutation("A replica deletes its tombstones after it has sent them",
            "A replica that was offline still has the removed item and brings it back.",
            ("right_value", "same_value")),
    }  # fmt: skip

    def _honest_result(self, view: View) -> str:
        return self.result_of(view) if view.up(Replica) else ""

    free_play = FreePlay(introduction="three-counters")

    presets = PRESETS
