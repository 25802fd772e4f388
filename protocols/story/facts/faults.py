"""The faults of a run: its interventions, each with its repair, and its faulty settings."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.mutation import MUTATION, NONE
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.strategy import person
from protocols.kernel.common.twins import identity
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.world_state import Onset
from protocols.story.facts.free_play import free_play_scenario

Started = tuple[Onset, do.Intervention]


class Incident(NamedTuple):
    """A fault or a timing. `parts` has its intervention first, then its repair or its lies.

    `until` is the tick at which it ended, or None while it lasts.
    """

    parts: tuple[do.Intervention, ...]
    onset: Onset
    until: int | None

    @property
    def is_timing(self) -> bool:
        """A moved timer or a chosen coin is no fault: like a request, it sets the stage."""
        return isinstance(self.parts[0], do.Fire | do.FireRunning | do.Choose)


class Setting(NamedTuple):
    """A fault that holds for the whole run. `key` and `value` turn it off, as a link does."""

    key: str
    value: str
    parts: tuple[do.Intervention, ...] = ()
    onset: Onset = Onset(0, 0)
    until: int | None = None


RunFault = Incident | Setting


def kind_of_fault(protocol: Protocol, fault: RunFault) -> str:
    """Its key in the table of words."""
    if isinstance(fault, Setting):
        return fault.key
    match fault.parts:
        case [*_, do.Wipe()]:
            return "wipe"
        case [do.Cut([[_], [_]], oneway), *_] if oneway or len(protocol.places) > 2:
            return "link"
        case [do.Lag(groups), *_] if sum(map(len, groups)) > 2:
            return "slowdown"
        case _:
            return do.kind_of(fault.parts[0])


def exceeds_budget(protocol: Protocol, timing: Incident) -> bool:
    """Whether it moves a timer, although the protocol's guarantees rest on its timers."""
    return not isinstance(timing.parts[0], do.Choose) and Fault.TIMER not in protocol.budget().free


def is_down(faults: Iterable[RunFault], node: str | None, tick: int) -> bool:
    """Whether one of the faults is a crash of the node that lasts at this tick."""
    return any(
        isinstance(part, do.Crash | do.PowerLoss) and part.node == identity(node or "")
        for one in faults
        if one.onset.tick <= tick and (one.until is None or tick < one.until)
        for part in one.parts[:1]
    )


def link_parts(fault: RunFault) -> list[str]:
    """Its interventions as a link writes them, or the key of a setting."""
    return [fault.key] if isinstance(fault, Setting) else [str(one) for one in fault.parts]


def started(scenario: Scenario, effective: Mapping[str, Onset]) -> list[Started]:
    """The interventions that have taken effect, and all requests, in the order of their ticks.

    A request that a node has missed may still reach it in a replay.
    """
    missed = {str(one): Onset(0, one.at) for one in scenario.do if isinstance(one, do.Request)}
    onsets = {**missed, **effective}
    known = [(onsets[str(one)], one) for one in scenario.do if str(one) in onsets]
    return sorted(known, key=lambda pair: pair[0][::-1])


def incidents(known: list[Started], now: int) -> list[Incident]:
    """Requests are none. A heal belongs to each partition that it ends."""
    found: list[Incident] = []
    for onset, one in known:
        ended = [at for at, old in enumerate(found) if _belongs_to(old, one)]
        for at in ended if isinstance(one, do.Heal) else ended[-1:]:
            until = onset.tick if is_repair(one) or stops_lying(one, found[at].parts) else None
            found[at] = Incident((*found[at].parts, one), found[at].onset, until)
        if isinstance(one, do.Pause):
            found.append(Incident((one,), onset, _end_of_pause(one, known, now)))
        elif not (ended or isinstance(one, do.Request)):
            found.append(Incident((one,), onset, None if _lasts(one) else onset.tick))
    return found


def planned_faults(scenario: Scenario) -> list[RunFault]:
    """Those that a link asks for. Only a simulation tells whether and when they take effect."""
    onsets = {str(one): Onset(0, getattr(one, "at", scenario.until)) for one in scenario.do}
    known = [pair for pair in started(scenario, onsets) if not isinstance(pair[1], do.Say)]
    made = (one for one in incidents(known, scenario.until) if not is_repair(one.parts[0]))
    return [*settings(scenario), *(one for one in made if not one.is_timing)]


