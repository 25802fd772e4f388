"""Nodes record a consistent snapshot of the whole system while the system keeps running.

## The idea

Three banks together have 300 coins and keep sending money to each other. The Chandy-Lamport
algorithm answers a question that sounds simple: how much money does the whole system contain?

Adding up the accounts is not enough. The banks have no common clock, so they cannot record their
accounts at exactly the same moment. Coins that are on their way are in no account. Coins are even
counted twice if the sender records its account before the payment, and the receiver records its
account after the payment.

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
account or on the channel. If a bank sends money after its Marker, the snapshot counts the money
only in the sender's account. The snapshot therefore misses no money and counts no money twice.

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

## What to look for

- Let the banks pay each other during the snapshot: the snapshot still shows all the money.
- Turn off “First in, first out” and delay a payment: a Marker can then overtake the payment, and
  the snapshot misses money.
- Drop a Marker: the snapshot never becomes complete.

## Sources

- K. M. Chandy, L. Lamport: Distributed Snapshots: Determining Global States of Distributed Systems.
  ACM Transactions on Computer Systems 3(1), 1985. https://doi.org/10.1145/214451.214456
- P. Carbone, G. Fóra, S. Ewen, S. Haridi, K. Tzoumas: Lightweight Asynchronous Snapshots for
  Distributed Dataflows. arXiv 1506.08603, 2015. https://arxiv.org/abs/1506.08603
"""

from __future__ import annotations

from collections import Counter
from itertools import permutations

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Lasting,
    Ledger,
    Message,
    Mutation,
    Network,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    View,
    Violation,
    Waits,
    choice,
    faults,
    formula,
    ghost,
    liveness,
    param,
    quantity,
    request,
    safety,
    state_view,
    timeout,
    upon,
    usual_request,
    witness,
)
from protocols.services.verb_agreement import with_verb

MONEY = 100  # coins in every account at first
LATE = 4  # ticks by which the deliberate bug delays the Markers
ALL, RING = "all", "ring"
COINS, SNAPSHOT = "coins", "snapshot"  # what the two colours stand for
TOTAL = "Total in the snapshot"


class Transfer(Message, label="{amount} coins", says="I send you {amount} coins"):
    """A bank sends money; only the property checks read the number of the transfer."""

    amount: int
    number: int

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"{self.amount} coins", COINS)


class Marker(Message, says="I have recorded my account"):
    """A bank that has recorded its account sends a Marker before any other message."""

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow("Marker", SNAPSHOT)


