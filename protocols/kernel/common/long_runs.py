"""How the limits in `limits.py` grow with the length of a run."""

from __future__ import annotations

from typing import Final

from protocols.kernel.common.limits import events_max

LIVE_EVENTS_PER_TICK: Final = 10
"""events beyond `events_max` that a live run may have for each of its ticks. The busiest free play
has as many, and a burst of messages still ends near `events_max`"""
LIVE_TICKS: Final = 18_000
"""ticks after which `events_max` applies again. A protocol with few events in a tick spends much
more on each, so a link must not get more of them by naming a later tick"""
LIVE_EVENTS_MAX: Final = events_max + LIVE_EVENTS_PER_TICK * LIVE_TICKS
"""events of the longest run"""
VIEW_WORK_PER_EVENT: Final = 500
"""comparisons of cells beyond `view_work_max` that a view may make for each event of its run"""
