"""The base class of all messages: immutable, with the values that a traitor may send instead."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from functools import cached_property
from operator import itemgetter
from typing import Any, ClassVar, NamedTuple, Self, SupportsIndex, dataclass_transform

from protocols.kernel.common.values import (
    FrozenDict,
    FrozenList,
    canonical_json,
    freeze,
    plain,
    spoken,
    text,
)


class Domain(NamedTuple):
    """The values that a traitor may put into a field; a signed field can only be replayed.

    `sealed` names the field that lists who has signed this one. Only a node that is the only signer
    can send another value, because nobody can forge the others' signatures.
    """

    values: tuple[Hashable, ...]
    signed: bool = False
    sealed: str = ""


class Field(NamedTuple):
    """One declared field of a message."""

    name: str
    domain: Domain | None


def among(*values: Hashable, sealed: str = "") -> Any:
    """A field in which a traitor can send any of `values`; `sealed` names the field with its
    signers.
    """
    return Domain(values, sealed=sealed)


def whole(lo: int, hi: int) -> Any:
    """A field in which a traitor can send any whole number from lo to hi."""
    return Domain(tuple(range(lo, hi + 1)))


def signed() -> Any:
    """A signed field: nobody can send another value than the one received."""
    return Domain((), signed=True)


class Arrow(NamedTuple):
    """How a message is drawn. `colour` is what its colour stands for (“term 2”), as for a Cell.

    A `reply` is thin. A `quiet` message, such as a heartbeat, is a grey hairline, and only the
    legend shows its label. A lie is never quiet.
    """

    label: str
    colour: str = ""
    reply: bool = False
    quiet: bool = False


class Sending(NamedTuple):
    """One send. `cause` is the message that the sender is handling; `name_of` gives a title.

    A lie is never quiet, so with `is_lie` the label should say what is false. If a lie replaces
    a quiet message, that one is drawn with `is_lie` too, to say what the truth was.
    """

    sender: str
    receiver: str
    cause: Message | None
    name_of: Callable[[str], str]
    is_lie: bool = False


@dataclass_transform(frozen_default=True, field_specifiers=(among, whole, signed))
class Message(tuple[Any, ...]):  # noqa: SLOT001 (`_body_json` is kept in its dict)
    """Base class of all messages. A subclass declares annotated fields; its docstring is the
    legend.

    `label` is the text on the arrow, a template over the fields. `tint` names the field whose value
    decides the arrow's colour. `says` is what the sender tells the receiver, as a sentence in its
    own words, also a template: “Will you vote for me in term {term}?”. `reply` and `quiet` are
    those of Arrow. `added` names fields that the message got after links were shared. Events leave
    them out while they are 0, false or empty, so that those links keep their events.
    """

    kind: ClassVar[str] = "Message"
    fields: ClassVar[tuple[Field, ...]] = ()
    label: ClassVar[str] = "Message"
    tint: ClassVar[str | None] = None
    says_template: ClassVar[str] = ""
    """The class's `says=`, for a message that overrides `in_words`."""
    _reply: ClassVar[bool] = False
    _quiet: ClassVar[bool] = False
    _added: ClassVar[tuple[str, ...]] = ()

    def __init_subclass__(
        cls,
        label: str = "",
        tint: str | None = None,
        says: str = "",
        *,
        reply: bool = False,
        quiet: bool = False,
        added: tuple[str, ...] = (),
    ) -> None:
        """Reads the declared fields and gives each a position in the tuple."""
        cls.kind = cls.__name__
        cls.label = label or cls.kind
        cls.tint = tint
        cls.says_template, cls._reply, cls._quiet, cls._added = says, reply, quiet, added
        names = [name for name, hint in cls.__annotations__.items() if "ClassVar" not in str(hint)]
        cls.fields = tuple(Field(name, _domain(cls, name)) for name in names)
        for place, name in enumerate(names, start=1):
            setattr(cls, name, property(itemgetter(place)))

    def __new__(cls, *values: Any, **named: Any) -> Self:
        """The kind comes first, so that two empty messages of different kinds differ."""
        if named or len(values) != len(cls.fields):
            values = cls._completed(values, named)
        return tuple.__new__(cls, (cls.kind, *map(freeze, values)))

    @classmethod
    def _completed(cls, values: tuple[Any, ...], named: dict[str, Any]) -> tuple[Any, ...]:
        """The values in the order of the fields, also those that were given by name."""
        names = [field.name for field in cls.fields]
        rest = names[len(values) :]
        if set(named) != set(rest) or len(values) > len(names):
            raise TypeError(f"{cls.kind} takes {names}, not {[*values, *named]}")
        return (*values, *(named[name] for name in rest))

    def __reduce_ex__(self, protocol: SupportsIndex) -> tuple[Any, ...]:
        """Copying and pickling keep the fields and the instance."""
        return (tuple.__new__, (type(self), tuple(self)))

    @property
    def instance(self) -> int:
        """The number of the transaction, order or election to which the message belongs, from 1."""
        return instance_of(self)

    def of_instance(self, number: int) -> Self:
        """The same message in that instance. A Repeating role numbers its messages by itself."""
        return with_instance(self, number)

    def but(self, **changes: Any) -> Self:
        """The same message with some fields changed."""
        held = {field.name: self[place] for place, field in enumerate(self.fields, start=1)}
        return with_instance(type(self)(**(held | changes)), instance_of(self))

    def pairs(self) -> FrozenDict:
        """The fields and their frozen values, in the order of their declaration."""
        names = (field.name for field in self.fields)
        return FrozenDict(zip(names, self[1:], strict=False))

    def body(self) -> dict[str, Any]:
        """The fields as JSON knows them, and each instance but the first."""
        body = {field.name: plain(self[place]) for place, field in enumerate(self.fields, 1)}
        if self._added:
            body = {name: value for name, value in body.items() if value or name not in self._added}
        return body if len(self) == len(self.fields) + 1 else body | {"instance": self[-1]}

    @cached_property
    def _body_json(self) -> str:
        """Kept, because a cached step sends the same object again, as for each heartbeat."""
        return canonical_json(self.body())

    def in_words(self, name_of: Callable[[str], str]) -> str:  # noqa: ARG002
        """What the sender tells the receiver, in a sentence; if empty, the label is quoted.

        `name_of` gives the title of a node. A message whose words depend on more than its fields'
        values, such as who told whom, overrides this method.
        """
        return _filled(self.says_template, self, spoken)

    def drawn_as(self, sending: Sending) -> Arrow:  # noqa: ARG002
        """The arrow. A message whose label needs more than a template overrides this method."""
        colour = tint_name(self.tint, getattr(self, self.tint)) if self.tint else ""
        return Arrow(label(self), colour, self._reply, self._quiet)

    def __repr__(self) -> str:
        """As the author wrote it."""
        inner = ", ".join(f"{name}={value!r}" for name, value in self.pairs())
        return f"{self.kind}({inner})"


