"""Which interventions a protocol supports, and which contradict each other.

Only what can be known without a run is checked here: whether the names exist and the protocol
supports the fault. A valid intervention may still have no effect in a run; that is no error.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable
from itertools import pairwise
from typing import Any, Final

from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.drawn import Drawn
from protocols.kernel.authoring.fault import AnyFault, Fault, HardwareFault, in_order
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.named_lie import lies_of, lies_of_role
from protocols.kernel.authoring.parameter import whole_number
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.seat import Place, name_in_sentence
from protocols.kernel.authoring.strategy import person
from protocols.kernel.common.errors import BadParameter, LinkFull, Malformed, NotEnabled
from protocols.kernel.common.limits import interventions_max
from protocols.kernel.common.names import name_parts
from protocols.kernel.common.twins import identity
from protocols.kernel.common.values import order, text
from protocols.kernel.common.wording import listed
from protocols.kernel.scenario import intervention as do

MENU: Final[dict[str, AnyFault]] = {
    "drop": Fault.DROP,
    "delay": Fault.DELAY,
    "deliver": Fault.DELAY,
    "lag": Fault.DELAY,
    "copy": Fault.DUPLICATE,
    "say": Fault.TRAITOR,
    "traitor": Fault.TRAITOR,
    "twin": Fault.TRAITOR,
    "crash": Fault.CRASH,
    "recover": Fault.RECOVER,
    "pause": Fault.PAUSE,
    "cut": Fault.PARTITION,
    "hold": Fault.PARTITION,
    "heal": Fault.PARTITION,
    "fire": Fault.TIMER,
    "powerloss": HardwareFault.POWER_LOSS,
    "wipe": HardwareFault.EMPTY_DISK,
    "clock": HardwareFault.CLOCK,
}
CHOOSE_AGAIN: Final = "Choose from what the page offers now."
REMOVE_EARLIER: Final = "Remove the earlier change under “Faults” first."


def legal(protocol: Protocol, wanted: do.Intervention) -> do.Intervention:  # noqa: C901 (one case each)
    """The intervention in its canonical form. Raises Malformed or NotEnabled with the reason."""
    if isinstance(wanted, do.Twin):  # it needs no declaration
        return _twin(protocol, wanted)
    if isinstance(wanted, do.Traitor | do.Say) and _is_about_named_lie(protocol, wanted):
        return _named_lie(protocol, wanted)
    needed = MENU.get(do.kind_of(wanted))
    if needed and needed not in protocol.faults:
        known = ", ".join(in_order(protocol.faults))
        twins = " Any node can be a traitor as twin:NODE:A/B@TICK." * (needed is Fault.TRAITOR)
        said = f"{wanted}: {protocol.title} has no “{needed}”."
        reason = f"{protocol.title} has no such fault"
        raise NotEnabled(said, f"Its faults: {known}.{twins}", reason=reason, advice=CHOOSE_AGAIN)
    places = protocol.places
    match wanted:
        case do.Drop(name) | do.Delay(name, _) | do.Deliver(name, _) | do.Copy(name, _):
            _message(protocol, places, name, wanted)
        case do.Say(name, fields):
            kind = _message(protocol, places, name, wanted)
            return wanted if fields is None else do.Say(name, _lie(kind, fields, wanted))
        case do.Crash(node, _, after) | do.PowerLoss(node, _, after):
            _node(places, node, wanted)
            if after:
                _message(protocol, places, after, wanted)
                _same(identity(after.partition("~")[0]), node, wanted)
        case do.Recover(node, _) | do.Wipe(node, _) | do.Clock(node, _, _):
            _node(places, node, wanted)
        case do.Pause(node, start, end):
            _node(places, node, wanted)
            if end <= start:
                raise Malformed(
                    f"{wanted} ends before it begins.",
                    "pause:NODE@FROM-TO, FROM < TO.",
                    reason="the pause would end before it begins",
                    advice="Choose a later end.",
                )
        case do.Traitor(node, strategy, _):
            _node(places, node, wanted)
            _known("strategy", strategy, protocol.strategies(), wanted)
        case do.Cut(groups, oneway) | do.Hold(groups, oneway):
            return wanted._replace(groups=_groups(places, groups, oneway, wanted))
        case do.Lag(groups, oneway, _, only):
            if only:
                _known("message", only, (one.kind for one in protocol.messages), wanted)
            return wanted._replace(groups=_groups(places, groups, oneway, wanted))
        case do.Fire(timer, _):
            node, name, _ = name_parts(timer)
            _known("timer", name, _copy(places, node, wanted).seat.role.handlers.timers, wanted)
        case do.FireRunning(node, name, _):
            _known("timer", name, _copy(places, node, wanted).seat.role.handlers.timers, wanted)
        case do.Choose(coin, _):
            _copy(places, name_parts(coin).owner, wanted)
        case do.Request(node, name, args, at):
            place = _copy(places, node, wanted)
            _known("request", name, place.seat.role.handlers.requests, wanted)
            return do.Request(node, name, _arguments(place, name, args, wanted), at)
        case do.Heal():
            pass
    return wanted


def _is_about_named_lie(protocol: Protocol, wanted: do.Traitor | do.Say) -> bool:
    if Fault.TRAITOR not in protocol.faults:
        return bool(lies_of(type(protocol)))
    if isinstance(wanted, do.Say):
        return bool(wanted.lie)
    return wanted.strategy not in protocol.strategies() and bool(lies_of(type(protocol)))


def _named_lie(protocol: Protocol, wanted: do.Traitor | do.Say) -> do.Traitor | do.Say:
    """A traitor with the strategy `person` lies only in single messages, or has stopped lying."""
    places, strategies = protocol.places, []
    if isinstance(wanted, do.Say):
        kind = _message(protocol, places, wanted.message, wanted)
        seat, name = places[identity(wanted.message.partition("~")[0])].seat, wanted.lie
    else:
        kind, seat, name = None, _node(places, wanted.node, wanted).seat, wanted.strategy
        strategies = list(protocol.strategies())
    lies = lies_of_role(type(protocol), seat.role)
    allowed = [one.name for one in lies.values() if not kind or issubclass(kind, one.kinds)]
    if name in allowed or (allowed and not kind and name == person.__name__):
        return wanted
    where = f" in {kind.kind}" if kind else ""
    said = f"{seat.title} has no lie “{name}”{where}" if name else "only a named lie is possible"
    if allowed or strategies:
        hint = f"Allowed: {', '.join(allowed + strategies)}."
    else:
        hint = f"It has none{where}. {_all_lies(protocol)}".rstrip()
    reason = f"{name_in_sentence(seat.title, seat.role)} cannot lie in this way"
    raise NotEnabled(f"{wanted}: {said}.", hint, reason=reason, advice=CHOOSE_AGAIN)


def _all_lies(protocol: Protocol) -> str:
    """“Allowed: other_command for s1, s2 in AppendEntries.”"""
    found = []
    for one in lies_of(type(protocol)).values():
        places = protocol.places.items()
        if nodes := [node for node, place in places if issubclass(place.seat.role, one.roles)]:
            kinds = ", ".join(kind.kind for kind in one.kinds)
            found.append(f"{one.name} for {', '.join(nodes)} in {kinds}")
    return f"Allowed: {'; '.join(found)}." if found else ""


def _unfit(wanted: do.Intervention, reason: str, hint: str) -> NotEnabled:
    return NotEnabled(f"{wanted}: {reason}.", hint, reason=reason, advice=hint)


def _known(
    what: str,
    name: str,
    allowed: Iterable[str],
    wanted: do.Intervention,
    advice: str = CHOOSE_AGAIN,
) -> None:
    names = list(allowed)
    if name not in names:
        hint = f"Known: {', '.join(names)}." if names else f"There is no {what} here."
        said, reason = f"{wanted}: there is no {what} “{name}”.", f"the run has no such {what}"
        raise NotEnabled(said, hint, reason=reason, advice=advice)


def _node(places: dict[str, Place], node: str, wanted: do.Intervention) -> Place:
    if node not in places and identity(node) in places:
        said = f"{wanted}: only a request, timer, random choice or message can name “{node}”."
        hint = f"Write {identity(node)}, which stands for both copies."
        reason = "it would apply to only one copy of a traitor"
        raise NotEnabled(said, hint, reason=reason, advice="Choose the node itself.")
    if node not in places:
        titles = listed(place.seat.title for place in places.values())
        _known("node", node, places, wanted, f"Its nodes are {titles}.")
    return places[node]


def _copy(places: dict[str, Place], copy: str, wanted: do.Intervention) -> Place:
    """A node or its second copy. While there is no such copy, the intervention has no effect."""
    return _node(places, identity(copy), wanted)


def _twin(protocol: Protocol, wanted: do.Twin) -> do.Twin:
    if declared_in(type(protocol), Drawn):
        raise _unfit(wanted, "a drawn diagram has no traitors", "Open a protocol.")
    _, first, second = _groups(protocol.places, ((wanted.node,), *wanted.sides), True, wanted)
    return wanted._replace(sides=(first, second))


def _message(
    protocol: Protocol, places: dict[str, Place], name: str, wanted: do.Intervention
) -> type[Message]:
    channel, kind, _ = name_parts(name)
    sender, receiver = channel.split("~")
    if _copy(places, sender, wanted) is _copy(places, receiver, wanted):
        raise _unfit(wanted, "a node sends nothing to itself", "Two different nodes.")
    kinds = {message.kind: message for message in protocol.messages}
    _known("message", kind, kinds, wanted)
    return kinds[kind]


def _lie(kind: type[Message], fields: do.Args, wanted: do.Intervention) -> do.Args:
    """The lie's fields in declared order; each value must be in its field's domain."""
    domains = {f.name: f.domain for f in kind.fields if f.domain}
    said = dict(fields)
    for name, value in fields:
        _known("field that can be lied about", name, domains, wanted)
        domain = domains[name]
        if domain.signed:
            raise _unfit(wanted, f"{name} is signed", "A signature can only be replayed.")
        _known(f"value of {name}", value, map(text, domain.values), wanted)
    return tuple((f.name, said[f.name]) for f in kind.fields if f.name in said)


def lie_value(kind: type[Message], name: str, written: str) -> Hashable:
    """The domain's value that is written as `written`."""
    domain = next(f.domain for f in kind.fields if f.name == name)
    values = domain.values if domain else ()
    return next(value for value in values if text(value) == written)


