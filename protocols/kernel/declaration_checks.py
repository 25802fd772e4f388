"""Finds the mistakes of an author that show without a run, when a protocol is loaded.

Each check yields what is wrong and what to write, with the place: a class, then names inside it.
The first one found is reported. A check may rely on all checks before it. What is said
of a protocol's file holds for all files of its package.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dis import get_instructions
from inspect import isfunction, unwrap
from string import Formatter
from types import ModuleType
from typing import Any, Final, get_args

from protocols.kernel.authoring.challenge import Challenge
from protocols.kernel.authoring.fault import ALL_FAULTS, Budget, Timing
from protocols.kernel.authoring.free_play import FreePlay, UsualRequest
from protocols.kernel.authoring.given_state import completed
from protocols.kernel.authoring.handler import MARK
from protocols.kernel.authoring.message import Domain, Message
from protocols.kernel.authoring.mutation import Mutation
from protocols.kernel.authoring.named_lie import NamedLie, NoLie
from protocols.kernel.authoring.node import CONTEXT, Buffered, Durable, Ghost, Node
from protocols.kernel.authoring.parameter import Parameter
from protocols.kernel.authoring.preset import Accident, Group, Preset
from protocols.kernel.authoring.protocol import Network, Protocol
from protocols.kernel.authoring.seat import Seat
from protocols.kernel.authoring.strategy import Strategy, person
from protocols.kernel.common.author_lines import place_of, source
from protocols.kernel.common.errors import Misdeclared, ProtocolMistake, Refused
from protocols.kernel.common.names import written_name
from protocols.kernel.common.source_modules import modules_with
from protocols.kernel.scenario.intervention import NOTHING
from protocols.kernel.scenario.intervention_grammar import ID, NODE
from protocols.kernel.scenario.link_parser import parse_scenario

Kind = type[Protocol]
Wrong = Iterator[Misdeclared | ProtocolMistake]
RESERVED_IN_MESSAGES: Final = frozenset(
    {"kind", "fields", "label", "tint"} | {"but", "pairs", "body", "in_words"}
)
ARGUMENTS: Final = {
    "started": (0, "self"),
    "recovered": (0, "self"),
    "upon": (2, "self, sender, message"),
    "timeout": (0, "self"),
    "round": (2, "self, number, inbox"),
}
"""how many arguments the handler of an event gets besides `self`, and how they are written"""


NOT_PLAIN: Final = 0x20 | 0x80 | 0x200
"""the flags of generators, coroutines and asynchronous generators: calling one runs nothing"""


def protocols_in(module: ModuleType) -> list[Kind]:
    """The protocols that a file defines. Raises Misdeclared where there is none."""
    found = [
        one
        for one in vars(module).values()
        if isinstance(one, type) and issubclass(one, Protocol) and one.__module__ == module.__name__
    ]
    if not found:
        said = "This file defines no protocol. Write a class that is derived from Protocol."
        raise Misdeclared(said, module)
    return list(dict.fromkeys(found))


def protocol_in(module: ModuleType) -> Kind:
    """The one protocol that a file defines. Raises Misdeclared where there is none, or another."""
    found = protocols_in(module)
    if len(found) > 1:
        one, two = found[0].__name__, found[1].__name__
        said = f"This file defines two protocols, {one} and {two}. Move {two} to a file of its own."
        raise Misdeclared(said, found[1])
    return found[0]


def check(protocol: Kind, known: Iterable[str]) -> None:
    """Raises Misdeclared for the first mistake. `known` lists the slugs of all protocols."""
    for look in (
        _attributes, _properties, _missing, _parameters, _messages, _fields, _handlers, _signatures,
        _narrations, _calls, _seats, _names, _default_run, _free_play, _usual_requests, _lies,
    ):  # fmt: skip
        for wrong in look(protocol):
            raise wrong
    for slug in protocol.compare:
        if slug not in known:
            said = f"`compare` names “{slug}”, but there is no protocol of that name."
            raise Misdeclared(said, protocol, "compare", slug)


def check_links(protocol: Kind, challenges: Iterable[Challenge], module: ModuleType | None) -> None:
    """Raises Misdeclared for the first preset or challenge whose query is not a scenario.

    `module` is the file of the challenges.
    """
    links: list[tuple[str, str, str, tuple[Any, ...]]]
    links = [("preset", one.name, one.query, (protocol, "presets")) for one in protocol.presets]
    links += [
        ("action of the preset", one.name, one.changed_query(), (protocol, "presets"))
        for one in protocol.presets
        if one.action
    ]
    links += [("challenge", one.name, one.query, (module,)) for one in challenges]
    for what, name, query, place in links:
        try:
            parse_scenario(f"{protocol.slug()}/?{query}", lambda _: protocol)
        except Refused as refused:
            said = f"The query of the {what} “{name}” is not a scenario: {refused}"
            raise _reason(refused, said, *place, name) from refused


def _reason(refused: Refused, said: str, *place: Any) -> Misdeclared | ProtocolMistake:
    """Why a link of the author's is refused: a mistake in the code behind it, or the link."""
    cause = refused.__cause__
    return cause if isinstance(cause, ProtocolMistake) else Misdeclared(said, *place)


