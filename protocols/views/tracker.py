"""Follows one state view through a run: calls it when needed, and records who wrote each cell."""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from dataclasses import replace
from itertools import compress, filterfalse, repeat
from operator import ne
from typing import Any, Final, NamedTuple, Self

from protocols.kernel.authoring.message import Message, tint_name
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.property import Violation
from protocols.kernel.authoring.scene import Scene, Transfer
from protocols.kernel.authoring.state_view import (
    FINAL,
    MISSING,
    Cell,
    CellState,
    Content,
    Dag,
    Grid,
    Intervals,
    Ledger,
    StateView,
    Tally,
)
from protocols.kernel.common.event_kinds import NODE_EVENTS
from protocols.kernel.common.limits import view_text_max_chars
from protocols.kernel.common.long_runs import VIEW_WORK_PER_EVENT
from protocols.kernel.common.twins import identity, is_second_copy
from protocols.kernel.common.values import freeze, shallow_copy, text
from protocols.kernel.common.wording import quoted
from protocols.kernel.simulation.event import Event, copied_node, sides_of
from protocols.views.both_copies import copies_together, separate_lines, with_both_copies
from protocols.views.interval_map import IntervalMap
from protocols.views.past import Past, concerns_node
from protocols.views.rows import (
    NO_ROW,
    Row,
    Rows,
    rows_of,
    starts_anew,
    with_retained,
    with_retained_blocks,
)
from protocols.views.sorted_sets import thaw_sorted
from protocols.views.view_state import MAIN, CellKey, MarkedCell, ShownCell, ShownRow, ViewState
from protocols.views.watched_nodes import copied_nodes, follows_unread

STATES: Final = tuple(CellState)


class Update(NamedTuple):
    """What an event did to a view.

    `written`: a cell came, went, or changed its text or state. `marked`: the cells that the
    diagram shows. `cost`: the rows and cells that were compared, less the allowance for the events
    since the last update. It is negative for most views.
    """

    written: bool
    marked: list[MarkedCell]
    cost: int


