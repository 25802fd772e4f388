"""The base class of all roles: declared fields are the state, methods handle events.

A handler depends only on the node's state and the event. It runs on a thawed copy of the state, and
the kernel freezes the result. So results can be cached and shared by all runs and searches.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from types import MethodType
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple, Self, cast

from protocols.kernel.authoring.handler import Handlers, collect
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.node_status import Status, Waits
from protocols.kernel.common.errors import Misdeclared
from protocols.kernel.common.names import link_name
from protocols.kernel.common.values import ATOMS, freeze, new_tuple, thaw

State = tuple[Hashable, ...]
CONTEXT = frozenset({"id", "index", "title", "everyone", "titles", "protocol", "desk", "frozen"})


class Durable(NamedTuple):
    """Marks a field that survives a crash."""

    default: Any


def durable[T](default: T) -> T:
    """A field that is persisted: a crash does not change it."""
    return cast(T, Durable(default))


class Buffered(NamedTuple):
    """Marks a field that reaches the disk only when it is flushed."""

    default: Any


def buffered[T](default: T) -> T:
    """A field that is written to a file without fsync: a crash does not change it.

    A power loss returns it to its value at the last `self.flush()`. `self.flush("log")` flushes
    only that field, and `self.flushed("log")` is the value on the disk.
    """
    return cast(T, Buffered(default))


def flushed_name(field: str) -> str:
    """The name of the field that holds what is on the disk of a buffered one."""
    return f"{field} (flushed)"


class Ghost(NamedTuple):
    """Marks a history variable."""

    default: Any
    in_events: bool = True


class HiddenName(str):
    """The name of a field that only Python reads: JSON and digests leave it out."""

    __slots__ = ()


def ghost[T](default: T, *, in_events: bool = True) -> T:
    """A history variable: a field that records the past for the properties.

    Handlers write it and never read it. A crash does not change it, although it is not persisted: a
    property such as “no two nodes were ever leader in the same term” needs it.

    With `in_events=False`, the page, the JSON and the digest leave it out, so that links from
    before this field keep their events.
    """
    return cast(T, Ghost(default, in_events))


def visible(state: Iterable[tuple[str, Hashable]]) -> list[tuple[str, Hashable]]:
    """These pairs of a field and its value, without the history variables outside of events."""
    return [pair for pair in state if type(pair[0]) is not HiddenName]


class NodeField(NamedTuple):
    """One declared field of a role. A crash keeps durable fields and history variables.

    A buffered field counts as durable, and the role has a second field for its flushed value, whose
    `flushed_of` names the first.
    """

    name: str
    default: Hashable
    durable: bool
    ghost: bool = False
    buffered: bool = False
    flushed_of: str = ""
    added: bool = False


class Reason(str):
    """A reason that refers to what the node did earlier, and the field in which it remembers that.

    The page shows the event that last changed the field as the cause.
    """

    __slots__ = ("field",)
    field: str

    def __new__(cls, sentence: str, field: str = "") -> Self:
        """`Reason("S4 has already voted for S2", "voted_for")`."""
        made = super().__new__(cls, sentence)
        made.field = field
        return made


class Explanation(NamedTuple):
    """The sentences for one step or message, built apart from the handler that decides.

    `why` is a clause with the actual numbers, and `rule` its source. `narration` replaces the
    handler's docstring; a message does not use it.
    """

    why: str = ""
    rule: str = ""
    narration: str = ""


class Send(NamedTuple):
    """Effect: send a message to `to`. `channel` is the part of its name before the number."""

    to: str
    message: Message
    channel: str
    why: str
    rule: str


class SetTimer(NamedTuple):
    """Effect: set a timer to fire after lo … hi ticks; setting it again replaces it.

    With `odds` it fires at random instead: in each tick with a chance of 1 in `odds`. With
    `at` it fires when the node's clock shows that tick; if that is over, a multiple of `lo` later.
    """

    name: str
    lo: int
    hi: int
    why: str
    odds: int = 0
    at: int | None = None


class CancelTimer(NamedTuple):
    """Effect: cancel a timer, if it is set."""

    name: str
    why: str


Effect = Send | SetTimer | CancelTimer


class Desk:
    """Collects what a handler requests while it runs: effects, reasons and the narration."""

    def __init__(self, outcomes: tuple[Hashable, ...], clock: int = 0) -> None:
        """`outcomes` are the random choices already made for this step; `clock` as in TimedOut."""
        self.clock = clock
        self.effects: list[Effect] = []
        self.outcomes = list(outcomes)
        self.why = ""
        self.rule = ""
        self.said = ""


class Toss(BaseException):
    """The handler needs a random choice that has not been made yet; it runs again once it has been.

    Not an Exception, because an author's `except Exception` must not catch it.
    """

    def __init__(self, name: str, options: tuple[Hashable, ...]) -> None:
        super().__init__(name)
        self.name = name
        self.options = options


class _LazyField:
    """Thaws a field when it is first read; most fields are never read in a step.

    `__getattr__` could do this too, but Python calls it only after it has built an exception.
    """

    __slots__ = ("name", "number")

    def __init__(self, name: str, number: int) -> None:
        self.name, self.number = name, number

    def __get__(self, node: Node[Any] | None, role: type) -> Any:
        if node is None:
            raise AttributeError(f"{role.__name__}.{self.name} has a value only in a node")
        held = node.__dict__
        if "frozen" not in held:  # an adapter, which gets its fields from another node
            return node.__getattr__(self.name)
        value = held["frozen"][self.number]
        if "_thaw" in held:  # views and trials of requests give a node their own
            value = held["_thaw"](value)
        elif type(value) not in ATOMS:
            value = thaw(value)
        held[self.name] = value
        return value


class Node[P]:
    """Base class of all roles. Annotated fields are the state; no other attribute can be assigned.

    A handler may read `self.id`, `self.index`, `self.everyone` (all ids, in order), `self.others`,
    `self.above`, `self.below` and the parameters (`self.protocol.n`), and nothing else.

    With “Raw fields”, the lifeline shows the fields in `chips`, and the arrows show all fields of
    their messages.
    """

    fields: ClassVar[tuple[NodeField, ...]] = ()
    field_numbers: ClassVar[dict[str, int]] = {}
    handlers: ClassVar[Handlers]
    chips: ClassVar[tuple[str, ...]] = ("decision", "leader")  # fields shown on the lifeline
    display: ClassVar[dict[str, str]] = {}  # field -> list, order, grid, ledger, history
    options: ClassVar[dict[str, tuple[str, ...]]] = {}  # field -> what a player may choose
    player_rule: ClassVar[str] = ""  # tells a person in a few sentences how to play this role
    id: str
    index: int
    title: str
    everyone: tuple[str, ...]
    titles: dict[str, str]
    protocol: P
    desk: Desk | None
    frozen: State

    def __init_subclass__(cls, added: tuple[str, ...] = ()) -> None:
        """Reads the declared fields and the handlers, once.

        `added` names fields that the role got after links were shared. Events leave them out until
        they change, so that those links keep their events.
        """
        bases = [base for base in cls.__bases__ if issubclass(base, Node)]
        named = {field.name: field for base in reversed(bases) for field in base.fields}
        for name, hint in cls.__annotations__.items():
            if "ClassVar" not in str(hint) and name not in CONTEXT:
                named[name] = _field(cls, name)._replace(added=name in added)
                delattr(cls, name)
        named = _with_flushed_values(named.values())
        cls.fields = tuple(named.values())
        cls.field_numbers = {name: number for number, name in enumerate(named)}
        cls.handlers = collect(cls)
        for name, number in cls.field_numbers.items():
            if not hasattr(cls, name):
                setattr(cls, name, _LazyField(name, number))

    def __setattr__(self, name: str, value: object) -> None:
        """Only declared fields can be assigned, and only inside a handler."""
        if self.desk is None:
            said = f"only a handler can assign `{name}`. A view or a property cannot change a node"
            raise AttributeError(said, name="")
        if name not in self.field_numbers:
            said = f"{type(self).__name__}.{name} is not a declared field to change"
            raise AttributeError(said, name=name, obj=self)
        self.__dict__[name] = value

    def __getattr__(self, name: str) -> Any:
        """Finds the names that a role may replace, and explains why there is no other attribute."""
        if name in _DISK_METHODS:
            return MethodType(_DISK_METHODS[name], self)
        if name == "is_second_copy":
            return "_is_second_copy" in self.__dict__
        said = f"{type(self).__name__} has no field {name!r}"
        parameters = getattr(self.__dict__.get("protocol"), "parameters", ())
        if any(one.name == name for one in parameters):
            raise AttributeError(f"{said}. The parameter is `self.protocol.{name}`", name="")
        if name in getattr(getattr(type(self).__init__, "__code__", None), "co_names", ()):
            better = f"Declare it in the class: `{name}: int = 0`"
            raise AttributeError(f"{said}, because `__init__` never runs. {better}", name="")
        raise AttributeError(said, name=name, obj=self)

    if TYPE_CHECKING:  # `__getattr__` finds these, so that a role may use the names for its own

        @property
        def is_second_copy(self) -> bool:
            """Whether this is the second copy of a twin. Read it only to vary a proposal."""

        def flush(self, *names: str) -> None:
            """Writes these buffered fields to the disk, as fsync does; without names, all."""

        def flushed(self, name: str) -> Any:
            """The value of a buffered field at its last flush."""

    @property
    def others(self) -> tuple[str, ...]:
        """The ids of all other nodes, in order."""
        me = self.id
        return tuple([other for other in self.everyone if other != me])

    @property
    def above(self) -> tuple[str, ...]:
        """The ids after this node's."""
        return self.everyone[self.index + 1 :]

    @property
    def below(self) -> tuple[str, ...]:
        """The ids before this node's."""
        return self.everyone[: self.index]

    def send(
        self, to: str | Iterable[str], message: Message, why: str | Explanation = "", rule: str = ""
    ) -> None:
        """Sends to one node or to several, in the given order; a node cannot send to itself."""
        reason, source = (why.why, why.rule) if isinstance(why, Explanation) else (why, rule)
        protocol: Any = self.protocol
        if type(message) not in protocol.messages:
            raise ValueError(_unlisted(message, type(self.protocol).__name__))
        sender, titles = self.id, self.titles
        for receiver in (to,) if isinstance(to, str) else to:
            if receiver == sender or receiver not in titles:
                why_not = "itself" if receiver == sender else f"{receiver!r}, which is no node"
                raise ValueError(f"node {sender} cannot send a message to {why_not}")
            channel = f"{sender}~{receiver}.{message.kind}"
            send = new_tuple(Send, (receiver, message, channel, reason, source))
            self._desk().effects.append(send)

    def broadcast(self, message: Message, why: str | Explanation = "", rule: str = "") -> None:
        """Sends to all other nodes."""
        self.send(self.others, message, why, rule)

    def set_timer(self, name: str, lo: int, hi: int = 0, why: str = "") -> None:
        """Sets the timer to fire after `lo` ticks, or after a random lo … hi."""
        timer = link_name(name)
        if timer not in self.handlers.timers or lo < 1:
            raise ValueError(_no_timer(type(self), name) or f"{lo} ticks are too few for a timer")
        self._desk().effects.append(new_tuple(SetTimer, (timer, lo, max(lo, hi), why, 0, None)))

    def set_chance(self, name: str, odds: int, why: str = "") -> None:
        """Sets the timer to fire at random: in each tick from now on with a chance of 1 in `odds`.

        The chance does not depend on how long the timer has been running.
        """
        if link_name(name) not in self.handlers.timers or odds < 1:
            raise ValueError(_no_timer(type(self), name) or f"a chance of 1 in {odds} is none")
        self._desk().effects.append(SetTimer(link_name(name), 1, 1, why, odds))

    def cancel_timer(self, *names: str, why: str = "") -> None:
        """Cancels the timers that are set among `names`."""
        self._desk().effects.extend(CancelTimer(link_name(name), why) for name in names)

    def because(self, why: str | Explanation, rule: str = "") -> None:
        """Gives the reason for this step: a sentence with the actual numbers, and the source.

        An Explanation without a reason, or without a narration, keeps the earlier one.
        """
        desk = self._desk()
        if not isinstance(why, Explanation):
            desk.why, desk.rule = why, rule
            return
        if why.why:
            desk.why, desk.rule = why.why, why.rule
        desk.said = why.narration or desk.said

    def narrate(self, sentence: str) -> None:
        """Replaces the docstring's sentence for this step."""
        self._desk().said = sentence

    def choose[T](self, name: str, options: Iterable[T]) -> T:
        """A random choice from `options`, made by the seed, the user or the search."""
        frozen = tuple(freeze(option) for option in options)
        desk = self._desk()
        if not desk.outcomes:
            raise Toss(link_name(name), frozen)
        return cast(T, desk.outcomes.pop(0))

    def mutated(self, name: str) -> bool:
        """Whether this mutation of the protocol is turned on."""
        return bool(cast(Any, self.protocol).mutated(name))

    def name_of(self, node: str) -> str:
        """The title of another node, for a sentence."""
        return self.titles[node]

    def waits_for(self) -> Waits | None:
        """What this node waits for, derived from its state alone; None if nothing."""
        return None

    def shown_as(self) -> Status | None:
        """The status of this node, derived from its state alone; None if there is none to show.

        Not for crashed, paused or lying nodes: the page says this itself.
        """
        return None

    def player_prompt(self, message: Any) -> str:  # noqa: ARG002
        """What a person who plays this node is asked; if empty, the page shows a label instead.

        `message` is what the node should send now, or None if it should decide (see `options`).
        """
        return ""

    def _desk(self) -> Desk:
        if self.desk is None:
            raise AttributeError("effects can be asked for only inside a handler")
        return self.desk


