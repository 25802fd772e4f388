"""The question that a player gets when its node must act, and the right answer to it.

Both are derived from the events of one tick, in which the node's handler has run already. Nobody
has seen these events yet. A message takes at least one tick, so no player's answer can change what
another player is asked at the same tick.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Sequence
from itertools import product
from typing import Final, NamedTuple

from protocols.kernel.authoring.message import Field, Message, lies
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.seat import Place
from protocols.kernel.common.errors import Malformed, NotEnabled
from protocols.kernel.common.event_kinds import SENT_OR_WITHHELD as SENT
from protocols.kernel.common.values import text
from protocols.kernel.simulation.event import Event
from protocols.story.words.events import named

NOTHING: Final = "nothing"
UNKNOWN: Final = "…"
OPTIONS_MAX: Final = 12
"""combinations of the fields that a player may change; further fields stay as the rule has them"""
_FEW_OPTIONS: Final = 4
"""values that one question offers: with “nothing”, they fit a phone"""

Words = tuple[tuple[str, ...], ...]
"""An answer: for each question, for each of its receivers, the value of the option chosen."""


class Option(NamedTuple):
    """One possible answer, and its text."""

    value: str
    label: str


class Ask(NamedTuple):
    """One question, asked once for each node in `to`; without any, it is about the node itself."""

    title: str
    to: tuple[str, ...]
    options: tuple[Option, ...]

    @property
    def cells(self) -> int:
        """How many choices the question needs."""
        return max(len(self.to), 1)


class Turn(NamedTuple):
    """A node that must act at a tick. Only `asks` is shown to players; `right` is the answer of the
    protocol, `messages` the messages behind each choice, and `why` the reasons.
    """

    node: str
    at: int
    asks: tuple[Ask, ...]
    right: Words
    messages: tuple[tuple[tuple[Event, ...], ...], ...]
    why: tuple[str, ...]


def turn_of(protocol: Protocol, node: str, events: Sequence[Event]) -> Turn | None:
    """The questions to the node at the tick of these events; None if it neither sends nor decides.

    `events` are all events of one tick.
    """
    place = protocol.places[node]
    sends = [one for one in events if one.kind in SENT and one.sender == node]
    steps = [one for one in events if one.node == node and one.kind not in SENT]
    parts = [*_about_messages(sends), *_about_itself(place, steps)]
    if not parts:
        return None
    asks, right, messages = zip(*parts, strict=True)
    settling = [one for one in steps if set(dict(one.state)) & set(place.seat.role.options)]
    return Turn(node, events[0].at, asks, right, messages, _reasons([*sends, *settling]))


def read(turn: Turn, words: Words) -> Words:
    """The answer itself. Raises Malformed if it does not answer these questions."""
    if [len(row) for row in words] != [ask.cells for ask in turn.asks]:
        raise Malformed("That does not answer what was asked.", "One choice for each receiver.")
    pairs = zip(turn.asks, words, strict=True)
    return tuple(tuple(_chosen(ask, value) for value in row) for ask, row in pairs)


def told(turn: Turn, words: Words) -> tuple[str, ...]:
    """The interventions that a traitor's answer causes: one for each message that it changes.

    Raises NotEnabled for a value that needs another node's signature.
    """
    return tuple(
        said
        for row, truth, cells in zip(words, turn.right, turn.messages, strict=True)
        for value, honest, messages in zip(row, truth, cells, strict=True)
        if value != honest
        for said in (_say(message, value) for message in messages)
    )


Part = tuple[Ask, tuple[str, ...], tuple[tuple[Event, ...], ...]]


def _about_messages(sends: list[Event]) -> list[Part]:
    """One question for all messages that differ only in their receiver and their values."""
    groups: dict[str, dict[str, list[Event]]] = {}
    for event in sends:
        cells = groups.setdefault(_without_words(_honest(event)), {})
        cells.setdefault(event.receiver or "", []).append(event)
    return [_worded(title, cells) for title, cells in groups.items()]


def _worded(title: str, cells: dict[str, list[Event]]) -> Part:
    first = _honest(next(iter(cells.values()))[0])
    right = tuple(_value(_honest(events[0])) for events in cells.values())
    options = _options(first)
    known = {one.value for one in options}
    options += tuple(Option(value, value) for value in dict.fromkeys(right) if value not in known)
    ask = Ask(title, tuple(cells), (*options, Option(NOTHING, "nothing")))
    return ask, right, tuple(map(tuple, cells.values()))


def _about_itself(place: Place, steps: list[Event]) -> list[Part]:
    """The value that the node decides, if its role lists the possible values."""
    settled = {name: value for event in steps for name, value in event.state if value is not None}
    return [
        (Ask(name, (), tuple(Option(one, one) for one in options)), (text(settled[name]),), ((),))
        for name, options in place.seat.role.options.items()
        if name in settled
    ]


def _honest(event: Event) -> Message:
    message = event.honest or event.body
    assert message is not None
    return message


def _free(message: Message) -> list[Field]:
    """The fields with a domain, as long as all their combinations can be offered."""
    fields, count = [], 1
    for field in message.fields:
        if field.domain and field.domain.values:
            count *= len(field.domain.values)
            fields += [field] if count <= OPTIONS_MAX else []
    return fields


def _options(message: Message) -> tuple[Option, ...]:
    """All combinations of some values of each field, so that the right one does not stand out."""
    fields, held = _free(message), dict(message.pairs())
    if not fields:
        return (Option("", "send it"),)
    counts = [_FEW_OPTIONS] if len(fields) == 1 else [2, 2, *[1] * len(fields)]
    near = [_near(held[one.name], one, count) for one, count in zip(fields, counts, strict=False)]
    return tuple(Option(_args(fields, values), _label(fields, values)) for values in product(*near))


def _near(right: Hashable, field: Field, count: int) -> list[Hashable]:
    """The right value and its neighbours, in the order of the field's domain."""
    values = list(dict.fromkeys([*(field.domain.values if field.domain else ()), right]))
    start = values.index(right) // count * count
    return values[: start + count][-count:]


