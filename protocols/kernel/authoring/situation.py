"""What a protocol declares for the big sentence, which says how things stand at the playhead."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, Literal, NamedTuple, Self, get_args

Word = Literal["Waiting", "Stuck", "Lost", "Inconsistent", "Broken"]
WORDS: Final = get_args(Word)


class WayOut(NamedTuple):
    """The button beside a problem.

    `do` lists interventions without their ticks, which happen now: `("recover:s2", "heal")`.
    `parameters` changes parameters as a link writes them, `keys=1`, and keeps the faults.
    `extends_timeout` says that the problem is a timer which fires before the answers arrive. Then
    no message in flight hides the problem.
    """

    label: str
    do: tuple[str, ...] = ()
    parameters: str = ""
    extends_timeout: bool = False


class Problem(NamedTuple):
    """A situation in which not all is well. `sentence` says what is wrong, after the `word`:

    - Waiting: the system cannot go on until something is repaired, or a pause ends.
    - Stuck: no restart and no healed network would help.
    - Lost, Inconsistent: harm that the design allows.
    - Broken: a property in `view.broken` is violated. Without a sentence, the property's is shown.

    Parley finds the faults that cause it by replay, and names them. Without `way_out`, the button
    repairs or removes these. `kind` is any name that tells problems with the same word apart, so
    that a fault which would lead to another one is not blamed. A tuple adds what the sentence
    claims, such as its nodes: a replay must show at least `("cannot rejoin", "s2")`.

    `subjects` names the sides of a harm, as in a Violation: ids of nodes, or `node.field`. The
    diagram marks the steps that last changed these.
    """

    word: Word
    sentence: str = ""
    way_out: WayOut | None = None
    kind: str | tuple[str, ...] = ""
    subjects: tuple[str, ...] = ()


class Prompt(str):
    """A sentence that asks the user to act at a node, whose panel then offers that action first.

    Give the name of the `timer` to trigger, or of the `request` to make.
    """

    __slots__ = ("action",)
    action: str

    def __new__(cls, sentence: str, *, timer: str = "", request: str = "") -> Self:
        """Raises TypeError unless exactly one action is named."""
        if bool(timer) == bool(request):
            raise TypeError('a Prompt needs either `timer="name"` or `request="name"`')
        made = super().__new__(cls, sentence)
        made.action = f"fire:{timer}" if timer else f"request:{request}"
        return made

    def __getnewargs_ex__(self) -> tuple[tuple[str], dict[str, str]]:
        kind, _, name = self.action.partition(":")
        return (str(self),), {"timer" if kind == "fire" else "request": name}


Describe = Callable[[Any, Any], str | Problem | None]


class DeclaredSituation(NamedTuple):
    """What `@situation` declares."""

    describe: Describe


def situation(describe: Describe) -> DeclaredSituation:
    """`def f(self, view)` gets a NetworkView after each step of a node, and after each fault.

    It returns a sentence if all is well, or a Problem. With None, Parley derives the situation from
    the properties and from what the nodes wait for. Waiting and Stuck are not shown while a message
    is in flight whose delivery would make the method return a sentence. To find out, Parley
    delivers the messages in flight and their replies on trial, without timeouts. It makes no trial
    if the way out has `extends_timeout`.

    In the account, a wait ends when `waits_for` no longer names the nodes that were out of reach,
    and at the latest when the request is served. If no node declares a wait, it ends at the repair.

    During a pause, Parley also calls the method as if the pause had ended, and shows its Stuck.
    """
    return DeclaredSituation(describe)
