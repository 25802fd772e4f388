"""The situation of a replica that a partition keeps from catching up."""

from __future__ import annotations

from collections.abc import Mapping

from protocols.kernel import NetworkView, Problem

from ..texts.shortened_lists import named_or_counted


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
    behind = [view.nodes[one] for one in running if one not in informed]
    if not behind:
        return None
    consequence = f"{named_or_counted(behind)} cannot catch up"
    return view.blocked(consequence, behind[0], informed, 1, kind=f"behind {behind[0].id}")
