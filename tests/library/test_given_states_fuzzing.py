"""The parsers of given states refuse damaged input clearly, within memory and time."""

import pytest

from tests.support.fuzzer import run_fuzzer
from tests.support.library.state_fuzzing import SAMPLES


@pytest.mark.soak
@pytest.mark.parametrize("slug", SAMPLES)
def test_a_damaged_state_is_read_or_refused(slug, scale):
    run_fuzzer("tests.support.library.state_fuzzing", slug, scale=scale)
