"""The conditions that goals, `Action.leads_to` and “Try this” put on a run.

The docstring of Action lists the forms. Goals allow only some of them.
"""

from __future__ import annotations

import json
import re
from functools import lru_cache
from typing import Final, NamedTuple

from protocols.kernel.common.errors import Malformed

CONDITIONS_KEPT: Final = 64  # “Try this” judges its conditions after each step
HOLDS: Final = frozenset({"holds", "witnessed"})
VIOLATED: Final = frozenset({"violated"})
DOES_NOT_HOLD: Final = frozenset({"violated", "pending"})
VIOLATED_OR_WITNESSED: Final = frozenset({"violated", "witnessed"})


class PropertyIs(NamedTuple):
    """The report gives the property one of these statuses."""

    name: str
    statuses: frozenset[str]


class FieldIs(NamedTuple):
    """A node's field has this text, or contains it; at the end of `tick`, or else of the run.

    With `underscores`, the text has `_` for each space.
    """

    node: str
    name: str
    text: str
    contains: bool = False
    tick: int | None = None
    underscores: bool = False

    def matches(self, value: object) -> bool:
        """Whether the condition accepts this value. Values other than texts are written as JSON."""
        text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
        if self.underscores:
            text = text.replace(" ", "_")
        return self.text in text if self.contains else self.text == text


class MessagesSent(NamedTuple):
    """So many messages were sent."""

    number: int


class MessageEvent(NamedTuple):
    """An event of this kind happened to the message at this tick."""

    tick: int
    kind: str
    message: str


Condition = PropertyIs | FieldIs | MessagesSent | MessageEvent


@lru_cache(CONDITIONS_KEPT)
def parse_condition(text: str, *, in_goal: bool = False) -> Condition:
    """Raises Malformed.

    A name alone means in a goal that the property is violated, and in `leads_to` that it holds.
    Links and protocol files rely on both.
    """
    if re.fullmatch(r"\w+", text):
        return PropertyIs(text, VIOLATED_OR_WITNESSED if in_goal else HOLDS)
    if found := re.fullmatch(r"(\w+)=(holds|violated)", text):
        return PropertyIs(found[1], HOLDS if found[2] == "holds" else VIOLATED)
    if found := re.fullmatch(r"not (\w+)", text):
        return PropertyIs(found[1], DOES_NOT_HOLD)
    if found := re.fullmatch(r"sent=([0-9]+)", text):
        return MessagesSent(int(found[1]))
    if found := re.fullmatch(r"tick ([0-9]+): (sent|delivered|dropped) (.+)", text):
        return MessageEvent(int(found[1]), f"message-{found[2]}", found[3])
    if found := re.fullmatch(r"(?:tick ([0-9]+): )?([^.=~ ]+)\.(\w+)([=~])(.*)", text):
        tick, node, name, operator, value = found.groups()
        at = None if tick is None else int(tick)
        return FieldIs(node, name, value, contains=operator == "~", tick=at, underscores=in_goal)
    hint = "Write PROPERTY=holds, PROPERTY=violated, NODE.FIELD=VALUE or sent=NUMBER."
    raise Malformed(f"“{text[:60]}” is not a condition.", hint)
