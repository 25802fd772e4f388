"""A web worker does not start without the static files of its release."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.serving import ROOT, START_S, environment

pytestmark = pytest.mark.slow


def refusal(statics: Path, folder: Path) -> str:
    """What the manual's web worker says when it ends."""
    done = subprocess.run(
        [sys.executable, "-m", "playground.server", "--migrate", "--listen", "127.0.0.1:0"],
        cwd=ROOT,
        env=environment(statics, DATABASE_URL=f"sqlite:///{folder}/database"),
        capture_output=True,
        text=True,
        timeout=START_S,
        check=False,
    )
    assert done.returncode == 1
    assert "Traceback" not in done.stderr
    return done.stderr


@pytest.mark.soak
def test_a_worker_in_a_fresh_clone_names_the_missing_command(tmp_path: Path):
    assert "collectstatic" in refusal(tmp_path / "static", tmp_path)


@pytest.mark.soak
def test_a_worker_refuses_the_files_of_another_release(statics: Path, tmp_path: Path):
    older = shutil.copytree(statics, tmp_path / "static")
    next(older.glob("bundles/**/*.content-hash.js")).write_text("older", "ascii")
    assert "collectstatic" in refusal(older, tmp_path)


@pytest.mark.soak
def test_a_worker_refuses_copies_without_their_hashed_names(statics: Path, tmp_path: Path):
    unfinished = shutil.copytree(statics, tmp_path / "static")
    (unfinished / "staticfiles.json").write_text('{"paths": {}, "version": "1.1"}', "ascii")
    assert "collectstatic" in refusal(unfinished, tmp_path)
