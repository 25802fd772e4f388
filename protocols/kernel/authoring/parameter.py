"""The parameters of a protocol, declared once; forms, checks and links are derived from them."""

from __future__ import annotations

import re
from collections.abc import Callable, Container
from fractions import Fraction
from typing import Any, Final, NamedTuple, cast

from protocols.kernel.common.errors import BadParameter, Misdeclared
from protocols.kernel.common.wording import quoted

DECIMAL_PLACES_MAX: Final = 6
RESERVED: Final = frozenset({"seed", "net", "loss", "fifo", "until", "do"})
STATE_MAX_CHARS: Final = 1_000
_STATE: Final = re.compile(r"[A-Za-z0-9_.-]*[A-Za-z0-9]")  # what a link carries unchanged


class StateText(NamedTuple):
    """What `given_state` declares besides its words."""

    read: Callable[[str], Any]
    example: str
    nodes: str
    unreachable: Callable[[Any], str | None] | None
    always_reachable: bool
    named: tuple[tuple[str, str], ...] = ()


class Parameter(NamedTuple):
    """One parameter: `type` is int, choice, switch (on or off) or decimal (0 … 1, kept as text).

    `added`: the protocol got it after links were shared. Links leave out its default value, so that
    they keep their text. `varied`: the values that a widened search tries besides the scenario's.
    `text`: a choice with this also takes an initial state as a text, which the protocol checks.
    """

    name: str
    label: str
    type: str
    default: Any
    lo: int | None = None
    hi: int | None = None
    choices: tuple[str, ...] = ()
    help: str = ""
    added: bool = False
    varied: tuple[Any, ...] = ()
    text: StateText | None = None

    def parse(self, text: str) -> Any:
        """The value written as `text`; raises BadParameter naming what is allowed and what came."""
        if self.type == "int":
            return whole_number(self.name, text, self.lo or 0, self.hi)
        if self.type == "decimal":
            return probability(self.name, text)
        if self.is_text(text):
            return self._state(text)
        allowed = ("0", "1") if self.type == "switch" else self.choices
        if text not in allowed:
            raise BadParameter(
                f"{self.name}={text} is not known.", f"Allowed: {', '.join(allowed)}."
            )
        return text == "1" if self.type == "switch" else text

    def print(self, value: Any) -> str:
        """The value as a link writes it."""
        return str(int(value)) if self.type == "switch" else str(value)

    def is_text(self, value: Any) -> bool:
        """Whether the value is a state that the protocol must read, and not one of the choices."""
        return self.text is not None and value not in self.choices

    def state_of(self, value: Any) -> str | None:
        """The text for `read`: the value itself, or the text that this word stands for."""
        if self.text is None:
            return None
        return str(value) if self.is_text(value) else dict(self.text.named).get(value)

    def text_hint(self) -> str:
        """What to write for a given state."""
        assert self.text is not None
        words = f", or one of {', '.join(self.choices)}" if self.choices else ""
        return f"Write a text like {self.text.example}{words}."

    def _state(self, typed: str) -> str:
        """With hyphens, also where commas or spaces were typed instead."""
        separator = next((one for one in "-," if one in typed), None)
        text = "-".join(part.strip() for part in typed.split(separator))
        if len(text) > STATE_MAX_CHARS:
            reason = f"it has {len(text)} characters, and at most {STATE_MAX_CHARS} fit"
        elif not _STATE.fullmatch(text):
            reason = "use only letters, digits, dots and hyphens, and end with a letter or a digit"
        else:
            return text
        said = f"{self.name}={shortened(typed)} is not allowed: {reason}."
        raise BadParameter(said, self.text_hint())


def param(
    default: int,
    *,
    lo: int,
    hi: int,
    label: str = "",
    help: str = "",
    added: bool = False,
    varied: tuple[int, ...] = (),
) -> int:
    """A whole number from lo to hi. A widened search also tries the values in `varied`."""
    values = checked_varied(varied, range(lo, hi + 1), f"whole numbers from {lo} to {hi}")
    return cast(int, Parameter("", label, "int", default, lo, hi, (), help, added, values))


def choice(
    *choices: str,
    label: str = "",
    help: str = "",
    added: bool = False,
    varied: tuple[str, ...] = (),
) -> str:
    """One of several words; the first is the default. A widened search also tries `varied`."""
    values = checked_varied(varied, choices, "the parameter's choices")
    made = Parameter("", label, "choice", choices[0], None, None, choices, help, added, values)
    return cast(str, made)


def switch(
    default: bool,
    *,
    label: str = "",
    help: str = "",
    added: bool = False,
    varied: tuple[bool, ...] = (),
) -> bool:
    """On (1) or off (0). A widened search also tries the values in `varied`."""
    values = checked_varied(varied, (False, True), "True and False")
    return cast(bool, Parameter("", label, "switch", default, None, None, (), help, added, values))


def decimal(default: str, *, label: str = "", help: str = "", added: bool = False) -> str:
    """A decimal fraction from 0 to 1, stored as text, because a float could differ between
    machines.
    """
    return cast(str, Parameter("", label, "decimal", default, 0, 1, (), help, added))


def checked_varied(given: object, allowed: Container[object], words: str) -> tuple[Any, ...]:
    """The values of `varied`; raises Misdeclared unless all are allowed."""
    if isinstance(given, tuple | list) and all(one in allowed for one in given):
        return tuple(given)
    raise Misdeclared(f"`varied` must be a tuple of {words}, not {quoted(given)}.")


def whole_number(name: str, text: str, lo: int, hi: int | None) -> int:
    """A whole number within bounds, written without sign or leading zeros."""
    allowed = f"a whole number from {lo} to {hi}" if hi is not None else f"a whole number from {lo}"
    plain = text.isascii() and text.isdigit() and len(text) <= 20 and str(int(text)) == text
    if not plain or int(text) < lo or (hi is not None and int(text) > hi):
        raise BadParameter(f"{name}={shortened(text)} is not allowed.", f"{name} is {allowed}.")
    return int(text)


def probability(name: str, text: str) -> str:
    """A decimal fraction from 0 to 1 in its shortest form: 0.50 becomes 0.5."""
    before, dot, after = text.partition(".")
    plain = before in ("0", "1") and (not dot or (after.isascii() and after.isdigit()))
    if not plain or len(after) > DECIMAL_PLACES_MAX or Fraction(text) > 1:
        hint = f"{name} is a decimal from 0 to 1, with at most {DECIMAL_PLACES_MAX} places."
        raise BadParameter(f"{name}={shortened(text)} is not allowed.", hint)
    return f"{before}.{after}".rstrip("0").rstrip(".") if dot else text


def shortened(text: str) -> str:
    """A value as a refusal quotes it."""
    return text if len(text) <= 40 else f"{text[:40]}…"
