"""What it costs to annotate a run, in calls of functions, which a busy machine does not change."""

from cProfile import Profile
from itertools import islice

import protocols
from protocols import Run
from tests.support.library.long_play import after_each_press


def calls(link: str, function: str = "") -> float:
    """For each event, of the functions with this name, or of all."""
    run, profile = Run(protocols.parse(link)).finish(), Profile(builtins=False)
    profile.runcall(run.beside, len(run.events) - 1)
    in_python = (one for one in profile.getstats() if not isinstance(one.code, str))
    counted = (one for one in in_python if function in ("", one.code.co_name))
    return sum(one.callcount for one in counted) / len(run.events)


def test_an_event_costs_the_same_however_many_messages_are_in_flight():
    few, many = (calls(f"byzantine-generals/?n={n}&m=2") for n in (5, 9))
    assert many < 1.5 * few


def test_a_trial_asks_for_the_situation_only_after_a_change_that_it_has_read():
    stalled = "streamlet/?n={}&endless=1&live=1&net=9&until=100"
    few, many = (calls(stalled.format(n), "how_things_stand") for n in (4, 7))
    assert many < few < 2


def test_multi_paxos_does_not_count_the_votes_of_all_earlier_slots_at_each_step():
    runs = list(islice(after_each_press("multi-paxos", 0, 5), 20))
    few, many = (calls(runs[presses - 1].text, "chosen_votes") for presses in (4, 20))
    assert many <= 1.5 * few
