"""A player sees the message to which it must react, whatever fault begins in that tick."""

import pytest

from protocols import parse
from protocols.teaching.classroom.masked_run import masked_before_moves
from protocols.teaching.game.playing import begin, frontier


@pytest.mark.parametrize("fault", ["cut:4/5@1", "hold:4/5@1", "pause:4@1-9"])
def test_a_fault_hides_no_arrival_of_its_tick(fault):
    game = begin(parse(f"bully/?n=5&do=request:1:elect@0&do={fault}"), ["2"], [])
    front = frontier(game)
    last = masked_before_moves(game.scenario, front.run.events, front.at)[-1]
    assert (last.at, last.kind, last.node) == (1, "message-delivered", "2")
