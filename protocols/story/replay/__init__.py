"""Finds the causes of a problem, by replaying its run without some of the faults."""
