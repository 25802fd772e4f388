"""Two generals: how things stand, and the classic faults."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, quantity, situation, try_this

from .constants import ATTACK, CHAIN, HOLD
from .display import result_of
from .narration import named
from .rules import General, RandomGeneral

if TYPE_CHECKING:
    from . import TwoGenerals


@situation
def how_things_stand(protocol: TwoGenerals, view: NetworkView) -> str | Problem:
    a, b = view.each(General)
    if "agreement" in view.broken:
        return Problem("Broken", _alone(protocol, *((a, b) if a.decision == ATTACK else (b, a))))
    if a.decision and b.decision:
        return result_of(protocol, view)
    dawn = f"Both decide at dawn, after round {protocol.r}."
    if protocol.variant != CHAIN:
        return f"General A has information level {a.level}, and General B level {b.level}. {dawn}"
    if protocol.a == HOLD:
        return f"General A sends no order to General B. {dawn}"
    received = f"{max(a.level, b.level)} of {quantity(protocol.r, 'message')}"
    return f"The generals have received {received}. {dawn}"


def _alone(protocol: TwoGenerals, bold: General, timid: General) -> str:
    if isinstance(bold, RandomGeneral):
        level = f"{timid.title} has only level {timid.level}"
        return f"{bold.title} attacks alone: the key is {bold.key}, and {level}."
    lacks = f"{named(protocol.r)} did not reach {timid.title} in time"
    return f"{bold.title} attacks alone: {lacks}. Every chain has a last message."


@try_this("The last message is lost", "situation=Broken", when="start")
def last_message_lost(protocol: TwoGenerals, view: NetworkView) -> list[str] | str:
    return _drop(protocol, protocol.r)


@try_this(
    "The first message is lost", "situation=plain", "situation~Neither general attacks",
    when="start",
    saved="The first message was dropped. Neither general knew enough to attack, so they agree.",
)  # fmt: skip
def first_message_lost(protocol: TwoGenerals, view: NetworkView) -> list[str] | str:
    return _drop(protocol, 1)


def _drop(protocol: TwoGenerals, in_round: int) -> list[str] | str:
    """All copies of the chain's message, or of General A's message, in that round."""
    if protocol.variant != CHAIN:
        channel, earlier = "a~b.Level", in_round - 1
    elif protocol.a == HOLD:
        return "General A sends no order."
    elif in_round == 1:
        channel, earlier = "a~b.Attack", 0
    else:
        channel, earlier = "a~b.Ack" if in_round % 2 else "b~a.Ack", in_round // 2 - 1
    numbers = range(earlier * protocol.k + 1, (earlier + 1) * protocol.k + 1)
    return [f"drop:{channel}.{number}" for number in numbers]
