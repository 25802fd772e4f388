"""What the diagram writes when a node requests, enters or leaves the critical section."""

from __future__ import annotations

from protocols.kernel import FINAL, HELD, Cell, Step

from .critical_section import INSIDE, OUTSIDE, WAITING


def entry_label(step: Step) -> Cell | str | None:
    """For a `@step_label`. The node has the field `section`, and a status with a colour inside."""
    was, now = step.before.section, step.after.section
    if now == INSIDE and was != INSIDE:
        note = "enters immediately" if step.request else "enters"
        return Cell("", step.after.shown_as().colour, FINAL, note)
    if step.request and (was, now) == (OUTSIDE, WAITING):
        return "requests entry"
    if step.timer == "section":
        return Cell("", step.before.shown_as().colour, HELD, "leaves")
    return None
