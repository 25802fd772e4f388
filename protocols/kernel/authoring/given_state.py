"""The parameter that gives a protocol's initial state as a text, such as `logs=111-11222-1123`."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sized
from typing import Any, cast

from protocols.kernel.authoring.parameter import Parameter, StateText, checked_varied, shortened
from protocols.kernel.common.errors import BadParameter, Misdeclared
from protocols.kernel.common.wording import quantity


def given_state(
    *words: str,
    read: Callable[[str], Any],
    example: str,
    nodes: str = "",
    named: Mapping[str, str] | None = None,
    unreachable: Callable[[Any], str | None] | None = None,
    always_reachable: bool = False,
    label: str = "",
    help: str = "",
    added: bool = False,
    varied: tuple[str, ...] = (),
) -> str:
    """One of `words`, or any text that `read` accepts. The default is the first word, or `example`.

    `read(text)` raises ValueError with the reason for a malformed text. If it returns one item for
    each node, `nodes` names the parameter that follows from their number. `named` has the texts
    that some of the words stand for; such a word sets the number of nodes as its text does.

    With a violation, the page says that a typed state may be unreachable, unless it is
    `always_reachable`. It says that it is unreachable if `unreachable(protocol)` returns a reason.
    """
    if not all(map(callable, (read, unreachable or read))):
        raise Misdeclared("`read` and `unreachable` must be functions. Write `read=read_logs`.")
    texts = tuple(dict(named or {}).items())
    if not all(word in words and isinstance(text, str) for word, text in texts):
        raise Misdeclared('`named` gives texts for some of the words. Write `{"word": "1-0-0"}`.')
    values = checked_varied(varied, words, "the parameter's words")
    text = StateText(read, example, nodes, unreachable, always_reachable, texts)
    default = words[0] if words else example
    made = Parameter("", label, "choice", default, None, None, words, help, added, values, text)
    return cast(str, made)


def state_texts(
    parameters: Iterable[Parameter], values: Mapping[str, Any]
) -> list[tuple[Parameter, StateText]]:
    """The parameters whose value is a text for `read`, and not one of their words."""
    return [(one, one.text) for one in parameters if one.text and one.is_text(values[one.name])]


def given_states(
    parameters: Iterable[Parameter], values: Mapping[str, Any]
) -> list[tuple[Parameter, StateText]]:
    """As `state_texts`, and also those whose word stands for a text."""
    return [
        (one, one.text)
        for one in parameters
        if one.text and one.state_of(values[one.name]) is not None
    ]


def completed(parameters: tuple[Parameter, ...], given: Mapping[str, Any]) -> dict[str, Any]:
    """The value of each parameter: as given, as it follows from a state, or else its default.

    Raises BadParameter for a malformed state, and for a number of nodes that contradicts it.
    """
    values = {one.name: given.get(one.name, one.default) for one in parameters}
    counts = {one.name: one for one in parameters if one.type == "int"}
    fixed = set(given)
    for one, text in given_states(parameters, values):
        written = f"{one.name}={shortened(values[one.name])}"
        try:
            state = text.read(str(one.state_of(values[one.name])))
        except ValueError as error:
            said = f"{written} is not allowed: {str(error).rstrip('.')}."
            raise BadParameter(said, one.text_hint()) from None
        if not text.nodes:
            continue
        if text.nodes not in counts or not isinstance(state, Sized):
            raise Misdeclared(
                f"`nodes` of `{one.name}` must name a whole-number parameter, "
                "and `read` must return a list with one item for each node."
            )
        count, number = counts[text.nodes], len(state)
        describes = f"{written} describes {quantity(number, 'node')}"
        if not (count.lo or 0) <= number <= (count.hi or number):
            allowed = f"{describes}, but {count.lo} to {count.hi} are allowed."
            raise BadParameter(allowed, one.text_hint())
        if count.name in fixed and values[count.name] != number:
            hint = f"Leave out {count.name}: it follows from {one.name}."
            raise BadParameter(f"{describes}, but {count.name}={values[count.name]}.", hint)
        values[count.name] = number
        fixed.add(count.name)
    return values
