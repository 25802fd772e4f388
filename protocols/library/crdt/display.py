"""CRDTs: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Scene,
    Sending,
    Status,
    Step,
    View,
    display_of,
    listed,
    state_view,
    step_label,
)

from .constants import IN, OR_SET
from .narration import entries_in_words, tags
from .rules import NOTHING, Entries, Replica, State

if TYPE_CHECKING:
    from . import Crdt

NAMED_ITEMS_MAX = 3  # more do not fit into the head of a lifeline
LABEL_MAX_CHARS = 22  # an arrow only counts the entries of a longer state
UPDATE_VERBS = {"increment": "adds", "decrement": "subtracts", "add": "adds", "remove": "removes"}


@display_of(State).in_words
def state_in_words(message: State, name_of: Callable[[str], str]) -> str:
    """The entries in words."""
    return f"My state is: {entries_in_words(dict(message.entries))}"


@display_of(State).drawn_as
def state_drawn_as(message: State, sending: Sending) -> Arrow:
    entries = [_entry_label(key, value) for key, value in sorted(dict(message.entries).items())]
    content = ", ".join(entries) or "empty"
    if len(content) > LABEL_MAX_CHARS:
        content = f"{len(entries)} entries{_sum_label(dict(message.entries))}"
    return Arrow(f"State: {content}", sending.name_of(sending.sender))


def _sum_label(entries: Entries) -> str:
    """“, sum 150”; empty for a set."""
    counts = [-n if key.endswith("down") else n for key, n in entries.items() if isinstance(n, int)]
    return f", sum {sum(counts)}" if counts else ""


@step_label
def labels(protocol: Crdt, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if deleted := len(was.entries.keys() - me.entries.keys()):
        return Cell(state=FINAL, note=f"deletes its tombstone{'s' * (deleted > 1)}")
    if step.timer:
        return ""
    if step.request == "gossip":
        return "sends its state"
    if len(me.made) > len(was.made):
        return f"{UPDATE_VERBS[step.request]} {step.args.get('by') or step.args['item']}"
    if step.message and me.value != was.value:
        return Cell(state=FINAL, note=f"merges and shows {_shown_value(me)}")
    return None


def _shown_value(me: Replica) -> str:
    """A long list of items is only counted."""
    items = str(me.value).split(", ")
    return str(me.value) if len(items) <= NAMED_ITEMS_MAX else f"{len(items)} items"


@display_of(Replica).shown_as
def replica_shown_as(me: Replica) -> Status:
    return Status(f"shows {_shown_value(me)}", colour=me.title)


def _entry_label(key: str, value: int | str) -> str:
    """“A +5”, “milk” or “milk removed”."""
    if isinstance(value, int):
        return f"{key[0].upper()} {_entry_cell(key, value).text}"
    item = key.partition(" ")[0]
    return item if value == IN else f"{item} removed"


def _entry_cell(key: str, value: int | str) -> Cell:
    """A count or a tag, in the colour of the replica that made it."""
    if isinstance(value, int):
        return Cell(f"{'−' if key.endswith('down') else '+'}{value}", key[0].upper())
    item, tag = key.split()
    return Cell(item, tag[0].upper(), HELD if value == IN else GONE)


def _entry_cells(replica: Replica) -> dict[str, Cell]:
    return {key: _entry_cell(key, value) for key, value in replica.entries.items()}


def result_of(protocol: Crdt, view: View) -> str:
    """The value of the live replicas, if they agree."""
    values = {str(one.value) for one in view.up(Replica)}
    if not values:
        return "All replicas are down."
    replica = f"{'live ' * bool(view.down)}{'honest ' * bool(view.traitors)}replica"
    if len(values) > 1:
        return f"The {replica}s still show {len(values)} different values."
    value = values.pop()
    shown = "the empty set" if value == NOTHING else listed(value.split(", "))
    return f"Every {replica} shows {shown}."


@state_view(
    "Have the replicas converged?", colour="Replica {}", final="converged",
    missing="missing here", gone="removed",
)  # fmt: skip
def replica_states(protocol: Crdt, view: Scene) -> Grid:
    """Each replica's counts or tags, and the value that results from them."""
    entries = view.by_node(Replica, _entry_cells)
    keys = sorted({key for row in entries.values() for key in row})
    equal = all(row == entries["a"] for row in entries.values())
    blank, state = dict.fromkeys(keys, Cell(state=MISSING)), FINAL if equal else HELD
    rows = {
        one.id: blank | entries[one.id] | {"value": Cell(one.value, state=state)}
        for one in view.each(Replica)
    }
    caption = "All replicas have the same state." if equal else "The states differ."
    if protocol.data == OR_SET:
        columns = {key: f"tag {tags([key])}" for key in keys} | {"value": "value"}
    else:
        columns = {key: key[0].upper() for key in keys} | {"value": "sum"}
    return Grid(rows, columns, caption=caption)
