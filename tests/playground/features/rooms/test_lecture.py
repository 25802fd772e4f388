"""A question at minute 45 of Raft, for 200 phones on one Wi-Fi. benchmarks/lecture.py times it."""

from collections import Counter

import pytest

from tests.support.rooms.lecture import LECTURE_MAX_S, PHONES, give_lecture
from tests.support.serving import Site


@pytest.mark.soak
@pytest.mark.timeout(2 * LECTURE_MAX_S)
async def test_no_vote_is_lost_and_every_phone_ends_with_the_run(own_site: Site) -> None:
    lecture = await give_lecture(own_site)
    assert len(lecture.choices) == PHONES
    assert Counter(dict(enumerate(lecture.counted))) == Counter(lecture.choices)
    assert lecture.ballots == lecture.choices
    assert set(lecture.after_reveal) == {lecture.right_ending}
    assert set(lecture.after_reload) == {lecture.right_ending}
