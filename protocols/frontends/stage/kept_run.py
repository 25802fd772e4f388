"""A live run that many clients read, and so keeps all its events and annotations."""

from __future__ import annotations

from bisect import bisect_left
from typing import Final

from protocols.frontends.stage.rolling_run import FAR_SPACING, KEPT_TICKS, RollingRun
from protocols.kernel.common.long_runs import LIVE_EVENTS_MAX
from protocols.kernel.scenario.scenario import Scenario
from protocols.run import Run, omit_layouts

SPARE_SNAPSHOTS: Final = 32
"""that are taken before the old ones are thinned out again"""


class KeptRun(RollingRun):
    """Has the snapshots of a RollingRun, so a branch costs little, most of all near the end."""

    _thinning_due = SPARE_SNAPSHOTS  # a number of snapshots

    def forget(self, received: int) -> None:
        """Forgets nothing: the next client needs it all."""

    def _remember(self) -> None:
        super()._remember()
        if len(self._snapshots) >= self._thinning_due:
            recent = bisect_left(self.events, self.world.now - KEPT_TICKS, key=lambda one: one.at)
            self._thin_snapshots(self.snapshot_before(recent), FAR_SPACING)
            self._annotations.forget(0, 0, self._hashes)
            self._thinning_due = len(self._snapshots) + SPARE_SNAPSHOTS


def run_without_layouts(scenario: Scenario, source: KeptRun | None) -> Run:
    """A live run that lays out no state views. It branches from `source`, which is the same run
    but for `until`.
    """
    run = RollingRun.branch_of(source, scenario)[0] if source else RollingRun(scenario)
    omit_layouts(run, LIVE_EVENTS_MAX)
    return run