# --- The protocol's class ----------------------------------------------------------------------


def _all(kind: type) -> Callable[[Any], bool]:
    return lambda value: type(value) in (tuple, list) and all(isinstance(v, kind) for v in value)


def _all_classes(kind: type) -> Callable[[Any], bool]:
    def fits(value: Any) -> bool:
        classes = type(value) in (tuple, list) and all(isinstance(one, type) for one in value)
        return classes and all(issubclass(one, kind) for one in value)

    return fits


def _is_text(value: Any) -> bool:
    return isinstance(value, str) and bool(value.strip())


def _are_faults(value: Any) -> bool:
    several = isinstance(value, (frozenset, set, tuple, list))
    return several and all(one in list(ALL_FAULTS) for one in value)


def _are_mutations(value: Any) -> bool:
    return isinstance(value, Mapping) and all(isinstance(v, Mutation) for v in value.values())


def _is_network(value: Any) -> bool:
    if not isinstance(value, Network):
        return False
    ticks = type(value.lo) is int and type(value.hi) is int and 1 <= value.lo <= value.hi
    return ticks and isinstance(value.loss, str)


SHAPES: Final[dict[str, tuple[Callable[[Any], bool], str, str]]] = {
    "title": (_is_text, "a text", '`title = "Bully election"`, for example'),
    "family": (_is_text, "a text", '`family = "Election"`, for example'),
    "timing": (lambda value: value in list(Timing), "a Timing", "`timing = Timing.ASYNCHRONOUS`"),
    "network": (
        _is_network,
        "a Network with delays of at least 1 tick and the loss as a text",
        '`network = Network(1, 3, "0.1")`, for example',
    ),
    "faults": (_are_faults, "a set of faults", "`faults = faults(Fault.CRASH)`, for example"),
    "roles": (_all_classes(Node), "a tuple of roles", "`roles = (Peer,)`, with the comma"),
    "messages": (
        _all_classes(Message), "a tuple of messages", "`messages = (Ping,)`, with the comma"
    ),
    "own_strategies": (
        _all(Strategy),
        "a tuple of functions under @strategy",
        "`own_strategies = (my_strategy,)`, with the comma",
    ),
    "mutations": (_are_mutations, "a dict", '`mutations = {"its-name": Mutation(…)}`'),
    "presets": (_all(Preset), "a tuple of presets", "`presets = (Preset(…),)`, with the comma"),
    "accidents": (
        _all(Accident), "a tuple of accidents", "`accidents = (Accident(…),)`, with the comma"
    ),
    "compare": (_all(str), "a tuple of slugs", '`compare = ("raft",)`, with the comma'),
}  # fmt: skip
"""what each attribute of a protocol must be, in words, and how it is written"""


