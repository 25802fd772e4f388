"""Says what a node would do in a step if the protocol did not have its deliberate bug."""

from __future__ import annotations

from protocols.kernel.authoring.node import Send, SetTimer, visible
from protocols.kernel.authoring.seat import titles_of
from protocols.kernel.common.values import spoken
from protocols.kernel.common.wording import listed
from protocols.kernel.execution.state_machine import StateMachine, Step
from protocols.story.bug.partial_replay import Deviation
from protocols.story.words.events import named


def without_bug(machine: StateMachine, deviation: Deviation) -> str:
    """Gives the author's sentence for the correct step if that differs, and else the difference.

    The difference is a message, or else a field, or else a timer. It is empty if none can be named.
    """
    did, would = deviation.did, deviation.would
    if would.text and would.text != did.text:
        return would.text
    titles = titles_of(machine.places)
    title = titles[deviation.call.node]
    found = _other_message(titles, did, would) or _other_content(did, would)
    found = found or _other_field(machine, deviation) or _other_timer(did, would)
    return f"{title} {found} in this step." if found else ""


def _other_message(titles: dict[str, str], did: Step, would: Step) -> str:
    real, correct = (
        [(one.to, named(one.message)) for one in step.effects if isinstance(one, Send)]
        for step in (did, would)
    )
    for verb, these, those in (("sends", correct, real), ("does not send", real, correct)):
        if only := [one for one in these if one not in those and one[0] in titles]:
            what = only[0][1]
            receivers = listed(dict.fromkeys(titles[to] for to, label in only if label == what))
            return f"{verb} “{what}” to {receivers}"
    return ""


def _other_content(did: Step, would: Step) -> str:
    """Names a field in which two messages with the same label differ."""
    real, correct = (
        [one.message for one in step.effects if isinstance(one, Send)] for step in (did, would)
    )
    for sent, right in zip(real, correct, strict=False):
        for name, value in right.pairs():
            if (name, value) not in sent.pairs():
                return f"sends “{right.kind}” with {name.replace('_', ' ')} = {spoken(value)}"
    return ""


def _other_field(machine: StateMachine, deviation: Deviation) -> str:
    node, did, would = deviation.call.node, deviation.did, deviation.would
    ghosts = {field.name for field in machine.places[node].seat.role.fields if field.ghost}
    for name, value in visible(machine.changes(node, did.state, would.state)):
        if name not in ghosts:
            field = name.replace("_", " ")
            is_changed = name in dict(would.changed)
            return (
                f"sets “{field}” to {spoken(value)}" if is_changed else f"does not change “{field}”"
            )
    return ""


def _other_timer(did: Step, would: Step) -> str:
    real, correct = (
        [one.name for one in step.effects if isinstance(one, SetTimer)] for step in (did, would)
    )
    for verb, these, those in (("sets", correct, real), ("does not set", real, correct)):
        if only := [name for name in these if name not in those]:
            return f"{verb} its timer “{only[0].replace('_', ' ')}”"
    return ""
