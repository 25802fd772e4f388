"""Which failed tests `./dev check` runs a second time."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.installed import environment
from tests.support.serving import ROOT

SERVER_FAILURE = """
import pytest

@pytest.mark.real_server
@pytest.mark.xdist_group("group")
@pytest.mark.parametrize("change", ["crash s1@2"])
def test_late(change):
    assert False
"""


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("other_file", "retried"),
    [
        ("def test_passes(): pass", "test_a.py::test_late[crash s1@2]\n"),
        ("def test_fails(): assert False", ""),
        ("def test_setup_fails(missing_fixture): pass", ""),
        ("import missing_module", ""),
    ],
)
def test_failures_are_retried_only_if_all_use_a_server(
    other_file: str, retried: str, tmp_path: Path
):
    (tmp_path / "test_a.py").write_text(SERVER_FAILURE)
    (tmp_path / "test_b.py").write_text(other_file)
    (tmp_path / "list").touch()
    options = "-p tests.support.retries -p xdist.plugin -n 2 --dist loadgroup --retry-list=list"
    result = subprocess.run(
        [sys.executable, "-m", "pytest", *options.split()],
        cwd=tmp_path,
        env=environment(PYTHONPATH=str(ROOT), PYTEST_DISABLE_PLUGIN_AUTOLOAD="1"),
        check=False,
    )
    assert result.returncode == pytest.ExitCode.TESTS_FAILED
    assert (tmp_path / "list").read_text() == retried
