"""Finds what the faults of a run did, by replaying it without some of them. It has no words.

For example, three Raft servers wait after two crashes. They do not wait in a replay that has only
one of the crashes, so the cause is both together.

Replays begin at snapshots, and a changed run keeps the results from before the change. The account
follows the events as one change for each tick at which it differs. The page only shows it.
"""
