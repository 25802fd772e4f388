"""Sentences for events and interventions: transcript, narration and list of changes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Any, Final

from protocols.kernel.authoring.fault import HardwareFault
from protocols.kernel.authoring.message import Message, label
from protocols.kernel.authoring.property import Nature, Property
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.seat import Place, titles_of
from protocols.kernel.authoring.strategy import person, title_of
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.kernel.common.memo import Memo
from protocols.kernel.common.names import name_parts, numbered
from protocols.kernel.common.twins import Sides, second_copy
from protocols.kernel.common.wording import listed, quantity
from protocols.kernel.execution.lie_step import NO_MESSAGE
from protocols.kernel.scenario import intervention as do
from protocols.kernel.simulation.event import Event, copied_node, sides_of
from protocols.story.facts.faults import stops_lying
from protocols.story.words.lies import depends_on_status, lie_clause

KEPT_SENTENCES_MAX: Final = 128
"""sentences about messages in the cache of one run"""
DROPPED = {
    "you": "The message {what} is dropped.",
    "partition": "The network partition drops the message {what}.",
    "crash": "The message {what} is dropped because {receiver} is down.",
    "loss": "The network loses the message {what}.",
    "late": "The message {what} arrives after its round and is ignored.",
}
STILL_FAULTY: Final = "it still counts as faulty"
ENDED = {
    "quiescence": "The run ends: no message is on its way and no timer is set.",
    "horizon": "The run stops at its last tick.",
    "goal": "The run ends: the protocol has reached its goal.",
}


def named(message: Message) -> str:
    """The kind, with the label where it says more."""
    shown = label(message)
    return shown if message.kind in shown else f"{message.kind} {shown}"


class EventNarrator:
    """Writes a sentence for each event of a protocol's runs."""

    def __init__(self, protocol: Protocol) -> None:
        """The protocol has the titles of nodes, timers and properties."""
        self._protocol, self._places = protocol, protocol.places
        self._titles, self._rounds = titles_of(protocol.places), protocol.rounds()
        self._properties = {one.name: one for one in protocol.properties}
        self._of_messages: dict[tuple[object, ...], str] = {}
        self._settings = Memo(partial(_setting, protocol.places))

    def tell(self, event: Event, changes: Iterable[do.Intervention]) -> str:  # noqa: C901
        """One sentence; the author's own if there is one."""
        if event.message:
            return (event.kind == "message-delivered" and event.text) or self._repeated(event)
        if event.kind == "timer-set" and not event.text:
            (_, timer), (_, due) = event.more
            return f"{self._settings[event.node or '', name_parts(timer).kind]} for tick {due}."
        if event.text:
            return self._authors(event)
        node = self._title(event.node or "")
        more = dict(event.more)
        match event.kind.partition("-")[0]:
            case "timer":
                timer = timer_title(self._places, more["timer"])
                return _timer(event.kind, node, timer)
            case "node" if sides := sides_of(event):
                return f"{node} is a traitor{_copies(event.node or '', sides, self._titles)}."
            case "node" if original := copied_node(event):
                return f"{node} starts with the state and the timers of {self._title(original)}."
            case "node" if stops_lying(event, changes):
                return f"{node} {FAULT_WORDS['truthful'].verb}; {STILL_FAULTY}."
            case "node" if event.kind == "node-turned":
                return f"{node} is a traitor{_strategy(self._protocol, more['strategy'])}."
            case "node" | "clock":
                return _node(event.kind, node, more)
            case "network":
                groups = [list(map(self._title, group)) for group in more.get("groups", [])]
                partial = sum(map(len, groups)) < len(self._places)
                return _network(event.kind, groups, more.get("oneway", False), partial)
            case "property":
                return "".join(self.verdict(event))
            case "request":
                label = request_label(self._places, event.node or "", more["request"])
                return f"{node} receives the request “{label}”."
            case "round" if more["round"] > self._rounds:
                return f"{node} ends the last round."
            case "round":
                return f"{node} begins round {more['round']}."
            case "coin":
                return self._random_choice(node, name_parts(more["coin"]).kind, more["outcome"])
            case _:
                limit = f"The run was cut short ({more['reason']})."
                return ENDED.get(more["reason"], limit)

    def turn_with_other_lie(self, event: Event, lie: str) -> str:
        """For a traitor whose chosen lie does not fit its status. `lie` is empty if none does."""
        clause = lie_clause(self._protocol, lie) or "does not lie"
        return f"{self._title(event.node or '')} is a traitor: in its present role, it {clause}."

    def end_after_violation(self, name: str) -> str:
        """For a run that ends at its goal: to say so would suggest that all went well."""
        return f"The run ends. It has violated “{self._properties[name].title}”."

    def verdict(self, event: Event, why_unjudged: str = "") -> tuple[str, str]:
        """The tag that the sentence about a property begins with, and its rest.

        `why_unjudged`: if the property is satisfied only because it has nothing to judge.
        """
        more = dict(event.more)
        one = self._properties[more["property"]]
        if why_unjudged:
            return "Not judged: ", f"{one.title}. {why_unjudged}"
        return _property(event.kind, one, more)

    def _authors(self, event: Event) -> str:
        """An author writes one sentence for all restarts, so it does not mention an empty disk."""
        if event.kind == "node-recovered" and event.more:
            return f"The disk of {self._title(event.node or '')} is empty. {event.text}"
        return event.text

    def _title(self, node: str) -> str:
        return self._titles.get(node, node)

    def _random_choice(self, node: str, name: str, outcome: str) -> str:
        """A coin's outcome may look like a node's id; other choices of an id are of that node."""
        if name == "coin":
            return f"{node} tosses a coin: {outcome}."
        if outcome in self._places:
            return f"{node} picks {self._title(outcome)} at random."
        return f"{node} picks the {_words(name)} {outcome} at random."

    def _quoted(self, message: Message) -> str:
        return f"“{message.in_words(self._title) or named(message)}”"

    def _repeated(self, event: Event) -> str:
        """The sentence about a message is kept, because long runs send the same ones again."""
        key = (event.kind, event.sender, event.receiver, event.body, event.honest, event.by)
        sentence = self._of_messages.get(key)
        if sentence is None:
            if len(self._of_messages) >= KEPT_SENTENCES_MAX:
                self._of_messages.clear()
            sentence = self._of_messages[key] = self._message(event)
        return sentence

    def _message(self, event: Event) -> str:
        sender, receiver = self._title(event.sender or ""), self._title(event.receiver or "")
        message = event.body or event.honest
        assert message is not None
        words = message.in_words(self._title)
        what = f"“{words or named(message)}”"
        match event.kind:
            case "message-sent" if event.honest is NO_MESSAGE:
                return f"{sender} lies to {receiver}: {what}, which an honest node would not send."
            case "message-sent" if event.honest is not None:
                truth = self._quoted(event.honest)
                return f"{sender} lies to {receiver}: {what} instead of {truth}."
            case "message-sent":
                if not words:
                    return f"{sender} sends {what} to {receiver}."
                verb = "asks" if words.endswith("?") else "tells"
                end = "" if words.endswith(("?", "!", ".")) else "."
                return f"{sender} {verb} {receiver}: {what}{end}"
            case "message-withheld":
                return f"{sender} should send {what} to {receiver}, but sends nothing."
            case "message-duplicated":
                return f"The network duplicates the message {what} from {sender} to {receiver}."
            case "message-dropped":
                way = f"{what} from {sender} to {receiver}"
                return DROPPED[event.by or "loss"].format(what=way, receiver=receiver)
            case _:
                return f"{receiver} receives the message {what} from {sender}."


