"""Every text gets verdicts or a clear refusal, within memory and time."""

import pytest

from tests.support.fuzzer import run_fuzzer


@pytest.mark.soak
def test_a_damaged_history_is_checked_or_refused(scale):
    run_fuzzer("tests.support.history.fuzzing", scale=scale)
