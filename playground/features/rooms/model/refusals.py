"""The refusals that only rooms have; `protocols.errors` has the others."""

from __future__ import annotations

from typing import ClassVar, Final

from protocols import errors


class NotAllowed(errors.Refused):
    """This seat has not the right to do that."""

    code: ClassVar[str] = "NotAllowed"


class NoRoom(errors.Refused):
    """No room has this code. The same for a code that never existed and for a room that was
    deleted.
    """

    code: ClassVar[str] = "NoRoom"


class Locked(errors.Refused):
    """The room admits nobody new."""

    code: ClassVar[str] = "Locked"


class Full(errors.Refused):
    """There is no seat left, or no place for another room."""

    code: ClassVar[str] = "Full"


class ServerFull(Exception):
    """This process has no place for another student's socket. A close code says so."""


REMOVED: Final = NotAllowed("The teacher removed you from this class.")
VOID_LINK: Final = NotAllowed("This link is no longer valid.", "Ask the teacher for the new one.")


def no_room() -> NoRoom:
    """The refusal with its text."""
    return NoRoom("There is no class with this code.", "Look at the code on the projector again.")
