"""The key moments that the link gives: faults and repairs, each where it takes effect.

Events do not show all of them. A delayed message, for example, is sent like any other.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final, TypeGuard

from protocols.kernel.authoring.mutation import MUTATION
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.wording import capitalised, listed, quantity
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.live_run import name_parts
from protocols.kernel.simulation.world_state import Onset
from protocols.story.facts.faults import is_repair, settings
from protocols.story.report.report_shapes import FaultMoment
from protocols.story.words.events import timer_title
from protocols.story.words.faults import (
    FATES,
    MESSAGES_NAMED_MAX,
    message_named,
    nodes_named,
    sides_named,
)

VERBS: Final[dict[type, tuple[str, str]]] = {
    do.Crash: ("crashes", "crash"),
    do.PowerLoss: ("loses power", "lose power"),
    do.Recover: ("restarts", "restart"),
    do.Wipe: ("restarts with an empty disk", "restart with an empty disk"),
    do.Traitor: ("becomes a traitor", "become traitors"),
    do.Twin: ("becomes a traitor with two copies", "become traitors with two copies each"),
}


def fault_moments(scenario: Scenario, effective: Mapping[str, Onset]) -> list[FaultMoment]:
    """As JSON, in the order of their events. Alike faults of one tick share a moment."""
    groups: dict[tuple[int, object], list[tuple[Onset, do.Intervention]]] = {}
    for one in scenario.do:
        if not isinstance(one, do.Request) and (onset := effective.get(str(one))):
            likeness = str(one) if _changes_sides(one, scenario) else _likeness(one)
            groups.setdefault((onset.tick, likeness), []).append((onset, one))
    found: list[tuple[Onset, str, list[do.Intervention]]] = [
        (Onset(0, 0), one.clause + " is on" * (one.key == MUTATION), [])
        for one in settings(scenario)
    ]
    for group in groups.values():
        faults = [one for _, one in group]
        found.append((min(at for at, _ in group), _clause(scenario, faults), faults))
    moments: list[FaultMoment] = []
    keys = Counter[str]()
    for onset, clause, faults in sorted(found, key=lambda one: one[0]):
        keys[key := f"{onset.tick}f"] += 1
        repairs = faults and is_repair(faults[0]) and not isinstance(faults[0], do.Wipe)
        moments.append(
            {
                "key": key + (str(keys[key]) if keys[key] > 1 else ""),
                "sort": "repair" if repairs else "fault",
                "text": f"{capitalised(clause)}.",
                "tick": onset.tick,
                "seq": onset.event,
                "changes": [str(one) for one in faults],
            }
        )
    return moments


def _likeness(one: do.Intervention) -> object:
    match one:
        case do.Crash(after=after) | do.PowerLoss(after=after) if after:
            return str(one)
        case do.Say(message, fields):
            return message.partition("~")[0], fields
        case do.Pause(until=until):
            return until
        case _:
            return type(one) if type(one) in VERBS or type(one) in FATES else str(one)


def _changes_sides(one: do.Intervention, scenario: Scenario) -> TypeGuard[do.Twin]:
    twins = (other for other in scenario.do if isinstance(other, do.Twin))
    return isinstance(one, do.Twin) and any(o.node == one.node and o.at < one.at for o in twins)


def _clause(scenario: Scenario, faults: Sequence[do.Intervention]) -> str:
    protocol, first, subjects = scenario.protocol, faults[0], [str(one[0]) for one in faults]
    if _changes_sides(first, scenario):
        return f"now {sides_named(protocol, first.node, first.sides)}"
    if type(first) in FATES:
        return _fate(protocol, faults, subjects)
    if isinstance(first, do.Say):
        return _lie(protocol, first, subjects)
    if isinstance(first, do.Pause):
        are = "are" if faults[1:] else "is"
        return f"{nodes_named(protocol, subjects)} {are} paused until tick {first.until}"
    if type(first) not in VERBS:
        return _other(protocol, first)
    said = f"{nodes_named(protocol, subjects)} {VERBS[type(first)][len(set(subjects)) > 1]}"
    if after := getattr(first, "after", ""):
        channel, kind, _ = name_parts(after)
        said += f" right after sending {kind} to {nodes_named(protocol, channel.split('~')[1:])}"
    return said


def _fate(protocol: Protocol, faults: Sequence[do.Intervention], names: list[str]) -> str:
    first, fate = faults[0], FATES[type(faults[0])]
    if isinstance(first, do.Delay) and len({one[1:] for one in faults}) == 1:
        fate += f" by {quantity(first.ticks, 'tick')}"
    elif isinstance(first, do.Deliver) and len({one[1:] for one in faults}) == 1:
        fate = f"moved to arrive at tick {first.at}"
    if not names[1:]:
        return f"{message_named(protocol, names[0])} is {fate}"
    kinds = {name_parts(one)[1] for one in names}
    if len(kinds) > 1 and len(names) <= MESSAGES_NAMED_MAX:
        return f"{listed([message_named(protocol, one) for one in names])} are {fate}"
    senders, receivers = _ends(protocol, names)
    kind = f"{kinds.pop()} " if len(kinds) == 1 else ""
    return f"{len(names)} {kind}messages from {senders} to {receivers} are {fate}"


def _ends(protocol: Protocol, messages: list[str]) -> list[str]:
    """The senders and the receivers, in words."""
    channels = (name_parts(one)[0].split("~") for one in messages)
    return [nodes_named(protocol, nodes) for nodes in zip(*channels, strict=True)]


def _lie(protocol: Protocol, first: do.Say, messages: list[str]) -> str:
    sender, receivers = _ends(protocol, messages)
    kinds = listed(list(dict.fromkeys(name_parts(one)[1] for one in messages)))
    if first.fields is None:
        return f"{sender} sends no {kinds} to {receivers}"
    said = ", ".join(f"{name} = {value}" for name, value in first.fields)
    return f"{sender} lies to {receivers} in {kinds}: {said}"


def _other(protocol: Protocol, fault: do.Intervention) -> str:
    def timer(name: str) -> str:
        return f"the {timer_title(protocol.places, name)} of {owner(name)}"

    def owner(name: str) -> str:
        return nodes_named(protocol, [name.partition(".")[0]])

    match fault:
        case do.Cut() | do.Hold():
            return _partition(protocol, fault)
        case do.Lag(groups, oneway, ticks, kind):
            way = _way(protocol, groups, oneway)
            return f"{kind} messages {way} take {quantity(ticks, 'tick')}".lstrip()
        case do.Clock(node, speed):
            how = "correctly again" if speed == do.REAL_SPEED else f"at {speed} % speed"
            return f"the clock of {owner(node)} runs {how}"
        case do.Fire(name, at):
            return f"{timer(name)} is moved to tick {at}"
        case do.FireRunning(node, name):
            return f"{timer(f'{node}.{name}')} is triggered early"
        case do.Choose(coin, outcome):
            chosen = nodes_named(protocol, [outcome]) if outcome in protocol.places else outcome
            return f"a random choice of {owner(coin)} is set to {chosen}"
        case _:
            return "the network heals"


def _way(protocol: Protocol, groups: Sequence[Sequence[str]], oneway: bool) -> str:
    one, *others = (nodes_named(protocol, group) for group in groups)
    return f"from {one} to {others[0]}" if oneway else f"between {listed([one, *others])}"


def _partition(protocol: Protocol, partition: do.Cut | do.Hold) -> str:
    groups, oneway, _ = partition
    holds, nodes = isinstance(partition, do.Hold), sum(map(len, groups))
    if oneway or (nodes == 2 and len(protocol.places) > 2):
        way = _way(protocol, groups, oneway)
        if holds:
            return f"a partition holds back messages {way}"
        return f"the link {way} is cut" if nodes == 2 else f"the links {way} are cut"
    smaller, larger, *more = (nodes_named(protocol, one) for one in sorted(groups, key=len))
    if more:
        said = f"separates {len(groups)} groups of nodes"
    elif nodes == len(protocol.places) and len(groups[0]) != len(groups[1]):
        said = f"isolates {smaller}"
    else:
        said = f"separates {smaller} from {larger}"
    return f"a partition {said}{' and holds back the messages' if holds else ''}"
