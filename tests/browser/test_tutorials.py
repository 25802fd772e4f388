"""The manual's tutorials work as they are written."""

import pytest

from tests.support.browser.tutorials import TUTORIALS, Reader


@pytest.mark.parametrize("tutorial", TUTORIALS)
def test_a_reader_reaches_the_end(tutorial, person):
    TUTORIALS[tutorial](Reader(tutorial, person))
