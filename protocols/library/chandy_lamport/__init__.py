"""Nodes record a consistent snapshot of the whole system while the system keeps running.

## The idea

Three banks together have 300 coins and keep sending money to each other. The Chandy-Lamport
algorithm answers a question that sounds simple: how much money does the whole system contain?

Adding up the accounts is not enough. The banks have no common clock, so they cannot record their
accounts at exactly the same moment. Coins in transit between two banks are not in any account.
Coins are even counted twice if the sender records its account before the payment, and the receiver
records its account after the payment.

A channel is the connection from one bank to another. A snapshot must record the account of every
bank and the money on every channel. The algorithm records accounts and channels without stopping
the banks.

## How the algorithm works

- Start: any bank can start a snapshot. The starting bank records its account and immediately sends
  a Marker on each of its outgoing channels.
- First Marker: a bank that receives its first Marker records its account and sends Markers on its
  own outgoing channels.
- Record channels: after recording its account, a bank also records the money that arrives on each
  incoming channel, until the Marker of that channel arrives.
- End: the snapshot is complete when every bank has received a Marker on every incoming channel.

## Why the snapshot is correct

Every channel delivers messages in the order in which they were sent. A Marker therefore separates
the messages that a bank sent before the Marker from the messages that the bank sent after it.

If a bank sends money before its Marker, the snapshot counts the money once: in the receiver's
account or on the channel. If a bank sends money after its Marker, the money arrives after the
receiver has stopped recording that channel. The snapshot counts this money only in the sender's
account. The snapshot therefore misses no money and counts no money twice.

The recorded accounts form a consistent cut: every message that is recorded as received is also
recorded as sent.

## A state that may never have existed

A snapshot can show a state that the system was never in. Nevertheless, the system could have passed
through the recorded state if independent events had happened in another order.

Snapshots are useful for detecting stable properties. A stable property stays true once it has
become true, such as “the computation has ended” or “the nodes are in a deadlock”. If the snapshot
shows a stable property, the property is still true after the snapshot.

A system can also restart from a snapshot after a crash. Stream processing systems such as Apache
Flink use a variant of this algorithm for their checkpoints.

## What a snapshot costs

A snapshot needs exactly one Marker on each channel. With n banks and a channel between every two
banks in both directions, the snapshot needs n(n − 1) Markers. Several banks can start the same
snapshot without any extra Marker.

## One snapshot after another

“Take a snapshot” begins the next snapshot, and every Marker names its snapshot. A bank stores only
its own part of a snapshot, and discards that part when it joins a newer snapshot. The algorithm
never resends a Marker, so only a new snapshot helps after a lost Marker or a crash. The banks do
not resend a transfer either: the coins of a lost transfer are missing from every later snapshot.

## How this model differs from its source

This model follows Chandy and Lamport (1985). The paper allows any network in which every node can
reach every other; Parley offers a complete network and a ring, and the banks are Parley's own
example. Here the page adds up the parts that the banks have recorded. A real system needs further
messages to collect these parts. The paper describes one snapshot, without crashes or lost messages.
Parley adds the numbered snapshots, but a restarted bank does not restore its account from a
snapshot.

## What to look for

- Let the banks pay each other during the snapshot: the snapshot still shows all the money.
- Turn off “First in, first out” and delay a payment: a Marker can then overtake the payment, and
  the snapshot misses money.
- Set “Initial coins” to the starting balances from an exercise, such as 10-3-0. Select a bank to
  let it pay any amount up to its balance.
- Drop a Marker: the snapshot never becomes complete.

## Sources

- K. M. Chandy, L. Lamport: Distributed Snapshots: Determining Global States of Distributed Systems.
  ACM Transactions on Computer Systems 3(1), 1985. https://doi.org/10.1145/214451.214456
- P. Carbone, G. Fóra, S. Ewen, S. Haridi, K. Tzoumas: Lightweight Asynchronous Snapshots for
  Distributed Dataflows. arXiv 1506.08603, 2015. https://arxiv.org/abs/1506.08603
"""

