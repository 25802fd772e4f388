"""The child process of one job. Threads use its pipes: on Windows, Twisted's event loop cannot."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from subprocess import PIPE
from threading import Thread
from typing import Any

from django.conf import settings

from playground.features.lab import lab_limits
from protocols.operating_system.processes import start_module


class JobProcess:
    """Starts at once. Whoever makes one must call `stop`."""

    def __init__(self, request: str) -> None:
        self._child = start_module(
            "playground.features.lab.child",
            stdout=PIPE,
            stderr=PIPE,
            cwd=settings.BASE_DIR,
        )
        self._ended = _in_thread(self._ask_and_wait, request)

    async def line(self) -> bytes:
        """The next line of results; empty after the last. Raises ValueError if it is too long."""
        assert self._child.stdout
        most = lab_limits.line_max_bytes
        line = await _in_thread(self._child.stdout.readline, most + 1)
        if len(line) > most:
            raise ValueError(f"A line of results may have {most:,} bytes.")
        return line

    async def ended(self) -> tuple[int, str]:
        """The exit status and the standard error, once the process has ended."""
        return await asyncio.shield(self._ended)

    async def stop(self) -> None:
        """Kill the process if it still runs, and wait for its end."""
        self._child.kill()
        try:
            await self.ended()
        except asyncio.CancelledError:
            # If Redis fails, a job may be cancelled while it stops, and its loop closes next.
            await self.ended()
            raise
        finally:
            with suppress(OSError), self._child:  # closes its pipes
                pass

    def _ask_and_wait(self, request: str) -> tuple[int, str]:
        assert self._child.stdin
        assert self._child.stderr
        with suppress(OSError):  # it has ended already, and its status says why
            self._child.stdin.write(f"{request}\n".encode())
            self._child.stdin.flush()
        errors = self._child.stderr.read().decode(errors="replace").strip()
        return self._child.wait(), errors


def _in_thread[Result](call: Callable[..., Result], *arguments: Any) -> asyncio.Future[Result]:
    """Not `asyncio.to_thread`: a server that stops would wait for that thread, so for the job."""
    result: Future[Result] = Future()
    result.set_running_or_notify_cancel()

    def run() -> None:
        try:
            result.set_result(call(*arguments))
        except Exception as error:
            result.set_exception(error)

    Thread(target=run, name="job", daemon=True).start()
    return asyncio.wrap_future(result)
