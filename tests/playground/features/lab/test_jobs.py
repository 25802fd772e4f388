"""The lab's jobs in child processes: limits, cancelling, and that no process is left over."""

from __future__ import annotations

import asyncio
import json
import os
import signal
import subprocess
import sys
from collections.abc import AsyncIterator
from contextlib import aclosing
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest

from playground.features.lab import lab_limits
from playground.features.lab.consumer import LabSocket
from playground.features.lab.job_request import write_request
from playground.features.lab.jobs import Jobs, LocalExecutor, local_jobs
from playground.features.lab.last_line import OutOfTime
from playground.features.lab.process_pool import ProcessPool, progress_made
from playground.infrastructure.child_processes import own_source
from playground.infrastructure.transport.close_codes import CloseCode
from protocols import errors
from protocols.own_file.template import protocol_text
from protocols.search.jobs import Find, Job, Measure
from tests.playground.features.stage_socket.test_consumer import Page
from tests.support.child_processes import children_of

pytestmark = pytest.mark.slow

SMALL = {"scenario": "byzantine-generals/?n=4&m=1", "sweep": "n=3..5", "seeds": 2}
LONG = {"scenario": "byzantine-generals/?n=8&m=2", "sweep": "n=8,9,10", "seeds": 2000}
LONG_JOB = Measure("byzantine-generals/?n=8&m=2", "n=8,9", seeds=2000)


class Lab(Page):
    """A page with the Measure tab open."""

    def __init__(self) -> None:
        super().__init__("/ws/lab/")

    async def frames(self) -> AsyncIterator[dict[str, Any]]:
        while True:
            yield json.loads(await self.receive_from(timeout=20))

    async def last(self, key: str) -> Any:
        """What the last line says under that key; the work is done then."""
        line: dict[str, Any] = {}
        async for frame in self.frames():
            assert "refusal" not in frame, frame
            line = frame.get("line", line)
            if "done" in frame:
                break
        return line[key]


@pytest.fixture
async def lab(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Lab]:
    monkeypatch.setattr(LabSocket, "jobs", None)
    page = Lab()
    assert (await page.connect())[0]
    yield page
    await page.disconnect()
    assert LabSocket.jobs
    await at_rest(LabSocket.jobs)


@pytest.fixture
async def jobs() -> AsyncIterator[Jobs]:
    """One place, and one who may wait for it."""
    made = local_jobs(places=1, waiting_max=1)
    yield made
    await at_rest(made)


async def at_rest(jobs: Jobs) -> None:
    """Nobody follows any more, so all of it ends, and soon."""
    assert isinstance(jobs.executor, LocalExecutor)
    async with asyncio.timeout(5):
        await asyncio.gather(*jobs.executor.tasks)
    assert not children()


def children() -> set[int]:
    """The processes of the laboratory that this process has started."""
    return {
        pid for pid in children_of(os.getpid()) if "playground.features.lab.child" in _words(pid)
    }


def _words(pid: int) -> str:
    try:
        return Path(f"/proc/{pid}/cmdline").read_text()
    except OSError:
        return ""


async def some_child() -> None:
    for _ in range(200):
        if children():
            return
        await asyncio.sleep(0.05)
    raise AssertionError("nothing was begun")


async def none_left() -> None:
    for _ in range(100):
        if not children():
            return
        await asyncio.sleep(0.05)
    raise AssertionError(children())


async def test_a_sweep_comes_value_by_value_and_then_whole(lab: Lab) -> None:
    await lab.say(id="m1", measure=SMALL)
    came: list[Any] = []
    async for frame in lab.frames():
        came.append(frame)
        if "done" in frame:
            break
    assert came[0] == {"begun": {"id": "m1", "waiting": 0}}
    lines = [frame["line"] for frame in came[1:-1]]
    assert [(one["done"], one["point"]["value"]) for one in lines[:-1]] == [
        (1, "3"), (2, "4"), (3, "5"),
    ]  # fmt: skip
    assert set(lines[-1]) == {"sweep", "charts"}
    assert came[-1] == {"done": {"id": "m1", "cancelled": False}}
    await none_left()