def choices(place: Place, request: str) -> dict[str, tuple[str, ...]]:
    """The choices of each argument of that request, at this node."""
    args = place.seat.role.handlers.requests[request].args
    return {
        name: one(place.thawed(place.fresh(), None)) if callable(one) else one
        for name, one in args.items()
    }


def _arguments(place: Place, request: str, args: do.Args, wanted: do.Intervention) -> do.Args:
    declared, given = choices(place, request), dict(args)
    numbers = place.seat.role.handlers.requests[request].numbers
    if set(given) != set(declared):
        hint = f"Its arguments: {', '.join(declared) or 'none'}."
        said, reason = (
            f"{wanted} does not name each argument once.",
            "the request needs other values",
        )
        raise NotEnabled(said, hint, reason=reason, advice=CHOOSE_AGAIN)
    for name, value in args:
        if name in numbers and value not in declared[name]:
            _number(name, value, numbers[name], wanted)
        else:
            _known(f"value of {name}", value, declared[name], wanted)
    return tuple((name, given[name]) for name in declared)


def _number(name: str, value: str, allowed: range, wanted: do.Intervention) -> None:
    try:
        whole_number(name, value, allowed[0], allowed[-1])
    except BadParameter as refused:
        raise _unfit(wanted, refused.sentence.removesuffix("."), refused.hint) from None