from __future__ import annotations

from collections import Counter
from functools import cached_property
from itertools import permutations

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
    given_state,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)

from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .initial_coins import EQUAL, MONEY, read_coins
from .narration import SEND, in_coins
from .presets import PRESETS
from .rules import ALL, RING, Bank, Marker, Transfer
from .snapshot import best_informed, complete_snapshot


def _has_complete_snapshot(_: object, view: View) -> bool:
    return complete_snapshot(view) is not None


def _has_two_records(_: object, view: View) -> bool:
    return sum(one.recorded is not None for one in view.honest(Bank)) > 1


def _has_begun_snapshot(_: object, view: View) -> bool:
    return any(one.recorded is not None for one in best_informed(view.up(Bank)))


class ChandyLamport(Protocol, parts=(display, lies, situation)):
    """Snapshots of banks that send money to each other."""

    title = "Chandy-Lamport"
    family = "Time and order"
    shelf = 64
    links = "no message is lost, and each channel keeps the order; messages may take any time"
    faults = frozenset(Fault) - {Fault.TRAITOR, Fault.TIMER}
    network = Network(3, 3, fifo=True)
    roles = (Bank,)
    layout = "clique"
    messages = (Transfer, Marker)

    n: int = param(3, lo=2, hi=5, label="Banks", help="The number of banks, n.")
    coins: str = given_state(
        EQUAL, read=read_coins, example="10-3-0", nodes="n", always_reachable=True,
        label="Initial coins", added=True,
        help="The starting balance of each bank, separated by hyphens. With “equal”, each bank "
        "starts "
        f"with {MONEY} coins.",
    )  # fmt: skip
    channels: str = choice(
        ALL, RING, label="Channels",
        help="Each bank has a channel to every other bank (all) or only to the next bank (ring).",
    )  # fmt: skip
    persist: bool = switch(
        False, label="Accounts on disk", added=True,
        help="If on, a bank's balance survives a crash. If off, the bank restarts with its "
        "initial coins.",
    )  # fmt: skip

    @cached_property
    def initial_coins(self) -> list[int]:
        """The account of each bank at the start."""
        return [MONEY] * self.n if self.coins == EQUAL else read_coins(self.coins)

    @property
    def all_coins(self) -> int:
        """What every snapshot should add up to."""
        return sum(self.initial_coins)

    @property
    def allows_overdraft(self) -> bool:
        """Released links have equal accounts, and their payments must keep their effect."""
        return self.coins == EQUAL

    def seats(self) -> list[Seat]:
        """All banks have the same role."""
        accounts = enumerate(self.initial_coins)
        return [Seat(str(i), Bank, f"Bank {i}", {"money": coins}) for i, coins in accounts]

    def tolerates(self) -> Budget:
        """Any delay, but no lost message, no crash and no change of the order on a channel."""
        return Budget(0, free=faults(Fault.DELAY, Fault.PAUSE))

    @formula(
        "messages sent", "n(n−1) for a snapshot, and 1 for each transfer", source=SEND, asked=True,
        about="One bank takes a snapshot", given="do=request:0:snapshot@0",
    )  # fmt: skip
    def messages_sent(self, asked: Counter[str]) -> float | None:
        """One Marker on each channel, even if several banks start the snapshot."""
        channels = self.n * (self.n - 1) if self.channels == ALL else self.n
        if asked["next_snapshot"] > 1:  # the number of snapshots depends on the requests' ticks
            return None
        if asked["pay"] and not self.allows_overdraft:  # a bank may refuse a payment
            return None
        return asked["pay"] + (channels if asked["snapshot"] or asked["next_snapshot"] else 0)

    @usual_request("next_snapshot", "Take a snapshot", "")
    def starters(self, view: View) -> list[Bank] | str:
        return best_informed(view.up(Bank)) or "All banks are down."

    @usual_request("pay", "Send 10 coins", "from {node}", amount=("10",))
    def payers(self, view: View) -> list[Bank] | str:
        ready = [one for one in view.each(Bank) if one.money >= 10]
        return ready or "No bank has 10 coins."

    @safety(
        "A complete snapshot shows exactly as much money as the banks have",
        title="Conservation",
        trusts=(Bank,),
        premise=_has_complete_snapshot,
    )
    def adds_up(self, view: View) -> str | None:
        """Judged once every bank has completed its part of the snapshot."""
        snapshot = complete_snapshot(view)
        if snapshot is None or snapshot.coins == self.all_coins:
            return None
        found = snapshot.coins
        accounts = (f"{one.id}.recorded" for one in view.each(Bank))
        began = f"the banks began with {in_coins(self.all_coins)}"
        wrong = f"The snapshot shows {in_coins(found)}, but {began}."
        excess = found - self.all_coins
        cells = {display.TOTAL: f"{in_coins(abs(excess))} too {'many' if excess > 0 else 'few'}"}
        return Violation(wrong, *accounts, cells=cells)

    @safety(
        "Every payment that is recorded as received is also recorded as sent",
        title="Consistent cut",
        premise=_has_two_records,
    )
    def consistent_cut(self, view: View) -> str | None:
        """Compares the numbers of the transfers that each bank knew when it recorded."""
        recorded = [one for one in view.honest(Bank) if one.recorded is not None]
        for one, two in permutations(recorded, 2):
            if one.instance == two.instance and two.cut.get(one.id, 0) > one.cut.get(one.id, 0):
                said = f"{two.title} recorded a payment from {one.title} as received"
                sent = f"{one.title} did not record it as sent"
                cells = {
                    f"account {one.id}": "before the payment",
                    f"account {two.id}": "after the payment",
                }
                return Violation(
                    f"{said}, but {sent}.", f"{one.id}.recorded", f"{two.id}.recorded", cells=cells
                )
        return None

    @liveness(
        "If a live bank has recorded its state, every live bank eventually completes its part "
        "of the snapshot",
        title="Termination",
        premise=_has_begun_snapshot,
    )
    def completed(self, view: View) -> str | None:
        """Judged for the banks that are up."""
        banks = view.up(Bank)
        latest = max((one.instance for one in banks), default=1)
        begun = [one for one in banks if one.instance == latest and one.recorded is not None]
        waiting = [one.title for one in banks if one not in begun or one.awaited]
        if not begun or not waiting:
            return None
        return f"{with_verb(waiting)} not finished recording the snapshot."

    @witness("A situation to look for: all banks complete the snapshot", title="Complete snapshot")
    def total(self, view: View) -> str | None:
        """The reason tells what the snapshot shows."""
        snapshot = complete_snapshot(view)
        if snapshot is None:
            return None
        have = "have" if snapshot.coins == self.all_coins else "began with"
        return f"{display.snapshot_in_words(snapshot)} The banks {have} {in_coins(self.all_coins)}."

    mutations = {
        "accounts-only": Mutation(
            "A bank records only its account, not its channels",
            "The snapshot misses all money that is on its way between two banks.",
            ("adds_up",),
        ),
        "too-early": Mutation(
            "A bank records its channels before it has recorded its account",
            "Money that arrives before the bank records its account is counted twice.",
            ("adds_up",),
        ),
        "late-markers": Mutation(
            "A bank sends its Markers too late",
            "Money that a bank sends before its late Markers is counted at the sender and at the "
            "receiver.",
            ("adds_up", "consistent_cut"),
        ),
    }

    free_play = FreePlay(
        "persist=1&do=request:0:next_snapshot@1&do=request:1:pay:to=0,amount=10@1",
        instance="Snapshot",
        introduction="all-there",
    )

    presets = PRESETS
