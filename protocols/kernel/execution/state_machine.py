"""A protocol with given parameters as a state machine whose transitions are cached.

A node has few local states even where a run has millions of configurations. So states are interned
to small numbers, and every handler's result is kept: a known step costs one look-up.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from operator import attrgetter
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault, HardwareFault
from protocols.kernel.authoring.handler import Stimulus
from protocols.kernel.authoring.named_lie import lies_of_role
from protocols.kernel.authoring.node import Effect, Node, State, Toss
from protocols.kernel.authoring.node_status import Status, Waits
from protocols.kernel.authoring.property import Nature, Property, View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.recorder import UNNUMBERED, Recorder
from protocols.kernel.common.author_lines import file_of, first_line, mistake_in
from protocols.kernel.common.errors import ProtocolMistake
from protocols.kernel.common.limits import memo_entries_max, memo_values_max, sends_per_handler_max
from protocols.kernel.common.twins import second_copy
from protocols.kernel.common.values import FrozenList, new_tuple, weight
from protocols.kernel.execution.crash_note import with_crash_note
from protocols.kernel.execution.fields_read import FieldsRead
from protocols.kernel.execution.handler_step import context_of, handler_for, run_handler

TossCoin = Callable[[str, str, tuple[Hashable, ...]], Hashable]
WEIGH_EVERY_STATES: Final = 31
"""a prime, so that nodes that take turns are all weighed"""


class Step(NamedTuple):
    """The result of a node's handler: the number of the new state, changes, effects and reasons."""

    state: int
    changed: tuple[tuple[str, Hashable], ...]
    effects: tuple[Effect, ...]
    why: str
    rule: str
    text: str


class GlobalState(NamedTuple):
    """Everything that a property may depend on: equal situations have equal verdicts."""

    states: tuple[int, ...]
    down: frozenset[str]
    faulty: frozenset[str]
    traitors: frozenset[str]
    quiet: bool
    idle: bool


Verdicts = tuple[str | None, ...]


class _Judged(NamedTuple):
    """The verdicts in a situation, and what the properties read of each node to reach them."""

    situation: GlobalState
    verdicts: Verdicts
    reads: list[FieldsRead]


