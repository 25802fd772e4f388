"""Finds what the faults of a run did, by replaying it without some of them. It has no words."""
