"""Questions and students who explore branch from the run of their class."""

import asyncio

import pytest

from playground.features.rooms.session.finished_run import branch_of_class
from playground.runs.simulator.shared_runs import start_class_run
from protocols import Run, parse
from protocols.frontends.stage import kept_run, stream
from tests.support.library.long_play import free_play
from tests.support.reference_client import (
    Conversation,
    simulated_by,
    whole,
    wire_account,
    wire_events,
)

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


def claim_of(run: Run, count: int) -> dict[str, object]:
    return {"have": count, "digest": run.digest(count)}


def explorer(shown: Run, count: int, text: str = LECTURE.text) -> Conversation:
    """A student who has got so many events from the class."""
    talk = Conversation()
    talk.page.events = wire_events(shown)[:count]
    talk.say(open={"scenario": text, **claim_of(shown, count)}, near=count)
    return talk


def assert_has_its_run(talk: Conversation) -> None:
    run = whole(talk.session.scenario.text)
    without_views = [one | {"views": None} for one in talk.page.events]
    assert without_views == [one | {"views": None} for one in wire_events(run)]
    assert talk.page.account == wire_account(run)


def test_explore_simulates_nothing_again_and_leaves_the_class_alone(shown: Run) -> None:
    talk = explorer(shown, len(shown.events) - 50)
    assert simulated_by(talk) == 0
    talk.say(extend=320)
    talk.finish().say(add="crash:s3@310")
    assert_has_its_run(talk.finish())
    assert shown.scenario == LECTURE
    assert wire_events(shown) == wire_events(whole(LECTURE.text))


def test_an_explorer_gets_nothing_after_the_end_of_the_own_scenario(shown: Run) -> None:
    talk = explorer(shown, 200, LECTURE._replace(until=150).text)
    assert_has_its_run(talk.finish())


def test_a_false_claim_gets_the_whole_run(shown: Run) -> None:
    talk = Conversation()
    talk.say(open={"scenario": LECTURE.text, "have": len(shown.events), "digest": "0" * 64})
    assert simulated_by(talk) == 0
    assert_has_its_run(talk)


def test_an_explorer_who_has_acted_gets_the_past_from_the_class(shown: Run) -> None:
    talk = explorer(shown, len(shown.events))
    talk.finish().say(add="crash:s3@295")
    talk.finish().say(open={"scenario": talk.session.scenario.text}, near=len(shown.events))
    assert simulated_by(talk) < 100
    assert_has_its_run(talk)


def test_the_past_comes_as_far_as_the_playhead_needs_it(
    shown: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name, value in {"LONG_TICKS": 10, "AHEAD_TICKS": 5, "FAR_SPACING": 50}.items():
        monkeypatch.setattr(stream, name, value)
    talk = Conversation()
    talk.say(open={"scenario": LECTURE.text}, near=100)
    assert simulated_by(talk) == 0
    assert talk.page.partial and len(talk.page.events) < 200
    talk.say(move=len(shown.events))
    assert simulated_by(talk) == 0
    assert_has_its_run(talk)


def test_state_views_far_before_the_playhead_are_left_out_as_in_a_link() -> None:
    scenario = free_play("token-ring")._replace(seed=77, until=100)
    alone, student = Conversation(), Conversation()
    alone.say(open={"scenario": scenario.text}, near=200)
    alone.finish()
    shown = start_class_run(scenario, None).finish()
    wire_events(shown)
    student.say(open={"scenario": scenario.text}, near=200)
    assert simulated_by(student) < len(shown.events) / 2
    assert student.page.events == alone.page.events
    assert student.page.later_views == alone.page.later_views
