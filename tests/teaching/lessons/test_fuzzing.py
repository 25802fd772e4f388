"""The parsers of lessons and links refuse damaged input clearly, within memory and time."""

import pytest

from tests.support.fuzzer import run_fuzzer


@pytest.mark.soak
@pytest.mark.parametrize("parser", ["lessons", "links", "times", "diagrams"])
def test_damaged_input_is_read_or_refused(parser, scale):
    run_fuzzer("tests.support.lessons.fuzzing", parser, scale=scale)