def _flush(node: Node[Any], *names: str) -> None:
    if node.desk is None:
        raise AttributeError("`flush` can be called only inside a handler")
    for name in names or [field.name for field in node.fields if field.buffered]:
        setattr(node, _on_disk(node, name), thaw(freeze(getattr(node, name))))


def _flushed(node: Node[Any], name: str) -> Any:
    value = getattr(node, _on_disk(node, name))
    # A handler gets a copy, so that only `flush` changes the disk.
    return value if node.desk is None else thaw(freeze(value))


_DISK_METHODS: dict[str, Callable[..., Any]] = {"flush": _flush, "flushed": _flushed}


def _on_disk(node: Node[Any], name: str) -> str:
    if flushed_name(name) not in node.field_numbers:
        known = ", ".join(field.name for field in node.fields if field.buffered) or "none"
        role = type(node).__name__
        raise ValueError(f"{name!r} is no buffered field of {role}. Its buffered fields: {known}")
    return flushed_name(name)


def _with_flushed_values(fields: Iterable[NodeField]) -> dict[str, NodeField]:
    """The declared fields by name; after each buffered one, the field for its flushed value."""
    named = {}
    for field in fields:
        if not field.flushed_of:
            named[field.name] = field
        if field.buffered:
            name = flushed_name(field.name)
            named[name] = NodeField(name, field.default, durable=True, flushed_of=field.name)
    return named


