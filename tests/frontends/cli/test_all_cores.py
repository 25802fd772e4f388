"""`find --widen` in several processes."""

import json
import multiprocessing
from itertools import count
from time import sleep

import pytest

from protocols.__main__ import main
from protocols.frontends.cli import all_cores
from protocols.kernel.common.errors import ProtocolMistake
from protocols.search.jobs import Find, run_job

WORDS = ["find", "paxos", "mutation=ignores-accepted", "--widen", "--format", "json"]
FIRST_WALKS = 1_000_000


@pytest.fixture
def find_with(monkeypatch):
    """The first process finds nothing; the second runs the given function."""

    def first(job, clock):
        yield next(run_job(job, clock))
        for _ in range(3_000):
            sleep(0.01)
            yield {"progress": {"walks": FIRST_WALKS}}

    def find(second):
        def run(job, clock, attempt=0):
            return second(job, clock, attempt) if attempt else first(job, clock)

        monkeypatch.setattr(all_cores, "usable_cores", lambda: 2)
        monkeypatch.setattr(all_cores, "run_job", run)
        before = set(multiprocessing.active_children())
        status = main(WORDS)
        assert set(multiprocessing.active_children()) <= before
        return status

    return find


def test_the_violation_of_another_process_is_reported_with_the_work_of_all(find_with, capsys):
    assert find_with(run_job) == 1
    finding = json.loads(capsys.readouterr().out)["finding"]
    assert finding["found"]["scenario"].startswith("paxos/") and finding["walks"] > FIRST_WALKS


def test_a_mistake_in_another_process_is_reported_with_its_link(find_with, capsys):
    def second(*_):
        yield {"progress": {}}
        raise ProtocolMistake("Wrong.", "mine.py", 3, "paxos/?seed=5")

    assert find_with(second) == 4
    said = capsys.readouterr().err
    assert "mine.py, line 3: Wrong." in said and "paxos/?seed=5" in said


def test_each_attempt_tries_other_runs():
    job = Find("paxos/", seconds=10, widen=True)
    first, second = (list(run_job(job, count().__next__, attempt))[-1] for attempt in (0, 1))
    assert first["finding"]["moves"] != second["finding"]["moves"]
