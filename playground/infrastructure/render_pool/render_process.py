"""Starts a child process when a job needs it, and replaces one that has ended or is too slow."""

from __future__ import annotations

from multiprocessing.connection import Pipe
from subprocess import Popen
from typing import Any

from django.conf import settings

from playground.infrastructure.body_store import Body
from playground.infrastructure.render_pool import render_limits
from playground.infrastructure.render_pool.job import Interrupted, Job
from protocols.operating_system.processes import PipeEnd, start_module


class RenderProcess:
    """Renders one job at a time. Only one thread may use it."""

    def __init__(self, seconds_max: float) -> None:
        self.seconds_max = seconds_max
        self.child: Popen[bytes] | None = None
        self._connection: PipeEnd

    def render(self, job: Job) -> Body:
        """The job's file. Raises Interrupted, or the child's Refused or RenderBug."""
        try:
            if self.child is None or self.child.poll() is not None:
                self._start()
            self._connection.send(job)
            answer: Body | Exception = self._receive(self.seconds_max)
        except (EOFError, OSError) as error:
            self.stop()
            raise Interrupted(
                f"The server could not draw this picture within {self.seconds_max:g} seconds.",
                f"{job.advice} Or try again later.",
            ) from error
        if isinstance(answer, Exception):
            raise answer
        return answer

    def stop(self) -> None:
        """Kill the child process, if there is one."""
        if self.child:
            with self.child, self._connection:
                self.child.kill()
            self.child = None

    def _start(self) -> None:
        self.stop()
        self._connection, theirs = Pipe()
        with theirs:
            self.child = start_module(
                "playground.infrastructure.render_pool.child",
                str(theirs.fileno()),
                inherited=[theirs.fileno()],
                cwd=settings.BASE_DIR,
            )
        self._receive(render_limits.start_seconds)

    def _receive(self, seconds: float) -> Any:
        if not self._connection.poll(seconds):
            raise TimeoutError
        return self._connection.recv()