def _unlisted(message: object, protocol: str) -> str:
    """Why a handler cannot send this."""
    if not isinstance(message, Message):
        if isinstance(message, type):
            return f"{message.__name__} is a class: write `{message.__name__}(…)` to send a message"
        return f"{message!r} is no message"
    return f"the message {message.kind} is missing from `messages` of {protocol}"


def _no_timer(role: type[Node[Any]], name: str) -> str:
    """Why a handler cannot set this timer, if it has no handler itself."""
    if link_name(name) in role.handlers.timers:
        return ""
    return f'no method of {role.__name__} handles the timer “{name}”: write `@timeout("{name}")`'


def _field(role: type[Node[Any]], name: str) -> NodeField:
    if name not in role.__dict__:
        said = f"{role.__name__}.{name} needs a default value. Write `{name}: … = …`."
        raise Misdeclared(said, role, name)
    declared = role.__dict__[name]
    kept, past = isinstance(declared, (Durable, Buffered)), isinstance(declared, Ghost)
    try:
        default = freeze(declared.default if kept or past else declared)
    except TypeError as error:
        raise Misdeclared(f"The default of {role.__name__}.{name}: {error}.", role, name) from error
    if past and not declared.in_events:
        name = HiddenName(name)
    return NodeField(name, default, kept, past, isinstance(declared, Buffered))