def _label(fields: list[Field], values: Sequence[Hashable]) -> str:
    if len(fields) == 1:
        return text(values[0])
    pairs = zip(fields, values, strict=True)
    parts = (f"{field.name.replace('_', ' ')}\N{NO-BREAK SPACE}{text(one)}" for field, one in pairs)
    return ", ".join(parts)


def _args(fields: list[Field], values: Iterable[object]) -> str:
    pairs = zip(fields, values, strict=True)
    return ",".join(f"{field.name}={text(value)}" for field, value in pairs)


def _value(message: Message) -> str:
    fields, held = _free(message), dict(message.pairs())
    return _args(fields, [held[field.name] for field in fields])


def _without_words(message: Message) -> str:
    """The label of the message before its sender has chosen the values."""
    free = {field.name for field in _free(message)}
    shown = {n: UNKNOWN if n in free else text(v) for n, v in message.pairs()}
    label = message.label.format(**shown)
    return label if message.kind in label else f"{message.kind} {label}"


def _reasons(events: list[Event]) -> tuple[str, ...]:
    """The protocol's reasons, each once. A player has no time to read their sources."""
    return tuple(dict.fromkeys(one.why for one in events if one.why))


def _chosen(ask: Ask, value: str) -> str:
    known = [one.value for one in ask.options]
    if value not in known:
        raise Malformed(f"“{value[:40]}” was not offered.", f"Offered: {', '.join(known)}.")
    return value


def _say(event: Event, value: str) -> str:
    message = _honest(event)
    fields = {part.partition("=")[0] for part in value.split(",")}
    if value != NOTHING and not fields <= set(lies(message, event.sender or "")):
        said = f"{named(message)} carries a signature that is not yours."
        raise NotEnabled(said, "It can only be sent as it is, or withheld.")
    return f"say:{event.message}:{value}"
