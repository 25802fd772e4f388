"""A state view as the page gets it: with each event, the groups of shapes that have changed.

playground/infrastructure/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

from copy import copy
from functools import lru_cache
from typing import Any, Final, Self

from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import ProtocolMistake
from protocols.kernel.common.limits import view_groups_max, view_work_max
from protocols.kernel.graphics.shapes import Box, Line, Text
from protocols.kernel.reporting.display_mistakes import is_too_early, raised_in, stop_json
from protocols.kernel.simulation.event import Event
from protocols.kernel.views.expected_forms import wrong_forms
from protocols.kernel.views.layout.parts import Group, Shape
from protocols.kernel.views.layout.view_layout import ViewLayout, lay_out
from protocols.kernel.views.past import Past
from protocols.kernel.views.tracker import ViewTracker
from protocols.kernel.views.view_state import ShownCell

Json = dict[str, Any]
HIDDEN: Final = ViewLayout({}, 0, 0)
LISTS: Final = {Box: "boxes", Line: "lines", Text: "texts"}
SENDING_COST: Final = 40
"""comparisons of cells that count as much as one group that is sent and kept in memory"""


class ViewChanges:
    """One view of a run. After a mistake or at a limit it says so and stops; the run goes on."""

    def __init__(self, tracker: ViewTracker) -> None:
        self.tracker = tracker
        self.id = ":".join(filter(None, (tracker.declared.name, tracker.node)))
        self.stopped = False
        self._layout = HIDDEN
        self._work = 0

    def copy(self, past: Past) -> Self:
        """A copy that follows a copy of the past."""
        made = copy(self)
        made.tracker = self.tracker.copy(past)
        return made

    def read(self, number: int, event: Event) -> tuple[Json, list[ShownCell]] | None:
        """The change that an event makes, which may be empty, and the cells for the diagram."""
        if self.stopped:
            return None
        update = None
        try:
            update = self.tracker.read(number, event)
            if update is None:
                return None
            layout = lay_out(self.tracker.state) if self.tracker.state else HIDDEN
        except (Exception, SystemExit) as error:
            if update is None and is_too_early(error, self.tracker.past):
                return None
            return self._stop(self._mistake(error, event.at)), []
        if len(layout.groups) > view_groups_max:
            count = f"This view has {len(layout.groups):,} parts; at most {view_groups_max:,}"
            return self._stop(ProtocolMistake(f"{count} can be drawn.")), []
        if self._work > view_work_max:
            sentence = (
                f"The run is too long for this view. Go back before tick {event.at} to see it."
            )
            return self._stop(ProtocolMistake(sentence)), []
        change = self._change_to(layout)
        self._work += update.cost + SENDING_COST * len(change.get("groups", ()))
        return (change | {"written": True} if update.written else change), update.marked

    def _change_to(self, layout: ViewLayout) -> Json:
        old, self._layout = self._layout, layout
        before, after = old.groups, layout.groups
        groups: Json = dict.fromkeys(sorted(before.keys() - after.keys()))
        for key, group in after.items():
            was = before.get(key)
            if was is not group and was != group:
                moved = was is not None and was[2:] == group[2:]
                groups[key] = {"at": [group.x, group.y]} if moved else _group_json(group)
        change: Json = {"groups": groups} if groups else {}
        if old[1:] != layout[1:]:
            change["size"] = [layout.width, layout.height]
        return change | {"question": self.tracker.question} if old is HIDDEN else change

    def _stop(self, why: ProtocolMistake) -> Json:
        self.stopped = True
        return self._change_to(HIDDEN) | {"stopped": stop_json(why)}

    def _mistake(self, error: BaseException, tick: int) -> ProtocolMistake:
        """The line that raised the error, or the view's own if it returned something malformed."""
        tracker = self.tracker
        name, method = tracker.declared.name, tracker.declared.method
        if found := raised_in(method, error, f"in the view `{name}` at tick {tick}", tracker.past):
            return found
        wrong = next(wrong_forms(tracker.declared, tracker.returned), error)
        return ProtocolMistake(f"The view `{name}` cannot be drawn: {wrong}.", *first_line(method))


def _group_json(group: Group) -> Json:
    shown = {"at": [group.x, group.y], "shapes": _shapes_json(group.shapes)}
    if group.name:
        shown |= {"name": group.name, "size": list(group.size)}
    if cell := group.cell:
        shown["cell"] = [f"{cell.text} {cell.state}", cell.wrote, cell.final]
    return shown


@lru_cache(2048)
def _shapes_json(shapes: tuple[Shape, ...]) -> Any:
    lists: Json = {}
    for shape in shapes:
        lists.setdefault(LISTS[type(shape)], []).append(list(shape))
    return lists
