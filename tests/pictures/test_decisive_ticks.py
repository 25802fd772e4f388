"""Without a short version, “Copy picture and link” has the title, the account, and few ticks."""

import re

import pytest

from protocols import Run, parse, pictures
from protocols.pictures.options import DecisiveOptions
from tests.support.library.player import Player
from tests.support.library.random_faults import disturbed

RAFT = "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1"
FAULTS = "do=cut:s1,s2/s3,s4,s5@33&do=crash:s4@35&do=request:s3:submit:command=b@35"


def omitted(svg: str) -> set[int]:
    ranges = re.findall(r">ticks (\d+)–(\d+): not shown<", svg)
    return {tick for first, last in ranges for tick in range(int(first), int(last) + 1)}


def test_it_leaves_out_the_opening_and_the_long_wait():
    player = Player(f"{RAFT}&until=90&{FAULTS}")
    svg = pictures.svg(player.run, DecisiveOptions())
    assert f"<title>{player.title}</title>" in svg
    assert omitted(svg) & {8, 33, 35, 36, 70} == {8, 70}
    assert not omitted(pictures.svg(player.run))


@pytest.mark.parametrize("events", [0, 40])
def test_it_has_the_senders_title_and_nothing_after_the_playhead(events):
    options = DecisiveOptions(events=events, words="title=Ours")
    svg = pictures.svg(Run(parse(f"{RAFT}&until=40&{FAULTS}")), options)
    assert "<title>Ours</title>" in svg
    assert "partition" not in svg.lower()


@pytest.mark.parametrize("slug", ["swim", "payments", "byzantine-generals"])
def test_it_draws_the_ticks_that_the_account_names(slug):
    player = disturbed(slug, 1)
    named = {int(tick) for tick in re.findall(r"ticks? (\d+)", " ".join(player.account))}
    assert named
    assert not named & omitted(pictures.svg(player.run, DecisiveOptions()))
