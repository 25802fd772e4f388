"""Runs one handler of one node: a pure function of the state and the event.

The simulation and all searches use `run_handler`.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from functools import cache
from string import Formatter
from typing import Any, NamedTuple

from protocols.kernel.authoring.handler import (
    Handlers,
    Received,
    Requested,
    Rounded,
    Started,
    Stimulus,
    TimedOut,
)
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.node import Desk, Effect, Node, State
from protocols.kernel.authoring.seat import Place
from protocols.kernel.common.author_lines import first_line, line_of_change
from protocols.kernel.common.errors import ProtocolMistake
from protocols.kernel.common.names import written_name
from protocols.kernel.common.values import ATOMS, freeze_again, new_tuple, spoken


class Outcome(NamedTuple):
    """The result of a handler; always the same for the same state and event."""

    state: State
    changed: tuple[tuple[str, Hashable], ...]
    effects: tuple[Effect, ...]
    why: str
    rule: str
    text: str


def run_handler(
    place: Place, state: State, stimulus: Stimulus, outcomes: tuple[Hashable, ...] = ()
) -> Outcome | None:
    """Runs the handler of `stimulus`; None where the role has none.

    Raises `Toss` when the handler needs more random choices than `outcomes` holds.
    """
    method, args = handler_for(place.seat.role.handlers, stimulus)
    if method is None:
        return None
    desk = Desk(outcomes, stimulus.clock if type(stimulus) is TimedOut else 0)
    node = place.thawed(state, desk)
    method(node, *args)
    after, changed = _refrozen(node, state, method)
    said = desk.said or _narration(method, place, stimulus, after)
    return new_tuple(Outcome, (after, changed, tuple(desk.effects), desk.why, desk.rule, said))


def _refrozen(
    node: Node[Any], state: State, method: Callable[..., None]
) -> tuple[State, tuple[tuple[str, Hashable], ...]]:
    """The state after a handler, and the changed fields; only fields that it read are compared."""
    after, changed, held = list(state), [], node.__dict__
    for name, number in node.field_numbers.items():
        old = state[number]
        new = held.get(name, old)
        if new is old:
            continue
        if type(new) not in ATOMS:
            try:
                new = freeze_again(new, old)
            except TypeError as error:
                place = line_of_change(name, method, type(node))
                raise ProtocolMistake(f"The field `{name}`: {error}.", *place) from error
        if new is not old and new != old:
            after[number] = new
            changed.append((name, new))
    return (tuple(after), tuple(changed)) if changed else (state, ())


def handler_for(
    handlers: Handlers, stimulus: Stimulus
) -> tuple[Callable[..., None] | None, tuple[Any, ...]]:
    """The handler and its arguments."""
    if isinstance(stimulus, Received):
        return handlers.messages.get(stimulus.message.kind), stimulus
    if isinstance(stimulus, TimedOut):
        return handlers.timers.get(stimulus.timer), ()
    if isinstance(stimulus, Rounded):
        return handlers.rounds.get(stimulus.number) or handlers.rounds.get(0), stimulus
    if isinstance(stimulus, Requested):
        method = handlers.requests[stimulus.request].method
        return method, tuple(value for _, value in stimulus.args)
    return handlers.started if isinstance(stimulus, Started) else handlers.recovered, ()


def context_of(place: Place, stimulus: Stimulus) -> str:
    """The handler, the node and the event, for the sentence about a mistake."""
    node, method = f"node {place.seat.id}", handler_for(place.seat.role.handlers, stimulus)[0]
    match stimulus:
        case Received(sender, message):
            event = f"{node} receives {message!r:.200} from node {sender}"
        case TimedOut(timer):
            event = f"the timer “{written_name(timer)}” of {node} fires"
        case Requested(request, args):
            given = ", ".join(f"{name}={value}" for name, value in args)
            event = f"{node} receives the request `{request}({given})`"
        case Rounded(number, _):
            event = f"{node} begins round {number}"
        case _:
            event = f"{node} {'starts' if isinstance(stimulus, Started) else 'restarts'}"
    return f"in the handler `{getattr(method, '__name__', '')}`, when {event}"


def _narration(method: Callable[..., None], place: Place, stimulus: Stimulus, state: State) -> str:
    """The handler's docstring with its names filled in: titles for `self` and `sender`, otherwise
    the message's field or the node's field of that name.
    """
    template, names = _template(method)
    numbers = place.seat.role.field_numbers
    heard = _positions(type(stimulus.message)) if isinstance(stimulus, Received) else {}
    said: dict[str, str] = {}
    for name in names:
        if name == "self":
            said[name] = place.seat.title
        elif name == "sender" and isinstance(stimulus, Received):
            said[name] = place.titles[stimulus.sender]
        elif name in heard and isinstance(stimulus, Received):
            said[name] = spoken(stimulus.message[heard[name]])
        elif name in numbers:
            said[name] = spoken(state[numbers[name]])
        else:
            try:
                said[name] = spoken(_word(stimulus, name))
            except KeyError:
                raise _no_template(method, f"there is no {{{name}}}") from None
    try:
        return template.format_map(said)
    except (ValueError, KeyError, IndexError) as error:
        raise _no_template(method, str(error)) from error


def _word(stimulus: Stimulus, name: str) -> Hashable:
    """What a docstring may quote of another event than a message: an argument, the round."""
    words: dict[str, Hashable] = {}
    if isinstance(stimulus, Requested):
        words = dict(stimulus.args)
    elif isinstance(stimulus, Rounded):
        words = {"round": stimulus.number}
    return words[name]


def _no_template(method: Callable[..., None], problem: str) -> ProtocolMistake:
    said = f"The docstring of the handler `{method.__name__}` cannot be filled in: {problem}."
    return ProtocolMistake(said, *first_line(method))


@cache
def _positions(kind: type[Message]) -> dict[str, int]:
    """Where each field is in a message of this kind."""
    return {field.name: place for place, field in enumerate(kind.fields, start=1)}


@cache
def _template(method: Callable[..., None]) -> tuple[str, tuple[str, ...]]:
    """The docstring in one line, and the names in it."""
    template = " ".join((method.__doc__ or "").split())
    return template, tuple(name for _, name, _, _ in Formatter().parse(template) if name)
