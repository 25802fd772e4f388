"""The situation in an algorithm that relies on reliable channels and sends no message again."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from protocols.kernel import Message, NetworkView, Node, Problem

from ..texts.shortened_lists import named_or_counted


def blocked_by_network(
    view: NetworkView, waiting: Sequence[Node[Any]], goal: str, *, is_within_budget: bool
) -> Problem | None:
    """Why these nodes of an idle system cannot reach the goal, such as “decide”.

    None if the network is not the cause, or if it is open whether healing helps.
    """
    lost = [one for one in view.lost(Message) if one.receiver not in view.faulty]
    cannot = f"{named_or_counted(waiting)} cannot {goal}"
    kind = (goal, *(one.id for one in waiting))
    if view.in_flight(Message):
        held = f"{cannot} until delayed messages arrive."
        is_certain = is_within_budget and not lost
        return Problem("Waiting", held, view.repair(heal=True), kind) if is_certain else None
    if not lost:
        return None
    return Problem("Stuck", f"{cannot}: messages are missing, and none is ever resent.", kind=kind)
