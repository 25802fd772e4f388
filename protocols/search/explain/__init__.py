"""Explains in sentences how a run violates a property."""
