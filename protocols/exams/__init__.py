"""Answers about what a user draws or types: a space-time diagram, and a history of operations."""
