"""Every limit of a run, with its unit.

They bound the time and the memory that a link can make a run take. `long_runs.py` says how two of
them grow with the length of a run.
"""

from __future__ import annotations

from typing import Final, NamedTuple

nodes_max: Final = 64
events_max: Final = 50_000
ticks_max: Final = 1_000_000
interventions_max: Final = 200
goal_max_chars: Final = 200
text_max_chars: Final = 8_192
in_flight_max: Final = 5_000
copies_max: Final = 9
clock_speed_max: Final = 1_000
sends_per_handler_max: Final = 4_096
memo_entries_max: Final = 20_000
memo_values_max: Final = 3_000_000
snapshots_max: Final = 256
view_groups_max: Final = 4_500
view_text_max_chars: Final = 120
view_work_max: Final = 4_000_000


class Limit(NamedTuple):
    """One row of the table of limits."""

    name: str
    value: int
    unit: str
    meaning: str


def table() -> tuple[Limit, ...]:
    """All limits, as a help page or a client may show them."""
    return (
        Limit("nodes_max", nodes_max, "nodes", "lifelines of one run"),
        Limit("events_max", events_max, "events", "a run ends there; a live run may have more"),
        Limit("ticks_max", ticks_max, "ticks", "the latest tick a scenario may name"),
        Limit("interventions_max", interventions_max, "interventions", "changes in one scenario"),
        Limit("goal_max_chars", goal_max_chars, "characters", "length of a challenge's goal"),
        Limit("text_max_chars", text_max_chars, "characters", "length of a scenario's text"),
        Limit("in_flight_max", in_flight_max, "messages", "on their way at one moment"),
        Limit("copies_max", copies_max, "copies", "extra copies of one message"),
        Limit("clock_speed_max", clock_speed_max, "percent", "of real speed, for a fast clock"),
        Limit("sends_per_handler_max", sends_per_handler_max, "sends", "by one step of one node"),
        Limit("memo_entries_max", memo_entries_max, "results", "of handlers kept per protocol"),
        Limit("memo_values_max", memo_values_max, "values", "in the states of all kept protocols"),
        Limit("snapshots_max", snapshots_max, "snapshots", "kept along one run"),
        Limit("view_groups_max", view_groups_max, "cells and titles", "drawn in one state view"),
        Limit("view_text_max_chars", view_text_max_chars, "characters", "in a cell or its note"),
        Limit("view_work_max", view_work_max, "comparisons", "of cells in a view, in a short run"),
    )
