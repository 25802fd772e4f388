"""Without a last epoch or round, Progress needs ever new final blocks."""

import pytest

from tests.support.library.player import Player


@pytest.mark.parametrize(
    ("slug", "one", "two"),
    [("streamlet", "v1", "v2"), ("casper-ffg", "v1", "v2"), ("mysticeti", "b", "c")],
)
def test_progress_is_pending_while_no_quorum_is_left(slug, one, two):
    player = Player(f"{slug}/?endless=1&live=1&until=50&do=crash:{one}@20&do=crash:{two}@20")
    assert player.pending() == ["progress"]
    player.do(f"recover:{one}").wait(25)
    assert not any(player.wait(1).pending() for _ in range(16))


def test_progress_of_mysticeti_is_pending_while_every_slot_is_skipped():
    leaders = enumerate("dabc" * 3, 4)
    late = [f"delay:{one}~{to}.Block.{at}:5" for at, one in leaders for to in "abcd" if to != one]
    player = Player("&do=".join(["mysticeti/?endless=1&live=1&until=60", *late]))
    assert player.pending() == ["progress"]
    assert not player.wait(25).pending()
