"""Peterson's ring: how things stand. `services/election_ring.py` has the problems and faults."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, situation

from .._shared.election.false_winners import false_announcement
from .rules import Elected, Member

if TYPE_CHECKING:
    from . import PetersonRing


@situation
def how_things_stand(protocol: PetersonRing, view: NetworkView) -> str | Problem:
    election, phase = max((one.instance, one.phase) for one in view.each(Member))
    reached = f"Election {election} has reached phase {phase}"
    most = protocol.n // 2 ** (phase - 1)
    progress = f"{reached}: at most half of the numbers survive each phase."
    if phase == 1:
        progress = f"Election {election} is in phase 1: the nodes compare neighbouring numbers."
    elif most <= 1:
        progress = f"In election {election}, the last remaining number travels to its owner."
    return false_announcement(view, Elected) or protocol.situation_with(view, progress)
