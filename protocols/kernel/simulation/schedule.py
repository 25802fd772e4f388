"""A scenario's interventions, sorted by the moment at which the simulation needs them."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from typing import Any, Final, NamedTuple

from protocols.kernel.common.values import order
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.scenario import Scenario

RANK: Final = (
    "Heal", "Cut", "Hold", "PowerLoss", "Crash", "Wipe", "Recover", "Resume", "Pause", "Traitor",
    "Clock", "Twin",
)  # fmt: skip


class Resume(NamedTuple):
    """The end of a pause."""

    pause: do.Pause
    at: int

    def __str__(self) -> str:
        return str(self.pause)


Environment = (
    do.Heal | do.Cut | do.Hold | do.PowerLoss | do.Crash | do.Wipe | do.Recover | Resume | do.Pause
    | do.Traitor | do.Clock | do.Twin
)  # fmt: skip
Timed = Environment | do.Request | do.FireRunning


class Schedule(NamedTuple):
    """Interventions by message, by channel, by timer and by random choice; all others by tick."""

    drops: frozenset[str]
    delays: dict[str, int]
    delivers: dict[str, int]
    lags: dict[tuple[str, str], do.Lag]
    copies: dict[str, int]
    says: dict[str, do.Say]
    crashes_after: dict[str, do.Crash | do.PowerLoss]
    fires: dict[str, int]
    choices: dict[str, str]
    timed: tuple[tuple[int, int, str, Timed], ...]
    ticks: tuple[int, ...]

    def next_tick(self, now: int) -> int | None:
        """The next tick after `now` with an intervention."""
        place = bisect_right(self.ticks, now)
        return self.ticks[place] if place < len(self.ticks) else None

    def at(self, tick: int) -> list[tuple[int, int, str, Timed]]:
        """The interventions at this tick."""
        first, after = (bisect_left(self.timed, (one,)) for one in (tick, tick + 1))
        return list(self.timed[first:after])

    def touched(self) -> set[str]:
        """The messages and timers that an intervention changes."""
        messages = {*self.drops, *self.delays, *self.delivers, *self.copies, *self.says}
        return {*messages, *self.crashes_after, *self.fires}


def schedule(scenario: Scenario) -> Schedule:
    """Sorts the interventions; within a tick faults come in a fixed order, then requests."""
    # A long free play has mostly requests, and each change and each replay needs a schedule.
    requests = [one for one in scenario.do if isinstance(one, do.Request)]
    wanted = [one for one in scenario.do if not isinstance(one, do.Request)]
    timed = [entry for one in wanted for entry in _timed(one)]
    timed += [(one.at, len(RANK), str(one), one) for one in requests]
    timed.sort(key=lambda entry: (entry[0], entry[1], _place(entry[3]), entry[2]))
    return Schedule(
        frozenset(one.copy for one in wanted if isinstance(one, do.Drop)),
        {one.copy: one.ticks for one in wanted if isinstance(one, do.Delay)},
        {one.copy: one.at for one in wanted if isinstance(one, do.Deliver)},
        {
            channel: one
            for one in wanted
            if isinstance(one, do.Lag)
            for channel in do.channels(one.groups, one.oneway)
        },
        {one.message: one.extra for one in wanted if isinstance(one, do.Copy)},
        {one.message: one for one in wanted if isinstance(one, do.Say)},
        {
            one.after: one
            for one in wanted
            if isinstance(one, (do.Crash, do.PowerLoss)) and one.after
        },
        {one.timer: one.at for one in wanted if isinstance(one, do.Fire)},
        {one.coin: one.outcome for one in wanted if isinstance(one, do.Choose)},
        tuple(timed),
        tuple(sorted({entry[0] for entry in timed})),
    )


def _place(one: Timed) -> tuple[Any, ...]:
    """Within a tick, nodes are ordered by id: 9 before 10."""
    return order(one.pause.node if isinstance(one, Resume) else getattr(one, "node", None))


def _timed(one: do.Intervention) -> list[tuple[int, int, str, Timed]]:
    match one:
        case do.Crash(_, _, after) | do.PowerLoss(_, _, after) if after:
            return []
        case do.Pause(_, at, until):
            return [_entry(at, one), _entry(until, Resume(one, until))]
        case do.Heal() | do.Cut() | do.Hold() | do.Crash() | do.Recover() | do.Traitor():
            return [_entry(one.at, one)]
        case do.PowerLoss() | do.Wipe() | do.Clock() | do.Twin():
            return [_entry(one.at, one)]
        case do.FireRunning():
            return [(one.at, len(RANK), str(one), one)]
        case _:
            return []


def _entry(at: int, one: Environment) -> tuple[int, int, str, Environment]:
    return (at, RANK.index(type(one).__name__), str(one), one)
