"""The watchdog leaves nothing of the calls that it samples to the garbage collector."""

import subprocess
import sys

from tests.support.serving import ROOT

SAMPLED_CALL = """
import gc, time, weakref
from protocols.own_file.watchdog import SAMPLE_SECONDS, start_watchdog

def sampled():
    local = set()
    time.sleep(3 * SAMPLE_SECONDS)
    return weakref.ref(local)

gc.disable()
start_watchdog()
local = sampled()
time.sleep(SAMPLE_SECONDS)
print(local())
"""


def test_the_variables_of_a_sampled_call_are_freed_when_it_ends():
    command = [sys.executable, "-c", SAMPLED_CALL]
    assert subprocess.check_output(command, cwd=ROOT, text=True) == "None\n"
