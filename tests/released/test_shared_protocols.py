"""Protocols that people wrote for an earlier release still load, and their runs keep their events.

shared_protocols/ holds frozen copies. They end with .txt, so that no tool reformats or renames in
them.
"""

from __future__ import annotations

from pathlib import Path

import pytest

import protocols
from tests.released.keeping import HERE, Entries, load
from tests.released.test_runs import outcome

COPIES = sorted((HERE / "shared_protocols").glob("*.py.txt"))


def outcomes_of(copy: Path) -> Entries:
    """The outcome of each preset by its name."""
    main = f"library/{copy.stem}"
    slug = protocols.use_source(main, {main: copy.read_text("utf-8")})
    try:
        return {one["name"]: outcome(one["query"]) for one in protocols.describe(slug)["presets"]}
    finally:
        protocols.forget_source()


def outcomes() -> Entries:
    return {copy.stem: outcomes_of(copy) for copy in COPIES}


@pytest.mark.slow
@pytest.mark.parametrize("copy", COPIES, ids=lambda copy: copy.stem)
def test_a_shared_protocol_keeps_its_runs(copy: Path):
    assert outcomes_of(copy) == load("shared_protocols.json")[copy.stem]