async def test_what_a_formula_is_about_is_run_whatever_stands_on_the_stage(lab: Lab) -> None:
    stage = "ricart-agrawala/?n=3&do=request:2:want@0&do=crash:0@1"
    asked = {"scenario": stage, "sweep": "n=2..4", "seeds": 1, "formula": 1}
    await lab.say(id="m1", measure=asked)
    lines = [await lab.hear("line") for _ in range(4)]
    shown = [one["point"]["measures"][0] for one in lines[:-1]]
    assert [(one["mean"], one["theory"]) for one in shown] == [(2, 2), (4, 4), (6, 6)]
    await lab.hear("done")
    await none_left()


async def test_an_attack_is_found_and_the_next_question_is_another(lab: Lab) -> None:
    wanted = {"scenario": "two-generals/?r=3", "faults": {"drop": 1, "duplicate": 0}}
    await lab.say(id="a1", find=wanted)
    found = (await lab.last("finding"))["found"]
    assert found["property"] == "agreement" and found["faults"] == 1
    assert found["told"][0]["text"] == "One dropped message is enough."
    await lab.say(id="a2", find=wanted | {"fewer": 1, "property": "agreement"})
    assert (await lab.last("finding"))["verdict"] == "none"


async def test_a_run_is_shrunk(lab: Lab) -> None:
    more = "&do=traitor:3:flip&do=traitor:2:flip&do=drop:0~1.Order"
    await lab.say(id="a1", shrink={"scenario": f"byzantine-generals/?n=4&m=1{more}"})
    shrunk = await lab.last("shrunk")
    assert shrunk["after"] < shrunk["before"] == 3


async def test_it_is_cancelled_and_its_process_is_gone(lab: Lab) -> None:
    await lab.say(id="m1", measure=LONG)
    await lab.hear("begun")
    await some_child()
    await lab.say(id="m2", cancel=True)
    assert await lab.hear("done") == {"id": "m2", "cancelled": True}
    await none_left()


async def test_a_newer_piece_of_work_takes_its_place(lab: Lab) -> None:
    await lab.say(id="m1", measure=LONG)
    await lab.say(id="m2", measure=SMALL)
    assert (await lab.hear("done"))["id"] == "m2"
    await none_left()


@pytest.mark.parametrize(
    ("asked", "said"),
    [
        (SMALL | {"scenario": "nosuch/?"}, "There is no protocol"),
        (SMALL | {"sweep": "n=3..30"}, "n=11 is not allowed"),
        (SMALL | {"sweep": "--help"}, "is no sweep"),
        (SMALL | {"seeds": 10**6}, "no command"),
        (SMALL | {"more": 1}, "no command"),
    ],
)
async def test_bad_input_is_refused_in_words(lab: Lab, asked: Any, said: str) -> None:
    await lab.say(id="m1", measure=asked)
    refusal = await lab.hear("refusal")
    assert refusal["id"] == "m1" and said in refusal["sentence"]


async def test_haste_is_refused_and_the_house_may_be_full(lab: Lab, monkeypatch: Any) -> None:
    for number in range(20):
        await lab.say(id=f"p{number}", ping=True)
    assert "Too many" in (await lab.hear("refusal"))["sentence"]
    monkeypatch.setattr(lab_limits, "sockets_max", 1)
    late = Lab()
    await late.connect()
    assert (await late.receive_output(5)) == {"type": "websocket.close", "code": CloseCode.FULL}
    await late.disconnect()


async def test_few_at_once_and_a_short_queue(jobs: Jobs) -> None:
    asked = [replace(LONG_JOB, formula=number) for number in (1, 2, 3)]
    one, two = (asyncio.create_task(first(jobs, job)) for job in asked[:2])
    await some_child()
    assert await jobs.waiting() == 1
    with pytest.raises(errors.LimitReached):
        await first(jobs, asked[2])
    one.cancel()
    two.cancel()
    await asyncio.gather(one, two, return_exceptions=True)
    await none_left()
    assert await jobs.waiting() == 0


async def test_whoever_stops_listening_waits_until_the_work_has_stopped() -> None:
    """Or its place is given away before it is free, and the loop may end before the process."""
    async with aclosing(ProcessPool().lines(write_request(Find("raft/?")))) as lines:
        assert await anext(lines) and children()
    assert not children()