class Bank(Node["ChandyLamport"]):
    """A bank that sends money and records its part of the snapshot."""

    chips = ("channels", "recorded", "money")
    money: int = MONEY
    recorded: int | None = None
    awaited: list[str] = []
    channels: dict[str, list[int]] = {}
    known: dict[str, int] = ghost({})
    cut: dict[str, int] = ghost({})

    @request("Send money…", to=lambda me: me.outgoing, amount=("10", "20", "50"))
    def pay(self, to: str, amount: str) -> None:
        """{self} pays {amount} coins to Bank {to}."""
        self.money -= int(amount)
        self.known[self.id] = self.known.get(self.id, 0) + 1
        why = why_pay(self, amount)
        self.because(why)
        self.send(to, Transfer(int(amount), self.known[self.id]), why)

    @request("Take a snapshot")
    def snapshot(self) -> None:
        """{self} starts a snapshot and records {recorded} coins."""
        if self.recorded is None:
            self.record_state()
            self.because(why_start_snapshot(self))
        else:
            self.narrate(f"{self.title} already takes part in a snapshot and starts no other one.")

    def record_state(self) -> None:
        """The marker-sending rule. The recording of all incoming channels begins here too."""
        self.recorded, self.cut = self.money, self.known
        self.awaited = list(self.incoming)
        if self.mutated("late-markers"):
            self.set_timer("markers", LATE, why=why_delay_markers())
        else:
            self.send(self.outgoing, Marker(), why_send_markers(self))

    @upon(Marker)
    def on_marker(self, sender: str, marker: Marker) -> None:
        """{self} ignores a copy of the Marker from {sender}."""
        if self.recorded is None:
            self.record_state()
            self.awaited.remove(sender)  # this channel is recorded as empty
            self.because(why_first_marker(self, sender))
        elif sender in self.awaited:
            self.awaited.remove(sender)
            self.because(why_stop_recording(self, sender))

    @upon(Transfer)
    def on_transfer(self, sender: str, transfer: Transfer) -> None:
        """{self} receives {amount} coins from {sender}."""
        self.money += transfer.amount
        self.known[sender] = max(transfer.number, self.known.get(sender, 0))
        if self.is_recording(sender):
            self.channels.setdefault(f"{sender}→{self.id}", []).append(transfer.amount)
            self.because(why_record_transfer(self, sender, transfer))
        else:
            self.because(f"the account of {self.title} now holds {self.money} coins")

    def is_recording(self, sender: str) -> bool:
        """A bank records a channel from the recording of its account to the channel's Marker."""
        if self.mutated("accounts-only"):
            return False
        if self.mutated("too-early") and self.recorded is None:
            return True
        return sender in self.awaited

    @timeout("markers", title="Marker timer")
    def on_marker_timer(self) -> None:
        """{self} sends its Markers too late."""
        self.send(self.outgoing, Marker(), why_send_markers(self))

    @property
    def outgoing(self) -> tuple[str, ...]:
        """The banks to which this bank has a channel."""
        return self.others if self.protocol.channels == ALL else (*self.above, *self.below)[:1]

    @property
    def incoming(self) -> tuple[str, ...]:
        """The banks that have a channel to this bank."""
        return self.others if self.protocol.channels == ALL else (*self.above, *self.below)[-1:]

    def shown_as(self) -> Status:
        """How far the bank is with its part of the snapshot."""
        if self.recorded is None:
            return Status("not recorded", f"has {self.money} coins")
        if self.awaited:
            channels = quantity(len(self.awaited), "channel")
            return Status(
                "recording", channels, Lasting.WAITING, "needs a Marker on each channel", SNAPSHOT
            )
        moving = sum(map(sum, self.channels.values()))
        coins = f"{self.recorded}+{moving}" if moving else self.recorded
        return Status("recorded", f"{coins} coins", colour=SNAPSHOT, filled=True)

    def waits_for(self) -> Waits | None:
        """For the Markers that end the recording of the incoming channels."""
        count = len(self.awaited)
        return Waits(quantity(count, "Marker"), tuple(self.awaited)) if count else None


# Narration: the sentences for the steps above. None of them decides anything.

PAPER = "Chandy & Lamport 1985"
SEND = f"{PAPER}, marker-sending rule: send a Marker on every channel before any other message"
ACCOUNT = f"{PAPER}: a node records its own state at the start or at the first Marker"
CHANNEL = (
    f"{PAPER}, marker-receiving rule: after recording its own state, a node records each "
    "channel until the Marker of this channel arrives"
)


def why_pay(me: Bank, amount: str) -> str:
    return f"{me.title} takes {amount} coins from its account and keeps {me.money} coins"


def why_start_snapshot(me: Bank) -> Explanation:
    why = f"{me.title} starts the snapshot, and its account holds {me.recorded} coins"
    return Explanation(why, ACCOUNT)


def why_delay_markers() -> str:
    return f"the deliberate bug delays the Markers by {LATE} ticks"


def why_send_markers(me: Bank) -> Explanation:
    return Explanation(f"{me.title} has recorded its account with {me.recorded} coins", SEND)


def why_first_marker(me: Bank, sender: str) -> Explanation:
    first = f"{me.title} has received its first Marker, from {me.name_of(sender)}"
    why = f"{first}, and its account holds {me.recorded} coins"
    records = f"records {me.recorded} coins in its account"
    return Explanation(why, ACCOUNT, f"{me.title} receives its first Marker and {records}.")


def why_stop_recording(me: Bank, sender: str) -> Explanation:
    name, coins = me.name_of(sender), sum(me.channels.get(f"{sender}→{me.id}", []))
    amount = f"{coins} coins" if coins else "no money"
    why = f"the Marker ends the recording of the channel from {name}"
    receives = f"{me.title} receives the Marker from {name}"
    return Explanation(why, CHANNEL, f"{receives} and has recorded {amount} on this channel.")


