"""Questions and students who explore branch from the run of their class."""

import asyncio

import pytest

from playground.features.rooms.session.finished_run import branch_of_class
from playground.infrastructure.simulator.shared_runs import start_class_run
from protocols import Run, parse
from protocols.frontends.stage import kept_run
from tests.support.reference_client import whole, wire_account, wire_events

LECTURE = parse(
    "raft/?n=3&seed=77&live=1&until=300"
    "&do=request:s1:submit:command=a@30&do=crash:s1@60&do=recover:s1@90"
)


@pytest.fixture
def shown(monkeypatch: pytest.MonkeyPatch) -> Run:
    """The lecture as a room has it, which has grown a few ticks at a time."""
    monkeypatch.setattr(kept_run, "SPARE_SNAPSHOTS", 2)
    monkeypatch.setattr(kept_run.KeptRun, "_thinning_due", 2)
    run = start_class_run(LECTURE._replace(until=20), None)
    for until in range(20, LECTURE.until + 1, 20):
        run.raise_until(until)
        wire_events(run.finish())
    return run


def shares_past(run: Run, source: Run) -> bool:
    """Whether its early events are the very same objects, and so were not simulated again."""
    return run.events[100] is source.events[100]


def test_the_run_of_a_class_keeps_its_whole_past(shown: Run) -> None:
    assert wire_events(shown) == wire_events(whole(LECTURE.text))
    assert wire_account(shown) == wire_account(whole(LECTURE.text))


@pytest.mark.parametrize("fault", ["crash:s2@70", "crash:s2@290"])
def test_a_change_of_a_class_branches(shown: Run, fault: str) -> None:
    changed = start_class_run(LECTURE.add(fault), shown).finish()
    assert changed.events[0] is shown.events[0]
    assert wire_events(changed) == wire_events(whole(changed.scenario.text))
    assert wire_account(changed) == wire_account(whole(changed.scenario.text))


@pytest.mark.parametrize("until", [250, 360])
def test_questions_get_a_branch_and_leave_the_class_alone(shown: Run, until: int) -> None:
    asked = asyncio.run(branch_of_class(LECTURE._replace(until=until)))
    assert shares_past(asked, shown)
    assert asked.digest() == whole(asked.scenario.text).digest()
    assert shares_past(asked.branch(asked.scenario.add("crash:s2@240"))[0], shown)
    assert shown.scenario == LECTURE


@pytest.mark.parametrize("text", ["raft/?n=3&seed=78&live=1&until=50", "bully/?n=3"])
def test_questions_need_no_class(text: str) -> None:
    assert asyncio.run(branch_of_class(parse(text))).digest() == whole(text).digest()