async def test_a_job_that_is_cancelled_while_it_stops_still_waits_for_its_process() -> None:
    lines = ProcessPool().lines(write_request(Find("raft/?")))
    await anext(lines)
    (child,) = children()
    closing = asyncio.ensure_future(lines.aclose())
    await asyncio.sleep(0)
    closing.cancel()
    with pytest.raises(asyncio.CancelledError):
        await closing
    assert child not in children_of(os.getpid())


async def first(jobs: Jobs, job: Job) -> bytes:
    async with aclosing(jobs.lines(write_request(job))) as lines:
        return await anext(lines)


async def test_the_same_at_the_same_time_is_done_once_and_then_known(jobs: Jobs) -> None:
    job = Find("two-generals/?r=3", faults={"drop": 1})
    early = asyncio.create_task(whole(jobs, job))
    await some_child()
    late = asyncio.create_task(whole(jobs, job))
    await asyncio.sleep(0)
    assert len(children()) == 1
    answers = await asyncio.gather(early, late)
    with patch.object(jobs.executor, "send", wraps=jobs.executor.send) as send:
        answers.append(await whole(jobs, job))
    send.assert_not_called()
    assert answers[0] == answers[1] == answers[2] != []


async def whole(jobs: Jobs, job: Job) -> list[bytes]:
    return [line async for line in jobs.lines(write_request(job))]


async def test_a_refusal_keeps_its_sentence_and_its_hint(jobs: Jobs) -> None:
    with pytest.raises(errors.Refused) as refused:
        await whole(jobs, Find("raft/?", faults={"fire": 1}))
    assert refused.value.sentence == "“fire=1” is no bound of faults."
    assert refused.value.hint.startswith("Write drop=2")


async def test_a_runaway_is_stopped_at_its_limit(
    jobs: Jobs, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lab_limits, "seconds_max", 1)
    with pytest.raises(OutOfTime, match="Stopped after 1 seconds"):
        await whole(jobs, LONG_JOB)
    assert not children()


async def test_who_is_stopped_is_told_what_was_covered(jobs: Jobs) -> None:
    """The system ends what passes its limit of processor time, as it is ended here."""
    said = r"Stopped at its limit of .*: [\d,]+ random walks and [1-9][\d,]* steps were tried"

    async def end_it() -> None:
        async for line in jobs.lines(write_request(Find("raft/?", seconds=60))):
            if b'"progress"' in line:
                os.kill(children().pop(), signal.SIGKILL)

    with pytest.raises(OutOfTime, match=said):
        await end_it()
    assert progress_made(b'{"done": 3, "of": 8, "point": {}}') == "3 of 8 values were measured"


def test_no_orphan_is_left_when_the_parent_is_killed() -> None:
    request = f"{write_request(LONG_JOB)}\n".encode()
    parent = subprocess.Popen(
        [sys.executable, "-c", (
            "import subprocess, sys, time\n"
            "child = subprocess.Popen([sys.executable, '-m', 'playground.features.lab.child'],"
            " stdin=subprocess.PIPE, stdout=subprocess.PIPE)\n"
            f"child.stdin.write({request!r})\n"
            "child.stdin.flush(); print(child.pid, flush=True); time.sleep(60)"
        )],
        stdout=subprocess.PIPE, text=True,
    )  # fmt: skip
    assert parent.stdout
    child = int(parent.stdout.readline())
    parent.send_signal(signal.SIGKILL)
    parent.wait()
    parent.stdout.close()
    for _ in range(200):
        if not Path(f"/proc/{child}").exists() or "Z" in _state(child):
            return
        subprocess.run(["sleep", "0.05"], check=True)
    os.kill(child, signal.SIGKILL)
    raise AssertionError("it lives on")


def _state(pid: int) -> str:
    try:
        return Path(f"/proc/{pid}/stat").read_text().split()[2]
    except OSError:
        return "Z"


async def test_a_mistake_in_a_watched_file_is_refused_with_its_line(
    jobs: Jobs, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv(own_source.VARIABLE, "")  # so that it is removed afterwards
    text = protocol_text("mine").replace("not in self.counted:", "not in self.counted + 1:")
    own_source.publish("library/mine.py", {"library/mine.py": text})
    with pytest.raises(errors.Refused, match=r"mine\.py, line \d+: ") as refused:
        await whole(jobs, Measure("mine/?", "n=3,4", seeds=1))
    assert refused.value.hint == "Correct the file and save it."
