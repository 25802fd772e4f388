"""The answer to “Who is guilty?” for the exports. Its proofs are numbered from 1."""

from __future__ import annotations

from typing import Any, NamedTuple

from protocols.run import Run


class Guilt(NamedTuple):
    """As `guilt` in `Run.beside`. Both are empty while the run has no answer."""

    text: str
    proofs: list[dict[str, Any]]

    @property
    def marks(self) -> dict[str | None, str]:
        """Such as “proof 1”, by the name of the message."""
        numbered = enumerate(self.proofs, 1)
        return {name: f"proof {number}" for number, one in numbered for name in one["messages"]}

    @property
    def sentences(self) -> list[str]:
        """The answer, and what each proof shows."""
        proofs = (f"Proof {number}: {one['text']}" for number, one in enumerate(self.proofs, 1))
        return [self.text, *proofs] if self.text else []


def read_guilt(run: Run, stop: int) -> Guilt:
    """The latest answer before the event `stop`."""
    for number in reversed(range(stop)):
        if found := run.beside(number).get("guilt"):
            return Guilt(found["text"], found["proofs"])
    return Guilt("", [])