def _same(sender: str, node: str, wanted: do.Intervention) -> None:
    if sender != node:
        raise _unfit(wanted, f"{node} does not send that message", "Name one of its own.")


def _groups(
    places: dict[str, Place],
    groups: tuple[tuple[str, ...], ...],
    oneway: bool,
    wanted: do.Intervention,
) -> tuple[tuple[str, ...], ...]:
    nodes = [node for group in groups for node in group]
    for node in nodes:
        _node(places, node, wanted)
    if len(set(nodes)) != len(nodes):
        said, hint = f"{wanted} names a node twice.", "Each node stands in one group."
        raise NotEnabled(said, hint, reason="it names a node twice", advice=hint)
    ordered = tuple(tuple(sorted(group, key=order)) for group in groups)
    return ordered if oneway else tuple(sorted(ordered, key=order))


def legal_together(wanted: Iterable[do.Intervention]) -> tuple[do.Intervention, ...]:
    """Each intervention once, sorted. Refuses too many, and two that contradict each other."""
    # By their text: a delay and a deliver of equal content are equal tuples, yet two things.
    by_text = {str(one): one for one in wanted}
    if len(by_text) > interventions_max:
        raise LinkFull(
            f"{len(by_text)} interventions.",
            f"At most {interventions_max}.",
            reason=f"a run can have at most {interventions_max} faults, repairs and requests",
            advice="Remove one, or start a new run.",
        )
    ordered = tuple(by_text[written] for written in sorted(by_text))
    _refuse_contradictions(one for one in ordered if not isinstance(one, do.Request))
    return ordered


def _refuse_contradictions(interventions: Iterable[do.Intervention]) -> None:
    held: dict[tuple[Any, ...], do.Intervention] = {}
    for one in interventions:
        for claim in _claims(one):
            if claim in held:
                said = f"{held[claim]} and {one} contradict each other."
                raise _conflict(said, "it contradicts an earlier change")
            held[claim] = one
    for one, two in pairwise(sorted(one for one in held.values() if isinstance(one, do.Pause))):
        if one.node == two.node and two.at < one.until:
            raise _conflict(f"{one} and {two} overlap.", "the node is already paused at that time")


def _conflict(said: str, reason: str) -> NotEnabled:
    return NotEnabled(said, "Remove one of the two first.", reason=reason, advice=REMOVE_EARLIER)


def _claims(one: do.Intervention) -> list[tuple[Any, ...]]:
    """What this intervention decides alone; two that decide the same contradict each other."""
    match one:
        case (
            do.Delay(name, _)
            | do.Deliver(name, _)
            | do.Copy(name, _)
            | do.Say(name, _)
            | do.Choose(name, _)
        ):
            return [(do.kind_of(one), name)]
        case do.Lag(groups, oneway):
            return [("lag", *channel) for channel in sorted(do.channels(groups, oneway))]
        case do.Fire(timer, _):
            return [("fire", timer)]
        case do.Traitor(node, _, at) | do.Clock(node, _, at) | do.Twin(node, _, at):
            return [(do.kind_of(one), node, at)]
        case do.Pause(node, at, _):
            return [("pause", node, at)]
        case _:
            return []
