"""What a child process is asked to render, and why the renderer may refuse for now."""

from __future__ import annotations

from typing import Final, NamedTuple

from protocols import Refused
from protocols.pictures import PictureOptions

KINDS_WITH_TICKS: Final = frozenset(
    {"run.svg", "run.png", "run.gif", "run.mmd", "run.txt", "storyboard.svg", "storyboard.png"}
)
"""those that show only the ticks that the option `ticks` selects"""


class Job(NamedTuple):
    """Equal jobs give the same bytes.

    `kind` is listed in child.py. `subject` is a canonical scenario, or the link of a QR
    code or of a task, the title of a neutral preview, or the text of a lesson or a history.
    """

    kind: str
    subject: str
    options: PictureOptions = PictureOptions()
    version: str = ""  # of the file of `parley FILE`; the renderer sets it

    @property
    def advice(self) -> str:
        """How to ask for less, after the job has reached a limit."""
        if self.kind in KINDS_WITH_TICKS:
            return "Choose a shorter run, or a part of it, for example with ticks=0-50."
        if self.kind.startswith("slide."):
            return "Choose an earlier moment, for example with ticks=0-50."
        return "Choose a shorter run with a smaller “until”, for example until=50."


class RenderBug(Exception):
    """Rendering raised an exception in the child process. The message is its traceback."""


class Unavailable(Refused):
    """The server cannot render this now; a later request may succeed."""


class Interrupted(Unavailable):
    """The child process reached its time limit or ended during the job."""


class TooManyPictures(Unavailable):
    """This address has reached one of its limits."""
