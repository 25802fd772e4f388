"""A job's process on a system that refuses resource limits, as macOS refuses RLIMIT_AS."""

import signal
import subprocess
import sys

import pytest

from playground.features.lab.job_request import write_request
from protocols.search.jobs import Find
from tests.support.serving import ROOT

pytestmark = pytest.mark.slow

REFUSING = """
import resource
from playground.features.lab import child, lab_limits

def refuse(*_):
    raise ValueError("current limit exceeds maximum limit")

resource.setrlimit = refuse
lab_limits.memory_max_bytes = {}
child.main()
"""


def search(memory_bytes: int) -> tuple[str, int]:
    command = [sys.executable, "-c", REFUSING.format(memory_bytes)]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, cwd=ROOT, stdin=pipe, stdout=pipe, text=True) as process:
        print(write_request(Find("two-generals/?r=1")), file=process.stdin, flush=True)
        return process.stdout.read(), process.wait()


def test_a_search_works():
    printed, _ = search(memory_bytes=2**40)
    assert '"verdict": "none"' in printed


def test_memory_is_still_limited():
    assert search(memory_bytes=2**20) == ("", -signal.SIGKILL)
