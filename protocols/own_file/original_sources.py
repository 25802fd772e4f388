"""The files of the library and the services, of which a person can edit a copy."""

from __future__ import annotations

from functools import cache
from pathlib import Path


@cache
def original_sources() -> dict[str, str]:
    """The text of each file by its path below protocols/, such as "library/raft/rules.py"."""
    root = Path(__file__).parents[1]
    patterns = (
        "library/[!_.]*.py",
        "library/[!_.]*/[!.]*.py",
        "library/_shared/*/[!_.]*.py",
        "services/[!_.]*.py",
    )
    found = (file for pattern in patterns for file in sorted(root.glob(pattern)))
    return {file.relative_to(root).as_posix(): file.read_text("utf-8") for file in found}
