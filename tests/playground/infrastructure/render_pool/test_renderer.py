"""The renderer with real child processes, which are paused to make a job slow."""

import os
import re
import resource
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.request import urlopen

import pytest

from playground.infrastructure.render_pool import child, render_limits
from playground.infrastructure.render_pool.job import Interrupted, Job, RenderBug, Unavailable
from playground.infrastructure.render_pool.render_process import RenderProcess
from playground.infrastructure.render_pool.renderer import Renderer
from protocols import errors
from protocols.pictures import PictureOptions
from scripts.local_servers import wait_for
from tests.support.child_processes import children_of
from tests.support.serving import Site

pytestmark = pytest.mark.slow


def job(seed: int, kind: str = "story.json") -> Job:
    return Job(kind, f"two-generals/?r=1&seed={seed}")


@pytest.fixture
def renderer() -> Iterator[Renderer]:
    made = Renderer()
    yield made
    made.quick.process.stop()
    made.slow.process.stop()


def pause(process: RenderProcess) -> int:
    process.render(job(0))
    os.kill(process.child.pid, signal.SIGSTOP)
    return process.child.pid


def test_equal_requests_share_one_rendering_in_a_limited_process(renderer: Renderer) -> None:
    assert renderer.quick.process.child is None
    with ThreadPoolExecutor(60) as pool:  # more than one address may queue
        bodies = list(pool.map(renderer.render, [job(1)] * 60, ["school"] * 60))
    assert all(body is renderer.render(job(1), "other") for body in bodies)
    pid = renderer.quick.process.child.pid
    assert os.getpriority(os.PRIO_PROCESS, pid) >= render_limits.nice
    assert resource.prlimit(pid, resource.RLIMIT_AS)[1] == render_limits.memory_max_bytes


def test_a_killed_process_is_replaced(renderer: Renderer) -> None:
    first = renderer.render(job(1), "a")
    renderer.quick.process.child.kill()
    renderer.quick.process.child.wait()
    assert renderer.render(job(2), "a") == first
    assert renderer.quick.process.child.poll() is None


@pytest.mark.soak
def test_a_slow_animation_does_not_delay_a_picture(renderer: Renderer) -> None:
    pid = pause(renderer.slow.process)
    with pytest.raises(Unavailable):
        renderer.render(job(1, "run.gif"), "a", seconds=0)
    assert renderer.render(job(1, "run.svg"), "a")
    os.kill(pid, signal.SIGCONT)
    assert renderer.render(job(1, "run.gif"), "a")


@pytest.mark.soak
def test_a_slow_job_moves_to_the_slow_queue_and_is_stopped_there(renderer: Renderer) -> None:
    pids = [pause(renderer.quick.process), pause(renderer.slow.process)]
    renderer.quick.process.seconds_max = renderer.slow.process.seconds_max = 0.05
    with pytest.raises(Interrupted, match="Choose a shorter run"):
        renderer.render(job(1), "a")
    assert not any(map(is_running, pids))
    renderer.quick.process.seconds_max = render_limits.slow_seconds
    assert renderer.render(job(1), "a")


@pytest.mark.soak
@pytest.mark.parametrize("kind", ["run.json", "view.svg", "run.svg", "run.txt"])
def test_the_advice_for_a_file_that_is_too_large_makes_it_smaller(kind, monkeypatch) -> None:
    scenario = "token-ring/?n=3&live=1&until=400&do=request:1:want@0"
    job = Job(kind, scenario, PictureOptions(show_all=True))  # folded, it is small already
    monkeypatch.setattr(render_limits, "file_max_bytes", 0)
    refusal = child.answer(job)
    if "ticks=0-50" in refusal.hint:
        job = job._replace(options=PictureOptions(ticks=(0, 50)))
    else:
        assert "until=50" in refusal.hint
        job = job._replace(subject=job.subject.replace("until=400", "until=50"))
    before, after = (
        int(re.search(r"[\d,]+", one.sentence)[0].replace(",", ""))
        for one in (refusal, child.answer(job))
    )
    assert after < before / 2


def test_a_job_for_which_nobody_waits_is_not_rendered(
    renderer: Renderer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(render_limits, "answer_seconds", -1)
    with pytest.raises(Unavailable):
        renderer.render(job(1), "a", seconds=10)
    assert renderer.quick.process.child is None


def test_an_exception_is_logged_and_the_next_job_succeeds(
    renderer: Renderer, caplog: pytest.LogCaptureFixture
) -> None:
    with pytest.raises(RenderBug):
        renderer.render(job(77, "no.kind"), "a")
    assert "KeyError: 'no.kind'" in caplog.text
    assert renderer.render(job(1), "a")


def test_too_large_a_file_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(render_limits, "file_max_bytes", 100)
    assert isinstance(child.answer(job(1, "run.json")), errors.LimitReached)


def test_the_child_ends_with_a_killed_server(own_site: Site) -> None:
    urlopen(f"{own_site.url}two-generals/run.txt").close()
    pids = children_of(own_site.pid)
    assert pids
    own_site.kill()
    wait_for(lambda: not any(map(is_running, pids)), "the end of the renderer")


def is_running(pid: int) -> bool:
    try:
        return bool(Path(f"/proc/{pid}/cmdline").read_bytes())  # a zombie has none
    except OSError:
        return False