def _attributes(protocol: Kind) -> Wrong:
    name = protocol.__name__
    for attribute, (fits, what, example) in SHAPES.items():
        if not hasattr(protocol, attribute):
            yield Misdeclared(f"{name} has no {attribute}. Write {example}.", protocol)
        elif not fits(getattr(protocol, attribute)):
            said = f"`{attribute}` of {name} must be {what}. Write {example}."
            yield Misdeclared(said, protocol, attribute)


def _missing(protocol: Kind) -> Wrong:
    name = protocol.__name__
    if protocol.seats is Protocol.seats:
        said = "Write `def seats(self)`, which returns a Seat for each node."
        yield Misdeclared(f"{name} does not say which nodes take part. {said}", protocol)


def _parameters(protocol: Kind) -> Wrong:
    for one in protocol.parameters:
        if hasattr(Protocol, one.name) and one.name != "mutation":
            said = f"A parameter cannot be called `{one.name}`: every protocol has that attribute."
            yield Misdeclared(f"{said} Choose another name.", protocol, one.name)
        elif not _fits(one):
            said = f"The default of the parameter `{one.name}` is {one.default!r}, which is not"
            yield Misdeclared(f"{said} among its allowed values.", protocol, one.name)
        elif one.text and (refusal := _refusal_of_example(protocol, one, one.text.example)):
            said = f"The example of the parameter `{one.name}` is refused: {refusal}"
            yield Misdeclared(said, protocol, one.name)


def _refusal_of_example(protocol: Kind, one: Parameter, example: str) -> str:
    try:
        completed(protocol.parameters, {one.name: one.parse(str(example))})
    except Refused as refused:
        return refused.sentence
    except Misdeclared as mistake:
        return str(mistake)
    return ""


def _fits(one: Parameter) -> bool:
    try:
        return bool(one.parse(one.print(one.default)) == one.default)
    except Refused, ValueError, TypeError:
        return False


def _names(protocol: Kind) -> Wrong:
    """Names that occur twice, and names of things that are not there."""
    for what in ("presets", "accidents"):
        seen = set()
        for one in getattr(protocol, what):
            if one.name in seen:
                said = f"Two {what} are called “{one.name}”. Give the second another name."
                yield Misdeclared(said, protocol, what, one.title)
            seen.add(one.name)
    presets = {one.name for one in protocol.presets}
    for preset in protocol.presets:
        if preset.beside and preset.beside not in presets:
            said = (
                f"The preset “{preset.name}” stands beside “{preset.beside}”, which is no preset."
            )
            yield Misdeclared(said, protocol, "presets", preset.beside)
        if preset.group and preset.group not in get_args(Group):
            said = f"There is no group “{preset.group}”. {_known(get_args(Group))}"
            yield Misdeclared(said, protocol, "presets", preset.group)
    properties = {one.name for one in protocol.properties}
    for name, mutation in protocol.mutations.items():
        for broken in mutation.breaks:
            if broken not in properties:
                said = f"The mutation “{name}” breaks “{broken}”, which is no property."
                yield Misdeclared(f"{said} {_known(properties)}", protocol, "mutations", broken)


def _known(names: Iterable[str]) -> str:
    return f"Known: {', '.join(sorted(names)) or 'none'}."


# --- Messages and fields -----------------------------------------------------------------------


def _messages(protocol: Kind) -> Wrong:
    own = _own_classes(protocol, Message)
    listed = {kind for one in _in_same_file(protocol) for kind in one.messages}
    for kind in own:
        if kind not in listed and not any(kind in one.__bases__ for one in own):
            said = f"The message {kind.__name__} is missing from `messages` of {protocol.__name__}."
            yield Misdeclared(f"{said} Add it there.", kind)
    for kind in protocol.messages:
        yield from _message(kind)


