"""Byzantine generals: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Hashable, Iterable
from functools import lru_cache
from itertools import groupby
from math import perm
from operator import itemgetter
from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    Tree,
    Waits,
    display_of,
    message_phase,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.generals import generals
from .._shared.generals.generals import ATTACK, COMMANDER, DECISION, RETREAT
from .._shared.generals.generals_situation import decision_mark
from .narration import said_along
from .rules import Commander, Lieutenant, Order, Path

if TYPE_CHECKING:
    from . import ByzantineGenerals

NOTHING: Final = Cell("nothing", state=MISSING)
UNKNOWN_MAJORITY: Final = Cell(state=MISSING, derived=True)


@display_of(Order).in_words
def order_in_words(message: Order, name_of: Callable[[str], str]) -> str:
    return said_along(message.path, message.value, name_of)


@display_of(Order).drawn_as
def order_drawn_as(message: Order, sending: Sending) -> Arrow:
    sources = "".join(f"Lt {one} said " for one in reversed(message.path[1:-1]))
    return Arrow(f"{sources}{message.value}", message.value)


@message_phase
def phases(protocol: ByzantineGenerals, message: Order, sending: Sending) -> Phase:
    number = len(message.path)
    details = ("the order", "reports of the order", "reports of reports")
    return Phase(f"Round {number}", details[min(number, 3) - 1], replaces_label=number > 2)


@step_label
def labels(protocol: ByzantineGenerals, step: Step) -> Cell | None:
    return decision_mark(step)


@step_quorum
def deciding_quorum(protocol: ByzantineGenerals, step: Step) -> Quorum | None:
    """Finds the majority with which a lieutenant attacks. Retreat, the default, needs none."""
    me = step.after
    if step.before.decision or me.decision != ATTACK or not isinstance(me, Lieutenant):
        return None
    votes = me.votes((COMMANDER,))
    if len(votes) == 1:  # he only obeys the commander
        return None
    # The commander's vote is the first, as he is the first of the others.
    voters = [general for general, vote in zip(me.others, votes, strict=True) if vote == ATTACK]
    return Quorum("votes to attack", voters, len(votes) // 2 + 1)


@display_of(Commander).player_prompt
def commander_player_prompt(me: Commander, message: Order | None) -> str:
    """In the game, the commander is reminded of his order."""
    question = "What do you tell the lieutenants?" if message else "What do you do?"
    return f"Your order is: {me.order}. {question}"


@display_of(Commander).shown_as
def commander_shown_as(me: Commander) -> Status:
    """The order, then the decision."""
    return generals.status_of(me.decision, f"orders {me.order}")


@display_of(Commander).waits_for
def commander_waits_for(me: Commander) -> Waits | None:
    """The commander needs no message, and decides when the last round is over."""
    return None if me.decision else Waits("the end of the last round")


@display_of(Lieutenant).shown_as
def lieutenant_shown_as(me: Lieutenant) -> Status:
    """The decision, once the last round is over."""
    return generals.status_of(me.decision, "undecided")


@display_of(Lieutenant).waits_for
def lieutenant_waits_for(me: Lieutenant) -> Waits | None:
    """The commander's order, then the reports of each round, then the end of the last round."""
    if me.decision:
        return None
    if (COMMANDER,) not in me.heard:
        return Waits("the commander's order", (COMMANDER,))
    others = [other for other in me.others if other != COMMANDER]
    rounds = {length: [*paths] for length, paths in groupby(sorted(me.heard, key=len), len)}
    for length in range(2, me.protocol.m + 2):
        due = perm(len(others) - 1, length - 2)  # reports from each of the others
        came = Counter(map(itemgetter(-1), rounds.get(length, ())))
        silent = tuple(other for other in others if came[other] < due)
        if silent:
            total = due * len(others)
            return Waits(f"{total - came.total()} of {total} reports of round {length}", silent)
    return Waits("the end of the last round")


@display_of(Lieutenant).player_prompt
def lieutenant_player_prompt(me: Lieutenant, message: Order | None) -> str:
    """In the game, a lieutenant is reminded of the message that he has to relay."""
    if message is None:
        return f"What do you do? A missing message counts as {RETREAT}."
    path = message.path[:-1]
    chain = [*map(me.name_of, reversed(path[1:])), "the commander"]
    if path not in me.heard:
        news = f"You have no message from {' about '.join(chain)}, which counts as {RETREAT}"
    elif path == (COMMANDER,):
        news = f"The commander told you: {message.value}"
    else:
        news = f"{chain[0]} told you: “{said_along(path, message.value, me.name_of)}”"
    return f"{news}. What do you tell the others?"


