"""Decides at which step a deliberate bug leads to a harm, for the diagram and for a search's story.

`partial_replay.py` simulates a run with the bug in some steps only, `bug_step.py` decides from such
replays, and `without_bug.py` says what the correct handler does in that step.

The replays have the bug at some nodes only, and then in some of one node's handler calls only. A
call is named only if the bug at that node is needed for the harm, or suffices for it. If the
replays cannot tell within `REPLAYED_EVENTS_MAX`, none is named.
"""
