"""Keeps all events and annotations of a live run that many clients read.

>>> from protocols import parse
>>> run = KeptRun(parse("raft/?live=1&until=200")).finish()
>>> run.forget(len(run.events))
>>> run.forgotten
0
"""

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
    """Keeps every event, and snapshots that make a branch cheap, above all near the end."""

    _forgets = False
    _thinning_due = SPARE_SNAPSHOTS  # a number of snapshots

    def forget(self, received: int) -> None:
        """Forgets nothing, because the next client needs every event."""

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
    """Serves one client as its own branch of a class's run.

    The class's run has laid out all state views, which are most of some runs' bytes. So the branch
    omits those that the client's own run would omit.
    """

    def beside(self, number: int) -> dict[str, Any]:
        """Returns an event's annotations, with its state views omitted before `first_laid_out`."""
        found = super().beside(number)
        if "views" not in found or number >= self._annotations.first_laid_out:
            return found
        return found | {"views": {name: omitted(one) for name, one in found["views"].items()}}


def run_without_layouts(scenario: Scenario, source: KeptRun | None) -> Run:
    """Makes a live run that lays out no state views, as a branch of `source` if there is one."""
    run = RollingRun.branch_of(source, scenario)[0] if source else RollingRun(scenario)
    omit_layouts(run, LIVE_EVENTS_MAX)
    return run
