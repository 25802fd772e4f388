"""What a protocol declares for the big sentence, which says how things stand at the playhead."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, Literal, NamedTuple, get_args

Word = Literal["Waiting", "Stuck", "Lost", "Inconsistent", "Broken"]
WORDS: Final = get_args(Word)


class WayOut(NamedTuple):
    """The button beside a problem.

    `do` lists interventions without their ticks, which happen now: `("recover:s2", "heal")`.
    `parameters` changes parameters as a link writes them, `keys=1`, and keeps the faults.
    """

    label: str
    do: tuple[str, ...] = ()
    parameters: str = ""


class Problem(NamedTuple):
    """A situation in which not all is well. `sentence` names the cause, and `word` comes before it:

    - Waiting: the system cannot go on until the user repairs something.
    - Stuck: no restart and no healed network would help.
    - Lost, Inconsistent: harm that the design allows.
    - Broken: a property in `view.broken` is violated. Without a sentence, the property's is shown.

    Without `way_out`, the button for Waiting restarts all nodes and heals the network. The others
    fix the deliberate bug, or undo the latest faults.
    """

    word: Word
    sentence: str = ""
    way_out: WayOut | None = None


Describe = Callable[[Any, Any], str | Problem | None]


class DeclaredSituation(NamedTuple):
    """What `@situation` declares."""

    describe: Describe


def situation(describe: Describe) -> DeclaredSituation:
    """`def f(self, view)` gets a NetworkView after each step of a node, and after each fault.

    It returns a sentence if all is well, or a Problem. With None, Parley derives the situation from
    the properties and from what the nodes wait for.
    """
    return DeclaredSituation(describe)
