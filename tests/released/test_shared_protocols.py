"""Protocols that people wrote for an earlier release still load, and their runs keep their events.

shared_protocols/ holds frozen copies. They end with .txt, so that no tool reformats or renames in
them.
"""

from __future__ import annotations

from pathlib import Path

import pytest

import protocols
from tests.released.corrections import UNRELEASED
from tests.released.keeping import HERE, Entries, load
from tests.released.test_runs import corrected_in, outcome, outcomes, with_correction

COPIES = sorted((HERE / "shared_protocols").glob("*.py.txt"))
RECORDED = load("shared_protocols.json")
PRESETS = {f"{file}:{name}": one for file, some in RECORDED.items() for name, one in some.items()}


def outcomes_of(copy: Path) -> Entries:
    """The outcome of each preset by its name."""
    main = f"library/{copy.stem}"
    slug = protocols.use_source(main, {main: copy.read_text("utf-8")})
    try:
        return {one["name"]: outcome(one["query"]) for one in protocols.describe(slug)["presets"]}
    finally:
        protocols.forget_source()


def with_new_runs() -> Entries:
    """The recorded entries, those of new copies, and the outcomes of unreleased corrections."""
    now = {copy.stem: outcomes_of(copy) for copy in COPIES}
    entries = now | load("shared_protocols.json")
    for name in corrected_in(UNRELEASED) & PRESETS.keys():
        file, preset = name.split(":")
        entries[file][preset] = with_correction(PRESETS[name], now[file][preset])
    return entries


@pytest.mark.slow
@pytest.mark.parametrize("copy", COPIES, ids=lambda copy: copy.stem)
def test_a_shared_protocol_keeps_its_runs(copy: Path):
    recorded = {name: outcomes(entry)[-1] for name, entry in RECORDED[copy.stem].items()}
    assert outcomes_of(copy) == recorded
