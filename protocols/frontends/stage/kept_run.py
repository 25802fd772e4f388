"""A live run that many clients read, and so keeps all its events and annotations."""

from __future__ import annotations

from bisect import bisect_left
from typing import Any, Final

from protocols.frontends.stage.rolling_run import FAR_SPACING, KEPT_TICKS, RollingRun
from protocols.kernel.common.long_runs import LIVE_EVENTS_MAX
from protocols.kernel.scenario.scenario import Scenario
from protocols.run import Run, omit_layouts
from protocols.story.readers.view_changes import omitted

SPARE_SNAPSHOTS: Final = 32
"""that are taken before the old ones are thinned out again"""


class KeptRun(RollingRun):
    """Has the snapshots of a RollingRun, so a branch costs little, most of all near the end."""

    _thinning_due = SPARE_SNAPSHOTS  # a number of snapshots

    def forget(self, received: int) -> None:
        """Forgets nothing: the next client needs it all."""

    def _remember(self) -> None:
        super()._remember()
        # Else each branch would read them from the first event on.
        self._account.landmarks.read(self.world.now - KEPT_TICKS)
        if len(self._snapshots) >= self._thinning_due:
            recent = bisect_left(self.events, self.world.now - KEPT_TICKS, key=lambda one: one.at)
            self._thin_snapshots(self.snapshot_before(recent), FAR_SPACING)
            self._annotations.forget(0, 0, self._hashes)
            self._thinning_due = len(self._snapshots) + SPARE_SNAPSHOTS


class BorrowedRun(RollingRun):
    """One client's branch of a class's run. That has laid out all state views, and they are most
    of some runs' bytes, so this omits those that a run of its own would omit.
    """

    def beside(self, number: int) -> dict[str, Any]:
        """As in Run."""
        found = super().beside(number)
        if "views" not in found or number >= self._annotations.first_laid_out:
            return found
        return found | {"views": {name: omitted(one) for name, one in found["views"].items()}}


def run_without_layouts(scenario: Scenario, source: KeptRun | None) -> Run:
    """A live run that lays out no state views. It branches from `source`, if there is one."""
    run = RollingRun.branch_of(source, scenario)[0] if source else RollingRun(scenario)
    omit_layouts(run, LIVE_EVENTS_MAX)
    return run