def why_record_transfer(me: Bank, sender: str, transfer: Transfer) -> Explanation:
    payer = me.name_of(sender)
    receives = f"{me.title} receives {transfer.amount} coins from {payer}"
    narration = f"{receives} and records them as money on the channel."
    if me.recorded is None:
        bug = f"the deliberate bug makes {me.title} record the coins on the channel too"
        why = f"{me.title} has not recorded its account yet, and {bug}"
        return Explanation(why, narration=narration)
    why = f"the coins arrived after {me.title} had recorded its account"
    return Explanation(f"{why}, but before the Marker from {payer}", CHANNEL, narration)


class ChandyLamport(Protocol):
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

    n: int = param(
        3, lo=2, hi=5, label="Banks",
        help=f"The number of banks, n. Each bank starts with {MONEY} coins.",
    )  # fmt: skip
    channels: str = choice(
        ALL, RING, label="Channels",
        help="Each bank has a channel to every other bank (all) or only to the next bank (ring).",
    )  # fmt: skip

    def seats(self) -> list[Seat]:
        """All banks have the same role."""
        return [Seat(str(i), Bank, f"Bank {i}") for i in range(self.n)]

    def result_of(self, view: View) -> str:
        """What the snapshot shows, or how many banks have completed their parts."""
        if said := _added(view)[0]:
            return f"{said}."
        begun = [one for one in view.each(Bank) if one.recorded is not None]
        if not begun:
            return "No bank holds a part of a snapshot."
        done = sum(not one.awaited for one in begun)
        return f"The snapshot is complete at {done} of {self.n} banks."

    def tolerates(self) -> Budget:
        """Any delay, but no lost message, no crash and no change of the order on a channel."""
        return Budget(0, free=faults(Fault.DELAY, Fault.PAUSE))

    @formula(
        "messages sent", "n(n−1) for a snapshot, and 1 for each transfer", source=SEND, asked=True,
        about="One bank takes a snapshot", given="do=request:0:snapshot@0",
    )  # fmt: skip
    def messages_sent(self, asked: Counter[str]) -> float:
        """One Marker on each channel, even if several banks start the snapshot."""
        channels = self.n * (self.n - 1) if self.channels == ALL else self.n
        return asked["pay"] + (channels if asked["snapshot"] else 0)

    @usual_request("pay", "Send 10 coins", "from {node}", amount=("10",))
    def payers(self, view: View) -> list[Bank] | str:
        ready = [one for one in view.each(Bank) if one.money >= 10]
        return ready or "No bank has 10 coins."

    @state_view("Does the snapshot add up?", final="recorded", held="still recording")
    def snapshot_total(self, view: Scene) -> Ledger:
        """Each bank's account, and the sum of its incoming channels."""
        rows, total = {}, 0
        for bank in view.each(Bank):
            moving = sum(map(sum, bank.channels.values()))
            total += (bank.recorded or 0) + moving
            account = channels = Cell("not recorded", state=MISSING)
            if bank.recorded is not None:
                account = _coins_cell(bank.recorded, final=True)
                channels = _coins_cell(moving, final=not bank.awaited)
            elif moving:
                channels = _coins_cell(moving, final=False)
            rows[f"account {bank.id}"] = (f"Account of {bank.title}", account)
            rows[f"channels {bank.id}"] = (f"In transit to {bank.title}", channels)
        complete = bool(_added(view)[0])
        cell = _coins_cell(total, final=complete)
        progress = "complete" if complete else "not complete yet"
        adds_up = complete and total == MONEY * self.n
        return Ledger(
            rows,
            totals={TOTAL: cell},
            caption=f"The snapshot is {progress}. It should add up to {MONEY * self.n} coins.",
            moments={TOTAL: cell._replace(note="the snapshot adds up")} if adds_up else {},
        )

    @safety(
        "A complete snapshot shows exactly as much money as the banks have", title="Conservation"
    )
    def adds_up(self, view: View) -> str | None:
        """Judged once every bank has completed its part of the snapshot."""
        said, found = _added(view)
        if not said or found == MONEY * self.n:
            return None
        accounts = (f"{one.id}.recorded" for one in view.each(Bank))
        wrong = f"The snapshot shows {found} coins, but the banks have {MONEY * self.n} coins."
        excess = found - MONEY * self.n
        cells = {TOTAL: f"{abs(excess)} coins too {'many' if excess > 0 else 'few'}"}
        return Violation(wrong, *accounts, cells=cells)

    @safety(
        "Every payment that is recorded as received is also recorded as sent",
        title="Consistent cut",
    )
    def consistent_cut(self, view: View) -> str | None:
        """Compares the numbers of the transfers that each bank knew when it recorded."""
        recorded = [one for one in view.each(Bank) if one.recorded is not None]
        for one, two in permutations(recorded, 2):
            if two.cut.get(one.id, 0) > one.cut.get(one.id, 0):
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
        "If a live bank has recorded its state, every live bank eventually holds its complete part "
        "of the snapshot",
        title="Termination",
    )
    def completed(self, view: View) -> str | None:
        """Judged for the banks that are up."""
        banks = view.up(Bank)
        begun = any(one.recorded is not None for one in banks)
        waiting = [one.title for one in banks if one.recorded is None or one.awaited]
        if not begun or not waiting:
            return None
        return f"{with_verb(waiting)} no complete part of the snapshot."

    @witness("A situation to look for: all banks complete the snapshot", title="Complete snapshot")
    def total(self, view: View) -> str | None:
        """The reason tells what the snapshot shows."""
        said, _ = _added(view)
        return f"{said}. The banks have {MONEY * self.n} coins." if said else None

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

    free_play = FreePlay("do=request:0:snapshot@1&do=request:1:pay:to=0,amount=10@1")

    CARD = (
        "do=request:0:pay:to=1,amount=10@0&do=request:0:snapshot@1"
        "&do=request:1:pay:to=2,amount=20@2"
    )

    presets = (
        Preset(
            "where", "A snapshot without channels misses 20 coins",
            f"mutation=accounts-only&{CARD}",
            "Three banks have 300 coins. Here, each bank records only its account, so the "
            "snapshot misses 20 coins on their way to Bank 2 and shows 280 coins.",
            "Fix the bug: Bank 2 then also records the 20 coins that were on their way, and the "
            "snapshot shows 300 coins.",
            action=Action("Fix the bug", CARD, ("adds_up=holds", "2.channels~20")),
        ),
        Preset(
            "all-there", "A consistent snapshot records coins in transit", CARD,
            "Bank 2 has already recorded its account when 20 coins from Bank 1 arrive. Bank 2 "
            "records the 20 coins as money on the channel, so the snapshot shows all 300 coins.",
            "Let Bank 2 pay 50 coins to Bank 0 at tick 2: Bank 0 records them on the channel, and "
            "the snapshot still shows 300 coins.",
            action=Action("Let Bank 2 pay 50 coins", "&do=request:2:pay:to=0,amount=50@2",
                ("adds_up=holds", "total=holds", "0.channels~50")),
        ),
        Preset(
            "never-was", "The snapshot shows a state that never occurred",
            "n=2&do=request:0:snapshot@0&do=request:0:pay:to=1,amount=10@1"
            "&do=request:1:pay:to=0,amount=20@2",
            "The snapshot shows 100 coins at Bank 0 while 20 coins from Bank 1 are on their way. "
            "In fact, Bank 0 had only 90 coins when Bank 1 sent the 20 coins.",
            "Let Bank 0 pay at tick 3 instead: the system is then really in the recorded state at "
            "tick 2.",
            action=Action("Let Bank 0 pay at tick 3",
                "n=2&do=request:0:snapshot@0&do=request:0:pay:to=1,amount=10@3"
                "&do=request:1:pay:to=0,amount=20@2",
                ("0.recorded=100", "1.recorded=80", "0.channels~20",
                 "tick 2: 0.money=100", "tick 2: 1.money=80")),
        ),
        Preset(
            "two-begin", "Two banks start the same snapshot",
            "do=request:0:snapshot@0&do=request:2:snapshot@0&do=request:1:pay:to=0,amount=50@1",
            "Banks 0 and 2 both start a snapshot at tick 0. Their Markers lead to one common "
            "snapshot, which still needs only six Markers.",
            "Let Bank 1 start a snapshot too: each bank still sends only one Marker on each "
            "channel, so six Markers are enough.",
            action=Action("Let Bank 1 start a snapshot too", "&do=request:1:snapshot@0",
                ("total=holds", "sent=7", "1.recorded=100")),
        ),
        Preset(
            "ring", "A snapshot in a ring needs one Marker per bank",
            "n=4&channels=ring&do=request:0:pay:to=1,amount=50@0&do=request:0:snapshot@1"
            "&do=request:3:pay:to=0,amount=20@8",
            "Each bank has a channel only to the next bank, so four Markers are enough. Bank 0 "
            "records 20 coins from Bank 3 that arrive just before the last Marker.",
            "Let Bank 2 start a snapshot at tick 1 too: four Markers are still enough.",
            action=Action("Let Bank 2 start a snapshot too", "&do=request:2:snapshot@1",
                ("total=holds", "sent=6", "3.recorded=100")),
        ),
        Preset(
            "overtaken", "Without FIFO, a Marker overtakes a payment",
            "fifo=0&do=request:0:pay:to=1,amount=10@0&do=request:0:snapshot@1"
            "&do=delay:0~1.Transfer:4",
            "Bank 0 sends 10 coins and then a Marker, but the Marker reaches Bank 1 first. The "
            "snapshot misses the 10 coins and shows 290 coins.",
            "Switch on “First in, first out”: the snapshot then shows 300 coins.",
            action=Action("Switch on “First in, first out”",
                "do=request:0:pay:to=1,amount=10@0&do=request:0:snapshot@1&do=delay:0~1.Transfer:4",
                ("adds_up=holds", "total=holds")),
            group="beyond",
        ),
        Preset(
            "marker-lost", "A lost Marker leaves the snapshot incomplete",
            "do=request:0:snapshot@0&do=drop:1~2.Marker",
            "The Marker from Bank 1 to Bank 2 is dropped. Bank 2 cannot know whether more money "
            "from Bank 1 is on its way, and waits forever.",
            "Deliver the Marker: Bank 2 then completes its part, and the snapshot shows 300 coins.",
            action=Action("Deliver the Marker", "do=request:0:snapshot@0",
                ("completed=holds", "total=holds", "adds_up=holds")),
        ),
        Preset(
            "too-early", "Recording a channel too early counts coins twice",
            f"mutation=too-early&{CARD}",
            "Here, a bank records arriving money before it has recorded its account. Bank 1 counts "
            "10 coins twice: as arriving money and in its account. The snapshot shows 310 instead "
            "of 300 coins.",
            "Fix the bug: Bank 1 then counts the 10 coins only in its account, and the snapshot "
            "shows 300 coins.",
            action=Action("Fix the bug", CARD, ("adds_up=holds", "1.channels={}")),
        ),
        Preset(
            "late-markers", "Late Markers cause an inconsistent cut",
            "mutation=late-markers&do=request:0:snapshot@0&do=request:0:pay:to=1,amount=50@1",
            "Here, a bank sends its Markers too late. Bank 0 records 100 coins and pays 50 coins "
            "to Bank 1 before its Markers. Bank 1 records 150 coins, so 50 coins are counted "
            "twice.",
            "Fix the bug: Bank 0 then sends its Markers before the payment, and no coins are "
            "counted twice.",
            action=Action("Fix the bug",
                "do=request:0:snapshot@0&do=request:0:pay:to=1,amount=50@1",
                ("adds_up=holds", "consistent_cut=holds")),
        ),
    )  # fmt: skip


def _coins_cell(amount: int, *, final: bool) -> Cell:
    return Cell(f"{amount} coins", COINS, FINAL if final else HELD)


def _added(view: View) -> tuple[str, int]:
    """The complete snapshot in words, and its sum in coins; empty while it is not complete."""
    banks = list(view.each(Bank))
    accounts = [one.recorded for one in banks if one.recorded is not None and not one.awaited]
    if len(accounts) < len(banks):
        return "", 0
    moving = sum(sum(content) for one in banks for content in one.channels.values())
    found = sum(accounts) + moving
    shown = f"{' + '.join(map(str, accounts))} coins in the accounts and {moving} on the channels"
    return f"The snapshot shows {found} coins: {shown}", found
