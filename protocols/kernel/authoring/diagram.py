"""What a protocol declares for its diagram: the phases of its messages, and words for its steps."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from protocols.kernel.authoring.message import Message, Sending
from protocols.kernel.authoring.node_status import Quorum
from protocols.kernel.authoring.state_view import Cell


class Phase(NamedTuple):
    """The phase of a message, such as “Prepare” or “Term 2”.

    Ticks in which all messages with a phase have the same `name` and `detail` become one band,
    unless a later phase has overtaken these messages. The `detail` stands under the name. `colour`
    is what the colour of the name stands for, as for a Cell. With `replaces_label`, equal arrows
    inside the band have no label.
    """

    name: str
    detail: str = ""
    colour: str = ""
    replaces_label: bool = False


@dataclass(frozen=True)
class Step:
    """One step of a node: the node `before` and `after` it, and what the node has handled.

    That is a `message` from a `sender`, a `timer`, or a `request` with its `args`. None of them is
    set for a start, a restart or a round. A random choice is a step of its own, which changes
    nothing: it has the name of the `choice` and its `outcome`.
    """

    before: Any
    after: Any
    message: Message | None = None
    sender: str = ""
    timer: str = ""
    request: str = ""
    args: Mapping[str, str] = field(default_factory=dict)
    choice: str = ""
    outcome: str = ""


class DeclaredPhases(NamedTuple):
    """What `@message_phase` declares."""

    phase_of: Callable[[Any, Any, Sending], Phase | None]


class DeclaredLabels(NamedTuple):
    """What `@step_label` declares."""

    label_of: Callable[[Any, Step], str | Cell | None]


class DeclaredQuorums(NamedTuple):
    """What `@step_quorum` declares."""

    quorum_of: Callable[[Any, Step], Quorum | None]


def message_phase(phase_of: Callable[[Any, Any, Sending], Phase | None]) -> DeclaredPhases:
    """`def f(self, message, sending)` returns the Phase of a message.

    A message for which it returns None neither begins nor interrupts a band.
    """
    return DeclaredPhases(phase_of)


def step_label(label_of: Callable[[Any, Step], str | Cell | None]) -> DeclaredLabels:
    """`def f(self, step)` says what the diagram writes at the node's lifeline.

    It gets each message, timer, request and random choice, and each other Step that changes a
    field. It returns:

    - a Cell for a decisive moment, with the note as its label: “executes a”. A cell without text is
      a dot. Equal moments of a tick share one label, “all 4 execute a”, so begin with the verb.
    - a text for a timer, request or random choice, which replaces its name. The empty text also
      hides its symbol. For another step, a text is short for a grey dot with that label.
    - None: a timer, request or random choice keeps its name, and another step has no mark.
    """
    return DeclaredLabels(label_of)


def step_quorum(quorum_of: Callable[[Any, Step], Quorum | None]) -> DeclaredQuorums:
    """Declares which steps a quorum decides: `def f(self, step)` returns that Quorum, or None.

    It gets each Step that changes a field. The diagram writes “has 3 votes: S2, S4, S5” at the
    step if that explains a problem, or if the user selects it. Return what the rules really count,
    also with a deliberate bug. For a quorum that is not complete yet, see Waits.
    """
    return DeclaredQuorums(quorum_of)