def _received(view: Scene, me: Lieutenant) -> set[Message]:
    return {one.message for one in view.received(me.id)}


def _report_cell(me: Lieutenant, path: Path, received: set[Message]) -> Cell:
    """What the lieutenant was told along a path, and not the default that replaces it."""
    value = me.heard.get(path)
    if not value:
        return Cell(state=MISSING)
    order, cell = _order_and_cell(path, value)
    return cell if order in received else NOTHING


@lru_cache(1024)
def _order_and_cell(path: Path, value: str) -> tuple[Order, Cell]:
    return Order(path, value), Cell(value, value)


def _vote_cell(me: Lieutenant, path: Path, received: set[Message]) -> Cell:
    """The value that counts for a path. A majority is known once the lieutenant decides."""
    if len(path) > me.protocol.m:
        return _report_cell(me, path, received)
    value = me.resolve(path) if me.decision else None
    return Cell(value, value, HELD, derived=True) if value else UNKNOWN_MAJORITY


def _relayed(me: Lieutenant, path: Path, received: set[Message]) -> list[Cell]:
    """What counts for each of the other lieutenants that pass on the report of a path."""
    others = [one for one in me.others if one not in path]
    if len(path) < me.protocol.m and not me.decision:
        return [UNKNOWN_MAJORITY] * len(others)
    return [_vote_cell(me, (*path, one), received) for one in others]


def _decision_cell(me: Lieutenant) -> Cell:
    """The decision, and the votes for and against it."""
    if not me.decision:
        return Cell(state=MISSING)
    votes = me.votes((COMMANDER,)) if me.protocol.m else [me.decision]
    won = votes.count(me.decision)
    return Cell(me.decision, me.decision, FINAL, f"{won} to {len(votes) - won}")


@lru_cache(64)  # a tree has dozens of equal cells, and is made again after each message
def _initial(cell: Cell) -> Cell:
    text = "–" if cell == NOTHING else str(cell.text)[:1].upper()
    return cell._replace(text=text, note=cell.note.replace(" to ", ":"))


def _rule_for_missing(cells: Iterable[Cell]) -> str:
    return "A missing or late message counts as retreat." if NOTHING in cells else ""


@state_view("Who told whom what?", final="decision", missing="not received")
def reports(protocol: ByzantineGenerals, view: Scene) -> Grid | None:
    """For OM(0) and OM(1), where each general tells each lieutenant one value at most."""
    if protocol.m > 1:
        return None
    lieutenants = list(view.each(Lieutenant))
    rows: dict[str, dict[str, Cell]] = {
        one: {} for one in (view.nodes if protocol.m else [COMMANDER])
    }
    for one in lieutenants:
        received = _received(view, one)
        for sender in [other for other in rows if other != one.id]:
            path = (COMMANDER,) if sender == COMMANDER else (COMMANDER, sender)
            rows[sender][one.id] = _report_cell(one, path, received)
    caption = _rule_for_missing(cell for row in rows.values() for cell in row.values())
    rows[DECISION] = {one.id: _decision_cell(one) for one in view.up(Lieutenant)}
    if protocol.n > 5:
        rows = {key: {to: _initial(c) for to, c in row.items()} for key, row in rows.items()}
    columns = {one.id: f"to Lt {one.id}" for one in lieutenants}
    return Grid(rows, columns, DECISION, caption=caption)


@state_view("How does {node} decide?", per=Lieutenant, missing="not known")
def majorities(protocol: ByzantineGenerals, view: Scene, lieutenant: Lieutenant) -> Tree | None:
    """From OM(2) on, each vote but the commander's is itself a majority."""
    if protocol.m <= 1:
        return None
    root = (DECISION, lieutenant.id)
    received = _received(view, lieutenant)
    order = _report_cell(lieutenant, (COMMANDER,), received)
    rows: dict[object, tuple[Hashable, Cell, list[Cell]]] = {
        root: (None, _decision_cell(lieutenant), []),
        COMMANDER: (root, order._replace(note="Commander"), [_initial(order)]),
    }
    peers, shown = lieutenant.others[1:], [order]
    for peer in peers:
        path = (COMMANDER, peer)
        inputs = [_report_cell(lieutenant, path, received), *_relayed(lieutenant, path, received)]
        vote = _vote_cell(lieutenant, path, received)._replace(note=f"Lt {peer}")
        rows[peer] = (root, vote, [*map(_initial, inputs)])
        shown += inputs
    caption = "Each vote is the majority of the reports about one general. A: attack, R: retreat."
    caption = f"{caption} {_rule_for_missing(shown)}".strip()
    return Tree(rows, ("decision", "votes", "reports"), caption=caption)
