"""Sets and cancels the nodes' timers, and moves those that an intervention fires earlier."""

from __future__ import annotations

from heapq import heappush

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.node import CancelTimer, SetTimer
from protocols.kernel.simulation.event import Event, record
from protocols.kernel.simulation.live_run import TIMER, LiveRun, numbered
from protocols.kernel.simulation.world_state import Pair


def set_timer(live: LiveRun, node: str, timer: SetTimer, cause: str) -> None:
    """Sets a timer; setting it again replaces it."""
    world = live.world
    key = (node, timer.name)
    if world.moved:
        undo_move(live, key)
    k = world.settings[key] = world.settings.get(key, 0) + 1
    name = timer_name(node, timer.name, k)
    if timer.odds:
        world.chance_timers.add(key)
        if not live.chance_timers_fire and name not in live.schedule.fires:
            world.timers.pop(key, None)
            return
    elif world.chance_timers:
        world.chance_timers.discard(key)
    rest, dice = f"{node}\x1f{timer.name}\x1f{k}", live.timeouts
    wait = dice.until(timer.odds, rest) if timer.odds else dice.between(timer.lo, timer.hi, rest)
    due = world.now + wait
    shown = live.places[node].seat.role.handlers.countdowns[timer.name] and not timer.odds
    countdown = (due, timer.hi) if shown else None
    if name in live.schedule.fires:
        live.world.effective.add(f"fire:{name}@{live.schedule.fires[name]}")
        live.count_fault(Fault.TIMER)
        world.moved[key] = due
        due = max(live.schedule.fires[name], world.now + 1)
    world.timers[key] = (k, due)
    heappush(world.heap, (due, TIMER, live.places[node].number, timer.name, k, node))
    more = (("timer", name), ("due", due))
    record(
        live.events,
        (
            world.now, "timer-set", node, None, None, None, None, None, None,
            cause, (), timer.why, "", more, "", countdown,
        ),
    )  # fmt: skip


def cancel_timer(live: LiveRun, node: str, timer: CancelTimer, cause: str) -> None:
    """Cancels a timer, if it is set."""
    undo_move(live, (node, timer.name))
    held = live.world.timers.pop((node, timer.name), None)
    if held is None:
        return
    name = timer_name(node, timer.name, held[0])
    more = (("timer", name),)
    event = Event(live.world.now, "timer-cancelled", node, cause=cause, why=timer.why, more=more)
    live.events.append(event)


def undo_move(live: LiveRun, key: Pair) -> None:
    """A timer that ends before its original tick was moved without effect."""
    world = live.world
    natural = world.moved.pop(key, None)
    if natural is not None and world.now <= natural:
        name = timer_name(*key, world.timers[key][0])
        world.effective.discard(f"fire:{name}@{live.schedule.fires[name]}")
        world.used[Fault.TIMER] -= 1


def timer_name(node: str, name: str, k: int) -> str:
    """The stable name of the k-th setting of a node's timer."""
    return numbered(f"{node}.{name}", k)