class ViewTracker:
    """`state` is the view after the events read so far, or None while the view is hidden.

    `returned` is what the last call of the view has returned, whatever that is.
    """

    def __init__(self, declared: StateView, node: str | None, past: Past) -> None:
        """`node` is the subject of a view with `per`."""
        self.declared, self.node = declared, node
        self.question = declared.question.replace("{node}", past.titles.get(node or "", ""))
        self.state: ViewState | None = None
        self.returned: object = None
        self.past = past
        self._rows: Rows = {}
        self._moments = self._facts = frozenset[Hashable]()  # the keys that have appeared
        self._separate: frozenset[Hashable] = frozenset()
        self._overlaps: tuple[frozenset[CellKey], ...] = ()  # lasting intervals of each violation
        self._nodes = {one: self._thawed(one) for one in past.states}
        self._results: dict[str, dict[Any, Any]] = {}
        self._transfers_read: set[tuple[str, str | None]] = set()
        self._kinds_read: tuple[type[Message], ...] = ()
        # By sender and class: how many of the sender's messages were looked at, and those found.
        self._sent: dict[tuple[str, type[Message]], tuple[int, list[Transfer]]] = {}
        self._updated = 0  # the number of the event of the last update

    def copy(self, past: Past) -> Self:
        """A copy that follows a copy of the past."""
        made = shallow_copy(self)
        made.past, made._results, made._transfers_read = past, {}, set(self._transfers_read)
        made._sent = {key: (seen, list(found)) for key, (seen, found) in self._sent.items()}
        made._nodes = copied_nodes(self._nodes)
        return made

    def read(self, number: int, event: Event) -> Update | None:
        """Follows the event that the past has just read. None if the view stays as it is.

        Raises whatever the author's method raises.
        """
        update = self._update(number, event)
        if update is None:
            return None
        allowance, self._updated = VIEW_WORK_PER_EVENT * (number - self._updated), number
        return Update(update.written, update.marked, update.cost - allowance)

    def reads_message(self, event: Event) -> bool:
        """Whether the event adds to the messages that the view's last call has read."""
        return (event.kind, event.node) in self._transfers_read or (
            isinstance(event.body, self._kinds_read) and event.kind == "message-sent"
        )

    def _update(self, number: int, event: Event) -> Update | None:
        if event.kind == "property-violated":
            reason = dict(event.more).get("reason")
            return self._mark(reason.cells, reason.steps) if isinstance(reason, Violation) else None
        outdated = concerns_node(event) and self._refresh(event.node or "", event)
        if not (outdated or number == 0 or self.reads_message(event)):
            return None
        content = self.returned = self._call()
        if self.state and content is not None and self._stays(self.state, content, event):
            self.state = self.state._replace(content=content)
            return Update(False, [], _least_cost(content, self._rows))
        if content is not None:
            return self._show(content, number, event)
        shown, self.state, self._rows = self.state, None, {}
        return Update(False, [], 1) if shown else None

    def _stays(self, state: ViewState, content: Content, event: Event) -> bool:
        """Mostly it does: a node has learned what the view already shows of another one."""
        is_unusual = self.past.unstarted or event.kind in NODE_EVENTS
        if is_unusual or content != state.content or self._has_new_note(event.node):
            return False
        return _row_keys(content) == _row_keys(state.content)

    def _thawed(self, node: str) -> Node[Any]:
        thawed = self.past.machine.places[node].thawed(self.past.states[node], None)
        thawed.__dict__["_thaw"] = thaw_sorted
        return thawed

    def _refresh(self, node: str, event: Event) -> bool:
        """Gives the node its new state, and says whether that can change the view."""
        if node not in self._nodes:  # a second copy starts
            self._nodes[node] = self._thawed(node)
        if not follows_unread(self._nodes[node], event, self.past.states[node]):
            self._nodes[node] = self._thawed(node)
            self._results.pop(node, None)
            return True
        return event.kind in NODE_EVENTS or self._has_new_note(node)

    def _has_new_note(self, node: str | None) -> bool:
        if self.state is None or node not in self.state.rows:
            return False
        return self.state.rows[node].note != self._note(self.state.content, node)

    def _call(self) -> Content | None:
        past, self._transfers_read, self._kinds_read = self.past, set(), ()
        if not past.twins:
            view = past.view_of(self._nodes)
            return self._content(Scene(view, self._transfers, self._results, self._sent_of_kind))
        if self.node is not None:
            return self._content(self._scene_of(second=is_second_copy(self.node)))
        first, second = (self._content(self._scene_of(second=one)) for one in (False, True))
        keeps = self.declared.keep or isinstance(first, Intervals)
        self._separate = separate_lines(first, second, self._separate)
        retained = self._rows if keeps else {}
        return with_both_copies(first, second, past.titles, retained, self._separate)

    def _scene_of(self, *, second: bool) -> Scene:
        """With the first or the second copy of each twin."""
        shown = {identity(one): one for one in self._nodes if second or not is_second_copy(one)}
        return Scene(
            self.past.view_of({node: self._nodes[one] for node, one in shown.items()}),
            lambda kind, node: self._transfers(kind, shown.get(node, node)),
            {node: self._results.setdefault(one, {}) for node, one in shown.items()},
            lambda node, kind: self._sent_of_kind(shown.get(node, node), kind),
        )

    def _content(self, scene: Scene) -> Content | None:
        subject = () if self.node is None else (self._nodes[self.node],)
        return self.declared.method(self.past.machine.protocol, scene, *subject)

    def _transfers(self, kind: str, node: str) -> Sequence[Transfer]:
        self._transfers_read.add((kind, node))
        return self.past.transfers(kind, node)

    def _sent_of_kind(self, node: str, kind: type[Message]) -> Sequence[Transfer]:
        if kind not in self._kinds_read:
            self._kinds_read += (kind,)
        sent = self.past.transfers("message-sent", node)
        seen, found = self._sent.get((node, kind), (0, []))
        if seen < len(sent):
            found += [one for one in sent[seen:] if isinstance(one.message, kind)]
            self._sent[node, kind] = (len(sent), found)
        return found

    def _note(self, content: Content, key: Any) -> str:
        if key not in self.past.statuses:  # no node
            return str(content.notes.get(key, ""))
        status = self.past.statuses[key]
        lasting = status.name if status and status.lasts else ""
        fault = (self.past.faulty or self.past.paused) and self.past.fault_of(key)
        return fault or str(content.notes.get(key, lasting))

    def _show(self, content: Content, number: int, event: Event) -> Update:
        old, titles = self.state, self.past.titles
        if old and type(old.content) is not type(content):
            old, self._rows = None, {}
        rows = rows_of(content, old and old.content, self._rows, event, titles)
        if self.declared.keep and not isinstance(content, Intervals):  # they all stay anyway
            retain = with_retained_blocks if isinstance(content, Dag) else with_retained
            rows = retain(rows, self._rows, self.declared.keep)
            rows = copies_together(rows) if self.past.twins else rows
        before = old.rows if old else {}
        shown: dict[Any, ShownRow] = {}
        written, cost = any(before[key].cells for key in before.keys() - rows.keys()), len(rows)
        for key, row in rows.items():
            was, note = before.get(key), self._note(content, key)
            title = content.titles.get(key) or (was.title if was else titles.get(key) or text(key))
            if was and row == self._rows[key] and was.title == title and was.note == note:
                shown[key] = was
                continue
            _check_key(key)
            cells, changed, compared = self._cells(content, row, was, number, event)
            since = was.since if was else event.at
            shown[key] = ShownRow(key, title, note, cells, row.detail, since)
            written, cost = written or changed, cost + compared
        if isinstance(content, Dag):  # the blocks of unchanged rows were read too
            cost = _least_cost(content, rows)
        marks = {at: words for at, words in old.marks.items() if _broken(shown, at)} if old else {}
        self._rows = rows
        over = old.over if old else frozenset[CellKey]()
        if ended := [one for one in self._overlaps if not all(_lasts(shown, at) for at in one)]:
            over = over.union(*ended)
            self._overlaps = tuple(one for one in self._overlaps if one not in ended)
        traitors = self._traitors_without_row() if isinstance(content, Grid) else ()
        faults = self._faults_without_row() if isinstance(content, Grid) else {}
        self.state = ViewState(
            self.declared, self.question, content, shown, marks, titles, over, traitors, faults
        )
        return Update(written, self._new_marks(content, number, event), cost)

    def _new_marks(self, content: Content, number: int, event: Event) -> list[MarkedCell]:
        moments = list(filterfalse(self._moments.__contains__, content.moments))
        facts = list(filterfalse(self._facts.__contains__, content.facts))
        if not (moments or facts):
            return []
        self._moments, self._facts = self._moments.union(moments), self._facts.union(facts)
        if sides_of(event) or copied_node(event):  # these are only inherited
            return []
        return [MarkedCell(self._shown(content.moments[key], number)) for key in moments] + [
            MarkedCell(self._shown(content.facts[key], number), is_fact=True) for key in facts
        ]

    def _faults_without_row(self) -> dict[str, str]:
        if not (self.past.faulty or self.past.paused):
            return {}
        others = self.past.titles.keys() - self._rows.keys()
        return {node: fault for node in others if (fault := self.past.fault_of(node))}

    def _traitors_without_row(self) -> tuple[str, ...]:
        past, rows = self.past, self._rows
        without_row = past.traitors - rows.keys()
        return (
            tuple(one for one in past.titles if identity(one) in without_row) if without_row else ()
        )

    def _cells(
        self, content: Content, row: Row, was: ShownRow | None, number: int, event: Event
    ) -> tuple[Mapping[Any, ShownCell], bool, int]:
        """The cells of a changed row, whether one was written, and how many were compared."""
        given = (self._rows[was.key] if was else NO_ROW).cells
        cells: Mapping[Any, ShownCell] = was.cells if was else {}
        if isinstance(row.cells, IntervalMap) and was and not starts_anew(event):
            assert isinstance(given, IntervalMap)
            removed, changed = set(), row.cells.changes_since(given)
            compared = len(changed)
        else:
            removed, compared = given.keys() - row.cells.keys(), len(row.cells)
            differs = map(ne, map(given.get, row.cells, repeat(NO_ROW)), row.cells.values())
            changed = list(compress(row.cells.items(), differs))
        written, replacing = bool(removed), {}
        for column, cell in changed:
            _check_key(column)
            old, new = cells.get(column), self._shown(cell, number)
            if old and isinstance(content, Dag) and old.colour != new.colour:
                # It is still the same block, so it leads to the event that has added it.
                old, written = old._replace(colour=new.colour, hue=new.hue), True
            if old and old[:2] == new[:2] and (old.state == MISSING) == (new.state == MISSING):
                same = old.state == new.state
                final = old.final if same else new.final
                new = old._replace(state=new.state, note=new.note, final=final)
                written = written or not same
            else:
                counted_earlier = isinstance(content, Tally) and not self._casts(column, event)
                if not (cell.derived or counted_earlier) and self._is_falsified(new, event):
                    new = new._replace(lie=True)
                elif isinstance(content, Tally) and self._is_twins_vote(column):
                    new = new._replace(of_twin=True)
                written = True
            replacing[column] = new
        if removed:
            cells = {column: cell for column, cell in cells.items() if column not in removed}
        return _with_cells(content, cells, replacing), written, compared

    def _shown(self, cell: object, number: int) -> ShownCell:
        """A cell that this event has written."""
        if not isinstance(cell, Cell):
            raise TypeError(f"expected a Cell, not {cell!r:.40}")
        if isinstance(cell.colour, CellState):
            better = f"write `state={cell.colour.name}`"
            raise TypeError(f"the second argument of a Cell is its colour; {better}")
        if cell.state not in STATES:
            known = "HELD, FINAL, MISSING or GONE"
            raise ValueError(f"the state of a Cell is {known}, not {quoted(cell.state)}")
        state = cell.state if type(cell.state) is CellState else CellState(cell.state)
        colour = "" if cell.colour is None else self.declared.colour.format(_words(cell.colour))
        wrote = None if state == MISSING and cell.text == "" else number
        final = number if state == FINAL else None
        colour = self.past.palette.name_of(colour)
        hue = self.past.palette[colour]
        return ShownCell(_words(cell.text), colour, hue, state, _words(cell.note), wrote, final)

    def _casts(self, column: Any, event: Event) -> bool:
        """Whether the event's message can be this cell of a tally.

        A new subject also brings earlier votes into view, which that message has not written.
        """
        if column == MAIN or event.body is None:
            return True
        phase, voter, _ = column
        other_kinds = {one.kind for one in self.past.machine.protocol.messages} - {event.body.kind}
        return voter == identity(event.sender or "") and phase not in other_kinds

    def _is_twins_vote(self, column: Any) -> bool:
        return column != MAIN and column[1] in self.past.twins

    def _is_falsified(self, cell: ShownCell, event: Event) -> bool:
        """Whether the cell shows a value in which the event's message is a lie."""
        honest = self.past.honest_version(event)
        if honest is None or event.body is None:
            return False
        return any(
            cell.text in (text(value), _without_details(text(value)))
            or cell.colour in (text(value), tint_name(name, value))
            for name, value in set(event.body.pairs()) - set(honest.pairs())
        )

    def _mark(self, named: Mapping[Any, str], steps: Mapping[Any, str]) -> Update | None:
        """Marks the cells of a violation. A cell keeps its first mark until it changes."""
        if self.state is None:
            return None
        given: object = named
        if not isinstance(given, Mapping):
            raise TypeError("write `cells` of a Violation as `{(row, column): words}`")
        given = steps
        if not isinstance(given, Mapping):
            raise TypeError('write `steps` of a Violation as `{(row, column): "node.field"}`')
        rows, marks, marked = dict(self.state.rows), dict(self.state.marks), []
        for name, words in named.items():
            if (found := _find(self.state, name)) and not marks.get(found):
                key, column = found
                cell = rows[key].cells.get(column) or ShownCell("", "", None, MISSING)
                cell = cell._replace(broken=True)
                cells = _with_cells(self.state.content, rows[key].cells, {column: cell})
                rows[key] = replace(rows[key], cells=cells)
                marks[found] = _words(words)
                subject = str(steps.get(name, ""))
                marked.append(MarkedCell(cell._replace(note=marks[found]), subject))
        over = self.state.over
        if isinstance(self.state.content, Intervals):
            places = [_find(self.state, name) for name in named]
            lasting = frozenset(at for at in places if at and _lasts(rows, at))
            self._overlaps, over = (*self._overlaps, lasting), over - lasting
        self.state = self.state._replace(rows=rows, marks=marks, over=over)
        return Update(False, marked, len(marked))


