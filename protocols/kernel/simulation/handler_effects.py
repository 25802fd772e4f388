"""Runs the nodes' handlers and performs the effects that they request."""

from __future__ import annotations

from heapq import heappush
from typing import Final

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.handler import Received, Requested, Rounded, Started, TimedOut
from protocols.kernel.authoring.node import Send, SetTimer
from protocols.kernel.common.twins import identity, receiving_copy
from protocols.kernel.common.values import new_tuple
from protocols.kernel.execution.state_machine import Step
from protocols.kernel.scenario.intervention import Request, kind_of
from protocols.kernel.scenario.validation import MENU
from protocols.kernel.simulation.crash import appeared, crash
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.live_run import ROUND, START, TIMER, LiveRun
from protocols.kernel.simulation.network import dropped_by, send_message, wait
from protocols.kernel.simulation.timers import cancel_timer, set_timer, time_of, timer_name
from protocols.kernel.simulation.world_state import Flight, Letter

NOTHING: Final = Step(0, (), (), "", "", "")


def start(live: LiveRun, node: str) -> None:
    """The node starts; a paused one does so at the end of its pause."""
    world = live.world
    if node in world.paused:
        heappush(world.heap, (world.paused[node], START, live.places[node].number, node))
    if node in world.paused or node in world.crashed:
        return
    step = live.step(node, Started())
    event = appeared(live, node)
    if step is not None:
        event = event._replace(why=step.why, rule=step.rule, text=step.text)
    live.events.append(event)
    perform(live, node, step, f"started {node}")


def deliver(live: LiveRun, name: str) -> None:
    """A message arrives: it is dropped, or its receiver handles it."""
    world = live.world
    flight = world.flights.get(name)
    if flight is None or flight.due != world.now:
        return
    sender, receiver, message = flight.sender, flight.receiver, flight.message
    if receiver in world.paused and receiver not in world.down:
        wait(live, flight)
        return
    del world.flights[name]
    if by := dropped_by(live, flight):
        _drop(live, flight, by)
        return
    world.delivered += 1
    known_as = identity(sender) if world.twins else sender
    if live.rounds and message.kind not in live.places[receiver].seat.role.handlers.messages:
        letter = Letter(flight.key, known_as, message)
        world.inboxes[receiver] = (*world.inboxes.get(receiver, ()), letter)
        step = NOTHING
    else:
        step = live.step(receiver, new_tuple(Received, (known_as, message))) or NOTHING
    values = (
        world.now, "message-delivered", receiver, name, sender, receiver, message, None, None,
        f"sent {name}", step.changed, step.why, step.rule, (), step.text, None, (),
    )  # fmt: skip
    live.events.append(new_tuple(Event, values))
    if step.effects:
        perform(live, receiver, step, f"delivered {name}")


def _drop(live: LiveRun, flight: Flight, by: str) -> None:
    world = live.world
    world.dropped += 1
    if by in ("you", "loss"):
        live.count_fault(Fault.DROP)
    elif by == "late":
        live.count_fault(Fault.DELAY)
    live.events.append(
        Event(
            world.now, "message-dropped", flight.receiver, flight.name, flight.sender,
            flight.receiver, flight.message, None, by, f"sent {flight.name}",
        )
    )  # fmt: skip


def make_request(live: LiveRun, wanted: Request) -> None:
    """A node receives a request; one that is down, paused or not copied yet does not."""
    world = live.world
    if wanted.node in world.down or wanted.node in world.paused or wanted.node not in world.states:
        return
    live.took_effect(str(wanted))
    step = live.step(wanted.node, Requested(wanted.name, wanted.args))
    more = (("request", wanted.name), ("args", dict(wanted.args)))
    _act(live, wanted.node, "request-made", step, None, more)


def fire(live: LiveRun, node: str, name: str, k: int) -> None:
    """A timer fires, unless it was cancelled or set again."""
    world = live.world
    if world.timers.get((node, name)) != (k, world.now):
        return
    if node in world.paused:
        due = world.paused[node]
        world.deadlines[node, name] = (k, 0)  # it has run out, whatever the clock does from now on
        world.timers[node, name] = (k, due)
        heappush(world.heap, (due, TIMER, live.places[node].number, name, k, node))
        return
    del world.timers[node, name]
    is_moved = world.moved.pop((node, name), None) is not None
    clock = time_of(world, node) if (node, name) in world.clock_timers and not is_moved else 0
    step = live.step(node, TimedOut(name, clock))
    timer = timer_name(node, name, k)
    more = (("timer", timer), ("time", clock)) if clock else (("timer", timer),)
    _act(live, node, "timer-fired", step, f"set {timer}", more)


def begin_round(live: LiveRun, node: str, number: int) -> None:
    """A synchronous round begins at one node, with the messages of the round before."""
    world = live.world
    world.round = number
    if number <= live.rounds:
        due = number * live.round_ticks
        heappush(world.heap, (due, ROUND, live.places[node].number, number + 1, node))
    if node in world.down or node in world.paused:
        return
    letters = sorted(world.inboxes.pop(node, ()))
    step = live.step(node, Rounded(number, tuple((one.sender, one.message) for one in letters)))
    if step is not None:
        _act(live, node, "round-started", step, None, (("round", number),))


def _act(
    live: LiveRun,
    node: str,
    kind: str,
    step: Step | None,
    cause: str | None,
    more: tuple[tuple[str, object], ...],
) -> None:
    _, changed, effects, why, rule, text = step or NOTHING
    event = Event(
        live.world.now, kind, node, None, None, None, None, None, None,
        cause, changed, why, rule, more, text,
    )  # fmt: skip
    live.events.append(event)
    if effects:
        perform(live, node, step, event.name or "")


def perform(live: LiveRun, node: str, step: Step | None, cause: str) -> None:
    """Performs the effects of a step in order; the event of the step exists already.

    A crash after one of the sends ends them.
    """
    if live.world.twins and step and identity(node) in live.world.twins:
        _note_withheld(live, node, step)
    for effect in step.effects if step else ():
        if isinstance(effect, Send):
            name = send_message(live, node, effect, cause)
            if name in live.schedule.crashes_after:
                wanted = live.schedule.crashes_after[name]
                live.took_effect(str(wanted))
                for copy in live.world.copies_of(wanted.node):
                    if copy not in live.world.down:
                        crash(live, copy, MENU[kind_of(wanted)])
                return
        elif isinstance(effect, SetTimer):
            set_timer(live, node, effect, cause)
        else:
            cancel_timer(live, node, effect, cause)


def _note_withheld(live: LiveRun, copy: str, step: Step) -> None:
    """A crash during the step changes none of them: a client keeps an event whose bytes stay."""
    withheld = [
        (one.to, one.message)
        for one in step.effects
        if isinstance(one, Send) and receiving_copy(live.world.twins, copy, one.to) is None
    ]
    if withheld:
        live.events[-1] = live.events[-1]._replace(withheld=tuple(withheld))
