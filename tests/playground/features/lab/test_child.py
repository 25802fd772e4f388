"""A job's process on a system that refuses resource limits, as macOS refuses RLIMIT_AS."""

import signal
import subprocess
import sys

import pytest

from tests.support.serving import ROOT

pytestmark = pytest.mark.slow

REFUSING = """
import resource
from playground.features.lab import lab_limits
from playground.lab import child

def refuse(*_):
    raise ValueError("current limit exceeds maximum limit")

resource.setrlimit = refuse
lab_limits.memory_max_bytes = {}
child.main()
"""


def search(memory_bytes: int) -> tuple[str, int]:
    command = [sys.executable, "-c", REFUSING.format(memory_bytes), "find", "two-generals", "r=1"]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, cwd=ROOT, stdin=pipe, stdout=pipe, text=True) as process:
        return process.stdout.read(), process.wait()


def test_a_search_works():
    printed, _ = search(memory_bytes=2**40)
    assert "the search tried every run" in printed


def test_memory_is_still_limited():
    assert search(memory_bytes=2**20) == ("", -signal.SIGKILL)