def _setting(places: Mapping[str, Place], timer: tuple[str, str]) -> str:
    return f"{places[timer[0]].seat.title} sets its {timer_title(places, '.'.join(timer))}"


def _timer(kind: str, node: str, timer: str) -> str:
    is_cancelled = kind == "timer-cancelled"
    return f"{node} cancels its {timer}." if is_cancelled else f"The {timer} of {node} fires."


def _node(kind: str, node: str, more: dict[str, Any]) -> str:
    match kind:
        case "node-started":
            return f"{node} starts."
        case "node-crashed" if more.get("fault") == HardwareFault.POWER_LOSS:
            verb = FAULT_WORDS["powerloss"].verb
            return f"{node} {verb}. Writes that it has not flushed are lost."
        case "node-crashed" if more.get("fault") == HardwareFault.EMPTY_DISK:
            return f"{node} stops, and everything on its disk is lost."
        case "node-crashed":
            return f"{node} {FAULT_WORDS['crash'].verb}."
        case "node-recovered":
            return f"{node} {FAULT_WORDS['wipe' if more else 'recover'].verb}."
        case "clock-changed":
            return f"The clock of {node} now runs at {_speed(more['speed'])}."
        case "node-paused":
            return f"{node} is paused until tick {more['until']}."
        case _:
            return f"{node} continues after its pause."