def _message(kind: type[Message]) -> Wrong:
    name = kind.__name__
    fields = {one.name for one in kind.fields}
    for field in fields & RESERVED_IN_MESSAGES:
        said = f"A field of the message {name} cannot be called `{field}`. Choose another name."
        yield Misdeclared(said, kind, field)
    for field, value in vars(kind).items():
        if isinstance(value, Domain) and field not in fields:
            said = f"`{field}` of the message {name} has no type, so it is no field."
            yield Misdeclared(f"{said} Write `{field}: str = …`.", kind, field)
    own_words = kind.in_words is not Message.in_words
    templates = [("label", kind.label)] + ([] if own_words else [("says", kind.says_template)])
    for what, template in templates:
        said = f"`{what}` of the message {name}"
        yield from _template(said, template, fields, (kind, template))
    if kind.tint and kind.tint not in fields:
        said = f"`tint` of the message {name} names the field “{kind.tint}”, which is not there."
        yield Misdeclared(f"{said} {_known(fields)}", kind, kind.tint)


def _template(what: str, template: str, names: set[str], place: tuple[Any, ...]) -> Wrong:
    """A template may name only these; `what` says whose it is."""
    try:
        found = [name for _, name, _, _ in Formatter().parse(template) if name is not None]
    except (ValueError, TypeError) as error:
        said = f"{what} is no template: {error}. Write {{{{ and }}}} for braces that are meant so."
        yield Misdeclared(said, *place)
        return
    for name in found:
        if re.split(r"[.\[]", name)[0] not in names:
            said = f"{what} names {{{name}}}, which is not there. {_known(names)}"
            yield Misdeclared(said, *place)


def _fields(protocol: Kind) -> Wrong:
    for role in _roles(protocol):
        name = role.__name__
        for field, value in vars(role).items():
            if isinstance(value, (Durable, Buffered, Ghost)):
                said = f"`{field}` of {name} has no type, so it is no field."
                yield Misdeclared(f"{said} Write `{field}: int = durable(0)`.", role, field)
            elif field in CONTEXT:
                said = f"`{field}` of {name} is what the kernel tells each node."
                yield Misdeclared(f"{said} Choose another name.", role, field)
        for one in role.fields:
            if hasattr(Node, one.name):
                said = f"A field of {name} cannot be called `{one.name}`: every node has that"
                yield Misdeclared(f"{said} attribute. Choose another name.", role, one.name)


# --- Handlers ----------------------------------------------------------------------------------


def _handlers(protocol: Kind) -> Wrong:
    """Two methods for one event, and methods that look like handlers without being one."""
    kinds = {kind.__name__ for kind in protocol.messages}
    for role in _roles(protocol):
        seen: dict[object, str] = {}
        for name, method in vars(role).items():
            for event in _events(method):
                if event in seen:
                    said = f"{role.__name__} handles {_event(event)} in `{seen[event]}` and in"
                    yield Misdeclared(f"{said} `{name}`. Keep one of them.", role, name)
                seen[event] = name
            if isfunction(method) and not hasattr(method, MARK) and not name.startswith("_"):
                kind = _received(method)
                if kind in kinds and kind not in role.handlers.messages:
                    said = f"`{name}` takes the message {kind}, but nothing calls it."
                    yield Misdeclared(f"{said} Write `@upon({kind})` above it.", role, name)
                elif any(hasattr(vars(base).get(name), MARK) for base in role.__mro__[1:]):
                    said = f"`{name}` replaces a handler of the role's base class, but is none."
                    yield Misdeclared(f"{said} Repeat the decorator above it.", role, name)


def _events(method: Any) -> Iterator[tuple[str, object]]:
    for event, *about in getattr(method, MARK, ()):
        if event in ("upon", "timeout"):
            yield from ((event, getattr(one, "kind", one)) for one in about[0])
        elif event != "request":
            yield event, about[0] if about else ""


def _event(event: tuple[str, object]) -> str:
    what, name = event
    words = {"upon": f"the message {name}", "timeout": f"the timer “{name}”"}
    return words.get(what, f"round {name}" if what == "round" else f"the event `{what}`")


