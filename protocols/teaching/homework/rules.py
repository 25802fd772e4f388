"""Reads and writes the rules of a challenge, which stand behind the # of its link."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from typing import Final, NamedTuple

from protocols import Scenario
from protocols.kernel.authoring.conditions import FieldIs
from protocols.kernel.common.author_lines import source
from protocols.kernel.common.errors import Malformed
from protocols.search.analysis.goals import read_goal
from protocols.teaching.lessons.tasks import allowed_faults

RULE_KEYS: Final = ("goal", "with", "locked")
PLAIN_VALUE: Final = re.compile(r"-?[0-9]{1,9}|true|false|null")


class Rules(NamedTuple):
    """`allowed` says how often each kind of fault may happen; no other may."""

    goal: str
    allowed: Counter[str]
    locked: bool

    @property
    def fragment(self) -> str:
        """As the page writes it: `goal=agreement&with=drop.1,crash.2&locked`."""
        faults = ",".join(f"{kind}.{most}" for kind, most in self.allowed.items())
        parts = (f"goal={self.goal}", faults and f"with={faults}", "locked" if self.locked else "")
        return "&".join(filter(None, parts))


def read_rules(fields: Mapping[str, str], scenario: Scenario) -> Rules:
    """`fields` are the keys and values of a fragment. Raises Malformed."""
    if not (goal := fields.get("goal")):
        raise Malformed("The link has no goal.", "A challenge's link has #goal=… at its end.")
    read_goal(goal, scenario)
    return Rules(goal, allowed_faults(fields.get("with", ""), scenario), "locked" in fields)


def free_text_in(rules: Rules, scenario: Scenario) -> list[str]:
    """The values in the goal that are no number, no node and no word in the code of that node.

    All else in valid rules is a name that the protocol declares.
    """
    places = scenario.protocol.places

    def is_known(one: FieldIs) -> bool:
        modules = {base.__module__ for base in places[one.node].seat.role.__mro__}
        code = " ".join(map(source, modules)).lower()
        words = {*places, *re.findall(r"\w+", code), *re.findall(r'"([\w.-]+)"', code)}
        return bool(PLAIN_VALUE.fullmatch(one.text)) or one.text.lower() in words

    conditions = read_goal(rules.goal, scenario)
    return [one.text for one in conditions if isinstance(one, FieldIs) and not is_known(one)]
