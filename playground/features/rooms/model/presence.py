"""How many viewers a room has, and what they look at, for its hosts.

The scenarios that viewers look at are counted without saying who looks at them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.state import RoomState, Seated


class RoomBranch(Struct, frozen=True):
    """A scenario, and how many viewers look at it alone."""

    scenario: str
    count: int


class RoomCrowd(Struct, frozen=True):
    """The connected viewers, and what those look at who do not follow the host, the most frequent
    first.

    `seats`: the viewers' seats, so that a host can remove somebody. `lost`: how many have pressed
    "I'm lost". A projector is sent neither `lost` nor `branches`, which may solve an open task.
    `away`: the seats of the viewers who have joined and are not connected, such as locked phones.
    """

    here: int = 0
    exploring: int = 0
    branches: list[RoomBranch] = []
    seats: list[int] = []
    lost: int = 0
    away: list[int] = []


NOBODY: Final = RoomCrowd()


def count_viewers(doings: Mapping[int, str], lost: int = 0) -> RoomCrowd:
    """The crowd of the seats that look at these scenarios; with an empty one a seat follows the
    host.
    """
    groups = Counter(text for text in doings.values() if text)
    return RoomCrowd(len(doings), groups.total(), _branches(groups), sorted(doings), lost)


def add_up(crowds: Iterable[RoomCrowd]) -> RoomCrowd:
    """The crowds of several processes as one. A seat may have tabs at several of them."""
    some = list(crowds)
    groups: Counter[str] = Counter()
    for crowd in some:
        groups.update({branch.scenario: branch.count for branch in crowd.branches})
    seats = sorted({seat for one in some for seat in one.seats})
    exploring = min(len(seats), sum(one.exploring for one in some))
    lost = min(len(seats), sum(one.lost for one in some))
    return RoomCrowd(len(seats), exploring, _branches(groups), seats, lost)


def with_away(crowd: RoomCrowd, seats: Iterable[Seated], state: RoomState) -> RoomCrowd:
    """The crowd with those of the room's seats that are viewers by now and not connected."""
    joined = {seat.number for seat in seats if state.kind_of(seat) == "viewer"}
    return replace(crowd, away=sorted(joined.difference(crowd.seats, state.removed)))


def _branches(groups: Counter[str]) -> list[RoomBranch]:
    ranked = sorted(groups.items(), key=lambda item: (-item[1], item[0]))
    return [RoomBranch(text, count) for text, count in ranked[: room_limits.branches_max]]