def _received(method: Any) -> str:
    """The class of the last argument of `def f(self, sender, message: Ping)`, as it is written."""
    names = method.__code__.co_varnames[: method.__code__.co_argcount]
    if len(names) != 3 or names[1] != "sender":
        return ""
    hint = method.__annotations__.get(names[2], "")
    return hint if isinstance(hint, str) else getattr(hint, "__name__", "")


def _signatures(protocol: Kind) -> Wrong:
    for role in _roles(protocol):
        for name, method in vars(role).items():
            for event, *about in getattr(method, MARK, ()):
                if event == "request":
                    count, form = len(about[1]), ", ".join(["self", *about[1]])
                else:
                    count, form = ARGUMENTS[event]
                    if event == "timeout" and len(about[0]) > 1:
                        count, form = 1, "self, timer"
                if unwrap(method).__code__.co_flags & NOT_PLAIN:
                    said = f"The handler `{name}` of {role.__name__} must be a plain function"
                    yield Misdeclared(f"{said}, without `yield` and `async`.", role, name)
                if not _takes(method, count):
                    said = f"The handler `{name}` of {role.__name__} takes other arguments than its"
                    said = f"{said} event brings. Write `def {name}({form})`."
                    yield Misdeclared(said, role, name)
    for one in protocol.properties:
        if not _takes(one.judge, 1):
            said = f"The property `{one.name}` must take the view."
            said = f"{said} Write `def {one.name}(self, view)`."
            yield Misdeclared(said, protocol, one.name)


def _takes(function: Any, count: int) -> bool:
    """Whether it can be called with `self` and so many arguments."""
    code = getattr(unwrap(function), "__code__", None)
    if code is None:
        return True
    most = code.co_argcount - 1
    least = most - len(function.__defaults__ or ())
    return least <= count and (count <= most or bool(code.co_flags & 0x04))  # *args


def _narrations(protocol: Kind) -> Wrong:
    """A handler's docstring is a template over the node's fields and the event's."""
    fields = {kind.kind: {one.name for one in kind.fields} for kind in protocol.messages}
    for role in _roles(protocol):
        own = {"self", *role.field_numbers}
        for name, method in vars(role).items():
            for event, *about in getattr(method, MARK, ()):
                told: list[set[str]] = [set()]
                if event == "upon":
                    told = [{"sender"} | fields[k.kind] for k in about[0] if k.kind in fields]
                elif event in ("request", "round"):
                    told = [set(about[1]) if event == "request" else {"round"}]
                for names in told:
                    said = f"The docstring of the handler `{name}`"
                    for wrong in _template(said, method.__doc__ or "", own | names, (role, name)):
                        yield _undeclared_field(role, method.__doc__, own | names) or wrong


def _undeclared_field(role: type, template: str, known: set[str]) -> Misdeclared | None:
    """The real mistake, if a template names an attribute that a method such as `__init__` sets."""
    for name, method in vars(role).items():
        for step in get_instructions(method) if isfunction(method) else ():
            field = step.argval
            if step.opname == "STORE_ATTR" and field not in known and f"{{{field}}}" in template:
                said = (
                    f"`{name}` sets `self.{field}`, which is no field of {role.__name__}. Declare"
                )
                said = f"{said} it in the class, with a type and a default: `{field}: int = 0`."
                return Misdeclared(said, role, name)
    return None


CALLS: Final = re.compile(
    r"\.(set_timer|set_chance|cancel_timer|mutated)\(\s*(?:\"([^\"]*)\"|'([^']*)')"
)