def _row_keys(content: Any) -> list[Any]:
    """Equal dicts may differ in their order, which a layout follows."""
    return [*content.rows, *(content.totals if isinstance(content, Ledger) else ())]


def _least_cost(content: Content, rows: Rows) -> int:
    blocks = sum(len(row.cells) for row in rows.values()) if isinstance(content, Dag) else 0
    return len(rows) + blocks


def _with_cells(
    content: Content, cells: Mapping[Any, ShownCell], replacing: dict[Any, ShownCell]
) -> Mapping[Any, ShownCell]:
    if not isinstance(content, Intervals):
        return {**cells, **replacing}
    if not isinstance(cells, IntervalMap):
        cells, replacing = IntervalMap(), {**cells, **replacing}
    for column, cell in replacing.items():
        cells = cells.replaced(column, cell)
    return cells


def _check_key(key: object) -> None:
    if isinstance(key, Node):
        raise TypeError("a node cannot be the key of a row or a column; write `node.id`")


def _words(value: object) -> str:
    try:
        return (value if type(value) is str else text(freeze(value)))[:view_text_max_chars]
    except TypeError:
        raise TypeError(f"a Cell shows a text or a whole number, not {quoted(value)}") from None


def _broken(rows: Mapping[Any, ShownRow], at: CellKey) -> bool:
    cell = rows[at[0]].cells.get(at[1]) if at[0] in rows else None
    return cell is not None and cell.broken


