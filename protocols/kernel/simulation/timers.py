"""Sets and cancels the nodes' timers, and moves them for `fire` and for a clock's new speed."""

from __future__ import annotations

from heapq import heappush

from protocols.kernel.authoring.fault import Fault, HardwareFault
from protocols.kernel.authoring.node import CancelTimer, SetTimer
from protocols.kernel.common.names import numbered, written_name
from protocols.kernel.common.values import new_tuple
from protocols.kernel.scenario.intervention import REAL_SPEED, FireRunning
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.live_run import TIMER, LiveRun
from protocols.kernel.simulation.world_state import NodeClock, Pair, World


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
    rest, dice = f"{node}\x1f{written_name(timer.name)}\x1f{k}", live.timeouts
    wait = dice.until(timer.odds, rest) if timer.odds else dice.between(timer.lo, timer.hi, rest)
    if timer.at is not None:
        world.clock_timers.add(key)
        ahead = timer.at - time_of(world, node)
        wait = ahead if ahead > 0 else ahead % timer.lo
    due, longest = world.now + wait, timer.hi
    if node in world.clocks:
        clock = world.clocks[node]
        deadline = clock.at(world.now) + wait * REAL_SPEED
        world.deadlines[key] = (k, deadline)
        due = clock.reaches(deadline)
        longest = NodeClock(clock.speed).reaches(longest * REAL_SPEED)
    shown = live.places[node].seat.role.handlers.countdowns[timer.name] and not timer.odds
    countdown = (due, longest) if shown else None
    if name in live.schedule.fires:
        due = _moved_by_hand(live, key, name, due)
    world.timers[key] = (k, due)
    heappush(world.heap, (due, TIMER, live.places[node].number, timer.name, k, node))
    more = (("timer", name), ("due", due))
    values = (
        world.now, "timer-set", node, None, None, None, None, None, None,
        cause, (), timer.why, "", more, "", countdown, (),
    )  # fmt: skip
    live.events.append(new_tuple(Event, values))


def _moved_by_hand(live: LiveRun, key: Pair, name: str, due: int) -> int:
    live.took_effect(f"fire:{name}@{live.schedule.fires[name]}")
    live.count_fault(Fault.TIMER)
    live.world.moved[key] = due
    return max(live.schedule.fires[name], live.world.now + 1)


def inherit_timers(live: LiveRun, node: str, copy: str) -> None:
    """Gives a new copy the node's running timers, as its first setting of each."""
    world = live.world
    for (owner, timer), (k, inherited) in sorted(world.timers.items()):
        if owner != node:
            continue
        key, name, due = (copy, timer), timer_name(copy, timer, 1), inherited
        if (node, timer) in world.chance_timers:
            world.chance_timers.add(key)
        if (node, timer) in world.clock_timers:
            world.clock_timers.add(key)
        setting, deadline = world.deadlines.get((node, timer), (0, 0))
        if setting == k:
            world.deadlines[key] = (1, deadline)
        if name in live.schedule.fires:
            due = _moved_by_hand(live, key, name, due)
        world.settings[key], world.timers[key] = 1, (1, due)
        heappush(world.heap, (due, TIMER, live.places[copy].number, timer, 1, copy))
        more = (("timer", name), ("due", due))
        live.events.append(Event(world.now, "timer-set", copy, cause=f"started {copy}", more=more))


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


def run_out(live: LiveRun, wanted: FireRunning) -> None:
    """Makes the timer due in this tick, if it is set."""
    world, (node, name, now) = live.world, wanted
    if (node, name) not in world.timers:
        return
    k, due = world.timers[node, name]
    live.took_effect(str(wanted))
    if due > now:
        live.count_fault(Fault.TIMER)
        world.timers[node, name] = (k, now)
        heappush(world.heap, (now, TIMER, live.places[node].number, name, k, node))


def clock_of(world: World, node: str) -> NodeClock:
    """The node's clock; a crash does not change it."""
    return world.clocks.get(node, NodeClock(REAL_SPEED))


def time_of(world: World, node: str) -> int:
    """What the node's clock shows, in whole ticks."""
    return clock_of(world, node).at(world.now) // REAL_SPEED


def set_clock(live: LiveRun, node: str, speed: int) -> None:
    """Changes the speed of a node's clock. What is left of its timers passes at the new speed.

    A timer that an intervention fires keeps its tick.
    """
    world, old = live.world, clock_of(live.world, node)
    clock = world.clocks[node] = NodeClock(speed, world.now, old.at(world.now))
    dues = {}
    for key, (k, due) in sorted(world.timers.items()):
        if key[0] != node:
            continue
        if world.deadlines.get(key, (0, 0))[0] != k:
            world.deadlines[key] = (k, world.moved.get(key, due) * REAL_SPEED)
        deadline = world.deadlines[key][1]
        if deadline <= clock.reading:
            continue
        new = clock.reaches(deadline)
        if key in world.moved:
            world.moved[key] = new
        elif new != due:
            world.timers[key] = (k, new)
            heappush(world.heap, (new, TIMER, live.places[node].number, key[1], k, node))
            dues[timer_name(*key, k)] = new
    if speed != REAL_SPEED:
        live.count_fault(HardwareFault.CLOCK, node)
    more = (("speed", speed), ("dues", dues))
    live.events.append(Event(world.now, "clock-changed", node, more=more))


def undo_move(live: LiveRun, key: Pair) -> None:
    """A timer that ends before its original tick was moved without effect."""
    world = live.world
    natural = world.moved.pop(key, None)
    if natural is not None and world.now <= natural:
        name = timer_name(*key, world.timers[key][0])
        text = f"fire:{name}@{live.schedule.fires[name]}"
        if onset := world.effective.pop(text, None):
            world.undone += ((text, onset),)
        world.used[Fault.TIMER] -= 1


def timer_name(node: str, name: str, k: int) -> str:
    """The stable name of the k-th setting of a node's timer."""
    return numbered(f"{node}.{name}", k)
