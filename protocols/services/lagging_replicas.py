"""The situation of a replica that a partition keeps from catching up."""

from __future__ import annotations

from collections.abc import Mapping

from protocols.kernel import NetworkView, Problem


def left_behind(view: NetworkView, progress: Mapping[str, int]) -> Problem | None:
    """The problem if no message of the most advanced replicas can reach another running replica.

    `progress` has, for the id of each replica, how much it has executed or decided.
    """
    running = [one for one in progress if one not in view.down | view.paused]
    if not (view.partitioned and running):
        return None
    most = max(progress[one] for one in running)
    informed = [one for one in running if progress[one] == most]
    for sender in informed:  # grows, because replicas pass on what they learn
        informed += [one for one in running if one not in informed and view.reaches(sender, one)]
    behind = next((one for one in running if one not in informed), None)
    if behind is None:
        return None
    return view.blocked(
        f"{view.name_of(behind)} cannot catch up", behind, informed, 1, kind="behind"
    )
