"""Follows the state views of a protocol through a run, and lays them out."""
