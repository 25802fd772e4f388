"""A one-line bug in a rare branch of a handler passes all random runs, so each needs a schedule."""

import subprocess
import sys

import pytest

from tests.support.library.branches import ROOT
from tests.support.variants import sampled

SLUGS = ("kafka", "raft-kv", "raft-membership", "sentinel", "viewstamped-replication", "zab")
SHARE_HANDLERS = ("raft-kv", "raft-membership")


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_a_preset_or_a_written_test_reaches_each_branch_of_the_handlers(slug):
    slugs = SHARE_HANDLERS if slug in SHARE_HANDLERS else (slug,)
    command = [sys.executable, "-m", "tests.support.library.branches", *slugs]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
