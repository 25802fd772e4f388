"""Chandy-Lamport: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this
from protocols.services.shortened_lists import nodes_with_verb

from .narration import in_coins
from .rules import Bank, Marker, Transfer
from .snapshot import best_informed, complete_snapshot, in_latest_snapshot

if TYPE_CHECKING:
    from . import ChandyLamport


@situation
def how_things_stand(protocol: ChandyLamport, view: NetworkView) -> str | Problem:
    harm = _lost_coins(protocol, view)
    if view.broken:
        snapshot = complete_snapshot(view)
        expected = in_coins(protocol.all_coins)
        shows = snapshot and f"The snapshot shows {snapshot.coins} of {expected}."
        return Problem("Broken", f"{shows} {harm}" if shows and harm else "")
    if harm:
        return Problem("Lost", harm)
    banks = in_latest_snapshot(view)
    if complete_snapshot(view) or all(one.recorded is None for one in banks):
        return protocol.result_of(view)
    name = f"Snapshot {banks[0].instance}"
    if _markers_move(view):
        if sum(one.recorded is not None for one in banks) < protocol.n:
            return f"{name} has begun. Each bank records its account at its first Marker."
        return f"{name}: all accounts are recorded. The banks record each channel until its Marker."
    awake = (one for one in best_informed(banks) if one.id not in view.paused)
    starter = next(awake, None)  # a paused bank takes no request
    return _incomplete(view, name, starter) if starter else f"{name} is not complete."


def _markers_move(view: NetworkView) -> bool:
    senders = {one.id for one in view.up(Bank) if view.timers(one)}
    return not view.idle and bool(senders or view.in_flight(Marker))


def _lost_coins(protocol: ChandyLamport, view: NetworkView) -> str:
    """Empty unless coins have left one account and will never reach another."""
    lost = view.lost(Transfer)
    if not lost:
        return ""
    moving = sum(one.message.amount for one in view.in_flight(Transfer))
    accounts = sum(one.money if one.saved is None else one.saved for one in view.each(Bank))
    missing = protocol.all_coins - accounts - moving
    transfer = f"a transfer from {view.name_of(lost[-1].sender)} {lost[-1].cause}"
    are = "is" if missing == 1 else "are"
    return f"{in_coins(missing)} {are} gone, because {transfer}." if missing > 0 else ""


def _incomplete(view: NetworkView, name: str, starter: Bank) -> Problem:
    """No Marker is on its way. The algorithm never repeats one, so only a new snapshot helps."""
    request = f"request:{starter.id}:next_snapshot"
    if repair := view.repair(view.nodes, heal=True):
        down = [one for one in view.each(Bank) if one.id in view.down]
        cause = (
            f"{nodes_with_verb(down, 'is', 'are')} down" if down else "the network is partitioned"
        )
        way_out = WayOut(f"{repair.label}, then try again", (*repair.do, request))
        return Problem("Waiting", f"{name} cannot complete, because {cause}.", way_out)
    way_out = WayOut("Take a new snapshot", (request,))
    if lost := [one for one in view.lost(Marker) if one.message.instance == starter.instance]:
        marker = f"a Marker from {view.name_of(lost[-1].sender)} {lost[-1].cause}"
        return Problem(
            "Stuck", f"{name} never completes: {marker}, and no bank repeats it.", way_out
        )
    return Problem("Waiting", f"{name} is incomplete: a crash has erased a part of it.", way_out)


def _starter(view: NetworkView) -> Bank:
    return view.get(view.requested or "0", Bank)


@try_this("A Marker is lost", "situation=Stuck", "situation~no bank repeats it")
def marker_is_lost(protocol: ChandyLamport, view: NetworkView) -> list[str]:
    starter = _starter(view)
    return [f"drop:{starter.id}~{starter.outgoing[0]}.Marker"]


@try_this("A bank crashes during the snapshot", "situation=Waiting", "situation~is down")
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