def _speed(percent: int) -> str:
    return "real speed" if percent == do.REAL_SPEED else f"{percent} % of real speed"


def _network(kind: str, groups: list[list[str]], oneway: bool, partial: bool) -> str:
    if kind == "network-healed":
        return "The network partition heals."
    if kind == "network-cut":
        return f"A {'partial ' if partial else ''}network partition {_separated(groups, oneway)}."
    return f"The network delays messages {_between(groups, oneway)} until it heals."


def _property(kind: str, one: Property, more: dict[str, Any]) -> tuple[str, str]:
    reason = more.get("reason", "")
    match kind:
        case "property-violated":
            return "Violated: ", f"{one.title}. {reason}"
        case "property-pending":
            return "Not satisfied yet: ", f"{one.title}. {reason}"
        case _ if one.nature is Nature.WITNESS:
            return "", f"Situation reached: {one.title}. {reason}".rstrip()
        case _:
            return "Satisfied: ", f"{one.title}. {one.sentence}."


def intervention_sentence(  # noqa: C901
    one: do.Intervention, protocol: Protocol, changes: Iterable[do.Intervention] = ()
) -> str:
    """The intervention as the list of changes shows it."""
    places = protocol.places
    if isinstance(one, do.Request):
        node, name, args, at = one
        inner = f" ({_asked(args)})" if args else ""
        return f"{places[node].seat.title} at tick {at}: {request_label(places, node, name)}{inner}"
    titles = titles_of(places)
    match one:
        case do.Drop(name):
            return f"{_message_name(name, titles)} is dropped"
        case do.Delay(name, ticks):
            return f"{_message_name(name, titles)} takes {ticks} ticks longer"
        case do.Deliver(name, at):
            return f"{_message_name(name, titles)} arrives at tick {at}"
        case do.Lag(groups, oneway, ticks, kind):
            sides = [listed([titles[node] for node in group]) for group in groups]
            way = f"from {sides[0]} to {sides[1]}" if oneway else f"between {listed(sides)}"
            if not oneway and any(group[1:] for group in groups):
                way = f"between {_sides(groups, oneway, titles)}"
            return f"Every {kind or 'message'} {way} takes {quantity(ticks, 'tick')}"
        case do.Copy(name, count):
            extra = "one extra copy" if count == 1 else f"{count} extra copies"
            return f"{_message_name(name, titles)}: {extra}"
        case do.Say(name, _, lie) if lie:
            return f"{_message_name(name, titles)}: the sender {lie_clause(protocol, lie)}"
        case do.Say(name, fields):
            if fields is None:
                return f"{_message_name(name, titles)} is not sent"
            return f"{_message_name(name, titles)} says {_said(fields)}"
        case do.Crash(node, at, after) | do.PowerLoss(node, at, after):
            when = (
                f"right after sending {_message_name(after, titles)}" if after else f"at tick {at}"
            )
            return f"{titles[node]} {FAULT_WORDS[do.kind_of(one)].verb} {when}"
        case do.Wipe(node, at) | do.Recover(node, at):
            return f"{titles[node]} {FAULT_WORDS[do.kind_of(one)].verb} at tick {at}"
        case do.Clock(node, speed, at):
            return f"The clock of {titles[node]} runs at {_speed(speed)} from tick {at}"
        case do.Pause(node, at, until):
            return f"{titles[node]} is paused from tick {at} to {until}"
        case do.Traitor(node, _, at) if stops_lying(one, changes):
            return f"{titles[node]} {FAULT_WORDS['truthful'].verb} at tick {at}; {STILL_FAULTY}"
        case do.Traitor(node, strategy, at):
            since = f" from tick {at}" if at else ""
            if depends_on_status(protocol, strategy):
                lie = f"while its role allows, it {lie_clause(protocol, strategy)}"
                return f"{titles[node]} is a traitor{since}: {lie}"
            return f"{titles[node]} is a traitor{since}{_strategy(protocol, strategy)}"
        case do.Twin(node, sides, at):
            return f"From tick {at}, {titles[node]} is a traitor{_copies(node, sides, titles)}"
        case do.Cut(groups, oneway, at):
            return f"Partition at tick {at}: {_sides(groups, oneway, titles)}"
        case do.Hold(groups, oneway, at):
            return f"Messages delayed from tick {at}: {_sides(groups, oneway, titles)}"
        case do.Heal(at):
            return f"The network heals at tick {at}"
        case do.Fire(timer, at):
            node = name_parts(timer).owner
            return f"The {timer_title(places, timer)} of {titles[node]} fires at tick {at}"
        case do.FireRunning(node, name, at):
            timer = timer_title(places, f"{node}.{name}")
            return f"The running {timer} of {titles[node]} fires at tick {at}"
        case do.Choose(coin, outcome):
            node, kind, number = name_parts(coin)
            name = numbered(kind, number)
            return f"{titles[node]}: the random choice “{name}” is {titles.get(outcome, outcome)}"


