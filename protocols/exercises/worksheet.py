"""An exercise as its page shows it: the task, and the file around the missing lines."""

from __future__ import annotations

import re
from functools import cache
from importlib import import_module
from textwrap import dedent
from typing import Final, TypedDict

from protocols.exercises.exercise import exercise_of
from protocols.kernel import Protocol
from protocols.kernel.common.author_lines import source
from protocols.kernel.common.errors import Malformed
from protocols.kernel.declaration_checks import protocol_in

NAMES: Final = (
    "answer-the-ping",
    "deposit-once",
    "deliver-in-order",
    "relay-the-news",
    "lamport-clock",
    "bully-election",
    "reply-or-defer",
    "count-the-votes",
    "raft-vote",
    "raft-commit",
)
"""the exercises in tasks/, from the easiest to the hardest"""
GAP: Final = "# Write your answer here."
GAP_LINE: Final = re.compile(rf"^        {re.escape(GAP)} *\n", re.MULTILINE)
METHOD: Final = re.compile(r"^(?:    @.*\n)*    def ", re.MULTILINE)


class Worksheet(TypedDict):
    """JSON for the page. The file `main` consists of `before`, `gap` or an answer, and `after`.

    `given` is the end of `before`: the method's first lines, without the indentation of the class.
    `checks` has the titles of the presets and the searches, `query` is the first preset's.
    """

    name: str
    title: str
    topic: str
    task: str
    names: list[tuple[str, str]]
    hints: list[str]
    checks: list[str]
    query: str
    main: str
    before: str
    given: str
    gap: str
    after: str


def worksheet(protocol: type[Protocol]) -> Worksheet:
    """Raises Malformed if the protocol's file has no exercise, or not exactly one gap."""
    exercise = exercise_of(protocol)
    before, *rest = GAP_LINE.split(source(protocol.__module__))
    methods = list(METHOD.finditer(before))
    if len(rest) != 1 or not methods:
        raise Malformed(
            f"This file has {len(rest)} places for an answer.",
            f"End exactly one method with the line “{GAP}”, indented by 8 spaces.",
        )
    return Worksheet(
        name=protocol.slug(),
        title=exercise.title,
        topic=protocol.title,
        task=exercise.task,
        names=list(exercise.names.items()),
        hints=list(exercise.hints),
        checks=[one.title for one in protocol.presets] + [one.title for one in exercise.searches],
        query=protocol.presets[0].query if protocol.presets else "",
        main=f"library/{protocol.slug().replace('-', '_')}.py",
        before=before,
        given=dedent(before[methods[-1].start() :]),
        gap=GAP,
        after=rest[0],
    )


@cache
def worksheets() -> dict[str, Worksheet]:
    """Parley's own exercises by name, in their order."""
    modules = {name: f"protocols.exercises.tasks.{name.replace('-', '_')}" for name in NAMES}
    return {name: worksheet(protocol_in(import_module(path))) for name, path in modules.items()}
