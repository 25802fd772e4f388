"""Runs a fuzzer in a process of its own, because it limits that process's memory."""

import subprocess
import sys

from tests.support.seeds import SEED
from tests.support.serving import ROOT

SECONDS, LONG_SOAK_SECONDS = 5, 600


def run_fuzzer(module: str, *arguments: str, scale: int) -> None:
    seconds = SECONDS if scale == 1 else LONG_SOAK_SECONDS
    command = [sys.executable, "-m", module, *arguments, str(seconds), str(SEED)]
    subprocess.run(command, cwd=ROOT, check=True)
