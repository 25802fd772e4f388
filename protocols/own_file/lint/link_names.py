"""Finds names and values that a link cannot carry, so that no scenario can refer to them."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any, Final, NamedTuple
from unicodedata import normalize

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.author_lines import place_of
from protocols.kernel.common.errors import ProtocolWarning
from protocols.kernel.common.values import text
from protocols.kernel.scenario.intervention_grammar import ID, KIND, LIT, NODE
from protocols.kernel.scenario.validation import choices
from protocols.own_file.lint.program import UNKNOWN, Program, last_name


class Form(NamedTuple):
    """What a name may look like: as a pattern, in words, and with what its words are joined."""

    pattern: str
    allowed: str
    joint: str


MESSAGE: Final = Form(KIND, "letters from A to Z and digits, beginning with a capital", "")
NAME: Final = Form(ID, "small letters from a to z, digits and `_`, beginning with a letter", "_")
NODE_ID: Final = Form(NODE, "small letters from a to z and digits", "")
VALUE: Final = Form(rf"{LIT}(?<![._])", "letters from A to Z and digits, with `_`, `.` or `-`", "-")
CHOICE: Final = VALUE._replace(pattern=r"[\w.:,/@*~=-]*[^\W_]")
"""The value of a parameter is not part of an intervention, so it may contain their separators."""


def link_names(protocol: type[Protocol]) -> Iterator[ProtocolWarning]:
    """The declared names: of messages, requests, parameters, bugs, strategies and nodes."""
    for what, name, form, place in _declared(protocol):
        if not re.fullmatch(form.pattern, name):
            yield ProtocolWarning(*place_of(*place), _advice(what, name, form))


def choice_outcomes(program: Program) -> Iterator[ProtocolWarning]:
    """The outcomes of `self.choose`, as far as the source shows them."""
    for call in program.every(ast.Call):
        if last_name(call.func) != "choose" or program.callees(call):
            continue
        given = dict(zip(("name", "options"), call.args, strict=False))
        given |= {one.arg: one.value for one in call.keywords if one.arg}
        for options in _constants(program, given.get("options")):
            outcomes = map(text, options) if isinstance(options, tuple | list) else ()
            for one in outcomes:
                if not re.fullmatch(VALUE.pattern, one):
                    yield program.warning(call, _advice("outcome", one, VALUE))
                    break


def _constants(program: Program, node: ast.expr | None) -> list[Any]:
    """The values that the source shows. In an f-string, `x` stands for each inserted value."""
    match node:
        case None:
            return []
        case ast.JoinedStr(values=parts):
            return ["".join(str(one.value) if type(one) is ast.Constant else "x" for one in parts)]
        case ast.Tuple(elts=items) | ast.List(elts=items):
            return [tuple(value for one in items for value in _constants(program, one))]
    nodes = [node, *(program.origins(node) if isinstance(node, ast.Name) else ())]
    return [value for value in map(program.value_of, nodes) if value is not UNKNOWN]


Declared = Iterator[tuple[str, str, Form, tuple[Any, ...]]]
"""what is named, its name, the allowed form, and the arguments of `place_of`"""


def _declared(protocol: type[Protocol]) -> Declared:
    for kind in protocol.messages:
        yield "message", kind.kind, MESSAGE, (kind,)
        for field in kind.fields if Fault.TRAITOR in protocol.faults else ():
            if field.domain and field.domain.values:
                yield "field", field.name, NAME, (kind, field.name)
                for value in field.domain.values:
                    yield "value", text(value), VALUE, (kind, field.name)
    yield from _events(protocol)
    for strategy in protocol.own_strategies:
        yield "strategy", strategy.name, NAME, (strategy.forge,)
    yield from _settings(protocol)
    for model in _variants(protocol):
        with suppress(Exception, SystemExit):  # a run with these parameters reports it
            yield from _nodes(model)


def _events(protocol: type[Protocol]) -> Declared:
    for role in protocol.roles:
        for name, request in role.handlers.requests.items():
            yield "request", name, NAME, (_owner(role, name), name)
            for argument in request.args:
                yield "argument", argument, NAME, (_owner(role, name), name)


def _settings(protocol: type[Protocol]) -> Declared:
    for name in protocol.mutations:
        yield "bug", name, CHOICE, (_owner(protocol, "mutations"), "mutations", name)
    for one in protocol.parameters:
        place = (_owner(protocol, one.name), one.name)
        yield "parameter", one.name, NAME, place
        for value in (value for value in one.choices if value not in protocol.mutations):
            yield "choice", str(value), CHOICE, (*place, value)


def _variants(protocol: type[Protocol]) -> Iterator[Protocol]:
    """The protocol with its defaults, and with one parameter at a time at its other extremes."""
    yield protocol()
    for one in protocol.parameters:
        extremes = {"int": (one.lo, one.hi), "switch": (not one.default,)}
        values: Iterable[Any] = extremes.get(one.type, one.choices)
        for value in values:
            with suppress(Exception, SystemExit):
                yield protocol(**{one.name: value})


def _nodes(model: Protocol) -> Declared:
    for node, place in model.places.items():
        yield "node", node, NODE_ID, (_owner(type(model), "seats"), "seats")
        role = place.seat.role
        for request in role.handlers.requests:
            for values in choices(place, request).values():
                for value in values:
                    yield "value", str(value), VALUE, (_owner(role, request), request, value)


def _owner(kind: type, attribute: str) -> type:
    return next((one for one in kind.__mro__ if attribute in vars(one)), kind)


def _advice(what: str, name: str, form: Form) -> str:
    spaced = re.sub("(?<=[a-z])(?=[A-Z])", " ", name).casefold()
    words = re.findall("[a-z0-9]+", normalize("NFKD", spaced).encode("ascii", "ignore").decode())
    better = form.joint.join(map(str.capitalize, words) if form is MESSAGE else words)
    example = f": `{better}`" if re.fullmatch(form.pattern, better) else ""
    said = f"Links and commands cannot always name the {what} “{name}”."
    return f"{said} Use {form.allowed}{example}."
