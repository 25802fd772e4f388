"""Ring election: how things stand. `services/election_ring.py` has the problems and faults."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, situation

from .._shared.election.false_winners import false_announcement
from .rules import HS, Elected, Member

if TYPE_CHECKING:
    from . import RingElection


@situation
def how_things_stand(protocol: RingElection, view: NetworkView) -> str | Problem:
    latest = max(one.instance for one in view.each(Member))
    candidates = [one for one in view.up(Member) if one.instance == latest and one.candidate]
    progress = f"Election {latest} is running."
    if candidates and protocol.algorithm == HS:
        phase = max(one.phase for one in candidates)
        progress = f"Election {latest} is in phase {phase}: the candidates probe both sides."
    elif candidates and not (protocol.mutated("forwards-lower") or protocol.mutated("stays-out")):
        progress = f"Election {latest} is running: only the highest number can pass every node."
    return false_announcement(view, Elected) or protocol.situation_with(view, progress)
