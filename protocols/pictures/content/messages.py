"""A message of a picture, without coordinates. Events are given by their numbers."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final, NamedTuple

STOPS: Final = {"you": "dropped", "loss": "lost"}


class ArrowLook(NamedTuple):
    """The `arrow` of `Run.beside`."""

    label: str
    colour: str
    hue: int | None
    weight: str
    phase: dict[str, Any] | None = None


@dataclass(slots=True)
class Arrow:
    """A message. `fate` is in flight, delivered, withheld, or why it was dropped (`Event.by`).

    `sent_at` and `end_at` are the ticks of the events `sent` and `end`. `proof` is such as
    “proof 1” if the message is one of two that prove its sender guilty. `instead` says what
    an honest node would have sent in place of a lie.
    """

    sender: str
    receiver: str
    look: ArrowLook
    sent: int
    sent_at: int
    lie: bool
    copy: bool
    delayed: bool = False
    rescheduled: bool = False
    end: int | None = None
    end_at: int | None = None
    fate: str = "in flight"
    proof: str = ""
    instead: str = ""

    def last_tick(self, now: int) -> int:
        """The tick of its end, or the tick after `now` if it is still in flight."""
        return now + 1 if self.end_at is None else self.end_at

    @property
    def lie_key(self) -> tuple[str, str, str]:
        """Gives what equal lies have in common."""
        return self.sender, self.look.label, self.instead

    @property
    def faults(self) -> str:
        """Such as “lie, late”. Empty for most messages."""
        found = {
            "lie": self.lie,
            "copy": self.copy,
            "late": self.fate == "late",
            "delayed": self.delayed and self.fate != "late",
            "withheld": self.fate == "withheld",
        }
        return ", ".join(word for word, applies in found.items() if applies)

    @property
    def remarks(self) -> str:
        """Its faults, what has stopped it, and its proof."""
        return ", ".join(filter(None, (self.faults, STOPS.get(self.fate), self.proof)))

    @property
    def label(self) -> str:
        """The full text on the arrow. A quiet one has none, unless the user has changed it."""
        if self.look.weight == "quiet" and self.fate in ("loss", "withheld"):
            return ""
        if self.remarks:
            return f"{self.look.label} · {self.remarks}"
        return "" if self.look.weight == "quiet" else self.look.label
