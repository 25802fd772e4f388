"""The parameters of a protocol, declared once; forms, checks and links are derived from them."""

from __future__ import annotations

from collections.abc import Container
from fractions import Fraction
from typing import Any, Final, NamedTuple, cast

from protocols.kernel.common.errors import BadParameter, Misdeclared
from protocols.kernel.common.wording import quoted

DECIMAL_PLACES_MAX: Final = 6
RESERVED: Final = frozenset({"seed", "net", "loss", "fifo", "until", "do"})


class Parameter(NamedTuple):
    """One parameter: `type` is int, choice, switch (on or off) or decimal (0 … 1, kept as text).

    `added`: the protocol got it after links were shared. Links leave out its default value, so that
    they keep their text. `varied`: the values that a widened search tries besides the scenario's.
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

    def parse(self, text: str) -> Any:
        """The value written as `text`; raises BadParameter naming what is allowed and what came."""
        if self.type == "int":
            return whole_number(self.name, text, self.lo or 0, self.hi)
        if self.type == "decimal":
            return probability(self.name, text)
        allowed = ("0", "1") if self.type == "switch" else self.choices
        if text not in allowed:
            raise BadParameter(
                f"{self.name}={text} is not known.", f"Allowed: {', '.join(allowed)}."
            )
        return text == "1" if self.type == "switch" else text

    def print(self, value: Any) -> str:
        """The value as a link writes it."""
        return str(int(value)) if self.type == "switch" else str(value)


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
    values = _varied(varied, range(lo, hi + 1), f"whole numbers from {lo} to {hi}")
    return cast(int, Parameter("", label, "int", default, lo, hi, (), help, added, values))


def choice(
    *choices: str,
    label: str = "",
    help: str = "",
    added: bool = False,
    varied: tuple[str, ...] = (),
) -> str:
    """One of several words; the first is the default. A widened search also tries `varied`."""
    values = _varied(varied, choices, "the parameter's choices")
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
    values = _varied(varied, (False, True), "True and False")
    return cast(bool, Parameter("", label, "switch", default, None, None, (), help, added, values))


def decimal(default: str, *, label: str = "", help: str = "", added: bool = False) -> str:
    """A decimal fraction from 0 to 1, stored as text, because a float could differ between
    machines.
    """
    return cast(str, Parameter("", label, "decimal", default, 0, 1, (), help, added))


def _varied(given: object, allowed: Container[object], words: str) -> tuple[Any, ...]:
    if isinstance(given, tuple | list) and all(one in allowed for one in given):
        return tuple(given)
    raise Misdeclared(f"`varied` must be a tuple of {words}, not {quoted(given)}.")


def whole_number(name: str, text: str, lo: int, hi: int | None) -> int:
    """A whole number within bounds, written without sign or leading zeros."""
    allowed = f"a whole number from {lo} to {hi}" if hi is not None else f"a whole number from {lo}"
    plain = text.isascii() and text.isdigit() and len(text) <= 20 and str(int(text)) == text
    if not plain or int(text) < lo or (hi is not None and int(text) > hi):
        raise BadParameter(f"{name}={_short(text)} is not allowed.", f"{name} is {allowed}.")
    return int(text)


def probability(name: str, text: str) -> str:
    """A decimal fraction from 0 to 1 in its shortest form: 0.50 becomes 0.5."""
    before, dot, after = text.partition(".")
    plain = before in ("0", "1") and (not dot or (after.isascii() and after.isdigit()))
    if not plain or len(after) > DECIMAL_PLACES_MAX or Fraction(text) > 1:
        hint = f"{name} is a decimal from 0 to 1, with at most {DECIMAL_PLACES_MAX} places."
        raise BadParameter(f"{name}={_short(text)} is not allowed.", hint)
    return f"{before}.{after}".rstrip("0").rstrip(".") if dot else text


def _short(text: str) -> str:
    return text if len(text) <= 40 else f"{text[:40]}…"
