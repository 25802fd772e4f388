"""Chandy-Lamport: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this

from .._shared.common.subjects import field_of_each
from .._shared.texts.shortened_lists import named_or_counted, nodes_with_verb
from .narration import in_coins
from .rules import Bank, Marker, Transfer
from .snapshot import best_informed, complete_snapshot, in_latest_snapshot

if TYPE_CHECKING:
    from . import ChandyLamport


@situation
def how_things_stand(protocol: ChandyLamport, view: NetworkView) -> str | Problem:
    if harm := _lost_coins(protocol, view):
        payers = sorted({f"{transfer.sender}.money" for transfer in view.lost(Transfer)})
        return Problem("Lost", harm, kind=harm, subjects=tuple(payers))
    if view.lies(Transfer) and (coins := _existing_coins(view)) > protocol.all_coins:
        said = f"The accounts and channels hold {in_coins(coins)}"
        began = f"the banks began with {in_coins(protocol.all_coins)}"
        lie = view.lies(Transfer)[-1]
        banks_with_lie = (lie.sender, lie.receiver) if lie.fate == "delivered" else (lie.sender,)
        accounts = tuple(f"{bank}.money" for bank in banks_with_lie)
        said = f"{said}, but {began}."
        return Problem("Inconsistent", said, kind="too many coins", subjects=accounts)
    banks = in_latest_snapshot(view)
    if complete_snapshot(view) or all(one.recorded is None for one in banks):
        return protocol.result_of(view)
    name = f"Snapshot {banks[0].instance}"
    missed = [one for one in view.each(Bank) if _has_missed_a_marker(view, one, banks)]
    if _markers_move(view) and not missed:
        return _progress(protocol, name, banks)
    if erased := _erased_after_completion(view, banks):
        lost = f"{nodes_with_verb(erased)} since lost a part, which was only in memory"
        said = f"All banks completed {name.lower()}, but {lost}."
        ids, sides = tuple(bank.id for bank in erased), field_of_each(erased, "recorded")
        return Problem("Lost", said, _new_snapshot(view, banks), ids, sides)
    if missed:
        why = f"{nodes_with_verb(missed)} missed a Marker, and no bank repeats it"
        kind = ("missed", *(one.id for one in missed))
        return Problem("Stuck", f"{name} cannot complete: {why}.", _new_snapshot(view, banks), kind)
    held = {one.receiver for one in view.in_flight(Marker)}
    erased = [one for one in view.each(Bank) if _has_forgotten_a_marker(view, one, banks)]
    if (view.paused or held) and not erased:
        receivers = [one for one in view.each(Bank) if one.id in held]
        why = f": a Marker has not reached {named_or_counted(receivers)}" if held else ""
        return Problem("Waiting", f"{name} cannot complete yet{why}.", kind=("held", *sorted(held)))
    # No Marker was dropped, so a bank has forgotten one, or has crashed before it sent all its own.
    erased = erased or [one for one in banks if one.recorded is None and one.id in view.faulty]
    why = "a bank lacks a Marker"
    if erased:
        why = f"{nodes_with_verb(erased, 'has lost its part', 'have lost their parts')} in a crash"
    return Problem("Stuck", f"{name} cannot complete: {why}.", _new_snapshot(view, banks), why)


def _progress(protocol: ChandyLamport, name: str, banks: list[Bank]) -> str:
    if sum(one.recorded is not None for one in banks) < protocol.n:
        return f"{name} has begun. Each bank records its account at its first Marker."
    is_skipping = protocol.mutated("accounts-only")
    channels = "no channel" if is_skipping else "each channel until its Marker"
    return f"{name}: all accounts are recorded. The banks record {channels}."


def _markers_move(view: NetworkView) -> bool:
    if view.idle:
        return False
    return any(map(view.timers, view.nodes.keys() - view.paused)) or any(
        one.receiver not in view.paused
        and (view.reaches(*one[:2]) or not (view.partitioned and view.paused))
        for one in view.in_flight(Marker)
    )


def _erased_after_completion(view: NetworkView, banks: list[Bank]) -> list[Bank]:
    """The banks without a part, if every Marker was delivered and no bank waits for one."""
    undelivered = (*view.lost(Marker), *view.in_flight(Marker))
    if any(one.message.instance == banks[0].instance for one in undelivered):
        return []
    is_done = len(banks) == len(view.nodes) and not any(one.awaited for one in banks)
    return [one for one in banks if one.recorded is None] if is_done else []


def _needed_from(view: NetworkView, me: Bank, banks: list[Bank]) -> set[str]:
    """The banks whose Marker it needs, and is not about to get."""
    needed = me.awaited if me in banks and me.recorded is not None else me.incoming
    return set(needed) - {one.sender for one in view.in_flight(Marker) if one.receiver == me.id}


def _has_missed_a_marker(view: NetworkView, me: Bank, banks: list[Bank]) -> bool:
    lost = (one for one in view.lost(Marker) if one.message.instance == banks[0].instance)
    senders = {one.sender for one in lost if one.receiver == me.id}
    return not senders.isdisjoint(_needed_from(view, me, banks))


def _has_forgotten_a_marker(view: NetworkView, me: Bank, banks: list[Bank]) -> bool:
    """Whether it has crashed, and needs a Marker that was sent and is no longer on its way."""
    sent = {one.id for one in banks if one.recorded is not None and not view.timers(one)}
    return me.id in view.faulty and not sent.isdisjoint(_needed_from(view, me, banks))


def _existing_coins(view: NetworkView) -> int:
    moving = sum(one.message.amount for one in view.in_flight(Transfer))
    return moving + sum(one.money if one.saved is None else one.saved for one in view.each(Bank))


def _lost_coins(protocol: ChandyLamport, view: NetworkView) -> str:
    """Empty unless coins have left one account and will never reach another."""
    if not view.lost(Transfer):
        return ""
    missing = protocol.all_coins - _existing_coins(view)
    are = "is" if missing == 1 else "are"
    return f"{in_coins(missing)} {are} gone: no bank repeats a transfer." if missing > 0 else ""


def _new_snapshot(view: NetworkView, banks: list[Bank]) -> WayOut | None:
    """With the repairs that it needs. None while all possible starters are paused."""
    starter = next((one for one in best_informed(banks) if one.id not in view.paused), None)
    if starter is None:
        return None
    request = f"request:{starter.id}:next_snapshot"
    if repair := view.repair(view.nodes, heal=True):
        return WayOut("Repair and try again", (*repair.do, request))
    return WayOut("Take a new snapshot", (request,))


def _starter(view: NetworkView) -> Bank:
    return view.get(view.requested or "0", Bank)


@try_this("A Marker is lost", "situation=Stuck", "situation~no bank repeats it")
def marker_is_lost(protocol: ChandyLamport, view: NetworkView) -> list[str]:
    starter = _starter(view)
    return [f"drop:{starter.id}~{starter.outgoing[0]}.Marker"]


@try_this("A bank crashes during the snapshot", "situation=Stuck", "situation~cannot complete")
def bank_crashes(protocol: ChandyLamport, view: NetworkView) -> list[str]:
    return [f"crash:{_starter(view).outgoing[0]}@1"]


@try_this("A transfer of 10 coins is lost", "situation=Broken", "adds_up=violated")
def transfer_is_lost(protocol: ChandyLamport, view: NetworkView) -> list[str] | str:
    """The payer has not received a Marker yet, so the snapshot should count the coins."""
    starter = _starter(view)
    payer = starter.incoming[-1]
    if not protocol.allows_overdraft and view.get(payer, Bank).money < 10:
        return f"{view.name_of(payer)} has fewer than 10 coins."
    pays = f"request:{payer}:pay:to={starter.id},amount=10@1"
    return [pays, f"drop:{payer}~{starter.id}.Transfer"]
