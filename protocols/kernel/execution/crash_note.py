"""Tells an author whose property or view has failed that a crash may be the reason."""

from __future__ import annotations

from protocols.kernel.authoring.property import View
from protocols.kernel.common.errors import Misdeclared, ProtocolMistake
from protocols.kernel.common.wording import listed


def with_crash_note(mistake: ProtocolMistake, error: BaseException, view: View) -> ProtocolMistake:
    """Adds the nodes that have crashed, unless the error cannot come from the value of a field."""
    restarted = view.faulty - view.traitors - view.down
    if isinstance(error, NameError | Misdeclared) or not (view.down or restarted):
        return mistake
    titles = [node.title for node in view.nodes.values() if node.id in (view.down or restarted)]
    is_down, has_restarted = ("are", "have") if len(titles) > 1 else ("is", "has")
    state = f"{is_down} down" if view.down else f"{has_restarted} restarted"
    advice = (
        "`view.up(…)` leaves out the nodes that are down"
        if view.down
        else "After a restart, `@recovered` runs and `@started` does not"
    )
    note = f"{listed(titles)} {state}, and a crash resets the fields that are not durable."
    return ProtocolMistake(f"{mistake.said} {note} {advice}.", mistake.file, mistake.line)