def _calls(protocol: Kind) -> Wrong:
    """Timers without a handler, and mutations that are not declared."""
    roles = _classes(protocol, Node)
    timers = {written_name(name) for role in roles for name in role.handlers.timers}
    mutations = {name for one in _in_same_file(protocol) for name in one.mutations}
    calls = (
        (module, call, name or other)
        for module in modules_with(protocol.__module__)
        for call, name, other in dict.fromkeys(CALLS.findall(source(module.__name__)))
    )
    for module, call, asked in calls:
        known = mutations if call == "mutated" else timers
        if asked not in known and (line := _line_of_call(module, call, asked)):
            if call == "mutated":
                said = f'`mutated("{asked}")` asks for a mutation that is not in `mutations`.'
                said = f"{said} {_known(known)}"
            else:
                said = f'`{call}("{asked}")` names a timer that no method handles.'
                said = f'{said} Write `@timeout("{asked}")` above the method that it calls.'
            yield ProtocolMistake(said, place_of(module)[0], line)


def _line_of_call(module: ModuleType, call: str, name: str) -> int:
    """The line of that call; 0 where the text only looks like one, in a comment for example."""
    for node in ast.walk(ast.parse(source(module.__name__))):
        match node:
            case ast.Call(func=ast.Attribute(attr=attr), args=[ast.Constant(value=value), *_]):
                if (attr, value) == (call, name):
                    return node.lineno
    return 0


def _properties(protocol: Kind) -> Wrong:
    for one in protocol.properties:
        if hasattr(Protocol, one.name):
            said = f"A property cannot be called `{one.name}`: every protocol has that attribute."
            yield Misdeclared(f"{said} Choose another name.", protocol, one.name)
    for view in protocol.state_views:
        if hasattr(Protocol, view.name):
            said = f"A view cannot be called `{view.name}`: every protocol has that attribute."
            yield Misdeclared(f"{said} Choose another name.", protocol, view.name)


# --- Nodes -------------------------------------------------------------------------------------


def _seats(protocol: Kind) -> Wrong:
    """With the default parameters."""
    try:
        made = protocol()
    except Refused as refused:
        said = f"The defaults of the parameters do not fit each other: {refused}"
        yield Misdeclared(said, protocol, "check")
        return
    seats: Any = made.seats()
    if type(seats) not in (list, tuple) or not all(isinstance(one, Seat) for one in seats):
        said = "`seats()` must return a list with a Seat for each node."
        yield Misdeclared(said, protocol, "seats")
    elif not seats:
        yield Misdeclared("`seats()` returns no node.", protocol, "seats")
    for seat in seats:
        yield from _seat(protocol, seat)
    budget: Any = made.tolerates()
    if not isinstance(budget, Budget):
        yield Misdeclared("`tolerates()` must return a Budget.", protocol, "tolerates")
    elif not (_are_faults(budget.counting) and _are_faults(budget.free)):
        said = "The faults in a Budget must be sets. Write `Budget(1, faults(Fault.CRASH))`."
        yield Misdeclared(said, protocol, "tolerates")
    for place in made.places.values():
        place.fresh()


def _default_run(protocol: Kind) -> Wrong:
    """The scenario that a bare link opens."""
    try:
        parse_scenario(f"{protocol.slug()}/?", lambda _: protocol)
    except Refused as refused:
        said = f"{protocol.__name__} cannot run with its default parameters: {refused}"
        yield _reason(refused, said, protocol)


def _free_play(protocol: Kind) -> Wrong:
    for name, one in vars(protocol).items():
        if not isinstance(one, FreePlay):
            continue
        if (strategies := protocol.strategies()) and one.strategy not in strategies:
            said = f"There is no strategy “{one.strategy}”. {_known(strategies)}"
            yield Misdeclared(said, protocol, name)
        try:
            parse_scenario(f"{protocol.slug()}/?{one.query}", lambda _: protocol)
        except Refused as refused:
            said = f"The query of free play is not a scenario: {refused}"
            yield _reason(refused, said, protocol, name)


