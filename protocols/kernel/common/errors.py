"""The exceptions of `protocols`, sorted by whose fault they are.

A violated property is no exception: it is an event of the run.
"""

from __future__ import annotations

from typing import Any, ClassVar, NamedTuple


class Refused(Exception):
    """The user asked for something that is not possible; nothing has changed.

    `sentence` says what was asked, `hint` what is allowed. If they quote an intervention as links
    write it, the clause `reason` and the sentence `advice` say the same in plain words.
    """

    code: ClassVar[str] = "Refused"

    def __init__(
        self, sentence: str, hint: str = "", *, reason: str = "", advice: str = ""
    ) -> None:
        super().__init__(f"{sentence} {hint}".strip())
        self.sentence = sentence
        self.hint = hint
        self.reason = reason
        self.advice = advice

    def of_action(self) -> Refused:
        """The same refusal for a person who has acted on the page, and has written no link."""
        if not self.reason:
            return self
        return type(self)(f"This change is not possible: {self.reason}.", self.advice)


class Malformed(Refused):
    """The text is not a scenario: unknown protocol, unknown key, broken grammar."""

    code = "Malformed"


class BadParameter(Refused):
    """A parameter is outside its range, or parameters do not fit each other."""

    code = "BadParameter"


class NotEnabled(Refused):
    """A well-formed intervention that this protocol or this run does not support."""

    code = "NotEnabled"


class LimitReached(Refused):
    """One of the limits in `limits.py` would be exceeded."""

    code = "LimitReached"


class LinkFull(LimitReached):
    """The scenario cannot take another intervention or tick, so trying again does not help."""


class ProtocolBug(Exception):
    """A bug in a protocol file or in the kernel.

    `scenario` is the text with which `python -m protocols run` shows the bug again.
    """

    def __init__(self, sentence: str, scenario: str = "") -> None:
        super().__init__(f"{sentence} [{scenario}]" if scenario else sentence)
        self.sentence = sentence
        self.scenario = scenario


class ProtocolMistake(ProtocolBug):
    """A mistake in an author's file: a protocol, a service or a challenge.

    `sentence` begins with the place, says what is wrong and, where that is known, what to write.
    `scenario` is empty where the mistake shows without a run.
    """

    def __init__(self, said: str, file: str = "", line: int = 0, scenario: str = "") -> None:
        super().__init__(f"{file}, line {line}: {said}" if file else said, scenario)
        self.said = said
        self.file = file
        self.line = line

    def shown_by(self, scenario: str) -> ProtocolMistake:
        """The same mistake, with the scenario whose run shows it."""
        return ProtocolMistake(self.said, self.file, self.line, scenario)


class Misdeclared(TypeError):
    """A declaration in an author's file that cannot be meant so.

    `place` leads to its line: the class, then names or texts inside it. Without a place it is the
    author's line that the traceback names.
    """

    def __init__(self, said: str, *place: Any) -> None:
        super().__init__(said)
        self.place = place


class Interrupted(Misdeclared):
    """Parley has stopped an author's code. No `except` in a person's own file catches it."""


class ProtocolWarning(NamedTuple):
    """Something in an author's file that loads, but may run wrongly. It is never raised."""

    file: str
    line: int
    said: str

    @property
    def sentence(self) -> str:
        """The place, what is wrong, and what to write."""
        return f"{self.file}, line {self.line}: {self.said}"


def is_out_of_memory(error: BaseException | None) -> bool:
    """Whether the exception is a MemoryError or was caused by one."""
    while error is not None and not isinstance(error, MemoryError):
        error = error.__cause__ or error.__context__
    return error is not None
