"""Interventions at a tick: crashes, restarts, pauses, traitors, clocks and partitions."""

from __future__ import annotations

from protocols.kernel.authoring.fault import Fault, HardwareFault
from protocols.kernel.authoring.handler import Recovered
from protocols.kernel.scenario.intervention import (
    Clock,
    Crash,
    Cut,
    Heal,
    Hold,
    Pause,
    PowerLoss,
    Recover,
    Traitor,
    Wipe,
    channels,
)
from protocols.kernel.simulation.crash import crash
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.handler_effects import perform
from protocols.kernel.simulation.live_run import LiveRun
from protocols.kernel.simulation.network import heal, hold, partition, resume
from protocols.kernel.simulation.schedule import Environment, Resume
from protocols.kernel.simulation.timers import clock_of, set_clock


def apply_intervention(live: LiveRun, one: Environment) -> None:  # noqa: C901 (one case each)
    """Applies one intervention; one that changes nothing counts as without effect."""
    first_event = len(live.events)
    match one:
        case Crash(node) if node not in live.world.down:
            crash(live, node)
        case PowerLoss(node) if node not in live.world.down:
            crash(live, node, HardwareFault.POWER_LOSS)
        case Recover(node) if node in live.world.down:
            live.count_fault(Fault.RECOVER, node)
            _restart(live, node, live.world.states[node])
        case Wipe(node):
            _wipe(live, node)
        case Clock(node, speed) if speed != clock_of(live.world, node).speed:
            set_clock(live, node, speed)
        case Pause(node, _, until) if node not in live.world.down:
            _pause(live, node, until)
        case Resume(pause) if pause.node in live.world.paused:
            resume(live, pause.node)
            _note(live, "node-resumed", pause.node)
        case Traitor(node, strategy):
            live.world.traitors[node] = strategy
            live.count_fault(Fault.TRAITOR, node)
            _note(live, "node-turned", node, ("strategy", strategy))
        case Cut(groups, oneway):
            partition(live, channels(groups, oneway))
            _note_groups(live, "network-cut", groups, oneway)
        case Hold(groups, oneway):
            hold(live, channels(groups, oneway))
            _note_groups(live, "network-held", groups, oneway)
        case Heal() if live.world.cut or live.world.held:
            heal(live)
            _note(live, "network-healed", None)
        case _:
            return
    live.took_effect(str(one), first_event)


def _wipe(live: LiveRun, node: str) -> None:
    world, fault = live.world, HardwareFault.EMPTY_DISK
    if node in world.down:
        live.count_fault(fault, node)
    else:
        crash(live, node, fault)
    before = world.states[node]
    world.states[node] = live.machine.after_crash(node, before, fault)
    _restart(live, node, before, ("fault", str(fault)))


def _restart(live: LiveRun, node: str, before: int, *more: tuple[str, object]) -> None:
    """`before` is the node's state after its last event."""
    world = live.world
    world.down.discard(node)
    step = live.step(node, Recovered())
    changed = live.machine.changes(node, before, world.states[node])
    event = Event(world.now, "node-recovered", node, state=changed, more=more)
    if step is not None:
        event = event._replace(why=step.why, rule=step.rule, text=step.text)
    live.events.append(event)
    perform(live, node, step, event.name or "")


def _pause(live: LiveRun, node: str, until: int) -> None:
    live.world.paused[node] = until
    live.count_fault(Fault.PAUSE, node)
    _note(live, "node-paused", node, ("until", until))


def _note_groups(
    live: LiveRun, kind: str, groups: tuple[tuple[str, ...], ...], oneway: bool
) -> None:
    live.count_fault(Fault.PARTITION)
    shown = [list(group) for group in groups]
    _note(live, kind, None, ("groups", shown), ("oneway", oneway))


def _note(live: LiveRun, kind: str, node: str | None, *more: tuple[str, object]) -> None:
    live.events.append(Event(live.world.now, kind, node, more=more))