def _usual_requests(protocol: Kind) -> Wrong:
    args = {r.name: r.args for role in protocol.roles for r in role.handlers.requests.values()}
    for name, one in vars(protocol).items():
        if not isinstance(one, UsualRequest):
            continue
        if one.request not in args:
            said = f"No role has the request “{one.request}”. {_known(args)}"
            yield Misdeclared(said, protocol, name)
        for unknown in sorted(one.choices.keys() - args[one.request].keys()):
            said = f"The request “{one.request}” has no argument “{unknown}”."
            yield Misdeclared(f"{said} {_known(args[one.request])}", protocol, name)
        if not _takes(one.recipients, 1):
            said = f"`{name}` must take the view. Write `def {name}(self, view)`."
            yield Misdeclared(said, protocol, name)


def _lies(protocol: Kind) -> Wrong:
    taken = {NOTHING, "twins", person.__name__, *protocol.strategies()}
    for name, one in vars(protocol).items():
        if not isinstance(one, NamedLie | NoLie):
            continue
        roles: tuple[object, ...] = one.roles if isinstance(one, NamedLie) else (one.role,)
        for role in roles:
            if not (isinstance(role, type) and any(issubclass(r, role) for r in protocol.roles)):
                said = (
                    f"`{name}` is about {getattr(role, '__name__', repr(role))}, which is no role."
                )
                known = _known(each.__name__ for each in protocol.roles)
                yield Misdeclared(f"{said} {known}", protocol, name)
        if isinstance(one, NoLie):
            presets = [preset.name for preset in protocol.presets]
            if one.preset and one.preset not in presets:
                said = f"There is no preset “{one.preset}”. {_known(presets)}"
                yield Misdeclared(said, protocol, name)
        elif one.name in taken or not re.fullmatch(ID, one.name):
            said = f"A link cannot name the lie “{one.name}”. Use small letters, digits and _,"
            yield Misdeclared(f"{said} and none of {', '.join(sorted(taken))}.", protocol, name)
        elif not _takes(one.forge, 0):
            said = f"`{name}` must take only the lie. Write `def {name}(lie)`, without `self`."
            yield Misdeclared(said, protocol, name)


def _seat(protocol: Kind, seat: Seat) -> Wrong:
    given: object = seat.id
    if not (isinstance(given, str) and re.fullmatch(NODE, given)):
        said = f"A node has the id {seat.id!r}. Write a text of small letters and digits."
        yield Misdeclared(said, protocol, "seats")
    if seat.role not in protocol.roles:
        name = getattr(seat.role, "__name__", repr(seat.role))
        said = f"Node {seat.id} has the role {name}, which is missing from `roles`. Add it there."
        yield Misdeclared(said, protocol, "roles")
    for field in seat.fields:
        if field not in seat.role.field_numbers:
            said = f"Node {seat.id} starts with a value for “{field}”, which is no field of"
            said = f"{said} {seat.role.__name__}. {_known(seat.role.field_numbers)}"
            yield Misdeclared(said, protocol, "seats", field)


def _roles(protocol: Kind) -> Iterator[type[Node[Any]]]:
    """The roles, and those of their base classes that the protocol's file defines."""
    own = _own_classes(protocol, Node)
    yield from dict.fromkeys([*protocol.roles, *own])


def _in_same_file(protocol: Kind) -> list[Kind]:
    """This protocol, and the others of its file whose messages and mutations can be read."""
    known = _own_classes(protocol, Protocol)
    are_messages = _all_classes(Message)
    return [
        protocol,
        *(p for p in known if are_messages(p.messages) and _are_mutations(p.mutations)),
    ]


def _own_classes(protocol: Kind, kind: type[Any]) -> list[type[Any]]:
    """The classes of this kind that the protocol's file defines."""
    prefix = f"{protocol.__module__}."
    return [one for one in _classes(protocol, kind) if f"{one.__module__}.".startswith(prefix)]


def _classes(protocol: Kind, kind: type[Any]) -> list[type[Any]]:
    """All classes of this kind that the protocol's file knows."""
    known = (one for module in modules_with(protocol.__module__) for one in vars(module).values())
    found = dict.fromkeys(one for one in known if isinstance(one, type) and issubclass(one, kind))
    return [one for one in found if one is not kind]
