"""The manual's tutorial for teachers works as it is written. The soak follows the others."""

from functools import partial

from tests.support.browser.tutorials import TUTORIALS, Reader


def test_a_newcomer_follows_the_tutorial_for_a_first_class(person):
    TUTORIALS["teaching.md"](Reader("teaching.md", partial(person, reduced_motion="reduce")))