class StateMachine:
    """The steps of one protocol with given parameters, shared by all its runs."""

    def __init__(self, protocol: Protocol) -> None:
        """Interns the initial state of each node."""
        self.protocol = protocol
        self.places = protocol.places
        self.recorders = {
            copy: place.seat.role.field_numbers["records"]
            for node, place in self.places.items()
            if issubclass(place.seat.role, Recorder)
            for copy in (node, second_copy(node))
        }
        """the nodes that make records, each with the number of that field"""
        self.lies = {
            node: lies_of_role(type(protocol), place.seat.role)
            for node, place in self.places.items()
        }
        """the named lies of each node"""
        self.weight = 0
        """how many values the states hold together, estimated from a sample"""
        self._states: list[State] = []
        by_role: dict[type, dict[State, int]] = {}
        self._numbers = {
            copy: by_role.setdefault(place.seat.role, {})
            for node, place in self.places.items()
            for copy in (node, second_copy(node))
        }
        self._steps: dict[Hashable, Step | Toss | None] = {}
        self._verdicts: dict[GlobalState, Verdicts] = {}
        self._shown: dict[tuple[str, State], list[Any]] = {}
        self._seen: dict[str, tuple[int, Node[Any], FieldsRead]] = {}
        self._judged: _Judged | None = None
        self._ever_read: dict[str, set[int]] = {node: set() for node in self.places}
        try:
            fresh = {node: one.fresh() for node, one in self.places.items()}
        except (Exception, SystemExit) as error:
            raise self.mistake(error, "in the first state of the nodes") from error
        self.fresh = {node: self.number(node, state) for node, state in fresh.items()}

    def state(self, number: int) -> State:
        """The state with this number."""
        return self._states[number]

    def fields(self, node: str, number: int) -> tuple[tuple[str, Hashable], ...]:
        """The state as pairs of field and value."""
        declared = self.places[node].seat.role.fields
        return tuple((f.name, v) for f, v in zip(declared, self._states[number], strict=True))

    def step(self, node: str, state: int, stimulus: Stimulus, toss: TossCoin) -> Step | None:
        """The step of `node` in `state` on `stimulus`; None where its role has no handler.

        `toss` makes each random choice of the handler, in order.
        """
        # The type too: Started() and Recovered() are equal as tuples.
        known: tuple[Any, ...] = (node, state, type(stimulus), stimulus)
        found = self._steps.get(known, self)
        if type(found) is Step or found is None:  # nearly always
            return found
        # The handler runs again with one more random choice each time that it needs one.
        key: Hashable = known
        outcomes: tuple[Hashable, ...] = ()
        while True:
            if isinstance(found, StateMachine):
                found = self._run(node, state, stimulus, outcomes)
                if len(self._steps) >= memo_entries_max:
                    self._steps.clear()
                self._steps[key] = found
            if not isinstance(found, Toss):
                return found
            outcomes = (*outcomes, toss(node, found.name, found.options))
            key = (known, outcomes)
            found = self._steps.get(key, self)

    def after_crash(self, node: str, state: int, fault: AnyFault = Fault.CRASH) -> int:
        """The state after a crash, a power loss or the loss of the disk."""
        place = self.places[node]
        left = place.remains(self._states[state])
        if fault is HardwareFault.POWER_LOSS:
            left = place.without_unflushed(left)
        elif fault is HardwareFault.EMPTY_DISK:
            left = place.with_empty_disk(left)
        return self.number(node, left)

    def count_records(self, states: Iterable[tuple[str, int]]) -> int:
        """How many numbered records these nodes have together, each in its state."""
        held = (self._records(node, state) for node, state in states if node in self.recorders)
        return sum(len(records) - _unnumbered(records) for records in held)

    def number_records(self, node: str, state: int, count: int) -> int:
        """The state in which a recorder's new records have the numbers after `count`.

        Not part of `step`, whose cached result must not depend on other nodes.
        """
        records = self._records(node, state)
        old = len(records) - _unnumbered(records)
        if old == len(records):
            return state
        new = enumerate((entry for _, entry in records[old:]), count + 1)
        fields = list(self._states[state])
        fields[self.recorders[node]] = FrozenList((*records[:old], *new))
        return self.number(node, tuple(fields))

    def _records(self, node: str, state: int) -> Any:
        return self._states[state][self.recorders[node]]

    def changes(self, node: str, old: int, new: int) -> tuple[tuple[str, Hashable], ...]:
        """The fields that differ between two states of a node."""
        pairs = zip(self.fields(node, old), self.fields(node, new), strict=True)
        return tuple(after for before, after in pairs if before != after)

    def judge(self, situation: GlobalState) -> Verdicts:
        """The verdict of each property in this situation.

        Whatever replaces this must call `note_reads` too, as `CachedProperty` does.
        """
        found = self._verdicts.get(situation)
        if found is None:
            found = self._judge_anew(situation)
            if len(self._verdicts) >= memo_entries_max:
                self._verdicts.clear()
            self._verdicts[situation] = found
        return found

    def _judge_anew(self, situation: GlobalState) -> Verdicts:
        """Runs the properties only if something has changed that they read the last time."""
        last = self._judged
        if last is not None and last.situation[1:] == situation[1:]:
            states = map(self._states.__getitem__, situation.states)
            if all(map(FieldsRead.are_same_in, last.reads, states)):
                return last.verdicts
        view = self.view(situation)
        reads = [self._seen[node][2] for node in self.places]
        verdicts = tuple([self.verdict(one, view) for one in self.protocol.properties])
        self._judged = new_tuple(_Judged, (situation, verdicts, reads))
        self.note_reads(reads)
        return verdicts

    def note_reads(self, reads: Iterable[FieldsRead]) -> None:
        """Notes the fields that properties have just read of each node."""
        for known, read in zip(self._ever_read.values(), reads, strict=True):
            known.update(read)

    def may_change_verdicts(self, node: str, step: Step) -> bool:
        """Whether the step changes a field that a property has ever read."""
        read, numbers = self._ever_read.get(node, ()), self.places[node].seat.role.field_numbers
        for name, _ in step.changed:  # noqa: SIM110 (`any` takes twice the time)
            if numbers[name] in read:
                return True
        return False

    def verdict(self, one: Property, view: View) -> str | None:
        """What one property says of a situation."""
        try:
            said: object = one.judge(self.protocol, view)
        except (Exception, SystemExit) as error:
            found = self.mistake(error, f"in the property `{one.name}`")
            if isinstance(found, ProtocolMistake):
                found = with_crash_note(found, error, view)
            raise found from error
        if said is None or isinstance(said, str):
            return said
        wrong = f"The property `{one.name}` returned {said!r}. Return None or a sentence."
        raise ProtocolMistake(wrong, *first_line(one.judge))

    def mistake(self, error: BaseException, context: str) -> BaseException:
        """The author's mistake that the exception comes from; else a bug of the kernel's own."""
        return mistake_in(error, file_of(type(self.protocol)), context) or error

    def status(self, node: str, state: State) -> Status | None:
        """What the node is in this state, if its role tells."""
        found = self._shown_of(node, state)
        if not found:
            found.append(self.places[node].thawed(state, None).shown_as())
        status: Status | None = found[0]
        return status

    def waits(self, node: str, state: State) -> Waits | None:
        """What the node waits for in this state, if its role tells."""
        return self.shown(node, state)[0]

    def shown(self, node: str, state: State) -> tuple[Waits | None, Status | None]:
        """Both `waits` and `status`."""
        found = self._shown_of(node, state)
        if len(found) < 2:
            thawed = self.places[node].thawed(state, None)
            waits = thawed.waits_for()
            found[:] = thawed.shown_as(), waits
        return found[1], found[0]

    def _shown_of(self, node: str, state: State) -> list[Any]:
        """The status and the wait, as far as they are known. The caller adds them."""
        if len(self._shown) >= memo_entries_max:
            self._shown.clear()
        return self._shown.setdefault((node, state), [])  # hashes a large state only once

    def natures(self) -> tuple[Nature, ...]:
        """The kind of each property, in the order of the verdicts."""
        return tuple(one.nature for one in self.protocol.properties)

    def view(self, situation: GlobalState) -> View:
        """The situation as properties read it."""
        pairs = zip(self.places, situation.states, strict=True)
        nodes = {node: self._read(node, state) for node, state in pairs}
        return View(nodes, *situation[1:])

    def _read(self, node: str, state: int) -> Node[Any]:
        """The node as properties read it, kept because most nodes have not changed since."""
        seen = self._seen.get(node)
        if seen is None or seen[0] != state:
            read = FieldsRead(self._states[state])
            seen = self._seen[node] = (state, read.node(self.places[node]), read)
        return seen[1]

    def _run(
        self, node: str, state: int, stimulus: Stimulus, outcomes: tuple[Hashable, ...]
    ) -> Step | Toss | None:
        place = self.places[node]
        try:
            found = run_handler(place, self._states[state], stimulus, outcomes)
        except Toss as toss:
            return toss
        except (Exception, SystemExit) as error:
            raise self.mistake(error, context_of(place, stimulus)) from error
        if found is None:
            return None
        if len(found.effects) > sends_per_handler_max:
            said = f"One step asks for {len(found.effects)} effects, {context_of(place, stimulus)}."
            method, _ = handler_for(place.seat.role.handlers, stimulus)
            said = f"{said} At most {sends_per_handler_max} are allowed."
            raise ProtocolMistake(said, *first_line(method))
        after, changed, effects, why, rule, text = found
        number = self.number(node, after) if changed else state
        return new_tuple(Step, (number, changed, effects, why, rule, text))

    def number(self, node: str, state: State) -> int:
        """The same number for equal states of a role; an empty dict of another role is not an empty
        list.
        """
        count = len(self._states)
        number = self._numbers[node].setdefault(state, count)
        if number == count:
            self._states.append(state)
            if number % WEIGH_EVERY_STATES == 0:
                self.weight += WEIGH_EVERY_STATES * weight(state)
        return number


