"""`parley check` gives the marks that a release gave. The column `why` has sentences.

27d0431c wrote homework/27d0431c.csv for homework/answers.csv.
"""

from __future__ import annotations

import csv
from pathlib import Path

from protocols.__main__ import main
from tests.released.keeping import HERE, lost

CHALLENGE = "https://parley.example/two-generals/?r=3#goal=agreement&with=drop.1"


def marks(file: Path) -> dict[str, dict[str, str]]:
    rows = csv.DictReader(file.read_text("utf-8-sig").splitlines())
    return {row["name"]: row | {"why": ""} for row in rows}


def test_answers_keep_their_marks(tmp_path: Path):
    answers, output = HERE / "homework/answers.csv", tmp_path / "marks.csv"
    assert main(["check", CHALLENGE, str(answers), "--output", str(output)]) == 3
    assert not lost(marks(HERE / "homework/27d0431c.csv"), marks(output))
