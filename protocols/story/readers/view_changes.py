"""A state view as the page gets it: with each event, the groups of shapes that have changed.

playground/runs/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

from functools import lru_cache
from typing import Any, Final, Self

from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import Interrupted, ProtocolMistake
from protocols.kernel.common.limits import view_groups_max, view_work_max
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.simulation.event import Event
from protocols.story.readers.display_mistakes import is_too_early, raised_in, stop_json
from protocols.views.expected_forms import wrong_forms
from protocols.views.graphics.shapes import Box, Line, Symbol, Text
from protocols.views.layout.parts import Group, Shape
from protocols.views.layout.table import HEADER, Entry, Table
from protocols.views.layout.view_layout import ViewLayout, lay_out
from protocols.views.past import Past
from protocols.views.tracker import ViewTracker
from protocols.views.view_state import MarkedCell, ViewState

Json = dict[str, Any]
Drawn = ViewLayout | ProtocolMistake
HIDDEN: Final = ViewLayout({}, 0, 0)
LISTS: Final = {Box: "boxes", Line: "lines", Symbol: "paths", Text: "texts"}
SENDING_COST: Final = 40
"""comparisons of cells that count as much as one group that is sent and kept in memory"""


class ViewChanges:
    """One view of a run. After a mistake or at a limit it says so and stops; the run goes on.

    The tracker reads every event, but a live run may omit layouts. So that this changes nothing
    later, a layout that fails there does not stop the view, and its groups do not count as work.
    """

    def __init__(self, tracker: ViewTracker, *, is_live: bool) -> None:
        self.tracker = tracker
        self.id = ":".join(filter(None, (tracker.declared.name, tracker.node)))
        self._is_live = is_live
        self._stopped: ProtocolMistake | None = None
        self._drawn: Drawn | None = HIDDEN  # None while the layout is omitted
        self._work = 0

    def copy(self, past: Past) -> Self:
        """A copy that follows a copy of the past."""
        made = shallow_copy(self)
        made.tracker = self.tracker.copy(past)
        return made

    @property
    def state(self) -> ViewState | None:
        """None unless the view is shown."""
        return self.tracker.state if isinstance(self._current(), ViewLayout) else None

    def whole(self) -> Json:
        """The change that gives the view as it is now to a client that knows nothing of it."""
        return self._change(HIDDEN, self._current()) | {"whole": True}

    def read(
        self, number: int, event: Event, *, omits: bool
    ) -> tuple[Json, list[MarkedCell]] | None:
        """The change that an event makes, which may be empty, and the cells for the diagram."""
        if self._stopped:
            return None
        before = self.tracker.state
        try:
            update = self.tracker.read(number, event)
        except (Exception, SystemExit) as error:
            if is_too_early(error, self.tracker.past):
                return None
            return self._stop(before, self._mistake(error, event.at)), []
        if update is None:
            return None
        if self._work > view_work_max:
            sentence = (
                f"The run is too long for this view. Go back before tick {event.at} to see it."
            )
            return self._stop(before, ProtocolMistake(sentence)), []
        self._work += update.cost
        written = {"written": True} if update.written else {}
        if _looks_the_same(before, self.tracker.state):
            return {}, update.marked
        if omits:
            self._drawn = None
            return {"omitted": True} | written, update.marked
        old, new = self._drawn or self._draw(before), self._draw(self.tracker.state)
        change = self._change(old, new)
        if not self._is_live:
            if isinstance(new, ProtocolMistake):
                return self._stop(before, new), []
            self._work += SENDING_COST * len(change.get("groups", ()))
        self._drawn = new
        return change | written, update.marked

    def _current(self) -> Drawn:
        self._drawn = self._drawn or self._draw(self.tracker.state)
        return self._drawn

    def _draw(self, state: ViewState | None) -> Drawn:
        if state is None:
            return HIDDEN
        try:
            layout = lay_out(state)
        except Interrupted:
            raise
        except (Exception, SystemExit) as error:
            return self._malformed(state.content, error)
        if len(layout.groups) > view_groups_max:
            count = f"This view has {len(layout.groups):,} parts; at most {view_groups_max:,}"
            return ProtocolMistake(f"{count} can be drawn.")
        return layout

    def _change(self, old: Drawn, new: Drawn) -> Json:
        old = old if isinstance(old, ViewLayout) else HIDDEN
        if isinstance(new, ProtocolMistake):
            return self._change(old, HIDDEN) | {"stopped": stop_json(new)}
        before, after = old.groups, new.groups
        groups: Json = dict.fromkeys(sorted(before.keys() - after.keys()))
        for key, group in after.items():
            was = before.get(key)
            if was is not group and was != group:
                moved = was is not None and was[2:] == group[2:]
                groups[key] = {"at": _canonical(group.x, group.y)} if moved else _group_json(group)
        change: Json = {"groups": groups} if groups else {}
        change |= _table_change(old.table, new.table)
        if (old.width, old.height) != (new.width, new.height):
            change["size"] = _canonical(new.width, new.height)
        return change | {"question": self.tracker.question} if old is HIDDEN else change

    def _stop(self, before: ViewState | None, why: ProtocolMistake) -> Json:
        change = self._change(self._drawn or self._draw(before), why)
        self._stopped = self._drawn = why
        return change

    def _mistake(self, error: BaseException, tick: int) -> ProtocolMistake:
        """The line that raised the error, or the view's own if it returned something malformed."""
        tracker = self.tracker
        name, method = tracker.declared.name, tracker.declared.method
        if found := raised_in(method, error, f"in the view `{name}` at tick {tick}", tracker.past):
            return found
        return self._malformed(tracker.returned, error)

    def _malformed(self, returned: object, error: BaseException) -> ProtocolMistake:
        declared = self.tracker.declared
        wrong = next(wrong_forms(declared, returned), error)
        sentence = f"The view `{declared.name}` cannot be drawn: {wrong}."
        return ProtocolMistake(sentence, *first_line(declared.method))


