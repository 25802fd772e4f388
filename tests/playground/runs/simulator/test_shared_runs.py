"""Equal scenarios are simulated once, and no changed run outlives those who use it."""

import gc
from weakref import WeakValueDictionary

import pytest

from playground.runs.simulator import shared_runs
from protocols import Run, parse
from tests.support.reference_client import Conversation, wire_events

TEXT = parse("bully/?n=5&do=request:1:elect@1&seed=3").text


@pytest.fixture(autouse=True)
def no_earlier_runs(monkeypatch):
    """A run of an earlier test in this process stays until the garbage collector finds it."""
    monkeypatch.setattr(shared_runs, "_runs", WeakValueDictionary())


def test_a_class_that_tries_the_same_simulates_it_once():
    first, second = Conversation(), Conversation()
    for talk in (first, second):
        talk.say(open={"scenario": TEXT})
        talk.finish()
    assert first.session.run is second.session.run
    for talk in (first, second):
        talk.say(add="crash:5@2")
        talk.finish()
        assert talk.page.events == wire_events(Run(talk.session.scenario).finish())
    assert first.session.run is second.session.run
    second.say(add="crash:4@9")
    second.finish()
    assert second.page.events == wire_events(Run(second.session.scenario).finish())
    assert first.session.run is not second.session.run


@pytest.mark.slow
def test_nothing_is_kept_that_nobody_has():
    talk = Conversation()
    talk.say(open={"scenario": TEXT})
    talk.finish().say(add="crash:5@2")
    changed = talk.finish().session.scenario.text
    assert changed in shared_runs._runs
    talk.session.forget()
    gc.collect()
    assert changed not in shared_runs._runs


def test_a_run_that_broke_is_made_anew():
    scenario = parse(TEXT)
    broken = shared_runs.start_run(scenario, None).run
    assert shared_runs.start_run(scenario, broken) == (broken, 0, None)
    error = ValueError("a bug")
    assert shared_runs.report_broken(TEXT, error) == shared_runs.BROKEN
    assert shared_runs.start_run(scenario, None).run is not broken
