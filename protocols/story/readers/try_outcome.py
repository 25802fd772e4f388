"""Follows whether a fault under “Try this” has been made, and has had the outcome it declares."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import NamedTuple

from protocols.kernel.authoring.conditions import FieldIs, PropertyIs, parse_condition
from protocols.kernel.authoring.network_view import NetworkView
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.values import plain
from protocols.story.readers.network_views import Moments


class Outcome(NamedTuple):
    """`do`: the fault's interventions, with ticks. `seen`: the conditions that were met once and
    need not last, such as a part of a sentence.
    """

    do: tuple[str, ...] = ()
    seen: frozenset[str] = frozenset()
    has_occurred: bool = False

    def is_open(self, is_made: Callable[[str], bool]) -> bool:
        """Whether the whole fault has been made, and its outcome has yet to occur."""
        return bool(self.do) and not self.has_occurred and all(map(is_made, self.do))

    def after_step(
        self, leads_to: Iterable[str], moments: Moments, situation: dict[str, str], is_made: bool
    ) -> Outcome:
        """`is_made`: all of `do` have taken effect, and not only some."""
        view, seen, is_met = moments.moment(), set(self.seen), is_made
        for text in set(leads_to) - self.seen:
            try:
                holds, stays = _judged(text, moments, view, situation)
            except Interrupted:
                raise
            except Exception, SystemExit:  # authors write properties for the end of a tick
                holds = stays = False
            is_met &= holds
            seen.update([text] if holds and stays else [])
        return Outcome(self.do, frozenset(seen), is_met)


def _judged(
    text: str, moments: Moments, view: NetworkView, situation: dict[str, str]
) -> tuple[bool, bool]:
    """Whether the condition holds now, and whether it is enough that it has held once."""
    if text.startswith("situation="):
        return text == f"situation={situation['word'] or 'plain'}", False
    if text.startswith("situation~"):
        return text.removeprefix("situation~") in situation["text"], True
    protocol = moments.past.machine.protocol
    match parse_condition(text):
        case PropertyIs(name, statuses):
            declared = next(one for one in protocol.properties if one.name == name)
            if declared.judge(protocol, view) is None:
                return declared.nature is not Nature.WITNESS and "holds" in statuses, False
            status = {Nature.WITNESS: "witnessed", Nature.SAFETY: "violated"}.get(declared.nature)
            return (status or "pending") in statuses, status is not None
        case FieldIs(node=node, name=name, tick=None) as condition:
            getattr(view.nodes[node], name)  # so that its next change counts as a step
            place = protocol.places[node].seat.role.field_numbers[name]
            return condition.matches(plain(moments.past.states[node][place])), False
        case _:  # counts and ticks fit only the run in which the fault comes first
            return True, True
