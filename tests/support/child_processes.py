"""Lists the children of a process, on Linux."""

from contextlib import suppress
from pathlib import Path

ENDED = (FileNotFoundError, ProcessLookupError)
"""A process or a thread may end at any time, as PostgreSQL's do soon after their client."""


def children_of(pid: int) -> list[int]:
    """The processes that all threads of this one have started; none if it has ended."""
    found: list[int] = []
    with suppress(*ENDED):
        for thread in Path(f"/proc/{pid}/task").iterdir():
            with suppress(*ENDED):
                found += map(int, (thread / "children").read_text("ascii").split())
    return found
