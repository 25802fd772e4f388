"""The tutorials that play a run in real time work as they are written."""

import pytest

from tests.support.browser.tutorials import TUTORIALS, Reader


@pytest.mark.parametrize("tutorial", [one for one in TUTORIALS if one != "teaching.md"])
def test_the_reader_of_a_tutorial_reaches_its_end(tutorial, person):
    TUTORIALS[tutorial](Reader(tutorial, person))