def instance_of(message: Message) -> int:
    """For the kernel, because a protocol's message may have a field of that name."""
    return int(message[-1]) if len(message) > len(message.fields) + 1 else 1


def with_instance[M: Message](message: M, number: int) -> M:
    """The number follows the fields. Messages of the first instance have none."""
    values = message[: len(message.fields) + 1]
    return tuple.__new__(type(message), values if number == 1 else (*values, number))


def label(message: Message) -> str:
    """The template `label`, filled in: a map reads “a 5, b 3”, a queue “2.3”."""
    return _filled(message.label, message, _shown).rstrip(" :").lstrip() or message.kind


def _filled(template: str, message: Message, words: Callable[[Hashable], str]) -> str:
    """Puts only the fields into words that the template may name; others can hold a whole log."""
    fields = enumerate(message.fields, start=1)
    named = {name: words(message[at]) for at, (name, _) in fields if name in template}
    return template.format(**named)


def _shown(value: Hashable) -> str:
    if isinstance(value, FrozenDict):
        return ", ".join(f"{text(key)} {text(item)}" for key, item in value)
    if isinstance(value, FrozenList) and not (value and all(type(one) is int for one in value)):
        return ".".join(map(text, value))
    return text(value)


def tint_name(field: str, value: Hashable) -> str:
    """What the colour of a field's value stands for: “attack”, but “term 2” for a number."""
    if isinstance(value, bool):
        return field if value else f"not {field}"
    name = "" if value is None else text(value)
    return f"{field} {name}" if name.isdigit() else name


def _domain(cls: type[Message], name: str) -> Domain | None:
    declared = cls.__dict__.get(name)
    return declared if isinstance(declared, Domain) else None


def lies(message: Message, sender: str) -> dict[str, tuple[Hashable, ...]]:
    """The values that a traitor may send, field by field; fields without a domain stay honest."""
    held = dict(message.pairs())
    domains = ((field.name, field.domain) for field in message.fields if field.domain)
    return {
        name: domain.values
        for name, domain in domains
        if domain.values and (not domain.sealed or set(held[domain.sealed]) <= {sender})
    }