def omitted(change: Json) -> Json:
    """A change without its layout, as a live run may send it. That a view stops is always told."""
    if "stopped" in change:
        return change
    return {"omitted": True} | ({"written": True} if "written" in change else {})


def _looks_the_same(old: ViewState | None, new: ViewState | None) -> bool:
    """Equal dicts may differ in their order, which a layout follows."""
    return old is not None and new is not None and old == new and [*old.rows] == [*new.rows]


def _table_change(old: Table, new: Table) -> Json:
    cells: Json = {key: None for key in old.rows if key not in new.rows}
    for key, row in new.rows.items():
        was = old.rows.get(key, {})
        if was is not row and was != row:
            cells[key] = {at: None for at in was if at not in row} | {
                at: _cell_change(was.get(at, ()), cell)
                for at, cell in row.items()
                if cell != was.get(at)
            }
    lists = (
        ("rows", old.rows, new.rows),
        ("columns", old.rows.get(HEADER, ()), new.rows.get(HEADER, ())),
        ("notes", old.notes, new.notes),
    )
    change: Json = {name: [*after] for name, before, after in lists if [*before] != [*after]}
    return change | {"cells": cells} if cells else change


def _cell_change(old: tuple[Entry, ...], new: tuple[Entry, ...]) -> list[int | list[str]]:
    places = {entry: at for at, entry in enumerate(old)}
    return [places.get(entry, list(entry)) for entry in new]


def _group_json(group: Group) -> Json:
    shown = {"at": _canonical(group.x, group.y), "shapes": _shapes_json(group.shapes)}
    if group.name:
        shown |= {"name": group.name, "size": _canonical(*group.size)}
    if cell := group.cell:
        shown["cell"] = [f"{cell.text} {cell.state}", cell.wrote, cell.final]
    if group.related:
        shown["related"] = [[words, list(keys)] for words, keys in group.related]
    if group.ends:
        shown["ends"] = list(group.ends)
    return shown


@lru_cache(2048)
def _shapes_json(shapes: tuple[Shape, ...]) -> Any:
    lists: Json = {}
    for shape in shapes:
        lists.setdefault(LISTS[type(shape)], []).append(_canonical(*shape))
    return lists


def _canonical(*values: object) -> list[object]:
    """Caches take 2.0 for 2, so which of them a layout has depends on earlier runs."""
    return [int(one) if type(one) is float and one.is_integer() else one for one in values]
