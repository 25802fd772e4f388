"""Exercises: protocols with a missing handler. An exercise's file imports these two names."""

from protocols.exercises.exercise import Exercise, Search

__all__ = ["Exercise", "Search"]