def _said(fields: do.Args) -> str:
    return ", ".join(f"{name} = {value}" for name, value in fields)


def _asked(args: do.Args) -> str:
    """As it stands beside the request in the picture."""
    return ", ".join(f"to {value}" if name == "to" else value for name, value in args)


def _message_name(name: str, titles: Mapping[str, str]) -> str:
    """`2~c.Vote.3*2` reads “Vote number 3 from Site 2 to Coordinator (copy 2)”."""
    channel, kind, number = name_parts(name)
    sender, receiver = channel.split("~")
    copy = name.partition("*")[2]
    shown = f"{kind} number {number}" if number > 1 else kind
    shown += f" from {titles[sender]} to {titles[receiver]}"
    return shown + (f" (copy {copy})" if copy else "")


def _sides(groups: Iterable[Iterable[str]], oneway: bool, titles: Mapping[str, str]) -> str:
    """Such as “S1, S2 | S3”, or “S1 → S3” where only one direction is affected."""
    return (" → " if oneway else " | ").join(
        ", ".join(titles[node] for node in group) for group in groups
    )


def _separated(groups: Sequence[Sequence[str]], oneway: bool) -> str:
    if oneway:
        return f"drops what {listed(groups[0])} send{_s(groups[0])} to {listed(groups[1])}"
    if len(groups) == 2:
        return f"separates {listed(groups[0])} from {listed(groups[1])}"
    return f"separates these groups: {'; '.join(map(listed, groups))}"


def _between(groups: Sequence[Sequence[str]], oneway: bool) -> str:
    if oneway:
        return f"from {listed(groups[0])} to {listed(groups[1])}"
    if any(group[1:] for group in groups):
        return f"between these groups ({'; '.join(map(listed, groups))})"
    return f"between {listed([group[0] for group in groups])}"


def _s(group: Sequence[str]) -> str:
    return "s" if len(group) == 1 else ""


def _strategy(protocol: Protocol, name: str) -> str:
    """How a traitor lies, after its name; a person chooses each lie alone."""
    if name == person.__name__:
        return "; it lies only where you change a message"
    if clause := lie_clause(protocol, name):
        return f": it {clause}"
    return f", with the strategy “{title_of(protocol.strategies()[name])}”"


def _copies(node: str, sides: Sides, titles: Mapping[str, str]) -> str:
    second = listed([titles[one] for one in sides[1]]) if sides[1] else "nobody"
    talks = f"{titles[second_copy(node)]} talks to {second}, and {titles[node]} to all others"
    return f" that runs as two copies: {talks}"


def _words(identifier: str) -> str:
    return identifier.replace("_", " ")


def timer_title(places: Mapping[str, Place], timer: str) -> str:
    """The timer's name in a sentence: `s1.election.2` is the “election timeout”."""
    node, name, _ = name_parts(timer)
    titles = places[node].seat.role.handlers.timer_titles
    return titles[name] if name in titles else f"{_words(name)} timer"


def request_label(places: Mapping[str, Place], node: str, request: str) -> str:
    """The request as its button says it."""
    return places[node].seat.role.handlers.requests[request].label.removesuffix("…").rstrip()
