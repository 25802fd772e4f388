"""What the two ring elections share about an announcement that names a wrong winner."""

from __future__ import annotations

from typing import Any

from protocols.kernel import Lie, Message, NetworkView, Problem

from ..common.subjects import field_of_each
from ..texts.shortened_lists import nodes_with_verb
from .election_ring import RingMember


def with_wrong_winner(lie: Lie, previous_number: int | str) -> Message:
    """Names the traitor. A winner names the node before it, where the announcement then ends."""
    message: Any = lie.message
    me: Any = lie.node
    if lie.repetition:  # two traitors would replace each other's numbers for ever
        return lie.message
    return lie.message.but(number=previous_number if message.number == me.number else me.number)


def false_announcement(view: NetworkView, kind: type[Any]) -> str | Problem | None:
    """How far an announcement of a wrong winner of the latest election has come, if one exists."""
    latest = max(one.instance for one in view.each(RingMember))
    members = [one for one in view.up(RingMember) if one.instance == latest]
    members.sort(key=lambda one: int(one.id))
    winners = [one for one in members if one.is_elected()]
    for lie in view.lies(kind):
        number = lie.message.number
        if lie.message.instance != latest or any(one.number == number for one in winners):
            continue
        claim = f"{view.name_of(str(number))} has won election {latest}"
        truth = f"but {winners[0].title} has" if winners else "but it has not"
        if misled := [one for one in members if one.leader == number]:
            who = nodes_with_verb(misled, "believes", "believe")
            said, sides = f"{who} that {claim}, {truth}.", (*winners[:1], *misled)
            subjects = field_of_each(sides, "leader")
            return Problem("Inconsistent", said, kind="wrong winner", subjects=subjects)
        if lie.fate == "in flight" and view.reaches(lie.sender, lie.receiver):
            return f"An announcement says that {claim}, {truth}."
        is_unaware = any(one.number == number and one.leader is None for one in members)
        if is_unaware and lie.fate == "delivered":  # it takes the announcement for its own
            said = f"An announcement said that {claim}, so that node knows no leader."
            return Problem("Waiting", said, kind="wrong winner")
    return None
