"""Follows the events of a run, and asks the protocol for its labels, situation and buttons."""
