"""Decides at which step a deliberate bug leads to a harm, for the diagram and for a search's story.

`partial_replay.py` simulates a run with the bug in some steps only, `bug_step.py` decides from such
replays, and `without_bug.py` says what the correct handler does in that step.
"""