def _lasts(one: do.Intervention) -> bool:
    of_nodes = (do.Crash, do.PowerLoss, do.Traitor, do.Twin, do.Clock)
    return isinstance(one, (*of_nodes, do.Cut, do.Hold, do.Lag))


def repair_for(protocol: Protocol, fault: RunFault) -> str:
    """The intervention that ends it, without a tick; empty if there is none."""
    match fault.parts if fault.until is None else ():
        case [do.Crash(node) | do.PowerLoss(node)] if Fault.RECOVER in protocol.faults:
            return f"recover:{node}"
        case [do.Cut() | do.Hold()]:
            return "heal"
        case [do.Clock(node), *_] if not is_repair(fault.parts[-1]):
            return f"clock:{node}:{do.REAL_SPEED}"
        case [do.Traitor(node), *_]:
            strategy = [one.strategy for one in fault.parts if isinstance(one, do.Traitor)][-1]
            return "" if strategy == person.__name__ else f"traitor:{node}:{person.__name__}"
        case _:
            return ""


def is_repair(one: do.Intervention) -> bool:
    """Whether it ends a fault."""
    is_correct_clock = isinstance(one, do.Clock) and one.speed == do.REAL_SPEED
    return is_correct_clock or isinstance(one, (do.Recover, do.Wipe, do.Heal))


def stops_lying(one: do.Intervention | Event, changes: Iterable[do.Intervention]) -> bool:
    """Whether it replaces a traitor's strategy with `person`. `changes` are those of the run."""
    if isinstance(one, Event) and one.kind == "node-turned":
        one = do.Traitor(one.node or "", dict(one.more).get("strategy", ""), one.at)
    if not isinstance(one, do.Traitor) or one.strategy != person.__name__:
        return False
    turns = (old for old in changes if isinstance(old, do.Traitor) and old.node == one.node)
    before = {old.at: old.strategy for old in turns if old.at < one.at}
    return bool(before) and before[max(before)] != one.strategy


def _belongs_to(old: Incident, one: do.Intervention) -> bool:
    match old.parts[0], one:
        case do.Cut() | do.Hold(), do.Heal():
            return old.until is None
        case do.Crash(node) | do.PowerLoss(node), do.Recover(other) | do.Wipe(other):
            return old.until is None and node == other
        case (do.Clock(node), do.Clock(other)) | (do.Traitor(node), do.Traitor(other)):
            return old.until is None and node == other
        case do.Twin(node), do.Twin(other):
            return node == other
        case do.Traitor(node) | do.Twin(node), do.Say(message):
            return identity(message.partition("~")[0]) == node
        case _:
            return False


def _end_of_pause(pause: do.Pause, known: list[Started], now: int) -> int | None:
    """A crash ends it early."""
    crashes = (
        onset.tick
        for onset, one in known
        if isinstance(one, (do.Crash, do.PowerLoss, do.Wipe))
        and one.node == pause.node
        and onset.tick > pause.at
    )
    end = min([pause.until, *crashes])
    return end if end <= now else None


def settings(scenario: Scenario) -> Iterator[Setting]:
    """Delays that are fixed, or usual for the protocol, are parameters and no fault."""
    protocol, network = scenario.protocol, scenario.network
    if protocol.mutation in protocol.mutations:
        yield Setting(MUTATION, NONE)
    if protocol.network.fifo and not network.fifo:
        yield Setting("fifo", "1")
    if float(network.loss) and network.loss != protocol.network.loss:
        yield Setting("loss", protocol.network.loss)
    if network.lo < network.hi and network[:2] != protocol.network[:2]:
        lo, hi = free_play_scenario(type(protocol)).network[:2]
        # The longest delay sets the length of a round, and with it the ticks of all events.
        usual = f"{network.hi}-{network.hi}" if protocol.rounds() else f"{lo}-{hi}"
        if network[:2] != (lo, hi):
            yield Setting("net", usual)


def without(scenario: Scenario, setting: Setting) -> Scenario:
    """The scenario with that fault turned off."""
    network = scenario.network
    match setting.key:
        case "fifo":
            return scenario._replace(network=network._replace(fifo=True))
        case "loss":
            return scenario._replace(network=network._replace(loss=setting.value))
        case "net":
            lo, hi = map(int, setting.value.split("-"))
            return scenario._replace(network=network._replace(lo=lo, hi=hi))
        case _:
            return scenario.mended()
