"""What the diagram writes at a lie covers no honest arrow."""

from __future__ import annotations

import pytest

import protocols
from tests.support.recorded_layouts import answer_of, recorded_run

LIES = ("broker:extra_user", "users:invented_user")


@pytest.mark.parametrize("lie", LIES)
def test_a_lie_beside_an_honest_message_says_so_and_covers_nothing(lie: str) -> None:
    link = f"{protocols.describe('event-driven')['introduction']}&do=traitor:{lie}@0"
    (drawn,) = answer_of("lie-remarks.mjs", runs=[recorded_run(protocols.parse(link))], width=1046)
    assert drawn["covered"] == []
    assert "an honest node would not send this" in drawn["remarks"]
