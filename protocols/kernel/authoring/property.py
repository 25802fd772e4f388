"""The properties of a protocol: safety, liveness and witnesses.

Safety must hold at every tick, liveness must be reached in the end, and a witness is a situation
that a preset shows.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from enum import StrEnum
from functools import wraps
from inspect import signature
from typing import Any, NamedTuple, Self

from protocols.kernel.authoring.node import Node
from protocols.kernel.common.errors import Misdeclared

Judge = Callable[[Any, "View"], str | None]
Premise = Callable[[Any, "View"], object]
Roles = tuple[type[Node[Any]], ...]


class Nature(StrEnum):
    """The three kinds of properties."""

    SAFETY = "safety"
    LIVENESS = "liveness"
    WITNESS = "witness"


class Property(NamedTuple):
    """A property: `name` is its identifier in links, `title` its textbook name (“Agreement”).

    `judge(protocol, view)` answers, at the end of each tick: safety: None, or one sentence saying
    what is wrong; liveness: None when reached, or what is still missing; witness: None, or one
    sentence saying what was seen.
    """

    name: str
    nature: Nature
    sentence: str
    judge: Judge
    ends: bool = False
    title: str = ""
    trusts: Roles = ()
    premise: Premise | None = None


class Violation(str):
    """The sentence about a violated property, and what contradicts: ids of nodes, or `node.field`.

    Parley shows the events that last changed these. For a plain sentence it takes the nodes whose
    titles the sentence contains. `cells` marks cells of the state views, each with a few words or
    with "". A cell is named `(row, column)`, in Intervals `(row, key)` and a Tally's subject
    `(row, phase)`; a row alone names its own cell, or else its last one. Words that begin with a
    small letter are shown after the title of the row. A block of a Dag is named by its key alone.

    In the diagram, a cell's words stand at the step that made it final, or else wrote it. For words
    about another step, `steps` maps the cell's name to the subject which that step changed last.
    """

    __slots__ = ("cells", "steps", "subjects")
    subjects: tuple[str, ...]
    cells: Mapping[Any, str]
    steps: Mapping[Any, str]

    def __new__(
        cls,
        sentence: str,
        *subjects: str,
        cells: Mapping[Any, str] | None = None,
        steps: Mapping[Any, str] | None = None,
    ) -> Self:
        """`Violation("1 and 2 differ", "1.decision", "2.decision")`."""
        made = super().__new__(cls, sentence)
        made.subjects, made.cells, made.steps = subjects, cells or {}, steps or {}
        return made


class View(NamedTuple):
    """The state of the run at the end of a tick, as a property reads it.

    `idle`: nothing more happens unless a fault, the end of a partition or a request causes it.
    `quiet`: idle, and none of these is planned.
    """

    nodes: dict[str, Node[Any]]
    down: frozenset[str]
    faulty: frozenset[str]
    traitors: frozenset[str]
    quiet: bool
    idle: bool

    def each[N: Node[Any]](self, role: type[N]) -> Iterator[N]:
        """All nodes of a role, in order."""
        return iter([node for node in self.nodes.values() if isinstance(node, role)])

    def up[N: Node[Any]](self, role: type[N]) -> list[N]:
        """The nodes of a role that are running and not traitors."""
        return self._without(role, self.down | self.traitors)

    def honest[N: Node[Any]](self, role: type[N]) -> list[N]:
        """The nodes of a role that are not traitors, also those that have crashed."""
        return self._without(role, self.traitors)

    def correct[N: Node[Any]](self, role: type[N]) -> list[N]:
        """The nodes of a role that have never crashed and are not traitors."""
        return self._without(role, self.faulty)

    def get[N: Node[Any]](self, node: str, role: type[N]) -> N:
        """One node by its id."""
        found = self.nodes[node]
        assert isinstance(found, role)
        return found

    def _without[N: Node[Any]](self, role: type[N], away: frozenset[str]) -> list[N]:
        nodes = [one for one in self.nodes.values() if isinstance(one, role)]
        return [one for one in nodes if one.id not in away] if away else nodes


TITLED = re.compile(r"([A-Z][\w-]*(?: [\w-]+){0,3}): (.)(.*)")


def _property(
    nature: Nature, sentence: str, title: str, *, ends: bool = False, premise: Premise | None = None
) -> Callable[[Judge], Property]:
    given: object = sentence  # the method itself, where an author forgets the sentence
    if not isinstance(given, str):
        said = f"@{nature} needs the property as a sentence."
        raise Misdeclared(f'{said} Write `@{nature}("At most one node leads")`.')
    if premise is not None and not _takes_two_arguments(premise):
        said = f"`premise` of @{nature} must be a function of the protocol and the view."
        raise Misdeclared(f"{said} Write `premise=lambda protocol, view: view.up(Server)`.")

    def decorate(judge: Judge) -> Property:
        name = judge.__name__
        found = TITLED.fullmatch(sentence)
        made = Property(name, nature, sentence, judge, ends, premise=premise)
        if not title and found:  # “Agreement: no two nodes decide differently”
            return made._replace(sentence=found[2].upper() + found[3], title=found[1])
        return made._replace(title=title or _plain_title(name))

    return decorate


def _takes_two_arguments(given: Any) -> bool:
    try:
        signature(given).bind(None, None)
    except TypeError, ValueError:
        return False
    return True


def _plain_title(name: str) -> str:
    """The identifier as words: `one_leader` reads “One leader”, `ic1` “IC1”."""
    return name.upper() if re.fullmatch(r"[a-z]+\d+", name) else name.replace("_", " ").capitalize()


def safety(
    sentence: str, *, title: str = "", trusts: Roles = (), premise: Premise | None = None
) -> Callable[[Judge], Property]:
    """Must hold at the end of every tick; once violated, it stays violated.

    `sentence` is the whole rule, `title` its textbook name, such as “Agreement”. `trusts` has the
    roles whose records the property needs: it is not judged while such a node is a traitor.
    `premise(protocol, view)` says whether there is something to judge, such as a decision. Until it
    has been true once, the page does not say that the property holds. It changes no verdict.
    """
    declare = _property(Nature.SAFETY, sentence, title, premise=premise)
    if not _are_roles(trusts):
        said = f"`trusts` of @safety is a tuple of roles, not {trusts!r}."
        raise Misdeclared(f"{said} Write `trusts=(Storage,)`.")

    def decorate(judge: Judge) -> Property:
        @wraps(judge)
        def judge_if_trusted(protocol: Any, view: View) -> str | None:
            if view.traitors and any(isinstance(view.nodes[one], trusts) for one in view.traitors):
                return None
            return judge(protocol, view)

        return declare(judge_if_trusted)._replace(trusts=trusts)

    return decorate if trusts else declare


def _are_roles(given: object) -> bool:
    return isinstance(given, tuple) and all(
        isinstance(one, type) and issubclass(one, Node) for one in given
    )


def liveness(
    sentence: str, *, title: str = "", ends: bool = False, premise: Premise | None = None
) -> Callable[[Judge], Property]:
    """Must be reached; until then it is pending, and violated once nothing more can happen.

    `ends`: the run ends once the property is reached and the nodes have reacted to all
    interventions, for protocols that would run for ever. `premise(protocol, view)` says whether
    there is something to judge, such as a request of a running client. While it is false, the page
    does not say that the property holds. It changes no verdict.
    """
    return _property(Nature.LIVENESS, sentence, title, ends=ends, premise=premise)


def witness(sentence: str, *, title: str = "") -> Callable[[Judge], Property]:
    """A situation that a preset shows; a test proves that it occurs."""
    return _property(Nature.WITNESS, sentence, title)
