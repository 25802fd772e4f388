"""Addresses take turns, and each has limits of its own."""

import pytest

from playground.infrastructure.render_pool import render_limits
from playground.infrastructure.render_pool.fair_queue import FairQueue
from playground.infrastructure.render_pool.job import Job, TooManyPictures, Unavailable

JOB = Job("run.svg", "raft/?")


def flooded(*addresses: str) -> FairQueue:
    queue = FairQueue()
    for address in addresses * render_limits.jobs_per_address_max:
        queue.add(address, JOB, 0)
    return queue


def test_a_flood_delays_another_address_by_one_job() -> None:
    queue = flooded("flood")
    with pytest.raises(TooManyPictures, match="40 pictures"):
        queue.add("flood", JOB, 0)
    queue.add("other", JOB, 0)
    turns = []
    for _ in range(3):
        turns.append(queue.first()[0])
        queue.finish_first(0, 0)
    assert turns == ["flood", "other", "flood"]


def test_half_of_the_queue_is_for_the_first_jobs_of_addresses() -> None:
    queue = flooded("a", "b")
    for address in map(str, range(render_limits.jobs_max // 2)):
        queue.add(address, JOB, 0)
        with pytest.raises(Unavailable, match="server is drawing"):
            queue.add(address, JOB, 0)
    with pytest.raises(Unavailable, match="server is drawing"):
        queue.add("one too many", JOB, 0)


def test_an_address_that_has_used_its_seconds_must_wait() -> None:
    queue = FairQueue()
    queue.add("school", JOB, 0)
    queue.finish_first(render_limits.address_seconds + render_limits.slow_seconds, 0)
    with pytest.raises(TooManyPictures, match="90 seconds"):
        queue.add("school", JOB, 1)
    queue.add("other", JOB, 1)
    queue.add("school", JOB, 60)
