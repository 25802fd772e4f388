"""Chandy-Lamport: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Lasting,
    Ledger,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.texts.shortened_lists import named_or_counted
from .narration import in_coins
from .rules import Bank, Marker, Transfer
from .snapshot import Snapshot, complete_snapshot, in_latest_snapshot

if TYPE_CHECKING:
    from . import ChandyLamport

COINS, SNAPSHOT = "coins", "snapshot"  # what the two colours stand for
TOTAL = "Total in the snapshot"  # the row of the view that shows the sum


@display_of(Transfer).in_words
def transfer_in_words(message: Transfer, name_of: Callable[[str], str]) -> str:
    return f"I send you {in_coins(message.amount)}"


@display_of(Transfer).drawn_as
def transfer_drawn_as(message: Transfer, sending: Sending) -> Arrow:
    return Arrow(in_coins(message.amount), COINS)


@display_of(Marker).drawn_as
def marker_drawn_as(message: Marker, sending: Sending) -> Arrow:
    return Arrow("Marker", SNAPSHOT)


@message_phase
def phases(protocol: ChandyLamport, message: Message, sending: Sending) -> Phase | None:
    return (
        Phase("Markers", "one on each channel", SNAPSHOT) if isinstance(message, Marker) else None
    )


@step_label
def labels(protocol: ChandyLamport, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if me.recorded is not None and (was.recorded is None or me.instance > was.instance):
        starts = "starts and " if step.request else ""
        return Cell("", SNAPSHOT, FINAL, f"{starts}records {in_coins(me.recorded)}")
    if isinstance(transfer := step.message, Transfer) and me.channels != was.channels:
        return Cell("", SNAPSHOT, HELD, f"records {in_coins(transfer.amount)} in transit")
    if step.request == "pay":
        return "pays" if me.money != was.money else "has too few coins"
    return "sends its Markers late" if step.timer else None


@display_of(Bank).shown_as
def bank_shown_as(me: Bank) -> Status:
    """How far the bank is with its part of the snapshot."""
    if me.recorded is None:
        return Status("not recorded", f"has {in_coins(me.money)}")
    if me.awaited:
        channels = quantity(len(me.awaited), "channel")
        return Status(
            "recording", channels, Lasting.WAITING, "needs a Marker on each channel", SNAPSHOT
        )
    moving = sum(map(sum, me.channels.values()))
    coins = f"{me.recorded}+{moving}" if moving else me.recorded
    return Status(f"snapshot {me.instance}: {in_coins(coins)}", colour=SNAPSHOT, filled=True)


@step_quorum
def deciding_quorum(protocol: ChandyLamport, step: Step) -> Quorum | None:
    """Lists the Markers that complete a bank's part of the snapshot."""
    was, me = step.before, step.after
    is_last = isinstance(step.message, Marker) and was.awaited and not me.awaited
    return _markers(me) if is_last else None


def _markers(me: Bank) -> Quorum | None:
    """Returns None for a single incoming channel, whose Marker is no quorum."""
    senders = [bank for bank in me.incoming if bank not in me.awaited]
    return Quorum("Markers", senders, len(me.incoming)) if len(me.incoming) > 1 else None


@display_of(Bank).waits_for
def bank_waits_for(me: Bank) -> Waits | None:
    """For the Markers that end the recording of the incoming channels."""
    count = len(me.awaited)
    return Waits(quantity(count, "Marker"), tuple(me.awaited), _markers(me)) if count else None


def snapshot_in_words(snapshot: Snapshot) -> str:
    accounts = " + ".join(map(str, snapshot.accounts))
    shown = f"{accounts} coins in the accounts and {snapshot.moving} on the channels"
    return f"The snapshot shows {in_coins(snapshot.coins)}: {shown}."


def result_of(protocol: ChandyLamport, view: View) -> str:
    """What the snapshot shows, or how many banks have completed their parts."""
    if snapshot := complete_snapshot(view):
        return snapshot_in_words(snapshot)
    banks = in_latest_snapshot(view)
    begun = [one for one in banks if one.recorded is not None]
    if not begun:
        name = f"snapshot {banks[0].instance}" if banks[0].instance > 1 else "a snapshot"
        return f"No bank holds a part of {name}."
    done = sum(not one.awaited for one in begun)
    return f"The snapshot is complete at {done} of {protocol.n} banks."


@state_view("Does the snapshot add up?", final="recorded", held="incomplete")
def snapshot_total(protocol: ChandyLamport, view: Scene) -> Ledger:
    """Each bank's account, and the sum of its incoming channels."""
    rows, total = {}, 0
    informed = in_latest_snapshot(view)
    erased = [one for one in informed if _is_erased(view, one)]
    for bank in view.each(Bank):
        recorded = bank.recorded if bank in informed else None
        moving = sum(map(sum, bank.channels.values())) if bank in informed else 0
        total += (recorded or 0) + moving
        account = channels = Cell("not recorded", state=MISSING)
        if recorded is not None:
            account = _coins_cell(recorded, final=True)
            channels = _coins_cell(moving, final=not bank.awaited)
        elif bank in erased:
            account = channels = Cell("erased", COINS, GONE)
        elif moving:
            channels = _coins_cell(moving, final=False)
        rows[f"account {bank.id}"] = (f"Account of {bank.title}", account)
        rows[f"channels {bank.id}"] = (f"In transit to {bank.title}", channels)
    complete = complete_snapshot(view) is not None
    cell = _coins_cell(total, final=complete)
    progress = "complete" if complete else "not complete yet"
    adds_up = complete and total == protocol.all_coins
    name = f"Snapshot {informed[0].instance}" if informed[0].instance > 1 else "The snapshot"
    caption = f"{name} is {progress}. It should add up to {in_coins(protocol.all_coins)}."
    if erased:
        caption = (
            f"A crash has erased the record of {named_or_counted(erased)}, so the total lacks it."
        )
    return Ledger(
        rows,
        totals={TOTAL: cell},
        caption=caption,
        facts={name: cell._replace(note="the snapshot ends and adds up")} if adds_up else {},
    )


def _is_erased(view: Scene, bank: Bank) -> bool:
    """Its Markers show that it had recorded its account."""
    if bank.recorded is not None or bank.id not in view.faulty:
        return False
    sent = (one.message for one in reversed(view.sent(bank.id)))
    return next((one.instance for one in sent if isinstance(one, Marker)), 0) == bank.instance


def _coins_cell(amount: int, *, final: bool) -> Cell:
    return Cell(in_coins(amount), COINS, FINAL if final else HELD)