def _unnumbered(records: FrozenList) -> int:
    """How many records at the end have no number yet."""
    newest_first = enumerate(reversed(records))
    return next((count for count, one in newest_first if one[0] != UNNUMBERED), len(records))


MACHINES_MAX: Final = 500
"""that are kept; a machine with few states has no weight, and each given state needs its own"""
_machines: dict[str, StateMachine] = {}
_weight = attrgetter("weight")  # asked hundreds of times for each run


def machine_for(protocol: Protocol, key: str) -> StateMachine:
    """The state machine that all runs with this protocol and these parameters (`key`) share.

    The most recently used ones are kept as long as their states together are within the limit.
    The latest one may have that limit to itself.
    """
    is_latest = next(reversed(_machines), None) == key
    machine = _machines.pop(key, None)
    if (
        machine is None
        or machine.weight > memo_values_max
        or type(machine.protocol) is not type(protocol)  # its file was edited
    ):
        machine = StateMachine(protocol)
    _machines[key] = machine
    if is_latest:  # a search asks thousands of times in a row, and weighing all is slow
        return machine
    if len(_machines) > MACHINES_MAX:
        _machines.pop(next(iter(_machines)))
    while len(_machines) > 1 and sum(map(_weight, _machines.values())) > memo_values_max:
        _machines.pop(next(iter(_machines)))
    return machine
