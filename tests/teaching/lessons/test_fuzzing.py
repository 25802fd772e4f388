"""The parsers of lessons and links refuse damaged input clearly, within memory and time.

`FUZZ_SECONDS` sets the duration for each parser, and `FUZZ_SEED` chooses other inputs.
"""

import os
import subprocess
import sys

import pytest

from tests.support.lessons.fuzzing import ROOT

SECONDS = os.environ.get("FUZZ_SECONDS", "600")
SEED = os.environ.get("FUZZ_SEED", "1")
SPARE_SECONDS = 300


@pytest.mark.soak
@pytest.mark.parametrize("parser", ["lessons", "links", "times", "diagrams"])
def test_damaged_input_is_read_or_refused(parser):
    command = [sys.executable, "-m", "tests.support.lessons.fuzzing", parser, SECONDS, SEED]
    subprocess.run(command, cwd=ROOT, check=True, timeout=float(SECONDS) + SPARE_SECONDS)
