"""A run of pytest that was stopped goes on where it stopped, and keeps its failures."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.serving import ROOT

pytestmark = pytest.mark.slow

TESTS = """
import os, signal, pytest

@pytest.mark.parametrize("name", ["a", "b c", "d", "e", "f"])
def test_it(name):
    with open("ran", "a") as file:
        file.write(f"{name},")
    if name == os.environ.get("KILLED_IN"):
        os.kill(os.getpid(), signal.SIGKILL)
    assert name != os.environ.get("FAILING")
"""


def run_part(folder: Path, *arguments: str, **variables: str):
    (folder / "test_toy.py").write_text(TESTS, "utf-8")
    plugins = ["-p", "xdist.plugin", "-p", "tests.support.results", "--disable-plugin-autoload"]
    command = [sys.executable, "-m", "pytest", *plugins, "--results=results", *arguments]
    env = os.environ | {"PYTHONPATH": str(ROOT)} | variables
    return subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, check=False)


def ran(folder: Path) -> list[str]:
    return (folder / "ran").read_text("utf-8").split(",")[:-1]


def test_after_a_kill_only_the_rest_runs_and_an_earlier_failure_still_counts(tmp_path: Path):
    assert run_part(tmp_path, FAILING="b c", KILLED_IN="d", TEST_SEED="7").returncode < 0
    assert not (tmp_path / "results/finished").exists()
    done = run_part(tmp_path, TEST_SEED="7")
    assert ran(tmp_path) == ["a", "b c", "d", "d", "e", "f"]
    assert done.returncode == 1
    assert "\nTEST_SEED=7 ./dev test 'test_toy.py::test_it[b c]'\n" in done.stdout
    assert "assert 'b c' != 'b c'" in (tmp_path / "results/failures.txt").read_text("utf-8")
    assert (tmp_path / "results/finished").exists()


@pytest.mark.parametrize("processes", ["0", "2"])
def test_a_part_that_runs_out_of_time_passes_and_the_next_one_goes_on(processes, tmp_path: Path):
    done = run_part(tmp_path, "-n", processes, "--minutes=0")
    left = 5 - len(ran(tmp_path))
    assert (done.returncode, 3 <= left <= 4) == (0, True), done.stdout
    assert f"{left} tests are left" in done.stdout
    assert not (tmp_path / "results/finished").exists()
    assert run_part(tmp_path, "-n", processes).returncode == 0
    assert sorted(ran(tmp_path)) == ["a", "b c", "d", "e", "f"]
    assert (tmp_path / "results/finished").exists()


def test_a_file_that_cannot_be_imported_fails_a_part_that_runs_out_of_time(tmp_path: Path):
    (tmp_path / "test_broken.py").write_text("import missing", "utf-8")
    assert run_part(tmp_path, "-n", "1", "--minutes=0").returncode == 1
