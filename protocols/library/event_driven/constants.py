"""Event-driven services: constants that several of its files use."""

from __future__ import annotations

UNKNOWN, CREATED, DELETED, POISON = "unknown", "created", "deleted", "null"
TRIES = 3  # requests for one command, until the client gives up


def owner_of(about: str) -> str:
    """The user whom a note belongs to; a user is its own owner."""
    return about.partition("/")[0]