def _lasts(rows: Mapping[Any, ShownRow], at: CellKey) -> bool:
    """Whether the cell is an interval that has not ended."""
    spans = rows[at[0]].detail if at[0] in rows else None
    return isinstance(spans, IntervalMap) and at[1] in spans and spans[at[1]][1] is None


def _without_details(entry: str) -> str:
    """A log entry as a cell shows it: without the client, which follows a space or an “@”."""
    return entry.partition(" ")[0].partition("@")[0]


def _find(state: ViewState, name: Any) -> CellKey | None:
    """The cell that a violation names; see Violation. In a grid it may be an empty place."""
    rows, content = state.rows, state.content
    if isinstance(content, Dag):
        return next(((key, name) for key, row in rows.items() if name in row.cells), None)
    if name in rows:
        columns = list(rows[name].cells)
        return (name, MAIN if MAIN in columns else columns[-1]) if columns else None
    match name:
        case (key, phase) if key in rows and isinstance(content, Tally):
            return _find(state, key) if phase in rows[key].detail else None
        case (key, wanted) if key in rows and isinstance(content, Intervals):
            columns = [one for one in rows[key].cells if one[0] == wanted]
            return (key, columns[-1]) if columns else None
        case (key, column) if key in rows and isinstance(content, Grid):
            used = any(column in row.cells for row in rows.values())
            return (key, column) if used or column in (content.columns or ()) else None
        case (key, column) if key in rows and column in rows[key].cells:
            return key, column
    return None
