"""Measures each [way, input] on standard input in the checkout that is the working directory.

Each measurement has a fork with cold caches, and leaves out the imports. This file is run by its
path, so it imports only what the baseline has too.
"""

from __future__ import annotations

import asyncio
import gc
import json
import os
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import redirect_stderr, redirect_stdout
from functools import partial
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from typing import Any, Final

import django

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "playground.settings")
django.setup()

from playground.infrastructure.monitoring import metrics  # noqa: E402

# The simulation's thread reports its turns itself, and shall count processor time.
_turns: list[float] = []
metrics.TURNS.observe, time.perf_counter = _turns.append, time.thread_time

import protocols  # noqa: E402
from benchmarks.support.forked import forked  # noqa: E402
from playground.__main__ import main as parley  # noqa: E402
from playground.features.rooms.live.run_cache import Progress, RunCache, Start  # noqa: E402
from playground.features.rooms.model.state import RoomState  # noqa: E402
from playground.features.rooms.session import member, poll_requests  # noqa: E402
from playground.features.stage_socket.consumer import Pace, Session, attempt, write  # noqa: E402
from playground.infrastructure.render_pool import child  # noqa: E402
from protocols.kernel.scenario import link_notes  # noqa: E402

Way = Iterator[None]
"""What comes before its one `yield` is not timed."""
SECONDS_MAX: Final = 40
SERVER_GC_THRESHOLDS: Final = (20_000, 1, 40)
NOTES: Final = 5
THREAD: Final[Any] = import_module(Pace.__module__)


def events_of(link: str) -> int:
    return forked(lambda: len(protocols.Run(protocols.parse(link)).finish().events), SECONDS_MAX)


async def obey(session: Session, *, is_whole: bool = True, **command: object) -> None:
    """Makes the frames of the answer as the socket does, or only the first."""
    session.receive(json.dumps({"id": f"c{len(session.answers)}", **command}))
    pace, perform = Pace(session.stream.first), THREAD.perform
    if hasattr(THREAD, "perform_on"):  # 1.3.0 makes no pauses
        perform = partial(THREAD.perform_on, [session.scenario])
    while stream := session.stream:
        outcome, seconds = await perform(attempt, stream, pace.count)
        assert not isinstance(outcome, Exception), outcome
        pace.took(seconds, is_unseen=stream.is_catching_up)
        if (frame := session.settle(stream, outcome)) and write(frame) and not is_whole:
            return


def click(link: str) -> Way:
    """A crash or a restart at the end of the run, until the frame with its effect is written."""
    session, near, scenario = Session(), events_of(link), protocols.parse(link)
    asyncio.run(obey(session, open={"scenario": link}, near=near))
    node = next(iter(scenario.protocol.places))
    action = f"{'recover' if node in session.run.world.crashed else 'crash'}:{node}"
    yield
    asyncio.run(obey(session, is_whole=False, add=f"{action}@{scenario.until}", near=near))


def notes(link: str) -> Way:
    """The steps of notes that are spread over a run which is open at its end."""
    session, until = Session(), protocols.parse(link).until
    asyncio.run(obey(session, open={"scenario": link}, near=events_of(link)))
    keys = (str(until * number // NOTES) for number in range(1, NOTES + 1))
    asked = [{"key": key, **link_notes.Declared()._asdict()} for key in keys]
    yield
    asyncio.run(obey(session, steps={"asked": 1, "notes": asked}))


def captions(link: str) -> Way:
    """A scenario of the library, with its steps."""
    yield
    asyncio.run(obey(Session(), open={"scenario": link}))


async def join(cache: RunCache, link: str, near: int) -> None:
    run, at, written = cache.get(link), Progress(None, None, near=near), asyncio.Event()
    while True:
        written.clear()
        if frame := run.frame(Start(None, 0), at, written.set):
            if frame.done and not frame.explaining:
                return
            at = Progress(frame.upto, None, frame.explained, frame.near)
        else:
            assert not run.broken
            await written.wait()


def new_class(link: str) -> Way:
    """The first student's frames at the end of a run that the worker does not have."""
    near = events_of(link)
    yield
    asyncio.run(join(RunCache(), link, near))


def room_of(link: str) -> Any:
    return SimpleNamespace(state=RoomState(link), play=None)


def question(link: str) -> Way:
    """“Ask a question” at the end of a class's run."""
    cache, near = RunCache(), events_of(link)
    asyncio.run(join(cache, link, near))
    yield
    asyncio.run(poll_requests._ideas(room_of(link), "c1", near))


def game(link: str) -> Way:
    """The teacher learns whether the class can play the run."""
    yield
    asyncio.run(member.Member._offer(SimpleNamespace(room=room_of(link)), SimpleNamespace(id="c1")))


def picture(kind: str, link: str) -> Way:
    """As the server's renderer makes or refuses it."""
    yield
    assert not isinstance(child.answer(child.Job(kind, link)), child.RenderBug)


def command(name: str, *words: str) -> Way:
    yield
    with Path(os.devnull).open("w") as nowhere, redirect_stdout(nowhere), redirect_stderr(nowhere):
        assert parley([name, *words]) in (0, 1, 3)


def check(lines: str) -> Way:
    challenge, _, answers = lines.partition("\n")
    with TemporaryDirectory() as folder:
        Path(folder, "answers.txt").write_text(answers)
        yield from command("check", challenge, f"{folder}/answers.txt")


WAYS: Final[dict[str, Callable[[str], Way]]] = {
    "click": click,
    "notes": notes,
    "captions": captions,
    "class": new_class,
    "question": question,
    "game": game,
    "svg": partial(picture, "run.svg"),
    "png": partial(picture, "run.png"),
    "storyboard": partial(picture, "storyboard.png"),
    "preview": partial(picture, "preview.png"),
    "page": partial(command, "export", "--format=html", "--output=-"),
    "text": partial(command, "run"),
    "json": partial(command, "run", "--format=json"),
    "check": check,
}


def measured(way: Way) -> tuple[float, float]:
    """Its seconds, and those of its longest turn."""
    next(way)
    THREAD._thread.submit(_turns.clear).result()  # a job reports its last turn after its result
    began = time.process_time()
    next(way, None)
    return time.process_time() - began, THREAD._thread.submit(max, _turns, default=0).result()


def main() -> None:
    gc.set_threshold(*SERVER_GC_THRESHOLDS)
    import_module("playground.features.web_page.export")
    for name, given in map(json.loads, sys.stdin):
        protocols.describe(given.lstrip("/").partition("/")[0])  # as a server has at its start
        gc.freeze()
        cost = forked(partial(measured, WAYS[name](given)), SECONDS_MAX)
        print(json.dumps(cost or [float("nan")] * 2), flush=True)


if __name__ == "__main__":
    main()
