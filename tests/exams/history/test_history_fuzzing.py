"""Every text gets verdicts or a clear refusal, within memory and time.

`FUZZ_SECONDS` sets the duration, and `FUZZ_SEED` chooses other inputs.
"""

import os
import subprocess
import sys

import pytest

from tests.support.history.fuzzing import ROOT

SECONDS = os.environ.get("FUZZ_SECONDS", "600")
SEED = os.environ.get("FUZZ_SEED", "1")
SPARE_SECONDS = 300


@pytest.mark.soak
def test_a_damaged_history_is_checked_or_refused():
    command = [sys.executable, "-m", "tests.support.history.fuzzing", SECONDS, SEED]
    subprocess.run(command, cwd=ROOT, check=True, timeout=float(SECONDS) + SPARE_SECONDS)
