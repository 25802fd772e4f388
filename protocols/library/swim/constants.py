"""SWIM: constants that several of its files use."""

from __future__ import annotations

from typing import Final, NamedTuple

from protocols.kernel import FINAL, HELD, Cell

ALIVE, SUSPECT, DEAD = "alive", "suspect", "dead"
VERBS: Final = {
    ALIVE: "considers {} alive",
    SUSPECT: "suspects {}",
    DEAD: "declares {} dead",
}
SIGNS: Final = {ALIVE: "✓", SUSPECT: "?", DEAD: "×"}


class MemberStatus(NamedTuple):
    """The status of a member, and the incarnation of the member to which the status belongs."""

    status: str
    incarnation: int = 0

    def overrides(self, other: MemberStatus) -> bool:
        """Whether this update overrides the other one (§4.2 of the paper).

        Dead always wins; otherwise the higher incarnation wins; with equal incarnations, suspect
        wins over alive.
        """
        if DEAD in (self.status, other.status):
            return other.status != DEAD
        mine, theirs = ((one.incarnation, one.status == SUSPECT) for one in (self, other))
        return mine > theirs

    def __str__(self) -> str:
        return f"{self.status} {self.incarnation}"

    def in_words(self) -> str:
        """For a sentence: “suspected (incarnation 0)”."""
        if self.status == DEAD:
            return "dead"
        return (
            f"{'suspected' if self.status == SUSPECT else 'alive'} (incarnation {self.incarnation})"
        )

    def cell(self, *, short: bool) -> Cell:
        """“alive”, or “alive (1)” from incarnation 1 on; if `short`, “✓” or “✓1”."""
        text = SIGNS[self.status] if short else self.status
        if self.incarnation:
            text += str(self.incarnation) if short else f" ({self.incarnation})"
        return Cell(text, self.status, HELD if self.status == ALIVE else FINAL)

    def body(self) -> str:
        """The form that JSON output shows."""
        return str(self)
