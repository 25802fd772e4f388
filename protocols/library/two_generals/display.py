"""Two generals: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    display_of,
    state_view,
    step_label,
)

from .._shared.texts.shortened_lists import nodes_with_verb
from .constants import ATTACK, CHAIN, HOLD, RANDOM
from .narration import named
from .rules import Ack, Attack, ChainGeneral, General, Level, RandomGeneral

if TYPE_CHECKING:
    from . import TwoGenerals


DECISION = "At dawn"  # the row of the view that shows the decisions


@display_of(Attack).drawn_as
def attack_drawn_as(message: Attack, sending: Sending) -> Arrow:
    return Arrow(message.label, ATTACK)


@display_of(Ack).in_words
def ack_in_words(message: Ack, name_of: Callable[[str], str]) -> str:
    return f"Ack {message.depth}: I have received {named(message.depth)}"


@display_of(Ack).drawn_as
def ack_drawn_as(message: Ack, sending: Sending) -> Arrow:
    return Arrow(f"Ack {message.depth}: {named(message.depth)} arrived", ATTACK, reply=True)


@display_of(Level).in_words
def level_in_words(message: Level, name_of: Callable[[str], str]) -> str:
    key = "I do not know the key" if message.key is None else f"the key is {message.key}"
    wish = "want to attack" if message.wish == ATTACK else "do not want to attack"
    return f"My information level is {message.level}, I {wish}, and {key}"


@display_of(Level).drawn_as
def level_drawn_as(message: Level, sending: Sending) -> Arrow:
    key = f"key {message.key or 'unknown'}"
    return Arrow(f"Level {message.level}, {key}, wants to {message.wish}", message.wish)


@step_label
def labels(protocol: TwoGenerals, step: Step) -> Cell | str | None:
    if step.choice:
        return f"picks the key {step.outcome}"
    me = step.after
    if me.decision == step.before.decision:
        return None
    return Cell(me.decision, me.decision, FINAL, f"{general_shown_as(me).name} at dawn")


@display_of(General).shown_as
def general_shown_as(me: General) -> Status:
    """The decision; in RandomAttack also the information level, on which it depends."""
    name = {None: "undecided", ATTACK: "attacks", HOLD: "holds back"}[me.decision]
    level = f"level {me.level}" if me.protocol.variant == RANDOM else ""
    return Status(name, level, colour=me.decision or "", filled=bool(me.decision))


@display_of(General).waits_for
def general_waits_for(me: General) -> Waits | None:
    return None if me.decision else Waits("dawn")


@display_of(ChainGeneral).waits_for
def chain_general_waits_for(me: ChainGeneral) -> Waits | None:
    number = me.level + 2 if me.level or me.index == 0 else 1
    chain = me.decision is None and number <= me.protocol.r
    return Waits(named(number), me.others) if chain else General.waits_for(me)


def _known(text: str | int | None, colour: str | None = None) -> Cell:
    return Cell("does not know", state=MISSING) if text is None else Cell(text, colour)


def _arrival_cell(one: General, number: int) -> Cell:
    """What a general knows about the arrival of a message of the chain."""
    if one.level >= number:
        return Cell("knows it did")
    return Cell("not received", state=MISSING) if number % 2 == one.index else _known(None)


def _decision_cell(one: General) -> Cell:
    name = general_shown_as(one).name if one.decision else "not yet"
    return Cell(name, one.decision, FINAL) if one.decision else Cell(name, state=MISSING)


def result_of(protocol: TwoGenerals, view: View) -> str:
    """What both generals do at dawn, and why."""
    a, b = view.each(General)
    if None in (a.decision, b.decision):
        return "The run ends before the generals decide at dawn."
    done = "Both generals attack" if a.decision == ATTACK else "Neither general attacks"
    if unwilling := [one for one in (a, b) if one.wish == HOLD]:
        return f"{done}: {nodes_with_verb(unwilling, 'does', 'do')} not want to."
    if isinstance(a, RandomGeneral):
        return f"{done}: their levels are {a.level} and {b.level}, and the key is {a.key}."
    if a.decision == ATTACK:
        return f"{done} at dawn."
    return f"{done}: {named(max(a.level, b.level) + 1)} did not arrive in time."


@state_view("What does each general know?")
def knowledge(protocol: TwoGenerals, view: Scene) -> Grid:
    """A chain is shown up to its first message that has not arrived."""
    both = list(view.each(General))
    if protocol.variant == CHAIN:
        last = min(protocol.r, max(one.level for one in both) + 1)
        rows = {
            f"Did {named(number)} arrive?": {one.id: _arrival_cell(one, number) for one in both}
            for number in range(1, last + 1)
        }
        caption = ""
    else:
        random = list(view.each(RandomGeneral))
        rows = {
            "The other wants to": {one.id: _known(one.theirs, one.theirs) for one in random},
            "Secret key": {one.id: _known(one.key) for one in random},
            "Own level": {one.id: Cell(one.level) for one in random},
        }
        caption = "A general attacks if both want to and its level is at least the key."
    rows[DECISION] = view.by_node(General, _decision_cell)
    return Grid(rows, result=DECISION, caption=caption)
