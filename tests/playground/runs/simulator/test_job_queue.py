"""A long job lets the jobs of other runs pass, and no other."""

import pytest

import protocols
from playground.runs.simulator import job_queue
from playground.runs.simulator.job_queue import PAUSED_MAX, Job, JobQueue
from protocols.kernel.common.pauses import pause
from tests.support.reference_client import wire_account, wire_events


def done(*jobs):
    """Each job pauses at once, as if it had run for long."""
    queue = JobQueue(seconds=0, on_turn=lambda _: None)
    for job in jobs:
        queue.add(job)
    for _ in jobs:
        queue.do_next()
    return jobs


def order_of(*subjects):
    log = []

    def work(name):
        log.append(name)
        pause()
        log.append(name.upper())

    done(*(Job(lambda n=n: work(n), frozenset(s)) for n, s in zip("abc", subjects, strict=False)))
    return "".join(log)


@pytest.mark.parametrize(
    ("subjects", "order"),
    [
        (("x", "y"), "abBA"),
        (("x", "xy"), "aAbB"),
        (("x", "x", "y"), "acCAbB"),
        (("x", "y", "x"), "abBAcC"),
        (("x", ""), "aAbB"),
        (("", "y"), "aAbB"),
    ],
)
def test_only_jobs_with_other_subjects_run_in_a_pause(subjects, order):
    assert order_of(*subjects) == order


@pytest.mark.parametrize(("period_seconds", "order"), [(60, "xyzx"), (0, "xxyz")])
def test_a_job_goes_before_those_of_runs_that_have_had_more_time(
    monkeypatch, period_seconds, order
):
    monkeypatch.setattr(job_queue, "PERIOD_SECONDS", period_seconds)
    queue, log = JobQueue(seconds=60, on_turn=lambda _: None), []
    for name in "xxyz":
        queue.add(Job(lambda n=name: log.append(n) or sum(range(9_999)), frozenset(name)))
    for _ in order:
        queue.do_next()
    assert "".join(log) == order


@pytest.mark.parametrize(("turns", "is_passed"), [(2, False), (4, True)])
def test_a_job_pauses_only_after_its_first_three_turns(monkeypatch, turns, is_passed):
    clock = [0]
    for name in ("perf_counter", "thread_time"):
        monkeypatch.setattr(job_queue, name, lambda: clock[0])
    queue, other = JobQueue(seconds=1, on_turn=lambda _: None), Job(tuple, frozenset("y"))
    queue.add(Job(lambda: clock.insert(0, turns) or pause(), frozenset("x")))
    queue.add(other)
    queue.do_next()
    assert other.outcome.done() == is_passed


def test_a_failed_or_cancelled_job_leaves_the_paused_one_alone():
    long = Job(lambda: pause() or "result", frozenset("x"))
    failing, cancelled = (Job(lambda: 1 // 0, frozenset(one)) for one in "yz")
    cancelled.outcome.cancel()
    done(long, failing, cancelled)
    assert long.outcome.result()[0] == "result"
    assert isinstance(failing.outcome.exception(), ZeroDivisionError)
    assert cancelled.outcome.cancelled()


def test_only_so_many_jobs_are_paused_at_once():
    running, most = set(), []

    def work(number):
        running.add(number)
        most.append(len(running))
        pause()
        running.remove(number)

    done(*(Job(lambda n=n: work(n), frozenset({n})) for n in range(3 * PAUSED_MAX)))
    assert (max(most), len(most)) == (PAUSED_MAX + 1, 3 * PAUSED_MAX)


@pytest.mark.soak
@pytest.mark.parametrize("slug", ["raft", "pbft", "bully"])
def test_runs_that_share_a_state_machine_are_the_same_if_they_interrupt_each_other(slug):
    """Each pause of one run, also within a tick or a replay, has a turn of another one."""
    nodes = list(protocols.get(slug)().places)
    link = f"{protocols.describe(slug)['free_play']}&do=crash:{nodes[0]}@9&do=crash:{nodes[1]}@12"
    scenario = protocols.parse(link).extended(60)
    other = protocols.Run(scenario._replace(seed=99).extended(100_000))
    queue, turns = JobQueue(seconds=0, on_turn=lambda _: None), []

    def turn():
        turns.append(other.extend(1) and other.beside(-1))
        if len(turns) < 3_000:
            queue.add(Job(turn, frozenset("y")))

    def told():
        run = protocols.Run(scenario).finish()
        return wire_events(run), wire_account(run)

    queue.add(interrupted := Job(told, frozenset("x")))
    queue.add(Job(turn, frozenset("y")))
    queue.do_next()
    assert len(turns) > len(told()[0])
    assert interrupted.outcome.result()[0] == told()
