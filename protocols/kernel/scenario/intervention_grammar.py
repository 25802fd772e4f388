"""The grammar of `do=`: how a link writes an intervention, and how it is parsed."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Final

from protocols.kernel.common import names
from protocols.kernel.common.errors import LimitReached, Malformed
from protocols.kernel.common.limits import clock_speed_max, copies_max, ticks_max
from protocols.kernel.common.twins import SUFFIX
from protocols.kernel.scenario import intervention as do

NODE: Final = r"[a-z0-9]+"
LIFELINE: Final = rf"{NODE}(?:{SUFFIX})?"
"""a node or its second copy; the validation says where only a node is allowed"""
ID: Final = names.ID
LIT: Final = r"[A-Za-z0-9_.-]+"
KIND: Final = r"[A-Z][A-Za-z0-9]*"
MSG: Final = rf"{LIFELINE}~{LIFELINE}\.{KIND}(?:\.[1-9][0-9]*)?"
COPY: Final = rf"{MSG}(?:\*(?:[2-9]|[1-9][0-9]+))?"
TIMER: Final = rf"{LIFELINE}\.{ID}(?:\.[1-9][0-9]*)?"
INT: Final = r"(?:0|[1-9][0-9]*)"
ARGS: Final = rf"{ID}={LIT}(?:,{ID}={LIT})*"
GROUP: Final = rf"{LIFELINE}(?:,{LIFELINE})*"
GROUPS: Final = rf"{GROUP}(?:~{GROUP}|(?:/{GROUP})+)"
LAG_MAX: Final = 1_000
"""ticks, as for the delays of the network"""
NUMBER_MAX_DIGITS: Final = 640
"""in the name of a message, timer or choice; Python may refuse to convert a longer number"""
Build = Callable[[re.Match[str]], do.Intervention]

GRAMMAR: Final[dict[str, tuple[str, str, Build]]] = {
    "drop": ("drop:MESSAGE", rf"drop:({COPY})", lambda m: do.Drop(_name(m[1]))),
    "delay": (
        "delay:MESSAGE:TICKS",
        rf"delay:({COPY}):({INT})",
        lambda m: do.Delay(_name(m[1]), _tick(m[2])),
    ),
    "deliver": (
        "deliver:MESSAGE@TICK",
        rf"deliver:({COPY})@({INT})",
        lambda m: do.Deliver(_name(m[1]), _tick(m[2])),
    ),
    "lag": (
        "lag:A~B:TICKS[:KIND] (one way) or lag:A/B:TICKS[:KIND] (both ways)",
        rf"lag:({GROUPS}):({INT})(?::({KIND}))?",
        lambda m: do.Lag(_groups(m[1]), "~" in m[1], _lag(m[2]), m[3] or ""),
    ),
    "copy": (
        "copy:MESSAGE[:COUNT]",
        rf"copy:({MSG})(?::([1-9]))?",
        lambda m: do.Copy(_name(m[1]), int(m[2] or 1)),
    ),
    "say": (
        "say:MESSAGE:FIELD=VALUE,… or say:MESSAGE:nothing or say:MESSAGE:LIE",
        rf"say:({MSG}):(?:({ARGS})|({ID}))",
        lambda m: _say(_name(m[1]), m[2], m[3]),
    ),
    "crash": (
        "crash:NODE@TICK or crash:NODE@MESSAGE",
        rf"crash:({LIFELINE})@(?:({INT})|({MSG}))",
        lambda m: do.Crash(m[1], _tick(m[2] or "0"), _name(m[3] or "")),
    ),
    "recover": (
        "recover:NODE@TICK",
        rf"recover:({LIFELINE})@({INT})",
        lambda m: do.Recover(m[1], _tick(m[2])),
    ),
    "pause": (
        "pause:NODE@FROM-TO",
        rf"pause:({LIFELINE})@({INT})-({INT})",
        lambda m: do.Pause(m[1], _tick(m[2]), _tick(m[3])),
    ),
    "traitor": (
        "traitor:NODE:STRATEGY[@TICK]",
        rf"traitor:({LIFELINE}):({ID})(?:@({INT}))?",
        lambda m: do.Traitor(m[1], m[2], _tick(m[3] or "0")),
    ),
    "cut": (
        "cut:A,B/C,D@TICK (both ways) or cut:A~C@TICK (one way)",
        rf"cut:({GROUPS})@({INT})",
        lambda m: do.Cut(_groups(m[1]), "~" in m[1], _tick(m[2])),
    ),
    "hold": (
        "hold:A,B/C,D@TICK (both ways) or hold:A~C@TICK (one way)",
        rf"hold:({GROUPS})@({INT})",
        lambda m: do.Hold(_groups(m[1]), "~" in m[1], _tick(m[2])),
    ),
    "heal": ("heal@TICK", rf"heal@({INT})", lambda m: do.Heal(_tick(m[1]))),
    "fire": (
        "fire:NODE.TIMER[.K]@TICK or fire:NODE.TIMER.running@TICK",
        rf"fire:(?:({TIMER})|({LIFELINE})\.({ID})\.{do.RUNNING})@({INT})",
        lambda m: (
            do.Fire(_name(m[1]), _tick(m[4])) if m[1] else do.FireRunning(m[2], m[3], _tick(m[4]))
        ),
    ),
    "choose": (
        "choose:NODE.COIN[.K]:OUTCOME",
        rf"choose:({TIMER}):({LIT})",
        lambda m: do.Choose(_name(m[1]), m[2]),
    ),
    "request": (
        "request:NODE:REQUEST[:ARG=VALUE,…]@TICK",
        rf"request:({LIFELINE}):({ID})(?::({ARGS}))?@({INT})",
        lambda m: do.Request(m[1], m[2], _args(m[3]) if m[3] else (), _tick(m[4])),
    ),
    "powerloss": (
        "powerloss:NODE@TICK or powerloss:NODE@MESSAGE",
        rf"powerloss:({LIFELINE})@(?:({INT})|({MSG}))",
        lambda m: do.PowerLoss(m[1], _tick(m[2] or "0"), _name(m[3] or "")),
    ),
    "wipe": ("wipe:NODE@TICK", rf"wipe:({LIFELINE})@({INT})", lambda m: do.Wipe(m[1], _tick(m[2]))),
    "clock": (
        "clock:NODE:PERCENT@TICK",
        rf"clock:({LIFELINE}):({INT})@({INT})",
        lambda m: do.Clock(m[1], _speed(m[2]), _tick(m[3])),
    ),
    "twin": (
        "twin:NODE:A,B/C,D@TICK",
        rf"twin:({LIFELINE}):({GROUP})?/({GROUP})?@({INT})",
        lambda m: do.Twin(m[1], (_side(m[2]), _side(m[3])), _tick(m[4])),
    ),
}
PATTERNS: Final = {kind: re.compile(pattern) for kind, (_, pattern, _) in GRAMMAR.items()}


def parse_intervention(text: str) -> do.Intervention:
    """Parses the value of one `do=`. Raises Malformed with the expected form."""
    kind = re.split(r"[:@]", text, maxsplit=1)[0]
    if kind not in GRAMMAR:
        raise Malformed(f"do={_short(text)} is no intervention.", f"Known: {', '.join(GRAMMAR)}.")
    form, _, build = GRAMMAR[kind]
    match = PATTERNS[kind].fullmatch(text)
    if match is None:
        raise Malformed(f"do={_short(text)} cannot be read.", f"It is written {form}.")
    return build(match)


def _short(text: str) -> str:
    return text if len(text) <= 60 else f"{text[:60]}…"


def _name(text: str) -> str:
    """The canonical name, without a `.1` at the end."""
    if re.search(rf"\.[0-9]{{{NUMBER_MAX_DIGITS + 1}}}", text):
        said = f"The number in {_short(text)} is too long."
        raise LimitReached(said, f"At most {NUMBER_MAX_DIGITS} digits.")
    base, star, copy = text.partition("*")
    return base.removesuffix(".1") + star + copy


def _tick(text: str) -> int:
    if len(text) > 9 or int(text) > ticks_max:
        raise LimitReached(f"Tick {_short(text)} is too late.", f"The last tick is {ticks_max}.")
    return int(text)


def _lag(text: str) -> int:
    if len(text) > 9 or not 1 <= int(text) <= LAG_MAX:
        said = f"A message cannot take {_short(text)} ticks."
        raise LimitReached(said, f"From 1 to {LAG_MAX} ticks.")
    return int(text)


def _speed(text: str) -> int:
    if len(text) > 9 or not 1 <= int(text) <= clock_speed_max:
        said = f"A clock cannot run at {_short(text)} % of real speed."
        raise LimitReached(said, f"From 1 to {clock_speed_max} %.")
    return int(text)


def _say(message: str, fields: str | None, lie: str) -> do.Say:
    if fields:
        return do.Say(message, _args(fields))
    return do.Say(message, None) if lie == do.NOTHING else do.Say(message, (), lie)


def _args(text: str) -> do.Args:
    pairs = tuple(pair.partition("=")[::2] for pair in text.split(","))
    if len({name for name, _ in pairs}) != len(pairs):
        raise Malformed(f"{_short(text)} names an argument twice.", "Once each.")
    return pairs


def _groups(text: str) -> tuple[tuple[str, ...], ...]:
    return tuple(tuple(group.split(",")) for group in re.split("[~/]", text))


def _side(text: str | None) -> tuple[str, ...]:
    return tuple(text.split(",")) if text else ()


assert copies_max == 9, "the grammar writes the number of copies with one digit"
